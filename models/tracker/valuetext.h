#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Formats \p value, which is in the display unit of \p field, without that unit and with up to
/// \p maxDecimals fraction digits, such as `1,204.50`, `7:20` or `12 st 8`. Groups digits if \p locale does.
QString formatNumber(const TrackerField &field, const Rational &value, int maxDecimals,
                     const QLocale &locale);
/// Returns the fraction digits to display for one \p value: all digits of a number that may have been typed,
/// and at least three significant digits of a converted number.
int shownDecimals(const TrackerField &field, const Rational &value);

/// Formats \p value in the display unit but without it, such as `12.50`, `7:20` or `✓`. Uses no group
/// separators, so parseValue() accepts the result. A value that cannot be converted has its own unit.
QString formatValue(const TrackerField &field, const Quantity &value, const QLocale &locale = {});
QString formatValue(const TrackerField &field, const Rational &value, const QLocale &locale = {});
/// Formats \p value like formatValue(), but with the group separators of \p locale.
QString formatGrouped(const TrackerField &field, const Rational &value, const QLocale &locale = {});

/// Formats \p value like formatValue(), followed by the display unit.
QString formatQuantity(const TrackerField &field, const Quantity &value, const QLocale &locale = {});

/// Adds \p unit to the formatted \p number, such as `71.8 kg`. A currency symbol is placed as \p locale
/// requires.
QString withUnit(const QString &number, const QString &unit, const QLocale &locale = {});

/// Joins the formatted \p numbers of \p fields, such as `120/80 mmHg, 64 bpm`. Adjacent fields with the same
/// unit share it. Both lists have the same length, and empty numbers are skipped.
QString joinValues(const QList<TrackerField> &fields, const QStringList &numbers, const QLocale &locale = {});

/// Formats the visible and the Tracker::undefinedValues() of \p entry with joinValues().
QString formatValues(const Tracker &tracker, const EntryFields &entry, const QLocale &locale = {});

/// Returns true for a text such as `7.30`, which can mean 7:30 or 7.3 hours if \p locale has a decimal comma.
bool mayBeHoursAndMinutes(const QString &text, const QLocale &locale);

/// Parses user input. A number is in the display unit, unless a compatible unit follows it, as in `176.4 lb`
/// and `12 st 8`. A duration can be `1:30`, `0:32:15`, `7h 30m` or `23:15-6:45`. A rating can be one of its
/// words. Money can have the currency of the field, as in `$8`. A number can be a sum, such as `12.50+3.20`.
///
/// The result is TrackerField::normalized(). Fails with InvalidValue, also if a duration is ambiguous.
Result<Quantity> parseValue(const TrackerField &field, const QString &text, const QLocale &locale = {});

/// Splits \p text, such as `120/80 64`, into the texts of consecutive fields. The separators are slashes,
/// semicolons and spaces. Two adjacent slashes skip a field. A unit stays with its number.
QStringList splitValues(const QString &text);

/// Returns true if \p text contains a space and \p locale groups digits with spaces.
bool mayGroupDigits(const QString &text, const QLocale &locale);

/// Returns the possible meanings of \p text as at most \p fieldCount values, in a form for splitValues().
///
/// If \p locale groups digits with spaces, `1 234` has two meanings: `1234` and `1/234`. The second one is
/// omitted if it has too many values. A text without such a space is its only meaning.
QStringList possibleMeanings(const QString &text, qsizetype fieldCount, const QLocale &locale);

/// Replaces the visible values of \p entry with those in \p text. Fails with InvalidValue if a value is
/// invalid or ambiguous, if there is no value, or if there are more values than fields.
Result<void> parseValues(const Tracker &tracker, const QString &text, EntryFields &entry,
                         const QLocale &locale = {});

} // namespace daybook

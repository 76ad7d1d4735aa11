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

/// Returns a text such as `€500.00 (outgoing transfer)` for \p transfer, the value of a transferKey.
QString transferText(const Quantity &transfer, const QLocale &locale);
/// Formats the visible and the Tracker::undefinedValues() of \p entry with joinValues().
QString formatValues(const Tracker &tracker, const EntryFields &entry, const QLocale &locale = {});

/// Returns both meanings of a duration such as `7.30` or `7,30`, which are `7:30` and `7:18`. Returns an
/// empty list if \p text cannot be mistaken for hours and minutes, such as `7.5`, `7.75` or `7.25 h`.
QStringList durationMeanings(const TrackerField &field, const QString &text, const QLocale &locale);

/// The way of a clock from one time of day to the next occurrence of another.
struct TimeSpan
{
    std::chrono::minutes start; ///< since midnight
    std::chrono::minutes length;
    bool isHalfDay = false; ///< `start` is on a 12-hour clock, and can be before or after noon
};

/// Parses a text such as `23:15-6:45`.
std::optional<TimeSpan> parseTimeSpan(const QString &text, const QLocale &locale);

/// Returns true if the values of \p field are amounts of money.
bool holdsMoney(const TrackerField &field);

/// Parses user input. A number is in the display unit, unless a compatible unit follows it, as in `176.4 lb`
/// and `12 st 8`. A duration can be `1:30`, `0:32:15`, `7h 30m` or `23:15-6:45`. A rating can be one of its
/// words. Money can have the currency of the field, as in `$8`.
///
/// A number can be a calculation, such as `12.50+3*4.50`. Only money can be divided, as in `84/2`. After a
/// multiplication or a division, money is rounded half away from zero to the fraction digits of its currency,
/// or to those of \p field if it has more. Other numbers are rounded to three fraction digits.
///
/// The result is TrackerField::normalized(). Fails with InvalidValue, also if there are durationMeanings().
Result<Quantity> parseValue(const TrackerField &field, const QString &text, const QLocale &locale = {});

/// Formats \p duration, which is in seconds, with the names of its units, such as `7 h 30 min`.
QString spellDuration(const Rational &duration, const QLocale &locale);

/// Describes how parseValue() reads a duration, a refund or a calculation, such as `7 h 30 min` or `=
/// €42.00`. Returns an empty string for any other \p text, and for invalid text.
QString describeInput(const TrackerField &field, const QString &text, const QLocale &locale = {});

/// Returns true if a slash between two numbers is a division in a text for the consecutive \p fields. That is
/// the case if the first field holdsMoney(), unless the next field is a number other than income.
bool slashDivides(const QList<TrackerField> &fields);

/// Splits \p text, such as `120/80 64`, into the texts of the consecutive \p fields, which are empty if they
/// are not known yet. The result can have more elements than \p fields.
///
/// The separators are slashes, semicolons and spaces. Two adjacent slashes skip a field. A unit stays with
/// its number. If slashDivides(), `84/2` is one value, `/1200` is the second value, and `10;900` are two
/// values.
QStringList splitValues(const QString &text, const QList<TrackerField> &fields);

/// Returns true if \p text contains a space and \p locale groups digits with spaces.
bool mayGroupDigits(const QString &text, const QLocale &locale);

/// Returns the possible meanings of \p text as values of \p fields, in a form for splitValues().
///
/// If \p locale groups digits with spaces, `1 234` has two meanings: `1234` and `1/234`. The second one is
/// omitted if it has too many values. A text without such a space is its only meaning.
QStringList possibleMeanings(const QString &text, const QList<TrackerField> &fields, const QLocale &locale);

/// Returns \p value TrackerField::normalized(). Fails with InvalidValue if \p field cannot convert its unit,
/// or if it is not a point of a rating or a check mark.
Result<Quantity> checkValue(const TrackerField &field, const Quantity &value);

} // namespace daybook

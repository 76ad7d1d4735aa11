#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Formats a sum or a recorded value with group separators and without its unit, such as `1,204.50` or
/// `7:20`. Keeps up to three fraction digits, so that displayed parts add up to their total. See withUnit().
QString formatExact(const TrackerField &field, const Rational &value, const QLocale &locale = {});

/// Formats a mean or an interpolated consumption like formatExact(), but rounds it to TrackerField::decimals.
/// Small numbers get more digits. If the field has no fixed decimals, about four significant digits are kept.
QString formatRounded(const TrackerField &field, const Rational &value, const QLocale &locale = {});
/// Formats the total of an amount exactly, and rounds the interpolated total of a meter.
QString formatTotal(TrackerKind kind, const TrackerField &field, const Rational &total,
                    const QLocale &locale);

/// Formats the magnitude of \p difference to the precision at which \p value is displayed, with its unit.
QString distanceText(const TrackerField &field, const Rational &difference, const Rational &value,
                     const QLocale &locale);
/// Formats `current - previous` with a sign, to the precision at which the larger of both is displayed.
QString formatChange(TrackerKind kind, const TrackerField &field, const Rational &current,
                     const Rational &previous, const QLocale &locale);
/// Rounds the duration \p value to sixtieths of its unit, such as hours to whole minutes.
Rational roundedToSixtieths(const Rational &value);

QString exactQuantity(const TrackerField &field, const Rational &value,
                      const QLocale &locale); ///< with its unit
QString roundedQuantity(const TrackerField &field, const Rational &value,
                        const QLocale &locale); ///< with its unit

/// Returns the primary field and the following fields with the same unit, such as systolic and diastolic.
QList<TrackerField> headlineFields(const Tracker &tracker);
/// Formats the primary values of \p reading with their unit.
QString readingText(const Tracker &tracker, const Reading &reading, const QLocale &locale);

/// Formats an amount of money with two fraction digits, such as `€121.00`.
QString formatCost(const Cost &cost, const QLocale &locale = {});

/// Formats \p percentage, such as `77%`.
QString formatPercentage(int percentage, const QLocale &locale = {});

} // namespace daybook

#pragma once

#include <QLocale>
#include <QStringList>

namespace daybook {

/// Splits the QDateTime format \p format into fields such as `MMM`, quoted texts and single other characters.
QStringList splitDateFormat(const QString &format);

/// Returns the long date format of \p locale with an abbreviated month, reduced to \p fields.
///
/// \p fields contains `y` for the year, `M` for the month, `d` for the day and `E` for the weekday. For
/// example, `Md` gives `MMM d` in the United States and `d. MMM` in Germany.
QString namedDateFormat(const QLocale &locale, QStringView fields);

/// Returns the year from 1969 to 2068 that ends in \p twoDigits, like strptime() in POSIX.
int expandTwoDigitYear(int twoDigits);

} // namespace daybook

#pragma once

#include <QLocale>

namespace daybook {

/// Returns the locale's short time format without seconds.
QString timeFormat(const QLocale &locale);
/// Returns the locale's short date format with a four-digit year.
QString dateFormat(const QLocale &locale);
/// Returns dateFormat() followed by timeFormat().
QString dateTimeFormat(const QLocale &locale);

} // namespace daybook

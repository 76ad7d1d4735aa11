#pragma once

#include "sync/core/global.h"

#include <QLocale>

namespace daybook {

/// Returns the locale's short time format without seconds.
DAYBOOKSYNC_EXPORT QString timeFormat(const QLocale &locale);
/// Returns the locale's short date format with a four-digit year.
DAYBOOKSYNC_EXPORT QString dateFormat(const QLocale &locale);
/// Returns dateFormat() followed by timeFormat().
DAYBOOKSYNC_EXPORT QString dateTimeFormat(const QLocale &locale);

} // namespace daybook

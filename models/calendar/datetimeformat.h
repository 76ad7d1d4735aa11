#pragma once

#include "models/entry/entrytime.h"
#include "sync/internal/dateformat.h"

#include <DaybookSync/OffsetDateTime>

#include <QLocale>

namespace daybook {

/// Formats the date and time as recorded. Appends the UTC offset if it differs from the local offset or if
/// the local time is ambiguous.
QString dateTimeText(const EntryTime &recordedAt, const QLocale &locale);
/// Formats the time of day as recorded, if there is one. Appends the UTC offset like dateTimeText().
QString timeOfDayText(const EntryTime &recordedAt, const QLocale &locale);
/// Returns "Today", "Yesterday", or the localized weekday and date. Includes the year if it differs from that
/// of \p today.
QString dayText(QDate day, QDate today, const QLocale &locale);
/// Returns true if the recorded offset equals the offset of the local time zone at that instant.
bool hasLocalOffset(const OffsetDateTime &recordedAt);
/// Formats the offset, for example `UTC+09:00`.
QString offsetText(const OffsetDateTime &recordedAt);

} // namespace daybook

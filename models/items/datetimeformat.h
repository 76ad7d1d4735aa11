#pragma once

#include "sync/core/offsetdatetime.h"

#include <QLocale>

namespace daybook {

/// The locale's short time of day, without seconds.
QString timeFormat(const QLocale &locale);
/// The locale's short date, with the whole year, and timeFormat().
QString dateTimeFormat(const QLocale &locale);
/// The wall clock it was recorded with; its offset follows where the clocks here show that at another moment,
/// or at two.
QString dateTimeText(const OffsetDateTime &recordedAt, const QLocale &locale);
/// Only the time of day, with the offset as in dateTimeText().
QString timeOfDayText(const OffsetDateTime &recordedAt, const QLocale &locale);
/// The day an entry belongs to, wherever and whenever it is looked at: the date its wall clock showed.
QDate recordedDay(const OffsetDateTime &recordedAt);
/// "Today", "Yesterday", otherwise weekday and date in the locale's way, with the year where that is not
/// today's.
QString dayText(QDate day, QDate today, const QLocale &locale);
/// The same offset that this computer's time zone has at that instant.
bool hasLocalOffset(const OffsetDateTime &recordedAt);
/// `UTC+09:00`
QString offsetText(const OffsetDateTime &recordedAt);

} // namespace daybook

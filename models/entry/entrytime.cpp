#include "models/entry/entrytime.h"

#include <QDebug>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 epochJulianDay = 2440588;

QDate dateOnClock(const OffsetDateTime &time, int dayStartHour)
{
    using namespace std::chrono;
    const auto day = floor<days>(time.instant + time.utcOffset - hours(dayStartHour));
    return QDate::fromJulianDay(epochJulianDay + day.time_since_epoch().count());
}

} // namespace

EntryTime::EntryTime(const OffsetDateTime &time) : m_date(dateOnClock(time, 0)), m_time(time) {}

Result<EntryTime> EntryTime::fromString(const QString &text)
{
    const bool isDate = text.size() == "YYYY-MM-DD"_L1.size();
    const char *missingTime = isDate ? "T00:00:00Z" : "";
    TRY_ASSIGN(const auto time, OffsetDateTime::fromRfc3339(text.toStdString() + missingTime));
    return isDate ? EntryTime(dateOnClock(time, 0)) : EntryTime(time);
}

QString EntryTime::toString() const { return m_time ? m_time->toRfc3339() : m_date.toString(Qt::ISODate); }

QDate EntryTime::day(int dayStartHour) const { return m_time ? dateOnClock(*m_time, dayStartHour) : m_date; }

qint64 EntryTime::sortKey() const
{
    using std::chrono::days;
    // A UTC offset is less than a day, so the instants of one date lie within three days of UTC.
    constexpr Milliseconds span = days(3);
    const qint64 dayNumber = QDate::fromJulianDay(epochJulianDay).daysTo(m_date);
    const Instant spanStart{days(dayNumber - 1)};
    const Milliseconds position = m_time ? m_time->instant - spanStart : span - Milliseconds(1);
    return dayNumber * span.count() + position.count();
}

QDebug operator<<(QDebug debug, const EntryTime &time) { return debug << time.toString(); }

Instant clockTimeOf(QDate date, Milliseconds timeOfDay)
{
    return Instant(std::chrono::days(QDate::fromJulianDay(epochJulianDay).daysTo(date))) + timeOfDay;
}

} // namespace daybook

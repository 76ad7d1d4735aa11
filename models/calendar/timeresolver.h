#pragma once

#include <DaybookSync/OffsetDateTime>

#include <QHash>
#include <QTimeZone>

namespace daybook {

/// Converts between instants and the clock times of one time zone. Caches the offset of each day.
///
/// A clock time is represented as the Instant at which a clock in UTC shows the same date and time.
class TimeResolver
{
public:
    /// Uses the system time zone if \p zone is invalid.
    explicit TimeResolver(const QTimeZone &zone = {}) : m_zone(zone) {}

    /// Returns \p instant with the offset that the zone has at that instant.
    OffsetDateTime at(Instant instant);
    /// Returns the instants at which the zone shows \p clockTime, earliest first. The list is empty in a
    /// daylight saving time gap and has two elements in an overlap.
    QList<OffsetDateTime> resolve(Instant clockTime);

private:
    std::chrono::minutes queryOffset(Instant instant) const;
    std::chrono::minutes offsetAtStartOf(std::chrono::sys_days day);

    QTimeZone m_zone;
    QHash<qint64, std::chrono::minutes> m_dayOffsets;
};

} // namespace daybook

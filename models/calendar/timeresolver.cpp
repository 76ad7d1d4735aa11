#include "models/calendar/timeresolver.h"

namespace daybook {

OffsetDateTime TimeResolver::at(Instant instant)
{
    const auto day = std::chrono::floor<std::chrono::days>(instant);
    const std::chrono::minutes offset = offsetAtStartOf(day);
    const bool changesOnThatDay = offset != offsetAtStartOf(day + std::chrono::days(1));
    return {instant, changesOnThatDay ? queryOffset(instant) : offset};
}

QList<OffsetDateTime> TimeResolver::resolve(Instant clockTime)
{
    QList<OffsetDateTime> candidates;
    for (const int days : {-1, 1}) {
        const std::chrono::minutes offset = at(clockTime + std::chrono::days(days)).utcOffset;
        const OffsetDateTime candidate{clockTime - offset, offset};
        if (!candidates.contains(candidate) && at(candidate.instant) == candidate)
            candidates.append(candidate);
    }
    return candidates;
}

std::chrono::minutes TimeResolver::queryOffset(Instant instant) const
{
    if (!m_zone.isValid())
        return withLocalOffset(instant).utcOffset;
    return std::chrono::floor<std::chrono::minutes>(
        std::chrono::seconds(m_zone.offsetFromUtc(toUtcDateTime(instant))));
}

std::chrono::minutes TimeResolver::offsetAtStartOf(std::chrono::sys_days day)
{
    const qint64 key = day.time_since_epoch().count();
    if (const auto cached = m_dayOffsets.constFind(key); cached != m_dayOffsets.cend())
        return *cached;
    return *m_dayOffsets.insert(key, queryOffset(day));
}

} // namespace daybook

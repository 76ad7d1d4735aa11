#include "models/io/timeresolver.h"

#include "models/io/datetimeparser.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

OffsetDateTime TimeResolver::at(Instant instant)
{
    const auto day = std::chrono::floor<std::chrono::days>(instant);
    const std::chrono::minutes offset = offsetAtStartOf(day);
    return {instant, offset == offsetAtStartOf(day + std::chrono::days(1)) ? offset : queryOffset(instant)};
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
    const auto cached = m_dayOffsets.constFind(key);
    return cached != m_dayOffsets.cend() ? *cached : *m_dayOffsets.insert(key, queryOffset(day));
}

Instant clockTimeOf(QDate date, Milliseconds timeOfDay)
{
    constexpr qint64 julianDayOfEpoch = 2440588;
    return Instant(std::chrono::days(date.toJulianDay() - julianDayOfEpoch)) + timeOfDay;
}

QTimeZone parseTimeZoneName(QStringView text)
{
    // These names usually include summer time. Not every system has the links that the IANA database defines.
    for (const auto &[name, id] :
         {std::pair(u"CET", "Europe/Brussels"), {u"EET", "Europe/Athens"}, {u"WET", "Europe/Lisbon"}}) {
        if (text == QStringView(name))
            return QTimeZone(id);
    }
    // Unlike isTimeZoneIdAvailable(), the constructor knows earlier names such as Asia/Calcutta on every
    // system.
    static const QRegularExpression ianaPattern(uR"(\A[A-Z][a-z]+(/[\w+-]+){1,2}\z)"_s);
    if (ianaPattern.match(text.toString()).hasMatch())
        return QTimeZone(text.toLatin1());
    const auto offset = parseUtcOffset(text);
    return offset ? QTimeZone(static_cast<int>(std::chrono::seconds(*offset).count())) : QTimeZone();
}

} // namespace daybook

#include "models/statistics/history.h"

#include "models/statistics/dailyseries.h"
#include "models/statistics/meterseries.h"

namespace daybook {

DateRange commonDays(const DateRange &a, const DateRange &b)
{
    return {std::max(a.from, b.from), std::min(a.to, b.to)};
}

DateRange enclosingDays(const DateRange &a, const DateRange &b)
{
    return {std::min(a.from, b.from), std::max(a.to, b.to)};
}

QList<Period> periodsOverlapping(const DateRange &days, PeriodUnit unit, const Calendar &calendar,
                                 qsizetype limit)
{
    QList<Period> periods;
    for (QDate day = days.from; day <= days.to && periods.size() < limit;
         day = periods.last().range.to.addDays(1))
        periods.append(calendar.period(unit, day));
    return periods;
}

QDate dayOfReading(const Reading &reading, const Tracker &tracker, const Calendar &calendar)
{
    const auto &time = reading.recordedAt.time();
    if (tracker.kind == TrackerKind::Meter && time)
        return calendar.dayAt(time->instant);
    return calendar.dayOf(reading.recordedAt);
}

Result<std::optional<OutermostReading>> findOutermostReading(ReadingSource &source, Qt::SortOrder order,
                                                             const Tracker &tracker, const Calendar &calendar)
{
    std::optional<OutermostReading> outermost;
    TRY(source.scan({}, order, [&](const Reading &reading) {
        const QDate day = dayOfReading(reading, tracker, calendar);
        if (!outermost)
            outermost = {reading.recordedAt, day};
        if (order == Qt::AscendingOrder)
            outermost->day = std::min(outermost->day, day);
        else
            outermost->day = std::max(outermost->day, day);
        // With a day start hour or in the time zone of a meter, a later reading can belong to an earlier day.
        const bool isDayTheDate = tracker.kind != TrackerKind::Meter && calendar.dayStartHour() == 0;
        return !isDayTheDate && std::abs(outermost->at.date().daysTo(reading.recordedAt.date())) <= 1;
    }));
    return outermost;
}

DateRange historyOf(const Tracker &tracker, QDate firstDay, QDate today)
{
    return {tracker.startDay.isValid() ? std::min(tracker.startDay, firstDay) : firstDay, today};
}

Result<QDate> findToday(ReadingSource &source, const Tracker &tracker, const Calendar &calendar, Instant now)
{
    const QDate today = calendar.dayAt(now);
    if (tracker.kind == TrackerKind::Meter)
        return today;
    // A UTC offset is less than a day, so these dates contain the last 24 hours.
    const QDate utcDate = EntryTime(OffsetDateTime{now, {}}).date();
    std::optional<OffsetDateTime> latest;
    TRY(source.scan({utcDate.addDays(-2), utcDate.addDays(1)}, Qt::AscendingOrder,
                    [&](const Reading &reading) {
                        const auto &time = reading.recordedAt.time();
                        const Instant earliest = latest ? latest->instant : now - std::chrono::days(1);
                        if (time && time->instant >= earliest && time->instant <= now)
                            latest = time;
                        return true;
                    }));
    if (!latest)
        return today;
    const QDate day = calendar.dayOf(*latest);
    const bool isTraveling = day != calendar.dayAt(latest->instant) &&
                             day == calendar.dayOf(OffsetDateTime{now, latest->utcOffset});
    return isTraveling ? day : today;
}

std::unique_ptr<Series> createSeries(const TrackerView &tracker, const Calendar &calendar,
                                     const DateRange &history)
{
    if (tracker.kind == TrackerKind::Meter)
        return std::make_unique<MeterSeries>(tracker, calendar, history);
    return std::make_unique<DailySeries>(tracker, calendar, history);
}

} // namespace daybook

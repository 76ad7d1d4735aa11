#include "models/statistics/dailytotals.h"

#include "models/statistics/fieldscale.h"

#include <map>

namespace daybook {

Result<void> DailyTotals::scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit)
{
    // With all UTC offsets and day start hours, the entries of one day are less than this apart.
    constexpr std::chrono::days margin(4);
    const bool isAscending = order == Qt::AscendingOrder;
    std::map<QDate, Reading> open;
    bool continues = true;
    bool fits = true;
    const auto finishDays = [&](std::optional<Instant> position) {
        while (continues && !open.empty()) {
            const auto day = isAscending ? open.begin() : std::prev(open.end());
            const Instant at = day->second.recordedAt.instant;
            if (position && std::chrono::abs(*position - at) < margin)
                return;
            if (at >= from && at < until)
                continues = visit(*m_visited.insert(day->second.key, day->second));
            open.erase(day);
        }
    };
    TRY(m_source.scan(std::max(from, Instant::min() + margin) - margin,
                      std::min(until, Instant::max() - margin) + margin, order, [&](const Reading &reading) {
                          finishDays(reading.recordedAt.instant);
                          const QDate day = entryDay(reading.recordedAt, m_dayStartHour);
                          const auto [position, isNew] = open.try_emplace(day, reading);
                          Reading &total = position->second;
                          total.recordedAt = dateWithoutTime(day, {});
                          total.key = isAscending ? reading.key : total.key;
                          for (qsizetype field = 0; field < reading.values.size() && !isNew; ++field) {
                              if (const auto &value = reading.values[field]) {
                                  total.values[field] = total.values[field].value_or(0) + *value;
                                  fits = fits && FieldScale::fits(total.values[field].value_or(0));
                              }
                          }
                          return continues && fits;
                      }));
    if (!fits)
        return valueTooLargeError();
    finishDays({});
    return {};
}

Result<QList<Reading>> DailyTotals::readings(const QList<qint64> &keys)
{
    TRY_ASSIGN(QList<Reading> found, m_source.readings(keys));
    for (Reading &reading : found) {
        const Reading total = m_visited.value(reading.key, reading);
        reading.recordedAt = total.recordedAt;
        reading.values = total.values;
    }
    return found;
}

} // namespace daybook

#include "models/statistics/readings/dailytotals.h"

#include "models/statistics/readings/fieldscale.h"

#include <map>

namespace daybook {

Result<void> DailyTotals::scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit)
{

    const bool isAscending = order == Qt::AscendingOrder;
    std::map<QDate, Reading> open;
    bool continues = true;
    bool fits = true;
    const auto finishDays = [&](QDate scannedDate) {
        while (continues && !open.empty()) {
            const auto day = isAscending ? open.begin() : std::prev(open.end());
            if (scannedDate.isValid() && datesFor({day->first, day->first}).contains(scannedDate))
                return;
            if (dates.contains(day->first))
                continues = visit(*m_visited.insert(day->second.key, day->second));
            open.erase(day);
        }
    };
    TRY(m_source.scan(datesFor(dates), order, [&](const Reading &reading) {
        finishDays(reading.recordedAt.date());
        const QDate day = reading.recordedAt.day(m_dayStartHour);
        const auto time = reading.recordedAt.time();
        if (reading.hasValues() && time && time->wallClock().time().hour() >= 12)
            m_daysWithValueAfterNoon += day;
        const auto [position, isNew] = open.try_emplace(day, reading);
        Reading &total = position->second;
        total.recordedAt = day;
        if (!isNew) {
            total.inconvertible += reading.inconvertible;
            total.impossible += reading.impossible;
        }
        if (isAscending)
            total.key = reading.key;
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

#include "models/overview/dailyvalues.h"

#include "models/overview/viewreadings.h"
#include "models/statistics/history.h"
#include "models/statistics/readings/dailytotals.h"
#include "models/subjects/subject.h"

namespace daybook {

Result<DailyValues> readDailyValues(const EntrySource &entries, const Tracker &tracker,
                                    const TrackerSummary &summary, const Calendar &calendar,
                                    const DateRange &days)
{
    const TrackerView view = viewOf(tracker, leadingKeyOf(tracker), summary.today);
    TRY_ASSIGN(const Repetitions repetitions, readRepetitions(entries, tracker, {}));
    ViewReadings readings(entries, view, {}, repetitions);
    DailyTotals totals(readings.source(), calendar.dayStartHour());
    const bool isMean = isAveraged(view.kind);
    const auto series = createSeries(view, calendar, isMean ? days : summary.history);
    TRY(series->read(view.kind == TrackerKind::DailyTotal ? totals : readings.source(), days));

    const qsizetype index = isMean ? 0 : targetFieldIndex(view).value_or(0);
    DailyValues daily{view.visibleFields().at(index), view.kind};
    for (QDate day = days.from; day <= days.to; day = day.addDays(1)) {
        const Bucket bucket = series->bucket({day, day});
        const FieldStatistics &statistics = bucket.fields.at(index);
        // A partly covered day would look like a drop in consumption.
        const bool isKnown = view.kind != TrackerKind::Meter || !bucket.isPartial;
        daily.values += !isKnown ? std::nullopt : isMean ? statistics.mean : statistics.total;
    }
    return daily;
}

} // namespace daybook

#include "models/overview/cardfigures.h"

#include "models/overview/dueitems.h"
#include "models/overview/viewreadings.h"
#include "models/subjects/subject.h"

namespace daybook {

Result<TrackerSummary> readSummary(const EntrySource &entries, const Tracker &tracker,
                                   const Calendar &calendar, Instant now, const Progress &progress,
                                   int dayCount)
{
    const TrackerView view = viewOf(tracker, leadingKeyOf(tracker), calendar.dayAt(now));
    TRY_ASSIGN(const Repetitions repetitions, readRepetitions(entries, tracker, progress));
    ViewReadings readings(entries, view, progress, repetitions);
    TRY_ASSIGN(TrackerSummary summary, computeSummary(readings.source(), view, calendar, now, dayCount));
    TRY(subjectOf(view).addSummary(summary, readings.source(), view,
                                   calendar.withMonthStart(view.monthStartDay)));
    TRY_ASSIGN(summary.dueTotal, readDueTotal(entries, tracker, view, summary.period));
    return summary;
}

Result<QList<EntryFields>> readDueEntries(const EntrySource &source, const Tracker &tracker,
                                          const DateRange &days)
{
    TRY_ASSIGN(const QList<DueItem> items, dueItems(source, tracker, days.to));
    QList<EntryFields> entries;
    for (const DueItem &item : items) {
        if (!item.similar && days.contains(item.day()))
            entries += item.entry;
    }
    return entries;
}

Result<Rational> readDueTotal(const EntrySource &source, const Tracker &tracker, const TrackerView &view,
                              const Period &period)
{
    const TrackerField field = view.visibleFields().at(targetFieldIndex(view).value_or(0));
    const bool hasBudget =
        view.kind == TrackerKind::Amount && field.upperLimit() && !field.hasPositiveMinimum();
    Rational total;
    if (!hasBudget || period.unit != view.targetPeriod)
        return total;
    TRY_ASSIGN(const QList<EntryFields> entries, readDueEntries(source, tracker, period.range));
    for (const EntryFields &entry : entries)
        total = total + field.toDisplay(entry.value(field.key)).value_or(Rational());
    return total;
}

} // namespace daybook

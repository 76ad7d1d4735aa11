#include "models/overview/viewreadings.h"

#include "models/subjects/car/repeatedfillups.h"
#include "models/subjects/habit/habitpause.h"
#include "models/subjects/meter/registers.h"
#include "models/subjects/subject.h"

namespace daybook {

namespace {

bool isCalculatedView(const TrackerView &view)
{
    return view.calculatedField(view.fields.last().key) != nullptr;
}

} // namespace

Result<Repetitions> readRepetitions(const EntrySource &entries, const Tracker &tracker,
                                    const Progress &progress)
{
    const std::optional<TrackerView> view = fillUpViewOf(tracker);
    if (!view)
        return Repetitions();
    ReadingScanner scanner(entries, *view, progress);
    return findRepeatedFillUps(scanner);
}

TrackerView viewOf(const Tracker &tracker, const QString &fieldKey, QDate today)
{
    TrackerView view(tracker, fieldKey);
    view.skippedDays += archivedDays(tracker, today);
    view.countsNotes = traitsOf(view).isMainlyNote;
    view.hasMeansByLabel = traitsOf(view).hasMeansByLabel;
    prepareRegisters(view);
    return view;
}

ViewReadings::ViewReadings(const EntrySource &entries, const TrackerView &view, const Progress &progress,
                           const Repetitions &repetitions, const std::optional<QString> &label)
    : m_scanner(entries, isCalculatedView(view) ? view.inputView() : view, progress, label)
{
    m_scanner.setSkippedKeys({repetitions.keyBegin(), repetitions.keyEnd()});
    if (!isCalculatedView(view))
        return;
    if (Calculator(view, view.fields.last().key).usesOdometer())
        m_source = &m_fillUps.emplace(*m_source, view);
    m_source = &m_results.emplace(*m_source, view);
}

} // namespace daybook

#include "app/controllers/entries/daycontroller.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/periodtext.h"
#include "models/subjects/habit/habitpause.h"
#include "models/subjects/medication/store/doseeditor.h"
#include "sync/internal/textsearch.h"
#include "ui/chart/trackerchart.h"
#include "ui/editor/trackerdialog.h"
#include "ui/entries/daygriddialog.h"
#include "ui/pages/entrypage.h"
#include "ui/subjects/habit/habitcalendar.h"
#include "ui/subjects/habit/pausedialog.h"
#include "ui/subjects/medication/dosetable.h"

#include <QAction>

namespace daybook {

DayController::DayController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.enterDays, &QAction::triggered, this, &DayController::openGrid);
    connect(context.actions.pauseHabit, &QAction::triggered, this, &DayController::openPauseDialog);
    const HabitCalendar *calendar = &context.pages.entryPage().chart().calendar();
    connect(calendar, &HabitCalendar::checkRequested, this, [this](QDate day, bool isChecked) {
        setChecked(m_context.pages.currentTracker(), day, isChecked,
                   m_context.pages.entryPage().labelFilter());
    });
    connect(&context.pages, &PageArea::dayCheckRequested, this,
            [this](const RecordId &id, QDate day, bool isChecked) {
                setChecked(m_context.state.trackers().forId(id), day, isChecked);
            });
    connect(&context.pages, &PageArea::doseCommandChosen, this, &DayController::changeDose);
    connect(&context.pages.entryPage().chart().doses(), &DoseTable::commandChosen, this,
            &DayController::changeDose);
    connect(calendar, &HabitCalendar::skipRequested, this, &DayController::skip);
}

bool DayController::hasUnsavedEdit() const
{
    return m_grid && m_grid->isVisible() && m_grid->hasUnsavedChanges();
}

/// Returns the newest \p limit entries of \p days, oldest first.
Result<QList<Entry>> DayController::entriesIn(const Tracker &tracker, const DateRange &days, int limit) const
{
    TRY_ASSIGN(QList<Entry> entries,
               m_context.store.entries({.trackerId = tracker.id,
                                        .from = days.from,
                                        .to = days.to,
                                        .dayStartHour = m_context.state.calendar().dayStartHour()},
                                       {}, limit));
    std::ranges::reverse(entries);
    return entries;
}

void DayController::openGrid()
{
    const Tracker tracker = m_context.pages.currentTracker();
    const Calendar &calendar = m_context.state.calendar();
    const auto read = [this, tracker](const DateRange &days, int limit) {
        const auto entries = entriesIn(tracker, days, limit);
        return entries ? *entries : QList<Entry>();
    };
    m_grid.reset(new DayGridDialog(tracker, calendar, calendar.dayAt(m_context.store.handle().clock->now()),
                                   read, &m_context.window));
    m_grid->setLabelSuggestions(m_context.pages.labels(tracker.id));
    connect(m_grid.get(), &DayGridDialog::saveRequested, this, [this](const QList<CheckedEntry> &entries) {
        if (const auto added = m_context.store.addEntries(entries); !added)
            return m_grid->showError(added.error());
        m_grid->accept();
        QList<EntryFields> fields;
        for (const CheckedEntry &entry : entries)
            fields += entry.fields();
        m_context.pages.entryPage().revealEntries(fields);
        m_context.message.showUndoable(tr("%Ln entry(s) added.", nullptr, static_cast<int>(entries.size())));
    });
    m_grid->open();
}

/// Returns the day for which an entry with the current time counts.
QDate DayController::today() const
{
    return m_context.state.calendar().dayOf(withLocalOffset(m_context.store.handle().clock->now()));
}

void DayController::changeDose(const DoseCommand &command)
{
    const Result<QString> text = DoseEditor(m_context.store).apply(command, QLocale());
    if (!text && text.error().kind == ErrorKind::InvalidArgument)
        return m_context.message.showWarning(text.error().detail);
    if (!text)
        return void(m_context.edits.reportIfFailed(text.error()));
    //: A tracker, and a sentence about one of its doses
    m_context.message.showUndoable(
        tr("%1: %2").arg(m_context.state.trackers().forId(command.trackerId).title(), *text));
}

void DayController::setChecked(const Tracker &tracker, QDate day, bool isChecked,
                               const std::optional<QString> &label)
{
    if (isChecked)
        check(tracker, day, label.value_or(QString()));
    else
        uncheck(tracker, day, label);
}

void DayController::check(const Tracker &tracker, QDate day, const QString &label)
{
    const TrackerField field = tracker.visibleFields().constFirst();
    EntryFields draft{.recordedAt = day, .label = label};
    if (day == today())
        draft.recordedAt = withLocalOffset(m_context.store.handle().clock->now());
    if (field.type == FieldType::CheckMark)
        draft.setValue(field.key, field.displayed(*Decimal::fromThousandths(1000)));
    else
        draft.setValue(field.key, tracker.defaultValue);
    const auto entry = checkEntry(draft, tracker);
    if (!entry)
        return m_context.message.showWarning(TrackerDialog::describe(entry.error()));
    m_context.edits.applyUndoable(
        1, [&entry](EntryStore &store) { return store.addEntries({*entry}); },
        tr("Added an entry to %1.").arg(tracker.title()));
}

void DayController::uncheck(const Tracker &tracker, QDate day, const std::optional<QString> &label)
{
    constexpr int maxEntries = 2000;
    auto entries = entriesIn(tracker, {day, day}, maxEntries);
    if (!entries)
        return m_context.message.showError(entries.error());
    entries->removeIf(
        [&](const Entry &entry) { return label && foldCase(entry.fields.label) != foldCase(*label); });
    m_context.edits.applyUndoable(
        entries->size(),
        [tracker, checks = *entries](EntryStore &store) { return store.uncheck(tracker, checks); },
        tr("%1 was unchecked.").arg(QLocale().toString(day, dateFormat(QLocale()))));
}

void DayController::skip(QDate day, bool isSkipped)
{
    m_context.edits.applyEdit(1, [&](EntryStore &store) -> Result<void> {
        TRY_ASSIGN(const TrackerList trackers, store.trackers()); // The window may lack the previous skip.
        Tracker tracker = trackers.forId(m_context.pages.currentTracker().id);
        if (isSkipped)
            tracker.skippedDays.insert(day);
        else
            tracker.skippedDays.remove(day);
        return store.saveTracker(tracker);
    });
}

void DayController::openPauseDialog()
{
    const Tracker habit = m_context.pages.currentTracker();
    m_pauseDialog.reset(new PauseDialog(habit, today(), &m_context.window));
    connect(m_pauseDialog.get(), &PauseDialog::changeRequested, this,
            [this, id = habit.id](const DateRange &days, bool isPaused) { setPaused(id, days, isPaused); });
    m_pauseDialog->open();
}

void DayController::setPaused(const RecordId &habitId, const DateRange &days, bool isPaused)
{
    const auto edit = [habitId, days, isPaused](EntryStore &store) -> Result<void> {
        TRY_ASSIGN(const TrackerList trackers, store.trackers());
        Tracker habit = trackers.forId(habitId);
        TRY(isPaused ? pauseHabit(habit, days) : resumeHabit(habit, days));
        return store.saveTracker(habit);
    };
    m_context.edits.applyEdit(days.dayCount(), edit, [this, days, isPaused](const Result<void> &result) {
        if (!result && m_pauseDialog)
            return m_pauseDialog->showError(result.error());
        m_pauseDialog.reset();
        if (!m_context.edits.reportIfFailed(result))
            return;
        const QString text =
            isPaused ? tr("The habit is paused: %1.") : tr("The habit is no longer paused: %1.");
        m_context.message.showUndoable(text.arg(periodText({days})));
    });
}

} // namespace daybook

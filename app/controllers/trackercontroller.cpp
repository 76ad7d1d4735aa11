#include "app/controllers/trackercontroller.h"

#include "models/store/bulkeditor.h"
#include "models/store/importedcopies.h"
#include "models/tracker/valuetext.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/selectionsummary.h"
#include "ui/pages/entrypage.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"
#include "ui/trackers/trackeractions.h"
#include "ui/widgets/steadyarea.h"

#include <QMessageBox>
#include <QPushButton>

namespace daybook {

namespace {

/// Gives the first sync time to download today's entries from other devices.
constexpr std::chrono::seconds firstReminderDelay(3);

} // namespace

TrackerController::TrackerController(const ControllerContext &context)
    : m_context(context),
      m_clock(*context.store.handle().clock),
      m_loader(context.store.handle()),
      m_reminders(m_clock, context.preferences, context.session.account().id)
{
    EntryPage *page = &context.pages.entryPage();
    connect(page, &EntryPage::statisticsRequested, &m_loader, &StatisticsLoader::setRequest);
    connect(&m_loader, &StatisticsLoader::statisticsLoaded, page, &EntryPage::setStatistics);
    connect(&page->browser(), &EntryBrowser::filterChanged, &m_loader, &StatisticsLoader::setFilter);
    connect(&m_loader, &StatisticsLoader::searchTotalsLoaded, &page->browser().summary(),
            &SelectionSummary::setSearchTotals);
    connect(&m_loader, &StatisticsLoader::overviewLoaded, this, &TrackerController::showOverview);
    connect(&m_loader, &StatisticsLoader::loadFailed, this, &TrackerController::showReadError);
    connect(&context.database, &Database::reloaded, &m_loader, &StatisticsLoader::scheduleReload);
    connect(&context.session, &AccountSession::recordsChanged, &m_loader, &StatisticsLoader::scheduleReload);
    // The store reports only the user's own changes, which must appear without the cooldown.
    connect(&context.store, &EntryStore::recordsChanged, &m_loader, &StatisticsLoader::reload);
    connect(&m_minuteTimer, &QTimer::timeout, this, &TrackerController::checkTime);
    connectCommands();

    connect(&m_reminders, &ReminderScheduler::remindersChanged, &context.state,
            &AccountState::setDueReminders);
    connect(&context.pages, &PageArea::reminderSkipped, this, [this](const DueReminder &reminder) {
        m_reminders.skip(reminder);
        offerToRestore(reminder, tr("The reminder was skipped."));
    });
    connect(&context.pages, &PageArea::reminderPostponed, this, [this](const DueReminder &reminder) {
        m_reminders.snooze(reminder);
        offerToRestore(reminder, tr("The reminder returns in %n minute(s).", nullptr,
                                    int(ReminderMarks::snoozeDuration.count())));
    });
    context.state.setStarting(true);
    readTrackers();
    SteadyArea *area = &context.pages.steadyArea();
    area->setLoading(!context.state.trackers().listed().isEmpty());
    connect(&m_loader, &StatisticsLoader::finished, area, [area] { area->setLoading(false); });
    m_today = context.state.calendar().dayAt(m_clock.now());
    m_minuteTimer.setSingleShot(true);
    m_minuteTimer.setTimerType(Qt::PreciseTimer);
    m_minuteTimer.start(firstReminderDelay);
}

TrackerController::~TrackerController() { m_context.window.trackerActions().setEntryCounter({}); }

void TrackerController::connectCommands()
{
    TrackerActions *actions = &m_context.window.trackerActions();
    actions->setEntryCounter([this](const RecordId &id) -> std::optional<qint64> {
        constexpr int limit = 10'000; // Counting a large tracker would stall the window.
        const auto ids = m_context.store.entryIds({.trackerId = id}, {}, limit);
        if (!ids || ids->size() >= limit)
            return std::nullopt;
        return ids->size();
    });
    connect(actions, &TrackerActions::saveRequested, this, [this](const Tracker &tracker, QDate targetStart) {
        finishRequest(m_context.store.saveTracker(tracker, targetStart));
    });
    connect(actions, &TrackerActions::archiveRequested, this,
            [this](const Tracker &tracker) { finishRequest(m_context.store.archiveTracker(tracker)); });
    connect(actions, &TrackerActions::restoreRequested, this,
            [this](const Tracker &tracker) { finishRequest(m_context.store.restoreTracker(tracker)); });
    connect(actions, &TrackerActions::unitCountsRequested, this, &TrackerController::countUnits);
    connect(actions, &TrackerActions::unitCorrectionRequested, this,
            [this](const Tracker &edited, const QList<UnitCorrection> &corrections,
                   const std::optional<QList<RecordId>> &ids, QDate targetStart) {
                applyToEntries(edited.id, [=](EntryStore &store) {
                    return BulkEditor(store).correctUnits(edited, corrections, ids, targetStart);
                });
            });
    connect(actions, &TrackerActions::combineRequested, this,
            [this](const Tracker &tracker, const QString &fromKey, const QString &toKey) {
                applyToEntries(tracker.id, [=](EntryStore &store) {
                    return BulkEditor(store).combineFields(tracker, fromKey, toKey);
                });
            });
    connect(actions, &TrackerActions::labelRenameRequested, this,
            [this](const Tracker &tracker, const LabelRename &rename) {
                applyToEntries(tracker.id, [=](EntryStore &store) -> Result<void> {
                    TRY(BulkEditor(store).renameLabel(tracker, rename));
                    return {};
                });
            });
    connect(actions, &TrackerActions::mergeRequested, this, &TrackerController::merge);
    connect(actions, &TrackerActions::deleteRequested, this, [this](const Tracker &tracker) {
        applyToEntries(tracker.id,
                       [tracker](EntryStore &store) { return BulkEditor(store).deleteTracker(tracker); });
    });
}

void TrackerController::countUnits(const RecordId &trackerId, const QStringList &fieldKeys)
{
    using Counts = UnitCorrectionDialog::Counts;
    m_countJobs.abandonAll(); // Only the latest request gets a response.
    m_countJobs.run(
        [database = m_context.store.handle(), trackerId, fieldKeys](const Progress &) -> Result<Counts> {
            TRY_ASSIGN(const auto store, EntryStore::open(database));
            Counts counts;
            for (const QString &key : fieldKeys) {
                TRY_ASSIGN(counts[key], store->unitCounts(trackerId, key));
            }
            return counts;
        },
        [this](const Result<Counts> &counts, bool) {
            if (counts)
                m_context.window.trackerActions().setUnitCounts(*counts);
            else
                finishRequest(counts.error());
        });
}

/// Asks first if both trackers have imported the same rows.
void TrackerController::merge(const TrackerMapping &mapping, const MergeAnswers &answers)
{
    constexpr qsizetype maxListedDuplicates = 1000;
    const auto duplicates = std::make_shared<QList<RecordId>>();
    const auto lines = std::make_shared<QStringList>();
    const auto mergeUnlessDuplicates = [mapping, answers, duplicates, lines,
                                        trackers =
                                            m_context.state.trackers()](EntryStore &store) -> Result<void> {
        TRY_ASSIGN(*duplicates, findDuplicates(store, mapping));
        TRY_ASSIGN(const auto entries, readEntries(store, duplicates->mid(0, maxListedDuplicates)));
        for (const Entry &entry : entries)
            *lines += QStringList{recordedAtText(entryCollection(), entry.fields, {}),
                                  formatValues(trackers.forId(entry.fields.trackerId), entry.fields),
                                  entry.fields.note.simplified()}
                          .join(u'\t');
        return duplicates->isEmpty() ? BulkEditor(store).mergeTracker(mapping, answers) : Result<void>();
    };
    applyToEntries(mapping.source.id, mergeUnlessDuplicates, [this, mapping, answers, duplicates, lines] {
        if (duplicates->isEmpty())
            return false;
        auto *box = new QMessageBox(
            QMessageBox::Question, tr("Merge Tracker"),
            tr("Both trackers have the same %Ln imported or recurring entry(s). Are they duplicates?",
               nullptr, int(duplicates->size())),
            QMessageBox::Cancel, &m_context.window);
        m_duplicatesPrompt.reset(box);
        box->setDetailedText(lines->join(u'\n'));
        const auto addChoice = [&](const QString &text, const char *name, const QList<RecordId> &removed) {
            QPushButton *button = box->addButton(text, QMessageBox::AcceptRole);
            button->setObjectName(name);
            connect(button, &QPushButton::clicked, this, [this, mapping, answers, removed] {
                applyToEntries(mapping.source.id, [mapping, answers, removed](EntryStore &store) {
                    return BulkEditor(store).mergeTracker(mapping, answers, removed);
                });
            });
        };
        addChoice(tr("&Remove Duplicates"), "removeDuplicatesButton", *duplicates);
        addChoice(tr("&Keep Both"), "keepBothButton", {});
        box->open();
        return true;
    });
}

/// Runs \p edit, which changes all entries of \p trackerId, in the background if there are many.  The request
/// stays open if \p asksUser, which is called after a success, returns true.
void TrackerController::applyToEntries(const RecordId &trackerId, const EditRunner::Edit &edit,
                                       const std::function<bool()> &asksUser)
{
    const auto ids =
        m_context.store.entryIds({.trackerId = trackerId}, {}, EditRunner::maxSynchronousEntries + 1);
    if (!ids)
        return finishRequest(ids.error());
    m_context.edits.applyEdit(ids->size(), edit, [this, asksUser](const Result<void> &result) {
        if (result && asksUser && asksUser())
            return;
        m_loader.reload(); // A load that started during the edit would bring the tracker back.
        finishRequest(result);
    });
}

void TrackerController::finishRequest(const Result<void> &result)
{
    if (!result && result.error().kind != ErrorKind::Canceled) {
        m_context.window.trackerActions().requestFailed(result.error());
        m_context.session.reportFailure(result.error());
        return;
    }
    readTrackers();
    if (result)
        m_context.window.trackerActions().requestSucceeded();
    else
        m_context.window.trackerActions().closeDialogs();
}

void TrackerController::readTrackers()
{
    const auto trackers = m_context.store.trackers();
    const auto settings = m_context.store.settings();
    if (trackers && settings) // Otherwise the loader reports the error.
        showTrackers(*trackers, *settings);
}

void TrackerController::showTrackers(const TrackerList &trackers, const AccountSettings &settings)
{
    if (m_context.state.calendar().settings() != settings)
        m_context.state.setCalendar(Calendar(settings));
    m_context.state.setTrackers(trackers);
    m_reminders.setTrackers(trackers, settings.dayStartHour);
    m_reminders.check();
}

void TrackerController::showOverview(const TrackerOverview &overview)
{
    m_reminders.setSummaries(overview.summaries);
    showTrackers(overview.trackers, overview.settings);
    m_context.state.setSummaries(overview.summaries);
    m_context.state.setUnsyncedRecords(overview.unsyncedRecords);
    m_context.state.setDueItems(overview.dueItems);
    EntryStore &store = m_context.store;
    if (store.lacksSystemSettings(overview.trackers, overview.settings) &&
        !std::exchange(m_hasSharedSettings, true))
        std::ignore = store.shareSystemSettings(); // Without the record, the system's settings still apply.
    if (!m_context.edits.isBusy())
        std::ignore = store.storeImpliedSettings(overview.trackers); // The next overview tries again.
}

void TrackerController::offerToRestore(const DueReminder &reminder, const QString &text)
{
    m_context.message.showWithButton(text, tr("Undo"), [this, reminder] { m_reminders.restore(reminder); });
}

void TrackerController::showReadError(const Error &error)
{
    m_context.message.showWarning(readErrorText(error));
    m_context.session.reportFailure(error);
}

/// Runs at the start of each minute. A timer for the next event would be late after a suspend or a clock
/// change.
void TrackerController::checkTime()
{
    constexpr Milliseconds minute = std::chrono::minutes(1);
    const Instant now = m_clock.now();
    m_minuteTimer.start(minute - now.time_since_epoch() % minute);
    const QDate today = m_context.state.calendar().dayAt(now);
    m_context.state.setStarting(false);
    if (std::exchange(m_today, today) == today)
        return m_reminders.check();
    m_loader.reload(); // The summaries, the reminders and the due items depend on the day.
}

} // namespace daybook

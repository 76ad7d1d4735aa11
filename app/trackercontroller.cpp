#include "app/trackercontroller.h"

#include "app/accountsession.h"
#include "app/entrycontroller.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"
#include "ui/trackers/trackeractions.h"

namespace daybook {

namespace {

/// Gives the first sync time to download today's entries from other devices.
constexpr std::chrono::seconds firstReminderDelay(3);

} // namespace

TrackerController::TrackerController(const DatabaseHandle &database, const Clock &clock,
                                     Preferences &preferences, MainWindow &window, EntryController &entries,
                                     QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_window(window),
      m_entries(entries),
      m_loader(database, clock),
      m_reminders(clock, preferences)
{
    m_minuteTimer.setSingleShot(true);
    m_minuteTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_minuteTimer, &QTimer::timeout, this, &TrackerController::checkTime);
    connect(&m_loader, &StatisticsLoader::overviewLoaded, this, &TrackerController::showOverview);
    connect(&m_loader, &StatisticsLoader::statisticsLoaded, &window, &MainWindow::setStatistics);
    connect(&m_loader, &StatisticsLoader::loadFailed, this, &TrackerController::showReadError);
    connect(&entries, &EntryController::reloaded, &m_loader, &StatisticsLoader::scheduleReload);
    connect(&m_reminders, &ReminderScheduler::reminderChanged, &window, &MainWindow::setReminder);
    connect(&window, &MainWindow::reminderDismissed, &m_reminders, &ReminderScheduler::dismiss);
    connectCommands();
}

void TrackerController::setSession(AccountSession *session)
{
    if (m_session) {
        m_session->disconnect(&m_loader);
        m_session->store().disconnect(&m_loader);
    }
    m_session = session;
    m_areRemindersStarted = false;
    if (!session) {
        m_minuteTimer.stop();
        m_loader.setAccount(std::nullopt);
        m_reminders.setAccount({}, nullptr);
        showOverview({});
        return;
    }
    connect(session, &AccountSession::recordsChanged, &m_loader, &StatisticsLoader::scheduleReload);
    // The store reports only the user's own changes, which must appear without the cooldown.
    connect(&session->store(), &EntryStore::recordsChanged, &m_loader, &StatisticsLoader::reload);
    m_reminders.setAccount(session->account().id, &session->store());
    readTrackers();
    m_today = m_calendar.dayAt(m_clock.now());
    m_loader.setAccount(session->account().id);
    m_minuteTimer.start(firstReminderDelay);
}

void TrackerController::connectCommands()
{
    connect(&m_window, &MainWindow::statisticsRequested, &m_loader, &StatisticsLoader::setRequest);
    connect(&m_window, &MainWindow::settingsSaveRequested, this, &TrackerController::saveSettings);
    const TrackerActions *actions = &m_window.trackerActions();
    connect(actions, &TrackerActions::saveRequested, this,
            [this](const Tracker &tracker) { finishRequest(m_session->store().saveTracker(tracker)); });
    connect(actions, &TrackerActions::mergeRequested, this,
            [this](const Tracker &source, const Tracker &target) {
                applyToEntries(source, [source, target](EntryStore &store) {
                    return store.mergeTracker(source, target);
                });
            });
    connect(actions, &TrackerActions::deleteRequested, this, [this](const Tracker &tracker) {
        applyToEntries(tracker, [tracker](EntryStore &store) { return store.deleteTracker(tracker); });
    });
}

/// Runs \p edit, which changes all entries of \p tracker, in the background if there are many.
void TrackerController::applyToEntries(const Tracker &tracker, const BulkEditJob::Edit &edit)
{
    const auto ids =
        m_session->store().entryIds({.category = tracker.key}, {}, BulkEditJob::maxSynchronousEntries + 1);
    if (!ids)
        return finishRequest(ids.error());
    m_entries.applyEdit(ids->size(), edit, [this](const Result<void> &result) {
        m_loader.reload(); // A load that started during the edit would bring the tracker back.
        finishRequest(result);
    });
}

void TrackerController::finishRequest(const Result<void> &result)
{
    if (!result) {
        m_window.trackerActions().requestFailed(result.error());
        Q_EMIT storeFailed(result.error());
        return;
    }
    readTrackers();
    m_window.trackerActions().requestSucceeded();
}

void TrackerController::saveSettings(const AccountSettings &settings)
{
    if (const auto result = m_session->store().saveSettings(settings))
        readTrackers();
    else
        Q_EMIT failed(result.error());
}

/// Updates the window's trackers and calendar without waiting for the loader.
void TrackerController::readTrackers()
{
    const auto trackers = m_session->store().trackers();
    const auto settings = m_session->store().settings();
    if (trackers && settings) // Otherwise the loader reports the error.
        showTrackers(*trackers, *settings);
}

void TrackerController::showTrackers(const TrackerList &trackers, const AccountSettings &settings)
{
    if (m_calendar.settings() != settings) {
        m_calendar = Calendar(settings);
        m_window.setCalendar(m_calendar);
    }
    m_window.setTrackers(trackers);
    m_reminders.setTrackers(trackers, settings.dayStartHour);
    if (m_areRemindersStarted)
        m_reminders.check();
}

void TrackerController::showOverview(const TrackerOverview &overview)
{
    showTrackers(overview.trackers, overview.settings);
    m_window.setSummaries(overview.summaries);
    m_window.setUnsyncedRecords(overview.unsyncedRecords);
}

void TrackerController::showReadError(const Error &error)
{
    m_window.showWarning(readErrorText(error));
    Q_EMIT storeFailed(error);
}

/// Runs at the start of each minute. A timer for the next event would be late after a suspend or a clock
/// change.
void TrackerController::checkTime()
{
    constexpr Milliseconds minute = std::chrono::minutes(1);
    const Instant now = m_clock.now();
    m_minuteTimer.start(minute - now.time_since_epoch() % minute);
    if (std::exchange(m_today, m_calendar.dayAt(now)) != m_calendar.dayAt(now))
        m_loader.reload();
    m_areRemindersStarted = true;
    m_reminders.check();
}

} // namespace daybook

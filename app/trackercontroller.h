#pragma once

#include "app/jobs/bulkeditjob.h"
#include "app/jobs/statisticsloader.h"
#include "app/reminderscheduler.h"
#include "sync/store/databasehandle.h"

#include <QObject>
#include <QTimer>

namespace daybook {

class AccountSession;
class EntryController;
class MainWindow;

/// Keeps the main window's trackers, calendar, statistics and reminders current, and carries out its requests
/// to change trackers and account settings. Lives on the GUI thread.
class TrackerController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller.
    TrackerController(const DatabaseHandle &database, const Clock &clock, Preferences &preferences,
                      MainWindow &window, EntryController &entries, QObject *parent = nullptr);

    /// Shows the trackers of \p session before it returns, and starts loading their summaries.
    ///
    /// Pass null before the session is destroyed.
    void setSession(AccountSession *session);

Q_SIGNALS:
    void failed(const daybook::Error &error); ///< Emitted if the settings cannot be saved.
    /// Emitted after the window has shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    void connectCommands();
    void applyToEntries(const Tracker &tracker, const BulkEditJob::Edit &edit);
    void finishRequest(const Result<void> &result);
    void saveSettings(const AccountSettings &settings);

    void readTrackers();
    void showTrackers(const TrackerList &trackers, const AccountSettings &settings);
    void showOverview(const TrackerOverview &overview);
    void showReadError(const Error &error);
    void checkTime();

    const Clock &m_clock;
    MainWindow &m_window;
    EntryController &m_entries;
    AccountSession *m_session = nullptr;
    StatisticsLoader m_loader;
    ReminderScheduler m_reminders;
    Calendar m_calendar;
    QDate m_today; ///< the day for which the statistics were last requested
    QTimer m_minuteTimer;
    bool m_areRemindersStarted = false;
};

} // namespace daybook

#pragma once

#include "app/controllers/controllercontext.h"
#include "app/controllers/reminderscheduler.h"
#include "app/jobs/statisticsloader.h"
#include "models/tracker/editing/trackermerge.h"
#include "ui/widgets/dialogpointer.h"

#include <QTimer>

namespace daybook {

/// Keeps the main window's trackers, calendar, statistics, due items and reminders current for one account,
/// and carries out the requests of TrackerActions. Lives on the GUI thread.
class TrackerController final : public QObject
{
    Q_OBJECT

public:
    /// Shows the trackers of the account before it returns, and starts loading their summaries.
    explicit TrackerController(const ControllerContext &context);
    ~TrackerController() override;

    /// Updates the window's trackers and calendar without waiting for the background load.
    void readTrackers();

private:
    void connectCommands();
    void applyToEntries(const RecordId &trackerId, const EditRunner::Edit &edit,
                        const std::function<bool()> &asksUser = {});
    void countUnits(const RecordId &trackerId, const QStringList &fieldKeys);
    void merge(const TrackerMapping &mapping, const MergeAnswers &answers);
    void finishRequest(const Result<void> &result);

    void showTrackers(const TrackerList &trackers, const AccountSettings &settings);
    void showOverview(const TrackerOverview &overview);
    void offerToRestore(const DueReminder &reminder, const QString &text);
    void showReadError(const Error &error);
    void checkTime();

    const ControllerContext &m_context;
    const Clock &m_clock;
    StatisticsLoader m_loader;
    ReminderScheduler m_reminders;
    QDate m_today; ///< the day for which the statistics were last requested
    DialogPointer<QDialog> m_duplicatesPrompt;
    JobQueue m_countJobs;
    QTimer m_minuteTimer;
    bool m_hasSharedSettings = false; ///< also after a failure, which would otherwise repeat
};

} // namespace daybook

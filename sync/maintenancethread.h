#pragma once

#include "sync/core/progress.h"
#include "sync/database.h"

#include <QThreadPool>
#include <QTimer>

#include <atomic>

namespace daybook {

/// Runs the slow file operations of an open Database one after another, outside its thread: removals,
/// snapshots and transfers. Reports through the signals of the database.
class MaintenanceThread final : public QObject
{
public:
    /// Starts the maintenance now, after each change of the account, and once an hour.
    MaintenanceThread(Database &database, const DatabaseOptions &options);
    ~MaintenanceThread() override; ///< Cancels the running task, and waits for it.

    void transferRecords();    ///< see Database::transferRecords()
    void restoreLostRecords(); ///< see Database::restoreLostRecords()

private:
    /// Returns the number of records that it has changed.
    using Task = std::function<Result<qint64>(const Progress &)>;
    using ErrorSignal = void (Database::*)(const Error &);

    void startAccount();
    void maintain();
    void run(const Task &task, ErrorSignal failed);

    Database &m_database;
    bool m_keepsSnapshots;
    QTimer m_timer;
    std::atomic<bool> m_isStopping = false;
    QThreadPool m_thread;
};

} // namespace daybook

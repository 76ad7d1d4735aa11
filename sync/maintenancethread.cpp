#include "sync/maintenancethread.h"

#include "sync/databaseinternals.h"
#include "sync/storage/maintenance/dailysnapshot.h"
#include "sync/storage/maintenance/housekeeping.h"
#include "sync/storage/maintenance/lostrecords.h"

namespace daybook {

MaintenanceThread::MaintenanceThread(Database &database, const DatabaseOptions &options)
    : m_database(database),
      m_keepsSnapshots(options.keepsSnapshots)
{
    m_thread.setMaxThreadCount(1);
    connect(&database, &Database::accountChanged, this, &MaintenanceThread::startAccount);
    connect(&m_timer, &QTimer::timeout, this, &MaintenanceThread::maintain);
    m_timer.start(std::chrono::hours(1));
    startAccount();
}

MaintenanceThread::~MaintenanceThread()
{
    m_isStopping = true;
    m_thread.waitForDone();
}

void MaintenanceThread::transferRecords()
{
    const DatabaseHandle target = m_database.handle();
    const auto sources = m_database.internals().accounts().transferSources(target.account);
    const auto transfer = [target, sources](const Progress &progress) -> Result<qint64> {
        TRY(sources);
        qint64 count = 0;
        for (const AccountId source : *sources) {
            TRY_ASSIGN(const qint64 moved, AccountManager::transferRecords(target, source, progress));
            count += moved;
        }
        return count;
    };
    run(transfer, &Database::accountActionFailed);
}

void MaintenanceThread::restoreLostRecords()
{
    const auto restore = [handle = m_database.handle(),
                          account = m_database.internals().account()](const Progress &progress) {
        return daybook::restoreLostRecords(handle, account, {}, progress);
    };
    run(restore, &Database::accountActionFailed);
}

void MaintenanceThread::startAccount()
{
    const auto search = [this, handle = m_database.handle(),
                         account = m_database.internals().account()](const Progress &) -> Result<qint64> {
        TRY_ASSIGN(const auto lost, findLostRecords(handle, account, {}));
        QMetaObject::invokeMethod(this, [this, id = account.id, count = lostRecordCount(lost)] {
            if (count > 0 && id == m_database.internals().account().id)
                Q_EMIT m_database.lostRecordsFound(count);
        });
        return 0;
    };
    run(search, &Database::failed);
    maintain();
}

void MaintenanceThread::maintain()
{
    const auto unfinished = m_database.internals().accounts().hasUnfinishedTransfer();
    if (unfinished && *unfinished)
        transferRecords();
    const auto task = [this, handle = m_database.handle()](const Progress &progress) -> Result<qint64> {
        TRY(AccountManager::resumeRemovals(handle));
        if (m_keepsSnapshots)
            TRY(createDailySnapshot(handle, handle.clock->now()));
        TRY(purgeExpiredData(handle, progress));
        return 0;
    };
    run(task, &Database::failed);
}

void MaintenanceThread::run(const Task &task, ErrorSignal failed)
{
    m_thread.start([this, task, failed] {
        const Result<qint64> count = task({.shouldCancel = [this] { return m_isStopping.load(); }});
        QMetaObject::invokeMethod(this, [this, count, failed] {
            if (!count || *count > 0) // A task that has failed may have changed some records.
                m_database.internals().reloadRecords();
            if (!count)
                Q_EMIT(m_database.*failed)(count.error());
        });
    });
}

} // namespace daybook

#include "app/jobs/accounttransferjob.h"

#include "app/io/exporter.h"
#include "app/jobs/reloadthrottle.h"
#include "app/profile/accountregistry.h"
#include "sync/core/logging.h"
#include "sync/queue/retention.h"

namespace daybook {

namespace {

/// Returns a finished handler that logs \p message if the purge fails.
auto purgeErrorLogger(const char *message)
{
    return [message](const Result<void> &result, bool isCanceled) {
        if (!result && !isCanceled)
            qCWarning(lcStore) << message << result.error().detail;
    };
}

} // namespace

AccountTransferJob::AccountTransferJob(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths))
{
}

AccountTransferJob::~AccountTransferJob()
{
    cancelMove();
    cancelPurges();
    m_queue.waitForDone();
}

void AccountTransferJob::exportUnsynced(AccountId account, const QString &exportPath)
{
    cancelExport();
    cancelMove();
    cancelPurges();
    m_export = m_queue.run(
        [paths = m_paths, account, exportPath](JobPromise &) {
            return daybook::exportUnsynced(paths, account, exportPath, ExistingFile::Replace);
        },
        [this, account, exportPath](const Result<QList<Entry>> &unsynced, bool isCanceled) {
            if (isCanceled)
                return;
            m_export = {};
            if (unsynced)
                Q_EMIT exported(account, *unsynced, !exportPath.isEmpty());
            else
                Q_EMIT failed(unsynced.error());
        });
    purgeSearchIndex();
}

void AccountTransferJob::finishExport()
{
    if (m_export.isCanceled()) // Also true for a default-constructed future.
        return;
    cancelMove();
    cancelPurges();
    m_queue.waitAndFinishAll();
}

void AccountTransferJob::discardUnsynced(AccountId account, const QList<Entry> &unsynced, bool isExported)
{
    cancelPurges();
    m_queue.run([paths = m_paths, account, unsynced, isExported](
                    JobPromise &) { return daybook::discardUnsynced(paths, account, unsynced, isExported); },
                [this](const Result<void> &result, bool) {
                    if (!result)
                        Q_EMIT discardFailed(result.error());
                });
    purgeSearchIndex();
}

void AccountTransferJob::moveLocalEntries(AccountId account)
{
    if (m_moveTarget == account && !m_move.isFinished() && !m_move.isCanceled())
        return;
    cancelMove();
    cancelPurges();
    m_moveTarget = account;
    m_move = m_queue.run(
        [paths = m_paths, account](JobPromise &promise) {
            return daybook::moveLocalEntries(paths, account, [&promise] {
                promise.addResult(JobProgress{});
                return !promise.isCanceled();
            });
        },
        [this](const Result<qint64> &count, bool isCanceled) {
            if (!count && !isCanceled)
                Q_EMIT failed(count.error());
            Q_EMIT entriesMoved();
        },
        [this, throttle = ReloadThrottle()](const JobProgress &) mutable {
            if (throttle.tryAcquire())
                Q_EMIT entriesMoved();
        });
    purgeSearchIndex();
}

void AccountTransferJob::purgeSearchIndex()
{
    m_indexPurge.cancel();
    m_indexPurge = m_queue.run(
        [paths = m_paths](JobPromise &promise) {
            return daybook::purgeSearchIndex(paths, [&promise] { return !promise.isCanceled(); });
        },
        purgeErrorLogger("cannot purge the search index:"));
}

void AccountTransferJob::purgeExpiredData()
{
    m_retentionPurge.cancel();
    m_retentionPurge = m_queue.run(
        [path = m_paths.databasePath()](JobPromise &promise) {
            return daybook::purgeExpiredData(path, [&promise] { return !promise.isCanceled(); });
        },
        purgeErrorLogger("cannot purge expired data:"));
}

/// Cancels both purges. They can take minutes and would delay the work that the user has requested.
void AccountTransferJob::cancelPurges()
{
    m_indexPurge.cancel();
    m_retentionPurge.cancel();
}

} // namespace daybook

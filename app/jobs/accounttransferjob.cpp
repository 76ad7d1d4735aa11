#include "app/jobs/accounttransferjob.h"

#include "app/profile/accountregistry.h"
#include "models/export/exporter.h"
#include "sync/internal/logging.h"

namespace daybook {

AccountTransferJob::AccountTransferJob(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths))
{
    connect(&m_reload, &RefreshScheduler::due, this, &AccountTransferJob::entriesMoved);
}

AccountTransferJob::~AccountTransferJob()
{
    cancelMove();
    m_retentionPurge.cancel();
    m_queue.waitForDone();
}

void AccountTransferJob::exportUnsynced(AccountId account, const QString &exportPath)
{
    cancelExport();
    cancelMove();
    m_retentionPurge.cancel();
    m_export = m_queue.run(
        [paths = m_paths, account, exportPath](const Progress &progress) {
            return daybook::exportUnsynced(paths, account, exportPath, ExistingFile::Replace, progress);
        },
        [this, account](const Result<QList<Record>> &unsynced, bool isCanceled) {
            if (isCanceled)
                return;
            m_export = {};
            if (unsynced)
                Q_EMIT exported(account, *unsynced);
            else
                Q_EMIT failed(unsynced.error());
        },
        [this](const Progress::Value &progress) { Q_EMIT signOutProgressChanged(progress.fraction); });
}

void AccountTransferJob::finishExport()
{
    if (m_export.isCanceled()) // Also true for a default-constructed future.
        return;
    cancelMove();
    m_retentionPurge.cancel();
    m_queue.waitAndFinishAll();
}

void AccountTransferJob::discardUnsynced(AccountId account, const QList<Record> &unsynced)
{
    m_retentionPurge.cancel();
    m_discard = m_queue.run(
        [paths = m_paths, account, unsynced](const Progress &progress) {
            return AccountManager::discardUnsynced(paths.database(account), unsynced, InFlightPolicy::Keep,
                                                   progress);
        },
        [this](const Result<void> &result, bool) { Q_EMIT discardFinished(result); },
        [this](const Progress::Value &progress) { Q_EMIT signOutProgressChanged(progress.fraction); });
}

void AccountTransferJob::moveLocalEntries(AccountId account, const QList<AccountId> &sources)
{
    if (m_moveTarget == account && m_moveSources == sources && !m_move.isFinished() && !m_move.isCanceled())
        return;
    cancelMove();
    m_retentionPurge.cancel();
    m_moveTarget = account;
    m_moveSources = sources;
    m_move = m_queue.run(
        [paths = m_paths, account, sources](const Progress &progress) {
            return daybook::moveLocalEntries(paths, account, sources, progress);
        },
        [this](const Result<LocalMove> &move, bool isCanceled) {
            m_reload.cancel();
            if (!move && !isCanceled)
                Q_EMIT failed(move.error());
            if (move && move->copyCount > 0)
                Q_EMIT copiesRemoved(move->copyCount);
            Q_EMIT entriesMoved();
        },
        [this](const Progress::Value &progress) {
            m_reload.schedule();
            Q_EMIT moveProgressChanged(progress.count);
        });
}

void AccountTransferJob::purgeExpiredData()
{
    m_retentionPurge.cancel();
    m_retentionPurge =
        m_queue.run([database = m_paths.database()](
                        const Progress &progress) { return daybook::purgeExpiredData(database, progress); },
                    [](const Result<void> &result, bool isCanceled) {
                        if (!result && !isCanceled)
                            qCWarning(lcStore) << "cannot purge expired data:" << result.error().detail;
                    });
}

} // namespace daybook

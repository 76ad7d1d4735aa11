#pragma once

#include "app/profile/profilepaths.h"
#include "models/entry/entry.h"
#include "sync/internal/widgets/refreshscheduler.h"

#include <DaybookSync/Housekeeping>

#include <QObject>

namespace daybook {

/// Runs the background work of signing in and out: moving local entries into an account, and exporting and
/// discarding unsynced changes. Also purges expired data while none of that work is queued.
///
/// An export or discard belongs to a sign-out, so it outlives the session of its account. Lives on the GUI
/// thread.
class AccountTransferJob final : public QObject
{
    Q_OBJECT

public:
    explicit AccountTransferJob(ProfilePaths paths, QObject *parent = nullptr);
    /// Cancels moving and purging, but waits until queued exports and discards are complete.
    ~AccountTransferJob() override;

    /// Collects the unsynced entries of \p account and writes them to \p exportPath.
    ///
    /// Replaces an existing file. Cancels a previous export and a running move. Emits exported() or failed().
    void exportUnsynced(AccountId account, const QString &exportPath);
    /// Cancels a pending export and suppresses its signals. The file may already have been written.
    void cancelExport() { m_export.cancel(); }
    /// Blocks until a pending export is complete and emits its signal. Call this before the application
    /// exits.
    void finishExport();

    /// Discards the changes to the entries in \p unsynced with InFlightPolicy::Keep. Emits discardFinished().
    ///
    /// \p account must be signed out, so that none of the changes is sent in the meantime.
    void discardUnsynced(AccountId account, const QList<Record> &unsynced);
    /// Stops discarding after the current batch. The remaining changes stay queued.
    void cancelDiscard() { m_discard.cancel(); }

    /// Moves the entries of \p sources into \p account. See daybook::moveLocalEntries().
    ///
    /// Cancels a move into another account. Emits entriesMoved(), and failed() on error.
    void moveLocalEntries(AccountId account, const QList<AccountId> &sources);
    /// Stops moving after the current batch. See AccountManager::hasUnfinishedTransfer().
    void cancelMove() { m_move.cancel(); }
    bool isMoving() const { return !m_move.isFinished(); }

    /// Enforces retention for all accounts. Stops when other work is requested.
    void purgeExpiredData();

Q_SIGNALS:
    /// Emitted when exportUnsynced() succeeds.
    void exported(daybook::AccountId account, const QList<daybook::Record> &unsynced);
    /// Emitted at most twice a second during a move, and once at its end.
    void entriesMoved();
    void copiesRemoved(qint64 count); ///< see LocalMove::copyCount
    void moveProgressChanged(qint64 recordCount);
    void failed(const daybook::Error &error);
    void signOutProgressChanged(double fraction); ///< from 0 to 1, for the export and again for the discard
    void discardFinished(const daybook::Result<void> &result);

private:
    ProfilePaths m_paths;
    JobFuture m_export;
    JobFuture m_discard;
    JobFuture m_move;
    AccountId m_moveTarget;
    QList<AccountId> m_moveSources;
    JobFuture m_retentionPurge;
    RefreshScheduler m_reload{RefreshScheduler::duringJob()};
    JobQueue m_queue;
};

} // namespace daybook

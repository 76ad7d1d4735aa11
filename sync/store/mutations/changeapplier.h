#pragma once

#include "sync/store/pulltypes.h"
#include "sync/store/storecontext.h"

#include <limits>

namespace daybook {

/// Applies pages of the server's change feed to the local tables. Use it only in the thread that owns its
/// StoreContext.
///
/// A page never overwrites unsynced local changes. Only a tombstone deletes an entry; absence from the feed
/// does not.
class ChangeApplier
{
public:
    explicit ChangeApplier(StoreContext &context) : m_context(context) {}

    Result<PullCheckpoint> checkpoint() const;
    /// Implements SyncStore::applyChanges(). After the last page of a full resync, each call also scans one
    /// batch of entries for changes that the server has lost. The result is up to date only when the scan is
    /// complete.
    Result<PullResult> apply(Transaction &transaction, const PullCheckpoint &expected,
                             const QList<RemoteEntry> &page, const QString &cursor, bool isLast);
    /// Stores \p cursor. Returns false if the account's checkpoint is no longer \p expected.
    Result<bool> advanceCursor(Transaction &transaction, const PullCheckpoint &expected,
                               const QString &cursor);
    /// Implements SyncStore::beginFullResync().
    Result<void> beginFullResync(Transaction &transaction, const PullCheckpoint &expected);
    /// Records that a response reported a deletion. This invalidates pages that were requested earlier,
    /// because they may still contain the entry.
    Result<void> recordDeletion(Transaction &transaction);
    /// Queues the local state of \p entry, which a restored server has lost, as a rejected operation. The
    /// user decides whether to resend it.
    Result<void> enqueueLostRecord(Transaction &transaction, const Entry &entry);
    /// Restarts the scan for lost entries. Call this if the transaction of apply() was rolled back.
    void resetScan() { m_scanEpoch.reset(); }

private:
    /// The server epoch of the running full resync; empty if there is none.
    using Epoch = std::optional<qint64>;

    Result<Epoch> resyncEpoch() const;
    Result<bool> applyEntry(Transaction &transaction, const RemoteEntry &remote, bool isResyncing);
    Result<void> updateLocalState(Transaction &transaction, const ClientEntryId &id, bool isLost);
    Result<void> enqueueLostDeletion(Transaction &transaction, const RemoteEntry &remote);
    Result<bool> scanForLostEntries(Transaction &transaction, qint64 epoch, ChangedEntries &changed);

    StoreContext &m_context;
    Epoch m_scanEpoch;
    qint64 m_scanPosition = std::numeric_limits<qint64>::min(); ///< position of the last scanned entry
};

} // namespace daybook

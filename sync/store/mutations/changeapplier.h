#pragma once

#include "sync/store/pulltypes.h"
#include "sync/store/storecontext.h"

#include <limits>

namespace daybook {

/// Applies pages of the server's change feed to the local tables. Use it only in the thread that owns its
/// StoreContext.
///
/// A page never overwrites unsynced local changes. Only a tombstone deletes a record; absence from the feed
/// does not.
class ChangeApplier
{
public:
    explicit ChangeApplier(StoreContext &context) : m_context(context) {}

    Result<PullCheckpoint> checkpoint() const;
    /// Implements SyncStore::applyChanges(). After the last page of a full resync, each call also scans one
    /// batch of records for changes that the server has lost. The result is up to date only when the scan is
    /// complete.
    Result<PullResult> apply(Transaction &transaction, const PullCheckpoint &expected,
                             const QList<RemoteRecord> &page, const QString &cursor, bool isLast);
    /// Stores \p cursor. Returns false if the account's checkpoint is no longer \p expected.
    Result<bool> advanceCursor(Transaction &transaction, const PullCheckpoint &expected,
                               const QString &cursor);
    /// Implements SyncStore::beginFullResync().
    Result<void> beginFullResync(Transaction &transaction, const PullCheckpoint &expected);
    /// Records that a response reported a deletion. This invalidates pages that were requested earlier,
    /// because they may still contain the record.
    Result<void> recordDeletion(Transaction &transaction);
    /// Queues the local state of \p record, which a restored server has lost, as a rejected operation. The
    /// user decides whether to resend it.
    Result<void> enqueueLostRecord(Transaction &transaction, const Record &record);
    Result<QList<InvalidRecord>> invalidRecords() const;

    /// Restarts the scan for lost records. Call this if the transaction of apply() was rolled back.
    void resetScan() { m_scanEpoch.reset(); }

private:
    /// The server epoch of the running full resync; empty if there is none.
    using Epoch = std::optional<qint64>;

    Result<Epoch> resyncEpoch() const;
    Result<bool> applyRecord(Transaction &transaction, const RemoteRecord &remote, bool isResyncing);
    Result<void> updateLocalState(Transaction &transaction, const RecordId &id, bool isLost);
    Result<void> setAside(Transaction &transaction, const RemoteRecord &remote, const QString &reason);
    Result<void> enqueueLostDeletion(Transaction &transaction, const RemoteRecord &remote);
    Result<bool> scanForLostRecords(Transaction &transaction, qint64 epoch, ChangedRecords &changed);

    StoreContext &m_context;
    Epoch m_scanEpoch;
    RecordId m_scanPosition; ///< the last scanned record
};

} // namespace daybook

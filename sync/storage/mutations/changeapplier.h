#pragma once

#include "sync/storage/tables/pulltypes.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

/// Applies pages of the server's change feed to the local tables. Use it only in the thread that owns its
/// StoreContext.
///
/// A page never overwrites unsynced local changes. Only a tombstone deletes a record; absence from the feed
/// does not. During a repair, each record that was received before the repair began is passed to
/// RollbackRepair.
class ChangeApplier
{
public:
    explicit ChangeApplier(StoreContext &context) : m_context(context) {}

    Result<PullPosition> position() const;
    /// Implements SyncStore::applyChanges(). Fails with Stale if the page must be requested again.
    ///
    /// After the last page of a repair, each call also repairs one batch of records that the feed did not
    /// contain. The result is up to date only when none is left.
    Result<PullResult> apply(Transaction &transaction, const PullPosition &position,
                             const QList<RemoteRecord> &page, const QString &cursor, bool isLast);
    Result<QList<InvalidRecord>> invalidRecords() const;
    /// Makes the next pull read the feed from the start if the schema now accepts an invalid record. An
    /// update of the application can change Collection::validate, which the stored layouts do not show.
    Result<void> recheckInvalidRecords();

    /// Restarts the scan for missing records. Call this if the transaction of apply() was rolled back.
    void resetScan() { m_scanRepairSerial = 0; }

private:
    /// The values that all records of a page share.
    struct PageContext
    {
        HistoryPosition history;
        qint64 unverifiedSerial = 0;          ///< see CheckpointLog::firstUnverifiedSerial()
        QSet<RecordId> usedIds = {};          ///< the ids in the page that had a record or a tombstone
        QHash<RecordId, Record> records = {}; ///< the stored states before the page
        QSet<RecordId> appliedIds = {};
        bool hasInvalidRecords = false;
    };

    Result<bool> hasInvalidRecords() const;
    Result<void> checkVersion(RemoteRecord &remote, const PageContext &page) const;
    Result<bool> applyRecord(Transaction &transaction, const RemoteRecord &remote, const PageContext &page);
    Result<bool> applyToStored(Transaction &transaction, const Record &record, const RemoteRecord &remote,
                               const PageContext &page);
    Result<bool> applyToRemoved(Transaction &transaction, const Tombstone &tombstone,
                                const RemoteRecord &remote, const HistoryPosition &history);
    Result<void> checkCanceledCreate(Transaction &transaction, const Record &record);
    Result<void> updateLocalState(Transaction &transaction, const Record &previous,
                                  const ServerState &server);
    Result<void> setAside(Transaction &transaction, const RemoteRecord &remote, const QString &reason);
    Result<bool> refreshSyncedStatus(Transaction &transaction, const RecordId &id);
    Result<bool> repairMissingRecords(Transaction &transaction, qint64 repairSerial, ChangedRecords &changed);

    StoreContext &m_context;
    qint64 m_scanRepairSerial = 0; ///< the repair to which m_scanPosition belongs
    RecordId m_scanPosition;       ///< the last scanned record
};

} // namespace daybook

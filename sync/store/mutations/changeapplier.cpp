#include "sync/store/mutations/changeapplier.h"

#include "sync/core/logging.h"
#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/testhooks/failpoint.h"

namespace daybook {

namespace {

/// Limits the length of a transaction, so that it does not delay a save.
constexpr int recordsPerScan = 1000;

/// A record that the scan visits.
struct ScannedRecord
{
    RecordId id;
    bool isLost = false; ///< acknowledged before the restore, and not reported since
};

Result<ScannedRecord> readScannedRecord(const Statement &row)
{
    return ScannedRecord{row.id<RecordId>(0), row.flag(1)};
}

/// Returns true if \p server, the state on a restored server, lacks a change that the server state of
/// \p previous contains. This is assumed if the content differs although the version has not increased.
bool hasServerLostChange(const ServerState &server, const std::optional<Record> &previous)
{
    return previous && previous->server && !previous->server->deleted &&
           server.version <= previous->server->version &&
           (server.deleted || server.fields != previous->server->fields);
}

/// Returns true if a conflict or lost change needs no resolution because another device has sent the same
/// state.
bool isResolvedElsewhere(const Operation &head, const Record &record)
{
    const bool needsResolution =
        head.state == OperationState::Conflict ||
        (head.state == OperationState::PermanentFailed && head.lastErrorCode == clientcode::lostByServer);
    return needsResolution && matchesServerState(record);
}

} // namespace

Result<PullCheckpoint> ChangeApplier::checkpoint() const
{
    const auto read = [](const Statement &row) -> Result<PullCheckpoint> {
        return PullCheckpoint{row.text(0), row.number(1)};
    };
    return selectOne(*m_context.connection,
                     QStringLiteral("SELECT change_cursor, removals FROM accounts WHERE account_id = ?"),
                     read, m_context.account.id);
}

Result<bool> ChangeApplier::advanceCursor(Transaction &, const PullCheckpoint &expected,
                                          const QString &cursor)
{
    return updateOne(*m_context.connection,
                     QStringLiteral("UPDATE accounts SET change_cursor = ? "
                                    "WHERE account_id = ? AND change_cursor = ? AND removals = ?"),
                     cursor, m_context.account.id, expected.cursor, expected.deletionCount);
}

/// The cursor condition prevents incrementing the epoch twice if another process has already started the
/// resync.
Result<void> ChangeApplier::beginFullResync(Transaction &, const PullCheckpoint &expected)
{
    return execute(*m_context.connection,
                   QStringLiteral("UPDATE accounts SET change_cursor = '', server_epoch = server_epoch + 1 "
                                  "WHERE account_id = ? AND change_cursor = ?"),
                   m_context.account.id, expected.cursor);
}

Result<void> ChangeApplier::recordDeletion(Transaction &)
{
    return execute(*m_context.connection,
                   QStringLiteral("UPDATE accounts SET removals = removals + 1 WHERE account_id = ?"),
                   m_context.account.id);
}

Result<ChangeApplier::Epoch> ChangeApplier::resyncEpoch() const
{
    return selectFirst(*m_context.connection,
                       QStringLiteral("SELECT server_epoch FROM accounts "
                                      "WHERE account_id = ? AND server_epoch > compared_epoch"),
                       readNumber, m_context.account.id);
}

Result<PullResult> ChangeApplier::apply(Transaction &transaction, const PullCheckpoint &expected,
                                        const QList<RemoteRecord> &page, const QString &cursor, bool isLast)
{
    TRY_ASSIGN(const auto moved, advanceCursor(transaction, expected, cursor));
    if (!moved)
        return PullResult{{}, false, false};
    TRY_ASSIGN(const auto epoch, resyncEpoch());
    PullResult result{{}, true, isLast};
    TRY_ASSIGN(const bool hasInvalidRecords,
               selectOne(*m_context.connection,
                         QStringLiteral("SELECT EXISTS (SELECT 1 FROM invalid_records WHERE account_id = ?)"),
                         readNumber, m_context.account.id));
    for (const RemoteRecord &remote : page) {
        if (hasInvalidRecords)
            TRY(execute(*m_context.connection,
                        QStringLiteral("DELETE FROM invalid_records WHERE account_id = ? AND local_id = ?"),
                        m_context.account.id, remote.id));
        TRY_ASSIGN(const auto applied, applyRecord(transaction, remote, epoch.has_value()));
        failpoint(Failpoint::PullHalfDone);
        if (applied)
            result.changed.append(remote.id);
    }
    if (!isLast || !epoch)
        return result;
    TRY_ASSIGN(const auto hasMore, scanForLostRecords(transaction, *epoch, result.changed));
    result.isUpToDate = !hasMore;
    return result;
}

/// Returns false if \p remote is invalid, or not newer than the known server state.
Result<bool> ChangeApplier::applyRecord(Transaction &transaction, const RemoteRecord &remote,
                                        bool isResyncing)
{
    RecordTable &records = m_context.records;
    TRY_ASSIGN(const auto previous, records.find(remote.id));
    const bool isIdTaken = previous && previous->collection.name != remote.collection.name;
    if (isIdTaken && remote.server.deleted)
        return false;
    if (isIdTaken || !remote.error.isEmpty()) {
        TRY(setAside(transaction, remote,
                     remote.error.isEmpty() ? QStringLiteral("the id belongs to another collection")
                                            : remote.error));
        return false;
    }

    if (!previous) {
        if (remote.server.deleted)
            return false;
        TRY(records.insert(transaction, {remote.collection, remote.id, remote.server.fields, false,
                                         remote.server, deriveSyncStatus({}, false)}));
        if (isResyncing)
            TRY(enqueueLostDeletion(transaction, remote));
        return true;
    }

    // Most changes that the feed reports after a push are this device's own.
    const bool isKnown = previous->server && previous->server->version >= remote.server.version &&
                         !completesServerState(*previous, remote.server);
    if (isKnown && !isResyncing)
        return false;
    TRY_ASSIGN(const auto isNewer, records.updateServerState(transaction, remote.id, remote.server));
    if (!isNewer)
        return false;
    const bool isLost = isResyncing && hasServerLostChange(remote.server, previous) &&
                        !completesServerState(*previous, remote.server);
    TRY(updateLocalState(transaction, remote.id, isLost));
    return true;
}

Result<void> ChangeApplier::setAside(Transaction &, const RemoteRecord &remote, const QString &reason)
{
    qCWarning(lcStore) << "ignoring the invalid record" << remote.id.toString()
                       << "from the server:" << reason;
    return execute(*m_context.connection,
                   QStringLiteral("INSERT OR REPLACE INTO invalid_records (account_id, local_id, collection, "
                                  "version, detail) VALUES (?, ?, ?, ?, ?)"),
                   m_context.account.id, remote.id, remote.collection.name, remote.server.version, reason);
}

Result<QList<InvalidRecord>> ChangeApplier::invalidRecords() const
{
    const auto read = [](const Statement &row) -> Result<InvalidRecord> {
        return InvalidRecord{row.text(0), row.id<RecordId>(1), row.number(2), row.text(3)};
    };
    return selectAll(*m_context.connection,
                     QStringLiteral("SELECT collection, local_id, version, detail FROM invalid_records "
                                    "WHERE account_id = ? ORDER BY local_id"),
                     read, m_context.account.id);
}

/// Updates the local state and the queue after the record's server state has changed. \p isLost is true if a
/// restored server has lost the record or a change to it.
Result<void> ChangeApplier::updateLocalState(Transaction &transaction, const RecordId &id, bool isLost)
{
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(id));
    TRY_ASSIGN(const auto record, m_context.records.find(id));
    if (operations.isEmpty())
        return isLost ? enqueueLostRecord(transaction, *record)
                      : m_context.applyServerState(transaction, *record, RevisionReason::ChangedRemotely);
    if (isResolvedElsewhere(operations.first(), *record)) {
        TRY(m_context.replaceOperations(transaction, id, nullptr));
        return m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely);
    }
    const Operation &last = operations.last();
    if (!last.cancelRequested)
        return {};
    // The server has lost the state that preceded the canceled operation. Resend it after the cancellation.
    if (isLost && !record->deleted && !record->server)
        return m_context.queue.append(transaction,
                                      makeOperation(*record, m_context.random, m_context.clock.now()));
    return m_context.revertLocalState(transaction, last, *record, RevisionReason::ChangedRemotely);
}

/// Keeps a record deleted if this device deleted it and a server restore has brought it back.
Result<void> ChangeApplier::enqueueLostDeletion(Transaction &transaction, const RemoteRecord &remote)
{
    TRY_ASSIGN(const auto operations, m_context.queue.operationsOf(remote.id));
    const auto tombstone = tombstoneOf(operations);
    if (!tombstone || remote.server.version >= tombstone->version)
        return {};
    const Fields &fields = remote.server.fields;
    TRY(m_context.records.updateLocalState(transaction, remote.id, fields, true));
    return enqueueLostRecord(transaction, {remote.collection, remote.id, fields, true, remote.server});
}

Result<void> ChangeApplier::enqueueLostRecord(Transaction &transaction, const Record &record)
{
    Operation operation = makeOperation(record, m_context.random, m_context.clock.now());
    operation.state = OperationState::PermanentFailed;
    operation.lastErrorCode = clientcode::lostByServer;
    TRY(m_context.queue.append(transaction, operation));
    return m_context.updateSyncStatus(transaction, operation);
}

/// Scans one batch of records and returns true if more remain.
Result<bool> ChangeApplier::scanForLostRecords(Transaction &transaction, qint64 epoch,
                                               ChangedRecords &changed)
{
    if (std::exchange(m_scanEpoch, epoch) != epoch)
        m_scanPosition = {};
    TRY_ASSIGN(
        const auto scanned,
        selectAll(*m_context.connection,
                  QStringLiteral(
                      "SELECT local_id, server_epoch < ? AND version > 0 AND NOT EXISTS "
                      "(SELECT 1 FROM invalid_records WHERE account_id = scanned.account_id AND local_id = "
                      "scanned.local_id) "
                      "FROM %1 AS scanned WHERE account_id = ? AND local_id > ? ORDER BY local_id LIMIT ?")
                      .arg(allRecordsSql(m_context.schema,
                                         QStringLiteral("account_id, local_id, server_epoch, version"))),
                  readScannedRecord, epoch, m_context.account.id, m_scanPosition, recordsPerScan));
    qsizetype lostCount = 0;
    for (const ScannedRecord &record : scanned) {
        if (record.isLost && ++lostCount > recordsPerTransaction) // Writing is much slower than scanning.
            return true;
        m_scanPosition = record.id;
        if (!record.isLost)
            continue;
        TRY(m_context.records.clearServerState(transaction, record.id));
        TRY(updateLocalState(transaction, record.id, true));
        changed.append(record.id);
    }
    if (scanned.size() == recordsPerScan)
        return true;
    m_scanEpoch.reset();
    TRY(execute(*m_context.connection,
                QStringLiteral("UPDATE accounts SET compared_epoch = ? WHERE account_id = ?"), epoch,
                m_context.account.id));
    return false;
}

} // namespace daybook

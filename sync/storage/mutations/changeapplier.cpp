#include "sync/storage/mutations/changeapplier.h"

#include "sync/internal/logging.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/mutations/reconciler.h"
#include "sync/storage/mutations/relatedrejections.h"
#include "sync/storage/mutations/rollbackrepair.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/downloadstate.h"
#include "sync/storage/tables/referencereader.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error outdatedPageError() { return staleError(u"the page of changes is outdated"_s); }

Record toSyncedRecord(const RemoteRecord &remote)
{
    return {remote.collection,          remote.id, remote.server.fields, false, remote.server,
            deriveSyncStatus({}, false)};
}

/// Returns true if the collection \p name belongs to another application or version. A server may ignore the
/// parameter `collections`.
bool isForeignCollection(const Schema &schema, const QString &name)
{
    return !name.isEmpty() && !schema.find(name);
}

/// Returns true if a conflict or lost deletion needs no resolution because another device has sent the same
/// state.
bool isResolvedElsewhere(const Operation &head, const Record &record)
{
    const bool needsResolution =
        head.state == OperationState::Conflict ||
        (head.state == OperationState::PermanentFailed && head.lastErrorCode == clientcode::lostByServer);
    return needsResolution && matchesServerState(record);
}

/// Returns true if \p record shows another device's change, made after the base of the \p canceled operation.
/// No later server state includes the effect of that operation.
bool isOverwritten(const Operation &canceled, const Record &record)
{
    return serverVersion(record) > canceled.baseVersion.value_or(noVersion) && matchesServerState(record);
}

} // namespace

Result<PullPosition> ChangeApplier::position() const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*m_context.connection));
    TRY_ASSIGN(const auto cursor,
               selectOne(*m_context.connection, u"SELECT change_cursor FROM accounts WHERE account_id = ?"_s,
                         readText, m_context.account.id));
    TRY_ASSIGN(const auto history, m_context.checkpoints.position());
    TRY_ASSIGN(const bool hasInvalid, hasInvalidRecords());
    return PullPosition{cursor, history, hasInvalid};
}

Result<bool> ChangeApplier::hasInvalidRecords() const
{
    TRY_ASSIGN(const auto row,
               selectFirst(*m_context.connection, u"SELECT 1 FROM invalid_records WHERE account_id = ?"_s,
                           readNumber, m_context.account.id));
    return row.has_value();
}

Result<PullResult> ChangeApplier::apply(Transaction &transaction, const PullPosition &position,
                                        const QList<RemoteRecord> &page, const QString &cursor, bool isLast)
{
    // If a repair has kept the cursor, its first request only lets the server check that cursor for a
    // rollback.
    const HistoryPosition &history = position.history;
    const bool isCursorCheck =
        history.isRepairing && history.serial <= history.repairSerial && !position.cursor.isEmpty();
    TRY_ASSIGN(
        const bool isMoved,
        updateOne(*m_context.connection,
                  u"UPDATE accounts SET change_cursor = ? WHERE account_id = ? AND change_cursor = ?"_s,
                  isCursorCheck ? QString() : cursor, m_context.account.id, position.cursor));
    if (!isMoved)
        return outdatedPageError();
    if (isCursorCheck)
        return PullResult();
    bool endsDownload = false;
    if (isLast && m_context.hasReferences) {
        TRY_ASSIGN(const bool wasComplete, isDownloadComplete(*m_context.connection, m_context.account.id));
        endsDownload = !wasComplete;
    }
    TRY(setDownloadComplete(*m_context.connection, transaction, m_context.account.id, isLast));
    PageContext context{history};
    TRY_ASSIGN(context.unverifiedSerial, m_context.checkpoints.firstUnverifiedSerial(history));
    TRY_ASSIGN(context.hasInvalidRecords, hasInvalidRecords());
    QList<RecordId> ids(page.size());
    std::ranges::transform(page, ids.begin(), &RemoteRecord::id);
    TRY_ASSIGN(context.usedIds, m_context.records.usedIds(ids));
    TRY_ASSIGN(context.records, m_context.records.findAll(context.usedIds.values()));
    PullResult result{{}, true, isLast};
    QList<RecordChange> serverChanges;
    for (RemoteRecord remote : page) {
        TRY(checkVersion(remote, context));
        bool wasInvalid = false;
        if (context.hasInvalidRecords) {
            TRY_ASSIGN(wasInvalid,
                       updateOne(*m_context.connection,
                                 u"DELETE FROM invalid_records WHERE account_id = ? AND local_id = ?"_s,
                                 m_context.account.id, remote.id));
        }
        TRY_ASSIGN(bool isChanged, applyRecord(transaction, remote, context));
        context.appliedIds += remote.id;
        if (wasInvalid || !remote.error.isEmpty()) {
            TRY_ASSIGN(const bool isRefreshed, refreshSyncedStatus(transaction, remote.id));
            isChanged |= isRefreshed;
        }
        failpoint(Failpoint::PullHalfDone);
        if (isChanged)
            result.changed.append(remote.id);
        if (isChanged && m_context.hasReferences)
            serverChanges.append({remote.id, serverFields(context.records.value(remote.id).server),
                                  serverFields(remote.server), remote.collection.name});
    }
    if (!serverChanges.isEmpty()) {
        TRY_ASSIGN(const auto retried, retryRelatedRejections(m_context, transaction, serverChanges));
        result.changed += retried;
    }
    if (endsDownload) { // The targets that the earlier pages have lacked are now known to be missing.
        TRY_ASSIGN(const auto orphans, ReferenceReader(m_context).orphans());
        result.changed += orphans;
    }
    if (isLast && history.isRepairing) {
        TRY_ASSIGN(result.isUpToDate,
                   repairMissingRecords(transaction, history.repairSerial, result.changed));
        if (result.isUpToDate && !history.isCarried) // See SyncStore::applyChanges() for the other case.
            TRY(m_context.checkpoints.finishRepair(transaction));
    }
    return result;
}

/// Makes \p remote invalid if the server reported a higher version before the page was requested. Otherwise a
/// wrong version would hide all later changes without notice. The next valid change ends this state, so a
/// lagging replica does no harm.
Result<void> ChangeApplier::checkVersion(RemoteRecord &remote, const PageContext &page) const
{
    const auto stored = page.records.constFind(remote.id);
    if (stored == page.records.cend() || serverVersion(*stored) <= remote.server.version ||
        !remote.error.isEmpty())
        return {};
    TRY_ASSIGN(const qint64 serial, m_context.records.serverSerial(*stored));
    if (serial >= page.history.repairSerial && serial <= page.history.serial)
        remote.error = u"the version %1 is less than the earlier version %2"_s.arg(remote.server.version)
                           .arg(stored->server->version);
    return {};
}

/// Returns false if \p remote is invalid or changes nothing.
Result<bool> ChangeApplier::applyRecord(Transaction &transaction, const RemoteRecord &remote,
                                        const PageContext &page)
{
    const bool isRepeated = page.appliedIds.contains(remote.id);
    const bool isUsed = isRepeated || page.usedIds.contains(remote.id);
    std::optional<Record> stored;
    if (isRepeated) {
        TRY_ASSIGN(stored, m_context.records.find(remote.id));
    } else if (page.records.contains(remote.id)) {
        stored = page.records.value(remote.id);
    }
    const bool isIdTaken = stored && stored->collection.name != remote.collection.name;
    if (remote.server.deleted && (isIdTaken || isForeignCollection(m_context.schema, remote.collection.name)))
        return false;
    if (isIdTaken || !remote.error.isEmpty()) {
        TRY(setAside(transaction, remote,
                     remote.error.isEmpty() ? u"the id belongs to another collection"_s : remote.error));
        return false;
    }
    if (stored)
        return applyToStored(transaction, *stored, remote, page);
    if (isUsed) {
        TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(remote.id));
        if (tombstone)
            return applyToRemoved(transaction, *tombstone, remote, page.history);
    }
    if (remote.server.deleted) {
        if (remote.id.isDerived()) // The tombstone prevents a bulk insertion from adding the record again.
            TRY(m_context.records.updateTombstone(transaction, remote.id, remote.server.version));
        return false;
    }
    TRY(m_context.records.insert(transaction, toSyncedRecord(remote)));
    return true;
}

Result<bool> ChangeApplier::applyToStored(Transaction &transaction, const Record &record,
                                          const RemoteRecord &remote, const PageContext &page)
{
    const bool isKnown = record.server && record.server->version >= remote.server.version;
    // Most changes that the feed reports after a push are this device's own. A repair skips the records whose
    // change is invalid, so those are compared when a valid change arrives.
    // After a receipt, the device has the values that it sent, and the server may have adjusted them.
    const bool isAdjusted = isKnown && record.server->version == remote.server.version &&
                            !record.server->deleted && !remote.server.deleted &&
                            record.server->fields != remote.server.fields;
    if (isKnown && !isAdjusted && !page.history.isRepairing && !page.hasInvalidRecords)
        return false;
    TRY_ASSIGN(const qint64 serial, m_context.records.serverSerial(record));
    if (record.server && serial < page.history.repairSerial) {
        RollbackRepair repair(m_context);
        TRY_ASSIGN(const auto relation, repair.compare(*record.server, serial, remote));
        if (relation != RollbackRepair::Relation::Descendant) {
            TRY(repair.repair(transaction, record, remote.server, relation));
            return true;
        }
    } else if (record.server && (!isKnown || isAdjusted) && serial >= page.unverifiedSerial) {
        return outdatedPageError(); // A failover may have lost the state that the page would overwrite.
    }
    TRY_ASSIGN(const bool isStored,
               isAdjusted ? m_context.records.correctServerState(transaction, record, remote.server)
                          : m_context.records.updateServerState(transaction, record, remote.server));
    if (!isStored || (isKnown && record.server->fields == remote.server.fields))
        return false;
    TRY(updateLocalState(transaction, record, remote.server));
    return true;
}

Result<bool> ChangeApplier::applyToRemoved(Transaction &transaction, const Tombstone &tombstone,
                                           const RemoteRecord &remote, const HistoryPosition &history)
{
    const bool isAcknowledged = tombstone.version != 0;
    const bool isFromBeforeRepair = tombstone.serial < history.repairSerial;
    if (remote.server.deleted) {
        // An earlier deletion does not replace a lost one, because another device may upload a state between
        // the two.
        if (remote.server.version > tombstone.version ||
            (isFromBeforeRepair && remote.server.version == tombstone.version))
            TRY(m_context.records.updateTombstone(transaction, remote.id, remote.server.version));
        return false;
    }
    if (isAcknowledged && tombstone.serial > history.serial) // The deletion is newer than the request.
        return outdatedPageError();
    const Record record = toSyncedRecord(remote);
    TRY(m_context.records.removeTombstone(transaction, remote.id));
    TRY(m_context.records.insert(transaction, record));
    if (!isAcknowledged) {
        TRY(checkCanceledCreate(transaction, record));
    } else if (tombstone.version == Tombstone::missingVersion) {
        TRY(RollbackRepair(m_context).enqueueLostDeletion(transaction, record));
    } else if (isFromBeforeRepair) {
        RollbackRepair repair(m_context);
        TRY_ASSIGN(const auto relation, repair.compare(tombstone.toServerState(), tombstone.serial, remote));
        if (relation != RollbackRepair::Relation::Descendant)
            TRY(repair.enqueueLostDeletion(transaction, record));
    }
    return true;
}

/// Keeps \p record hidden until the server has reported whether it executed a create that this device
/// canceled.
Result<void> ChangeApplier::checkCanceledCreate(Transaction &transaction, const Record &record)
{
    TRY_ASSIGN(auto creates, m_context.finished.abandonedOperationsOf(record.id));
    creates.removeIf([](const Operation &operation) {
        return operation.type != OperationType::Create || operation.attemptCount > 0 ||
               operation.yieldsToServer;
    });
    if (creates.isEmpty())
        return {};
    // Each edit replaces an unsent create with a new one. Prefer the create whose content the server has.
    const auto match = std::ranges::find(creates, std::optional(record.fields), &Operation::fields);
    TRY(m_context.records.updateLocalState(transaction, record.id, record.fields, true));
    return FailedOperations(m_context).cancelAgain(transaction,
                                                   match != creates.end() ? *match : creates.first());
}

Result<void> ChangeApplier::setAside(Transaction &, const RemoteRecord &remote, const QString &reason)
{
    const bool isForeign = isForeignCollection(m_context.schema, remote.collection.name);
    if (!isForeign)
        qCWarning(lcStore) << "ignoring the invalid record" << remote.id.toString()
                           << "from the server:" << reason;
    // The fields let recheckInvalidRecords() notice that an update of the application accepts the record.
    const QVariant rejectedFields = !isForeign && remote.collection.check(remote.server.fields)
                                        ? QVariant()
                                        : QString::fromUtf8(encodeFields(remote.server.fields));
    return execute(*m_context.connection,
                   u"INSERT OR REPLACE INTO invalid_records (account_id, local_id, collection, "
                   "version, detail, fields) VALUES (?, ?, ?, ?, ?, ?)"_s,
                   m_context.account.id, remote.id, remote.collection.name, remote.server.version, reason,
                   rejectedFields);
}

/// Sets or clears clientcode::outdated. Returns false if the record \p id is missing or not synced.
Result<bool> ChangeApplier::refreshSyncedStatus(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto record, m_context.records.find(id));
    if (!record || record->sync.state != SyncState::Synced)
        return false;
    TRY(m_context.records.setStatus(transaction, id, record->sync));
    return true;
}

Result<void> ChangeApplier::recheckInvalidRecords()
{
    Connection &connection = *m_context.connection;
    const auto isAccepted = [this](const Statement &row) -> Result<bool> {
        const Collection *collection = m_context.schema.find(row.text(0));
        if (!collection)
            return false;
        const auto fields = decodeFields(*collection, row.bytes(1));
        return fields && collection->check(*fields);
    };
    TRY_ASSIGN(const auto accepted, selectAll(connection,
                                              u"SELECT collection, fields FROM invalid_records "
                                              "WHERE account_id = ? AND fields NOTNULL"_s,
                                              isAccepted, m_context.account.id));
    if (!accepted.contains(true))
        return {};
    return runInTransaction(connection, [&](Transaction &) -> Result<void> {
        // Without the fields, a restart continues to read the feed instead of starting again. The feed
        // delivers the fields of the records that are still invalid.
        TRY(execute(connection, u"UPDATE invalid_records SET fields = NULL WHERE account_id = ?"_s,
                    m_context.account.id));
        return execute(connection, u"UPDATE accounts SET change_cursor = '' WHERE account_id = ?"_s,
                       m_context.account.id);
    });
}

Result<QList<InvalidRecord>> ChangeApplier::invalidRecords() const
{
    const auto read = [](const Statement &row) -> Result<InvalidRecord> {
        return InvalidRecord{row.text(0), row.id<RecordId>(1), row.number(2), row.text(3)};
    };
    TRY_ASSIGN(auto records, selectAll(*m_context.connection,
                                       u"SELECT collection, local_id, version, detail FROM invalid_records "
                                       "WHERE account_id = ? ORDER BY local_id"_s,
                                       read, m_context.account.id));
    records.removeIf([this](const InvalidRecord &record) {
        return isForeignCollection(m_context.schema, record.collection);
    });
    return records;
}

/// Updates the local state and the queue after \p server has replaced the server state of \p previous.
Result<void> ChangeApplier::updateLocalState(Transaction &transaction, const Record &previous,
                                             const ServerState &server)
{
    const RecordId &id = previous.id;
    TRY_ASSIGN(const auto operations, previous.sync.state == SyncState::Synced
                                          ? QList<Operation>()
                                          : m_context.queue.unfinishedOperations(id));
    Record record = previous;
    record.server = server;
    const RevisionReason reason = serverVersion(previous) == server.version ? RevisionReason::AdjustedByServer
                                                                            : RevisionReason::ChangedRemotely;
    if (operations.isEmpty())
        return m_context.applyServerState(transaction, record, reason);
    if (isResolvedElsewhere(operations.first(), record)) {
        TRY(m_context.replaceOperations(transaction, id, nullptr));
        TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(id));
        // The conflict was with a deletion that the server has lost.
        if (operations.first().lastErrorCode == clientcode::lostByServer && tombstone &&
            tombstone->version == Tombstone::missingVersion)
            return RollbackRepair(m_context).hideForLostDeletion(transaction, record);
        return m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely);
    }
    if (isMergePostponed(operations.first()))
        return Reconciler(m_context).retryPostponedMerge(transaction, operations.first());
    const Operation &last = operations.last();
    if (!last.cancelRequested)
        return {};
    if (isOverwritten(last, previous)) {
        return m_context.updateLocalState(transaction, record, serverFields(record.server),
                                          RevisionReason::ChangedRemotely);
    }
    return m_context.revertLocalState(transaction, last, record, RevisionReason::ChangedRemotely);
}

/// Repairs one batch of the records that the server lacks. Returns true if none is left.
Result<bool> ChangeApplier::repairMissingRecords(Transaction &transaction, qint64 repairSerial,
                                                 ChangedRecords &changed)
{
    if (std::exchange(m_scanRepairSerial, repairSerial) != repairSerial)
        m_scanPosition = {};
    const bool startsAtFirstRecord = m_scanPosition.isNull();
    TRY_ASSIGN(const auto missing,
               selectAll(
                   *m_context.connection,
                   u"SELECT local_id FROM %1 AS scanned WHERE account_id = ? AND local_id > ? "
                   "AND server_serial < ? AND version >= 0 AND NOT EXISTS (SELECT 1 FROM invalid_records "
                   "WHERE account_id = scanned.account_id AND local_id = scanned.local_id) "
                   "ORDER BY local_id LIMIT ?"_s.arg(
                       allRecordsSql(m_context.schema, u"account_id, local_id, server_serial, version"_s)),
                   [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); },
                   m_context.account.id, m_scanPosition, repairSerial, qint64(recordsPerTransaction)));
    for (const RecordId &id : missing) {
        m_scanPosition = id;
        TRY_ASSIGN(const auto record, m_context.records.find(id));
        if (record->server->version == noVersion) { // Nothing is lost; see CarriedRecord::assumedSerial.
            TRY(m_context.records.clearServerState(transaction, id));
            TRY(m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely));
            continue;
        }
        TRY(RollbackRepair(m_context).repair(transaction, *record, std::nullopt,
                                             RollbackRepair::Relation::Ancestor));
    }
    changed += missing;
    if (missing.size() == recordsPerTransaction)
        return false;
    if (!startsAtFirstRecord) { // An undo may have inserted a record that the scan had already passed.
        m_scanPosition = {};
        return false;
    }
    return true;
}

} // namespace daybook

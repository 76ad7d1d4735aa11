#include "sync/storage/maintenance/accounttransfer.h"

#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/mutations/rollbackrepair.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/localownership.h"
#include "sync/storage/tables/storecontext.h"

#include <span>
#include <utility>

#include <QScopeGuard>

namespace daybook {

using namespace Qt::StringLiterals;

Result<std::unique_ptr<AccountTransfer>> AccountTransfer::open(const DatabaseHandle &database)
{
    TRY_ASSIGN(auto context, StoreContext::open(database));
    return std::unique_ptr<AccountTransfer>(new AccountTransfer(std::move(context)));
}

AccountTransfer::AccountTransfer(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

AccountTransfer::~AccountTransfer() = default;

Result<qint64> AccountTransfer::transferBatch(AccountId source)
{
    if (m_context->account.isLocalOnly())
        return Error{ErrorKind::Credentials, u"records can only be transferred to a signed-in account"_s};
    Connection &connection = *m_context->connection;
    const auto yield = qScopeGuard([&connection] { connection.yieldWriteLock(); });
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<qint64> {
        const AccountRepository repository(connection);
        TRY_ASSIGN(const auto target, repository.byId(m_context->account.id));
        if (!target.signedIn) // After a sign-out, new local records may belong to another user.
            return 0;
        TRY_ASSIGN(const auto sources, repository.transferSources(target.id));
        if (!sources.contains(source))
            return Error{ErrorKind::InvalidArgument, u"the records belong to another user's account"_s};
        TRY_ASSIGN(const auto transferred, transferBatch(transaction, source));
        TRY(finishIfComplete(transaction, source, transferred > 0));
        return transferred;
    });
}

Result<qint64> AccountTransfer::transferBatch(Transaction &transaction, AccountId source)
{
    RecordTable sourceRecords(*m_context->connection, m_context->schema, source);
    // A record of a replaced account is postponed while this account has an unsynced change of it. A conflict
    // has only one local side, so one of the two versions would be reduced to a revision.
    TRY_ASSIGN(const auto sourceAccount, AccountRepository(*m_context->connection).byId(source));
    TRY_ASSIGN(const auto tables, sourceRecords.tablesInCopyOrder());
    for (const CollectionTable &table : tables) {
        TRY_ASSIGN(
            const auto batch,
            selectAll(
                *m_context->connection,
                QStringLiteral("SELECT %1 FROM %2 WHERE account_id = ? AND deleted = 0 "
                               "AND (? OR NOT EXISTS (SELECT 1 FROM offline_operations WHERE account_id = ? "
                               "AND local_entity_id = local_id)) "
                               "ORDER BY local_id LIMIT ?")
                    .arg(table.recordColumns(), table.name()),
                [&table](const Statement &row) { return table.readRecord(row); }, source,
                sourceAccount.isLocalOnly(), m_context->account.id, qint64(recordsPerTransaction)));
        for (const Record &record : batch)
            TRY(transferRecord(transaction, source, sourceRecords, record));
        if (!batch.isEmpty())
            return batch.size();
    }
    return 0;
}

Result<void> AccountTransfer::transferRecord(Transaction &transaction, AccountId source,
                                             RecordTable &sourceRecords, const Record &record)
{
    TRY_ASSIGN(const auto duplicate, m_context->records.find(record.id));
    TRY(keepServerSide(transaction, source, record));
    // Operations of a replaced account can never be sent.
    TRY(OperationQueue(*m_context->connection, m_context->schema, source).removeAll(transaction, record.id));
    TRY(sourceRecords.clearServerState(transaction, record.id));
    TRY(sourceRecords.removeTombstone(transaction, record.id));
    // A derived id or a restored data folder can put the same record in both accounts. If the account's copy
    // is being deleted, different content needs a new id to survive the deletion.
    const bool isSameRecord = duplicate && duplicate->collection.name == record.collection.name &&
                              (!duplicate->deleted || duplicate->fields == record.fields);
    if (isSameRecord)
        TRY(sourceRecords.remove(transaction, record));
    const RecordId id = duplicate && !isSameRecord
                            ? RecordId::timeOrdered(m_context->random, m_context->clock.now())
                            : record.id;
    for (const QString &table : {m_context->records.table(record.collection).name(), u"record_history"_s}) {
        TRY(execute(*m_context->connection,
                    u"UPDATE %1 SET account_id = ?, local_id = ? "
                    "WHERE account_id = ? AND local_id = ?"_s.arg(table),
                    m_context->account.id, id, source, record.id));
    }
    if (isSameRecord) {
        const Record &existing = *duplicate;
        if (existing.fields == record.fields)
            return {};
        // A conflict has only one local side, and the account's pending change takes precedence.
        if (existing.sync.state != SyncState::Synced)
            return m_context->revisions.append(transaction, {record.collection, id, record.fields},
                                               RevisionReason::Merged, m_context->clock.now());
        // The server responds to the create below with a conflict.
        TRY(m_context->updateLocalState(transaction, existing, record.fields, RevisionReason::Edited));
    }
    failpoint(Failpoint::RecordInserted);
    Operation operation =
        makeOperation(record.collection, OperationType::Create, id, record.fields, std::nullopt, std::nullopt,
                      m_context->random, m_context->clock.now());
    operation.mayExistOnServer = id == record.id;
    if (id.isDerived()) { // A record without revisions is unchanged since its insertion.
        TRY_ASSIGN(const auto revisions, m_context->revisions.revisionsOf(id, 1));
        operation.yieldsToServer = !record.server && revisions.isEmpty();
    }
    TRY(m_context->queue.append(transaction, operation));
    return m_context->records.setStatus(transaction, id, deriveSyncStatus(std::span(&operation, 1), false));
}

/// Saves the server's side of a conflict of \p record as a revision, because the new server lacks it.
Result<void> AccountTransfer::keepServerSide(Transaction &transaction, AccountId source, const Record &record)
{
    if (record.sync.state != SyncState::Conflict || !existsOnServer(record.server))
        return {};
    return RevisionLog(*m_context->connection, m_context->schema, source)
        .append(transaction, {record.collection, record.id, record.server->fields}, RevisionReason::Merged,
                m_context->clock.now());
}

/// Moves the data of deleted records after the last batch. This shares the transaction of the batch, because
/// no transfer is offered for a source without records. After an earlier batch, records the owner of the
/// remaining local-only records instead.
Result<void> AccountTransfer::finishIfComplete(Transaction &transaction, AccountId source,
                                               bool hasMovedRecords)
{
    Connection &connection = *m_context->connection;
    const AccountId target = m_context->account.id;
    const QString records = allRecordsSql(m_context->schema, u"account_id, local_id, deleted"_s);
    TRY_ASSIGN(const auto remaining,
               selectFirst(connection,
                           u"SELECT 1 FROM %1 WHERE account_id = ? AND deleted = 0"_s.arg(records),
                           readNumber, source));
    AccountRepository accounts(connection);
    TRY_ASSIGN(const Account account, accounts.byId(source));
    if (hasMovedRecords && remaining)
        return account.isLocalOnly() ? accounts.setUnfinishedTransfer(transaction, target) : Result<void>();
    TRY(transferDeletions(transaction, source));
    TRY_ASSIGN(
        const int revisionCount,
        executeUpdate(connection,
                      u"UPDATE record_history SET account_id = ? WHERE account_id = ? "
                      "AND local_id NOT IN (SELECT local_id FROM %1 WHERE account_id = ?)"_s.arg(records),
                      target, source, source));
    if (!account.isLocalOnly())
        return reassignLocalPeriods(connection, transaction, source, target);
    TRY(accounts.clearUnfinishedTransfer(transaction));
    return hasMovedRecords || revisionCount > 0 ? endLocalPeriod(connection, transaction, target)
                                                : Result<void>();
}

/// Turns the deletions of a replaced account into lost deletions, because a device that has missed them may
/// upload their records.
Result<void> AccountTransfer::transferDeletions(Transaction &transaction, AccountId source)
{
    Connection &connection = *m_context->connection;
    TRY_ASSIGN(const auto ids,
               selectAll(
                   connection,
                   u"SELECT local_id FROM record_tombstones WHERE account_id = ? AND version <> 0 "
                   "UNION SELECT local_id FROM %1 WHERE account_id = ? AND deleted = 1"_s.arg(
                       allRecordsSql(m_context->schema, u"account_id, local_id, deleted"_s)),
                   [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); }, source,
                   source));
    RecordTable sourceRecords(connection, m_context->schema, source);
    for (const RecordId &id : ids) {
        TRY_ASSIGN(const auto deleted, sourceRecords.find(id));
        if (deleted) {
            TRY(keepServerSide(transaction, source, *deleted));
            TRY(sourceRecords.remove(transaction, *deleted));
        }
        TRY_ASSIGN(const auto record, m_context->records.find(id));
        if (!record)
            TRY(m_context->records.updateTombstone(transaction, id, Tombstone::missingVersion));
        else if (record->sync.state == SyncState::Synced)
            TRY(RollbackRepair(*m_context).enqueueLostDeletion(transaction, *record));
    }
    // Postponed records keep their operations.
    for (const auto table : {"offline_operations"_L1, "finished_operations"_L1, "operation_attempts"_L1}) {
        TRY(execute(connection,
                    u"DELETE FROM %1 WHERE account_id = ? "
                    "AND local_entity_id NOT IN (SELECT local_id FROM %2 WHERE account_id = ?)"_s.arg(
                        table, allRecordsSql(m_context->schema, u"account_id, local_id"_s)),
                    source, source));
    }
    // The user has deleted these records with derived ids (version 8). Another insertion must skip them.
    TRY(execute(connection,
                u"UPDATE OR IGNORE record_tombstones SET account_id = ? WHERE account_id = ? "
                "AND version = 0 AND substr(hex(local_id), 13, 1) = '8' AND (SELECT reason "
                "FROM record_history AS revision "
                "WHERE revision.account_id = ? AND revision.local_id = "
                "record_tombstones.local_id ORDER BY history_id DESC) IS NOT ?"_s,
                m_context->account.id, source, source, RevisionReason::BulkInsertUndone));
    return execute(connection, u"DELETE FROM record_tombstones WHERE account_id = ?"_s, source);
}

QStringList AccountTransfer::preparedStatements() const
{
    return m_context->connection->preparedStatements();
}

} // namespace daybook

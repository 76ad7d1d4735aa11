#include "sync/storage/integrity/queuerepair.h"

#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// The SQL uses the stored values of OperationState, OperationType, AttemptResult and SyncState.

/// Recreates lost attempts with the result Unknown, because they may have reached the server.
constexpr QLatin1StringView restoreAttemptsSql(R"(INSERT OR IGNORE INTO operation_attempts
    (account_id, local_entity_id, operation_id, attempt_no, trigger, started_at, finished_at, result)
WITH RECURSIVE lost (account_id, local_entity_id, operation_id, number, at) AS (
    SELECT account_id, local_entity_id, operation_id, attempt_count - (state = 1), first_attempt_at
    FROM offline_operations WHERE attempt_count > 0
    UNION ALL SELECT account_id, local_entity_id, operation_id, attempt_count - (attempt_status NOTNULL),
        first_attempt_at FROM finished_operations
    UNION ALL SELECT account_id, local_entity_id, operation_id, number - 1, at FROM lost WHERE number > 1)
SELECT account_id, local_entity_id, operation_id, number, 1, at, at, 2 FROM lost WHERE number > 0)");

constexpr QLatin1StringView
    removeOrphanedAttemptsSql(R"(DELETE FROM operation_attempts WHERE operation_id NOT IN
    (SELECT operation_id FROM offline_operations UNION ALL SELECT operation_id FROM finished_operations))");

/// The row of an account may be older than its finished operations.
constexpr QLatin1StringView restoreSequenceSql(R"(UPDATE accounts
SET last_sequence = max(last_sequence, (SELECT ifnull(max(seq), 0) FROM finished_operations)))");

/// Checkpoints or the account's serials may be lost, so the next sync must compare all records.
constexpr QLatin1StringView beginRepairSql(R"(UPDATE accounts SET repair_serial = next, response_serial = next
FROM (SELECT max(serial) + 1 AS next FROM (SELECT response_serial AS serial FROM accounts
    UNION ALL SELECT serial FROM server_checkpoints UNION ALL SELECT server_serial FROM record_tombstones
    UNION ALL SELECT server_serial FROM %1))
WHERE server_origin <> '')");

/// Selects unsynced records without an unfinished operation, and records whose row or first operation is
/// lost.
constexpr QLatin1StringView incompleteRecordsSql(R"(SELECT local_id FROM %1 e
WHERE account_id = @account AND sync_state <> 0 AND NOT EXISTS (SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id)
UNION SELECT local_entity_id FROM offline_operations o
WHERE account_id = @account AND NOT EXISTS (SELECT 1 FROM offline_operations earlier
    WHERE earlier.account_id = o.account_id AND earlier.local_entity_id = o.local_entity_id
    AND earlier.seq < o.seq)
AND (is_head = 0 OR NOT EXISTS (SELECT 1 FROM %1 e
                                WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id)))");

/// Inserts the record in the state that its \p last unfinished operation describes.
Result<void> restoreRecordFromOperation(StoreContext &context, Transaction &transaction,
                                        const Operation &last)
{
    if (context.schema.find(last.collection.name) == nullptr)
        return {};
    const bool isDeleted = last.type == OperationType::Delete || last.cancelRequested;
    if (!last.fields && !isDeleted)
        return {}; // The payload is unreadable; the operation is kept.
    const Fields fields = last.fields.value_or(last.base.value_or(Fields()));
    return context.records.insert(transaction, {last.collection, last.recordId, fields, isDeleted});
}

/// Replaces the record's operations with one that sends the local state, unless the server already has that
/// state.
Result<void> enqueueLocalState(StoreContext &context, Transaction &transaction, const Record &record)
{
    if (matchesServerState(record))
        return context.replaceOperations(transaction, record.id, nullptr);
    const Operation operation = makeOperation(record, context.random, context.clock.now());
    return context.replaceOperations(transaction, record.id, &operation);
}

Result<void> repairRecord(StoreContext &context, Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto operations, context.queue.unfinishedOperations(id));
    TRY_ASSIGN(const auto record, context.records.find(id));
    const bool isBaseLost = operations.isEmpty() || (operations.first().type != OperationType::Create &&
                                                     !operations.first().baseVersion);
    if (!record)
        TRY(restoreRecordFromOperation(context, transaction, operations.last()));
    else if (isBaseLost)
        TRY(enqueueLocalState(context, transaction, *record));
    return context.updateSyncStatus(transaction, id, RevisionReason::Discarded);
}

Result<void> repairAccount(StoreContext &context)
{
    return runInTransaction(*context.connection, [&](Transaction &transaction) -> Result<void> {
        const auto readId = [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); };
        const QString records = allRecordsSql(context.schema, u"account_id, local_id, sync_state"_s);
        TRY_ASSIGN(const auto incomplete, selectAll(*context.connection, incompleteRecordsSql.arg(records),
                                                    readId, context.account.id));
        for (const RecordId &id : incomplete)
            TRY(repairRecord(context, transaction, id));
        return {};
    });
}

} // namespace

Result<void> repairQueue(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    for (const auto &statement : {restoreSequenceSql, restoreAttemptsSql, removeOrphanedAttemptsSql})
        TRY(execute(*connection, statement));
    TRY(execute(*connection, beginRepairSql.arg(allRecordsSql(database.schema, u"server_serial"_s))));
    TRY_ASSIGN(
        const auto accounts,
        selectAll(*connection, u"SELECT account_id FROM accounts WHERE server_origin <> ''"_s, readNumber));
    for (const qint64 account : accounts) {
        TRY_ASSIGN(const auto context, StoreContext::open(database.withAccount(AccountId(account))));
        TRY(repairAccount(*context));
    }
    return {};
}

} // namespace daybook

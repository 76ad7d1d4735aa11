#include "sync/store/integrity/queuerepair.h"

#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/storecontext.h"

namespace daybook {

namespace {

// The SQL uses the stored values of OperationState, OperationType, AttemptResult and SyncState.

/// Recreates lost attempts with the result Unknown, because they may have reached the server.
constexpr QLatin1StringView restoreAttemptsSql(R"(INSERT INTO operation_attempts
    (operation_id, attempt_no, account_id, trigger, started_at, finished_at, result)
WITH RECURSIVE numbers (number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM numbers
    WHERE number < (SELECT max(attempt_count) FROM offline_operations))
SELECT operation_id, number, account_id, 1, first_attempt_at, first_attempt_at, 2
FROM offline_operations o JOIN numbers ON number <= attempt_count
WHERE NOT EXISTS (SELECT 1 FROM operation_attempts t
                  WHERE t.operation_id = o.operation_id AND t.attempt_no = number))");

constexpr QLatin1StringView clearDanglingSuccessorsSql(R"(UPDATE offline_operations SET superseded_by = NULL
WHERE superseded_by NOT IN (SELECT operation_id FROM offline_operations))");

/// Recovery resets the cursors, so a server restore could go unnoticed. A new epoch forces a comparison of
/// all entries.
constexpr QLatin1StringView
    incrementEpochSql("UPDATE accounts SET server_epoch = server_epoch + 1 WHERE server_origin <> ''");

/// Selects unsynced entries without an unfinished operation, and entries whose row or first operation is
/// lost.
constexpr QLatin1StringView incompleteEntriesSql(R"(SELECT local_id FROM entries e
WHERE account_id = @account AND sync_state <> 0 AND NOT EXISTS (SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id AND o.state <= 5)
UNION SELECT local_entity_id FROM offline_operations o
WHERE account_id = @account AND state <= 5 AND NOT EXISTS (SELECT 1 FROM offline_operations earlier
    WHERE earlier.account_id = o.account_id AND earlier.local_entity_id = o.local_entity_id
    AND earlier.state <= 5 AND earlier.seq < o.seq)
AND (is_head = 0 OR NOT EXISTS (SELECT 1 FROM entries e
                                WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id)))");

/// Inserts the entry in the state that its \p last unfinished operation describes.
Result<void> restoreEntryFromOperation(StoreContext &context, Transaction &transaction, const Operation &last)
{
    const auto payload = payloadFields(last);
    const bool isDeleted = last.type == OperationType::DeleteEntry || last.cancelRequested;
    if (!payload && !isDeleted)
        return {}; // The payload is unreadable; the operation is kept.
    const EntryFields fields = payload ? *payload : last.base.value_or(EntryFields());
    return context.entries.insert(transaction, {last.entryId, fields, isDeleted, {}, {}, 0});
}

/// Replaces the entry's operations with one that sends the local state, unless the server already has that
/// state.
Result<void> enqueueLocalState(StoreContext &context, Transaction &transaction, const Entry &entry)
{
    if (matchesServerState(entry))
        return context.replaceOperations(transaction, entry.id, nullptr);
    const Operation operation = makeOperation(entry, context.random, context.clock.now());
    return context.replaceOperations(transaction, entry.id, &operation);
}

Result<void> repairEntry(StoreContext &context, Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto operations, context.queue.unfinishedOperations(id));
    TRY_ASSIGN(const auto entry, context.entries.find(id));
    const bool isBaseLost = operations.isEmpty() || (operations.first().type != OperationType::CreateEntry &&
                                                     !operations.first().baseVersion);
    if (!entry)
        TRY(restoreEntryFromOperation(context, transaction, operations.last()));
    else if (isBaseLost)
        TRY(enqueueLocalState(context, transaction, *entry));
    return context.updateSyncStatus(transaction, id, RevisionReason::Discarded);
}

Result<void> repairAccount(StoreContext &context)
{
    return runInTransaction(*context.connection, [&](Transaction &transaction) -> Result<void> {
        const auto readId = [](const Statement &row) -> Result<ClientEntryId> {
            return row.id<ClientEntryId>(0);
        };
        TRY_ASSIGN(const auto incomplete,
                   selectAll(*context.connection, incompleteEntriesSql, readId, context.account.id));
        for (const ClientEntryId &id : incomplete)
            TRY(repairEntry(context, transaction, id));
        return {};
    });
}

} // namespace

Result<void> repairQueue(const QString &databasePath, Clock &clock, Random &random)
{
    TRY_ASSIGN(const auto connection, Connection::open(databasePath));
    for (const auto &statement : {restoreAttemptsSql, clearDanglingSuccessorsSql, incrementEpochSql})
        TRY(execute(*connection, statement));
    TRY_ASSIGN(const auto accounts,
               selectAll(*connection,
                         QStringLiteral("SELECT account_id FROM accounts WHERE server_origin <> ''"),
                         readNumber));
    for (const qint64 account : accounts) {
        TRY_ASSIGN(const auto context, StoreContext::open(databasePath, AccountId(account), clock, random));
        TRY(repairAccount(*context));
    }
    return {};
}

} // namespace daybook

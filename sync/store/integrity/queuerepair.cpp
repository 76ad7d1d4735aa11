#include "sync/store/integrity/queuerepair.h"

#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/storecontext.h"

namespace daybook {

namespace {

// Numbers are those of OperationState, OperationType, AttemptResult and SyncState, as in the schema.

/// An attempt that nobody knows the end of may have arrived.
constexpr QLatin1StringView lostAttempts(R"(INSERT INTO operation_attempts
    (operation_id, attempt_no, account_id, trigger, started_at, finished_at, result)
WITH RECURSIVE numbers (number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM numbers
    WHERE number < (SELECT max(attempt_count) FROM offline_operations))
SELECT operation_id, number, account_id, 1, first_attempt_at, first_attempt_at, 2
FROM offline_operations o JOIN numbers ON number <= attempt_count
WHERE NOT EXISTS (SELECT 1 FROM operation_attempts t
                  WHERE t.operation_id = o.operation_id AND t.attempt_no = number))");

constexpr QLatin1StringView lostSuccessors(R"(UPDATE offline_operations SET superseded_by = NULL
WHERE superseded_by NOT IN (SELECT operation_id FROM offline_operations))");

/// Without a cursor no server can tell that it was restored, so all that it has is compared.
constexpr QLatin1StringView
    newEpoch("UPDATE accounts SET server_epoch = server_epoch + 1 WHERE server_origin <> ''");

/// Entries that wait for nothing, and those whose first unfinished operation stood behind another one or has
/// no entry.
constexpr QLatin1StringView incompleteEntries(R"(SELECT local_id FROM entries e
WHERE account_id = @account AND sync_state <> 0 AND NOT EXISTS (SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id AND o.state <= 5)
UNION SELECT local_entity_id FROM offline_operations o
WHERE account_id = @account AND state <= 5 AND NOT EXISTS (SELECT 1 FROM offline_operations earlier
    WHERE earlier.account_id = o.account_id AND earlier.local_entity_id = o.local_entity_id
    AND earlier.state <= 5 AND earlier.seq < o.seq)
AND (is_head = 0 OR NOT EXISTS (SELECT 1 FROM entries e
                                WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id)))");

/// An entry as its last unfinished operation wants it.
Result<void> insertWanted(AccountTables &tables, Transaction &transaction, const Operation &last)
{
    const auto wanted = payloadFields(last);
    const bool isGone = last.type == OperationType::DeleteEntry || last.discardWanted;
    if (!wanted && !isGone)
        return {}; // the payload is kept as it is
    const EntryFields fields = wanted ? *wanted : last.base.value_or(EntryFields());
    return tables.entries.insert(transaction, {last.entryId, fields, isGone, {}, {}, 0});
}

/// What is shown goes out anew, provided the server does not have just that.
Result<void> sendShown(AccountTables &tables, Transaction &transaction, const Entry &entry)
{
    if (isAsShown(entry))
        return tables.replaceOperations(transaction, entry.id, nullptr);
    const Operation again = makeOperation(entry, tables.random, tables.clock.now());
    return tables.replaceOperations(transaction, entry.id, &again);
}

Result<void> mendEntry(AccountTables &tables, Transaction &transaction, const ClientEntryId &id)
{
    const auto unfinished = tables.queue.unfinished(id);
    const auto entry = tables.entries.find(id);
    if (!unfinished || !entry)
        return unfinished ? entry.error() : unfinished.error();
    const bool isBaseLost =
        unfinished->isEmpty() ||
        (unfinished->first().type != OperationType::CreateEntry && !unfinished->first().baseVersion);
    Result<void> done;
    if (!*entry)
        done = insertWanted(tables, transaction, unfinished->last());
    else if (isBaseLost)
        done = sendShown(tables, transaction, **entry);
    return done ? tables.settle(transaction, id, HistoryReason::Discarded) : done;
}

Result<void> mendAccount(AccountTables &tables)
{
    return inTransaction(*tables.connection, [&](Transaction &transaction) -> Result<void> {
        const auto readId = [](const Statement &row) -> Result<ClientEntryId> {
            return row.id<ClientEntryId>(0);
        };
        const auto incomplete = selectAll(*tables.connection, incompleteEntries, readId, tables.account.id);
        if (!incomplete)
            return incomplete.error();
        for (const ClientEntryId &id : *incomplete)
            if (const auto mended = mendEntry(tables, transaction, id); !mended)
                return mended;
        return {};
    });
}

} // namespace

Result<void> mend(const QString &databasePath, Clock &clock, Random &random)
{
    const auto connection = Connection::open(databasePath);
    if (!connection)
        return connection.error();
    for (const auto &statement : {lostAttempts, lostSuccessors, newEpoch})
        if (const auto done = execute(**connection, statement); !done)
            return done;
    const auto accounts =
        selectAll(**connection, QStringLiteral("SELECT account_id FROM accounts WHERE server_origin <> ''"),
                  readNumber);
    if (!accounts)
        return accounts.error();
    for (const qint64 account : *accounts) {
        const auto tables = AccountTables::open(databasePath, AccountId(account), clock, random);
        if (!tables)
            return tables.error();
        if (const auto mended = mendAccount(**tables); !mended)
            return mended;
    }
    return {};
}

} // namespace daybook

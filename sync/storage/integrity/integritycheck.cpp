#include "sync/storage/integrity/integritycheck.h"

#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/integrity/queuecheck.h"
#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// A query that selects the account id and the subject id of each row that violates an invariant. The
/// tables `records`, `operations` and `attempts` are defined by withTablesSql().
struct InvariantCheck
{
    int invariant;
    const char *subject; ///< the kind of object that the id refers to
    const char *message;
    const char *sql;
};

// The SQL uses the stored enum values: operation states up to 5 are unfinished, 1 is sending, 6 is done and 7
// is superseded. Operation type 1 is a create. Sync state 0 is synced and 7 is local only.
constexpr InvariantCheck invariantChecks[] = {
    {1, "record", "is marked as synced but has unfinished operations",
     R"(SELECT account_id, local_id FROM records e WHERE sync_state = 0 AND EXISTS (
    SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id))"},
    {1, "record", "is not marked as synced but has no unfinished operation",
     R"(SELECT account_id, local_id FROM records e JOIN accounts a USING (account_id)
WHERE sync_state <> 0 AND a.server_origin <> '' AND NOT EXISTS (
    SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id))"},
    {1, "operation", "belongs to the local-only account",
     R"(SELECT account_id, operation_id FROM operations JOIN accounts USING (account_id)
WHERE server_origin = '')"},

    {2, "record", "has more than one operation in flight",
     R"(SELECT account_id, local_entity_id FROM offline_operations WHERE state = 1
GROUP BY account_id, local_entity_id HAVING count(*) > 1)"},
    {2, "operation", "is in flight without a lease, or has a lease without being in flight",
     R"(SELECT account_id, operation_id FROM offline_operations
WHERE (state = 1) <> (lease_owner IS NOT NULL) OR (state = 1) <> (lease_expires_at IS NOT NULL))"},

    {3, "operation", "has an unknown type, or a state that does not match its table",
     R"(SELECT account_id, operation_id FROM operations
WHERE state NOT BETWEEN iif(is_queued, 0, 6) AND iif(is_queued, 5, 8) OR operation_type NOT BETWEEN 1 AND 3)"},
    {3, "operation", "belongs to an unknown collection",
     R"(SELECT account_id, operation_id FROM operations WHERE collection NOT IN (SELECT name FROM collections))"},
    {3, "operation", "has a sequence number that the next operation could get",
     R"(SELECT account_id, operation_id FROM finished_operations JOIN accounts USING (account_id)
WHERE seq > last_sequence)"},
    // A superseded operation that is acknowledged late becomes done and keeps its successor.
    {3, "operation", "has a successor but is not superseded",
     R"(SELECT account_id, operation_id FROM finished_operations
WHERE superseded_by IS NOT NULL AND state NOT IN (6, 7))"},
    {3, "operation", "is superseded by an earlier operation or by an operation of another record",
     R"(SELECT account_id, operation_id FROM successions
WHERE next_account = account_id AND (next_seq <= seq OR next_record <> local_entity_id))"},
    {3, "operation", "has an is_head flag that does not match the queue order",
     R"(SELECT account_id, operation_id FROM offline_operations o WHERE (o.is_head <> 0) <> NOT EXISTS (
    SELECT 1 FROM offline_operations earlier WHERE earlier.account_id = o.account_id
    AND earlier.local_entity_id = o.local_entity_id AND earlier.seq < o.seq))"},

    {4, "operation", "has the same id as another operation",
     R"(SELECT min(account_id), operation_id FROM operations GROUP BY operation_id HAVING count(*) > 1)"},
    {4, "operation", "has a first_attempt_at that does not match its attempt_count",
     R"(SELECT account_id, operation_id FROM operations
WHERE (attempt_count > 0) <> (first_attempt_at IS NOT NULL))"},
    {4, "operation", "is marked for cancellation but was never sent",
     R"(SELECT account_id, operation_id FROM operations WHERE discard_wanted <> 0 AND first_attempt_at IS NULL)"},
    {4, "operation", "has a base_version that does not match its type",
     R"(SELECT account_id, operation_id FROM operations
WHERE CASE operation_type WHEN 1 THEN base_version IS NOT NULL
      ELSE base_version IS NULL AND first_attempt_at IS NOT NULL END)"},

    // This also finds the attempts of a missing operation, or of an operation in another account.
    {6, "operation", "has an attempt_count that does not match its attempts",
     R"(SELECT min(account_id), operation_id FROM (
    SELECT account_id, operation_id FROM (
        SELECT account_id, operation_id, attempt_count AS expected, 0 AS number FROM operations
        UNION ALL SELECT account_id, operation_id, 0, attempt_no FROM attempts)
    GROUP BY account_id, operation_id
    HAVING sum(expected) <> sum(number > 0) OR sum(expected) <> max(number))
GROUP BY operation_id)"},
    // A late acknowledgment can mark an operation as done while the attempt of a newer lease is still in
    // flight.
    {6, "operation", "has an unfinished attempt but is not in flight",
     R"(SELECT DISTINCT account_id, operation_id FROM operation_attempts WHERE finished_at IS NULL
AND operation_id NOT IN (SELECT operation_id FROM finished_operations WHERE state = 6))"},
    {6, "operation", "has an attempt whose result does not match its finish time",
     R"(SELECT DISTINCT account_id, operation_id FROM operation_attempts
WHERE (finished_at IS NULL) <> (result IS NULL))"},

    {7, "record", "has fields that are not valid JSON",
     R"(SELECT account_id, local_id FROM records
WHERE NOT json_valid(ifnull(server_fields, '{}')) OR NOT json_valid(ifnull(extra_fields, '{}'))
UNION SELECT account_id, local_id FROM record_history WHERE NOT json_valid(fields))"},
    {7, "record", "exists in more than one collection",
     R"(SELECT account_id, local_id FROM records GROUP BY account_id, local_id HAVING count(*) > 1)"},
    // server_fields is NULL if the server state equals the local state.
    {7, "record", "is synced but differs from the server state",
     R"(SELECT account_id, local_id FROM records e JOIN accounts a USING (account_id)
WHERE a.server_origin <> ''
AND (deleted <> 0 OR version IS NULL OR server_deleted <> 0 OR server_fields IS NOT NULL
     OR sync_error NOT IN ('', 'OUTDATED') OR next_attempt_at IS NOT NULL)
AND NOT EXISTS (
    SELECT 1 FROM offline_operations o
    WHERE o.account_id = e.account_id AND o.local_entity_id = e.local_id))"},
    {7, "record", "belongs to the local-only account but has sync data",
     R"(SELECT account_id, local_id FROM records JOIN accounts USING (account_id)
WHERE server_origin = '' AND (sync_state <> 7 OR deleted <> 0
     OR version IS NOT NULL OR sync_error <> '' OR next_attempt_at IS NOT NULL))"},
    {7, "operation", "belongs to another collection than its record",
     R"(SELECT account_id, operation_id FROM offline_operations o
WHERE EXISTS (SELECT 1 FROM records e
            WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id AND e.collection <> o.collection))"},
    {7, "operation", "is unfinished but its record does not exist",
     R"(SELECT account_id, operation_id FROM offline_operations o
WHERE NOT EXISTS (SELECT 1 FROM records e
                WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id)
AND NOT EXISTS (SELECT 1 FROM accounts a CROSS JOIN records e
                WHERE e.account_id = a.account_id AND e.local_id = o.local_entity_id))"},

    {8, "operation", "refers to a record of another account",
     R"(SELECT account_id, operation_id FROM offline_operations o
WHERE NOT EXISTS (SELECT 1 FROM records e
                WHERE e.account_id = o.account_id AND e.local_id = o.local_entity_id)
AND EXISTS (SELECT 1 FROM accounts a CROSS JOIN records e
            WHERE e.account_id = a.account_id AND e.local_id = o.local_entity_id))"},
    {8, "operation", "is superseded by an operation of another account",
     R"(SELECT account_id, operation_id FROM successions WHERE next_account <> account_id)"},
    // The same id can legitimately occur in two accounts after a data folder is restored or a file is
    // imported. Therefore the check skips records that the server has acknowledged, records with a deleted
    // (1) or discarded (4) revision, and copies in the local-only account.
    {8, "record", "has revisions in another account",
     R"(SELECT DISTINCT h.account_id, h.local_id FROM record_history h
WHERE NOT EXISTS (SELECT 1 FROM records e WHERE e.account_id = h.account_id AND e.local_id = h.local_id)
AND NOT EXISTS (SELECT 1 FROM record_history v
                WHERE v.account_id = h.account_id AND v.local_id = h.local_id
                AND (v.version IS NOT NULL OR v.reason IN (1, 4)))
AND EXISTS (SELECT 1 FROM accounts a CROSS JOIN records e
            WHERE a.server_origin <> '' AND e.account_id = a.account_id AND e.local_id = h.local_id))"},

    {9, "account", "has a change cursor but no server",
     R"(SELECT account_id, NULL FROM accounts WHERE server_origin = '' AND change_cursor <> '')"},
};

Result<void> checkDatabaseFile(Connection &connection, IntegrityReport &report)
{
    // Checking one table at a time would miss unused pages and pages that two tables share.
    TRY_ASSIGN(
        const auto lines,
        selectAll(connection, u"PRAGMA integrity_check(%1)"_s.arg(maxViolationsPerInvariant), readText));
    for (const QString &line : lines)
        if (line != "ok"_L1)
            report.add(0, line);
    const auto readDangling = [](const Statement &row) -> Result<QString> {
        return u"row %1 of %2 refers to a missing row of %3"_s.arg(row.text(1), row.text(0), row.text(2));
    };
    TRY_ASSIGN(const auto dangling, selectAll(connection, u"PRAGMA foreign_key_check"_s, readDangling));
    for (const QString &line : dangling)
        report.add(0, line);
    return {};
}

/// Returns a WITH clause that defines these tables:
///
/// - `records`: the records of all collections
/// - `operations`: the queued and the finished operations
/// - `successions`: the superseded operations with their successors, unless those have been purged
/// - `attempts`: see allAttemptsSql()
QString withTablesSql(const Schema &schema)
{
    const QString records =
        allRecordsSql(schema, u"account_id, local_id, deleted, sync_state, sync_error, next_attempt_at, "
                              "version, server_deleted, server_fields, extra_fields"_s);
    const QString operationColumns =
        u"account_id, seq, operation_id, local_entity_id, collection, operation_type, state, base_version, "
        "attempt_count, first_attempt_at, discard_wanted"_s;
    // A materialized table would lack the indexes of the collections.
    return uR"(WITH records AS NOT MATERIALIZED %1,
operations AS NOT MATERIALIZED (SELECT 1 AS is_queued, %2 FROM offline_operations
    UNION ALL SELECT 0, %2 FROM finished_operations),
successors AS MATERIALIZED (SELECT account_id, seq, operation_id, local_entity_id FROM operations
    WHERE operation_id IN (SELECT superseded_by FROM finished_operations)),
successions AS (SELECT o.*, s.account_id AS next_account, s.seq AS next_seq, s.local_entity_id AS next_record
    FROM finished_operations o CROSS JOIN successors s ON s.operation_id = o.superseded_by),
attempts AS %3 )"_s.arg(records, operationColumns, allAttemptsSql());
}

Result<void> countRows(Connection &connection, const Schema &schema, IntegrityReport &report)
{
    Statement row(connection,
                  withTablesSql(schema) + QLatin1StringView(R"(SELECT (SELECT count(*) FROM records),
    (SELECT count(*) FROM operations), (SELECT count(*) FROM attempts))"));
    TRY(row.next());
    report.records = row.number(0);
    report.operations = row.number(1);
    report.attempts = row.number(2);
    return {};
}

Result<void> runCheck(Connection &connection, const Schema &schema, const InvariantCheck &check,
                      IntegrityReport &report)
{
    Statement row(connection, withTablesSql(schema) + QLatin1StringView(check.sql));
    for (;;) {
        TRY_ASSIGN(const auto hasRow, row.next());
        if (!hasRow)
            return {};
        // Record ids and operation ids are both UUIDs, so either type can format them.
        const QString id = row.isNull(1) ? QString() : QLatin1Char(' ') + row.id<RecordId>(1).toString();
        report.add(check.invariant,
                   u"%1%2 of account %3: %4"_s.arg(QLatin1StringView(check.subject), id, row.text(0),
                                                   QLatin1StringView(check.message)));
    }
}

} // namespace

Result<IntegrityReport> checkIntegrity(Connection &connection, const Schema &schema, const Progress &progress)
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(connection));
    IntegrityReport report;
    TRY(progress.report({}));
    TRY(checkDatabaseFile(connection, report));
    if (!report.isClean())
        return report;
    TRY(countRows(connection, schema, report));
    // The file, the invariants and the operations each count as a third of the work.
    double checkCount = 0;
    for (const InvariantCheck &check : invariantChecks) {
        TRY(progress.report({.fraction = (1 + checkCount++ / double(std::size(invariantChecks))) / 3}));
        TRY(runCheck(connection, schema, check, report));
    }
    qint64 operationCount = 0;
    const auto onOperation = [&]() -> Result<void> {
        if (++operationCount % 1000 != 0)
            return {};
        return progress.report({.fraction = (2 + double(operationCount) / double(report.operations)) / 3});
    };
    TRY(checkOperations(connection, schema, report, onOperation));
    TRY(progress.report({.fraction = 1}));
    return report;
}

Result<IntegrityReport> checkIntegrity(const DatabaseHandle &database, const Progress &progress)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    return checkIntegrity(*connection, database.schema, progress);
}

} // namespace daybook

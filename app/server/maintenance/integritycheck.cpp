#include "app/server/maintenance/integritycheck.h"

#include "app/server/records/recordrepository.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/transaction.h"

#include <DaybookSync/FieldsJson>

#include <array>
#include <utility>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

struct IntegrityRule
{
    const char *message; ///< %1 is the number of affected rows
    const char *countQuery;
};

constexpr std::array integrityRules = {
    // Each write increments the record's version and the account's change number, so the totals must match.
    // Restored accounts skip versions and are exempt from that comparison.
    IntegrityRule{"Accounts with inconsistent change numbers: %1",
                  "SELECT count(*) FROM accounts JOIN (SELECT actor_id FROM account_state"
                  " LEFT JOIN (SELECT actor_id, sum(version) AS writes,"
                  " max(change_number) AS latest FROM records GROUP BY actor_id) AS changes USING (actor_id)"
                  " WHERE last_change <> coalesce(latest, 0)"
                  " OR (lowest_version = 1 AND last_change <> coalesce(writes, 0))) AS wrong"
                  " USING (actor_id) WHERE password_hash <> ''"},
    // The numbers are recordOverheadBytes and operationOverheadBytes.
    IntegrityRule{"Accounts with an incorrect storage usage: %1",
                  "SELECT count(*) FROM accounts JOIN (SELECT actor_id FROM"
                  " (SELECT actor_id, -stored_bytes AS bytes FROM account_state"
                  " UNION ALL SELECT actor_id, 250 + octet_length(fields) FROM records WHERE deleted = 0"
                  " UNION ALL SELECT actor_id, 50 + coalesce(length(response_body), 0)"
                  " FROM idempotency_records) AS parts GROUP BY actor_id HAVING sum(bytes) <> 0) AS wrong"
                  " USING (actor_id) WHERE password_hash <> ''"},
    IntegrityRule{"Accounts that a worker has lost (their devices upload the entries again): %1",
                  "SELECT count(*) FROM accounts LEFT JOIN account_state s USING (actor_id)"
                  " WHERE s.actor_id IS NULL AND password_hash <> ''"},
    IntegrityRule{"Partly removed accounts (run \"purge\" to finish): %1",
                  "SELECT count(*) FROM accounts WHERE password_hash = ''"},
    IntegrityRule{"Incomplete operations: %1",
                  "SELECT count(*) FROM idempotency_records WHERE response_status IS NULL"},
    IntegrityRule{"Completed operations whose record is missing or outdated: %1",
                  "SELECT count(*) FROM idempotency_records o LEFT JOIN records r USING (actor_id, record_id)"
                  " WHERE response_status < 300"
                  " AND (r.version IS NULL OR r.version < o.record_version)"},
    IntegrityRule{"Records that do not match their last operation: %1",
                  "SELECT count(*) FROM records r JOIN idempotency_records o"
                  " ON o.actor_id = r.actor_id AND o.operation_id = r.last_operation_id"
                  " WHERE o.record_id <> r.record_id OR o.record_version <> r.version"
                  " OR o.response_status >= 300"},
    IntegrityRule{
        "Records whose last operation is missing: %1",
        "SELECT count(*) FROM records r JOIN accounts a ON a.actor_id = r.actor_id AND password_hash <> ''"
        " LEFT JOIN idempotency_records o"
        " ON o.actor_id = r.actor_id AND o.operation_id = r.last_operation_id"
        " WHERE o.operation_id IS NULL AND r.updated_at >"
        " coalesce((SELECT CAST(value AS BIGINT) FROM meta WHERE name = 'forgotten_until'), 0)"},
    IntegrityRule{
        "Rows without an account (run \"purge\" to delete them): %1",
        "SELECT sum(n) FROM (SELECT actor_id, count(*) AS n FROM (SELECT actor_id FROM records"
        " UNION ALL SELECT actor_id FROM idempotency_records UNION ALL SELECT actor_id FROM collections)"
        " AS sharded GROUP BY actor_id"
        " UNION ALL SELECT actor_id, 1 FROM sessions) AS owned LEFT JOIN accounts a USING (actor_id)"
        " WHERE a.actor_id IS NULL"},
};

/// Returns the errors that `PRAGMA integrity_check` reports.
QStringList checkSqliteIntegrity(Transaction &transaction)
{
    QStringList violations;
    Rows rows = transaction.execute("PRAGMA integrity_check");
    while (rows.next())
        if (rows.text(0) != "ok"_L1)
            violations.append(rows.text(0));
    return violations;
}

/// Returns the number of records that are malformed or violate \p schema. Reads in batches, because libpq
/// keeps a whole result in memory.
qint64 countInvalidRecords(Transaction &transaction, const Schema &schema)
{
    qint64 count = 0;
    qint64 actorId = 0;
    qint64 changeNumber = 0;
    for (bool hasMore = true; std::exchange(hasMore, false);) {
        Rows rows =
            transaction.execute("SELECT actor_id, change_number, collection, deleted, fields FROM records"
                                " WHERE (actor_id, change_number) > (?, ?)"
                                " ORDER BY actor_id, change_number LIMIT 1000",
                                {actorId, changeNumber});
        while (rows.next()) {
            hasMore = true;
            actorId = rows.integer(0);
            changeNumber = rows.integer(1);
            if (rows.flag(3))
                continue;
            const Collection collection = collectionNamed(schema, rows.text(2));
            const Result<Fields> fields = decodeFields(collection, rows.bytes(4));
            if (!fields || checkRecordRequest(collection, {.id = {}, .fields = *fields}))
                ++count;
        }
    }
    return count;
}

} // namespace

Result<QStringList> checkIntegrity(const QString &location, const Schema &schema,
                                   const CancelCheck &isCanceled)
{
    TRY_ASSIGN(const auto database, openReadOnly(location, RequiredSchema::Current));
    database->setCancelCheck(isCanceled);
    const Error unreadable{ErrorKind::StoreUnavailable, u"Cannot read the database."_s};
    if (database->beginRead().has_value())
        return unreadable;
    Transaction transaction(*database, Transaction::Access::Read);
    QStringList violations =
        transaction.hasConcurrentWriters() ? QStringList() : checkSqliteIntegrity(transaction);
    for (const IntegrityRule &rule : integrityRules) {
        Rows rows = transaction.execute(rule.countQuery);
        if (rows.next() && rows.integer(0) > 0)
            violations.append(QString::fromLatin1(rule.message).arg(rows.integer(0)));
    }
    if (const qint64 count = countInvalidRecords(transaction, schema); count > 0)
        violations.append(u"Records with invalid fields: %1"_s.arg(count));
    if (transaction.hasFailed() || !database->run("COMMIT"))
        return unreadable;
    return violations;
}

} // namespace daybook::server

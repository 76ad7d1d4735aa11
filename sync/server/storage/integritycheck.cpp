#include "sync/server/storage/integritycheck.h"

#include "sync/server/storage/migrations.h"
#include "sync/server/storage/transaction.h"

#include <array>

namespace daybook::server {
namespace {

struct IntegrityRule
{
    const char *message; ///< %1 is the number of affected rows
    const char *countQuery;
};

constexpr std::array integrityRules = {
    // Each write increments the entry's version and the account's change number, so the totals must match.
    // Restored accounts skip versions and are exempt from that comparison.
    IntegrityRule{"Accounts with inconsistent change numbers: %1",
                  "SELECT count(*) FROM accounts LEFT JOIN (SELECT actor_id, sum(version) AS writes,"
                  " max(change_number) AS latest FROM entries GROUP BY actor_id) AS changes USING (actor_id)"
                  " WHERE (last_change <> coalesce(latest, 0)"
                  " OR (lowest_version = 1 AND last_change <> coalesce(writes, 0)))"
                  " AND password_hash <> ''"},
    IntegrityRule{"Partly removed accounts (run \"account remove\" again): %1",
                  "SELECT count(*) FROM accounts WHERE password_hash = ''"},
    IntegrityRule{"Incomplete operations: %1",
                  "SELECT count(*) FROM idempotency_records WHERE status <> 'completed'"},
    IntegrityRule{
        "Completed operations whose entry is missing or outdated: %1",
        "SELECT count(*) FROM idempotency_records r LEFT JOIN entries e USING (actor_id, client_entry_id)"
        " WHERE response_status < 300"
        " AND (e.entry_id IS NULL OR e.entry_id <> r.resource_id OR e.version < r.resource_version)"},
    IntegrityRule{"Entries that do not match their last operation: %1",
                  "SELECT count(*) FROM entries e JOIN idempotency_records r"
                  " ON r.actor_id = e.actor_id AND r.operation_id = e.last_operation_id"
                  " WHERE r.client_entry_id <> e.client_entry_id OR r.resource_version <> e.version"
                  " OR r.response_status >= 300"},
    IntegrityRule{
        "Entries whose last operation has no record: %1",
        "SELECT count(*) FROM entries e JOIN accounts a ON a.actor_id = e.actor_id AND password_hash <> ''"
        " LEFT JOIN idempotency_records r"
        " ON r.actor_id = e.actor_id AND r.operation_id = e.last_operation_id"
        " WHERE r.operation_id IS NULL AND e.updated_at >"
        " coalesce((SELECT CAST(value AS BIGINT) FROM meta WHERE name = 'forgotten_until'), 0)"},
    IntegrityRule{"Rows without an account: %1",
                  "SELECT count(*) FROM (SELECT actor_id FROM entries UNION ALL SELECT actor_id FROM "
                  "idempotency_records"
                  " UNION ALL SELECT actor_id FROM sessions) AS owned LEFT JOIN accounts a USING (actor_id)"
                  " WHERE a.actor_id IS NULL"},
};

/// Returns the errors that `PRAGMA integrity_check` reports.
QStringList checkSqliteIntegrity(Transaction &transaction)
{
    QStringList violations;
    Rows rows = transaction.execute("PRAGMA integrity_check");
    while (rows.next())
        if (rows.text(0) != QLatin1StringView("ok"))
            violations.append(rows.text(0));
    return violations;
}

} // namespace

Result<QStringList> checkIntegrity(const QString &location)
{
    TRY_ASSIGN(const auto database, openReadOnly(location, RequiredSchema::Current));
    const Error unreadable{ErrorKind::StoreUnavailable, QStringLiteral("Cannot read the database.")};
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
    if (transaction.hasFailed() || !database->run("COMMIT"))
        return unreadable;
    return violations;
}

} // namespace daybook::server

#include "sync/server/storage/integritycheck.h"

#include "sync/server/storage/migrations.h"
#include "sync/server/storage/transaction.h"

#include <array>

namespace daybook {
namespace {

struct Rule
{
    const char *broken; ///< %1 is how often
    const char *count;
};

constexpr std::array rules = {
    // Each write of an entry is one version of it and one change of its account; a restored backup skips
    // versions.
    Rule{"%1 accounts have changes without a number, or numbers without a change.",
         "SELECT count(*) FROM accounts LEFT JOIN (SELECT actor_id, sum(version) AS writes,"
         " max(change_number) AS latest FROM entries GROUP BY actor_id) AS changes USING (actor_id)"
         " WHERE (last_change <> coalesce(latest, 0)"
         " OR (lowest_version = 1 AND last_change <> coalesce(writes, 0)))"
         " AND password_hash <> ''"},
    Rule{"%1 accounts are removed only in part: remove them again.",
         "SELECT count(*) FROM accounts WHERE password_hash = ''"},
    Rule{"%1 operations were begun and not ended.",
         "SELECT count(*) FROM idempotency_records WHERE status <> 'completed'"},
    Rule{"%1 operations are said to be done, but their entries do not show it.",
         "SELECT count(*) FROM idempotency_records r LEFT JOIN entries e USING (actor_id, client_entry_id)"
         " WHERE response_status < 300"
         " AND (e.entry_id IS NULL OR e.entry_id <> r.resource_id OR e.version < r.resource_version)"},
    Rule{"%1 entries differ from what their last operations say.",
         "SELECT count(*) FROM entries e JOIN idempotency_records r"
         " ON r.actor_id = e.actor_id AND r.operation_id = e.last_operation_id"
         " WHERE r.client_entry_id <> e.client_entry_id OR r.resource_version <> e.version"
         " OR r.response_status >= 300"},
    Rule{"%1 entries were written by operations that are not known.",
         "SELECT count(*) FROM entries e JOIN accounts a ON a.actor_id = e.actor_id AND password_hash <> ''"
         " LEFT JOIN idempotency_records r"
         " ON r.actor_id = e.actor_id AND r.operation_id = e.last_operation_id"
         " WHERE r.operation_id IS NULL AND e.updated_at >"
         " coalesce((SELECT CAST(value AS BIGINT) FROM meta WHERE name = 'forgotten_until'), 0)"},
    Rule{"%1 rows belong to nobody.",
         "SELECT count(*) FROM (SELECT actor_id FROM entries UNION ALL SELECT actor_id FROM "
         "idempotency_records"
         " UNION ALL SELECT actor_id FROM sessions) AS owned LEFT JOIN accounts a USING (actor_id)"
         " WHERE a.actor_id IS NULL"},
};

/// In an SQLite file; PostgreSQL looks after its own.
QStringList findBrokenPages(StorageTransaction &transaction)
{
    QStringList broken;
    Rows found = transaction.execute("PRAGMA integrity_check");
    while (found.next())
        if (found.text(0) != QLatin1StringView("ok"))
            broken.append(found.text(0));
    return broken;
}

} // namespace

Result<QStringList> findDamage(const QString &where)
{
    const auto database = openReadOnly(where, RequiredSchema::Current);
    if (!database)
        return database.error();
    const Error unreadable{ErrorKind::StoreUnavailable, QStringLiteral("The database cannot be read.")};
    if ((*database)->beginReading().has_value())
        return unreadable;
    StorageTransaction transaction(**database, StorageTransaction::Access::Read);
    QStringList damage = transaction.isShared() ? QStringList() : findBrokenPages(transaction);
    for (const Rule &rule : rules) {
        Rows rows = transaction.execute(rule.count);
        if (rows.next() && rows.integer(0) > 0)
            damage.append(QString::fromLatin1(rule.broken).arg(rows.integer(0)));
    }
    if (transaction.isSpoiled() || !(*database)->run("COMMIT"))
        return unreadable;
    return damage;
}

} // namespace daybook

// The tables of an old database are copied to `old_NAME`, pass through the steps of the later releases there,
// and then fill a new schema. An upgraded database thus has exactly the objects of a new one.

#include "app/server/upgrade/oldtables.h"

#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/storage/storedids.h"
#include "app/server/upgrade/oldrecords.h"
#include "sync/internal/logging.h"

#include <DaybookSync/FieldsJson>

#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Returns the tables of schema \p version. A table precedes those to which it refers.
QByteArrayList oldTableNames(int version)
{
    QByteArrayList names{"outbox",   "webhooks", "idempotency_records", "token_pairs", "sessions",
                         "accounts", "meta"};
    if (version == SchemaOfVersion01)
        return QByteArrayList{"entries"} + names;
    names = QByteArrayList{"records", "collections", "history"} + names;
    return version == SchemaOfVersion1 ? names
                                       : QByteArrayList{"pairings", "invitations", "account_state"} + names;
}

constexpr std::array stepsFromVersion01 = {
    "ALTER TABLE old_outbox RENAME COLUMN client_entry_id TO record_id",
    "ALTER TABLE old_accounts ADD COLUMN disabled INTEGER NOT NULL DEFAULT 0",
    "ALTER TABLE old_accounts ADD COLUMN password_changed_by INTEGER NOT NULL DEFAULT 0",
    "ALTER TABLE old_sessions RENAME COLUMN device_name TO name",
    "ALTER TABLE old_sessions ADD COLUMN scope TEXT NOT NULL DEFAULT 'device'",
    "ALTER TABLE old_sessions ADD COLUMN time_zone TEXT NOT NULL DEFAULT ''",
    "ALTER TABLE old_sessions ADD COLUMN public_id TEXT",
    "ALTER TABLE old_sessions ADD COLUMN last_used_at INTEGER",
    "ALTER TABLE old_sessions ADD COLUMN family_hash BLOB",
    ("UPDATE old_sessions SET public_id = substr(lower(hex(randomblob(16))), 1, 16), last_used_at = coalesce("
     "(SELECT max(first_used_at) FROM old_token_pairs p WHERE p.session_id = old_sessions.session_id), "
     "created_at)"),
    "CREATE TABLE old_history AS SELECT * FROM history",
    "CREATE TABLE old_collections AS SELECT DISTINCT actor_id, 'entries' AS name FROM "
    "old_entries",
    "CREATE TABLE old_records AS SELECT * FROM records",
    "DROP TABLE old_idempotency_records", // This release had no sensors; see copyStatements.
    "CREATE TABLE old_idempotency_records AS SELECT * FROM idempotency_records",
};

constexpr std::array stepsFromVersion1 = {
    "ALTER TABLE old_sessions ADD COLUMN device_id TEXT NOT NULL DEFAULT ''",
    "ALTER TABLE old_sessions ADD COLUMN device_name TEXT NOT NULL DEFAULT ''",
    "ALTER TABLE old_sessions ADD COLUMN grants TEXT NOT NULL DEFAULT ''",
    "ALTER TABLE old_accounts ADD COLUMN quota_bytes INTEGER",
    "CREATE TABLE old_account_state AS SELECT actor_id, last_change, lowest_version FROM old_accounts",
    "CREATE TABLE old_pairings AS SELECT * FROM pairings",
    "CREATE TABLE old_invitations AS SELECT * FROM invitations",
};

/// Fills the tables that need no conversion of records.
constexpr std::array copyStatements = {
    "DELETE FROM meta",
    "INSERT INTO meta SELECT name, value FROM old_meta WHERE name <> 'forgotten_until'",
    // No upgraded device repeats an old operation, so only those of the sensors are kept.
    "INSERT INTO meta SELECT 'forgotten_until', coalesce(max(updated_at), 0) || '' FROM old_records",
    ("INSERT INTO accounts SELECT actor_id, account_id, username, username_key, display_name, password_hash,"
     " created_at, quota_bytes, disabled, password_changed_by FROM old_accounts"),
    "INSERT INTO account_state SELECT actor_id, last_change, lowest_version, 0 FROM old_account_state",
    // The old tables do not show when a link was created, so assume the default lifetimes.
    ("INSERT INTO invitations SELECT code_hash, substr(lower(hex(randomblob(16))), 1, 16), actor_id,"
     " first_account, used, expires_at - 7 * 86400000, expires_at FROM old_invitations"),
    ("INSERT INTO sessions SELECT session_id, actor_id, name, created_at, scope, time_zone, public_id,"
     " last_used_at, device_id, device_name, grants, family_hash FROM old_sessions"),
    ("INSERT INTO token_pairs SELECT session_id, number, access_hash, refresh_hash, access_expires_at,"
     " first_used_at FROM old_token_pairs"),
    ("INSERT INTO pairings SELECT code_hash, session_id, public_id, name, grants, expires_at - 600000, "
     "expires_at"
     " FROM old_pairings"),
    ("INSERT INTO webhooks SELECT webhook_id, actor_id, url, secret, status, lease, free_at, failures,"
     " created_at FROM old_webhooks"),
    ("INSERT INTO outbox SELECT event_number, webhook_id, actor_id, record_id, operation_id, event_id, "
     "payload,"
     " created_at, due_at, attempts FROM old_outbox"),
    "INSERT INTO collections SELECT actor_id, name FROM old_collections",
    "INSERT INTO history SELECT actor_id, change_number, tag FROM old_history",
    "CREATE INDEX old_records_in_order ON old_records (actor_id, change_number)",
};

constexpr std::array postgresStatements = {
    "SELECT setval(pg_get_serial_sequence('sessions', 'session_id'), max(session_id)) FROM sessions",
    "SELECT setval(pg_get_serial_sequence('webhooks', 'webhook_id'), max(webhook_id)) FROM webhooks",
};

/// With PostgreSQL, version 0.1 stored text that starts with a byte order mark with an additional one.
void removeExtraByteOrderMarks(Transaction &transaction)
{
    for (const auto &[table, columns] : {std::pair{"accounts"_L1, u"username username_key display_name"_s},
                                         {"sessions"_L1, u"name"_s},
                                         {"entries"_L1, u"category note"_s}}) {
        for (const QString &column : columns.split(u' '))
            transaction.execute(qPrintable(
                u"UPDATE old_%1 SET %2 = substr(%2, 2) WHERE left(%2, 1) = chr(65279)"_s.arg(table, column)));
    }
}

/// Copies the entries of version 0.1 to `old_records`. Reads batches, because libpq keeps a result in memory.
void copyVersion01Entries(Transaction &transaction)
{
    if (transaction.hasConcurrentWriters())
        removeExtraByteOrderMarks(transaction);
    transaction.execute("CREATE INDEX old_entries_in_order ON old_entries (actor_id, change_number)");
    qint64 actorId = 0;
    qint64 changeNumber = 0;
    for (bool hasMore = true; std::exchange(hasMore, false);) {
        Rows rows = transaction.execute(
            "SELECT actor_id, change_number, client_entry_id, version, deleted, created_at, updated_at,"
            " last_operation_id, value, recorded_at, recorded_offset, category, note FROM old_entries"
            " WHERE (actor_id, change_number) > (?, ?) ORDER BY actor_id, change_number LIMIT 1000",
            {actorId, changeNumber});
        while (rows.next()) {
            hasMore = true;
            actorId = rows.integer(0);
            changeNumber = rows.integer(1);
            const OffsetDateTime time{fromEpochMilliseconds(rows.integer(9)),
                                      std::chrono::minutes(rows.integer(10))};
            const Fields fields{{u"value"_s, rows.required(Decimal::fromThousandths(rows.integer(8)))},
                                {u"recordedAt"_s, time},
                                {u"category"_s, rows.text(11)},
                                {u"note"_s, rows.text(12)}};
            transaction.execute(
                "INSERT INTO old_records (actor_id, change_number, record_id, collection, version,"
                " deleted, created_at, updated_at, last_operation_id, fields)"
                " VALUES (?, ?, ?, 'entries', ?, ?, ?, ?, ?, ?)",
                {actorId, changeNumber, packKey(rows.bytes(2)), rows.integer(3), rows.integer(4),
                 rows.integer(5), rows.integer(6), packKey(rows.bytes(7)),
                 SqlValue::fromUtf8(encodeFields(rows.flag(4) ? Fields() : fields))});
        }
    }
}

/// Runs in the transaction of the migration. Returns false after a failure, which the database has logged.
bool rebuildOldDatabase(Database &database, int version)
{
    const auto runAll = [&database](std::span<const char *const> statements) {
        return std::ranges::all_of(statements, std::bind_front(&Database::executeSchemaStatement, &database));
    };
    for (const QByteArrayList names = oldTableNames(version); const QByteArray &name : names) {
        if (!database.run(QByteArray("CREATE TABLE old_" + name + " AS SELECT * FROM " + name).constData()) ||
            !database.run(QByteArray("DROP TABLE " + name).constData()))
            return false;
    }
    if (!runAll(schemaMigrations().front().statements))
        return false;

    Transaction transaction(database, Transaction::Access::Write);
    if (version == SchemaOfVersion01) {
        if (!runAll(stepsFromVersion01))
            return false;
        copyVersion01Entries(transaction);
        transaction.execute("DROP TABLE old_entries");
    }
    if (transaction.hasFailed() || (version != SchemaOfVersion2 && !runAll(stepsFromVersion1)) ||
        !runAll(copyStatements) || (database.hasConcurrentWriters() && !runAll(postgresStatements)))
        return false;
    convertOldRecords(transaction);
    for (const QByteArrayList names = oldTableNames(SchemaOfVersion2); const QByteArray &name : names)
        transaction.execute(QByteArray("DROP TABLE old_" + name).constData());
    return !transaction.hasFailed();
}

} // namespace

Result<void> upgradeOldDatabase(const QString &location)
{
    {
        // A writable connection would change a damaged file.
        const auto existing = Database::open(location, Database::OpenMode::ReadOnly);
        if (!existing || !isOldSchema((*existing)->schemaVersion().value_or(0)))
            return {};
        if (!isPostgres(location)) {
            TRY(checkSchemaObjects(**existing));
            const auto verdict = (*existing)->query("PRAGMA integrity_check(1)", {});
            if (!verdict->next() || verdict->text(0) != "ok"_L1)
                return Error{ErrorKind::StoreCorrupt,
                             u"The database is damaged, and was not upgraded. Restore a backup."_s};
        }
    }
    qCInfo(lcServer, "Upgrading the database of an earlier version");
    TRY_ASSIGN(const auto database, Database::open(location));
    return migrate(*database, location, schemaMigrations(), rebuildOldDatabase);
}

} // namespace daybook::server

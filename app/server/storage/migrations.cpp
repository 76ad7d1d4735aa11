#include "app/server/storage/migrations.h"

#include "app/server/storage/postgresdatabase.h"
#include "sync/internal/filesystem.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QTemporaryFile>

#include <array>
#include <cstdio>
#include <span>
#include <unistd.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

// The schema of Daybook 3.0. After its release, do not change it; add a migration instead.
//
// Record and idempotency keys start with actor_id, so every lookup is scoped to an account. Tokens are looked
// up globally because they identify the account. Times are milliseconds since the Unix epoch.
constexpr const char *initialSchema[] = {
    // The epoch changes on a restore, which expires all change feed cursors.
    "CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT",
    "INSERT INTO meta VALUES ('epoch', lower(hex(randomblob(16))))",

    // password_changed_by is the session that last changed the password. Only that session can be retrying
    // the change.
    "CREATE TABLE accounts ("
    " actor_id INTEGER PRIMARY KEY,"
    " account_id TEXT NOT NULL UNIQUE,"
    " username TEXT NOT NULL,"
    " username_key TEXT NOT NULL UNIQUE,"
    " display_name TEXT NOT NULL,"
    " password_hash TEXT NOT NULL,"
    " created_at INTEGER NOT NULL,"
    " quota_bytes INTEGER,"
    " disabled INTEGER NOT NULL DEFAULT 0,"
    " password_changed_by INTEGER NOT NULL DEFAULT 0) STRICT",

    // See AccountState.
    "CREATE TABLE account_state ("
    " actor_id INTEGER NOT NULL PRIMARY KEY REFERENCES accounts,"
    " last_change INTEGER NOT NULL,"
    " lowest_version INTEGER NOT NULL,"
    " stored_bytes INTEGER NOT NULL) STRICT",

    // An unused invitation with an actor_id resets the password of that account. See InvitationRepository.
    "CREATE TABLE invitations ("
    " code_hash BLOB NOT NULL PRIMARY KEY,"
    " public_id TEXT NOT NULL UNIQUE,"
    " actor_id INTEGER REFERENCES accounts,"
    " first_account INTEGER NOT NULL,"
    " used INTEGER NOT NULL DEFAULT 0,"
    " created_at INTEGER NOT NULL,"
    " expires_at INTEGER NOT NULL) STRICT",
    "CREATE INDEX invitations_by_account ON invitations (actor_id)",

    // A session is a chain of token pairs. Each refresh adds a pair. An API token is a session whose scope is
    // 'add' or 'read'. public_id is needed because SQLite reuses session_id. last_used_at is 0 for an unused
    // API token. family_hash is the hash of the secret that all refresh tokens of the session share.
    //
    // device_id and device_name are the public_id and the name of the device that created an API token. There
    // is no foreign key, because a token can outlive the session of its device.
    //
    // A phone is a session with the scope 'phone'. grants is a JSON array; see PairingRequest.
    "CREATE TABLE sessions ("
    " session_id INTEGER PRIMARY KEY,"
    " actor_id INTEGER NOT NULL REFERENCES accounts,"
    " name TEXT NOT NULL,"
    " created_at INTEGER NOT NULL,"
    " scope TEXT NOT NULL DEFAULT 'device',"
    " time_zone TEXT NOT NULL DEFAULT '',"
    " public_id TEXT NOT NULL DEFAULT '',"
    " last_used_at INTEGER NOT NULL DEFAULT 0,"
    " device_id TEXT NOT NULL DEFAULT '',"
    " device_name TEXT NOT NULL DEFAULT '',"
    " grants TEXT NOT NULL DEFAULT '',"
    " family_hash BLOB) STRICT",
    "CREATE INDEX sessions_by_actor ON sessions (actor_id)",
    "CREATE UNIQUE INDEX sessions_by_public_id ON sessions (public_id)",
    "CREATE INDEX sessions_by_family ON sessions (family_hash)",
    "CREATE TABLE token_pairs ("
    " session_id INTEGER NOT NULL REFERENCES sessions ON DELETE CASCADE,"
    " number INTEGER NOT NULL,"
    " access_hash BLOB NOT NULL UNIQUE,"
    " refresh_hash BLOB NOT NULL UNIQUE,"
    " access_expires_at INTEGER NOT NULL,"
    " first_used_at INTEGER,"
    " PRIMARY KEY (session_id, number)) STRICT",

    // The unused codes for phones. A code ends with the session of the device that requested it.
    "CREATE TABLE pairings ("
    " code_hash BLOB NOT NULL PRIMARY KEY,"
    " session_id INTEGER NOT NULL REFERENCES sessions ON DELETE CASCADE,"
    " public_id TEXT NOT NULL UNIQUE,"
    " name TEXT NOT NULL,"
    " grants TEXT NOT NULL,"
    " created_at INTEGER NOT NULL,"
    " expires_at INTEGER NOT NULL) STRICT",
    "CREATE INDEX pairings_by_session ON pairings (session_id)",

    // A webhook covers one account, or all accounts if actor_id is NULL. Until free_at, it is leased or
    // backing off. lease is a fencing token that changes together with free_at.
    "CREATE TABLE webhooks ("
    " webhook_id INTEGER PRIMARY KEY,"
    " actor_id INTEGER REFERENCES accounts,"
    " url TEXT NOT NULL,"
    " secret TEXT NOT NULL,"
    " status TEXT NOT NULL CHECK (status IN ('active', 'gone', 'removed')),"
    " lease INTEGER NOT NULL DEFAULT 0,"
    " free_at INTEGER NOT NULL DEFAULT 0,"
    " failures INTEGER NOT NULL DEFAULT 0,"
    " created_at INTEGER NOT NULL) STRICT",

    // One row per undelivered event and webhook. due_at is 0 before the first attempt.
    "CREATE TABLE outbox ("
    " event_number INTEGER NOT NULL,"
    " webhook_id INTEGER NOT NULL,"
    " actor_id INTEGER NOT NULL,"
    " record_id TEXT NOT NULL,"
    " operation_id TEXT NOT NULL,"
    " event_id TEXT NOT NULL,"
    " payload BLOB NOT NULL,"
    " created_at INTEGER NOT NULL,"
    " due_at INTEGER NOT NULL DEFAULT 0,"
    " attempts INTEGER NOT NULL DEFAULT 0,"
    " PRIMARY KEY (actor_id, event_number)) STRICT",
    "CREATE INDEX outbox_by_due ON outbox (webhook_id, due_at DESC, event_number, created_at)",
    "CREATE INDEX outbox_tried ON outbox (actor_id, record_id) WHERE attempts > 0",

    // records and idempotency_records append their rows, so the randomly ordered idempotency keys affect only
    // a small index. See storedids.h for the format of the IDs.
    //
    // fields is the result of encodeFields(). For series and sort_key, see RecordRepository::latest().
    "CREATE TABLE records ("
    " actor_id INTEGER NOT NULL REFERENCES accounts,"
    " record_id BLOB NOT NULL,"
    " collection TEXT NOT NULL,"
    " version INTEGER NOT NULL,"
    " deleted INTEGER NOT NULL,"
    " created_at INTEGER NOT NULL,"
    " updated_at INTEGER NOT NULL,"
    " change_number INTEGER NOT NULL,"
    " last_operation_id BLOB NOT NULL,"
    " fields TEXT NOT NULL,"
    " series TEXT NOT NULL DEFAULT '',"
    " sort_key INTEGER NOT NULL DEFAULT 0,"
    " PRIMARY KEY (actor_id, record_id),"
    " UNIQUE (actor_id, change_number)) STRICT",
    "CREATE INDEX records_by_collection ON records (actor_id, collection, series, sort_key)",

    // The collections that count toward the limit of an account.
    "CREATE TABLE collections ("
    " actor_id INTEGER NOT NULL REFERENCES accounts,"
    " name TEXT NOT NULL,"
    " PRIMARY KEY (actor_id, name)) STRICT",

    // A retry is replayed until response_expires_at and recognized until tombstone_expires_at.
    // response_status is NULL while the operation is running.
    "CREATE TABLE idempotency_records ("
    " actor_id INTEGER NOT NULL REFERENCES accounts,"
    " operation_id BLOB NOT NULL,"
    " operation_type INTEGER NOT NULL,"
    " fingerprint BLOB NOT NULL,"
    " record_id BLOB NOT NULL,"
    " record_version INTEGER,"
    " created_at INTEGER NOT NULL,"
    " response_expires_at INTEGER NOT NULL,"
    " tombstone_expires_at INTEGER NOT NULL,"
    " response_status INTEGER,"
    " response_headers BLOB,"
    " response_body BLOB,"
    " PRIMARY KEY (actor_id, operation_id)) STRICT",

    // One row for each transaction that has changed the account's records; see AccountHistory.
    "CREATE TABLE history ("
    " actor_id INTEGER NOT NULL REFERENCES accounts,"
    " change_number INTEGER NOT NULL,"
    " tag INTEGER NOT NULL,"
    " PRIMARY KEY (actor_id, change_number)) STRICT, WITHOUT ROWID",
};

// checkSchemaObjects() compares the text of the CREATE statements, so it must be adapted if a migration
// alters or drops a table.
constexpr std::array allMigrations = {Migration{10, initialSchema}};

bool applyMigrations(Database &database, std::span<const Migration> migrations, int from)
{
    for (const Migration &migration : migrations)
        for (const char *statement : migration.statements)
            if (from < migration.version && !database.executeSchemaStatement(statement))
                return false;
    return true;
}

/// Returns the SHA-256 hash of the file at \p path, or an empty array if the file is unreadable.
QByteArray snapshotHash(const QString &path)
{
    QFile file(path);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    if (!file.open(QIODevice::ReadOnly) || !hash.addData(&file))
        return {};
    return hash.result();
}

/// Renames the snapshot of an earlier upgrade at \p path, because the database may have lost data since then.
/// The new name depends on the contents, so an upgrade that fails repeatedly does not fill the disk.
bool keepEarlierSnapshot(const QString &path)
{
    if (!QFileInfo(path).isFile())
        return true;
    const QByteArray hash = snapshotHash(path).toHex().left(16);
    const QByteArray name = QFile::encodeName(path);
    const QByteArray newName = name + ".earlier-" + hash;
    return !hash.isEmpty() && std::rename(name.constData(), newName.constData()) == 0;
}

/// Copies the SQLite database at \p location to \p path, and flushes the copy before it gets that name. Uses
/// its own connection, because VACUUM cannot run in a transaction.
bool writeSnapshot(const QString &location, const QString &path)
{
    QTemporaryFile copy(path + ".partial-XXXXXX"_L1); // Only its owner can read it.
    const auto source = Database::open(location, Database::OpenMode::ReadOnly);
    if (!source || !copy.open() ||
        (*source)->query("VACUUM INTO ?", std::array{SqlValue(copy.fileName())})->failure() ||
        ::fsync(copy.handle()) != 0 || !keepEarlierSnapshot(path))
        return false;
    return std::rename(QFile::encodeName(copy.fileName()).constData(), QFile::encodeName(path).constData()) ==
               0 &&
           syncFolder(QFileInfo(path).absolutePath());
}

/// Fails unless \p version is supported, or is 0 for an empty database.
Result<void> checkSchemaVersion(int version, std::span<const Migration> migrations)
{
    if (version > migrations.back().version)
        return Error{ErrorKind::StoreTooNew,
                     u"The database was created by a newer version of daybook-server."_s};
    if (version > 0 && version < migrations.front().version && !isOldSchema(version))
        return Error{
            ErrorKind::StoreUnavailable,
            u"The database has the schema version %1, which no release of daybook-server has written. It is "
            "unchanged. Open it with the next release after the program that wrote it."_s.arg(version)};
    return {};
}

Error outdatedSchemaError(int version, int latestVersion)
{
    return {
        ErrorKind::StoreUnavailable,
        u"The database has schema version %1 instead of %2. Run \"serve\" on it, or on a copy, to upgrade it."_s
            .arg(version)
            .arg(latestVersion)};
}

Error foreignObjectError(const ResultSet &row)
{
    return {ErrorKind::StoreCorrupt,
            u"The database has the %1 \"%2\", which daybook-server did not create in this form. "
            "Undo that change, or use another file."_s.arg(row.text(0), row.text(1))};
}

/// The text of the old CREATE statements depends on the migrations that the database has passed.
Result<void> checkOldSchemaObjects(Database &database)
{
    const auto rows = database.query(
        "SELECT type, name FROM sqlite_schema WHERE type <> 'index' AND sql NOT LIKE 'CREATE TABLE %'", {});
    if (rows->next())
        return foreignObjectError(*rows);
    return rows->failure() ? Error{ErrorKind::StoreUnavailable, u"Cannot read the schema."_s}
                           : Result<void>();
}

/// Returns whether the object that \p sql creates runs no code in the statements of the server.
bool isHarmlessAddition(const QByteArray &sql)
{
    const bool isTableOrIndex = sql.startsWith("CREATE TABLE ") || sql.startsWith("CREATE INDEX ") ||
                                sql.startsWith("CREATE UNIQUE INDEX ");
    // A function call, a generated column and a CHECK constraint all need more parentheses.
    return sql.startsWith("CREATE VIEW ") || (isTableOrIndex && sql.count('(') == 1);
}

/// Works like migrate(), but leaves the transaction open after a failure.
Result<void> runMigration(Database &database, const QString &location, std::span<const Migration> migrations,
                          const OldSchemaUpgrade &upgradeOld)
{
    const int latestVersion = migrations.back().version;
    const Error failure{ErrorKind::StoreUnavailable,
                        u"Cannot upgrade the database schema. The database is unchanged."_s};
    const std::optional<int> version = database.beginMigration();
    if (!version)
        return failure;
    TRY(checkSchemaVersion(*version, migrations));
    if (*version == latestVersion)
        return database.run("COMMIT") ? Result<void>() : failure;
    const bool isOld = isOldSchema(*version);
    if (isOld && !upgradeOld)
        return outdatedSchemaError(*version, latestVersion);
    // The write lock is held, so the snapshot contains exactly the state that is migrated.
    const QString path = location + u".before-schema-%1"_s.arg(latestVersion);
    if (*version > 0 && !isPostgres(location) && !writeSnapshot(location, path))
        return Error{ErrorKind::StoreUnavailable,
                     u"Cannot write the snapshot %1 before upgrading the schema. Check the free disk "
                     "space and the permissions of the folder. The database is unchanged."_s.arg(path)};
    if ((isOld && !upgradeOld(database, *version)) ||
        !applyMigrations(database, migrations, isOld ? migrations.front().version : *version) ||
        !database.endMigration(latestVersion))
        return failure;
    return {};
}

} // namespace

bool isOldSchema(int version)
{
    return version == SchemaOfVersion01 || version == SchemaOfVersion1 || version == SchemaOfVersion2;
}

std::span<const Migration> schemaMigrations() { return allMigrations; }

Result<void> checkSchemaObjects(Database &database, std::span<const Migration> migrations)
{
    const int version = database.schemaVersion().value_or(0);
    if (isOldSchema(version))
        return checkOldSchemaObjects(database);
    QByteArrayList expected;
    for (const Migration &migration : migrations)
        for (const char *statement : migration.statements)
            if (migration.version <= version)
                expected += statement;
    const auto rows =
        database.query("SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY rowid", {});
    while (rows->next()) {
        if (!expected.removeOne(rows->bytes(2)) && !isHarmlessAddition(rows->bytes(2)))
            return foreignObjectError(*rows);
    }
    if (rows->failure())
        return Error{ErrorKind::StoreUnavailable, u"Cannot read the schema."_s};
    for (const QByteArray &statement : std::as_const(expected)) {
        if (statement.startsWith("CREATE TABLE "))
            return Error{
                ErrorKind::StoreCorrupt,
                u"The table \"%1\" is missing, altered or replaced by a view. Use another file."_s.arg(
                    QString::fromLatin1(statement.split(' ').value(2)))};
    }
    return {};
}

Result<std::unique_ptr<Database>> openAndMigrate(const QString &location)
{
    // A writable connection would change the journal mode, or checkpoint the log, of an unsupported file.
    if (!isPostgres(location)) {
        if (const auto existing = Database::open(location, Database::OpenMode::ReadOnly)) {
            const int version = (*existing)->schemaVersion().value_or(0);
            TRY(checkSchemaVersion(version, allMigrations));
            if (version > 0)
                TRY(checkSchemaObjects(**existing));
        }
    }
    TRY_ASSIGN(auto database, Database::open(location));
    TRY(migrate(*database, location));
    return database;
}

Result<void> migrate(Database &database, const QString &location, std::span<const Migration> migrations,
                     const OldSchemaUpgrade &upgradeOld)
{
    const Result<void> result = runMigration(database, location, migrations, upgradeOld);
    if (!result)
        database.run("ROLLBACK");
    return result;
}

Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required,
                                               std::span<const Migration> migrations)
{
    TRY_ASSIGN(auto database, Database::open(location, Database::OpenMode::ReadOnly));
    const std::optional<int> version = database->schemaVersion();
    if (!version)
        return Error{ErrorKind::StoreUnavailable, u"Cannot read the schema version."_s};
    if (*version <= 0)
        return Error{ErrorKind::NotFound, u"This is not a daybook-server database."_s};
    const int latestVersion = migrations.back().version;
    TRY(checkSchemaVersion(*version, migrations));
    if (*version < latestVersion && required == RequiredSchema::Current)
        return outdatedSchemaError(*version, latestVersion);
    if (!isPostgres(location))
        TRY(checkSchemaObjects(*database, migrations));
    return database;
}

} // namespace daybook::server

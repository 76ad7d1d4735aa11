#include "app/server/storage/erasure.h"

#include "app/server/common/timerthread.h"
#include "app/server/storage/lostaccounts.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "sync/internal/logging.h"

#include <QFile>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxCheckpointAttempts = 5;
constexpr std::chrono::milliseconds checkpointRetryDelay(500);

bool truncateWriteAheadLog(Database &database, const std::stop_token &stopToken)
{
    // A checkpoint holds the write lock while it waits for readers, so it must time out before a request
    // does.
    database.run("PRAGMA busy_timeout = 200");
    for (int attempt = 0; attempt < maxCheckpointAttempts && !stopToken.stop_requested(); ++attempt) {
        // The first column is 1 if another connection has blocked the checkpoint.
        if (const auto rows = database.query("PRAGMA wal_checkpoint(TRUNCATE)", {});
            rows->next() && rows->integer(0) == 0)
            return true;
        interruptibleSleep(checkpointRetryDelay, stopToken);
    }
    return false;
}

/// `PRAGMA secure_delete` is not sufficient, because SQLite can leave copies of rows in the unused part of a
/// page when it rebalances a b-tree.
bool rewriteDatabaseFiles(const QString &path, const std::stop_token &stopToken)
{
    const auto opened = Database::open(path);
    if (!opened)
        return false;
    Database &database = **opened;
    database.setCancelCheck([&stopToken] { return stopToken.stop_requested(); });
    // While a reader blocks the checkpoint, VACUUM would only enlarge the log.
    if (!truncateWriteAheadLog(database, stopToken))
        return false;
    // The temporary copy may be too large for the memory.
    return database.run("PRAGMA temp_store = FILE") && database.run("PRAGMA busy_timeout = 2000") &&
           database.run("VACUUM") && truncateWriteAheadLog(database, stopToken);
}

/// Deletes the rows of \p actorIds from each table that has them, in any schema version.
void deleteAccountRows(Transaction &transaction, const QSet<qint64> &actorIds)
{
    QByteArrayList statements;
    // The reverse order of creation satisfies the foreign keys.
    for (Rows tables = transaction.execute(
             "SELECT printf('DELETE FROM \"%w\" WHERE actor_id = ?', name) FROM sqlite_schema t"
             " WHERE type = 'table' AND EXISTS (SELECT 1 FROM pragma_table_info(t.name) WHERE name = "
             "'actor_id')"
             " ORDER BY t.rowid DESC");
         tables.next();)
        statements += tables.bytes(0);
    for (const qint64 actorId : actorIds) {
        if (Rows rows = transaction.execute("SELECT account_id FROM accounts WHERE actor_id = ?", {actorId});
            rows.next())
            recordAccountRemoval(transaction, rows.text(0));
        for (const QByteArray &sql : std::as_const(statements))
            transaction.execute(sql.constData(), {actorId});
    }
}

/// Sets the markers of \p actorIds to \p state, and commits the open transaction of \p database.
bool commitMarkers(Database &database, const QSet<qint64> &actorIds, const QString &state)
{
    Transaction transaction(database, Transaction::Access::Write);
    for (const qint64 actorId : actorIds)
        transaction.execute("INSERT OR REPLACE INTO meta VALUES (? || ?, ?)",
                            {QString(removalMarkerPrefix), actorId, state});
    return !transaction.hasFailed() && !database.commit().has_value();
}

std::optional<int> schemaVersionOf(const QString &path)
{
    const auto database = Database::open(path, Database::OpenMode::ReadOnly);
    return database ? (*database)->schemaVersion() : std::nullopt;
}

bool usesWriteAheadLog(const QString &path)
{
    const auto database = Database::open(path, Database::OpenMode::ReadOnly);
    return database &&
           (*database)->query("SELECT 1 FROM pragma_journal_mode WHERE journal_mode = 'wal'", {})->next();
}

} // namespace

void addRemovalMarker(Transaction &transaction, qint64 actorId)
{
    if (!transaction.hasConcurrentWriters())
        transaction.execute("INSERT OR REPLACE INTO meta SELECT ? || actor_id, 'pending' FROM accounts"
                            " WHERE actor_id = ? AND instr(account_id, ?) <> 1",
                            {QString(removalMarkerPrefix), actorId, QString(orphanAccountPrefix)});
}

TransactionExecutor::Outcome eraseRemovedAccounts(TransactionExecutor &executor,
                                                  const std::stop_token &stopToken)
{
    using Outcome = TransactionExecutor::Outcome;
    if (isPostgres(executor.location()))
        return Outcome::Committed;
    QStringList markers;
    const Outcome outcome = executor.readBlocking([&markers](Transaction &transaction) {
        markers.clear(); // The transaction may be retried.
        Rows rows =
            transaction.execute("SELECT name FROM meta WHERE instr(name, ?) = 1 AND value = 'pending'",
                                {QString(removalMarkerPrefix)});
        while (rows.next())
            markers.append(rows.text(0));
    });
    if (outcome != Outcome::Committed || markers.isEmpty())
        return outcome;
    if (!rewriteDatabaseFiles(executor.location(), stopToken)) {
        if (!stopToken.stop_requested())
            qCWarning(lcServer,
                      "Cannot erase a removed account from the database files. Check the free disk space, "
                      "close other programs that read the database, and run \"daybook-server purge\".");
        return Outcome::Unavailable;
    }
    // An account that was removed during the rewrite stays pending.
    return executor.writeBlocking([&markers](Transaction &transaction) {
        for (const QString &marker : std::as_const(markers))
            transaction.execute("UPDATE meta SET value = 'erased' WHERE name = ?", {marker});
    });
}

Result<AccountInventory> readAccountInventory(const QString &path)
{
    TRY_ASSIGN(const auto database, openReadOnly(path, RequiredSchema::CurrentOrOlder));
    Transaction transaction(*database, Transaction::Access::Read);
    if (const auto failure = database->beginRead())
        transaction.fail(*failure);
    // Before version 2.0, the counters were columns of the accounts.
    const QByteArray accounts = database->schemaVersion() < SchemaOfVersion2
                                    ? "accounts"
                                    : "accounts LEFT JOIN account_state USING (actor_id)";
    AccountInventory inventory;
    for (Rows rows = transaction.execute(QByteArray("SELECT actor_id, password_hash = '', last_change FROM " +
                                                    accounts + " WHERE instr(account_id, ?) <> 1")
                                             .constData(),
                                         {QString(orphanAccountPrefix)});
         rows.next();) {
        if (rows.flag(1))
            inventory.removed += rows.integer(0);
        else
            inventory.lastChanges.insert(rows.integer(0), rows.integer(2));
    }
    // Service::beginEpoch() sets the lowest versions to the current time.
    if (Rows rows = transaction.execute(
            QByteArray("SELECT max(coalesce(max(lowest_version), 0), min(created_at) / 1000) FROM " +
                       accounts)
                .constData());
        rows.next())
        inventory.epochStart = rows.integer(0);
    for (Rows rows = transaction.execute("SELECT name, value FROM meta WHERE instr(name, ?) = 1",
                                         {QString(removalMarkerPrefix)});
         rows.next();) {
        const qint64 actorId = rows.text(0).mid(removalMarkerPrefix.size()).toLongLong();
        if (inventory.lastChanges.contains(actorId))
            continue;
        inventory.removed += actorId;
        if (rows.text(1) == "erased"_L1)
            inventory.erased += actorId;
    }
    if (transaction.hasFailed())
        return Error{ErrorKind::StoreUnavailable, u"Cannot read the database."_s};
    return inventory;
}

bool eraseAccounts(const QString &path, const QSet<qint64> &actorIds, const std::stop_token &stopToken)
{
    if (actorIds.isEmpty())
        return true;
    // After a crash while the journal mode was changing, only a writable connection can roll the file back.
    if (QFile::exists(path + "-journal"_L1) && !Database::open(path))
        return false;
    const auto inventory = readAccountInventory(path);
    const std::optional<int> version = schemaVersionOf(path);
    const bool isOld = version && isOldSchema(*version);
    if (!inventory)
        return version && *version < schemaMigrations().front().version && !isOld;
    QSet<qint64> remaining = actorIds - inventory->erased;
    if (isOld) // The file may be from a database that the operator has replaced with a new one.
        remaining &= inventory->present() + inventory->removed;
    if (remaining.isEmpty())
        return true;
    const bool hadWriteAheadLog = usesWriteAheadLog(path);
    const auto opened = Database::open(path);
    if (!opened || (*opened)->beginWrite().has_value())
        return false;
    Database &database = **opened;
    database.setCancelCheck([&stopToken] { return stopToken.stop_requested(); });
    Transaction transaction(database, Transaction::Access::Write);
    deleteAccountRows(transaction, remaining);
    if (transaction.hasFailed() || !commitMarkers(database, remaining, u"pending"_s) ||
        !rewriteDatabaseFiles(path, stopToken) || database.beginWrite().has_value() ||
        !commitMarkers(database, remaining, u"erased"_s))
        return false;
    if (!hadWriteAheadLog) // A snapshot stays a single file, which is also readable on a read-only disk.
        database.run("PRAGMA journal_mode = DELETE");
    return true;
}

} // namespace daybook::server

#include "sync/storage/maintenance/dailysnapshot.h"

#include "sync/core/result.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Moves \p snapshot and its journals to the damagedDatabaseFiles(). Even a damaged file may have the last
/// copy of another account's records.
Result<void> keepAsDamagedFile(const QString &databasePath, const Snapshot &snapshot)
{
    const QFileInfo database(databasePath);
    const QString target = database.dir().filePath(
        u"%1-damaged-%2"_s.arg(database.completeBaseName(), QFileInfo(snapshot.path).fileName()));
    for (const auto suffix : {"-wal"_L1, "-shm"_L1, "-journal"_L1, ""_L1}) {
        if (QFile file(snapshot.path + suffix); file.exists() && !file.rename(target + suffix))
            return Error{ErrorKind::StoreUnavailable,
                         u"cannot move %1: %2"_s.arg(file.fileName(), file.errorString())};
    }
    return {};
}

} // namespace

bool isDailySnapshotDue(const QString &databasePath, Instant now)
{
    return QFileInfo::exists(databasePath) &&
           RotatingFolder(snapshotFolder(databasePath)).isDailyCopyDue(now);
}

Result<void> createDailySnapshot(const DatabaseHandle &database, Instant now)
{
    return isDailySnapshotDue(database.path, now) ? renewDailySnapshot(database, now) : Result<void>();
}

Result<void> renewDailySnapshot(const DatabaseHandle &database, Instant now)
{
    // Open the database first, because a migration takes the lock too.
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    // An empty snapshot would leave the records of the day unprotected. A revision shows a deletion.
    TRY_ASSIGN(const auto row, selectFirst(*connection,
                                           u"SELECT 1 FROM %1 UNION ALL SELECT 1 FROM record_history"_s.arg(
                                               allRecordsSql(database.schema, u"local_id"_s)),
                                           readNumber));
    if (!row)
        return {};
    const auto lock = lockSnapshots(database.path, {});
    if (!lock)
        return lock.error().kind == ErrorKind::StoreBusy ? Result<void>() : lock.error();
    return writeSnapshot(*connection, database.path, now, Snapshot::Reason::Daily);
}

Result<void> eraseFromSnapshots(const DatabaseHandle &database,
                                const std::function<Result<void>(Connection &)> &erase)
{
    // Lock even if the folder is missing, so that the first snapshot cannot start unnoticed. A snapshot that
    // starts later reads the database after the caller has erased the data.
    const auto lock = lockSnapshots(database.path);
    // The lock file cannot be written on a full disk. No snapshot can be written then either.
    if (!lock && lock.error().kind == ErrorKind::StoreBusy)
        return lock.error();
    Result<void> result = removeSnapshotLeftovers(database.path, Instant::max());
    const auto eraseFrom = [&](const Snapshot &snapshot) -> Result<void> {
        TRY_ASSIGN(const auto connection, openDatabaseCopy(snapshot.path, database.schema));
        TRY(erase(*connection));
        TRY(execute(*connection, u"VACUUM"_s));
        return connection->leaveWalMode();
    };
    for (const Snapshot &snapshot : listSnapshots(database.path)) {
        auto erased = eraseFrom(snapshot);
        if (!erased && erased.error().kind == ErrorKind::StoreCorrupt)
            erased = keepAsDamagedFile(database.path, snapshot);
        if (!erased)
            result = erased;
    }
    return result;
}

Result<std::unique_ptr<Connection>> openDatabaseCopy(const QString &path, const Schema &schema)
{
    const auto failIfMissing = [&path](Connection &) -> Result<void> {
        return Error{ErrorKind::StoreUnavailable, u"the file %1 does not exist"_s.arg(path)};
    };
    TRY_ASSIGN(auto connection, Connection::openOrCreate(path, latestSchemaVersion, failIfMissing));
    TRY(checkTables(*connection, u"main"_s, schema));
    // Daybook has no triggers, and those of a foreign file could run forever.
    TRY_ASSIGN(
        const auto triggers,
        selectAll(*connection,
                  u"SELECT printf('DROP TRIGGER \"%w\"', name) FROM sqlite_schema WHERE type = 'trigger'"_s,
                  readText));
    for (const QString &statement : triggers)
        TRY(execute(*connection, statement));
    TRY(migrate(*connection, schema));
    return connection;
}

} // namespace daybook

#include "sync/store/maintenance/snapshots.h"

#include "sync/core/filesync.h"
#include "sync/core/storecode.h"
#include "sync/sql/connection.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/store/collectiontable.h"
#include "sync/store/database.h"
#include "sync/store/migrator.h"

#include <QDir>
#include <QLockFile>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTemporaryFile>

#include <filesystem>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView snapshotLockName("lock");
constexpr std::chrono::minutes snapshotLockTimeout(1);
/// A scratch folder of this age cannot belong to a running backup or restore.
constexpr std::chrono::days maxScratchFolderAge(1);
/// A snapshot must leave this many bytes free, so that it does not make saves fail.
constexpr qint64 reservedDiskSpace = 16 * 1024 * 1024;

Error snapshotFileError(const QString &problem, const QString &path)
{
    return {ErrorKind::StoreUnavailable,
            u"%1 %2; check the permissions and the free space"_s.arg(problem, path)};
}

Result<QDir> createSnapshotFolder(const QString &databasePath)
{
    const QString path = snapshotFolder(databasePath);
    // The folder may exist already.
    QDir().mkdir(path, QFileDevice::ReadOwner | QFileDevice::WriteOwner | QFileDevice::ExeOwner);
    if (!QFileInfo(path).isDir())
        return snapshotFileError(u"cannot create the folder"_s, path);
    return QDir(path);
}

/// Removes the files that killed processes have left, and the scratch folders from before \p scratchExpiry.
/// Requires the lock.
Result<void> removeSnapshotLeftovers(const QString &databasePath, Instant scratchExpiry)
{
    const QDir folder(snapshotFolder(databasePath));
    TRY(RotatingFolder(folder.path()).removePartialFiles());
    for (const QFileInfo &scratch : folder.entryInfoList({u"scratch-*"_s}, QDir::Dirs)) {
        if (fromEpochMilliseconds(scratch.lastModified().toMSecsSinceEpoch()) < scratchExpiry &&
            !QDir(scratch.filePath()).removeRecursively())
            return snapshotFileError(u"cannot remove"_s, scratch.filePath());
    }
    return {};
}

/// Requires the lock.
Result<void> writeSnapshot(Connection &connection, const QString &databasePath, Instant now,
                           Snapshot::Reason reason)
{
    TRY(removeSnapshotLeftovers(databasePath, now - maxScratchFolderAge));
    const QDir folder(snapshotFolder(databasePath));
    const QStorageInfo storage(folder);
    if (storage.bytesTotal() > 0 &&
        storage.bytesAvailable() < QFileInfo(databasePath).size() + reservedDiskSpace)
        return Error{ErrorKind::DiskFull, u"the disk is almost full; free some space"_s};
    return RotatingFolder(folder.path()).add(connection, now, reason, [&](const QString &path) {
        return copyDatabase(connection, path);
    });
}

} // namespace

QString snapshotFolder(const QString &databasePath) { return databasePath + ".snapshots"_L1; }

QList<Snapshot> listSnapshots(const QString &databasePath)
{
    return RotatingFolder(snapshotFolder(databasePath)).copies();
}

Result<bool> isDatabaseMissing(const QString &databasePath)
{
    if (QFileInfo::exists(databasePath) || listSnapshots(databasePath).isEmpty())
        return false;
    // Check again, because another process may just have created the database and its first snapshot.
    TRY_ASSIGN(const bool exists, fileExists(databasePath));
    return !exists;
}

Result<std::unique_ptr<QLockFile>> lockSnapshots(const QString &databasePath, Milliseconds timeout)
{
    TRY_ASSIGN(const QDir folder, createSnapshotFolder(databasePath));
    auto lock = std::make_unique<QLockFile>(folder.filePath(snapshotLockName));
    // QLockFile removes the lock of a crashed process at once. If another process has since received the same
    // process id, the lock appears to be in use, and expires only after this time.
    lock->setStaleLockTime(std::chrono::hours(1));
    if (lock->tryLock(timeout))
        return lock;
    if (lock->error() == QLockFile::LockFailedError)
        return Error{ErrorKind::StoreBusy, u"another process is writing a snapshot; try again in a moment"_s};
    return snapshotFileError(u"cannot write to the folder"_s, folder.path());
}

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

Result<void> createMigrationSnapshot(Connection &connection, const QString &databasePath, Instant now)
{
    TRY_ASSIGN(const int version, connection.userVersion());
    TRY_ASSIGN(const auto lock, lockSnapshots(databasePath, snapshotLockTimeout));
    // Another process may have taken the snapshot and migrated the database in the meantime.
    TRY_ASSIGN(const int currentVersion, connection.userVersion());
    const Snapshot last = listSnapshots(databasePath).value(0);
    if (currentVersion != version || (last.reason == Snapshot::Reason::Migration &&
                                      last.createdAt == std::chrono::floor<std::chrono::seconds>(now)))
        return {};
    return writeSnapshot(connection, databasePath, now, Snapshot::Reason::Migration);
}

Result<void> eraseFromSnapshots(const DatabaseHandle &database,
                                const std::function<Result<void>(Connection &)> &erase)
{
    // Lock even if the folder is missing, so that the first snapshot cannot start unnoticed. A snapshot that
    // starts later reads the database after the caller has erased the data.
    const auto lock = lockSnapshots(database.path, snapshotLockTimeout);
    // The lock file cannot be written on a full disk. No snapshot can be written then either.
    if (!lock && lock.error().kind == ErrorKind::StoreBusy)
        return lock.error();
    Result<void> result = removeSnapshotLeftovers(database.path, Instant::max());
    const auto eraseFrom = [&](const Snapshot &snapshot) -> Result<void> {
        TRY_ASSIGN(const auto connection, openDatabaseCopy(snapshot.path, database.schema));
        TRY(erase(*connection));
        TRY(execute(*connection, u"VACUUM"_s));
        // Leaving WAL mode removes the WAL, and fails while another process has the snapshot open.
        TRY(selectOne(*connection, u"PRAGMA journal_mode = DELETE"_s, readText));
        return {};
    };
    for (const Snapshot &snapshot : listSnapshots(database.path)) {
        auto erased = eraseFrom(snapshot);
        // A readable snapshot may have the last copy of another account's records.
        if (!erased &&
            (erased.error().kind == ErrorKind::StoreCorrupt || erased.error().code == storecode::tooOld))
            erased = removeSnapshot(snapshot);
        if (!erased)
            result = erased;
    }
    return result;
}

Result<std::unique_ptr<QTemporaryDir>> createScratchFolder(const QString &databasePath)
{
    TRY_ASSIGN(const QDir folder, createSnapshotFolder(databasePath));
    auto scratch = std::make_unique<QTemporaryDir>(folder.filePath(u"scratch-XXXXXX"_s));
    if (!scratch->isValid())
        return snapshotFileError(u"cannot write to the folder"_s, folder.path());
    return scratch;
}

Result<std::unique_ptr<Connection>> openDatabaseCopy(const QString &path, const Schema &schema)
{
    const auto failIfMissing = [&path](Connection &) -> Result<void> {
        return Error{ErrorKind::StoreUnavailable, u"the file %1 does not exist"_s.arg(path)};
    };
    TRY_ASSIGN(auto connection, Connection::openOrCreate(path, latestSchemaVersion, failIfMissing));
    TRY(migrate(*connection, schema));
    return connection;
}

Result<void> copyDatabase(Connection &connection, const QString &path)
{
    // VACUUM INTO accepts an empty file and keeps its permissions. It flushes the file if the source has
    // `synchronous = FULL`.
    return writeDatabaseFile(
        path, [&](const QString &file) { return execute(connection, u"VACUUM INTO ?"_s, file); });
}

Result<void> writeDatabaseFile(const QString &path, const std::function<Result<void>(const QString &)> &write)
{
    QTemporaryFile file(QFileInfo(path).absoluteFilePath() + ".part-XXXXXX"_L1);
    if (!file.open())
        return snapshotFileError(u"cannot create"_s, path);
    const QString temporaryPath = file.fileName();
    file.close();
    const auto copied = write(temporaryPath);
    QFile::remove(temporaryPath + "-journal"_L1); // An I/O error leaves the journal behind.
    TRY(copied);
    std::error_code error; // QFile::rename() cannot replace a file.
    std::filesystem::rename(QFileInfo(temporaryPath).filesystemFilePath(),
                            QFileInfo(path).filesystemFilePath(), error);
    if (error || !syncFolder(QFileInfo(path).absolutePath()))
        return snapshotFileError(u"cannot create"_s, path);
    return {};
}

} // namespace daybook

#include "sync/storage/snapshots/snapshotfolder.h"

#include "sync/internal/filesystem.h"
#include "sync/storage/snapshots/snapshotfolder_p.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QDir>
#include <QLockFile>
#include <QScopeGuard>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTemporaryFile>

#include <filesystem>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView snapshotLockName("lock");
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

Result<void> createMigrationSnapshot(Connection &connection, const QString &databasePath, Instant now)
{
    TRY_ASSIGN(const int version, connection.userVersion());
    TRY_ASSIGN(const auto lock, lockSnapshots(databasePath));
    // Another process may have taken the snapshot and migrated the database in the meantime.
    TRY_ASSIGN(const int currentVersion, connection.userVersion());
    const Snapshot last = listSnapshots(databasePath).value(0);
    if (currentVersion != version || (last.reason == Snapshot::Reason::Migration &&
                                      last.createdAt == std::chrono::floor<std::chrono::seconds>(now)))
        return {};
    return writeSnapshot(connection, databasePath, now, Snapshot::Reason::Migration);
}

Result<std::unique_ptr<QTemporaryDir>> createScratchFolder(const QString &databasePath)
{
    TRY_ASSIGN(const QDir folder, createSnapshotFolder(databasePath));
    auto scratch = std::make_unique<QTemporaryDir>(folder.filePath(u"scratch-XXXXXX"_s));
    if (!scratch->isValid())
        return snapshotFileError(u"cannot write to the folder"_s, folder.path());
    return scratch;
}

Result<void> copyDatabase(Connection &connection, const QString &path)
{
    // VACUUM INTO accepts an empty file and keeps its permissions. It flushes the file if the source has
    // `synchronous = FULL`.
    return writeDatabaseFile(path, [&](const QString &file) { return connection.vacuumInto(file); });
}

Result<void> writeDatabaseFile(const QString &path, const std::function<Result<void>(const QString &)> &write)
{
    QString temporaryPath;
    { // Windows cannot rename an open file, and QTemporaryFile::close() keeps the file open.
        QTemporaryFile file(QFileInfo(path).absoluteFilePath() + ".part-XXXXXX"_L1);
        // On Unix, the file is already private.
        if (!file.open() || (isWindows && !restrictToOwner(file)))
            return snapshotFileError(u"cannot create"_s, path);
        temporaryPath = file.fileName();
        file.setAutoRemove(false);
    }
    const QScopeGuard cleanup([&] { QFile::remove(temporaryPath); });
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

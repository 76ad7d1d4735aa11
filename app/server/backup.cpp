#include "app/server/backup.h"

#include "app/server/carryover.h"
#include "app/server/maintenance/integritycheck.h"
#include "app/server/maintenance/managedcopies.h"
#include "app/server/maintenance/sqlitefiles.h"
#include "app/server/storage/erasure.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/upgrade/oldtables.h"

#include <QDateTime>
#include <QDir>
#include <QTemporaryDir>

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr auto ownerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
constexpr QLatin1StringView stagedDatabaseName("server.sqlite");

Error backupError(const QString &detail) { return {ErrorKind::StoreUnavailable, detail}; }

/// Returns the error in errno. \p action is a verb such as "write".
Error systemError(const char *action, const QString &path)
{
    const QString reason = qt_error_string(errno);
    return backupError(u"Cannot %1 %2: %3."_s.arg(QLatin1StringView(action), path, reason));
}

Error canceledError() { return backupError(u"Interrupted. Nothing was changed."_s); }

/// Returns the first file of the database \p path that exists, or an empty string.
QString firstExistingFile(const QString &path)
{
    for (const QString &file : databaseFiles(path))
        if (QFile::exists(file))
            return file;
    return {};
}

/// Flushes the file or folder \p path to the disk.
Result<void> flushToDisk(const QString &path)
{
    const int descriptor = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC);
    // Some network file systems cannot flush a folder, and report EINVAL.
    const bool isFlushed = descriptor >= 0 && (::fsync(descriptor) == 0 || errno == EINVAL);
    const Result<void> result = isFlushed ? Result<void>() : systemError("write", path);
    if (descriptor >= 0)
        ::close(descriptor);
    return result;
}

/// Fails if \p newPath exists.
Result<void> renameFile(const QString &path, const QString &newPath)
{
    QFile file(path);
    if (file.rename(newPath))
        return {};
    return backupError(u"Cannot rename %1 to %2: %3."_s.arg(path, newPath, file.errorString()));
}

Result<void> checkStagingFolder(const QTemporaryDir &folder, const QString &target)
{
    if (folder.isValid())
        return {};
    return backupError(
        u"Cannot write to the folder %1: %2."_s.arg(QFileInfo(target).path(), folder.errorString()));
}

/// Fails unless \p path is an undamaged server database with the current schema or an older one.
Result<void> checkStructure(const QString &path, const CancelCheck &isCanceled = {})
{
    if (QFileInfo(path).size() == 0)
        return backupError(u"The file is empty."_s);
    TRY_ASSIGN(const auto database, openReadOnly(path, RequiredSchema::CurrentOrOlder));
    database->setCancelCheck(isCanceled);
    // SQLite pads an incomplete last page with zeros, which integrity_check does not always detect.
    const auto pageSize = database->query("PRAGMA page_size", {});
    if (!pageSize->next() || QFileInfo(path).size() % pageSize->integer(0) != 0)
        return backupError(u"The file is truncated."_s);
    const auto check = database->query("PRAGMA integrity_check(1)", {});
    if (!check->next() || check->text(0) != "ok"_L1)
        return backupError(u"The database is damaged."_s);
    return {};
}

Result<void> writeSnapshot(const QString &databasePath, const QString &path, const CancelCheck &isCanceled)
{
    TRY_ASSIGN(const auto database, openReadOnly(databasePath, RequiredSchema::CurrentOrOlder));
    database->setCancelCheck(isCanceled);
    if (database->query("VACUUM INTO ?", std::array{SqlValue(path)})->failure())
        return backupError(u"Check the free disk space, and run \"daybook-server check\"."_s);
    QFile::setPermissions(path, ownerOnly); // File systems such as FAT have no permissions.
    return checkStructure(path, isCanceled);
}

/// Copies the database \p path to \p copyPath without opening it in SQLite, which could modify it.
Result<void> copyDatabase(const QString &path, const QString &copyPath)
{
    // A database that was not closed cleanly has committed transactions in its write-ahead log.
    for (const QLatin1StringView suffix : {""_L1, "-wal"_L1}) {
        QFile file(path + suffix);
        if (!suffix.isEmpty() && !file.exists())
            continue;
        // Unlike copy(), open() reports why a file is unreadable.
        if (!file.open(QIODevice::ReadOnly) || !file.copy(copyPath + suffix))
            return backupError(u"Cannot copy %1: %2."_s.arg(file.fileName(), file.errorString()));
        QFile::setPermissions(copyPath + suffix, ownerOnly);
    }
    return {};
}

/// Erases the accounts \p removed from the restored database \p path. Returns how many of them it had.
Result<qsizetype> eraseRestoredAccounts(const QString &path, const QSet<qint64> &removed)
{
    if (removed.isEmpty())
        return qsizetype(0);
    TRY_ASSIGN(const AccountInventory inventory, readAccountInventory(path));
    if (!eraseAccounts(path, removed))
        return backupError(
            u"Cannot erase the accounts that were deleted after the backup. Check the free disk "
            "space, and run the command again."_s);
    return (inventory.present() & removed).size();
}

/// Applies the deletions and changes that must outlast a restore to \p restoredPath, a copy of the backup.
/// \p replacedPath is a copy of the database in \p options, and may be missing or damaged.
Result<RestoreReport> keepLaterChanges(const ServiceOptions &options, const QString &replacedPath,
                                       const QString &restoredPath)
{
    QSet<qint64> removed =
        ManagedCopies(options.databaseLocation, options.snapshotFolder).accountsRemovedFromSnapshots();
    const auto replaced = readAccountInventory(replacedPath);
    if (replaced)
        removed = (removed - replaced->present()) + replaced->removed;
    RestoreReport report;
    TRY_ASSIGN(report.erasedAccountCount, eraseRestoredAccounts(restoredPath, removed));
    // A server that has lost its database starts with an empty one.
    if (!replaced || (replaced->lastChanges.isEmpty() && replaced->removed.isEmpty()))
        return report;
    const auto changes = upgradeOldDatabase(replacedPath) && openAndMigrate(replacedPath)
                             ? carryOverChanges(replacedPath, restoredPath, options.schema)
                             : backupError(u"Cannot upgrade the current database."_s);
    if (changes)
        report.laterChanges = *changes;
    else if (checkStructure(replacedPath))
        return backupError(changes.error().detail + " Check the free disk space."_L1);
    return report;
}

/// Makes a copy of the backup \p source in \p staging, and prepares it to replace the database in \p options.
Result<RestoreReport> prepareForServing(const ServiceOptions &options, const QString &source,
                                        const QTemporaryDir &staging, const Clock &clock,
                                        const CancelCheck &isCanceled)
{
    ServiceOptions restored = options;
    restored.databaseLocation = staging.filePath(stagedDatabaseName);
    restored.snapshotFolder.clear();
    TRY(copyDatabase(source, restored.databaseLocation));
    TRY(checkStructure(restored.databaseLocation, isCanceled));
    TRY(upgradeOldDatabase(restored.databaseLocation));
    if (const auto upgraded = openAndMigrate(restored.databaseLocation); !upgraded)
        return upgraded.error();

    // SQLite cannot open the locked database, and must not modify a damaged one.
    const QString databasePath = resolvedPath(options.databaseLocation);
    const QString replacedPath = staging.filePath(u"replaced.sqlite"_s);
    if (const auto copied =
            QFile::exists(databasePath) ? copyDatabase(databasePath, replacedPath) : Result<void>();
        !copied)
        return backupError(copied.error().detail +
                           " Check the free disk space. If the file is unreadable, move it away."_L1);
    if (isCanceled())
        return canceledError();
    TRY_ASSIGN(RestoreReport report, keepLaterChanges(options, replacedPath, restored.databaseLocation));

    TRY_ASSIGN(auto service, Service::open(restored, clock));
    TRY_ASSIGN(report.access, service->recordRestore());
    TRY_ASSIGN(report.warnings, service->checkIntegrity());
    service.reset(); // Closing the last connection moves the write-ahead log into the database file.
    if (QFileInfo(restored.databaseLocation + "-wal"_L1).size() > 0)
        return backupError(u"Cannot write the database. Check the free disk space."_s);
    return report;
}

/// Gives \p path the owner of the database or of its folder, so that the service can open a database that
/// root has restored.
Result<void> inheritOwner(const QString &path, const QString &databasePath)
{
    const QFileInfo database(databasePath);
    const QFileInfo model = database.exists() ? database : QFileInfo(database.path());
    if (::geteuid() == 0 &&
        ::chown(QFile::encodeName(path).constData(), model.ownerId(), model.groupId()) != 0)
        return systemError("change the owner of", path);
    return {};
}

QString unusedReplacedPath(const QString &databasePath, const Clock &clock)
{
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(clock.now()));
    const QString base = databasePath + ".replaced-"_L1 + now.toString(u"yyyyMMdd-HHmmss");
    QString path = base;
    for (int number = 2; !firstExistingFile(path).isEmpty(); ++number)
        path = base + u'-' + QString::number(number);
    return path;
}

/// Performs all \p renames, which are pairs of old and new paths. Reverts them if one fails.
Result<void> renameAll(const QList<std::pair<QString, QString>> &renames)
{
    for (qsizetype i = 0; i < renames.size(); ++i) {
        const Result<void> result = renameFile(renames[i].first, renames[i].second);
        if (result)
            continue;
        while (--i >= 0)
            TRY(renameFile(renames[i].second, renames[i].first));
        return result;
    }
    return {};
}

} // namespace

Result<BackupReport> backUpDatabase(const ServiceOptions &options, const QString &path,
                                    const CancelCheck &isCanceled)
{
    if (isPostgres(options.databaseLocation))
        return backupError(
            u"This command supports only SQLite. To back up PostgreSQL, run \"pg_dump --format custom "
            "DATABASE > FILE\". See \"Back up PostgreSQL\" in the scaling guide."_s);
    const QString databasePath = resolvedPath(options.databaseLocation);
    const QString target = resolvedPath(path);
    if (databaseFiles(databasePath).contains(target))
        return backupError(u"%1 is part of the database itself. Choose another file name."_s.arg(path));
    if (const QString existing = firstExistingFile(target); !existing.isEmpty())
        return backupError(u"%1 already exists. Choose another file name."_s.arg(existing));

    const QTemporaryDir staging(target + ".partial-XXXXXX"_L1);
    TRY(checkStagingFolder(staging, target));
    const QString snapshot = staging.filePath(stagedDatabaseName);
    const Result<void> written = writeSnapshot(databasePath, snapshot, isCanceled);
    if (isCanceled())
        return canceledError();
    if (!written)
        return backupError(u"Cannot back up %1. %2"_s.arg(databasePath, written.error().detail));
    BackupReport report;
    // The consistency rules apply only to the current schema.
    if (openReadOnly(snapshot, RequiredSchema::Current)) {
        const auto violations = checkIntegrity(snapshot, options.schema, isCanceled);
        if (!violations)
            return isCanceled() ? canceledError() : violations.error();
        report.violations = *violations;
    }
    TRY(flushToDisk(snapshot));
    if (isCanceled())
        return canceledError();
    TRY(renameFile(snapshot, target));
    TRY(flushToDisk(QFileInfo(target).path()));
    return report;
}

Result<RestoreReport> restoreDatabase(const ServiceOptions &options, const QString &path, const Clock &clock,
                                      const CancelCheck &isCanceled)
{
    if (isPostgres(options.databaseLocation))
        return backupError(
            u"This command supports only SQLite. To restore PostgreSQL, load a pg_dump file into a new "
            "database with pg_restore, stop the server, and rename the databases. See \"Restore "
            "PostgreSQL\" in the scaling guide."_s);
    const QString databasePath = resolvedPath(options.databaseLocation);
    const QString source = resolvedPath(path);
    if (!QFileInfo(source).isFile())
        return backupError(u"%1 is not a file, or is not accessible. Check the path."_s.arg(path));
    if (databaseFiles(databasePath).contains(source))
        return backupError(u"%1 is part of the database itself. Name a backup file."_s.arg(path));
    TRY_ASSIGN(auto currentFiles, lockDatabaseFiles(databasePath));

    const QString folder = QFileInfo(databasePath).path();
    if (!QFile::exists(folder) && QDir().mkpath(folder))
        QFile::setPermissions(folder, ownerOnly | QFileDevice::ExeOwner);
    const QTemporaryDir staging(databasePath + ".partial-XXXXXX"_L1);
    TRY(checkStagingFolder(staging, databasePath));
    auto report = prepareForServing(options, source, staging, clock, isCanceled);
    if (isCanceled())
        return canceledError();
    if (!report)
        return backupError(u"Cannot restore %1. %2 Nothing was changed."_s.arg(path, report.error().detail));
    const QString restoredPath = staging.filePath(stagedDatabaseName);
    TRY(inheritOwner(restoredPath, databasePath));
    TRY(flushToDisk(restoredPath));

    // The write-ahead log moves with its database. SQLite would otherwise apply it to the restored file.
    const QString replacedPath = unusedReplacedPath(databasePath, clock);
    QList<std::pair<QString, QString>> renames;
    for (const QFile &file : currentFiles)
        renames.emplaceBack(file.fileName(), replacedPath + file.fileName().mid(databasePath.size()));
    renames.emplaceBack(restoredPath, databasePath);
    TRY(renameAll(renames));
    TRY(flushToDisk(folder));
    currentFiles.clear(); // The locks would block SQLite.
    if (QFile::exists(replacedPath))
        report->replacedPath = replacedPath;
    const ManagedCopies copies(options.databaseLocation, options.snapshotFolder);
    if (const Result<void> erased = copies.eraseRemovedAccounts(); !erased)
        report->warnings += erased.error().detail;
    return report;
}

Result<RestoreReport> recordExternalRestore(Service &service, const ServiceOptions &options)
{
    const ManagedCopies copies(options.databaseLocation, options.snapshotFolder);
    const auto erasedCount =
        eraseRestoredAccounts(options.databaseLocation, copies.accountsRemovedFromSnapshots());
    RestoreReport report;
    TRY_ASSIGN(report.access, service.recordRestore()); // A failed erasure must not prevent the revocation.
    TRY_ASSIGN(report.erasedAccountCount, erasedCount);
    return report;
}

} // namespace daybook::server

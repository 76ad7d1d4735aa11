#include "app/server/backup.h"

#include "app/server/auth/accountservice.h"
#include "app/server/maintenance/integritycheck.h"
#include "app/server/maintenance/sqlitefiles.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/trackers/readingrequest.h"
#include "models/entry/entry.h"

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

Error backupError(const QString &detail) { return {ErrorKind::StoreUnavailable, detail}; }

/// Returns the error in errno. \p action is a verb such as "write".
Error systemError(const char *action, const QString &path)
{
    const QString reason = qt_error_string(errno);
    return backupError(u"Cannot %1 %2: %3."_s.arg(QLatin1StringView(action), path, reason));
}

Error canceledError() { return backupError(u"Interrupted. Nothing was changed."_s); }

/// Returns the absolute form of \p path without symbolic links. The file does not have to exist.
QString resolvedPath(const QString &path)
{
    const QFileInfo file(path);
    if (file.exists())
        return file.canonicalFilePath();
    const QFileInfo target(file.isSymLink() ? file.symLinkTarget() : file.absoluteFilePath());
    const QDir folder = target.dir();
    if (!folder.exists())
        return QDir::cleanPath(target.filePath());
    return QDir::cleanPath(QDir(folder.canonicalPath()).filePath(target.fileName()));
}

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

/// Upgrades the database in \p options, begins a new epoch and revokes all sessions. Returns the messages of
/// checkIntegrity().
Result<QStringList> prepareForServing(const ServiceOptions &options, const Clock &clock)
{
    TRY(checkStructure(options.databaseLocation));
    TRY_ASSIGN(auto service, Service::open(options, clock));
    TRY_ASSIGN(const QStringList violations, service->checkIntegrity());
    TRY(service->beginEpoch());
    TRY(service->accounts().revokeRestoredCredentials());
    service.reset(); // Closing the last connection moves the write-ahead log into the database file.
    if (QFileInfo(options.databaseLocation + "-wal"_L1).size() > 0)
        return backupError(u"Cannot write the database. Check the free disk space."_s);
    return violations;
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

/// Describes the changes in the database \p replacedPath that \p restoredPath lacks.
QStringList describeDiscardedChanges(const QString &replacedPath, const QString &restoredPath)
{
    const QStringList unknown(u"The previous database is missing or unreadable, so the discarded changes are "
                              "unknown. Sensor readings since the backup may be lost."_s);
    const auto database = openReadOnly(replacedPath, RequiredSchema::CurrentOrOlder);
    if (!database ||
        (*database)->query("ATTACH ? AS restored", std::array{SqlValue(restoredPath)})->failure())
        return unknown;
    // The backup includes all changes up to the last common checkpoint. Only the operation IDs of sensors and
    // phones contain "#", apart from the 16 bytes of a packed UUID.
    const auto rows = (*database)->query(
        "WITH pairs AS MATERIALIZED (SELECT a.username, a.actor_id, b.actor_id AS restored_id,"
        "  (SELECT coalesce(max(change_number), 0) FROM main.history h JOIN restored.history g"
        "   USING (change_number, tag) WHERE h.actor_id = a.actor_id AND g.actor_id = b.actor_id) AS common"
        "  FROM main.accounts a LEFT JOIN restored.accounts b USING (account_id))"
        " SELECT username, restored_id IS NULL, count(record_id), sum(collection = ? AND NOT deleted"
        "  AND length(last_operation_id) <> 16 AND instr(last_operation_id, CAST('#' AS BLOB)))"
        " FROM pairs p LEFT JOIN main.records r ON r.actor_id = p.actor_id AND change_number > common"
        "  AND collection <> ? AND NOT EXISTS (SELECT 1 FROM restored.records s WHERE s.actor_id = "
        "restored_id"
        "   AND s.record_id = r.record_id AND s.deleted = r.deleted AND s.fields = r.fields)"
        " GROUP BY p.actor_id HAVING count(record_id) > 0 OR restored_id IS NULL ORDER BY username",
        std::array{SqlValue(entryCollection().name), SqlValue(bindingCollection().name)});
    QStringList lines;
    while (rows->next()) {
        lines += u"  %1: %2, including %3 from sensors or phones"_s.arg(
            rows->text(0), QString::number(rows->integer(2)), QString::number(rows->integer(3)));
        if (rows->integer(1) != 0)
            lines.last() += u" (the account is not in the backup)"_s;
    }
    QStringList returned;
    const auto deleted = (*database)->query(
        "SELECT username FROM restored.accounts WHERE password_hash <> '' AND account_id NOT IN"
        " (SELECT account_id FROM main.accounts WHERE password_hash <> '') ORDER BY username",
        {});
    while (deleted->next())
        returned +=
            u"The account %1 exists again. If it was deleted on purpose, remove it."_s.arg(deleted->text(0));
    if (rows->failure() || deleted->failure())
        return unknown;
    if (lines.isEmpty())
        return returned << u"No changes to records were discarded."_s;
    return returned
           << u"Discarded changes to records, by account:"_s << lines
           << u"Devices upload the changes that they have again. Readings from sensors or phones that no "
              "device has downloaded may now exist only in the replaced database. To undo the restore, "
              "run \"restore\" with that file."_s;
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
    const QString snapshot = staging.filePath(u"server.sqlite"_s);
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

Result<BackupReport> restoreDatabase(const ServiceOptions &options, const QString &path, const Clock &clock,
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
    ServiceOptions copy = options;
    copy.databaseLocation = staging.filePath(u"server.sqlite"_s);
    TRY(copyDatabase(source, copy.databaseLocation));
    const auto violations = isCanceled() ? canceledError() : prepareForServing(copy, clock);
    if (isCanceled())
        return canceledError();
    if (!violations)
        return backupError(
            u"Cannot restore %1. %2 Nothing was changed."_s.arg(path, violations.error().detail));
    TRY(inheritOwner(copy.databaseLocation, databasePath));
    TRY(flushToDisk(copy.databaseLocation));

    // The write-ahead log moves with its database. SQLite would otherwise apply it to the restored file.
    const QString replacedPath = unusedReplacedPath(databasePath, clock);
    QList<std::pair<QString, QString>> renames;
    for (const QFile &file : currentFiles)
        renames.emplaceBack(file.fileName(), replacedPath + file.fileName().mid(databasePath.size()));
    renames.emplaceBack(copy.databaseLocation, databasePath);
    TRY(renameAll(renames));
    TRY(flushToDisk(folder));
    currentFiles.clear(); // The locks would block SQLite.
    const QString keptPath = QFile::exists(replacedPath) ? replacedPath : QString();
    return BackupReport{*violations, keptPath, describeDiscardedChanges(replacedPath, databasePath)};
}

} // namespace daybook::server

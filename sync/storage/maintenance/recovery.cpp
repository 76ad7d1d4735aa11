#include "sync/storage/maintenance/recovery.h"

#include "sync/core/result.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/locks/databaselock.h"
#include "sync/storage/integrity/btreescanner.h"
#include "sync/storage/integrity/queuerepair.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/lostrecords_p.h"
#include "sync/storage/schema/collectionlayout.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/snapshots/recordinventory.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/localownership.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>
#include <QTemporaryDir>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <tuple>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Offset of the "version-valid-for" number in the SQLite file header.
constexpr qsizetype versionValidForOffset = 92;

/// Creates an empty database with owner-only permissions.
Result<std::unique_ptr<Connection>> createEmptyDatabase(const QString &path)
{
    if (!QFile(path).open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        return Error{ErrorKind::StoreReadOnly, u"cannot create %1"_s.arg(path)};
    return Connection::create(path);
}

/// Returns true if \p error is caused by the damaged source, so that recovery can continue.
bool canContinueAfter(const Error &error)
{
    return error.kind != ErrorKind::DiskFull && error.kind != ErrorKind::StoreBusy &&
           error.kind != ErrorKind::StoreReadOnly && error.kind != ErrorKind::StoreTooNew &&
           error.kind != ErrorKind::Canceled && error.code != storecode::ioError &&
           error.code != storecode::tooOld;
}

/// Returns \p result, or success if its error is caused by the damaged source.
Result<void> ignoreDamage(const Result<void> &result)
{
    return result || canContinueAfter(result.error()) ? Result<void>() : result;
}

/// The number of lost rows; empty if no intact index is left to count them.
using LostRowCount = std::optional<qint64>;

/// A table of the new database.
struct RecoveryTable
{
    QString name;
    QStringList columns;
    QList<QMetaType> types;
    bool hasRowIds = false;
    bool holdsRecords = false;
    bool isComplete = false;         ///< true if all rows of the damaged file have been copied
    QSet<QByteArray> memberIds = {}; ///< the records that are known to belong to this collection

    /// Returns true if \p row has the types of this table. A row lacks the columns that were added after it
    /// was written.
    bool fits(const QVariantList &row) const
    {
        return hasRowIds && row.size() <= types.size() &&
               std::equal(row.begin(), row.end(), types.begin(), [](const QVariant &value, QMetaType type) {
                   // SQLite stores a whole number in a REAL column as an integer.
                   return value.isNull() || value.metaType() == type ||
                          (type.id() == QMetaType::Double && value.typeId() == QMetaType::LongLong);
               });
    }
};

/// Returns the type of the values that BTreeScanner reads from a column of \p sqlType.
QMetaType valueTypeOf(const QString &sqlType)
{
    if (sqlType == "INTEGER"_L1)
        return QMetaType::fromType<qint64>();
    if (sqlType == "REAL"_L1)
        return QMetaType::fromType<double>();
    return sqlType == "TEXT"_L1 ? QMetaType::fromType<QString>() : QMetaType::fromType<QByteArray>();
}

/// Returns the tables of the new database. Omits `collections`, which already describes these tables.
Result<QList<RecoveryTable>> listTables(Connection &connection, const Schema &schema)
{
    const auto readTable = [&](const Statement &row) -> Result<RecoveryTable> {
        RecoveryTable table{row.text(0), {}, {}, !row.flag(1), schema.find(row.text(0)) != nullptr};
        const auto readColumn = [&table](const Statement &column) -> Result<QString> {
            table.types += valueTypeOf(column.text(1));
            return u"\"%1\""_s.arg(column.text(0));
        };
        TRY_ASSIGN(table.columns,
                   selectAll(connection, u"SELECT name, type FROM pragma_table_info(?, 'main')"_s, readColumn,
                             table.name));
        return table;
    };
    return selectAll(connection,
                     u"SELECT name, wr FROM pragma_table_list WHERE schema = 'main' AND strict "
                     "AND name <> 'collections' ORDER BY ncol, name"_s,
                     readTable);
}

/// Fills RecoveryTable::memberIds from the readable parts of the table, its index and the queue.
///
/// Must run outside a transaction, because SQLite rejects all further writes after it has detected damage.
void collectMemberIds(Connection &connection, RecoveryTable &table)
{
    for (const QString &sql :
         {u"SELECT local_id FROM main.\"%1\""_s, u"SELECT local_id FROM damaged.\"%1\""_s,
          u"SELECT local_entity_id FROM main.offline_operations WHERE collection = '%1'"_s}) {
        Statement row(connection, sql.arg(table.name));
        for (auto hasRow = row.next(); hasRow && *hasRow; hasRow = row.next())
            table.memberIds.insert(row.bytes(0));
    }
}

/// Copies rows from all leaf pages of the file into the incomplete \p tables, bypassing the damaged b-trees.
///
/// A page does not name its table, so rows are assigned by the types of their columns. If several collections
/// fit and none is known to have the id, the incomplete collection with the fewest columns gets the row.
Result<void> scavengeRows(Connection &connection, const QList<RecoveryTable> &tables, BTreeScanner &scanner,
                          const Progress &progress)
{
    if (std::ranges::all_of(tables, &RecoveryTable::isComplete))
        return {};
    constexpr int localIdColumn = 2;
    return runInTransaction(connection, [&](Transaction &) {
        Result<void> written;
        const auto scanned = scanner.scan([&](qint64 rowId, QVariantList row) {
            QList<const RecoveryTable *> candidates;
            for (const RecoveryTable &table : tables)
                if (table.fits(row))
                    candidates += &table;
            if (candidates.size() > 1) {
                const auto owner = std::ranges::find_if(candidates, [&](const RecoveryTable *table) {
                    return table->memberIds.contains(row.value(localIdColumn).toByteArray());
                });
                if (owner != candidates.end())
                    candidates = {*owner};
            }
            candidates.removeIf([](const RecoveryTable *table) { return table->isComplete; });
            if (written)
                written = progress.check();
            if (!written || row.isEmpty() || candidates.isEmpty())
                return;
            if (row.first().isNull())
                row.first() = rowId;
            const RecoveryTable &table = *candidates.first();
            written = ignoreDamage(execute(connection,
                                           u"INSERT OR IGNORE INTO main.\"%1\" (%2) VALUES (?%3)"_s.arg(
                                               table.name, table.columns.first(row.size()).join(u','),
                                               u", ?"_s.repeated(row.size() - 1)),
                                           row));
        });
        return scanned ? written : scanned;
    });
}

/// Copies \p table through SQL, which fails as a whole at the first damaged page.
Result<void> copyTable(Connection &connection, RecoveryTable &table, bool isSchemaIntact)
{
    // The column names of a rebuilt schema may not match the rows, so those rows are copied by position.
    QString target;
    QString source = u"*"_s;
    if (isSchemaIntact) { // Columns that a later schema version has added or renamed keep their defaults.
        QStringList columns = table.columns;
        if (const auto stored =
                selectAll(connection, uR"(SELECT '"' || name || '"' FROM pragma_table_info(?, 'damaged'))"_s,
                          readText, table.name);
            stored && !stored->isEmpty())
            columns.removeIf([&](const QString &column) { return !stored->contains(column); });
        target = u'(' + columns.join(u',') + u')';
        source = u"d."_s + columns.join(", d."_L1);
    }
    const auto copied = execute(
        connection, u"INSERT OR %1 INTO main.\"%2\" %3 SELECT %4 FROM damaged.\"%2\" d NOT INDEXED"_s.arg(
                        table.name == "meta"_L1 ? "REPLACE"_L1 : "IGNORE"_L1, table.name, target, source));
    table.isComplete = copied && isSchemaIntact;
    return ignoreDamage(copied);
}

/// Compares the number of rows in \p table with that in an index of the damaged file.
LostRowCount countLostRows(Connection &connection, const RecoveryTable &table, bool isSchemaIntact)
{
    if (table.isComplete)
        return 0;
    const auto index =
        selectFirst(connection, u"SELECT name FROM pragma_index_list(?, 'main') WHERE partial = 0"_s,
                    readText, table.name);
    if (!index || !*index)
        return {};
    const auto lost = selectOne(connection,
                                u"SELECT (SELECT count(*) FROM damaged.\"%1\" INDEXED BY \"%2\") - "
                                "(SELECT count(*) FROM main.\"%1\")"_s.arg(table.name, **index),
                                readNumber);
    // With a rebuilt schema, the index may be empty, so a difference of zero proves nothing.
    const bool isCountReliable = lost && (isSchemaIntact || *lost > 0);
    return isCountReliable ? LostRowCount(std::max<qint64>(0, *lost)) : LostRowCount();
}

/// The attempts have no row ids and cannot be scavenged, so they are copied per queued record.
Result<void> copyAttemptsSeparately(Connection &connection)
{
    const auto readKey = [](const Statement &row) -> Result<QVariantList> {
        return toColumns(row.number(0), row.bytes(1));
    };
    TRY_ASSIGN(const auto keys, selectAll(connection,
                                          u"SELECT account_id, local_entity_id FROM main.offline_operations "
                                          "WHERE attempt_count > 0"_s,
                                          readKey));
    for (const QVariantList &key : keys)
        TRY(ignoreDamage(
            execute(connection,
                    u"INSERT OR IGNORE INTO main.operation_attempts SELECT * "
                    "FROM damaged.operation_attempts WHERE account_id = ? AND local_entity_id = ?"_s,
                    key)));
    return {};
}

/// Copies all readable rows and returns the number of lost records.
Result<LostRowCount> copyRows(Connection &connection, const Schema &schema, BTreeScanner &scanner,
                              bool isSchemaIntact, const Progress &progress)
{
    TRY_ASSIGN(const auto tables, listTables(connection, schema));
    QList<RecoveryTable> recordTables;
    QList<RecoveryTable> otherTables;
    for (RecoveryTable table : tables) {
        TRY(progress.check());
        TRY(copyTable(connection, table, isSchemaIntact));
        (table.holdsRecords ? recordTables : otherTables) += table;
    }
    // Scavenge the operations first, because they identify the collection of a record.
    TRY(scavengeRows(connection, otherTables, scanner, progress));
    if (recordTables.size() > 1)
        for (RecoveryTable &table : recordTables)
            collectMemberIds(connection, table);
    TRY(scavengeRows(connection, recordTables, scanner, progress));
    for (const RecoveryTable &table : std::as_const(otherTables))
        if (table.name == "operation_attempts"_L1 && !table.isComplete)
            TRY(copyAttemptsSeparately(connection));
    // Rebuild lost accounts from the unique index. The next sign-in restores their names.
    TRY(ignoreDamage(execute(
        connection, u"INSERT OR IGNORE INTO main.accounts "
                    "(account_id, server_origin, server_account_id, username, display_name, signed_in) "
                    "SELECT account_id, server_origin, server_account_id, server_account_id, '', 0 "
                    "FROM damaged.accounts INDEXED BY sqlite_autoindex_accounts_1"_s)));
    TRY(execute(connection, u"UPDATE main.accounts SET change_cursor = ''"_s));

    LostRowCount total = 0;
    for (const RecoveryTable &table : std::as_const(recordTables)) {
        const LostRowCount lost = countLostRows(connection, table, isSchemaIntact);
        total = total && lost ? LostRowCount(*total + *lost) : LostRowCount();
    }
    return total;
}

/// Moves the unsynced records of lost accounts to the local-only account, from which they can be transferred.
/// Deletes the other rows of these accounts; their synced records are still on the server.
Result<void> reassignOrphans(Connection &connection, const Schema &schema)
{
    const QString isOrphan = u"account_id NOT IN (SELECT account_id FROM accounts)"_s;
    for (const Collection &collection : schema.collections) {
        const QString table = CollectionTable(collection).name();
        TRY(execute(
            connection,
            u"UPDATE OR IGNORE %1 SET account_id = 1, sync_state = ?, sync_error = '', "
            "next_attempt_at = NULL, version = NULL, server_deleted = 0, "
            "server_fields = NULL WHERE sync_state <> ? AND deleted = 0 AND %2"_s.arg(table, isOrphan),
            SyncState::LocalOnly, SyncState::Synced));
        TRY(execute(connection, u"DELETE FROM %1 WHERE %2"_s.arg(table, isOrphan)));
    }
    for (const auto table :
         {"offline_operations"_L1, "finished_operations"_L1, "operation_attempts"_L1, "attempt_totals"_L1,
          "record_history"_L1, "invalid_records"_L1, "server_checkpoints"_L1, "record_tombstones"_L1})
        TRY(execute(connection, u"DELETE FROM %1 WHERE %2"_s.arg(table, isOrphan)));
    return {};
}

/// Returns \p schema with the layouts that the damaged file stores, so that the new tables have the same
/// columns in the same order. Returns \p schema unchanged if the layouts are unreadable.
Schema storedSchema(Connection &connection, Schema schema)
{
    if (const auto layouts = readLayouts(connection, u"damaged"_s); layouts && !layouts->isEmpty())
        schema.collections = *layouts;
    return schema;
}

/// Fails if the file \p damaged has an unsupported schema version. Attaches it read-only, because detaching a
/// writable file would move its WAL into it.
Result<void> checkVersionReadOnly(Connection &connection, const QString &damaged)
{
    TRY(execute(connection, u"ATTACH ? AS damaged"_s, QString(Connection::fileUri(damaged) + "?mode=ro"_L1)));
    const auto version = selectOne(connection, u"PRAGMA damaged.user_version"_s, readNumber);
    const auto applicationId = selectOne(connection, u"PRAGMA damaged.application_id"_s, readNumber);
    TRY(execute(connection, u"DETACH damaged"_s));
    const bool isHeaderIntact = version && applicationId && *applicationId == storeApplicationId;
    return isHeaderIntact ? checkSchemaVersion(damaged, *version, latestSchemaVersion) : Result<void>();
}

/// Keeps all connections from the file \p path while the result exists. Returns null on Windows, where the
/// lock of SQLite suffices, and a further handle would prevent replacing the file.
Result<std::unique_ptr<DatabaseLock>> excludeConnections(const QString &path)
{
    if (isWindows)
        return std::unique_ptr<DatabaseLock>();
    constexpr std::chrono::seconds timeout(5);
    TRY_ASSIGN(auto lock, DatabaseLock::acquire(path, timeout));
    if (!lock->tryLockExclusively(timeout))
        return busyError();
    return lock;
}

/// Attaches the damaged file with an exclusive lock that lasts until the connection closes.
Result<void> attachDamagedDatabase(Connection &connection, const QString &damaged)
{
    if (QFileInfo(damaged).size() < databasePageSize) // SQLite would initialize the file and discard its WAL.
        return corruptRowError(u"%1 is truncated"_s.arg(damaged));
    if (QFileInfo(damaged + "-wal"_L1).size() > 0)
        TRY(ignoreDamage(checkVersionReadOnly(connection, damaged)));
    TRY(execute(connection, u"ATTACH ? AS damaged"_s, damaged));
    // Fails if another connection has the file open.
    TRY(selectFirst(connection, u"PRAGMA damaged.locking_mode = EXCLUSIVE"_s, readText));
    TRY_ASSIGN(const auto applicationId,
               selectOne(connection, u"PRAGMA damaged.application_id"_s, readNumber));
    if (applicationId != storeApplicationId)
        return corruptRowError(u"%1 is not a Daybook database"_s.arg(damaged));
    TRY_ASSIGN(const auto version, selectOne(connection, u"PRAGMA damaged.user_version"_s, readNumber));
    TRY(checkSchemaVersion(damaged, version, latestSchemaVersion));
    // Checkpoint the WAL, so that the kept file is self-contained.
    for (const auto &statement :
         {u"PRAGMA damaged.journal_mode = DELETE"_s, u"SELECT count(*) FROM damaged.sqlite_schema"_s})
        TRY(selectFirst(connection, statement, readText));
    return {};
}

/// A new database that contains the readable rows, and the number of lost records.
struct RecoveredDatabase
{
    QString path;
    std::unique_ptr<BTreeScanner> scanner; ///< must outlive the connection that holds the file lock
    std::unique_ptr<Connection> connection;
    LostRowCount lost;
};

/// Creates a database at \p path, and copies all readable rows of the file \p damaged into it.
Result<RecoveredDatabase> copyReadable(const QString &path, const QString &damaged, const Schema &schema,
                                       bool isSchemaIntact, const Progress &progress)
{
    RecoveredDatabase recovered{path, {}, {}, {}};
    TRY_ASSIGN(recovered.connection, createEmptyDatabase(path));
    Connection &connection = *recovered.connection;
    TRY(attachDamagedDatabase(connection, damaged));
    TRY(checkTables(connection, u"damaged"_s, schema));
    for (const auto &setting : {u"PRAGMA main.synchronous = NORMAL"_s, u"PRAGMA foreign_keys = OFF"_s})
        TRY(execute(connection, setting));
    const Schema stored = storedSchema(connection, schema);
    TRY(createDatabase(connection, stored));
    recovered.scanner = std::make_unique<BTreeScanner>(damaged);
    TRY_ASSIGN(recovered.lost, copyRows(connection, stored, *recovered.scanner, isSchemaIntact, progress));
    TRY(connection.ioStatus()); // The steps above take a failed query for damage.
    return recovered;
}

/// Copies each page of the file \p from to the same offset in the file \p to, if \p filter returns true. The
/// filter may change the page.
Result<void> copyPages(const QString &from, const QString &to,
                       const std::function<bool(qint64 offset, QByteArray &page)> &filter = {})
{
    const auto failure = [](const QFile &file) {
        const int systemError = errno;
        return fileAccessError(file.errorString(), systemError);
    };
    QFile source(from);
    QFile target(to);
    if (!source.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return failure(source);
    if (!target.open(QIODevice::ReadWrite | QIODevice::Unbuffered))
        return failure(target);
    for (qint64 offset = 0; offset < source.size(); offset += databasePageSize) {
        QByteArray page = source.read(databasePageSize);
        if (page.size() < std::min<qint64>(databasePageSize, source.size() - offset))
            return failure(source);
        if ((!filter || filter(offset, page)) && (!target.seek(offset) || target.write(page) != page.size()))
            return failure(target);
    }
    return {};
}

/// Copies \p damaged to \p copy and overwrites the header and schema pages with those of a new database.
/// SQLite cannot read any table without these pages.
Result<void> copyWithRebuiltSchema(const QString &damaged, const QString &copy, const Schema &schema)
{
    const QString newPath = copy + ".new"_L1;
    { // Closing the connection would also move the pages into the file, but ignores errors.
        TRY_ASSIGN(const auto connection, createEmptyDatabase(newPath));
        TRY(createDatabase(*connection, schema));
        TRY(selectFirst(*connection, u"PRAGMA wal_checkpoint"_s, readText));
    }
    for (const auto *suffix : {"", "-wal"}) {
        const QString from = damaged + QLatin1StringView(suffix);
        TRY_ASSIGN(const bool exists, fileExists(from));
        if (exists)
            TRY(copyPages(from, copy + QLatin1StringView(suffix)));
    }
    return copyPages(newPath, copy, [size = QFileInfo(copy).size()](qint64 offset, QByteArray &page) {
        if (offset == 0) // Make SQLite ignore the page count in the header.
            page.replace(versionValidForOffset, 4, QByteArray(4, '\0'));
        return offset == 0 || offset >= size || page.contains("CREATE ");
    });
}

/// Copies the rows from the \p damaged file. If that fails, tries a copy of the file with a rebuilt schema.
/// If that also fails, returns an empty database.
Result<RecoveredDatabase> copyBestEffort(const QTemporaryDir &directory, const QString &damaged,
                                         const Schema &schema, const Progress &progress)
{
    auto copied = copyReadable(directory.filePath(u"direct"_s), damaged, schema, true, progress);
    if (copied || !canContinueAfter(copied.error()))
        return copied;
    const QString copyPath = directory.filePath(u"copy"_s);
    TRY(copyWithRebuiltSchema(damaged, copyPath, schema));
    auto rebuilt = copyReadable(directory.filePath(u"rebuilt"_s), copyPath, schema, false, progress);
    if (rebuilt || !canContinueAfter(rebuilt.error()))
        return rebuilt;
    const QString emptyPath = directory.filePath(u"empty"_s);
    TRY_ASSIGN(auto empty, createEmptyDatabase(emptyPath));
    TRY(createDatabase(*empty, schema));
    return RecoveredDatabase{emptyPath, nullptr, std::move(empty), {}};
}

/// Moves the recovered database to \p path and returns the path of the kept damaged file, if any.
///
/// The damaged file is hard-linked before the atomic rename. If \p path were missing at any moment, another
/// process would create an empty database.
Result<QString> replaceDatabase(const QString &path, RecoveredDatabase recovered, Instant now)
{
    const auto native = [](const QString &name) { return QFileInfo(name).filesystemFilePath(); };
    const QFileInfo file(path);
    const QString backupPath = u"%1/%2-damaged-%3.%4"_s.arg(
        file.absolutePath(), file.completeBaseName(),
        QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(now)).toString(u"yyyy-MM-dd-HHmmss-zzz"_s),
        file.suffix());
    std::error_code errorCode;
    for (const auto *suffix : {"", "-wal"}) {
        const QString from = path + QLatin1StringView(suffix);
        const QString to = backupPath + QLatin1StringView(suffix);
        TRY_ASSIGN(const bool exists, fileExists(from));
        if (!exists)
            continue;
        if (!isWindows) // Windows could not remove the link again while another program has the file open.
            std::filesystem::create_hard_link(native(from), native(to), errorCode);
        if ((isWindows || errorCode) && !QFile::copy(from, to)) // Not every file system supports hard links.
            return Error{ErrorKind::StoreUnavailable, u"cannot create %1"_s.arg(to)};
    }
    if (!syncFolder(file.absolutePath()))
        return Error{ErrorKind::StoreUnavailable, u"cannot create %1"_s.arg(backupPath)};
    // Windows cannot replace an open file, so the exclusive lock ends early. If another process now opens the
    // database, the rename fails: that process still has the file open, or has removed the temporary folder.
    if (isWindows) {
        recovered.connection.reset();
        recovered.scanner.reset();
    }
    for (const auto *suffix : {"-wal", "-shm"}) // SQLite would apply them to the new database.
        QFile::remove(path + QLatin1StringView(suffix));
    if (!QFileInfo::exists(path + "-wal"_L1))
        std::filesystem::rename(native(recovered.path), native(path), errorCode);
    else
        errorCode = std::make_error_code(std::errc::device_or_resource_busy);
    if (errorCode) {
        // A remaining hard link would look like a copy, but change with the database.
        if (QFileInfo::exists(path + "-wal"_L1))
            QFile::remove(backupPath + "-wal"_L1);
        else
            QFile::rename(backupPath + "-wal"_L1, path + "-wal"_L1);
        QFile::remove(backupPath);
        return Error{ErrorKind::StoreUnavailable,
                     u"cannot replace %1; close other programs that use it, and try again"_s.arg(path)};
    }
    return QFileInfo::exists(backupPath) ? backupPath : QString();
}

} // namespace

Result<RecoveryReport> recoverDatabase(const DatabaseHandle &database, const Progress &progress)
{
    TRY_ASSIGN(const bool exists, fileExists(database.path));
    if (exists ? !QFileInfo(database.path).isFile() : listSnapshots(database.path).isEmpty())
        return Error{ErrorKind::StoreUnavailable, u"the file %1 does not exist"_s.arg(database.path)};
    TRY_ASSIGN(const auto lock, excludeConnections(database.path));
    const QTemporaryDir directory(Connection::temporaryNameTemplate(database.path));
    if (!directory.isValid())
        return Error{ErrorKind::StoreReadOnly, u"cannot create a temporary folder next to %1: %2"_s.arg(
                                                   database.path, directory.errorString())};
    TRY_ASSIGN(auto copied, copyBestEffort(directory, database.path, database.schema, progress));
    TRY(progress.check());
    Connection &connection = *copied.connection;
    { // The migration needs a connection without the damaged file, whose tables have the same names.
        TRY_ASSIGN(const auto migrated, Connection::openOrCreate(copied.path, latestSchemaVersion, {}));
        TRY(execute(*migrated, u"PRAGMA foreign_keys = OFF"_s));
        TRY(migrate(*migrated, database.schema));
        TRY(reassignOrphans(*migrated, database.schema));
        TRY(offerLostRecords(*migrated));
        for (const Snapshot &snapshot : listSnapshots(database.path)) // Ignore unreadable snapshots.
            std::ignore =
                readCopy(*migrated, snapshot.path, [&] { return copyLocalPeriodOwners(*migrated); });
    }
    TRY(execute(connection, u"SELECT 1 FROM main.sqlite_schema"_s)); // Loads the migrated schema.
    const auto count = [&](const char *condition) {
        const auto rowCount = selectOne(
            connection,
            u"SELECT count(*) FROM %1 %2"_s.arg(allRecordsSql(database.schema, u"deleted, sync_state"_s),
                                                QLatin1StringView(condition)),
            readNumber);
        return rowCount ? *rowCount : 0;
    };
    const qint64 copiedCount = count("");
    TRY(repairQueue({copied.path, database.schema, {}, database.clock, database.random}));
    RecoveryReport report;
    report.recordCount = count("WHERE deleted = 0");
    report.unsyncedCount = count("WHERE sync_state BETWEEN 1 AND 6");
    if (copied.lost)
        report.lostCount = std::max<qint64>(0, *copied.lost - (count("") - copiedCount));
    TRY(connection.leaveWalMode());
    TRY(connection.ioStatus());
    TRY(progress.check());
    TRY_ASSIGN(const auto backupPath,
               replaceDatabase(database.path, std::move(copied), database.clock->now()));
    report.damagedFilePath = backupPath;
    return report;
}

QStringList damagedDatabaseFiles(const QString &path)
{
    const QFileInfo database(path);
    QStringList paths;
    for (const QFileInfo &file : database.dir().entryInfoList(QDir::Files))
        if (file.fileName().startsWith(database.completeBaseName() + "-damaged-"_L1))
            paths += file.filePath();
    return paths;
}

} // namespace daybook

#include "sync/store/integrity/recovery.h"

#include "sync/sql/connection.h"
#include "sync/sql/migrator.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/integrity/btreescanner.h"
#include "sync/store/integrity/queuerepair.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <algorithm>
#include <filesystem>

namespace daybook {

namespace {

/// Offset of the "version-valid-for" number in the SQLite file header.
constexpr qsizetype versionValidForOffset = 92;

/// Creates an empty database with schema \p version and owner-only permissions.
Result<std::unique_ptr<Connection>> createEmptyDatabase(const QString &path, int version)
{
    if (!QFile(path).open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        return Error{ErrorKind::StoreReadOnly, QStringLiteral("cannot create %1").arg(path)};
    return Connection::create(path, version);
}

/// Returns true if \p error is caused by the damaged source, so that recovery can continue.
bool canContinueAfter(const Error &error)
{
    return error.kind != ErrorKind::DiskFull && error.kind != ErrorKind::StoreBusy &&
           error.kind != ErrorKind::StoreReadOnly && error.kind != ErrorKind::StoreTooNew;
}

/// A rowid table and the number of columns that it had in its first schema version.
struct RecoveryTable
{
    const char *name;
    qsizetype minColumnCount;
};

/// Copies the rows of \p table from all leaf pages of the file, bypassing the damaged b-tree. Rows are
/// assigned to tables by their number of columns.
Result<void> scavengeRows(Connection &connection, const RecoveryTable &table, BTreeScanner &scanner)
{
    const QString name = QString::fromLatin1(table.name);
    TRY_ASSIGN(const auto columns,
               selectAll(connection, QStringLiteral("SELECT name FROM pragma_table_info(?, 'main')"),
                         readText, name));
    return runInTransaction(connection, [&](Transaction &) -> Result<void> {
        Result<void> written;
        scanner.scan([&](qint64 rowId, QVariantList row) {
            if (!written || row.size() < table.minColumnCount || row.size() > columns.size())
                return;
            if (row.first().isNull())
                row.first() = rowId;
            Statement insert(connection,
                             QStringLiteral("INSERT OR IGNORE INTO main.%1 (%2) VALUES (?%3)")
                                 .arg(name, QStringList(columns.first(row.size())).join(QLatin1Char(',')),
                                      QStringLiteral(", ?").repeated(row.size() - 1)));
            insert.bind(row);
            if (const auto inserted = insert.run(); !inserted && !canContinueAfter(inserted.error()))
                written = inserted.error();
        });
        return written;
    });
}

/// The damaged file that rows are copied from.
struct RecoverySource
{
    BTreeScanner scanner;
    /// If true, a table that can be copied without an error is complete.
    bool isSchemaIntact;
};

/// The number of lost rows; empty if no intact index is left to count them.
using LostRowCount = std::optional<qint64>;

/// Copies the readable rows of \p table and returns the number of lost rows.
Result<LostRowCount> copyTable(Connection &connection, const RecoveryTable &table, RecoverySource &source)
{
    const QString name = QString::fromLatin1(table.name);
    const auto copied = execute(
        connection,
        QStringLiteral("INSERT OR IGNORE INTO main.%1 SELECT * FROM damaged.%1 NOT INDEXED").arg(name));
    if (copied && source.isSchemaIntact)
        return LostRowCount(0);
    if (!copied && !canContinueAfter(copied.error()))
        return copied.error();
    TRY(scavengeRows(connection, table, source.scanner));
    const auto index = selectFirst(
        connection, QStringLiteral("SELECT name FROM pragma_index_list(?, 'main') WHERE partial = 0"),
        readText, name);
    if (!index || !*index)
        return LostRowCount();
    const auto lost = selectOne(connection,
                                QStringLiteral("SELECT (SELECT count(*) FROM damaged.%1 INDEXED BY %2) - "
                                               "(SELECT count(*) FROM main.%1)")
                                    .arg(name, **index),
                                readNumber);
    // With a rebuilt schema, the index may be empty, so a difference of zero proves nothing.
    const bool isCountReliable = lost && (source.isSchemaIntact || *lost > 0);
    return isCountReliable ? LostRowCount(std::max<qint64>(0, *lost)) : LostRowCount();
}

/// The attempts table has no row ids and cannot be scavenged. If the bulk copy fails, attempts are copied per
/// operation.
Result<void> copyAttempts(Connection &connection)
{
    const QString copy = QStringLiteral("INSERT OR IGNORE INTO main.operation_attempts "
                                        "SELECT * FROM damaged.operation_attempts");
    const auto copied = execute(connection, copy);
    if (copied || !canContinueAfter(copied.error()))
        return copied;
    const auto readId = [](const Statement &row) -> Result<OperationId> { return row.id<OperationId>(0); };
    TRY_ASSIGN(
        const auto operations,
        selectAll(connection, QStringLiteral("SELECT operation_id FROM main.offline_operations"), readId));
    for (const OperationId &id : operations)
        if (const auto done = execute(connection, copy + QLatin1StringView(" WHERE operation_id = ?"), id);
            !done && !canContinueAfter(done.error()))
            return done;
    return {};
}

/// Copies the accounts and the `meta` table. Unreadable rows keep the defaults of a new database.
Result<void> copyAccounts(Connection &connection, RecoverySource &source)
{
    TRY(copyTable(connection, {"accounts", 12}, source));
    // Rebuild lost accounts from the unique index. The next sign-in restores their names.
    for (const char *statement :
         {"INSERT OR IGNORE INTO main.accounts "
          "(account_id, server_origin, server_account_id, username, display_name, signed_in) "
          "SELECT account_id, server_origin, server_account_id, server_account_id, '', 0 "
          "FROM damaged.accounts INDEXED BY sqlite_autoindex_accounts_1",
          "INSERT OR REPLACE INTO main.meta SELECT * FROM damaged.meta",
          "UPDATE main.accounts SET change_cursor = ''"})
        if (const auto done = execute(connection, QString::fromLatin1(statement));
            !done && !canContinueAfter(done.error()))
            return done;
    return {};
}

/// Moves the unsynced entries of lost accounts to the local-only account, from which they can be transferred.
/// Deletes the other rows of these accounts; their synced entries are still on the server.
Result<void> reassignOrphans(Connection &connection)
{
    for (const char *statement :
         {"DELETE FROM main.entries WHERE account_id NOT IN (SELECT account_id FROM main.accounts) "
          "AND (sync_state = 0 OR deleted = 1)",
          "UPDATE OR IGNORE main.entries SET account_id = 1, sync_state = 7, sync_error = '', "
          "next_attempt_at = NULL, server_id = NULL, version = NULL "
          "WHERE account_id NOT IN (SELECT account_id FROM main.accounts)",
          "DELETE FROM main.offline_operations WHERE account_id NOT IN (SELECT account_id FROM "
          "main.accounts)",
          "DELETE FROM main.operation_attempts "
          "WHERE operation_id NOT IN (SELECT operation_id FROM main.offline_operations)",
          "DELETE FROM main.entry_history WHERE account_id NOT IN (SELECT account_id FROM main.accounts)"})
        TRY(execute(connection, QString::fromLatin1(statement)));
    return {};
}

/// Attaches the damaged file with an exclusive lock that lasts until the connection closes, and returns its
/// schema version.
Result<int> attachDamagedDatabase(Connection &connection, const QString &damaged)
{
    if (QFileInfo(damaged).size() < databasePageSize) // SQLite would initialize the file and discard its WAL.
        return corruptRowError(QStringLiteral("%1 is truncated").arg(damaged));
    TRY(execute(connection, QStringLiteral("ATTACH ? AS damaged"), damaged));
    // Fails if another connection has the file open.
    TRY(selectFirst(connection, QStringLiteral("PRAGMA damaged.locking_mode = EXCLUSIVE"), readText));
    TRY_ASSIGN(const auto applicationId,
               selectOne(connection, QStringLiteral("PRAGMA damaged.application_id"), readNumber));
    if (applicationId != storeApplicationId)
        return corruptRowError(QStringLiteral("%1 is not a Daybook database").arg(damaged));
    TRY_ASSIGN(const auto version,
               selectOne(connection, QStringLiteral("PRAGMA damaged.user_version"), readNumber));
    if (version > latestSchemaVersion())
        return Error{ErrorKind::StoreTooNew,
                     QStringLiteral("%1 was written by a newer version of Daybook").arg(damaged)};
    // Checkpoint the WAL, so that the kept file is self-contained.
    for (const auto &statement : {QStringLiteral("PRAGMA damaged.journal_mode = DELETE"),
                                  QStringLiteral("SELECT count(*) FROM damaged.sqlite_schema")})
        TRY(selectFirst(connection, statement, readText));
    return static_cast<int>(version);
}

/// A new database that contains the readable rows, and the number of lost entries.
struct RecoveredDatabase
{
    QString path;
    std::unique_ptr<RecoverySource> source; ///< must outlive the connection that holds the file lock
    std::unique_ptr<Connection> connection;
    LostRowCount lost;
};

/// Creates a database at \p path and copies all readable rows of the file \p damaged into it.
Result<RecoveredDatabase> copyReadable(const QString &path, const QString &damaged, bool isSchemaIntact)
{
    TRY_ASSIGN(auto created, createEmptyDatabase(path, 0));
    Connection &connection = *created;
    TRY_ASSIGN(const auto version, attachDamagedDatabase(connection, damaged));
    for (const auto &setting :
         {QStringLiteral("PRAGMA main.synchronous = NORMAL"), QStringLiteral("PRAGMA foreign_keys = OFF")})
        TRY(execute(connection, setting));
    TRY(migrate(connection, version));
    std::unique_ptr<RecoverySource> source(new RecoverySource{BTreeScanner(damaged), isSchemaIntact});
    TRY(copyAccounts(connection, *source));
    TRY_ASSIGN(const auto lost, copyTable(connection, {"entries", 19}, *source));
    for (const RecoveryTable &table :
         {RecoveryTable{"entry_history", 11}, RecoveryTable{"offline_operations", 24}})
        TRY(copyTable(connection, table, *source));
    TRY(copyAttempts(connection));
    TRY(reassignOrphans(connection));
    return RecoveredDatabase{path, std::move(source), std::move(created), lost};
}

/// Copies a file page by page. Unreadable pages are filled with zeros, so that the other pages keep their
/// offsets.
bool copyPages(const QString &from, const QString &to)
{
    QFile source(from);
    QFile target(to);
    if (!source.open(QIODevice::ReadOnly | QIODevice::Unbuffered) || !target.open(QIODevice::WriteOnly))
        return false;
    for (qint64 offset = 0; offset < source.size(); offset += databasePageSize) {
        QByteArray page = source.seek(offset) ? source.read(databasePageSize) : QByteArray();
        if (page.isEmpty())
            page = QByteArray(databasePageSize, '\0');
        if (target.write(page) != page.size())
            return false;
    }
    return target.flush();
}

/// Copies \p damaged to \p copy and overwrites the header and schema pages with those of a new database.
/// SQLite cannot read any table without these pages.
Result<void> copyWithRebuiltSchema(const QString &damaged, const QString &copy)
{
    const QString newPath = copy + QLatin1StringView(".new");
    // The connection closes after this statement, which moves the new pages from the WAL into the file.
    if (const auto connection = createEmptyDatabase(newPath, latestSchemaVersion()); !connection)
        return connection.error();
    const Error diskFull{ErrorKind::DiskFull, QStringLiteral("cannot copy %1").arg(damaged)};
    for (const auto *suffix : {"", "-wal"}) {
        const QString from = damaged + QLatin1StringView(suffix);
        if (QFileInfo::exists(from) && !copyPages(from, copy + QLatin1StringView(suffix)))
            return diskFull;
    }
    QFile from(newPath);
    QFile to(copy);
    if (!from.open(QIODevice::ReadOnly) || !to.open(QIODevice::ReadWrite))
        return diskFull;
    const qint64 size = to.size();
    for (qint64 offset = 0; offset < from.size(); offset += databasePageSize) {
        QByteArray page = from.read(databasePageSize);
        if (offset == 0) // Make SQLite ignore the page count in the header.
            page.replace(versionValidForOffset, 4, QByteArray(4, '\0'));
        if (offset == 0 || offset >= size || page.contains("CREATE ")) {
            to.seek(offset);
            to.write(page);
        }
    }
    return to.flush() ? Result<void>() : diskFull;
}

/// Copies the rows from the \p damaged file. If that fails, tries a copy of the file with a rebuilt schema.
/// If that also fails, returns an empty database.
Result<RecoveredDatabase> copyBestEffort(const QTemporaryDir &directory, const QString &damaged)
{
    auto copied = copyReadable(directory.filePath(QStringLiteral("first")), damaged, true);
    if (copied || !canContinueAfter(copied.error()))
        return copied;
    const QString copyPath = directory.filePath(QStringLiteral("copy"));
    TRY(copyWithRebuiltSchema(damaged, copyPath));
    copied = copyReadable(directory.filePath(QStringLiteral("second")), copyPath, false);
    if (copied || !canContinueAfter(copied.error()))
        return copied;
    const QString emptyPath = directory.filePath(QStringLiteral("empty"));
    TRY_ASSIGN(auto empty, createEmptyDatabase(emptyPath, latestSchemaVersion()));
    return RecoveredDatabase{emptyPath, nullptr, std::move(empty), {}};
}

/// Moves the recovered database to \p path and returns the path of the kept damaged file.
///
/// The damaged file is hard-linked before the atomic rename. If \p path were missing at any moment, another
/// process would create an empty database.
Result<QString> replaceDatabase(const QString &path, const QString &recoveredPath, Instant now)
{
    const auto native = [](const QString &name) { return QFileInfo(name).filesystemFilePath(); };
    const QFileInfo file(path);
    const QString backupPath = QStringLiteral("%1/%2-damaged-%3.%4")
                                   .arg(file.absolutePath(), file.completeBaseName(),
                                        QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(now))
                                            .toString(QStringLiteral("yyyy-MM-dd-HHmmss-zzz")),
                                        file.suffix());
    std::error_code errorCode;
    for (const auto *suffix : {"", "-wal"}) {
        const QString from = path + QLatin1StringView(suffix);
        const QString to = backupPath + QLatin1StringView(suffix);
        if (!QFileInfo::exists(from))
            continue;
        std::filesystem::create_hard_link(native(from), native(to), errorCode);
        if (errorCode && !QFile::copy(from, to)) // Not every file system supports hard links.
            return Error{ErrorKind::StoreUnavailable, QStringLiteral("cannot create %1").arg(to)};
    }
    for (const auto *suffix : {"-wal", "-shm"}) // SQLite would apply them to the new database.
        QFile::remove(path + QLatin1StringView(suffix));
    std::filesystem::rename(native(recoveredPath), native(path), errorCode);
    if (errorCode)
        return Error{ErrorKind::StoreUnavailable, QStringLiteral("cannot replace %1").arg(path)};
    return backupPath;
}

} // namespace

Result<RecoveryReport> recoverDatabase(const QString &path, Clock &clock, Random &random)
{
    if (!QFileInfo(path).isFile())
        return Error{ErrorKind::StoreUnavailable, QStringLiteral("the file %1 does not exist").arg(path)};
    const QTemporaryDir directory(Connection::temporaryNameTemplate(path));
    if (!directory.isValid())
        return Error{ErrorKind::StoreReadOnly,
                     QStringLiteral("cannot create a temporary folder next to %1: %2")
                         .arg(path, directory.errorString())};
    TRY_ASSIGN(const auto copied, copyBestEffort(directory, path));
    Connection &connection = *copied.connection;
    const auto count = [&connection](const char *condition) {
        const auto rowCount = selectOne(
            connection, QStringLiteral("SELECT count(*) FROM main.entries ") + QLatin1StringView(condition),
            readNumber);
        return rowCount ? *rowCount : 0;
    };
    const qint64 copiedCount = count("");
    TRY(repairQueue(copied.path, clock, random));
    RecoveryReport report;
    report.entryCount = count("WHERE deleted = 0");
    report.unsyncedCount = count("WHERE sync_state BETWEEN 1 AND 6");
    if (copied.lost)
        report.lostCount = std::max<qint64>(0, *copied.lost - (count("") - copiedCount));
    TRY(selectFirst(connection, QStringLiteral("PRAGMA main.journal_mode = DELETE"), readText));
    TRY_ASSIGN(const auto backupPath, replaceDatabase(path, copied.path, clock.now()));
    report.damagedFilePath = backupPath;
    return report;
}

} // namespace daybook

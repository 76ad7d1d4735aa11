#include "app/server/maintenance/databasecopy.h"

#include "app/server/maintenance/sqlitefiles.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/storage/transaction.h"

#include <QCryptographicHash>
#include <QTemporaryDir>
#include <QtEndian>

#include <thread>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr int rowsPerCopyBatch = 200;
constexpr int rowsPerProgressReport = 500 * rowsPerCopyBatch;

struct TableLayout
{
    QByteArray name;
    QByteArrayList columns = {};
    QList<SqlValue::Type> types = {};
    QByteArrayList integerKeys = {}; ///< the columns that may have a sequence in PostgreSQL
};

/// A checksum that does not depend on the order of the rows, so neither database has to sort them.
struct TableChecksum
{
    qint64 rowCount = 0;
    quint64 sum = 0;

    bool operator==(const TableChecksum &) const = default;

    void add(std::span<const SqlValue> row)
    {
        QCryptographicHash hash(QCryptographicHash::Sha256);
        for (const SqlValue &value : row) {
            const qint64 prefix[] = {qint64(value.type), value.integer, value.bytes.size()};
            hash.addData(QByteArrayView(reinterpret_cast<const char *>(prefix), sizeof prefix));
            hash.addData(value.bytes);
        }
        sum += qFromUnaligned<quint64>(hash.resultView().data());
        ++rowCount;
    }
};

SqlValue::Type columnType(const QByteArray &declaredType)
{
    if (declaredType == "INTEGER")
        return SqlValue::Type::Integer;
    if (declaredType == "BLOB")
        return SqlValue::Type::Blob;
    return SqlValue::Type::Text;
}

/// Returns the tables of the current schema in the order of their creation, which satisfies foreign keys.
Result<QList<TableLayout>> currentTableLayouts()
{
    const Error failure{ErrorKind::StoreUnavailable,
                        u"Cannot create a temporary database. Set TMPDIR to a folder with free space."_s};
    const QTemporaryDir folder;
    if (!folder.isValid())
        return failure;
    const QString path = folder.filePath(u"schema.sqlite"_s);
    const auto database = Database::open(path);
    if (!database || !migrate(**database, path))
        return failure;
    const auto rows = (*database)->query(
        "SELECT t.name, c.name, c.type, c.pk FROM sqlite_schema t, pragma_table_info(t.name) c"
        " WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%'"
        " ORDER BY t.rowid, c.cid",
        {});
    QList<TableLayout> tables;
    while (rows->next()) {
        if (tables.isEmpty() || tables.last().name != rows->bytes(0))
            tables.append({rows->bytes(0)});
        TableLayout &table = tables.last();
        table.columns += rows->bytes(1);
        table.types += columnType(rows->bytes(2));
        if (table.types.last() == SqlValue::Type::Integer && rows->integer(3) != 0)
            table.integerKeys += rows->bytes(1);
    }
    if (rows->failure())
        return failure;
    return tables;
}

SqlValue columnValue(const ResultSet &row, int column, SqlValue::Type type)
{
    if (row.isNull(column))
        return {};
    if (type == SqlValue::Type::Integer)
        return row.integer(column);
    if (type == SqlValue::Type::Text)
        return SqlValue::fromUtf8(row.bytes(column));
    return row.bytes(column);
}

/// The source or the target of a copy. Errors name the database. Closing it rolls back its transaction.
class CopyConnection
{
public:
    /// Receives the values of several rows, and the number of rows that have been read so far.
    using BatchHandler = std::function<Result<void>(std::span<const SqlValue>, qint64 rowCount)>;

    explicit CopyConnection(const QString &location) : m_location(location) {}

    Result<void> beginReading(const QList<TableLayout> &tables);
    /// Fails if another process has used the source since beginReading(), and keeps the source locked.
    Result<void> finishReading();
    Result<void> markAsMoved(const QString &targetLocation);
    Result<TableChecksum> read(const TableLayout &table, const BatchHandler &onBatch);

    Result<void> beginWriting(const QList<TableLayout> &tables);
    Result<void> insert(const TableLayout &table, std::span<const SqlValue> values);
    Result<void> advanceSequences(const TableLayout &table);
    Result<void> commit();

private:
    Result<void> checkIsEmpty();
    Result<void> checkIsUnused();
    Result<void> lockPostgresTables(const QList<TableLayout> &tables);
    /// Returns the integer in the first column of the first row, or 0 if there is none.
    Result<qint64> execute(const QByteArray &sql, std::initializer_list<SqlValue> values = {});

    Error error(const QString &detail, ErrorKind kind = ErrorKind::StoreUnavailable) const
    {
        return {kind, withoutPassword(m_location) + ": "_L1 + detail};
    }
    Error statementError() const
    {
        return error(u"A statement failed, so nothing was copied. Check the connection and the free disk "
                     "space, and run the command again."_s);
    }
    template<typename T>
    Result<T> withLocation(Result<T> result) const
    {
        if (result)
            return result;
        return error(result.error().detail, result.error().kind);
    }

    const QString m_location;
    const bool m_isPostgres = isPostgres(m_location);
    std::unique_ptr<Database> m_database;
    qint64 m_dataVersion = 0;
    std::list<QFile> m_lockedFiles;
};

Result<qint64> CopyConnection::execute(const QByteArray &sql, std::initializer_list<SqlValue> values)
{
    const auto rows = m_database->query(sql.constData(), values);
    if (rows->failure())
        return statementError();
    return rows->next() ? rows->integer(0) : 0;
}

Result<void> CopyConnection::checkIsEmpty()
{
    const std::optional<int> version = m_database->schemaVersion();
    if (!version)
        return statementError();
    if (*version > 0 && !m_isPostgres)
        TRY(withLocation(checkSchemaObjects(*m_database)));
    const char *selectContent = "SELECT 1 FROM sqlite_schema";
    if (*version > 0)
        selectContent = "SELECT 1 FROM accounts LIMIT 1";
    else if (m_isPostgres)
        selectContent = "SELECT 1 FROM pg_tables WHERE schemaname = current_schema()";
    TRY_ASSIGN(const qint64 found, execute(selectContent));
    if (found != 0)
        return error(u"The target is not empty. Choose a new database."_s, ErrorKind::Rejected);
    return {};
}

/// With SQLite, this closes the connection, because its own locks would count as a use.
Result<void> CopyConnection::checkIsUnused()
{
    if (m_isPostgres)
        return withLocation(checkPostgresIsUnused(*m_database));
    m_database.reset();
    TRY(lockDatabaseFiles(m_location));
    return {};
}

/// Blocks the writes of a server that starts during the copy.
Result<void> CopyConnection::lockPostgresTables(const QList<TableLayout> &tables)
{
    // Each transaction is idle while the other database works.
    TRY(execute("SET LOCAL idle_in_transaction_session_timeout = 0"));
    TRY(execute("SET LOCAL statement_timeout = 0"));
    for (const TableLayout &table : tables)
        TRY(execute("LOCK TABLE " + table.name + " IN EXCLUSIVE MODE"));
    return {};
}

Result<void> CopyConnection::beginReading(const QList<TableLayout> &tables)
{
    if (!m_isPostgres)
        TRY(checkIsUnused());
    TRY_ASSIGN(m_database, withLocation(openReadOnly(m_location, RequiredSchema::Current)));
    if (m_isPostgres)
        TRY(checkIsUnused());
    if (m_database->beginRead())
        return statementError();
    if (m_isPostgres)
        return lockPostgresTables(tables);
    TRY_ASSIGN(m_dataVersion, execute("PRAGMA data_version"));
    return {};
}

Result<void> CopyConnection::finishReading()
{
    if (m_isPostgres)
        return checkIsUnused();
    // A read-only connection cannot block writers, but it can detect their commits.
    TRY(execute("COMMIT"));
    TRY_ASSIGN(const qint64 dataVersion, execute("PRAGMA data_version"));
    if (dataVersion != m_dataVersion)
        return error(u"The source changed during the copy. Stop the server, and run the command again."_s,
                     ErrorKind::StoreBusy);
    m_database.reset();
    TRY_ASSIGN(m_lockedFiles, lockDatabaseFiles(m_location));
    return {};
}

Result<void> CopyConnection::markAsMoved(const QString &targetLocation)
{
    const QString url = isPostgres(targetLocation) ? withoutPassword(targetLocation)
                                                   : QString("sqlite://"_L1 + targetLocation);
    m_lockedFiles.clear();
    m_database.reset();
    TRY_ASSIGN(m_database, Database::open(m_location));
    TRY(execute("INSERT INTO meta VALUES ('moved_to', ?)"
                " ON CONFLICT (name) DO UPDATE SET value = excluded.value",
                {url}));
    return {};
}

Result<TableChecksum> CopyConnection::read(const TableLayout &table, const BatchHandler &onBatch)
{
    QByteArray sql = "SELECT " + table.columns.join(", ") + " FROM " + table.name;
    if (m_isPostgres) { // Without a cursor, libpq would load all rows into memory.
        TRY(execute("DECLARE " + table.name + " NO SCROLL CURSOR FOR " + sql));
        sql = "FETCH " + QByteArray::number(rowsPerCopyBatch) + " FROM " + table.name;
    }
    TableChecksum checksum;
    std::unique_ptr<ResultSet> rows;
    for (int count = rowsPerCopyBatch; count == rowsPerCopyBatch;) {
        if (m_isPostgres || !rows)
            rows = m_database->query(sql.constData(), {});
        std::vector<SqlValue> values;
        for (count = 0; count < rowsPerCopyBatch && rows->next(); ++count) {
            for (int column = 0; column < table.types.size(); ++column)
                values.push_back(columnValue(*rows, column, table.types[column]));
            checksum.add(std::span(values).last(std::size_t(table.types.size())));
        }
        if (rows->failure())
            return statementError();
        TRY(onBatch(values, checksum.rowCount));
    }
    return checksum;
}

Result<void> CopyConnection::beginWriting(const QList<TableLayout> &tables)
{
    // Check before the migration, so that a rejected target is not modified.
    if (m_isPostgres || QFile::exists(m_location)) {
        TRY_ASSIGN(m_database, withLocation(Database::open(m_location, Database::OpenMode::ReadOnly)));
        TRY(checkIsEmpty());
    }
    TRY(checkIsUnused());
    if (!m_isPostgres) {
        TRY_ASSIGN(m_database, withLocation(Database::open(m_location)));
    }
    TRY(withLocation(migrate(*m_database, m_location)));
    // The following transaction deletes this marker.
    TRY(execute("INSERT INTO meta VALUES ('copy_unfinished', '') ON CONFLICT (name) DO NOTHING"));
    if (!m_isPostgres) // PostgreSQL has no foreign keys to accounts, so it can have rows without an account.
        TRY(execute("PRAGMA foreign_keys = OFF"));
    if (m_database->beginWrite())
        return statementError();
    if (m_isPostgres)
        TRY(lockPostgresTables(tables));
    TRY(checkIsEmpty());
    for (const TableLayout &table : tables) // The target has its own epoch, and may have an invitation.
        TRY(execute("DELETE FROM " + table.name));
    return {};
}

Result<void> CopyConnection::insert(const TableLayout &table, std::span<const SqlValue> values)
{
    const QByteArray prefix = "INSERT INTO " + table.name + " (" + table.columns.join(", ") + ") VALUES ";
    const QByteArray row = '(' + QByteArrayList(table.columns.size(), "?").join(',') + ')';
    Transaction transaction(*m_database, Transaction::Access::Write);
    transaction.executeForRows({.prefix = prefix.constData(), .row = row.constData()}, values);
    return transaction.hasFailed() ? statementError() : Result<void>();
}

Result<void> CopyConnection::advanceSequences(const TableLayout &table)
{
    if (!m_isPostgres)
        return {};
    for (const QByteArray &column : table.integerKeys) {
        TRY_ASSIGN(const qint64 largest, execute("SELECT max(" + column + ") FROM " + table.name));
        if (largest > 0) // setval() does nothing if the column has no sequence.
            TRY(execute("SELECT setval(pg_get_serial_sequence(?, ?), ?)",
                        {SqlValue::fromUtf8(table.name), SqlValue::fromUtf8(column), largest}));
    }
    return {};
}

Result<void> CopyConnection::commit()
{
    TRY(execute("DELETE FROM meta WHERE name = 'moved_to'")); // The source may have been copied before.
    if (m_isPostgres) // With SQLite, a server cannot start during a write transaction.
        TRY(checkIsUnused());
    if (!m_database->commit())
        return {};
    return error(u"The commit was not confirmed. Check the connection and the free disk space, and run the "
                 "command again. If the target is then no longer empty, this copy is complete."_s);
}

Result<void> copyTableRows(const TableLayout &table, CopyConnection &source, CopyConnection &target,
                           const CopyObserver &observer)
{
    const QString name = QString::fromLatin1(table.name);
    const auto checkCanceled = [&observer](auto...) -> Result<void> {
        if (!observer.isCanceled())
            return {};
        return Error{ErrorKind::StoreUnavailable,
                     u"Interrupted. Nothing was copied. To start over, run the command again."_s};
    };
    const auto insert = [&](std::span<const SqlValue> values, qint64 rowCount) -> Result<void> {
        TRY(target.insert(table, values));
        if (!values.empty() && rowCount % rowsPerProgressReport == 0)
            observer.reportProgress(u"%1: %2 copied so far"_s.arg(name).arg(rowCount));
        return checkCanceled();
    };
    TRY_ASSIGN(const TableChecksum expected, source.read(table, insert));
    TRY_ASSIGN(const TableChecksum actual, target.read(table, checkCanceled));
    if (actual != expected)
        return Error{ErrorKind::StoreCorrupt,
                     u"The table %1 of the target differs from the source, so nothing was copied. Choose a "
                     "new database."_s.arg(name)};
    observer.reportProgress(u"%1: %2 copied and verified"_s.arg(name).arg(actual.rowCount));
    return target.advanceSequences(table);
}

} // namespace

Result<void> checkPostgresIsUnused(Database &database)
{
    // Wait for about a second, because a session ends shortly after its client disconnects.
    constexpr int maxChecks = 20;
    constexpr std::chrono::milliseconds checkInterval(50);
    for (int check = 0; check < maxChecks; ++check) {
        database.run("SELECT pg_stat_clear_snapshot()"); // A transaction caches pg_stat_activity.
        const auto rows = database.query(
            "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()"
            " AND application_name IN ('daybook-server', current_setting('application_name'))",
            {});
        if (rows->failure())
            return Error{ErrorKind::StoreUnavailable,
                         u"Cannot query PostgreSQL. Check the connection, and run the command again."_s};
        if (!rows->next())
            return {};
        std::this_thread::sleep_for(checkInterval);
    }
    return Error{ErrorKind::StoreBusy,
                 u"The database is in use. Stop the server on all computers, restart PgBouncer if you use "
                 "it, and run the command again."_s};
}

Result<void> checkCopyMarkers(const QString &location)
{
    TRY_ASSIGN(const auto database, Database::open(location));
    const auto rows =
        database->query("SELECT name, value FROM meta WHERE name IN ('copy_unfinished', 'moved_to')", {});
    if (rows->failure())
        return Error{ErrorKind::StoreUnavailable,
                     u"Cannot read the database. Check the connection and the disk."_s};
    if (!rows->next())
        return {};
    if (rows->bytes(0) == "copy_unfinished")
        return Error{
            ErrorKind::Rejected,
            u"The copy into this database did not finish. Run \"copy\" again, or keep using its source."_s};
    return Error{
        ErrorKind::Rejected,
        u"This database has moved to %1. Set \"database\" to that location. To use this database "
        "again, without any changes since the move, run \"daybook-server restored\"."_s.arg(rows->text(1))};
}

Result<void> copyServerDatabase(const QString &sourceLocation, const QString &targetLocation,
                                const CopyObserver &observer)
{
    if (sourceLocation == targetLocation)
        return Error{ErrorKind::InvalidArgument,
                     u"The source and the target are the same. Name the source with --database."_s};
    TRY_ASSIGN(const QList<TableLayout> tables, currentTableLayouts());
    CopyConnection source(sourceLocation);
    CopyConnection target(targetLocation);
    TRY(source.beginReading(tables));
    TRY(target.beginWriting(tables));
    for (const TableLayout &table : tables)
        TRY(copyTableRows(table, source, target, observer));
    TRY(source.finishReading());
    TRY(target.commit());
    if (!source.markAsMoved(targetLocation))
        observer.reportProgress(u"Warning: Cannot mark the source as moved. Do not start a server on it."_s);
    return {};
}

} // namespace daybook::server

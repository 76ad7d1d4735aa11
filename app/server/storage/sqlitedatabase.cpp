#include "app/server/storage/sqlitedatabase.h"

#include "sync/internal/locks/databaselock.h"
#include "sync/internal/logging.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <sqlite3.h>

#include <functional>
#include <utility>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// How long to wait for a lock that another process holds, such as `account add` or `purge`.
constexpr int sqliteBusyTimeoutMs = 1000;
constexpr int instructionsPerDeadlineCheck = 10'000;

/// The last three settings reduce disk writes. Savepoint journals stay in memory, and the index of the random
/// idempotency keys stays in the cache and is checkpointed less often.
constexpr auto sqliteWriterSettings =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;"
    " PRAGMA temp_store = MEMORY; PRAGMA cache_size = -8192; PRAGMA wal_autocheckpoint = 4000";

Error openError(sqlite3 *connection)
{
    const int code = sqlite3_errcode(connection);
    const bool damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
    return {damaged ? ErrorKind::StoreCorrupt : ErrorKind::StoreUnavailable,
            u"Cannot open the database: %1."_s.arg(QString::fromUtf8(sqlite3_errmsg(connection)))};
}

/// Logs the result \p code of \p sql and classifies it.
Failure classifySqliteError(sqlite3 *connection, int code, const char *sql)
{
    const char *reason = code == SQLITE_BUSY ? sqlite3_errstr(code) : sqlite3_errmsg(connection);
    qCWarning(lcServer, "Statement failed (%s): %s", reason, sql);
    switch (code) {
    case SQLITE_ERROR:
    case SQLITE_TOOBIG:
    case SQLITE_CONSTRAINT:
    case SQLITE_MISMATCH:
    case SQLITE_MISUSE:
    case SQLITE_RANGE: return Failure::InternalError;
    default: return Failure::Unavailable;
    }
}

int bindValue(sqlite3_stmt *statement, int position, const SqlValue &value)
{
    const char *data = value.bytes.constData(); // never null, which would bind NULL
    const auto size = static_cast<sqlite3_uint64>(value.bytes.size());
    switch (value.type) {
    case SqlValue::Type::Integer: return sqlite3_bind_int64(statement, position, value.integer);
    case SqlValue::Type::Text:
        return sqlite3_bind_text64(statement, position, data, size, SQLITE_TRANSIENT, SQLITE_UTF8);
    case SqlValue::Type::Blob: return sqlite3_bind_blob64(statement, position, data, size, SQLITE_TRANSIENT);
    case SqlValue::Type::Null: break;
    }
    return sqlite3_bind_null(statement, position);
}

/// Implements the SQL function `octet_length`, which SQLite has only since version 3.43.
void octetLength(sqlite3_context *context, int /*count*/, sqlite3_value **arguments)
{
    sqlite3_result_int(context, sqlite3_value_bytes(*arguments));
}

/// Steps through a bound statement. The destructor resets the statement, and then calls `onReset`.
class SqliteResultSet final : public ResultSet
{
public:
    explicit SqliteResultSet(Failure failure) : m_failure(failure) {}
    SqliteResultSet(const Database &database, sqlite3_stmt *statement, std::function<void()> onReset)
        : m_database(&database),
          m_statement(statement),
          m_onReset(std::move(onReset))
    {
        step();
        m_hasAffectedRows = !m_failure && sqlite3_changes(sqlite3_db_handle(m_statement)) > 0;
    }
    ~SqliteResultSet() override
    {
        sqlite3_reset(m_statement);
        if (m_onReset)
            m_onReset();
    }

    bool next() override
    {
        if (!std::exchange(m_isBeforeFirstRow, false) && m_hasRow)
            step();
        return m_hasRow;
    }
    std::optional<Failure> failure() const override { return m_failure; }
    bool hasAffectedRows() const override { return m_hasAffectedRows; }

    int columnCount() const override { return sqlite3_column_count(m_statement); }
    bool isNull(int column) const override { return sqlite3_column_type(m_statement, column) == SQLITE_NULL; }
    qint64 integer(int column) const override { return sqlite3_column_int64(m_statement, column); }
    QByteArray bytes(int column) const override
    {
        const auto *data = static_cast<const char *>(sqlite3_column_blob(m_statement, column));
        return {data, sqlite3_column_bytes(m_statement, column)};
    }

private:
    void step()
    {
        const int code = sqlite3_step(m_statement);
        m_hasRow = code == SQLITE_ROW;
        if (code == SQLITE_INTERRUPT && m_database->isCanceled())
            m_failure = Failure::Unavailable;
        else if (!m_hasRow && code != SQLITE_DONE)
            m_failure = classifySqliteError(sqlite3_db_handle(m_statement), code, sqlite3_sql(m_statement));
    }

    const Database *m_database = nullptr;
    sqlite3_stmt *m_statement = nullptr;
    std::function<void()> m_onReset;
    std::optional<Failure> m_failure;
    bool m_isBeforeFirstRow = true;
    bool m_hasRow = false;
    bool m_hasAffectedRows = false;
};

/// Creates \p path with owner-only permissions. SQLite copies them to the -wal and -shm files.
Result<void> createPrivateFile(const QString &path)
{
    const auto owner = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
    QDir folder = QFileInfo(path).dir();
    if (!folder.exists()) {
        if (!folder.mkpath(u"."_s))
            return Error{ErrorKind::StoreUnavailable, u"Cannot create the folder %1."_s.arg(folder.path())};
        QFile::setPermissions(folder.path(), owner | QFileDevice::ExeOwner);
    }
    QFile file(path);
    if (file.exists())
        return {};
    if (!file.open(QIODevice::ReadWrite, owner))
        return Error{ErrorKind::StoreUnavailable,
                     u"Cannot create the file %1: %2."_s.arg(path, file.errorString())};
    return {};
}

} // namespace

SqliteDatabase::SqliteDatabase(std::unique_ptr<DatabaseLock> lock)
    : Database(Writers::Single),
      m_lock(std::move(lock))
{
}

Result<std::unique_ptr<Database>> SqliteDatabase::open(const QString &path, OpenMode mode)
{
    const bool isReadOnly = mode == OpenMode::ReadOnly;
    if (isReadOnly && !QFile::exists(path))
        return Error{ErrorKind::NotFound, u"The database file does not exist."_s};
    if (!isReadOnly)
        TRY(createPrivateFile(path));
    auto lock = DatabaseLock::acquire(path, Milliseconds(sqliteBusyTimeoutMs));
    if (!lock)
        return Error{ErrorKind::StoreUnavailable,
                     u"Cannot open the database: %1."_s.arg(lock.error().detail)};
    std::unique_ptr<SqliteDatabase> database(new SqliteDatabase(*std::move(lock)));
    sqlite3 *&connection = database->m_connection;
    const int access = isReadOnly ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE;
    const int flags = SQLITE_OPEN_NOMUTEX | access;
    // A read-only connection queries the journal mode, which fails if the file is not a database.
    const char *settings = isReadOnly ? "PRAGMA journal_mode" : sqliteWriterSettings;
    if (sqlite3_open_v2(QFile::encodeName(path).constData(), &connection, flags, nullptr) != SQLITE_OK ||
        sqlite3_busy_timeout(connection, sqliteBusyTimeoutMs) != SQLITE_OK ||
        sqlite3_create_function(connection, "octet_length", 1, SQLITE_UTF8, nullptr, octetLength, nullptr,
                                nullptr) != SQLITE_OK ||
        sqlite3_exec(connection, settings, nullptr, nullptr, nullptr) != SQLITE_OK)
        return openError(connection);
    // `daybook-server restore` may have replaced the file while this connection waited for its lock.
    int hasMoved = 0;
    sqlite3_file_control(connection, "main", SQLITE_FCNTL_HAS_MOVED, &hasMoved);
    if (hasMoved != 0)
        return Error{ErrorKind::StoreBusy, u"The database file was replaced. Try again."_s};
    sqlite3_progress_handler(connection, instructionsPerDeadlineCheck, shouldInterrupt, database.get());
    return std::unique_ptr<Database>(std::move(database));
}

int SqliteDatabase::shouldInterrupt(void *database)
{
    const auto *self = static_cast<const SqliteDatabase *>(database);
    // A slow COMMIT that has ended the transaction must not be reported as failed.
    const bool isOverdue = self->m_deadline.hasExpired() && sqlite3_get_autocommit(self->m_connection) == 0;
    return isOverdue || self->isCanceled();
}

SqliteDatabase::~SqliteDatabase()
{
    for (sqlite3_stmt *statement : std::as_const(m_statements))
        sqlite3_finalize(statement);
    sqlite3_close(m_connection);
}

std::unique_ptr<ResultSet> SqliteDatabase::query(const char *sql, std::span<const SqlValue> values)
{
    m_deadline = statementDeadline();
    sqlite3_stmt *statement = m_statements.value(QByteArray::fromRawData(sql, qsizetype(qstrlen(sql))));
    int code = SQLITE_OK;
    if (statement == nullptr) {
        code = sqlite3_prepare_v3(m_connection, sql, -1, SQLITE_PREPARE_PERSISTENT, &statement, nullptr);
        if (code == SQLITE_OK)
            m_statements.insert(sql, statement);
    }
    for (std::size_t i = 0; i < values.size() && code == SQLITE_OK; ++i)
        code = bindValue(statement, static_cast<int>(i) + 1, values[i]);
    if (code == SQLITE_OK)
        code = lockForWriting(statement);
    if (code != SQLITE_OK)
        return std::make_unique<SqliteResultSet>(classifySqliteError(m_connection, code, sql));
    return std::make_unique<SqliteResultSet>(*this, statement, [this] { unlockIfFinished(); });
}

int SqliteDatabase::lockForWriting(sqlite3_stmt *statement)
{
    // `VACUUM INTO` counts as a write, but must not block the writers during a backup.
    if (m_hasWriteLock || sqlite3_stmt_readonly(statement) != 0 ||
        sqlite3_db_readonly(m_connection, "main") != 0)
        return SQLITE_OK;
    m_hasWriteLock = m_lock->tryLockForWriting(Milliseconds(sqliteBusyTimeoutMs));
    return m_hasWriteLock ? SQLITE_OK : SQLITE_BUSY;
}

void SqliteDatabase::unlockIfFinished()
{
    if (m_hasWriteLock && sqlite3_txn_state(m_connection, "main") != SQLITE_TXN_WRITE) {
        m_lock->unlockForWriting();
        m_hasWriteLock = false;
    }
}

std::optional<int> SqliteDatabase::schemaVersion()
{
    // Other applications set user_version too, so look for a table that every schema version has.
    const auto tables = queryInt("SELECT count(*) FROM sqlite_master WHERE name = 'idempotency_records'");
    return tables == 1 ? queryInt("PRAGMA user_version") : tables;
}

std::optional<int> SqliteDatabase::beginMigration()
{
    return beginWrite() ? std::nullopt : queryInt("PRAGMA user_version");
}

bool SqliteDatabase::executeSchemaStatement(const char *sql) { return run(sql); }

bool SqliteDatabase::endMigration(int version)
{
    return run(("PRAGMA user_version = " + QByteArray::number(version)).constData()) && run("COMMIT");
}

} // namespace daybook::server

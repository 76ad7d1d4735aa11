#include "sync/server/storage/sqlitedatabase.h"

#include "sync/core/logging.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace daybook::server {
namespace {

/// How long to wait for a lock that another process holds, such as `account add` or `purge`.
constexpr int sqliteBusyTimeoutMs = 1000;

/// Primary result codes from sqlite3.h. The Qt driver reports them as strings.
enum SqliteCode {
    None = 0, // a driver error, such as a parameter count mismatch
    GeneralError = 1,
    Corrupt = 11,
    TooBig = 18,
    Constraint,
    Mismatch,
    Misuse,
    Range = 25,
    NotADatabase
};

int primaryCode(const QSqlError &error) { return error.nativeErrorCode().toInt() & 0xff; }

Error openError(const QSqlError &error)
{
    const int code = primaryCode(error);
    const bool damaged = code == Corrupt || code == NotADatabase;
    return {damaged ? ErrorKind::StoreCorrupt : ErrorKind::StoreUnavailable,
            QStringLiteral("Cannot open the database: %1.").arg(error.text())};
}

/// Creates \p path with owner-only permissions. SQLite copies them to the -wal and -shm files.
Result<void> createPrivateFile(const QString &path)
{
    const auto owner = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
    QDir folder = QFileInfo(path).dir();
    if (!folder.exists()) {
        if (!folder.mkpath(QStringLiteral(".")))
            return Error{ErrorKind::StoreUnavailable,
                         QStringLiteral("Cannot create the folder %1.").arg(folder.path())};
        QFile::setPermissions(folder.path(), owner | QFileDevice::ExeOwner);
    }
    QFile file(path);
    if (file.exists())
        return {};
    if (!file.open(QIODevice::ReadWrite, owner))
        return Error{ErrorKind::StoreUnavailable,
                     QStringLiteral("Cannot create the file %1: %2.").arg(path, file.errorString())};
    return {};
}

} // namespace

Result<std::unique_ptr<Database>> SqliteDatabase::open(const QString &path, OpenMode mode)
{
    const bool isReadOnly = mode == OpenMode::ReadOnly;
    if (isReadOnly && !QFile::exists(path))
        return Error{ErrorKind::NotFound, QStringLiteral("The database file does not exist.")};
    TRY(isReadOnly ? Result<void>() : createPrivateFile(path));
    std::unique_ptr<SqliteDatabase> database(new SqliteDatabase);
    QSqlDatabase &connection = database->m_database;
    connection.setDatabaseName(path);
    connection.setConnectOptions(QStringLiteral("QSQLITE_BUSY_TIMEOUT=%1").arg(sqliteBusyTimeoutMs) +
                                 QLatin1StringView(isReadOnly ? ";QSQLITE_OPEN_READONLY" : ""));
    if (!connection.open())
        return openError(connection.lastError());
    // Setting the journal mode writes to the file.
    const char *journalMode = isReadOnly ? "PRAGMA journal_mode" : "PRAGMA journal_mode = WAL";
    for (const char *pragma : {journalMode, "PRAGMA synchronous = FULL", "PRAGMA foreign_keys = ON"}) {
        if (const QSqlError error = database->executeUncached(QLatin1StringView(pragma)); error.isValid())
            return openError(error);
    }
    return std::unique_ptr<Database>(std::move(database));
}

std::optional<Failure> SqliteDatabase::execute(const char *sql)
{
    QSqlError error;
    QSqlQuery *query = prepared(sql, error);
    if (query != nullptr) {
        if (!query->exec())
            error = query->lastError();
        query->finish();
    }
    return error.isValid() ? std::optional(classifyError(sql, error)) : std::nullopt;
}

// The driver would store a null string as NULL, so it is bound as an empty string; use an invalid QVariant
// for NULL. SQLite strips one leading byte order mark from UTF-16 text, so an extra one is prepended.
QVariant SqliteDatabase::toBindValue(const QVariant &value) const
{
    if (value.metaType().id() != QMetaType::QString)
        return value;
    const QString text = value.toString();
    if (text.isNull())
        return QStringLiteral("");
    return text.startsWith(QChar(0xFEFF)) || text.startsWith(QChar(0xFFFE)) ? QChar(0xFEFF) + text : text;
}

Failure SqliteDatabase::classifyError(const char *sql, const QSqlError &error) const
{
    qCWarning(lcServer, "Statement failed (%s): %s", qUtf8Printable(error.text()), sql);
    switch (primaryCode(error)) {
    case None:
    case GeneralError:
    case TooBig:
    case Constraint:
    case Mismatch:
    case Misuse:
    case Range: return Failure::InternalError;
    default: return Failure::Unavailable;
    }
}

std::optional<int> SqliteDatabase::schemaVersion() const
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
    const QSqlError error = executeUncached(QStringLiteral("PRAGMA user_version = %1").arg(version));
    return !error.isValid() && run("COMMIT");
}

} // namespace daybook::server

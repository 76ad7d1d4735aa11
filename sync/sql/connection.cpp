#include "sync/sql/connection.h"

#include "sync/sql/migrator.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSqlError>
#include <QTemporaryFile>
#include <QUrl>
#include <QUuid>

namespace daybook {

namespace {

constexpr QLatin1StringView temporaryFileSuffix(".new-");
constexpr QFileDevice::Permissions ownerOnlyFile = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
constexpr QFileDevice::Permissions ownerOnlyFolder = ownerOnlyFile | QFileDevice::ExeOwner;

/// Makes the folder of \p path, private to the user. One that exists is left as it is: it may be shared.
Result<void> createParentFolder(const QString &path)
{
    const QFileInfo folder(QFileInfo(path).absolutePath());
    if (folder.isDir())
        return {};
    // Another process may make it at the same moment.
    if (QDir().mkpath(folder.absolutePath() + QLatin1String("/..")) &&
        (QDir().mkdir(folder.absoluteFilePath(), ownerOnlyFolder) || folder.isDir()))
        return {};
    return Error{ErrorKind::StoreUnavailable,
                 QStringLiteral("the folder %1 cannot be made").arg(folder.absoluteFilePath())};
}

/// SQLite gives its side files the mode of the main file; this is for files that came from elsewhere.
void restrictPermissions(const QString &path)
{
    for (const auto *suffix : {"", "-wal", "-shm"}) {
        QFile file(path + QLatin1String(suffix));
        if (file.exists() && (file.permissions() & ~(ownerOnlyFile | QFile::ReadUser | QFile::WriteUser)))
            file.setPermissions(ownerOnlyFile);
    }
}

/// Whoever has the store open knows that nobody needs them any more: neither who makes the same one at this
/// moment, nor a rescue, which would have it locked.
void removeStaleTemporaryFiles(const QString &path)
{
    const QFileInfo store(path);
    const QString prefix = store.fileName() + temporaryFileSuffix;
    for (const QFileInfo &file : store.dir().entryInfoList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot)) {
        if (!file.fileName().startsWith(prefix))
            continue;
        if (file.isDir())
            QDir(file.filePath()).removeRecursively();
        else
            QFile::remove(file.filePath());
    }
}

/// SQLite makes the journal before the index to it, and removes it after that; unseen, since another program
/// may do so at this moment.
bool isWalMissing(const QString &path)
{
    const auto exists = [&path](const char *suffix) {
        return QFileInfo::exists(path + QLatin1String(suffix));
    };
    return exists("-shm") && !exists("-wal") && exists("-shm");
}

Error invalidDatabaseError(const QString &path, const QString &reason)
{
    return {ErrorKind::StoreCorrupt, QStringLiteral("%1 is left untouched: %2").arg(path, reason)};
}

Result<qint64> readPragma(Connection &connection, const QString &name)
{
    return selectOne(connection, QStringLiteral("PRAGMA ") + name, readNumber);
}

} // namespace

Connection::Connection(const QString &path)
    : m_database(QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QUuid::createUuid().toString()))
{
    // mode=rw: never make an empty file where there is none.
    m_database.setDatabaseName(QUrl::fromLocalFile(path).toString(QUrl::FullyEncoded) +
                               QLatin1String("?mode=rw"));
    m_database.setConnectOptions(
        QStringLiteral("QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1").arg(m_busyTimeout.count()));
}

Connection::~Connection()
{
    m_prepared.clear();
    const QString name = m_database.connectionName();
    m_database = QSqlDatabase();
    QSqlDatabase::removeDatabase(name);
}

Result<std::unique_ptr<Connection>> Connection::open(const QString &path)
{
    if (!QFileInfo::exists(path)) {
        if (const auto created = createDatabaseFile(path); !created)
            return created.error();
    }
    return openExisting(path);
}

QString Connection::temporaryNameTemplate(const QString &path)
{
    return path + temporaryFileSuffix + QLatin1StringView("XXXXXX");
}

Result<std::unique_ptr<Connection>> Connection::create(const QString &path, int version)
{
    std::unique_ptr<Connection> connection(new Connection(path));
    if (!connection->m_database.open())
        return fromSqlError(connection->m_database.lastError());
    // For good: what is purged can be given back to the file system, a few pages at a time.
    if (const auto set = execute(*connection, QStringLiteral("PRAGMA auto_vacuum = INCREMENTAL")); !set)
        return set.error();
    if (const auto prepared = connection->configure(); !prepared)
        return prepared.error();
    if (const auto migrated = migrate(*connection, version); !migrated)
        return migrated.error();
    return connection;
}

/// Builds the store under another name and moves it into place, so that no process ever meets a half-made
/// one, and an emptied file cannot be mistaken for a new one.
Result<void> Connection::createDatabaseFile(const QString &path)
{
    if (const auto created = createParentFolder(path); !created)
        return created;
    QTemporaryFile file(temporaryNameTemplate(path));
    if (!file.open()) {
        const bool readOnly = !QFileInfo(QFileInfo(path).absolutePath()).isWritable();
        return Error{readOnly ? ErrorKind::StoreReadOnly : ErrorKind::StoreUnavailable,
                     QStringLiteral("%1 cannot be made: %2").arg(path, file.errorString())};
    }
    file.close();
    auto created = create(file.fileName(), latestSchemaVersion());
    if (created)
        created->reset(); // its journal would keep the other name
    // Refuses to replace: then another process was faster, and its store is as good.
    if (created && file.rename(path))
        file.setAutoRemove(false);
    else if (!QFileInfo::exists(path))
        return created ? Error{ErrorKind::StoreUnavailable, QStringLiteral("%1 cannot be made").arg(path)}
                       : created.error();
    return {};
}

Result<std::unique_ptr<Connection>> Connection::openExisting(const QString &path)
{
    const QFileInfo file(path);
    if (!file.isFile())
        return Error{ErrorKind::StoreUnavailable, QStringLiteral("%1 is no file").arg(path)};
    // SQLite writes beside the file, too.
    if (!file.isWritable() || !QFileInfo(file.absolutePath()).isWritable())
        return Error{ErrorKind::StoreReadOnly,
                     QStringLiteral("%1 or its folder cannot be written to").arg(path)};
    if (file.size() == 0)
        return invalidDatabaseError(path, QStringLiteral("it is empty, so it was damaged"));
    if (isWalMissing(path))
        return invalidDatabaseError(path,
                                    QStringLiteral("its journal is gone, and with it what was written last"));
    std::unique_ptr<Connection> connection(new Connection(path));
    if (!connection->m_database.open())
        return fromSqlError(connection->m_database.lastError());

    const auto applicationId = readPragma(*connection, QStringLiteral("application_id"));
    if (!applicationId)
        return applicationId.error();
    if (*applicationId != storeApplicationId)
        return invalidDatabaseError(path, QStringLiteral("it belongs to another program"));
    const auto version = readPragma(*connection, QStringLiteral("user_version"));
    if (!version)
        return version.error();
    if (*version > latestSchemaVersion())
        return Error{ErrorKind::StoreTooNew, QStringLiteral("%1 has schema %2; this program knows up to %3")
                                                 .arg(path)
                                                 .arg(*version)
                                                 .arg(latestSchemaVersion())};

    restrictPermissions(path);
    if (const auto prepared = connection->configure(); !prepared)
        return prepared.error();
    if (*version < latestSchemaVersion())
        if (const auto migrated = migrate(*connection); !migrated)
            return migrated.error();
    removeStaleTemporaryFiles(path);
    return connection;
}

Result<void> Connection::configure()
{
    const auto mode = selectFirst(*this, QStringLiteral("PRAGMA journal_mode = WAL"), readText);
    if (!mode)
        return mode.error();
    if (mode->value_or(QString()) != QLatin1String("wal"))
        return Error{ErrorKind::StoreUnavailable,
                     QStringLiteral("the file system cannot share a store between processes (no WAL)")};
    // SQLite itself would sleep longer and longer for a lock, and come too late again and again while a queue
    // drains: from now on it only sleeps a millisecond, and Statement asks again.
    for (const auto &setting :
         {QStringLiteral("PRAGMA synchronous = FULL"), QStringLiteral("PRAGMA foreign_keys = ON"),
          QStringLiteral("PRAGMA fullfsync = ON"),     // Required for durability on macOS; ignored elsewhere.
          QStringLiteral("PRAGMA secure_delete = ON"), // what was given up must not stay in free pages
          QStringLiteral("PRAGMA busy_timeout = 1")})
        if (const auto set = execute(*this, setting); !set)
            return set.error();
    return {};
}

QStringList Connection::preparedStatements() const
{
    QStringList texts;
    for (const auto &[sql, query] : m_prepared)
        texts.append(sql);
    return texts;
}

QSqlQuery Connection::takePrepared(const QString &sql)
{
    if (auto cached = m_prepared.extract(sql))
        return std::move(cached.mapped());
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    query.prepare(sql); // an error shows when it is executed
    return query;
}

void Connection::cachePrepared(const QString &sql, QSqlQuery query)
{
    if (!query.lastError().isValid()) // one that failed may never have been prepared at all
        m_prepared.insert_or_assign(sql, std::move(query));
}

} // namespace daybook

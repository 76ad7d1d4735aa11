#include "sync/storage/sql/connection.h"

#include "sync/core/result.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/locks/databaselock.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSqlError>
#include <QTemporaryFile>
#include <QUrl>
#include <QUuid>

#include <cerrno>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView temporaryFileSuffix(".new-");
constexpr qint64 walHeaderSize = 32;
constexpr qint64 framesPerCheckpoint = 1000; // SQLite's default
constexpr QFileDevice::Permissions ownerOnlyFile = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
constexpr QFileDevice::Permissions ownerOnlyFolder = ownerOnlyFile | QFileDevice::ExeOwner;

/// Creates the folder of \p path with owner-only permissions. An existing folder is not changed, because it
/// may be shared.
Result<void> createParentFolder(const QString &path)
{
    const QFileInfo folder(QFileInfo(path).absolutePath());
    if (folder.isDir())
        return {};
    // Another process may be creating the folder concurrently.
    if (QDir().mkpath(folder.absolutePath() + "/.."_L1) &&
        (QDir().mkdir(folder.absoluteFilePath(), ownerOnlyFolder) || folder.isDir()))
        return {};
    return Error{ErrorKind::StoreUnavailable,
                 errorDetail(QT_TRANSLATE_NOOP("Error", "cannot create the folder %1"))
                     .arg(folder.absoluteFilePath())};
}

/// Restricts a database that was copied from elsewhere to its owner. SQLite gives new WAL files the mode of
/// the main file.
void restrictPermissions(const QString &path)
{
    for (const auto *suffix : {"", "-wal", "-shm"}) {
        QFile file(path + QLatin1String(suffix));
        if (file.exists() && (file.permissions() & ~(ownerOnlyFile | QFile::ReadUser | QFile::WriteUser)))
            restrictToOwner(file);
    }
}

/// Removes temporary files of killed processes. This is safe once the database is open: a concurrent creation
/// has already lost the race, and a running recovery would hold an exclusive lock.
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

/// Returns true if the WAL index exists without its WAL. SQLite creates the WAL first and removes it last, so
/// the index is checked twice to rule out a race with another process.
Result<bool> isWalMissing(const QString &path)
{
    const QString index = path + "-shm"_L1;
    if (!QFileInfo::exists(index))
        return false;
    TRY_ASSIGN(const bool hasWal, fileExists(path + "-wal"_L1));
    return !hasWal && QFileInfo::exists(index);
}

Error invalidDatabaseError(const QString &path, const QString &reason)
{
    return {ErrorKind::StoreCorrupt,
            errorDetail(QT_TRANSLATE_NOOP("Error", "cannot open %1: %2")).arg(path, reason)};
}

Result<qint64> readPragma(Connection &connection, const QString &name)
{
    return selectOne(connection, u"PRAGMA "_s + name, readNumber);
}

Result<void> checkFileFormat(Connection &connection, const QString &path, int maximumVersion)
{
    TRY_ASSIGN(const auto applicationId, readPragma(connection, u"application_id"_s));
    if (applicationId != storeApplicationId)
        return invalidDatabaseError(path, u"the file is not a Daybook database"_s);
    TRY_ASSIGN(const int version, connection.userVersion());
    return checkSchemaVersion(path, version, maximumVersion);
}

/// Returns true if \p error from opening \p path is caused by a full disk. SQLite does not report why it
/// cannot create a file.
bool isCausedByFullDisk(const Error &error, const QString &path)
{
    QTemporaryFile probe(Connection::temporaryNameTemplate(path));
    return error.kind == ErrorKind::DiskFull ||
           (error.kind == ErrorKind::StoreUnavailable && !probe.open() && isOutOfSpace(errno));
}

/// Returns the text that marks the names of the read-only connections to \p path.
QString readOnlyMarker(const QString &path) { return u"<read-only %1>"_s.arg(path); }

} // namespace

Result<void> checkSchemaVersion(const QString &path, qint64 version, int maximumVersion)
{
    if (version > maximumVersion)
        return Error{
            ErrorKind::StoreTooNew,
            errorDetail(
                QT_TRANSLATE_NOOP(
                    "Error",
                    "%1 has schema version %2, but this version of the application supports only up to %3"))
                .arg(path, QString::number(version), QString::number(maximumVersion))};
    if (version <= 0)
        return invalidDatabaseError(path, u"the schema version is damaged"_s);
    if (version < oldestSchemaVersion)
        return Error{
            ErrorKind::StoreUnavailable,
            errorDetail(QT_TRANSLATE_NOOP("Error", "the file %1 is from an earlier major version and was not "
                                                   "changed; convert its data, or open it with that version"))
                .arg(path),
            storecode::tooOld};
    return {};
}

Connection::Connection(const QString &path, Access access)
    : m_path(path),
      m_access(access),
      m_database(QSqlDatabase::addDatabase(
          u"QSQLITE"_s,
          QUuid::createUuid().toString() + (access == Access::ReadOnly ? readOnlyMarker(path) : QString()))),
      m_turnstile(QFileInfo(path).absolutePath())
{
    // mode=rw prevents SQLite from creating an empty file.
    QString uri = fileUri(path) + "?mode=rw"_L1;
    if (access == Access::ReadOnly) {
        // With readonly_shm, SQLite builds the WAL index in memory and uses the index file only for locks.
        // That fails if the index file is missing or the WAL is only a header. A WAL without changes can be
        // ignored.
        const qint64 walSize = QFileInfo(path + "-wal"_L1).size();
        if (walSize == walHeaderSize || (walSize < walHeaderSize && !QFileInfo::exists(path + "-shm"_L1)))
            m_unlockedFileTime = QFileInfo(path).lastModified();
        uri += QLatin1String(m_unlockedFileTime ? "&immutable=1" : "&readonly_shm=1");
    }
    m_database.setDatabaseName(uri);
    m_database.setConnectOptions(u"QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1"_s.arg(m_busyTimeout.count()));
}

Connection::~Connection()
{
    m_prepared.clear();
    if (m_lock) // The last connection moves the WAL into the file.
        m_lock->tryLockExclusively();
    const QString name = m_database.connectionName();
    m_database = QSqlDatabase();
    QSqlDatabase::removeDatabase(name);
}

Result<std::unique_ptr<Connection>> Connection::openOrCreate(const QString &path, int maximumVersion,
                                                             const Initializer &initialize)
{
    if (isNetworkPath(path)) // WAL mode requires shared memory; see https://www.sqlite.org/wal.html.
        return Error{ErrorKind::StoreUnavailable,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "%1 is in a network folder, where a database can "
                                                            "be damaged; choose a folder on this computer"))
                         .arg(QDir::toNativeSeparators(path)),
                     storecode::otherComputer};
    TRY_ASSIGN(const bool exists, fileExists(path));
    if (!exists)
        TRY(createDatabaseFile(path, initialize));
    return openExisting(path, maximumVersion);
}

QString Connection::fileUri(const QString &path)
{
    // QUrl would make the server of a Windows network path the authority, which SQLite refuses.
    const QString absolutePath = QFileInfo(path).absoluteFilePath();
    return (absolutePath.startsWith(u'/') ? "file://"_L1 : "file:///"_L1) +
           QString::fromLatin1(QUrl::toPercentEncoding(absolutePath, "/:"));
}

QString Connection::temporaryNameTemplate(const QString &path)
{
    return path + temporaryFileSuffix + "XXXXXX"_L1;
}

Result<std::unique_ptr<Connection>> Connection::open(const QString &path, Access access)
{
    std::unique_ptr<Connection> connection(new Connection(path, access));
    TRY_ASSIGN(connection->m_lock, DatabaseLock::acquire(path, connection->m_busyTimeout));
    errno = 0;
    if (!connection->m_database.open()) {
        const int systemError = errno;
        return fromSqlError(connection->m_database.lastError(), systemError);
    }
    TRY(connection->userVersion()); // The first read creates the WAL and its index.
    return connection;
}

Result<std::unique_ptr<Connection>> Connection::create(const QString &path)
{
    TRY_ASSIGN(auto connection, open(path, Access::ReadWrite));
    // Lets Retention shrink the file. The mode must be set before the first table is created.
    TRY(execute(*connection, u"PRAGMA auto_vacuum = INCREMENTAL"_s));
    TRY(connection->configure());
    TRY(execute(*connection, u"PRAGMA application_id = %1"_s.arg(storeApplicationId)));
    return connection;
}

/// Builds the database under a temporary name and then renames it. No process can therefore see a partial
/// database, and an empty file always indicates damage.
Result<void> Connection::createDatabaseFile(const QString &path, const Initializer &initialize)
{
    TRY(createParentFolder(path));
    QTemporaryFile file(temporaryNameTemplate(path));
    if (!file.open()) {
        const bool readOnly = !QFileInfo(QFileInfo(path).absolutePath()).isWritable();
        return Error{readOnly ? ErrorKind::StoreReadOnly : ErrorKind::StoreUnavailable,
                     u"cannot create %1: %2"_s.arg(path, file.errorString())};
    }
    file.close();
    // The connection must close before the rename, or the WAL would keep the temporary name.
    const auto created = [&]() -> Result<void> {
        TRY_ASSIGN(const auto connection, create(file.fileName()));
        return initialize(*connection);
    }();
    // rename() does not overwrite. If another process created the database first, that file is used.
    if (created && file.rename(path))
        file.setAutoRemove(false);
    else if (!QFileInfo::exists(path))
        return created ? Error{ErrorKind::StoreUnavailable, u"cannot create %1"_s.arg(path)}
                       : created.error();
    return {};
}

Result<std::unique_ptr<Connection>> Connection::openExisting(const QString &path, int maximumVersion)
{
    const QFileInfo file(path);
    if (!file.isFile())
        return Error{ErrorKind::StoreUnavailable, u"%1 is not a file"_s.arg(path)};
    // SQLite also creates the WAL and its index in the folder.
    if (!file.isWritable() || !QFileInfo(file.absolutePath()).isWritable())
        return Error{ErrorKind::StoreReadOnly,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "%1 or its folder is not writable")).arg(path)};
    if (file.size() == 0)
        return invalidDatabaseError(
            path, errorDetail(QT_TRANSLATE_NOOP("Error", "the file is empty, which indicates damage")));
    TRY_ASSIGN(const bool hasLostWal, isWalMissing(path));
    if (hasLostWal)
        return invalidDatabaseError(path,
                                    u"its write-ahead log is missing, so the latest changes are lost"_s);
    // The connections of a process share one WAL index, so they cannot differ in their access.
    const bool isReadOnly = !QSqlDatabase::connectionNames().filter(readOnlyMarker(path)).isEmpty();
    auto opened = open(path, isReadOnly ? Access::ReadOnly : Access::ReadWrite);
    if (!opened && isCausedByFullDisk(opened.error(), path))
        opened = open(path, Access::ReadOnly);
    TRY_ASSIGN(auto connection, std::move(opened));

    if (const auto supported = checkFileFormat(*connection, path, maximumVersion); !supported) {
        // The last connection moves the WAL into the file when it closes, unless that connection is
        // read-only.
        Connection last(path, Access::ReadWrite);
        last.m_database.setDatabaseName(fileUri(path) + "?mode=ro"_L1);
        if (QFileInfo(path + "-wal"_L1).size() > 0 && last.m_database.open() && last.userVersion())
            connection.reset();
        return supported.error();
    }

    restrictPermissions(path);
    TRY(connection->configure());
    removeStaleTemporaryFiles(path);
    return connection;
}

Result<void> Connection::configure()
{
    TRY_ASSIGN(const auto mode, selectFirst(*this, u"PRAGMA journal_mode = WAL"_s, readText));
    if (mode.value_or(QString()) != "wal"_L1 && m_access == Access::ReadWrite)
        return Error{ErrorKind::StoreUnavailable, u"the file system does not support SQLite's WAL mode"_s};
    // SQLite's busy handler backs off, which would delay a save long after the lock has been released.
    // Statement::execute() polls for the lock instead.
    for (const auto &setting :
         {u"PRAGMA synchronous = FULL"_s, u"PRAGMA foreign_keys = ON"_s,
          u"PRAGMA fullfsync = ON"_s,      // Required for durability on macOS; ignored elsewhere.
          u"PRAGMA secure_delete = ON"_s,  // Overwrites discarded data in free pages.
          u"PRAGMA temp_store = MEMORY"_s, // Faster, and lets queries sort on a full disk.
          u"PRAGMA busy_timeout = 0"_s})
        TRY(execute(*this, setting));
    if (m_access == Access::ReadWrite) {
        TRY(userVersion()); // If the journal mode has changed, the next read creates the WAL index.
        m_lock->protectWal();
        // An automatic checkpoint keeps the write lock, so a save would wait for its two flushes.
        if (!isWindows)
            TRY(execute(*this, u"PRAGMA wal_autocheckpoint = 0"_s));
    }
    return {};
}

void Connection::finishWrite()
{
    if (m_lock->walFrameCount() < framesPerCheckpoint)
        return m_lock->unlockForWriting();
    // The next commit repeats a checkpoint that fails.
    m_lock->unlockForCheckpoint(
        [this] { QSqlQuery(m_database).exec(u"PRAGMA main.wal_checkpoint(PASSIVE)"_s); });
}

Result<void> Connection::leaveWalMode()
{
    if (!m_lock->tryLockExclusively(m_busyTimeout))
        return busyError();
    TRY(selectOne(*this, u"PRAGMA main.journal_mode = DELETE"_s, readText));
    return {};
}

Result<void> Connection::vacuumInto(const QString &path)
{
    m_lock->lockForReading();
    const Result<void> written = execute(*this, u"VACUUM INTO ?"_s, path);
    m_lock->unlockForReading();
    return written;
}

Result<void> Connection::checkWritable() const
{
    if (m_access == Access::ReadWrite)
        return {};
    return Error{ErrorKind::DiskFull,
                 errorDetail(QT_TRANSLATE_NOOP("Error", "the disk is full; free some space and start again")),
                 storecode::openedOnFullDisk};
}

Result<void> Connection::checkUnchanged() const
{
    return m_unlockedFileTime && *m_unlockedFileTime != QFileInfo(m_path).lastModified() ? checkWritable()
                                                                                         : Result<void>();
}

Error Connection::handleError(const QSqlError &sqlError, int systemError)
{
    const Error error = fromSqlError(sqlError, systemError);
    if (error.code == storecode::ioError)
        m_ioStatus = error;
    if (m_writeStatus && error.kind != ErrorKind::StoreBusy)
        m_writeStatus = error;
    const auto cause = error.kind == ErrorKind::StoreReadOnly ? checkWritable() : checkUnchanged();
    return cause ? error : cause.error();
}

Result<int> Connection::userVersion()
{
    TRY_ASSIGN(const auto version, readPragma(*this, u"user_version"_s));
    return static_cast<int>(version);
}

Result<void> Connection::setUserVersion(int version)
{
    return execute(*this, u"PRAGMA user_version = %1"_s.arg(version));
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
    return query;
}

void Connection::cachePrepared(const QString &sql, QSqlQuery query)
{
    if (!query.lastError().isValid()) // The error may mean that preparation failed.
        m_prepared.insert_or_assign(sql, std::move(query));
}

} // namespace daybook

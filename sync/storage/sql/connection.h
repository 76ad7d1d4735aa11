#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/storage/sql/insertbuffer.h"
#include "sync/storage/sql/turnstile.h"

#include <QDateTime>
#include <QSqlDatabase>
#include <QSqlQuery>

#include <functional>
#include <memory>
#include <unordered_map>

namespace daybook {

class DatabaseLock;

/// The `PRAGMA application_id` of a client database: "Dayb" in ASCII.
constexpr int storeApplicationId = 0x44617962;
/// The oldest supported Connection::userVersion(). Lower numbers belong to earlier major versions, or were
/// never released.
constexpr int oldestSchemaVersion = 14;

/// Checks the schema \p version of the database at \p path. Fails with StoreTooNew if it exceeds
/// \p maximumVersion, and with storecode::tooOld if it precedes oldestSchemaVersion.
Result<void> checkSchemaVersion(const QString &path, qint64 version, int maximumVersion);

/// Owns an SQLite connection to a Daybook database.
///
/// The connection uses WAL mode, `synchronous = FULL` and foreign keys. New files have mode 0600, and new
/// folders 0700. A DatabaseLock complements the locks of SQLite. Use and destroy the connection only in the
/// thread that opened it.
class Connection
{
public:
    /// Creates the tables of a new database.
    using Initializer = std::function<Result<void>(Connection &)>;

    /// Opens the file \p path without migrating it; see openDatabase(). If the file does not exist, creates
    /// it and its folder, and calls \p initialize before any other process can open the file.
    ///
    /// Fails like checkSchemaVersion() or DatabaseLock::acquire(), or with StoreCorrupt if the file is empty
    /// or of another kind. The file is not modified in these cases.
    ///
    /// If the disk has no space for the WAL index, opens the file only for reading; see checkWritable().
    static Result<std::unique_ptr<Connection>> openOrCreate(const QString &path, int maximumVersion,
                                                            const Initializer &initialize);
    /// Creates a database without tables in the existing empty file \p path. No other connection may use the
    /// file.
    static Result<std::unique_ptr<Connection>> create(const QString &path);
    /// Returns the URI of the file at \p path, without a query; see https://www.sqlite.org/uri.html.
    static QString fileUri(const QString &path);
    /// Returns a QTemporaryFile template for files next to the database \p path. openOrCreate() removes
    /// leftover files that match the template.
    static QString temporaryNameTemplate(const QString &path);
    ~Connection();
    Q_DISABLE_COPY_MOVE(Connection)

    const QSqlDatabase &database() const { return m_database; }

    /// Fails with storecode::openedOnFullDisk if the connection can only read. Further connections of this
    /// process to the file have the same restriction, until all of them are closed.
    Result<void> checkWritable() const;
    /// Returns the latest storecode::ioError of any statement, or success if there was none.
    Result<void> ioStatus() const { return m_ioStatus; }

    /// Returns the schema version, which SQLite stores as `PRAGMA user_version`.
    Result<int> userVersion();
    Result<void> setUserVersion(int version);

    /// Returns how long a statement waits for another writer before it fails with StoreBusy.
    Milliseconds busyTimeout() const { return m_busyTimeout; }
    void setBusyTimeout(Milliseconds timeout) { m_busyTimeout = timeout; }

    /// Moves the WAL into the file and removes it. Fails with StoreBusy if another connection is open. No
    /// other connection can open the file until this one is closed.
    Result<void> leaveWalMode();
    /// Writes a consistent copy of the database to \p path, which is missing or an empty file.
    Result<void> vacuumInto(const QString &path);

    /// Lets other connections write. Call it between the transactions of a long task; see Turnstile.
    void yieldWriteLock() const { m_turnstile.yield(); }

    /// Returns the SQL of all cached prepared statements. Tests use this to inspect query plans.
    QStringList preparedStatements() const;

private:
    friend class InsertBuffer;
    friend class ReadTransaction;
    friend class Statement;
    friend class Transaction;

    enum class Access { ReadWrite, ReadOnly };

    Connection(const QString &path, Access access);
    static Result<std::unique_ptr<Connection>> open(const QString &path, Access access);
    static Result<std::unique_ptr<Connection>> openExisting(const QString &path, int maximumVersion);
    static Result<void> createDatabaseFile(const QString &path, const Initializer &initialize);
    Result<void> configure();
    /// Releases the write lock after a commit, and runs a checkpoint if the WAL is long.
    void finishWrite();
    /// Converts the error of a statement like fromSqlError(), and updates ioStatus().
    Error handleError(const QSqlError &sqlError, int systemError);
    /// Fails if the connection reads without locks, and another process has modified the file.
    Result<void> checkUnchanged() const;

    /// Removes the prepared statement for \p sql from the cache, or returns an unprepared query.
    QSqlQuery takePrepared(const QString &sql);
    void cachePrepared(const QString &sql, QSqlQuery query);

    /// Hashes SQL by length, which is cheaper than hashing the long text and rarely collides.
    struct LengthHash
    {
        std::size_t operator()(const QString &sql) const { return static_cast<std::size_t>(sql.size()); }
    };

    QString m_path;
    Access m_access;
    std::optional<QDateTime> m_unlockedFileTime; ///< the modification time, if the file is read without locks
    Result<void> m_ioStatus;
    std::optional<Result<void>> m_writeStatus; ///< set during a Transaction; see Transaction::status()
    bool m_isInReadTransaction = false;
    std::unique_ptr<DatabaseLock> m_lock; ///< null until open() has acquired it
    QSqlDatabase m_database;
    Turnstile m_turnstile;
    InsertBuffer m_inserts{*this};
    Milliseconds m_busyTimeout = std::chrono::seconds(5);
    std::unordered_map<QString, QSqlQuery, LengthHash> m_prepared;
};

} // namespace daybook

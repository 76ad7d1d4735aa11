#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"

#include <QSqlDatabase>
#include <QSqlQuery>

#include <memory>
#include <unordered_map>

namespace daybook {

/// One SQLite connection to a store file: WAL, synchronous=FULL, foreign keys on, file mode 0600, folder
/// 0700.
/// **Thread:** the one that opened it; closed when it ends.
class Connection
{
public:
    /// Opens \p path, making file and folder where they are missing, and brings the schema up to date. A
    /// newer schema is refused (StoreTooNew), a file that is no database or was emptied too (StoreCorrupt);
    /// neither is touched.
    static Result<std::unique_ptr<Connection>> open(const QString &path);
    /// Makes a store of an older schema (0: without any table) in the empty file \p path. Nobody else may
    /// know of it.
    static Result<std::unique_ptr<Connection>> create(const QString &path, int version);
    /// The template of a temporary name for what is made beside the store \p path until it is whole. What a
    /// killed process left under such a name goes when the store is opened.
    static QString temporaryNameTemplate(const QString &path);
    ~Connection();
    Q_DISABLE_COPY_MOVE(Connection)

    const QSqlDatabase &database() const { return m_database; }

    /// How long a statement waits for another writer before it fails with StoreBusy.
    Milliseconds busyTimeout() const { return m_busyTimeout; }
    void setBusyTimeout(Milliseconds timeout) { m_busyTimeout = timeout; }

    /// The statements it keeps prepared: all that were used so far.
    QStringList preparedStatements() const;

private:
    friend class Statement;

    explicit Connection(const QString &path);
    static Result<std::unique_ptr<Connection>> openExisting(const QString &path);
    static Result<void> createDatabaseFile(const QString &path);
    Result<void> configure();

    /// Prepared once, used many times; a statement in use is taken out.
    QSqlQuery takePrepared(const QString &sql);
    void cachePrepared(const QString &sql, QSqlQuery query);

    /// Statements are long texts, and hardly two have the same length.
    struct LengthHash
    {
        std::size_t operator()(const QString &sql) const { return static_cast<std::size_t>(sql.size()); }
    };

    QSqlDatabase m_database;
    Milliseconds m_busyTimeout = std::chrono::seconds(5);
    std::unordered_map<QString, QSqlQuery, LengthHash> m_prepared;
};

} // namespace daybook

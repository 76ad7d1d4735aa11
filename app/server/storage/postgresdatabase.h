#pragma once

#include "app/server/storage/database.h"

#include <QHash>

struct pg_conn;

namespace daybook::server {

/// Returns whether \p location is a valid `postgresql://` URL.
bool isPostgres(const QString &location);
/// Returns \p location without password and query, for use in messages.
QString withoutPassword(const QString &location);

/// A PostgreSQL connection. Writes use READ COMMITTED, and lock waits time out after two seconds.
///
/// All settings are local to a transaction. Behind a connection pooler, statements are not kept prepared, so
/// the class works with PgBouncer in transaction mode.
class PostgresDatabase final : public Database
{
public:
    static Result<std::unique_ptr<PostgresDatabase>> open(const QString &url);
    ~PostgresDatabase() override;

    bool isDistributed() const override { return m_isDistributed; }

    std::optional<Failure> beginRead() override;
    std::optional<Failure> beginWrite() override;
    std::optional<Failure> commit() override;
    std::optional<Failure> execute(const char *sql) override;
    std::unique_ptr<ResultSet> query(const char *sql, std::span<const SqlValue> values) override;

    std::optional<int> schemaVersion() override;
    std::optional<int> beginMigration() override;
    bool executeSchemaStatement(const char *sql) override;
    bool endMigration(int version) override;

    bool isOpen() const;
    /// Returns whether the connection leads to a pooler, which may run each transaction in another session.
    bool isPooled() const { return m_isPooled; }
    /// Returns the socket descriptor, which becomes readable when a notification arrives.
    int socket() const;
    /// Returns the payloads of the notifications that other sessions have sent since the last call. Does not
    /// block.
    QByteArrayList takeNotifications();

private:
    explicit PostgresDatabase(pg_conn *connection) : Database(Writers::Concurrent), m_connection(connection)
    {
    }

    std::optional<Failure> begin(const char *sql);
    /// Waits for the last result of \p sql. \p sendStatus is the return value of libpq's send function.
    std::unique_ptr<ResultSet> receiveResult(int sendStatus, const char *sql);
    /// Returns false if the connection fails or \p deadline expires before the next result is complete.
    bool waitForResult(QDeadlineTimer deadline);

    pg_conn *const m_connection;
    bool m_hasTimedOut = false; ///< libpq rejects further statements, because one is still in progress
    bool m_isPooled = true;
    bool m_isDistributed = false;
    QHash<QByteArray, QByteArray> m_statementNames; ///< by SQL text; empty behind a pooler
};

} // namespace daybook::server

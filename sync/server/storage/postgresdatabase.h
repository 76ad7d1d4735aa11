#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// Returns whether \p location is a valid `postgresql://` URL.
bool isPostgres(const QString &location);
/// Returns \p location without password and query, for use in messages.
QString withoutPassword(const QString &location);

/// A PostgreSQL connection. Writes use READ COMMITTED, and lock waits time out after two seconds.
class PostgresDatabase final : public Database
{
public:
    static Result<std::unique_ptr<PostgresDatabase>> open(const QString &url);

    std::optional<Failure> beginRead() override;
    std::optional<Failure> beginWrite() override;
    std::optional<Failure> execute(const char *sql) override;
    QVariant toBindValue(const QVariant &value) const override;
    Failure classifyError(const char *sql, const QSqlError &error) const override;

    std::optional<int> schemaVersion() const override;
    std::optional<int> beginMigration() override;
    bool executeSchemaStatement(const char *sql) override;
    bool endMigration(int version) override;

    /// Returns the driver, for subscribing to notifications.
    QSqlDriver *driver() const { return m_database.driver(); }

private:
    PostgresDatabase() : Database("QPSQL", true) {}
};

} // namespace daybook::server

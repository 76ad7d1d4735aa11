#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// Whether \p where is a `postgresql://` address.
bool isPostgres(const QString &location);
/// The address as it may be shown: without its password.
QString withoutPassword(const QString &location);

/// A connection to PostgreSQL, or to what speaks its protocol: READ COMMITTED, every wait for a lock bounded.
class PostgresDatabase final : public Database
{
public:
    static Result<std::unique_ptr<PostgresDatabase>> open(const QString &address);

    std::optional<Failure> beginRead() override;
    std::optional<Failure> beginWrite() override;
    std::optional<Failure> execute(const char *sql) override;
    QVariant toBindValue(const QVariant &value) const override;
    Failure classifyError(const char *sql, const QSqlError &error) const override;

    std::optional<int> schemaVersion() const override;
    std::optional<int> beginMigration() override;
    bool executeSchemaStatement(const char *sql) override;
    bool endMigration(int version) override;

    /// For what other connections notify this one of.
    QSqlDriver *driver() const { return m_database.driver(); }

private:
    PostgresDatabase() : Database("QPSQL", true) {}
};

} // namespace daybook::server

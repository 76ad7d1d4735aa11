#pragma once

#include "sync/server/storage/database.h"

namespace daybook {

/// Whether \p where is a `postgresql://` address.
bool isPostgres(const QString &where);
/// The address as it may be shown: without its password.
QString withoutPassword(const QString &where);

/// A connection to PostgreSQL, or to what speaks its protocol: READ COMMITTED, every wait for a lock bounded.
class PostgresDatabase final : public Database
{
public:
    static Result<std::unique_ptr<PostgresDatabase>> open(const QString &address);

    std::optional<Failure> beginReading() override;
    std::optional<Failure> beginWriting() override;
    std::optional<Failure> execute(const char *sql) override;
    QVariant bindable(const QVariant &value) const override;
    Failure failureOf(const char *sql, const QSqlError &error) const override;

    std::optional<int> schemaVersion() const override;
    std::optional<int> beginMigration() override;
    bool define(const char *sql) override;
    bool endMigration(int version) override;

    /// For what other connections notify this one of.
    QSqlDriver *driver() const { return m_database.driver(); }

private:
    PostgresDatabase() : Database("QPSQL", true) {}
};

} // namespace daybook

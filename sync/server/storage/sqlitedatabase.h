#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// An SQLite connection with WAL, `synchronous=FULL` and foreign keys. Only one transaction can write at a
/// time.
class SqliteDatabase final : public Database
{
public:
    /// Opens \p path. Creates a missing file with owner-only permissions, unless \p mode is ReadOnly.
    static Result<std::unique_ptr<Database>> open(const QString &path, OpenMode mode);

    std::optional<Failure> beginRead() override { return execute("BEGIN"); }
    std::optional<Failure> beginWrite() override { return execute("BEGIN IMMEDIATE"); }
    std::optional<Failure> execute(const char *sql) override;
    QVariant toBindValue(const QVariant &value) const override;
    Failure classifyError(const char *sql, const QSqlError &error) const override;

    std::optional<int> schemaVersion() const override;
    std::optional<int> beginMigration() override;
    bool executeSchemaStatement(const char *sql) override;
    bool endMigration(int version) override;

private:
    SqliteDatabase() : Database("QSQLITE", false) {}
};

} // namespace daybook::server

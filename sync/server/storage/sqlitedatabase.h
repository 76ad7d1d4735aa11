#pragma once

#include "sync/server/storage/database.h"

namespace daybook {

/// An SQLite file: WAL, synchronous=FULL, foreign keys. One process writes at a time.
class SqliteDatabase final : public Database
{
public:
    /// A missing file is made, for its owner only, unless \p mode is ReadOnly.
    static Result<std::unique_ptr<Database>> open(const QString &path, OpenMode mode);

    std::optional<Failure> beginReading() override { return execute("BEGIN"); }
    std::optional<Failure> beginWriting() override { return execute("BEGIN IMMEDIATE"); }
    std::optional<Failure> execute(const char *sql) override;
    QVariant bindable(const QVariant &value) const override;
    Failure failureOf(const char *sql, const QSqlError &error) const override;

    std::optional<int> schemaVersion() const override;
    std::optional<int> beginMigration() override;
    bool define(const char *sql) override;
    bool endMigration(int version) override;

private:
    SqliteDatabase() : Database("QSQLITE", false) {}
};

} // namespace daybook

#include "sync/storage/schema/migrator.h"

#include "schemasql.h"
#include "sync/internal/logging.h"
#include "sync/storage/schema/collectionlayout.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

#include <QRegularExpression>

#include <array>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

enum class SchemaPart { Tables, Indexes };

Result<void> executeSchemaSql(Connection &connection, SchemaPart part)
{
    static const QRegularExpression createsIndex(u"^CREATE (UNIQUE )?INDEX "_s,
                                                 QRegularExpression::MultilineOption);
    for (const QString &statement : QString::fromUtf8(schemaSql).split(";\n"_L1, Qt::SkipEmptyParts))
        if (statement.contains(createsIndex) == (part == SchemaPart::Indexes))
            TRY(execute(connection, statement));
    return {};
}

/// Rebuilds the file without free pages. A failure is only logged, because the database remains usable and
/// Retention also releases free pages.
void compactDatabase(Connection &connection)
{
    for (const QString &statement :
         {u"PRAGMA auto_vacuum = INCREMENTAL"_s, u"VACUUM"_s, u"PRAGMA wal_checkpoint(TRUNCATE)"_s})
        if (const auto done = execute(connection, statement); !done)
            qCWarning(lcStore) << "cannot compact the database:" << done.error().detail;
}

} // namespace

std::span<const SchemaMigration> schemaMigrations()
{
    static constexpr std::array<SchemaMigration, 0> migrations = {};
    static_assert(migrations.size() == latestSchemaVersion - oldestSchemaVersion);
    return migrations;
}

Result<void> createDatabase(Connection &connection, const Schema &schema)
{
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        // VACUUM also creates tables before indexes, so a new and a migrated database have the same root
        // pages. recoverDatabase() uses this if the schema pages are lost.
        TRY(executeSchemaSql(connection, SchemaPart::Tables));
        for (const Collection &collection : schema.collections) {
            TRY(execute(connection, CollectionTable(collection).createTableSql()));
            TRY(storeLayout(connection, transaction, collection));
        }
        TRY(executeSchemaSql(connection, SchemaPart::Indexes));
        for (const Collection &collection : schema.collections)
            for (const auto statements = CollectionTable(collection).createIndexSql();
                 const QString &statement : statements)
                TRY(execute(connection, statement));
        return connection.setUserVersion(latestSchemaVersion);
    });
}

Result<void> checkTables(Connection &connection, const QString &database, const Schema &schema)
{
    TRY_ASSIGN(
        const auto names,
        selectAll(connection,
                  u"SELECT lower(name) FROM %1.sqlite_schema "
                  "WHERE lower(type) IN ('table', 'view') AND sql NOT LIKE 'CREATE TABLE %'"_s.arg(database),
                  readText));
    // Users may add views of their own, which the snapshots then contain.
    for (const QString &name : names) {
        TRY_ASSIGN(const auto mainTable, selectFirst(connection,
                                                     u"SELECT 1 FROM main.sqlite_schema "
                                                     "WHERE lower(name) = ? AND sql LIKE 'CREATE TABLE %'"_s,
                                                     readNumber, name));
        if (mainTable || schema.find(name) ||
            QString::fromUtf8(schemaSql).contains(u"CREATE TABLE %1 ("_s.arg(name)))
            return corruptRowError(u"%1 is not an ordinary table"_s.arg(name));
    }
    return {};
}

Result<void> migrate(Connection &connection, const Schema &schema,
                     const std::function<void()> &onAboutToMigrate,
                     std::span<const SchemaMigration> migrations)
{
    const int latestVersion = oldestSchemaVersion + int(migrations.size());
    TRY_ASSIGN(int version, connection.userVersion());
    if (version == latestVersion) {
        TRY_ASSIGN(const bool isCurrent, hasCurrentLayouts(connection, schema));
        if (isCurrent)
            return {};
    }
    if (onAboutToMigrate)
        onAboutToMigrate();
    // A 64 MiB cache halves the time to rewrite a large table.
    TRY(execute(connection, u"PRAGMA cache_size = -65536"_s));
    TRY(runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        // Read again under the write lock, because another process may have migrated the file.
        TRY_ASSIGN(version, connection.userVersion());
        if (version < oldestSchemaVersion || version > latestVersion)
            return Error{ErrorKind::StoreUnavailable,
                         u"another version of the application has just changed the database; start again"_s};
        for (; version < latestVersion; ++version) {
            TRY(migrations[size_t(version - oldestSchemaVersion)](connection, transaction));
            TRY(connection.setUserVersion(version + 1));
        }
        return adaptLayouts(connection, transaction, schema);
    }));
    compactDatabase(connection); // A new collection also changes the root pages; see createDatabase().
    return execute(connection, u"PRAGMA cache_size = -2000"_s); // SQLite's default
}

} // namespace daybook

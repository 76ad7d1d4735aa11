#include "sync/schema/migrator.h"

#include "schemasql.h"
#include "sync/core/logging.h"
#include "sync/record/operation.h"
#include "sync/schema/collectionlayout.h"
#include "sync/schema/collectiontable.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"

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

/// Upgrades the schema of version 1.0.
Result<void> upgradeToRelease2(Connection &connection, Transaction &)
{
    TRY(execute(connection, u"ALTER TABLE invalid_records ADD fields TEXT"_s));
    // An unfinished create without a marker in base_json has a generated id; see Operation::mayExistOnServer.
    TRY_ASSIGN(const auto layouts, readLayouts(connection, u"main"_s));
    for (const Collection &layout : layouts)
        TRY(execute(connection,
                    u"UPDATE %1 SET server_deleted = server_deleted | ? WHERE (account_id, local_id) IN "
                    "(SELECT account_id, local_entity_id FROM offline_operations "
                    "WHERE state <= 5 AND operation_type = ? AND base_json IS NULL)"_s.arg(
                        CollectionTable(layout).name()),
                    CollectionTable::createdHereFlag, OperationType::Create));
    // The feed delivers the fields of the existing rows.
    return execute(connection, u"UPDATE accounts SET change_cursor = '' "
                               "WHERE account_id IN (SELECT account_id FROM invalid_records)"_s);
}

using SchemaMigration = Result<void> (*)(Connection &, Transaction &);

/// The migration at index n upgrades version oldestSchemaVersion + n to the next version. recoverDatabase()
/// runs none of them, because it copies the rows of a damaged file into the current tables by column name.
constexpr auto schemaMigrations = std::to_array<SchemaMigration>({upgradeToRelease2});
static_assert(schemaMigrations.size() == latestSchemaVersion - oldestSchemaVersion);

Result<void> upgradeDatabase(Connection &connection, Transaction &transaction, int from)
{
    for (int version = oldestSchemaVersion; const SchemaMigration migration : schemaMigrations)
        if (from < ++version)
            TRY(migration(connection, transaction));
    return connection.setUserVersion(latestSchemaVersion);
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

Result<void> migrate(Connection &connection, const Schema &schema,
                     const std::function<void()> &onAboutToMigrate)
{
    TRY_ASSIGN(int version, connection.userVersion());
    if (version == latestSchemaVersion) {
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
        if (version < latestSchemaVersion)
            TRY(upgradeDatabase(connection, transaction, version));
        return adaptLayouts(connection, transaction, schema);
    }));
    compactDatabase(connection); // A new collection also changes the root pages; see createDatabase().
    return execute(connection, u"PRAGMA cache_size = -2000"_s); // SQLite's default
}

} // namespace daybook

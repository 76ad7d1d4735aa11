#include "sync/store/migrator.h"

#include "schemasql.h"
#include "sync/core/logging.h"
#include "sync/sql/connection.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/collectionlayout.h"
#include "sync/store/collectiontable.h"

#include <QRegularExpression>

#include <array>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

enum class SchemaPart { Tables, Indexes };

/// Executes the statements of \p part that contain \p filter.
Result<void> executeSchemaSql(Connection &connection, SchemaPart part, const QString &filter = {})
{
    static const QRegularExpression createsIndex(u"^CREATE (UNIQUE )?INDEX "_s,
                                                 QRegularExpression::MultilineOption);
    for (const QString &statement : QString::fromUtf8(schemaSql).split(";\n"_L1, Qt::SkipEmptyParts))
        if (statement.contains(createsIndex) == (part == SchemaPart::Indexes) && statement.contains(filter))
            TRY(execute(connection, statement));
    return {};
}

Result<void> upgradeLegacyDatabase(Connection &connection, Transaction &transaction, const Schema &schema,
                                   int from, int to)
{
    if (schema.upgradeLegacy == nullptr)
        return corruptRowError(u"schema version %1 belongs to another application"_s.arg(from));
    for (int version = from + 1; version <= to; ++version)
        TRY(schema.upgradeLegacy(connection, transaction, version));
    return {};
}

/// Upgrades version 9, which counted server restores instead of storing checkpoints.
Result<void> addCheckpoints(Connection &connection)
{
    // recoverDatabase() copies the rows of version 9 into the current tables.
    TRY_ASSIGN(const auto isCurrent,
               selectFirst(connection, u"SELECT 1 FROM sqlite_schema WHERE name = 'server_checkpoints'"_s,
                           readNumber));
    if (isCurrent)
        return {};
    for (const auto change :
         {"RENAME server_epoch TO repair_serial"_L1, "RENAME compared_epoch TO repaired_serial"_L1,
          "RENAME removals TO response_serial"_L1, "ADD reuploaded_count INTEGER"_L1})
        TRY(execute(connection, "ALTER TABLE accounts "_L1 + change));
    TRY_ASSIGN(const auto collections, selectAll(connection, u"SELECT name FROM collections"_s, readText));
    for (const QString &name : collections)
        TRY(execute(connection, u"ALTER TABLE \"%1\" RENAME server_epoch TO server_serial"_s.arg(name)));
    TRY(executeSchemaSql(connection, SchemaPart::Tables, u"CREATE TABLE server_checkpoints"_s));
    return executeSchemaSql(connection, SchemaPart::Tables, u"CREATE TABLE record_tombstones"_s);
}

/// Upgrades any version before 10.
Result<void> upgradeToCheckpoints(Connection &connection, Transaction &transaction, const Schema &schema,
                                  int from)
{
    TRY(from < firstCollectionsVersion
            ? upgradeLegacyDatabase(connection, transaction, schema, from, firstCollectionsVersion)
            : addCheckpoints(connection));
    // An earlier version may have missed a rollback, so the first sync compares all records.
    TRY(execute(connection, u"UPDATE accounts SET repair_serial = repair_serial + 1, "
                            "response_serial = repair_serial + 1 WHERE server_origin <> ''"_s));
    // Earlier versions queued every lost change as rejected (state 3). Now only deletions (type 3) are.
    const QString isLostChange =
        u"state = 3 AND last_error_code = 'LOST_BY_SERVER' AND operation_type <> 3"_s;
    TRY_ASSIGN(const auto collections, selectAll(connection, u"SELECT name FROM collections"_s, readText));
    for (const QString &name : collections)
        TRY(execute(connection,
                    u"UPDATE \"%1\" SET sync_state = 1, sync_error = '' WHERE (account_id, local_id) IN "
                    "(SELECT account_id, local_entity_id FROM offline_operations WHERE %2)"_s.arg(
                        name, isLostChange)));
    return execute(connection,
                   u"UPDATE offline_operations SET state = 0, last_error_code = '' WHERE "_s + isLostChange);
}

struct SchemaMigration
{
    int version; ///< applies to databases with a lower version
    /// Changes the tables, or is null if they stay the same. Receives the version before all migrations.
    Result<void> (*apply)(Connection &, Transaction &, const Schema &, int from);
};

constexpr std::array schemaMigrations = {
    SchemaMigration{10, upgradeToCheckpoints},
    SchemaMigration{11, nullptr}, // Daybook 1.0. Locks out older clients, which cannot read storedPayload().
};
static_assert(schemaMigrations.back().version == latestSchemaVersion);

Result<void> upgradeDatabase(Connection &connection, Transaction &transaction, const Schema &schema, int from)
{
    for (const SchemaMigration &migration : schemaMigrations)
        if (from < migration.version && migration.apply)
            TRY(migration.apply(connection, transaction, schema, from));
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

Result<void> createTables(Connection &connection, Transaction &transaction,
                          const QList<Collection> &collections)
{
    TRY(executeSchemaSql(connection, SchemaPart::Tables));
    for (const Collection &collection : collections) {
        TRY(execute(connection, CollectionTable(collection).createTableSql()));
        TRY(storeLayout(connection, transaction, collection));
    }
    return {};
}

Result<void> createIndexes(Connection &connection, Transaction &, const QList<Collection> &collections)
{
    TRY(executeSchemaSql(connection, SchemaPart::Indexes));
    for (const Collection &collection : collections)
        for (const auto statements = CollectionTable(collection).createIndexSql();
             const QString &statement : statements)
            TRY(execute(connection, statement));
    return {};
}

Result<void> createDatabase(Connection &connection, const Schema &schema, int version)
{
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        if (version < firstCollectionsVersion) {
            TRY(upgradeLegacyDatabase(connection, transaction, schema, 0, version));
            return connection.setUserVersion(version);
        }
        // VACUUM also creates tables before indexes, so a new and a migrated database have the same root
        // pages. recoverDatabase() uses this if the schema pages are lost.
        TRY(createTables(connection, transaction, schema.collections));
        TRY(createIndexes(connection, transaction, schema.collections));
        return connection.setUserVersion(version);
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
            TRY(upgradeDatabase(connection, transaction, schema, version));
        return adaptLayouts(connection, transaction, schema);
    }));
    compactDatabase(connection); // A new collection also changes the root pages; see createDatabase().
    return execute(connection, u"PRAGMA cache_size = -2000"_s); // SQLite's default
}

} // namespace daybook

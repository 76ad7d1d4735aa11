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

Result<void> upgradeLegacyDatabase(Connection &connection, Transaction &transaction, const Schema &schema,
                                   int from, int to)
{
    if (schema.upgradeLegacy == nullptr)
        return corruptRowError(u"schema version %1 belongs to another application"_s.arg(from));
    for (int version = from + 1; version <= to; ++version)
        TRY(schema.upgradeLegacy(connection, transaction, version));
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
        for (const QString &statement : CollectionTable(collection).createIndexSql())
            TRY(execute(connection, statement));
    return {};
}

Result<void> createDatabase(Connection &connection, const Schema &schema, int version)
{
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        if (version < latestSchemaVersion) {
            TRY(upgradeLegacyDatabase(connection, transaction, schema, 0, version));
        } else {
            // VACUUM also creates tables before indexes, so a new and a migrated database have the same root
            // pages. recoverDatabase() uses this if the schema pages are lost.
            TRY(createTables(connection, transaction, schema.collections));
            TRY(createIndexes(connection, transaction, schema.collections));
        }
        return connection.setUserVersion(version);
    });
}

Result<void> migrate(Connection &connection, const Schema &schema)
{
    TRY_ASSIGN(int version, connection.userVersion());
    if (version == latestSchemaVersion) {
        TRY_ASSIGN(const bool isCurrent, hasCurrentLayouts(connection, schema));
        if (isCurrent)
            return {};
    }
    // A 64 MiB cache halves the time to rewrite a large table.
    TRY(execute(connection, u"PRAGMA cache_size = -65536"_s));
    TRY(runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        // Read again under the write lock, because another process may have migrated the file.
        TRY_ASSIGN(version, connection.userVersion());
        if (version < latestSchemaVersion) {
            TRY(upgradeLegacyDatabase(connection, transaction, schema, version, latestSchemaVersion));
            TRY(connection.setUserVersion(latestSchemaVersion));
        }
        return adaptLayouts(connection, transaction, schema);
    }));
    if (version < latestSchemaVersion)
        compactDatabase(connection);
    return execute(connection, u"PRAGMA cache_size = -2000"_s); // SQLite's default
}

} // namespace daybook

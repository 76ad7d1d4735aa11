#include "sync/sql/migrator.h"

#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/schema.h"

#include <array>

namespace daybook {

namespace {

Result<void> applySchemaChanges(Connection &connection, Transaction &, int version)
{
    for (const char *statement : schemaChanges(version))
        TRY(execute(connection, QString::fromLatin1(statement)));
    return {};
}

Result<void> createSchema(Connection &connection, Transaction &transaction, int version)
{
    const QString identify = QStringLiteral("PRAGMA application_id = %1").arg(storeApplicationId);
    TRY(execute(connection, identify));
    return applySchemaChanges(connection, transaction, version);
}

Result<void> applyWithLargeCache(Connection &connection, Transaction &transaction, int version)
{
    // A 64 MiB cache halves the time to rewrite a large table.
    TRY(execute(connection, QStringLiteral("PRAGMA cache_size = -65536")));
    const auto applied = applySchemaChanges(connection, transaction, version);
    const auto restored = execute(connection, QStringLiteral("PRAGMA cache_size = -2000")); // the default
    return applied ? restored : applied;
}

using Migration = Result<void> (*)(Connection &, Transaction &, int version);

/// The nth migration produces user_version n. Never change a released migration; append a new one.
constexpr std::array<Migration, 8> migrations = {createSchema,       applyWithLargeCache, applySchemaChanges,
                                                 applySchemaChanges, applyWithLargeCache, applySchemaChanges,
                                                 applySchemaChanges, applySchemaChanges};

} // namespace

int latestSchemaVersion() { return static_cast<int>(migrations.size()); }

Result<void> migrate(Connection &connection, int targetVersion)
{
    for (int version = 1; version <= targetVersion; ++version) {
        TRY_ASSIGN(auto transaction, Transaction::begin(connection));
        // Read under the write lock, because another process may have migrated the file.
        TRY_ASSIGN(const auto current,
                   selectOne(connection, QStringLiteral("PRAGMA user_version"), readNumber));
        if (current >= version)
            continue;
        const Migration migration = migrations.at(static_cast<size_t>(version - 1));
        TRY(migration(connection, transaction, version));
        const QString mark = QStringLiteral("PRAGMA user_version = %1").arg(version);
        TRY(execute(connection, mark));
        TRY(transaction.commit());
    }
    return {};
}

} // namespace daybook

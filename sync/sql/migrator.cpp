#include "sync/sql/migrator.h"

#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/schema.h"

#include <array>

namespace daybook {

namespace {

Result<void> changeSchema(Connection &connection, Transaction &, int version)
{
    for (const char *statement : schemaChanges(version))
        if (const auto done = execute(connection, QString::fromLatin1(statement)); !done)
            return done.error();
    return {};
}

Result<void> createSchema(Connection &connection, Transaction &transaction, int version)
{
    const QString identify = QStringLiteral("PRAGMA application_id = %1").arg(storeApplicationId);
    const auto identified = execute(connection, identify);
    return identified ? changeSchema(connection, transaction, version) : identified;
}

Result<void> changeMuch(Connection &connection, Transaction &transaction, int version)
{
    // A long list goes through memory once: half as long as with the few pages that are kept otherwise.
    if (const auto widened = execute(connection, QStringLiteral("PRAGMA cache_size = -65536")); !widened)
        return widened;
    const auto placed = changeSchema(connection, transaction, version);
    const auto narrowed = execute(connection, QStringLiteral("PRAGMA cache_size = -2000")); // SQLite's own
    return placed ? narrowed : placed;
}

using Migration = Result<void> (*)(Connection &, Transaction &, int version);

/// The N-th leads to user_version N. Released ones never change; new ones are appended.
constexpr std::array<Migration, 8> migrations = {createSchema, changeMuch,   changeSchema, changeSchema,
                                                 changeMuch,   changeSchema, changeSchema, changeSchema};

} // namespace

int latestSchemaVersion() { return static_cast<int>(migrations.size()); }

Result<void> migrate(Connection &connection, int last)
{
    for (int version = 1; version <= last; ++version) {
        auto transaction = Transaction::begin(connection);
        if (!transaction)
            return transaction.error();
        // Read inside: another process may have been faster.
        const auto current = selectOnly(connection, QStringLiteral("PRAGMA user_version"), readNumber);
        if (!current)
            return current.error();
        if (*current >= version)
            continue;
        const Migration migration = migrations.at(static_cast<size_t>(version - 1));
        if (const auto done = migration(connection, *transaction, version); !done)
            return done;
        const QString mark = QStringLiteral("PRAGMA user_version = %1").arg(version);
        if (const auto marked = execute(connection, mark); !marked)
            return marked.error();
        if (const auto committed = transaction->commit(); !committed)
            return committed;
    }
    return {};
}

} // namespace daybook

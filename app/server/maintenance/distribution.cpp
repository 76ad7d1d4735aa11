#include "app/server/maintenance/distribution.h"

#include "app/server/maintenance/databasecopy.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/storage/transaction.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

Result<void> distributeDatabase(const QString &location,
                                const std::function<void(const QString &)> &reportProgress)
{
    const auto error = [](const QString &detail) { return Error{ErrorKind::StoreUnavailable, detail}; };
    if (!isPostgres(location))
        return error(u"Only PostgreSQL can be distributed. Move the database there with \"copy\" first."_s);
    TRY_ASSIGN(const auto database, openReadOnly(location, RequiredSchema::Current));
    if (database->isDistributed())
        return {};
    if (!database->query("SELECT 1 FROM pg_extension WHERE extname = 'citus'", {})->next() ||
        !database->query("SELECT 1 FROM citus_get_active_worker_nodes()", {})->next())
        return error(u"The database has no Citus workers. Run CREATE EXTENSION citus on each node, and "
                     "citus_add_node() on the coordinator. See \"Citus\" in the scaling guide."_s);
    TRY(checkPostgresIsUnused(*database)); // A server detects the distribution when it starts.

    Transaction transaction(*database, Transaction::Access::Write);
    if (const auto failure = database->beginWrite())
        transaction.fail(*failure);
    transaction.execute("SET LOCAL client_connection_check_interval = 100"); // Rolls back after a kill.
    QString colocatedTable = u"none"_s;
    for (const char *name : distributedTables) {
        const QString table = QString::fromLatin1(name);
        if (!transaction.hasFailed())
            reportProgress(u"Distributing %1..."_s.arg(table));
        transaction.execute("SELECT create_distributed_table(to_regclass(?), 'actor_id', colocate_with => ?)",
                            {table, std::exchange(colocatedTable, table)});
        // Otherwise, a hidden copy would remain on the coordinator, even after an account is deleted.
        transaction.execute("SELECT truncate_local_data_after_distributing_table(to_regclass(?))", {table});
    }
    if (transaction.hasFailed() || database->commit())
        return error(u"The distribution failed, and no data was lost. Check that all workers are running and "
                     "read the log of the coordinator. Then run the command again."_s);
    return {};
}

} // namespace daybook::server

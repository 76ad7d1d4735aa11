#pragma once

#include "tests/support/postgresqlserver.h"

#include <array>

namespace daybook {

/// Runs a Citus coordinator with two workers and an empty database. Requires the extension.
class CitusCluster
{
    const QStringList m_options = {
        QStringLiteral("shared_preload_libraries=citus"), QStringLiteral("citus.shard_count=8"),
        QStringLiteral("citus.enable_statistics_collection=off"),
        QStringLiteral("citus.node_conninfo=sslmode=disable"), QStringLiteral("wal_level=logical")};

public:
    CitusCluster()
    {
        const QString createExtension = QStringLiteral("CREATE EXTENSION citus");
        coordinator.query(createExtension);
        coordinator.query(QStringLiteral("SELECT citus_set_coordinator_host(%1)").arg(node(coordinator)));
        for (const PostgresqlServer &worker : workers) {
            worker.query(createExtension);
            coordinator.query(QStringLiteral("SELECT citus_add_node(%1)").arg(node(worker)));
        }
    }

    /// Returns the host and port of \p server as SQL arguments.
    static QString node(const PostgresqlServer &server)
    {
        return u'\'' + server.address().replace(u':', QStringLiteral("', "));
    }
    QString url() const
    {
        return QStringLiteral("postgresql://daybook@%1/postgres").arg(coordinator.address());
    }

    /// Returns the shard of `account_state` for the account with the given username or account ID.
    int shardOf(const QString &account) const
    {
        return coordinator
            .query(QStringLiteral("SELECT get_shard_id_for_distribution_column('account_state', actor_id)"
                                  " FROM accounts WHERE '%1' IN (username, account_id)")
                       .arg(account))
            .toInt();
    }
    /// Returns the index in `workers` of the node that has shardOf() \p account.
    std::size_t workerOf(const QString &account) const
    {
        return coordinator
            .query(QStringLiteral("SELECT groupid - 1 FROM pg_dist_placement WHERE shardid = %1")
                       .arg(shardOf(account)))
            .toUInt();
    }

    PostgresqlServer coordinator{m_options};
    std::array<PostgresqlServer, 2> workers = {PostgresqlServer(m_options), PostgresqlServer(m_options)};
};

} // namespace daybook

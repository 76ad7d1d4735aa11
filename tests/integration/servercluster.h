#pragma once

#include "sync/protocol/changemessages.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"

#include <QMap>

#include <array>

namespace daybook {

/// Two processes of the server over one PostgreSQL.
class ServerCluster
{
public:
    /// Version and value (in thousandths) of each entry, by its id.
    using Entries = QMap<QString, std::pair<qint64, qint64>>;

    ServerCluster();

    /// Of the two processes in turn. **Thread:** any.
    const QUrl &url(int index) const { return m_urls[static_cast<std::size_t>(index) % m_urls.size()]; }
    /// On a connection of its own, given up after \c patience. **Thread:** any.
    server::RawResponse send(int index, const TestUser &user, const Request &request) const;
    /// `GET /v1/changes?` \p query; empty where there is no answer.
    ChangePage changes(int index, const TestUser &user, const QString &query) const;
    /// All that a new device would be told of.
    Entries fetchEntries(const TestUser &user) const;
    bool checkIntegrity() const { return processes[0].run({QStringLiteral("check")}) == 0; }

    int timeoutMs = 30'000; ///< milliseconds
    PostgresqlServer postgresql;
    const QString database = postgresql.createDatabase();
    std::array<ServerProcess, 2> processes;

private:
    QTemporaryDir m_folder;
    std::array<QUrl, 2> m_urls;
};

} // namespace daybook

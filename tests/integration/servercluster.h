#pragma once

#include "sync/protocol/changemessages.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"

#include <QMap>

#include <array>

namespace daybook {

/// Two processes of the server over one PostgreSQL.
class TwoServers
{
public:
    /// Version and value (in thousandths) of each entry, by its id.
    using Entries = QMap<QString, std::pair<qint64, qint64>>;

    TwoServers();

    /// Of the two processes in turn. **Thread:** any.
    const QUrl &url(int turn) const { return m_urls[static_cast<std::size_t>(turn) % m_urls.size()]; }
    /// On a connection of its own, given up after \c patience. **Thread:** any.
    Reply ask(int turn, const Somebody &person, const Request &request) const;
    /// `GET /v1/changes?` \p query; empty where there is no answer.
    ChangePage changes(int turn, const Somebody &person, const QString &query) const;
    /// All that a new device would be told of.
    Entries entriesOf(const Somebody &person) const;
    bool isSound() const { return processes[0].run({QStringLiteral("check")}) == 0; }

    int patience = 30'000; ///< milliseconds
    PostgresqlServer postgresql;
    const QString database = postgresql.newDatabase();
    std::array<ServerProcess, 2> processes;

private:
    QTemporaryDir m_folder;
    std::array<QUrl, 2> m_urls;
};

} // namespace daybook

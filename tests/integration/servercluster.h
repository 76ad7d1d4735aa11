#pragma once

#include "sync/internal/protocol/changemessages.h"
#include "sync/storage/integrity/integritycheck.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"

#include <QMap>

#include <array>

namespace daybook {

/// Runs two server processes that share one PostgreSQL database.
class ServerCluster
{
public:
    /// Maps an entry id to its version and its value in thousandths.
    using Entries = QMap<QString, std::pair<qint64, qint64>>;

    ServerCluster();

    /// Returns the URL of process \p index modulo 2. Thread-safe.
    const QUrl &url(int index) const { return m_urls[static_cast<std::size_t>(index) % m_urls.size()]; }
    /// Sends \p request on a new connection and waits up to \c timeoutMs for the response. Thread-safe.
    server::RawResponse send(int index, const TestUser &user, const Request &request) const;
    /// Requests `/v1/changes` with \p query. Returns an empty page on failure.
    ChangePage changes(int index, const TestUser &user, const QString &query) const;
    /// Returns all entries in the change feed of \p user.
    Entries fetchEntries(const TestUser &user) const;
    bool checkIntegrity() const { return processes[0].run({QStringLiteral("check")}) == 0; }

    int timeoutMs = 30'000;
    PostgresqlServer postgresql;
    const QString database = postgresql.createDatabase();
    std::array<ServerProcess, 2> processes;

private:
    QTemporaryDir m_folder;
    std::array<QUrl, 2> m_urls;
};

} // namespace daybook

#pragma once

#include "app/server/http/httpserver.h"

#include <condition_variable>
#include <memory>
#include <mutex>
#include <unordered_map>
#include <vector>

namespace daybook::server {

class HttpConnection;

/// Tracks the open connections, to enforce the connection limits and to close them at shutdown.
///
/// Connections from the trusted proxy have an empty address and count only toward the total limit.
/// Thread-safe.
class ConnectionRegistry
{
public:
    /// Calls \p countChanged, if set, with the new number of connections.
    ConnectionRegistry(const HttpLimits &limits, std::function<void(std::size_t)> countChanged)
        : m_limits(limits),
          m_countChanged(std::move(countChanged))
    {
    }

    bool canAccept(const QString &address) const;
    void add(const std::shared_ptr<HttpConnection> &connection, const QString &address);
    /// Removes \p connection. Does nothing if it was already removed.
    void remove(const HttpConnection *connection);

    std::vector<std::shared_ptr<HttpConnection>> connections() const;
    void waitUntilEmpty(std::chrono::milliseconds timeout) const;

private:
    struct ConnectionInfo
    {
        std::weak_ptr<HttpConnection> connection;
        QString address;
    };

    void notifyCount() const;

    const HttpLimits m_limits;
    const std::function<void(std::size_t)> m_countChanged;
    mutable std::mutex m_mutex;
    mutable std::condition_variable m_becameEmpty;
    std::unordered_map<const HttpConnection *, ConnectionInfo> m_connections;
    std::unordered_map<QString, std::size_t> m_countByAddress;
};

} // namespace daybook::server

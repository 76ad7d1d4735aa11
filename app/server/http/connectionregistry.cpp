#include "app/server/http/connectionregistry.h"

namespace daybook::server {

bool ConnectionRegistry::canAccept(const QString &address) const
{
    const std::lock_guard lock(m_mutex);
    const auto addressCount = m_countByAddress.find(address);
    return m_connections.size() < m_limits.maxConnections &&
           (address.isEmpty() || addressCount == m_countByAddress.end() ||
            addressCount->second < m_limits.maxConnectionsPerAddress);
}

void ConnectionRegistry::add(const std::shared_ptr<HttpConnection> &connection, const QString &address)
{
    const std::lock_guard lock(m_mutex);
    m_connections.emplace(connection.get(), ConnectionInfo{connection, address});
    ++m_countByAddress[address];
    notifyCount();
}

void ConnectionRegistry::remove(const HttpConnection *connection)
{
    const std::lock_guard lock(m_mutex);
    const auto info = m_connections.find(connection);
    if (info == m_connections.end())
        return;
    const auto addressCount = m_countByAddress.find(info->second.address);
    if (--addressCount->second == 0)
        m_countByAddress.erase(addressCount);
    m_connections.erase(info);
    notifyCount();
    if (m_connections.empty())
        m_becameEmpty.notify_all();
}

/// Must be called with the mutex held, so that the counts are reported in order.
void ConnectionRegistry::notifyCount() const
{
    if (m_countChanged)
        m_countChanged(m_connections.size());
}

std::vector<std::shared_ptr<HttpConnection>> ConnectionRegistry::connections() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<std::shared_ptr<HttpConnection>> result;
    result.reserve(m_connections.size());
    for (const auto &[key, info] : m_connections) {
        if (auto connection = info.connection.lock())
            result.push_back(std::move(connection));
    }
    return result;
}

void ConnectionRegistry::waitUntilEmpty(std::chrono::milliseconds timeout) const
{
    std::unique_lock lock(m_mutex);
    m_becameEmpty.wait_for(lock, timeout, [this] { return m_connections.empty(); });
}

} // namespace daybook::server

#include "app/server/api/readinessprobe.h"

#include "app/server/common/response.h"
#include "app/server/storage/transactionalhandler.h"

#include <QUuid>

namespace daybook::server {
namespace {

constexpr std::chrono::seconds readinessCacheLifetime(1);

} // namespace

ReadinessProbe::ReadinessProbe(TransactionExecutor &executor, const Clock &clock)
    : m_executor(executor),
      m_clock(clock)
{
}

void ReadinessProbe::check(ResponseCallback respond)
{
    std::unique_lock lock(m_mutex);
    if (m_clock.steady() < m_cacheExpiresAt) {
        ServerResponse response = m_cachedResponse;
        lock.unlock();
        return respond(std::move(response));
    }
    const bool isWriteInFlight = !m_pendingChecks.empty();
    m_pendingChecks.push_back(std::move(respond));
    lock.unlock();
    if (!isWriteInFlight)
        startWrite();
}

void ReadinessProbe::startWrite()
{
    // After a failed commit, write as much as the largest request. A nearly full disk may still accept small
    // writes.
    const qsizetype contentSize = m_executor.lastCommitFailed() ? maxRequestBodyBytes : 0;
    const QString content(contentSize, QLatin1Char('x'));
    const auto write = [content](Transaction &transaction) {
        // Use a unique row, so that a stalled process cannot block the probes of other processes.
        const QString name = QUuid::createUuid().toString();
        transaction.execute("INSERT INTO meta VALUES (?, ?)", {name, content});
        transaction.execute("DELETE FROM meta WHERE name = ?", {name});
        return jsonResponse(200, R"({"status":"ready"})");
    };
    m_executor.write(makeTask(write, [this](const ServerResponse &response) { finishWrite(response); }));
}

void ReadinessProbe::finishWrite(const ServerResponse &response)
{
    std::unique_lock lock(m_mutex);
    m_cachedResponse = response;
    m_cacheExpiresAt = m_clock.steady() + readinessCacheLifetime;
    const std::vector<ResponseCallback> checks = std::exchange(m_pendingChecks, {});
    lock.unlock();
    for (const ResponseCallback &respond : checks)
        respond(response);
}

} // namespace daybook::server

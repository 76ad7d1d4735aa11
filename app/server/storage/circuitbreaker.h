#pragma once

#include "sync/internal/logging.h"

#include <QDeadlineTimer>
#include <QHash>

#include <mutex>

namespace daybook::server {

/// Records which Citus workers are failing, by their group ID. Thread-safe.
class CircuitBreaker
{
public:
    enum class State {
        Closed,   ///< the last transaction on the worker succeeded
        Open,     ///< it failed less than a second ago
        HalfOpen, ///< it failed earlier, so a probe is due
    };

    State state(qint64 worker) const
    {
        const std::lock_guard lock(m_mutex);
        const auto probeAt = m_probeAt.constFind(worker);
        if (probeAt == m_probeAt.cend())
            return State::Closed;
        return probeAt->hasExpired() ? State::HalfOpen : State::Open;
    }

    void recordFailure(qint64 worker)
    {
        const std::lock_guard lock(m_mutex);
        if (!m_probeAt.contains(worker))
            qCWarning(lcServer, "The Citus worker with group ID %lld is unavailable", worker);
        m_probeAt.insert(worker, QDeadlineTimer(probeDelay));
    }

    void recordSuccess(qint64 worker)
    {
        const std::lock_guard lock(m_mutex);
        m_probeAt.remove(worker);
    }

private:
    static constexpr std::chrono::seconds probeDelay{1};

    mutable std::mutex m_mutex;
    QHash<qint64, QDeadlineTimer> m_probeAt;
};

} // namespace daybook::server

#pragma once

#include <QElapsedTimer>

namespace daybook {

/// Limits how often a running job makes the window reload its entries.
class ReloadThrottle
{
public:
    ReloadThrottle() { m_sinceReload.start(); }

    /// Returns true and starts a new interval if the previous interval has passed.
    bool tryAcquire()
    {
        if (!m_sinceReload.hasExpired(intervalMs))
            return false;
        m_sinceReload.restart();
        return true;
    }

private:
    static constexpr qint64 intervalMs = 500;

    QElapsedTimer m_sinceReload;
};

} // namespace daybook

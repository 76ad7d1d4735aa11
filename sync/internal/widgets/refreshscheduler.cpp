#include "sync/internal/widgets/refreshscheduler.h"

#include <algorithm>

namespace daybook {

RefreshScheduler::RefreshScheduler(const Policy &policy, QObject *parent) : QObject(parent), m_policy(policy)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        m_isScheduled = false;
        Q_EMIT due();
    });
}

void RefreshScheduler::schedule()
{
    m_isScheduled = true;
    if (!m_queue.isBusy() && !m_timer.isActive())
        m_timer.start(std::max(m_policy.delay, Milliseconds(m_cooldown.remainingTime())));
}

void RefreshScheduler::cancel()
{
    m_isScheduled = false;
    m_timer.stop();
    m_queue.abandonAll();
}

void RefreshScheduler::startCooldown()
{
    m_cooldown.setRemainingTime(std::clamp(Milliseconds(m_jobDuration.elapsed()) * m_policy.cooldownFactor,
                                           m_policy.minCooldown, m_policy.maxCooldown));
    if (m_isScheduled)
        schedule();
}

} // namespace daybook

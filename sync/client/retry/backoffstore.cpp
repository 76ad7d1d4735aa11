#include "sync/client/retry/backoffstore.h"

namespace daybook {

Result<void> BackoffStore::load()
{
    TRY_ASSIGN(m_storedState, m_store.backoffState());
    m_stateMachine.restoreBackoff(m_storedState, m_clock.now());
    return {};
}

Result<void> BackoffStore::save()
{
    const BackoffState backoff = m_stateMachine.backoffState();
    const bool isNewThrottle = backoff.throttle && backoff.throttle != m_storedState.throttle;
    while (backoff != m_storedState) {
        TRY_ASSIGN(const auto saved, m_store.setBackoffState(m_storedState, backoff));
        if (saved) {
            m_storedState = backoff;
            return {};
        }
        TRY_ASSIGN(const auto stored, m_store.backoffState());
        m_storedState = stored;
        if (!isNewThrottle || (stored.throttle && stored.throttle->endsAt() >= backoff.throttle->endsAt())) {
            m_stateMachine.restoreBackoff(stored, m_clock.now());
            return {};
        }
    }
    return {};
}

Result<ChangedRecords> BackoffStore::clear()
{
    auto changed = m_store.clearBackoff();
    if (changed)
        m_storedState = {};
    return changed;
}

} // namespace daybook

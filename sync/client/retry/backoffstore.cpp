#include "sync/client/retry/backoffstore.h"

namespace daybook {

Result<void> SharedWaits::adopt()
{
    const auto waits = m_journal.waits();
    if (!waits)
        return waits.error();
    m_stored = *waits;
    m_pass.adopt(*waits, m_clock.now());
    return {};
}

Result<void> SharedWaits::save()
{
    const AccountWaits waits = m_pass.waits();
    const bool isToldNow = waits.block && waits.block != m_stored.block;
    while (waits != m_stored) {
        const auto saved = m_journal.setWaits(m_stored, waits);
        if (!saved)
            return saved.error();
        if (*saved) {
            m_stored = waits;
            return {};
        }
        const auto stored = m_journal.waits();
        if (!stored)
            return stored.error();
        m_stored = *stored;
        if (!isToldNow || (stored->block && stored->block->endsAt() >= waits.block->endsAt())) {
            m_pass.adopt(*stored, m_clock.now());
            return {};
        }
    }
    return {};
}

Result<ChangedEntries> SharedWaits::clear()
{
    auto changed = m_journal.clearWaits();
    if (changed)
        m_stored = {};
    return changed;
}

} // namespace daybook

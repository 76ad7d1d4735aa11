#pragma once

#include "sync/core/clock.h"

#include <optional>

namespace daybook {

class SyncStore;

/// Purges expired sync history in small batches while SyncWorker is idle, at most once per hour.
///
/// Use it only in the thread of the store.
class IdlePurge
{
public:
    IdlePurge(SyncStore &store, const Clock &clock) : m_store(store), m_clock(clock) {}

    /// Purges one batch if a purge is due.
    /// \returns the delay before the next batch, or no value if no work remains.
    std::optional<Milliseconds> step();

private:
    SyncStore &m_store;
    const Clock &m_clock;
    std::optional<Milliseconds> m_lastFinishedAt; ///< steady time
};

} // namespace daybook

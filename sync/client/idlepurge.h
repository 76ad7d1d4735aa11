#pragma once

#include "sync/core/clock.h"

#include <optional>

namespace daybook {

class SyncStore;

/// Lets the journal forget what is over while the worker has nothing else to do: a short step at a time, and
/// an hour of rest after the last one. **Thread:** that of the journal. **Owner:** SyncWorker.
class IdlePurge
{
public:
    IdlePurge(SyncStore &store, const Clock &clock) : m_store(store), m_clock(clock) {}

    /// A step, if it is time for one. How long to wait before the next; empty where there is none to do.
    std::optional<Milliseconds> step();

private:
    SyncStore &m_store;
    const Clock &m_clock;
    std::optional<Milliseconds> m_lastFinishedAt; ///< the last pass, in steady time
};

} // namespace daybook

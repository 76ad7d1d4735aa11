#pragma once

#include "sync/core/clock.h"

#include <optional>

namespace daybook {

class SyncJournal;

/// Lets the journal forget what is over while the worker has nothing else to do: a short step at a time, and
/// an hour of rest after the last one. **Thread:** that of the journal. **Owner:** SyncWorker.
class IdlePurge
{
public:
    IdlePurge(SyncJournal &journal, const Clock &clock) : m_journal(journal), m_clock(clock) {}

    /// A step, if it is time for one. How long to wait before the next; empty where there is none to do.
    std::optional<Milliseconds> step();

private:
    SyncJournal &m_journal;
    const Clock &m_clock;
    std::optional<Milliseconds> m_endedAt; ///< the last pass, in steady time
};

} // namespace daybook

#pragma once

#include "sync/client/syncstatemachine.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// Persists the account's BackoffState, so that it survives a restart and applies to other processes.
class BackoffStore
{
public:
    BackoffStore(SyncStore &store, SyncStateMachine &stateMachine, const Clock &clock)
        : m_store(store),
          m_stateMachine(stateMachine),
          m_clock(clock)
    {
    }

    /// Loads the stored state into the state machine.
    Result<void> load();
    /// Stores the state machine's state. If another process was throttled concurrently, the later end time
    /// wins.
    Result<void> save();
    /// Clears the backoff of the account and of all its operations.
    Result<ChangedRecords> clear();

private:
    SyncStore &m_store;
    SyncStateMachine &m_stateMachine;
    const Clock &m_clock;
    BackoffState m_storedState;
};

} // namespace daybook

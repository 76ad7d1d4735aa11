#pragma once

#include "sync/client/syncstatemachine.h"

namespace daybook {

/// The waits of a pass as they stand in the store, where the next run and other programs of this account find
/// them. **Owner:** SyncWorker.
class BackoffStore
{
public:
    BackoffStore(SyncStore &store, SyncStateMachine &stateMachine, const Clock &clock)
        : m_store(store),
          m_stateMachine(stateMachine),
          m_clock(clock)
    {
    }

    /// Takes over what is in the store.
    Result<void> load();
    /// Where another program was told to wait meanwhile, the longer wait counts.
    Result<void> save();
    /// Also those of single operations.
    Result<ChangedEntries> clear();

private:
    SyncStore &m_store;
    SyncStateMachine &m_stateMachine;
    const Clock &m_clock;
    BackoffState m_storedState;
};

} // namespace daybook

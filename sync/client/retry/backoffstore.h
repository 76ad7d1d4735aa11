#pragma once

#include "sync/client/syncstatemachine.h"

namespace daybook {

/// The waits of a pass as they stand in the store, where the next run and other programs of this account find
/// them. **Owner:** SyncWorker.
class SharedWaits
{
public:
    SharedWaits(SyncJournal &journal, SyncPass &pass, const Clock &clock)
        : m_journal(journal),
          m_pass(pass),
          m_clock(clock)
    {
    }

    /// Takes over what is in the store.
    Result<void> adopt();
    /// Where another program was told to wait meanwhile, the longer wait counts.
    Result<void> save();
    /// Also those of single operations.
    Result<ChangedEntries> clear();

private:
    SyncJournal &m_journal;
    SyncPass &m_pass;
    const Clock &m_clock;
    AccountWaits m_stored;
};

} // namespace daybook

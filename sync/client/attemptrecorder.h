#pragma once

#include "sync/client/retry/responseclassifier.h"
#include "sync/core/random.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// What came of an attempt.
struct EndedAttempt
{
    Lease lease;
    Verdict verdict;
    /// How long the operation (and where the account is blocked, all of it) waits; zero where it does not.
    Milliseconds wait = {};
};

/// How long the account waits after it was told to.
Milliseconds blockedWait(const Verdict &verdict, int probeStep, Random &random);

/// Decides how long each waits and writes down all of them, in one transaction. \p probeStep is that of the
/// account, which paces a block without a time.
Result<ChangedEntries> record(QList<EndedAttempt> &attempts, int probeStep, SyncJournal &journal,
                              Random &random);

} // namespace daybook

#pragma once

#include "sync/client/retry/responseclassifier.h"
#include "sync/core/random.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// What came of an attempt.
struct FinishedAttempt
{
    Lease lease;
    ClassifiedResponse response;
    /// How long the operation (and where the account is blocked, all of it) waits; zero where it does not.
    Milliseconds backoff = {};
};

/// How long the account waits after it was told to.
Milliseconds throttleBackoff(const ClassifiedResponse &response, int probeStep, Random &random);

/// Decides how long each waits and writes down all of them, in one transaction. \p probeStep is that of the
/// account, which paces a block without a time.
Result<ChangedEntries> recordAttempts(QList<FinishedAttempt> &attempts, int probeStep, SyncStore &store,
                                      Random &random);

} // namespace daybook

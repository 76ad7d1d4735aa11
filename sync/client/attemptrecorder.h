#pragma once

#include "sync/client/retry/responseclassifier.h"
#include "sync/core/random.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// An attempt together with its classified response.
struct FinishedAttempt
{
    Lease lease;
    ClassifiedResponse response;
    /// The backoff of the operation, which also applies to the account if it is throttled. Zero if there is
    /// none.
    Milliseconds backoff = {};
};

/// Returns how long to pause the account after the throttling \p response. Uses Retry-After if present,
/// otherwise the probe backoff that follows \p probeStep.
Milliseconds throttleBackoff(const ClassifiedResponse &response, int probeStep, Random &random);

/// Computes the backoff of each of the \p attempts and records all results in one transaction.
///
/// \p probeStep is the account's current backoff step; see throttleBackoff().
Result<ChangedEntries> recordAttempts(QList<FinishedAttempt> &attempts, int probeStep, SyncStore &store,
                                      Random &random);

} // namespace daybook

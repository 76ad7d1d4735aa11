#pragma once

#include <DaybookSync/Clock>

#include <QString>

#include <optional>
#include <span>

namespace daybook {

struct Operation;

/// The sync state that a record's badge shows.
///
/// It is derived from the record's unfinished operations and cached in the record's row, so that filters and
/// counts need only one query. The integrity check verifies the cache. The values are stored and must not
/// change.
enum class SyncState {
    Synced = 0,         ///< the local state matches the server state
    Pending = 1,        ///< queued and ready to be sent
    Sending = 2,        ///< a request is in flight
    AwaitingReply = 3,  ///< sent without a valid response; the server may have applied it
    RetryWaiting = 4,   ///< backing off after a temporary error
    NeedsAttention = 5, ///< rejected, quarantined or failing for a day; the user can retry or discard it
    Conflict = 6,       ///< changed concurrently on another device; the user must resolve it
    LocalOnly = 7,      ///< belongs to the local-only account and is never synced
};

/// The sync state of a record, with the details that the UI needs to explain it.
struct SyncStatus
{
    SyncState state = SyncState::LocalOnly;
    QString errorCode;                    ///< a protocol or client error code; empty if nothing failed
    std::optional<Instant> nextAttemptAt; ///< set while the operation is backing off

    bool operator==(const SyncStatus &) const = default;
};

/// Returns the status of a record with the operations \p unfinished, oldest first.
///
/// The first operation determines the status, because it blocks the others. Set \p localOnly if the record
/// belongs to the local-only account.
DAYBOOKSYNC_EXPORT SyncStatus deriveSyncStatus(std::span<const Operation> unfinished, bool localOnly);

/// Returns true if the outcome of \p operation is unknown, so the server may have applied it.
DAYBOOKSYNC_EXPORT bool isAwaitingResponse(const Operation &operation);

constexpr bool isUnsynced(SyncState state)
{
    return state != SyncState::Synced && state != SyncState::LocalOnly;
}

} // namespace daybook

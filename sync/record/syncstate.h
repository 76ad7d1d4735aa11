#pragma once

#include <DaybookSync/Clock>

#include <QString>

#include <optional>

namespace daybook {

/// The sync state that a record's badge shows.
///
/// It is derived from the record's unfinished operations and cached in the record's row, so that filters and
/// counts need only one query. The integrity check verifies the cache. The values are stored and must not
/// change.
enum class SyncState {
    Synced = 0,        ///< the local state matches the server state
    Pending = 1,       ///< queued and ready to be sent
    Sending = 2,       ///< a request is in flight
    AwaitingReply = 3, ///< sent without a valid response; the server may have applied it
    RetryWaiting = 4,  ///< backing off after a temporary error
    /// Rejected, quarantined or failing for a day, so that the user can retry or discard it. Also the state
    /// of a record with a broken reference; see Record::references.
    NeedsAttention = 5,
    Conflict = 6,  ///< changed concurrently on another device; the user must resolve it
    LocalOnly = 7, ///< belongs to the local-only account and is never synced
};

/// The sync state of a record, with the details that the UI needs to explain it.
struct SyncStatus
{
    SyncState state = SyncState::LocalOnly;
    QString errorCode;                    ///< a protocol or client error code; empty if nothing failed
    std::optional<Instant> nextAttemptAt; ///< set while the operation is backing off

    bool operator==(const SyncStatus &) const = default;
};

/// Returns the identifier of \p state for QML and machine-readable output: `synced`, `waiting`, `sending`,
/// `awaiting_confirmation`, `retry_waiting`, `needs_attention`, `conflict` or `local_only`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(SyncState state);

constexpr bool isUnsynced(SyncState state)
{
    return state != SyncState::Synced && state != SyncState::LocalOnly;
}

} // namespace daybook

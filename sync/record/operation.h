#pragma once

#include <DaybookSync/Attempt>
#include <DaybookSync/Collection>
#include <DaybookSync/SyncState>

#include <QByteArray>
#include <QString>

#include <array>
#include <optional>
#include <span>

namespace daybook {

/// The kind of change that an operation makes. The values are stored and hashed into fingerprints, and must
/// not change.
enum class OperationType { Create = 1, Update = 2, Delete = 3 };

/// The state of an operation in the queue. The values are stored in the database and must not change.
enum class OperationState {
    Pending = 0,         ///< ready to be sent after the record's earlier operations
    Sending = 1,         ///< leased by a sync worker
    RetryWaiting = 2,    ///< backing off after a temporary failure or an unknown outcome
    PermanentFailed = 3, ///< rejected by the server
    Conflict = 4,        ///< the server state differs from the merge base
    Quarantined = 5,     ///< the payload cannot be read, for example because its version is unknown
    Done = 6,            ///< acknowledged by the server
    Superseded = 7,      ///< replaced by a newer operation
    Discarded = 8,       ///< discarded by the user
};

inline constexpr std::array allOperationStates = {
    OperationState::Pending,      OperationState::Sending,
    OperationState::RetryWaiting, OperationState::PermanentFailed,
    OperationState::Conflict,     OperationState::Quarantined,
    OperationState::Done,         OperationState::Superseded,
    OperationState::Discarded,
};

constexpr bool isUnfinished(OperationState state) { return state <= OperationState::Quarantined; }

/// Returns true if an operation may change from state \p from to state \p to.
///
/// Sending to Sending reclaims an expired lease. Every state except Quarantined changes to Done if a
/// late response proves that the server applied the operation. See resources/docs/queue.md for the cause of
/// each transition.
DAYBOOKSYNC_EXPORT bool canTransition(OperationState from, OperationState to);

/// Returns the identifier of \p state for machine-readable output, such as `retry_waiting`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(OperationState state);
/// Returns the wire name of \p type, such as `CREATE_ENTRY`.
DAYBOOKSYNC_EXPORT QLatin1StringView name(OperationType type);

/// A queued mutation of one record.
struct Operation
{
    OperationId id;
    qint64 sequence = 0; ///< orders the operations independently of the clock
    OperationType type = OperationType::Create;
    Collection collection;
    RecordId recordId;
    int payloadVersion = 0;
    QByteArray payload;           ///< the request body, identical on every attempt; empty for a deletion
    std::optional<Fields> fields; ///< the decoded payload; empty for a deletion or an unreadable payload
    QByteArray fingerprint;       ///< 32 bytes, SHA-256
    /// The If-Match version. Empty for a create, or until the response to an earlier operation provides it.
    std::optional<qint64> baseVersion;
    std::optional<Fields> base; ///< the merge base; empty for a create
    OperationState state = OperationState::Pending;
    int attemptCount = 0;
    std::optional<Instant> firstAttemptAt;
    std::optional<Instant> backoffStartedAt;
    Milliseconds backoffDuration{};
    QString leaseOwner; ///< empty unless the state is Sending
    std::optional<Instant> leaseExpiresAt;
    QString lastErrorCode;
    QString lastErrorDetail;
    std::optional<OperationId> supersededBy;
    /// True if the user discarded the operation when the server may already have applied it. The worker then
    /// sends a cancellation request instead of the operation.
    bool cancelRequested = false;
    Instant createdAt;
    std::optional<Instant> completedAt;
    /// True if another device may have sent a state of the record that has no common merge base with this
    /// operation, so that any difference is a conflict. This applies to an import, a transfer, an upload
    /// after a server rollback, and the resolution of a conflict with a deletion.
    bool mayExistOnServer = false;
    /// True for the create of a record with a derived id, which also sets `mayExistOnServer`. If the create
    /// conflicts and the user has not changed the record, the record adopts the server state. If the
    /// collection has Collection::implicitState, both sides are merged instead.
    bool yieldsToServer = false;
    /// True for the create of a record that was inserted with InsertPolicy::IfOnServer::Share, which also
    /// sets `mayExistOnServer`. If the create conflicts, Collection::mergeCreations can merge both sides.
    bool isShared = false;

    bool operator==(const Operation &) const = default;
};

/// Returns true if \p operation is a deletion that is not finished, canceled or quarantined.
inline bool isPendingDeletion(const Operation &operation)
{
    return operation.type == OperationType::Delete && isUnfinished(operation.state) &&
           !operation.cancelRequested && operation.state != OperationState::Quarantined;
}

/// A new or changed operation; see RecordStore::pollQueue().
struct OperationChange
{
    Operation operation;
    std::optional<OperationState> previousState; ///< empty if the operation has not been reported before
    /// The attempts that have finished since the previous poll, oldest first. They reveal the states that the
    /// operation has passed through in the meantime.
    QList<Attempt> attempts;
};

/// Returns the status of a record with the operations \p unfinished, oldest first.
///
/// The first operation determines the status, because it blocks the others. Set \p localOnly if the record
/// belongs to the local-only account.
DAYBOOKSYNC_EXPORT SyncStatus deriveSyncStatus(std::span<const Operation> unfinished, bool localOnly);

/// Returns true if the outcome of \p operation is unknown, so the server may have applied it.
DAYBOOKSYNC_EXPORT bool isAwaitingResponse(const Operation &operation);

} // namespace daybook

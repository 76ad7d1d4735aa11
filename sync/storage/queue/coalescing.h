#pragma once

#include "sync/record/merge.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

#include <optional>

namespace daybook {

/// A base version that no record has. The server responds to it with a conflict, which triggers a three-way
/// merge.
constexpr qint64 noVersion = 0;

/// Describes the state that the user wants a record to have.
struct Mutation
{
    std::optional<Fields> fields;      ///< empty for a deletion
    Fields base;                       ///< the values that the user saw before the change
    std::optional<qint64> baseVersion; ///< the server version of base, if any
    bool isUndo = false;               ///< restores an earlier state, even if that is rejected or in conflict
    bool resolvesConflict = false;     ///< the user has chosen this state to end a conflict
    QStringList unseenFields = {};     ///< would overwrite remote values that the user has not seen
    bool revertsBulkInsert = false;    ///< a deletion that undoes the bulk insertion of the record
    bool revertsSharedInsert = false; ///< a deletion that undoes an unacknowledged insertion under a given id

    bool isDeletion() const { return !fields; }
};

/// Returns true if \p errorCode is QUOTA_EXCEEDED.
bool isQuotaError(const QString &errorCode);

/// The unfinished operations of a record in queue order. The first operation is called the head.
struct PendingOperations
{
    QList<Operation> operations;
    /// True if the server may have executed an attempt of the first operation, regardless of later responses.
    bool mayHaveArrived = false;

    const Operation *head() const { return operations.isEmpty() ? nullptr : &operations.first(); }
    bool isRejected() const { return head() != nullptr && head()->state == OperationState::PermanentFailed; }
    bool hasConflict() const { return head() != nullptr && head()->state == OperationState::Conflict; }
    bool isQuarantined() const { return head() != nullptr && head()->state == OperationState::Quarantined; }
    /// Returns true if the repair after a server rollback has raised a conflict.
    bool hasRepairConflict() const
    {
        return hasConflict() && head()->lastErrorCode == clientcode::lostByServer;
    }
    /// Returns true if the first operation waits for free space in the account.
    bool isOverQuota() const
    {
        return head() != nullptr && head()->state == OperationState::RetryWaiting &&
               isQuotaError(head()->lastErrorCode);
    }
};

/// Returns true if \p mutation ends a conflict from a rollback in favor of the \p server state. That state
/// must be written again, or a device that has not been repaired yet would replace it with the rejected
/// state.
bool confirmsServerState(const Mutation &mutation, const std::optional<ServerState> &server,
                         const PendingOperations &pending);

/// Returns true if the server defers the first operation indefinitely, but may accept \p mutation.
bool isBlockedByHead(const Mutation &mutation, const PendingOperations &pending);

/// Returns true if \p head is in conflict until an update of the application accepts the server state.
bool isMergePostponed(const Operation &head);

/// Describes how a mutation changes the queued operations of its record.
struct CoalescingPlan
{
    /// Specifies the queued operations that the mutation replaces.
    enum class Supersedes {
        Nothing,       ///< the new operation is appended
        LastOperation, ///< the last operation is unsent and is coalesced with the mutation
        AllOperations, ///< the first operation has failed, so the mutation replaces all operations
    };

    Supersedes supersedes = Supersedes::Nothing;
    std::optional<OperationType> operationType; ///< empty if nothing has to be sent
    std::optional<qint64> baseVersion;          ///< empty if a preceding operation's response provides it
    std::optional<Fields> base;                 ///< empty for a create

    bool operator==(const CoalescingPlan &) const = default;
};

/// Returns true if one of a record's unfinished \p operations was made without knowledge of the state that
/// \p upload sends. That operation must end in a conflict, so it must neither replace nor compensate
/// \p upload.
bool conflictsWithUpload(const QList<Operation> &operations, const Operation &upload);

/// Returns true if the server has the record and it is not a tombstone.
inline bool existsOnServer(const std::optional<ServerState> &server) { return server && !server->deleted; }
/// Returns true if both states are tombstones or have the same fields, regardless of UTC offsets.
bool hasSameContent(const ServerState &a, const ServerState &b);
inline bool isSameState(const ServerState &a, const ServerState &b)
{
    return a.version == b.version && hasSameContent(a, b);
}
/// Returns true if the local state equals the server state, or if the record exists on neither side.
bool matchesServerState(const Record &record);

/// Returns true if \p operation has never been leased, so that the server cannot know it.
bool isUnsent(const Operation &operation);

/// Returns the common merge base of a record's unfinished \p operations, or an empty value if it is unknown.
///
/// This is the base of the first operation, except in fields where a later operation would overwrite a remote
/// value that the user has not seen.
std::optional<Fields> mergeBase(const QList<Operation> &operations);

/// Returns the fields of \p server, or an empty value if the record is deleted or unknown to the server.
std::optional<Fields> serverFields(const std::optional<ServerState> &server);

/// Returns the server state without the effect of the \p canceled operation, which that state may already
/// include.
///
/// An empty result means that the record is deleted, for example if the operation restored it from a
/// tombstone. \p isRestoration is true if the record was deleted at or after the operation's base version.
std::optional<Fields> stateWithout(const Operation &canceled, const std::optional<ServerState> &server,
                                   bool isRestoration = false);

/// Returns true if \p mutation may supersede the record's first operation.
///
/// This requires an operation that cannot have been executed and that the server rejected or keeps
/// deferring. An undo may also supersede an operation whose attempts certainly did not reach the server.
/// Returns false for a conflict, which needs a resolution.
bool canSupersedeHead(const Mutation &mutation, const PendingOperations &pending);

/// Returns true if \p mutation restores the state before the last operation and that operation is unsent.
bool cancelsLastOperation(const Mutation &mutation, const std::optional<ServerState> &server,
                          const PendingOperations &pending);

/// Decides how \p mutation is coalesced with the \p pending operations, without side effects. \p server is
/// the last known server state. See "Coalescing" in queue.md.
///
/// If the plan appends an operation behind a rejected operation, the caller must cancel the rejected
/// operation.
CoalescingPlan coalesce(const Mutation &mutation, const std::optional<ServerState> &server,
                        const PendingOperations &pending);

} // namespace daybook

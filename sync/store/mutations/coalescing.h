#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"
#include "sync/record/operation.h"

#include <optional>

namespace daybook {

/// One that no entry ever has: what starts from it is refused by the server, and merged or in conflict then.
constexpr qint64 noVersion = 0;

/// What a person wants an entry to become.
struct Mutation
{
    std::optional<EntryFields> fields; ///< empty: it shall be gone
    EntryFields base;                  ///< the values the person saw when deciding
    std::optional<qint64> baseVersion; ///< the server's version of them; empty where it had none
    bool isUndo = false; ///< undo: what was before shall be again, refused or contested as it may be
    bool resolvesConflict =
        false; ///< made of both sides of a conflict, so that it may write over the other one
    QList<EntryField> unseenFields =
        {}; ///< where it would write over others' values that the person did not see

    bool isDeletion() const { return !fields; }
};

/// The unfinished operations of an entry, in the order of intents, and what decides about them.
struct PendingOperations
{
    QList<Operation> operations;
    /// The first one was sent without an answer, whatever a later attempt was told.
    bool mayHaveArrived = false;

    const Operation *head() const { return operations.isEmpty() ? nullptr : &operations.first(); }
    bool isRejected() const { return head() != nullptr && head()->state == OperationState::PermanentFailed; }
    bool hasConflict() const { return head() != nullptr && head()->state == OperationState::Conflict; }
    bool isQuarantined() const { return head() != nullptr && head()->state == OperationState::Quarantined; }
};

/// What an intent does to the unfinished operations of its entry.
struct CoalescingPlan
{
    enum class Supersedes {
        Nothing,       ///< the new operation stands behind them
        LastOperation, ///< that one never left, so both go out as one, or none where nothing is left to say
        AllOperations, ///< the first is refused or in conflict, and this decides it
    };

    Supersedes supersedes = Supersedes::Nothing;
    std::optional<OperationType> operationType; ///< empty: the server need not hear of it
    std::optional<qint64> baseVersion; ///< empty also where an earlier operation's reply will tell it
    std::optional<EntryFields> base;   ///< empty for a create

    bool operator==(const CoalescingPlan &) const = default;
};

/// Whether the server has an entry, and not as a deleted one.
inline bool existsOnServer(const std::optional<ServerState> &server) { return server && !server->deleted; }
/// Whether the server has just what is shown, or both have nothing.
bool matchesServerState(const Entry &entry);

/// Whether an operation waits to be sent for the first time: nobody but this computer knows of it.
bool isUnsent(const Operation &operation);
/// What the server has of an entry since it confirmed the last one of its \p operations, a deletion. Nothing
/// where that is forgotten, or somebody else was first.
std::optional<ServerState> tombstoneOf(const QList<Operation> &operations);

/// What unfinished \p operations of an entry start from together: as the first one, but for others' values
/// that a later one would write over unseen. Empty where that is not known.
std::optional<EntryFields> mergeBase(const QList<Operation> &operations);

/// What is shown once \p givenUp is not wanted any more: what the server is known to have, without what may
/// be just that change. Empty: nothing, as where it brought the entry back from \p tombstone.
std::optional<EntryFields> stateWithout(const Operation &canceled, const std::optional<ServerState> &server,
                                        const std::optional<ServerState> &tombstone = {});

/// Whether the intent takes over from the first operation, since that is refused or in conflict. One that is
/// refused but may have arrived earlier is given up, and its receipt asked for first. What takes back also
/// takes over from what certainly never arrived.
bool canSupersedeHead(const Mutation &mutation, const PendingOperations &pending);

/// Whether the intent writes over the other side of a conflict: what was made to decide it does, and whatever
/// comes after two entries of one id, since nothing was before them that it could start from.
bool overridesConflict(const Mutation &mutation, const PendingOperations &pending);

/// Whether the intent comes to what would be shown without the last operation, which never left and need
/// not.
bool cancelsLastOperation(const Mutation &mutation, const std::optional<ServerState> &server,
                          const PendingOperations &pending);

/// The merging rules, one place: \p server is the entry's last known state there. Where something is sent
/// behind a refused head, that one has to be given up.
CoalescingPlan coalesce(const Mutation &mutation, const std::optional<ServerState> &server,
                        const PendingOperations &pending);

} // namespace daybook

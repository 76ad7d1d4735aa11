#include "sync/storage/queue/coalescing.h"

#include "sync/internal/protocol/problem.h"
#include "sync/storage/queue/payload.h"

#include <algorithm>

namespace daybook {

namespace {

using Supersedes = CoalescingPlan::Supersedes;

CoalescingPlan noOperationPlan(Supersedes supersedes)
{
    return {supersedes, std::nullopt, std::nullopt, std::nullopt};
}

/// Plans an update or deletion of a record that exists on the server.
CoalescingPlan changePlan(const Mutation &mutation, Supersedes supersedes,
                          const std::optional<qint64> &baseVersion, const std::optional<Fields> &base)
{
    return {supersedes, mutation.isDeletion() ? OperationType::Delete : OperationType::Update, baseVersion,
            base};
}

/// Plans an operation that inherits the merge base of the \p superseded operations. If it would overwrite
/// unseen remote values, it uses noVersion to force a conflict.
CoalescingPlan replacementPlan(const QList<Operation> &superseded, const Mutation &mutation,
                               Supersedes supersedes)
{
    Fields base = *mergeBase(superseded);
    for (const QString &field : mutation.unseenFields)
        base.set(field, mutation.base.value(field));
    const bool isBaseCurrent = base == superseded.first().base;
    return changePlan(mutation, supersedes, isBaseCurrent ? superseded.first().baseVersion : noVersion, base);
}

/// Plans a create, or nothing for a deletion, for a record that does not exist on the server.
CoalescingPlan createPlan(const Mutation &mutation, Supersedes supersedes)
{
    if (mutation.isDeletion())
        return noOperationPlan(supersedes);
    return {supersedes, OperationType::Create, std::nullopt, std::nullopt};
}

/// Returns the If-Match version for a mutation of a synced record.
///
/// If the user saw the current server state, or undoes a deletion, this is the current version. Otherwise it
/// is an outdated version or noVersion, and the server's conflict response leads to a three-way merge.
qint64 baseVersionOf(const Mutation &mutation, const ServerState &server)
{
    const bool isBaseCurrent = server.deleted ? mutation.isUndo : mutation.base == server.fields;
    if (isBaseCurrent)
        return server.version;
    // If the editor knew the current version but showed other values, it showed a local change that no longer
    // exists.
    const qint64 knownVersion = mutation.baseVersion.value_or(noVersion);
    return knownVersion < server.version ? knownVersion : noVersion;
}

bool isSatisfiedBy(const Mutation &mutation, const ServerState &server)
{
    return mutation.isDeletion() ? server.deleted : !server.deleted && mutation.fields == server.fields;
}

CoalescingPlan planForFailedHead(const Mutation &mutation, const std::optional<ServerState> &server,
                                 const PendingOperations &pending)
{
    const Operation &head = pending.operations.first();
    if (!server && head.mayExistOnServer && mutation.isDeletion())
        return changePlan(mutation, Supersedes::AllOperations, noVersion, mutation.base);
    if (!server)
        return createPlan(mutation, Supersedes::AllOperations);
    // An upload after a rollback is needed even if the content is equal; see RollbackRepair.
    const bool isUpload =
        head.mayExistOnServer && head.base && !pending.hasConflict() && !mutation.isDeletion();
    if (isSatisfiedBy(mutation, *server) && !isUpload)
        return noOperationPlan(Supersedes::AllOperations);
    if (mutation.resolvesConflict)
        return changePlan(mutation, Supersedes::AllOperations, server->version, server->fields);
    if (head.base) // Keep the merge base, so that a remote change is merged or reported as a conflict.
        return replacementPlan(pending.operations, mutation, Supersedes::AllOperations);
    // The first operation is a create, and another device has sent the record first.
    if (mutation.isDeletion())
        return changePlan(mutation, Supersedes::AllOperations, noVersion, mutation.base);
    // The server's record may not descend from the content of the create, so that is not a merge base.
    return head.fields == server->fields && !server->deleted
               ? changePlan(mutation, Supersedes::AllOperations, server->version, server->fields)
               : createPlan(mutation, Supersedes::AllOperations);
}

/// Returns the local state without the last operation, or an empty value if that state is deleted or
/// unreadable.
std::optional<Fields> stateWithoutLast(const std::optional<ServerState> &server,
                                       const QList<Operation> &operations)
{
    if (operations.size() == 1)
        return serverFields(server);
    const Operation &previous = operations[operations.size() - 2];
    if (previous.cancelRequested)
        return stateWithout(previous, server);
    if (previous.type == OperationType::Delete || !isReadable(previous))
        return std::nullopt;
    return previous.fields;
}

} // namespace

std::optional<Fields> mergeBase(const QList<Operation> &operations)
{
    std::optional<Fields> base = operations.first().base;
    for (qsizetype i = 1; base && i < operations.size(); ++i) {
        const Operation &later = operations[i];
        const Operation &previous = operations[i - 1];
        if (later.baseVersion != noVersion || !later.base || previous.type == OperationType::Delete ||
            !isReadable(previous))
            continue;
        // Fields in which the later base differs from the preceding payload hold the values that the user
        // last saw.
        for (const QString &field : differingFields(*later.base, *previous.fields))
            base->set(field, later.base->value(field));
    }
    return base;
}

bool conflictsWithUpload(const QList<Operation> &operations, const Operation &upload)
{
    return upload.mayExistOnServer && std::ranges::any_of(operations, [&upload](const Operation &operation) {
               return operation.id != upload.id && operation.baseVersion == noVersion;
           });
}

std::optional<Fields> serverFields(const std::optional<ServerState> &server)
{
    return existsOnServer(server) ? std::optional(server->fields) : std::nullopt;
}

bool hasSameContent(const ServerState &a, const ServerState &b)
{
    return a.deleted || b.deleted ? a.deleted == b.deleted : differingFields(a.fields, b.fields).isEmpty();
}

bool matchesServerState(const Record &record)
{
    return existsOnServer(record.server) ? !record.deleted && record.fields == record.server->fields
                                         : record.deleted;
}

bool isMergePostponed(const Operation &head)
{
    return head.state == OperationState::Conflict && head.lastErrorCode == clientcode::outdated;
}

bool isUnsent(const Operation &operation)
{
    return operation.state == OperationState::Pending && !operation.firstAttemptAt;
}

std::optional<Fields> stateWithout(const Operation &canceled, const std::optional<ServerState> &server,
                                   bool isRestoration)
{
    const std::optional<Fields> remote = serverFields(server);
    if (canceled.type == OperationType::Delete)
        return remote || !server ? remote : canceled.base;
    const std::optional<Fields> &local = canceled.fields;
    if (!remote || !local)
        return remote;
    if (!canceled.base || isRestoration)
        return remote == *local ? std::nullopt : remote;
    return mergeFields(canceled.collection, *local, *remote, *canceled.base).fields;
}

bool isQuotaError(const QString &errorCode)
{
    return errorCode == problemInfo(ProblemCode::QuotaExceeded).name;
}

bool confirmsServerState(const Mutation &mutation, const std::optional<ServerState> &server,
                         const PendingOperations &pending)
{
    return pending.hasRepairConflict() && existsOnServer(server) && mutation.fields == server->fields;
}

bool isBlockedByHead(const Mutation &mutation, const PendingOperations &pending)
{
    return pending.isOverQuota() && mutation.isDeletion() &&
           !conflictsWithUpload(pending.operations, *pending.head());
}

bool canSupersedeHead(const Mutation &mutation, const PendingOperations &pending)
{
    if (pending.operations.isEmpty())
        return false;
    const Operation &head = pending.operations.first();
    switch (head.state) {
    case OperationState::PermanentFailed:
        return !pending.mayHaveArrived && !conflictsWithUpload(pending.operations, head);
    case OperationState::Pending:
    case OperationState::RetryWaiting:
        return !pending.mayHaveArrived && (isBlockedByHead(mutation, pending) ||
                                           (mutation.isUndo && !isUnsent(head) && !head.mayExistOnServer));
    default: return false;
    }
}

bool cancelsLastOperation(const Mutation &mutation, const std::optional<ServerState> &server,
                          const PendingOperations &pending)
{
    const QList<Operation> &operations = pending.operations;
    if (mutation.isDeletion() || operations.isEmpty())
        return false;
    const Operation &last = operations.last();
    return isUnsent(last) && last.base && !last.mayExistOnServer &&
           stateWithoutLast(server, operations) == mutation.fields;
}

CoalescingPlan coalesce(const Mutation &mutation, const std::optional<ServerState> &server,
                        const PendingOperations &pending)
{
    const QList<Operation> &operations = pending.operations;
    if (operations.isEmpty()) {
        if (!server)
            return createPlan(mutation, Supersedes::Nothing);
        return changePlan(mutation, Supersedes::Nothing, baseVersionOf(mutation, *server), mutation.base);
    }
    // If the server has the record, another device has inserted it, so the undo must not delete it.
    const bool revertsInsertion = (mutation.revertsBulkInsert && operations.last().yieldsToServer) ||
                                  (mutation.revertsSharedInsert && std::ranges::all_of(operations, isUnsent));
    if (revertsInsertion && !pending.mayHaveArrived && operations.last().state != OperationState::Sending)
        return noOperationPlan(Supersedes::AllOperations);
    if (confirmsServerState(mutation, server, pending))
        return changePlan(mutation, Supersedes::AllOperations, server->version, server->fields);
    // If both sides of a conflict become equal, the user has nothing to choose.
    const bool matchesServer = server ? isSatisfiedBy(mutation, *server) : mutation.isDeletion();
    if (pending.hasConflict() && (mutation.resolvesConflict || matchesServer))
        return planForFailedHead(mutation, server, pending);
    const bool mayKeepHead = mutation.isUndo || !pending.isRejected();
    if (mayKeepHead && cancelsLastOperation(mutation, server, pending))
        return noOperationPlan(Supersedes::LastOperation);
    if (canSupersedeHead(mutation, pending))
        return planForFailedHead(mutation, server, pending);
    const Operation &last = operations.last();
    // If the record may exist on the server, the change needs the version from the response to the create.
    if (isUnsent(last) && (!last.mayExistOnServer || (last.type == OperationType::Delete && !server))) {
        const bool isOnlyOperation = operations.size() == 1;
        const bool isUnknownToServer = isOnlyOperation && !server;
        if (isOnlyOperation && mutation.isDeletion() && server && server->deleted)
            return noOperationPlan(Supersedes::LastOperation);
        if (last.type == OperationType::Create || isUnknownToServer)
            return createPlan(mutation, Supersedes::LastOperation);
        if (last.base) // An operation without a base is unreadable and must be kept.
            return replacementPlan({last}, mutation, Supersedes::LastOperation);
    }
    const auto version = mutation.unseenFields.isEmpty() ? std::nullopt : std::optional(noVersion);
    return changePlan(mutation, Supersedes::Nothing, version, mutation.base);
}

} // namespace daybook

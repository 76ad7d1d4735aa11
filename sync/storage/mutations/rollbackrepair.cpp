#include "sync/storage/mutations/rollbackrepair.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/merge.h"
#include "sync/storage/mutations/operationleases.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/payload.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns the state on which the user's unfinished \p operations are based, or an empty value if they have
/// no merge base with the \p known server state.
std::optional<Fields> baseOfLocalChange(const QList<Operation> &operations, const Fields &known)
{
    if (operations.isEmpty())
        return known;
    // The local state of a canceled operation has already been derived from the server state. A canceled
    // create can also hide a state that the user has not seen.
    if (const Operation &last = operations.last(); last.cancelRequested)
        return last.type == OperationType::Create ? last.fields : known;
    // The feed can deliver the result of an operation before its acknowledgment arrives.
    const qsizetype laterCount = operations.size() - 1;
    if (operations.first().fields == known)
        return laterCount > 0 ? mergeBase(operations.last(laterCount)) : known;
    return mergeBase(operations);
}

/// Returns true if \p operations include an upload, which has no reliable merge base. See
/// Operation::mayExistOnServer.
bool hasUpload(const QList<Operation> &operations)
{
    return std::ranges::any_of(operations, &Operation::mayExistOnServer);
}

/// Returns true if the local state of \p record was derived from its last known server state.
bool isBasedOnServerState(const Record &record, const QList<Operation> &operations)
{
    const ServerState &known = *record.server;
    if (matchesServerState(record))
        return true;
    if (!known.deleted)
        return baseOfLocalChange(operations, known.fields) == known.fields;
    return std::ranges::any_of(operations, [&known](const Operation &operation) {
        return operation.type == OperationType::Delete || operation.baseVersion == known.version;
    });
}

/// Returns the local fields of \p record merged with its last known server state, or an empty value if the
/// two states conflict.
std::optional<Fields> mergeWithServerState(const Record &record, const QList<Operation> &operations)
{
    if (isBasedOnServerState(record, operations))
        return record.fields;
    const std::optional<Fields> base = baseOfLocalChange(operations, record.server->fields);
    if (record.deleted || !base || hasUpload(operations))
        return std::nullopt;
    const MergeResult merged = mergeFields(record.collection, *base, record.fields, record.server->fields);
    const bool isValid = merged.isConflictFree() && prepareFields(record.collection, merged.fields);
    return isValid ? std::optional(merged.fields) : std::nullopt;
}

bool isLostDeletion(const QList<Operation> &operations)
{
    return !operations.isEmpty() && operations.first().state == OperationState::PermanentFailed &&
           operations.first().lastErrorCode == clientcode::lostByServer;
}

} // namespace

Result<RollbackRepair::Relation> RollbackRepair::compare(const ServerState &known, qint64 serial,
                                                         const RemoteRecord &remote) const
{
    const ServerState &server = remote.server;
    TRY_ASSIGN(const auto lastSharedChange, m_context.checkpoints.lastSharedChange(serial));
    // If no checkpoint is lost, only a higher version can differ. Any other difference means that the
    // server's database was changed directly, or that it keeps no history.
    if (!lastSharedChange)
        return server.version > known.version || isSameState(server, known) ? Relation::Descendant
                                                                            : Relation::Diverged;
    // Versions can be compared only within the part of the history that both sides share.
    if (remote.changeNumber == 0 || remote.changeNumber > *lastSharedChange)
        return Relation::Diverged;
    return server.version < known.version ? Relation::Ancestor : Relation::Descendant;
}

Result<void> RollbackRepair::repair(Transaction &transaction, const Record &record,
                                    const std::optional<ServerState> &server, Relation relation)
{
    const ServerState &lost = *record.server;
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(record.id));
    TRY(supersedeOperations(transaction, operations));
    const bool wasDeleted = record.deleted && (lost.deleted || isLostDeletion(operations));
    const bool isSameContent = server && hasSameContent(*server, lost);
    const bool canUpload = !wasDeleted && !lost.deleted && (relation == Relation::Ancestor || isSameContent);
    const std::optional<Fields> merged = canUpload ? mergeWithServerState(record, operations) : std::nullopt;
    // A conflict has only one local side, so a lost state that differs from it becomes a revision.
    if (!merged && !lost.deleted && !isSameContent && !matchesServerState(record))
        TRY(m_context.revisions.append(transaction, {record.collection, record.id, lost.fields, false, lost},
                                       RevisionReason::ChangedRemotely, m_context.clock.now()));
    // The tombstone keeps its lost serial, because another device may upload the record later.
    if (wasDeleted && (!server || (server->deleted && server->version < lost.version)))
        return m_context.records.replaceWithTombstone(transaction, record);

    TRY(m_context.records.clearServerState(transaction, record.id));
    TRY(m_context.records.removeTombstone(transaction, record.id));
    if (server)
        TRY(m_context.records.updateServerState(transaction, record.id, *server));
    Record current = record;
    current.server = server;
    if (wasDeleted) {
        if (!server->deleted)
            return enqueueLostDeletion(transaction, current);
    } else if (merged) {
        TRY(uploadWithLocalChange(transaction, current, lost, *merged, hasUpload(operations)));
    } else if (canUpload && (isSameContent || !existsOnServer(server))) {
        // The server reports the conflict as it would have before. In a conflict with a missing record, the
        // server's side would be a deletion that no user has made.
        if (!isSameContent)
            TRY(reupload(transaction, current, lost.fields));
        const auto base = hasUpload(operations) ? std::nullopt : baseOfLocalChange(operations, lost.fields);
        TRY(enqueueLocalChange(transaction, current, base, noVersion));
    } else if (!matchesServerState(current)) {
        const bool isRestoration = !server && isBasedOnServerState(record, operations);
        TRY(enqueueLocalChange(transaction, current, std::nullopt, noVersion,
                               isRestoration ? OperationState::Pending : OperationState::Conflict));
        // The deletion still applies if another device ends the conflict by uploading the local state.
        if (!server && lost.deleted && !isRestoration)
            TRY(m_context.records.updateTombstone(transaction, record.id, Tombstone::missingVersion));
    } else if (!isBasedOnServerState(record, operations)) {
        TRY(raiseConflictForLostState(transaction, current, lost));
    }
    return m_context.updateSyncStatus(transaction, record.id, RevisionReason::ChangedRemotely);
}

/// Queues the upload of the \p lost state, followed by the user's change. \p merged includes both.
/// \p isUploadPending is true if the local state is itself an upload from an earlier repair.
Result<void> RollbackRepair::uploadWithLocalChange(Transaction &transaction, Record record,
                                                   const ServerState &lost, const Fields &merged,
                                                   bool isUploadPending)
{
    if (!record.deleted)
        TRY(m_context.updateLocalState(transaction, record, merged, RevisionReason::Merged));
    record.fields = merged;
    if (isUploadPending && !record.deleted)
        return reupload(transaction, record, merged);
    // Upload equal content too. Otherwise a device with an intermediate state would overwrite it.
    const bool needsUpload = !record.server || record.server->version < lost.version;
    if (needsUpload)
        TRY(reupload(transaction, record, lost.fields));
    if (!record.deleted && merged == lost.fields)
        return {};
    // After an upload, its response provides the base version.
    return enqueueLocalChange(transaction, record, lost.fields,
                              needsUpload ? std::nullopt : std::optional(record.server->version));
}

/// Handles a \p record whose local state equals the server's state, but conflicts with the \p lost state. The
/// lost state becomes the other side of the conflict, because it would otherwise be dropped.
Result<void> RollbackRepair::raiseConflictForLostState(Transaction &transaction, Record record,
                                                       const ServerState &lost)
{
    if (lost.deleted)
        return hideForLostDeletion(transaction, record);
    TRY(m_context.updateLocalState(transaction, record, lost.fields, RevisionReason::Merged));
    record.fields = lost.fields;
    record.deleted = false;
    return matchesServerState(record)
               ? Result<void>()
               : enqueueLocalChange(transaction, record, std::nullopt, noVersion, OperationState::Conflict);
}

/// The operations need no cancellation on the server. An attempt that is based on a lost state carries a lost
/// checkpoint, so the server refuses it.
Result<void> RollbackRepair::supersedeOperations(Transaction &transaction, const QList<Operation> &operations)
{
    if (operations.isEmpty())
        return {};
    const Operation &head = operations.first();
    if (head.state == OperationState::Sending)
        TRY(OperationLeases(m_context, {}).abortAttempt(transaction, head));
    TRY(m_context.replaceOperations(transaction, head.recordId, nullptr));
    // A quarantined operation cannot be superseded. The local state already includes its change.
    return m_context.queue.finishAll(transaction, head.recordId, OperationState::Discarded, {},
                                     m_context.clock.now());
}

/// Queues the upload of the \p lost server state, based on the current server state of \p record.
Result<void> RollbackRepair::reupload(Transaction &transaction, const Record &record, const Fields &lost)
{
    Operation operation = makeOperation({record.collection, record.id, lost, false, record.server},
                                        m_context.random, m_context.clock.now());
    operation.mayExistOnServer = true; // Another device may upload its state first.
    TRY(m_context.queue.append(transaction, operation));
    return m_context.checkpoints.countReupload(transaction);
}

/// Queues an operation that sends the local state of \p record. Without a merge \p base, all differing fields
/// conflict, and the operation is a create unless it follows an upload.
Result<void> RollbackRepair::enqueueLocalChange(Transaction &transaction, const Record &record,
                                                const std::optional<Fields> &base,
                                                std::optional<qint64> baseVersion, OperationState state)
{
    TRY_ASSIGN(const auto upload, m_context.queue.head(record.id));
    const bool isCreate = !base && !record.deleted && !upload;
    const OperationType type = isCreate         ? OperationType::Create
                               : record.deleted ? OperationType::Delete
                                                : OperationType::Update;
    Operation operation = makeOperation(record.collection, type, record.id, record.fields,
                                        isCreate ? std::nullopt : baseVersion,
                                        isCreate ? std::nullopt : std::optional(base.value_or(record.fields)),
                                        m_context.random, m_context.clock.now());
    operation.mayExistOnServer = !base; // The update that undoes such a deletion must not be merged either.
    operation.state = state;
    if (state != OperationState::Pending)
        operation.lastErrorCode = clientcode::lostByServer;
    return m_context.queue.append(transaction, operation);
}

Result<void> RollbackRepair::hideForLostDeletion(Transaction &transaction, const Record &record)
{
    TRY(m_context.records.removeTombstone(transaction, record.id));
    TRY(m_context.updateLocalState(transaction, record, std::nullopt, RevisionReason::ChangedRemotely));
    return enqueueLostDeletion(transaction, record);
}

Result<void> RollbackRepair::enqueueLostDeletion(Transaction &transaction, Record record)
{
    record.fields = record.server->fields;
    record.deleted = true;
    TRY(m_context.records.updateLocalState(transaction, record.id, record.fields, true));
    TRY(enqueueLocalChange(transaction, record, record.fields, record.server->version,
                           OperationState::PermanentFailed));
    return m_context.updateSyncStatus(transaction, record.id, RevisionReason::ChangedRemotely);
}

} // namespace daybook

#include "sync/storage/mutations/reconciler.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/problem.h"
#include "sync/internal/protocol/rules.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/merge.h"
#include "sync/storage/mutations/mutationwriter.h"
#include "sync/storage/mutations/operationleases.h"
#include "sync/storage/queue/acknowledgmentgroup.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The server acknowledges the deletion of an unknown record with version 0, which is not a state to store.
std::optional<ServerState> versionedState(const ServerState &server)
{
    return server.deleted && server.version == 0 ? std::nullopt : std::optional(server);
}

/// Returns true if the server already has the state that \p operation requests. Returns false for an ordinary
/// update, which merge() handles.
bool isSatisfiedBy(const Operation &operation, const std::optional<ServerState> &server)
{
    if (operation.type == OperationType::Delete)
        return !existsOnServer(server);
    return (operation.type == OperationType::Create || operation.mayExistOnServer) &&
           existsOnServer(server) && operation.fields == server->fields;
}

/// Returns true if \p server, the result of \p operation, has other values than the operation sent.
bool isAdjusted(const Operation &operation, const ServerState &server)
{
    return !server.deleted && operation.fields &&
           !differingFields(*operation.fields, server.fields).isEmpty();
}

/// Returns true if \p remote has the new value of each field that \p update changes.
bool isContainedIn(const Operation &update, const Fields &remote)
{
    const MergeResult merged = mergeFields(update.collection, *update.base, *update.fields, remote);
    return merged.isConflictFree() && merged.fields == remote;
}

} // namespace

Result<void> Reconciler::acknowledge(Transaction &transaction, const QList<Acknowledgment> &acknowledgments)
{
    TRY_ASSIGN(const auto syncedIds, acknowledgeUnchanged(transaction, acknowledgments));
    for (const Acknowledgment &acknowledgment : acknowledgments) {
        const RecordId &id = acknowledgment.lease.operation.recordId;
        if (syncedIds.contains(id))
            continue;
        TRY(acknowledge(transaction, acknowledgment));
        if (acknowledgment.isCreation())
            TRY(m_context.records.markCreatedHere(transaction, id));
    }
    return {};
}

/// Handles the common case in bulk: the operation is still leased, and the server stored exactly its payload.
/// This takes a few statements for the whole batch.
/// \returns the ids of the records that were handled.
Result<QSet<RecordId>> Reconciler::acknowledgeUnchanged(Transaction &transaction,
                                                        const QList<Acknowledgment> &acknowledgments)
{
    QSet<RecordId> syncedIds;
    const auto groups = AcknowledgmentGroup::ofUnchanged(acknowledgments);
    if (groups.isEmpty())
        return syncedIds;
    TRY_ASSIGN(const auto unverifiedSerial,
               m_context.checkpoints.firstUnverifiedSerial(groups.first().first().lease.history));
    for (const AcknowledgmentGroup &group : groups) {
        TRY_ASSIGN(const auto ids, m_context.records.markSynced(transaction, group, unverifiedSerial));
        if (ids.isEmpty())
            continue;
        failpoint(Failpoint::ReconcileHalfDone);
        for (const RecordId &id : ids) {
            syncedIds.insert(id);
            TRY(m_context.records.resumeWaiting(transaction, id));
        }
        TRY(m_context.queue.finish(transaction, group.sequencesOf(syncedIds),
                                   {.at = m_context.clock.now(), .acknowledgment = &group.first().outcome}));
        TRY(m_context.attempts.addToTotals(transaction, group.first().outcome, ids.size()));
        failpoint(Failpoint::AttemptClosed);
    }
    return syncedIds;
}

Result<void> Reconciler::acknowledge(Transaction &transaction, const Acknowledgment &acknowledgment)
{
    const auto &[lease, outcome, server] = acknowledgment;
    const RecordId id = lease.operation.recordId;
    TRY_ASSIGN(const bool isPostponed, postponeIfUnordered(transaction, lease, server));
    TRY_ASSIGN(const auto stored, findOperation(lease.operation));
    // If another process has finished the operation, its attempt is recorded nevertheless.
    if (isPostponed && (!stored || stored->state != OperationState::Done))
        return {};
    TRY(m_context.attempts.finish(transaction, lease.operation, lease.attemptNumber, outcome,
                                  m_context.clock.now()));
    if (isPostponed)
        return {};
    if (!stored || !lease.isHeld(*stored) || stored->cancelRequested)
        return acknowledgeLate(transaction, acknowledgment, stored);
    TRY(markDone(transaction, *stored, server.version));
    TRY(updateServerState(transaction, id, versionedState(server)));
    TRY(adoptAdjustment(transaction, *stored, server));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely);
}

/// Applies the differences between the \p sent operation, which is done, and its result in \p response to the
/// local state. The replaced values become a revision.
///
/// If an edit is queued behind the operation, its values take precedence, and it gets the result as its merge
/// base. Otherwise it would remove the fields that the server has added.
Result<void> Reconciler::adoptAdjustment(Transaction &transaction, const Operation &sent,
                                         const ServerState &response)
{
    TRY_ASSIGN(const auto record, m_context.records.find(sent.recordId));
    if (!record || record->deleted)
        return {};
    // If the feed has delivered this version first, its content takes precedence.
    const ServerState &server = serverVersion(*record) == response.version ? *record->server : response;
    if (!isAdjusted(sent, server))
        return {};
    TRY_ASSIGN(const auto later, m_context.queue.unfinishedOperations(sent.recordId));
    if (later.isEmpty())
        return m_context.updateLocalState(transaction, *record, server.fields,
                                          RevisionReason::AdjustedByServer);
    // An edit with another base version is meant to conflict.
    const Operation &edit = later.first();
    if (later.size() > 1 || !isUnsent(edit) || edit.mayExistOnServer || edit.baseVersion != server.version)
        return {};
    const Fields merged = mergeFields(record->collection, *sent.fields, record->fields, server.fields).fields;
    if (!prepareFields(record->collection, merged))
        return {};
    TRY(m_context.updateLocalState(transaction, *record, merged, RevisionReason::AdjustedByServer));
    if (merged == server.fields)
        return m_context.replaceOperations(transaction, record->id, nullptr);
    const Operation update =
        makeOperation(record->collection, OperationType::Update, record->id, merged, server.version,
                      server.fields, m_context.random, m_context.clock.now());
    return m_context.replaceOperations(transaction, record->id, &update);
}

/// Removes the effect of the \p canceled operation from the local state if the feed has delivered its result,
/// \p version, with adjusted values. Until the receipt, these values looked like another device's change.
Result<void> Reconciler::revertAdjusted(Transaction &transaction, const Operation &canceled, qint64 version)
{
    TRY_ASSIGN(const auto record, m_context.records.find(canceled.recordId));
    if (!record || !record->server || record->server->version != version ||
        !isAdjusted(canceled, *record->server))
        return {};
    Operation adjusted = canceled;
    adjusted.fields = record->server->fields;
    return m_context.revertLocalState(transaction, adjusted, *record, RevisionReason::Discarded);
}

/// Reads \p operation again, even if it has finished. Returns an empty value if it has been purged.
Result<std::optional<Operation>> Reconciler::findOperation(const Operation &operation) const
{
    TRY_ASSIGN(const auto queued, m_context.queue.reload(operation));
    if (queued)
        return queued;
    TRY_ASSIGN(const auto finished, m_context.finished.operationsOf(operation.recordId));
    const auto found = std::ranges::find(finished, operation.id, &Operation::id);
    return found == finished.end() ? std::nullopt : std::optional(*found);
}

/// Returns true if the server has executed an \p operation that the user no longer wants and that has not
/// been compensated yet.
///
/// An operation that is no longer stored may have been acknowledged to another worker, or abandoned long ago.
/// In the first case, the device knows the acknowledged version or a later one.
Result<bool> Reconciler::needsCompensation(const Acknowledgment &acknowledgment,
                                           const std::optional<Operation> &operation,
                                           const std::optional<Record> &record) const
{
    if (operation) {
        const bool isAbandoned =
            operation->state == OperationState::Superseded || operation->state == OperationState::Discarded;
        return isAbandoned || (operation->cancelRequested && isUnfinished(operation->state));
    }
    if (record)
        return !record->server || record->server->version < acknowledgment.server.version;
    TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(acknowledgment.lease.operation.recordId));
    return !tombstone || tombstone->version < acknowledgment.server.version;
}

Result<bool> Reconciler::postponeIfUnordered(Transaction &transaction, const Lease &lease,
                                             const std::optional<ServerState> &server)
{
    TRY_ASSIGN(const auto record, m_context.records.find(lease.operation.recordId));
    if (!record || !record->server || (server && isSameState(*record->server, *server)))
        return false;
    TRY_ASSIGN(const auto serial, m_context.records.serverSerial(*record));
    TRY_ASSIGN(const auto unverifiedSerial, m_context.checkpoints.firstUnverifiedSerial(lease.history));
    if (serial < unverifiedSerial)
        return false;
    OperationLeases leases(m_context, {});
    TRY_ASSIGN(const auto leased, leases.leasedOperation(lease));
    if (leased)
        TRY(leases.abortAttempt(transaction, *leased));
    return true;
}

/// Handles an operation that lost its lease or was canceled. \p operation is empty if it has been purged.
Result<void> Reconciler::acknowledgeLate(Transaction &transaction, const Acknowledgment &acknowledgment,
                                         const std::optional<Operation> &operation)
{
    const auto &[lease, outcome, server] = acknowledgment;
    const RecordId id = lease.operation.recordId;
    // Status 200 instead of 201 means that the create found an existing record, so there is nothing to
    // revert.
    const bool existedBefore = lease.operation.type == OperationType::Create &&
                               lease.operation.mayExistOnServer &&
                               outcome.receiptStatus.value_or(outcome.httpStatus) == 200;
    TRY_ASSIGN(const auto unfinished, m_context.queue.unfinishedOperations(id));
    const bool isQueued = operation && isUnfinished(operation->state);
    if (isQueued && operation->cancelRequested && unfinished.size() == 1 && !existedBefore)
        TRY(revertAdjusted(transaction, *operation, server.version));
    TRY_ASSIGN(const auto stored, m_context.records.find(id));
    TRY_ASSIGN(const bool isUnwanted, needsCompensation(acknowledgment, operation, stored));
    const bool shouldCompensate =
        isUnwanted && !existedBefore && !conflictsWithUpload(unfinished, lease.operation);
    // If the row has been removed locally, insert it as deleted, so that a compensating deletion can be
    // queued.
    const Record local = stored.value_or(Record{lease.operation.collection, id, server.fields, true});
    if (!stored && shouldCompensate && !server.deleted)
        TRY(m_context.records.insert(transaction, local));
    TRY(updateServerState(transaction, id, versionedState(server)));
    if (operation)
        TRY(markDone(transaction, *operation, server.version));
    if (shouldCompensate)
        TRY(compensate(transaction, local, server));
    if (isQueued && !isUnwanted)
        TRY(adoptAdjustment(transaction, *operation, server));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely);
}

Result<void> Reconciler::handleConflict(Transaction &transaction, const Operation &operation,
                                        const AttemptOutcome &outcome,
                                        const std::optional<ServerState> &server)
{
    // A replayed 404 may be stale, so keep the cached server state.
    if (server || !outcome.replayed)
        TRY(updateServerState(transaction, operation.recordId, server));
    TRY_ASSIGN(const auto record, m_context.records.find(operation.recordId));
    if (!record)
        return corruptRowError(u"an operation refers to a missing record"_s);
    const std::optional<ServerState> &remote = record->server;
    TRY_ASSIGN(const auto unfinished, m_context.queue.unfinishedOperations(operation.recordId));
    const bool adoptsRemote = operation.yieldsToServer && existsOnServer(remote) && unfinished.size() == 1 &&
                              !record->collection.implicitState;
    if (adoptsRemote || isSatisfiedBy(operation, remote)) {
        const qint64 version = remote ? remote->version : 0;
        TRY(markDone(transaction, operation, version));
        return m_context.updateSyncStatus(transaction, operation.recordId, RevisionReason::ChangedRemotely);
    }
    Operation conflicting = withState(operation, OperationState::Conflict);
    conflicting.lastErrorCode = outcome.errorCode;
    TRY_ASSIGN(const bool isRepeated, isRepeatedFalseConflict(operation, server));
    const RuleViolation violation{rule::staleVersion, u"/current has the expected version"_s};
    conflicting.lastErrorDetail = isRepeated ? violation.toText(outcome.httpStatus) : outcome.errorDetail;
    TRY(m_context.queue.transition(transaction, operation, conflicting));
    if (!isRepeated)
        TRY(merge(transaction, conflicting, *record));
    return m_context.updateSyncStatus(transaction, operation.recordId, RevisionReason::Merged);
}

/// Returns true if \p server has the version that \p operation expects, and an earlier operation has already
/// conflicted with that version. Another merge would repeat the request without end.
Result<bool> Reconciler::isRepeatedFalseConflict(const Operation &operation,
                                                 const std::optional<ServerState> &server) const
{
    if (!existsOnServer(server) || operation.baseVersion != server->version)
        return false;
    TRY_ASSIGN(const auto finished, m_context.finished.operationsOf(operation.recordId));
    return std::ranges::any_of(finished, [&](const Operation &earlier) {
        return earlier.baseVersion == server->version &&
               earlier.lastErrorCode == problemInfo(ProblemCode::VersionConflict).name;
    });
}

Result<void> Reconciler::retryPostponedMerge(Transaction &transaction, const Operation &head)
{
    TRY_ASSIGN(const auto record, m_context.records.find(head.recordId));
    if (!record)
        return corruptRowError(u"an operation refers to a missing record"_s);
    TRY(setErrorCode(transaction, head, problemInfo(ProblemCode::VersionConflict).name));
    TRY(merge(transaction, head, *record));
    return m_context.updateSyncStatus(transaction, head.recordId, RevisionReason::Merged);
}

Result<void> Reconciler::setErrorCode(Transaction &transaction, const Operation &operation,
                                      const QString &code)
{
    Operation changed = operation;
    changed.lastErrorCode = code;
    TRY(m_context.queue.transition(transaction, operation, changed));
    return {};
}

Result<void> Reconciler::updateServerState(Transaction &transaction, const RecordId &id,
                                           const std::optional<ServerState> &server)
{
    if (!server)
        return m_context.records.clearServerState(transaction, id);
    const auto updated = m_context.records.updateServerState(transaction, id, *server);
    failpoint(Failpoint::ReconcileHalfDone);
    return updated ? Result<void>() : updated.error();
}

/// \p operation must have been read in this transaction.
Result<void> Reconciler::markDone(Transaction &transaction, const Operation &operation, qint64 version)
{
    if (!canTransition(operation.state, OperationState::Done))
        return {};
    const Instant now = m_context.clock.now();
    if (isUnfinished(operation.state))
        TRY(m_context.queue.finish(transaction, {operation.sequence}, {OperationState::Done, now}));
    else
        TRY(m_context.finished.markDone(transaction, operation, now));
    return m_context.queue.setBaseVersion(transaction, operation.recordId, version);
}

/// Queues an operation that changes the \p acknowledged server state into the \p local state. If another
/// device changes the record first, that operation results in a conflict.
Result<void> Reconciler::compensate(Transaction &transaction, const Record &local,
                                    const ServerState &acknowledged)
{
    TRY_ASSIGN(const auto unfinished, m_context.queue.unfinishedOperations(local.id));
    TRY_ASSIGN(const auto record, m_context.records.find(local.id));
    if (!record || !record->server)
        return {};
    const Operation *head = unfinished.isEmpty() ? nullptr : &unfinished.first();
    const bool wasSent = head != nullptr && head->firstAttemptAt;
    // A sent operation cannot be replaced, and its own response will reconcile the record. This does not hold
    // if the last operation is canceled.
    if (wasSent && !unfinished.last().cancelRequested)
        return {};
    if (matchesServerState({local.collection, local.id, local.fields, local.deleted, record->server, {}}))
        return wasSent ? Result<void>() : m_context.replaceOperations(transaction, local.id, nullptr);
    // Keep an unsent operation only if it is based on the acknowledged state. With another base, a later
    // merge would restore the unwanted values.
    const bool isBasedOnResponse =
        head != nullptr && head->baseVersion == acknowledged.version &&
        (acknowledged.deleted || !head->base || *head->base == acknowledged.fields);
    if (isBasedOnResponse && !wasSent)
        return {};
    Operation operation =
        makeOperation({local.collection, local.id, local.fields, local.deleted, acknowledged, {}},
                      m_context.random, m_context.clock.now());
    if (!wasSent)
        return m_context.replaceOperations(transaction, local.id, &operation);
    operation.baseVersion.reset(); // Set from the response to the sent operation.
    return m_context.queue.append(transaction, operation);
}

/// Supersedes the conflicting update with a merged update if the two sides changed different fields and the
/// result is valid.
///
/// Otherwise the conflict remains for the user.
Result<void> Reconciler::merge(Transaction &transaction, const Operation &conflicting, const Record &record)
{
    if (matchesServerState(record))
        return m_context.replaceOperations(transaction, record.id, nullptr);
    if (!record.deleted && record.server && conflicting.isShared && record.collection.mergeCreations) {
        const auto merged = record.collection.mergeCreations(record.fields, serverFields(record.server));
        return merged ? applyMerge(transaction, record, *merged) : Result<void>();
    }
    if (record.deleted || !existsOnServer(record.server))
        return {};
    const Fields &remote = record.server->fields;
    // Any other create may upload a state that has descended from the server's state, or the reverse.
    if (conflicting.yieldsToServer && record.collection.implicitState) {
        const MergeResult merged = mergeFields(
            record.collection, record.collection.implicitState(record.fields), record.fields, remote);
        return merged.isConflictFree() ? applyMerge(transaction, record, merged.fields) : Result<void>();
    }
    if (conflicting.type != OperationType::Update || !conflicting.base)
        return {};
    // The merge base is not the common ancestor of both sides, so a merge could revert a change.
    if (conflicting.mayExistOnServer)
        return {};
    TRY_ASSIGN(auto operations, m_context.queue.unfinishedOperations(record.id));
    // After a rollback, another device may have uploaded this operation's change. A later operation that
    // reverts the change must not count as no change.
    if (operations.size() > 1 && operations[1].base && isContainedIn(conflicting, remote))
        operations.removeFirst();
    // If a later operation changes the merge base, combine all operations into one update with that base.
    // noVersion makes the server report the conflict again.
    if (const auto base = mergeBase(operations); base != conflicting.base) {
        const Operation combined =
            makeOperation(record.collection, OperationType::Update, record.id, record.fields, noVersion, base,
                          m_context.random, m_context.clock.now());
        return m_context.replaceOperations(transaction, record.id, &combined);
    }
    const MergeResult mergeResult = mergeFields(record.collection, *conflicting.base, record.fields, remote);
    // Every resolution that this application can save would revert a change of a newer application.
    if (!record.collection.check(remote) && !record.collection.check(mergeResult.fields))
        return setErrorCode(transaction, conflicting, clientcode::outdated);
    return mergeResult.isConflictFree() ? applyMerge(transaction, record, mergeResult.fields)
                                        : Result<void>();
}

/// Replaces the operations of \p record with an update to \p merged, unless \p merged is invalid.
Result<void> Reconciler::applyMerge(Transaction &transaction, const Record &record, const Fields &merged)
{
    const Fields &remote = record.server->fields;
    if (!prepareFields(record.collection, merged))
        return {};
    if (merged == remote && !record.server->deleted)
        return m_context.replaceOperations(transaction, record.id, nullptr);
    if (merged != record.fields) {
        TRY(m_context.revisions.append(transaction, record, RevisionReason::Merged, m_context.clock.now()));
        TRY(m_context.records.updateLocalState(transaction, record.id, merged, false));
    }
    Operation update =
        makeOperation(record.collection, OperationType::Update, record.id, merged, record.server->version,
                      record.server->deleted ? merged : remote, m_context.random, m_context.clock.now());
    // A tombstone has no fields, so it is no merge base if another device restores the record first.
    update.mayExistOnServer = record.server->deleted;
    return m_context.replaceOperations(transaction, record.id, &update);
}

} // namespace daybook

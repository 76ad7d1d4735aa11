#include "sync/store/mutations/reconciler.h"

#include "sync/queue/payload.h"
#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/changeapplier.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/syncstore.h"
#include "sync/testhooks/failpoint.h"

#include <algorithm>
#include <iterator>

namespace daybook {

namespace {

/// One step on the state table's way to done, since a proof may come late and in any state.
OperationState towardsDone(OperationState state)
{
    switch (state) {
    case OperationState::PermanentFailed: return OperationState::Pending;
    case OperationState::Pending: return OperationState::Sending;
    case OperationState::Conflict: return OperationState::Superseded;
    default: return OperationState::Done;
    }
}

/// Whether the server did what is not wanted any more; where that was proved before, it is taken back
/// already. What became of an operation that is forgotten is not known; then it counts where it is news.
bool isUnwanted(const std::optional<Operation> &operation, const std::optional<Entry> &entry,
                const ServerState &server)
{
    if (operation)
        return operation->state == OperationState::Superseded ||
               operation->state == OperationState::Discarded ||
               (operation->discardWanted && operation->state != OperationState::Done);
    return !entry || !entry->server || entry->server->version < server.version;
}

/// A deletion of what the server never heard of is answered without a version.
std::optional<ServerState> known(const ServerState &server)
{
    return server.deleted && server.version == 0 ? std::nullopt : std::optional(server);
}

bool isAsSent(const Confirmation &confirmation)
{
    const auto &[lease, end, server] = confirmation;
    if (lease.operation.type == OperationType::DeleteEntry || server.deleted)
        return false;
    const auto sent = payloadFields(lease.operation);
    return sent && *sent == server.fields;
}

/// Whether the server already has what the operation wants.
Result<bool> isMetBy(const Operation &operation, const std::optional<ServerState> &server)
{
    if (operation.type == OperationType::DeleteEntry)
        return !isThere(server);
    if (operation.type == OperationType::UpdateEntry || !isThere(server))
        return false;
    const auto mine = payloadFields(operation);
    return mine ? Result<bool>(*mine == server->fields) : Result<bool>(mine.error());
}

} // namespace

Result<void> Reconciler::confirm(Transaction &transaction, const QList<Confirmation> &confirmations)
{
    const auto done = confirmAsShown(transaction, confirmations);
    if (!done)
        return done.error();
    for (const Confirmation &confirmation : confirmations)
        if (!done->contains(confirmation.lease.operation.entryId))
            if (const auto confirmed = confirm(transaction, confirmation); !confirmed)
                return confirmed;
    return {};
}

/// Mostly they still stand as they left, and the server has what they asked for: then nothing needs to be
/// read, and all take as many statements as one. Gives the entries of those.
Result<QSet<ClientEntryId>> Reconciler::confirmAsShown(Transaction &transaction,
                                                       const QList<Confirmation> &confirmations)
{
    QList<Confirmation> expected;
    std::copy_if(confirmations.begin(), confirmations.end(), std::back_inserter(expected), isAsSent);
    if (expected.isEmpty())
        return QSet<ClientEntryId>();
    const auto shown = m_tables.entries.takeAsShown(transaction, expected);
    if (!shown || shown->isEmpty())
        return shown;
    crashPoint(CrashPoint::ReconcileHalfDone);
    QList<Confirmation> done;
    QList<Operation> operations;
    for (const Confirmation &confirmation : expected) {
        if (!shown->contains(confirmation.lease.operation.entryId))
            continue;
        done.append(confirmation);
        operations.append(confirmation.lease.operation);
    }
    const Instant now = m_tables.clock.now();
    if (const auto closed = m_tables.attempts.close(transaction, done, now); !closed)
        return closed.error();
    const auto finished = m_tables.queue.finish(transaction, operations, now);
    return finished ? shown : finished.error();
}

Result<void> Reconciler::confirm(Transaction &transaction, const Confirmation &confirmation)
{
    const auto &[lease, end, server] = confirmation;
    Operation operation = lease.operation;
    const ClientEntryId id = operation.entryId;
    if (const auto closed = m_tables.attempts.close(transaction, operation.id, lease.attemptNumber, end,
                                                    m_tables.clock.now());
        !closed)
        return closed;
    const auto finished =
        operation.discardWanted ? Result<bool>(false) : step(transaction, operation, OperationState::Done);
    if (!finished)
        return finished.error();
    if (!*finished) {
        const auto found = m_tables.queue.find(operation.id);
        return found ? confirmLate(transaction, confirmation, *found) : found.error();
    }
    if (const auto taken = takeServerState(transaction, id, known(server)); !taken)
        return taken;
    if (const auto based = m_tables.queue.setBaseVersion(transaction, id, server.version); !based)
        return based;
    return m_tables.settle(transaction, id, HistoryReason::ChangedRemotely);
}

/// \p operation is empty where it is forgotten.
Result<void> Reconciler::confirmLate(Transaction &transaction, const Confirmation &confirmation,
                                     const std::optional<Operation> &operation)
{
    const auto &[lease, end, server] = confirmation;
    const ClientEntryId id = lease.operation.entryId;
    const auto found = m_tables.entries.find(id);
    if (!found)
        return found.error();
    // Status 200 instead of 201 means that the create found an existing entry, so there is nothing to revert.
    const bool existedBefore =
        lease.operation.mayExistOnServer && end.receiptStatus.value_or(end.httpStatus) == 200;
    const bool unwanted = !existedBefore && isUnwanted(operation, *found, server);
    // An entry that is out of sight here may still exist there: then it is kept as a deleted one.
    const Entry seen = found->value_or(Entry{id, server.fields, true, {}, {}});
    if (!*found && unwanted && !server.deleted)
        if (const auto inserted = m_tables.entries.insert(transaction, seen); !inserted)
            return inserted;
    if (const auto taken = takeServerState(transaction, id, known(server)); !taken)
        return taken;
    if (operation)
        if (const auto finished = finish(transaction, *operation, server.version); !finished)
            return finished;
    if (unwanted)
        if (const auto compensated = compensate(transaction, seen, server); !compensated)
            return compensated;
    return m_tables.settle(transaction, id, HistoryReason::ChangedRemotely);
}

Result<void> Reconciler::contest(Transaction &transaction, const Operation &operation, const AttemptEnd &end,
                                 const std::optional<ServerState> &server)
{
    // An answer of today that is older than what the change started from comes from a restored server.
    if (server && !end.replayed && server->version < operation.baseVersion)
        if (const auto forgotten = m_tables.entries.forgetServerState(transaction, operation.entryId);
            !forgotten)
            return forgotten;
    // That there was no such entry another day says nothing of today.
    if (server || !end.replayed)
        if (const auto taken = takeServerState(transaction, operation.entryId, server); !taken)
            return taken;
    const auto entry = m_tables.entries.find(operation.entryId);
    if (!entry)
        return entry.error();
    if (!*entry)
        return damagedRow(QStringLiteral("an operation without its entry"));
    const std::optional<ServerState> &theirs = (*entry)->server;
    const auto met = isMetBy(operation, theirs);
    if (!met)
        return met.error();
    if (*met) {
        const qint64 version = theirs ? theirs->version : 0;
        if (const auto finished = finish(transaction, operation, version); !finished)
            return finished;
        return m_tables.settle(transaction, operation.entryId, HistoryReason::ChangedRemotely);
    }
    Operation contested = ended(operation, OperationState::Conflict);
    contested.lastErrorCode = end.errorCode;
    contested.lastErrorDetail = end.errorDetail;
    const auto moved = m_tables.queue.transition(transaction, operation, contested);
    if (!moved)
        return moved.error();
    if (const auto merged = merge(transaction, contested, **entry); !merged)
        return merged;
    return m_tables.settle(transaction, operation.entryId, HistoryReason::Merged);
}

Result<void> Reconciler::takeServerState(Transaction &transaction, const ClientEntryId &id,
                                         const std::optional<ServerState> &server)
{
    if (!server)
        return m_tables.entries.forgetServerState(transaction, id);
    const auto taken = m_tables.entries.takeServerState(transaction, id, *server);
    crashPoint(CrashPoint::ReconcileHalfDone);
    if (!taken)
        return taken.error();
    return server->deleted ? PullWriter(m_tables).noteRemoval(transaction) : Result<void>();
}

/// False where it does not stand as \p operation says.
Result<bool> Reconciler::step(Transaction &transaction, Operation &operation, OperationState state)
{
    Operation to = ended(operation, state);
    to.lastErrorCode.clear();
    to.lastErrorDetail.clear();
    to.completedAt = m_tables.clock.now();
    const auto moved = m_tables.queue.transition(transaction, operation, to);
    operation = to;
    return moved;
}

Result<void> Reconciler::finish(Transaction &transaction, Operation operation, qint64 version)
{
    if (operation.state == OperationState::Done || operation.state == OperationState::Quarantined)
        return {};
    while (operation.state != OperationState::Done) {
        const auto moved = step(transaction, operation, towardsDone(operation.state));
        if (!moved)
            return moved.error();
        if (!*moved)
            return Error{ErrorKind::Internal, QStringLiteral("an operation changed under the write lock")};
    }
    return m_tables.queue.setBaseVersion(transaction, operation.entryId, version);
}

/// Lets the server end with what the person saw when the proof came. What others wrote after \p proved makes
/// that a conflict.
Result<void> Reconciler::compensate(Transaction &transaction, const Entry &seen, const ServerState &proved)
{
    const auto unfinished = m_tables.queue.unfinished(seen.id);
    const auto entry = m_tables.entries.find(seen.id);
    if (!unfinished || !entry)
        return unfinished ? entry.error() : unfinished.error();
    if (!*entry || !(*entry)->server)
        return {};
    const Operation *head = unfinished->isEmpty() ? nullptr : &unfinished->first();
    const bool hasLeft = head != nullptr && head->firstAttemptAt;
    // What has left cannot be taken back; its own answer will tell how it went. That of a change which is
    // given up tells nothing, unless a later one stands behind it.
    if (hasLeft && !unfinished->last().discardWanted)
        return {};
    if (isAsShown({seen.id, seen.fields, seen.deleted, (*entry)->server, {}}))
        return hasLeft ? Result<void>() : m_tables.replaceOperations(transaction, seen.id, nullptr);
    // Made behind the one that is proved, from what that left: else a merge would take the rest from there.
    const bool isBehind = head != nullptr && head->baseVersion == proved.version &&
                          (proved.deleted || !head->base || *head->base == proved.fields);
    if (isBehind && !hasLeft)
        return {};
    Operation again = makeOperation({seen.id, seen.fields, seen.deleted, proved, {}}, m_tables.random,
                                    m_tables.clock.now());
    if (!hasLeft)
        return m_tables.replaceOperations(transaction, seen.id, &again);
    again.baseVersion.reset(); // the answer to what has left will tell it
    return m_tables.queue.append(transaction, again);
}

/// Where an edit and the server's change touch different fields, one operation with both takes over.
/// Otherwise the conflict stays for the person, as where a restored server lacks what the edit started from:
/// nobody changed that back.
Result<void> Reconciler::merge(Transaction &transaction, const Operation &contested, const Entry &entry)
{
    if (isAsShown(entry))
        return m_tables.replaceOperations(transaction, entry.id, nullptr);
    if (contested.type != OperationType::UpdateEntry || entry.deleted || !entry.server || !contested.base)
        return {};
    if (entry.server->deleted)
        return bringBack(transaction, contested, entry);
    const EntryFields &theirs = entry.server->fields;
    const bool isLacking = entry.server->version < contested.baseVersion && theirs != contested.base;
    if (isLacking)
        return {};
    const auto operations = m_tables.queue.unfinished(entry.id);
    if (!operations)
        return operations.error();
    if (const auto start = startOf(*operations); start != contested.base) { // one behind it is contested, too
        const Operation together = makeOperation(OperationType::UpdateEntry, entry.id, &entry.fields,
                                                 noVersion, start, m_tables.random, m_tables.clock.now());
        return m_tables.replaceOperations(transaction, entry.id, &together);
    }
    const MergeOutcome outcome = mergeFields(*contested.base, entry.fields, theirs);
    if (!outcome.isClean())
        return {};
    if (outcome.fields == theirs)
        return m_tables.replaceOperations(transaction, entry.id, nullptr);
    if (outcome.fields != entry.fields) {
        if (const auto kept =
                m_tables.history.keep(transaction, entry, HistoryReason::Merged, m_tables.clock.now());
            !kept)
            return kept;
        if (const auto shown = m_tables.entries.show(transaction, entry.id, outcome.fields, false); !shown)
            return shown;
    }
    const Operation merged =
        makeOperation(OperationType::UpdateEntry, entry.id, &outcome.fields, entry.server->version, theirs,
                      m_tables.random, m_tables.clock.now());
    return m_tables.replaceOperations(transaction, entry.id, &merged);
}

/// What was deleted from here and brought back is deleted there as before, only that a restored server gave
/// the tombstone another version than the next one.
Result<void> Reconciler::bringBack(Transaction &transaction, const Operation &contested, const Entry &entry)
{
    const auto operations = m_tables.queue.ofEntry(entry.id);
    if (!operations)
        return operations.error();
    const auto tombstone = tombstoneOf(*operations);
    if (!tombstone || contested.baseVersion != tombstone->version)
        return {};
    const Operation again =
        makeOperation(OperationType::UpdateEntry, entry.id, &entry.fields, entry.server->version,
                      contested.base, m_tables.random, m_tables.clock.now());
    return m_tables.replaceOperations(transaction, entry.id, &again);
}

} // namespace daybook

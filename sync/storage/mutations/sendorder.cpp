#include "sync/storage/mutations/sendorder.h"

#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/queue/payload.h"

#include <algorithm>

namespace daybook {

namespace {

/// Limits how many operations one transaction makes wait, so that it does not delay a save.
constexpr int maxWaitsPerTransaction = 500;
/// How often the update that precedes a deletion may fail before the deletion is sent without it.
constexpr int maxFailedSplits = 3;

bool refersLocallyTo(const Record &record, const RecordId &target)
{
    return !record.deleted && refersTo(record.collection, record.fields, target);
}

} // namespace

SendOrder::SendOrder(StoreContext &context, Transaction &transaction)
    : m_context(context),
      m_transaction(transaction),
      m_waiting(*context.connection, context.account.id),
      m_references(std::in_place, context)
{
}

Result<SendOrder::Selection> SendOrder::select(Instant now, int limit)
{
    Selection selection;
    // Usually no operation waits, so the first round reads no more operations than necessary.
    for (const int count : {limit, limit + maxWaitsPerTransaction}) {
        TRY_ASSIGN(const auto ready, m_context.queue.ready(now, count));
        QList<RecordId> ids(ready.size());
        std::ranges::transform(ready, ids.begin(), &Operation::recordId);
        TRY_ASSIGN(const auto records, m_context.records.findAll(ids));
        selection.operations.clear();
        for (qsizetype i = 0; i < ready.size() && selection.operations.size() < limit; ++i) {
            const auto record = records.constFind(ready[i].recordId);
            TRY_ASSIGN(const bool isAdmitted, record == records.cend() ? true : admit(ready[i], *record));
            if (isAdmitted)
                selection.operations.append(ready[i]);
        }
        selection.hasMore = selection.operations.size() < std::min<qsizetype>(limit, ready.size());
        if (!selection.hasMore)
            break;
    }
    selection.changed = m_changed;
    return selection;
}

/// Returns true if \p operation of \p record can be sent. Otherwise makes it wait, or replaces it.
Result<bool> SendOrder::admit(const Operation &operation, const Record &record)
{
    TRY_ASSIGN(Head head, examine(operation, record));
    // If a later change has removed a reference, its target may never arrive.
    const auto isRemoved = [&record](const RecordId &target) { return !refersLocallyTo(record, target); };
    if (operation.type != OperationType::Delete && std::ranges::any_of(head.blockers, isRemoved)) {
        TRY_ASSIGN(const bool isSkipped, FailedOperations(m_context).skipHead(m_transaction, record.id));
        if (isSkipped) {
            m_references.emplace(m_context);
            m_changed += record.id;
            return false;
        }
        // The local state lacks this broken reference, so only a rejection can show the problem.
        head.blockers.removeIf([&](const RecordId &target) {
            return isRemoved(target) && head.missingTargets.contains(target);
        });
    }
    if (head.blockers.isEmpty())
        return true;

    TRY_ASSIGN(const auto cycle, findCycle(head));
    TRY_ASSIGN(const auto splitId, breakCycle(cycle));
    // If no order is valid, the server decides. A rejection is visible, unlike endless waiting.
    if (!cycle.isEmpty() && !splitId)
        return true;
    if (splitId != record.id)
        TRY(wait(head));
    return false;
}

Result<SendOrder::Head> SendOrder::examine(const Operation &operation, const Record &record)
{
    Head head{operation, record};
    if (operation.cancelRequested || !isReadable(operation))
        return head;
    if (operation.type != OperationType::Delete) {
        TRY_ASSIGN(const auto references, m_references->blockingReferences(record, *operation.fields));
        for (const Reference &reference : references) {
            TRY_ASSIGN(const ReferenceTarget target, m_references->target(reference));
            head.blockers.append(reference.target);
            if (target.state == ReferenceTarget::Missing)
                head.missingTargets.append(reference.target);
        }
    } else if (existsOnServer(record.server) && operation.baseVersion == record.server->version) {
        // Any other deletion is known to change nothing on the server.
        TRY_ASSIGN(head.blockers, blockersOfDeletion(record));
    }
    return head;
}

/// Returns the records that may refer to \p record on the server, but no longer do so on this device.
Result<QList<RecordId>> SendOrder::blockersOfDeletion(const Record &record)
{
    if (!isTarget(m_context.schema, record.collection.name))
        return QList<RecordId>();
    TRY_ASSIGN(QList<RecordId> blockers, m_references->formerReferrers(record));
    if (!m_outdated) {
        TRY_ASSIGN(m_outdated, m_context.queue.attemptedAndOutdated());
    }
    // The server may have executed an attempt, although neither known state of its record has the reference.
    for (const Operation &attempted : std::as_const(*m_outdated)) {
        if (attempted.recordId == record.id || !attempted.fields ||
            !refersTo(attempted.collection, *attempted.fields, record.id))
            continue;
        TRY_ASSIGN(const auto queued, m_context.queue.reload(attempted));
        TRY_ASSIGN(const auto referrer, m_context.records.find(attempted.recordId));
        if (queued && referrer && !refersLocallyTo(*referrer, record.id))
            blockers.append(referrer->id);
    }
    return blockers;
}

/// Returns the heads that would wait for each other if \p start waited, or an empty list. Each of them waits
/// for the next one, and the last for \p start.
Result<QList<SendOrder::Head>> SendOrder::findCycle(const Head &start)
{
    QList<Head> path{start};
    QSet<RecordId> visited;
    // Without this test, a chain of records would take quadratic time.
    TRY_ASSIGN(const bool isAwaited, m_waiting.isAwaited(start.record.id));
    std::optional<RecordId> next = start.blockers.last();
    while (isAwaited && next && next != start.record.id && !visited.contains(*next)) {
        visited += *next;
        TRY_ASSIGN(const auto operation, m_context.queue.head(*next));
        TRY_ASSIGN(const auto record, m_context.records.find(*next));
        if (!operation || !record)
            break;
        TRY_ASSIGN(path.emplaceBack(), examine(*operation, *record));
        TRY_ASSIGN(next, m_waiting.awaitedAmong(*operation, path.last().blockers));
    }
    return next == start.record.id ? path : QList<Head>();
}

/// Removes one reference of \p cycle from the first operation of its record, and returns that record. Returns
/// no value if all references are required.
Result<std::optional<RecordId>> SendOrder::breakCycle(const QList<Head> &cycle)
{
    for (qsizetype i = 0; i < cycle.size(); ++i) {
        const Head &waiting = cycle[i];
        const Head &awaited = cycle[(i + 1) % cycle.size()];
        // A write waits for its target, and a deletion for its referrer.
        const bool isDeletion = waiting.operation.type == OperationType::Delete;
        const Head &referrer = isDeletion ? awaited : waiting;
        if (isDeletion && referrer.operation.type != OperationType::Delete)
            continue;
        TRY_ASSIGN(const bool isSplit, split(referrer, isDeletion ? waiting.record.id : awaited.record.id));
        if (isSplit)
            return std::optional(referrer.record.id);
    }
    return std::optional<RecordId>();
}

/// Puts an operation before \p head that sends the record without its references to \p target. Returns false
/// if that is impossible.
Result<bool> SendOrder::split(const Head &head, const RecordId &target)
{
    const Operation &original = head.operation;
    const Collection &collection = original.collection;
    const bool isDeletion = original.type == OperationType::Delete;
    const Fields &fields = isDeletion ? head.record.server->fields : *original.fields;
    const std::optional<Fields> reduced = withoutReferencesTo(collection, fields, target);
    TRY_ASSIGN(auto pending, MutationWriter(m_context).pendingOperations(original.recordId));
    if (!reduced || reduced == fields)
        return false;
    if (isDeletion) { // A deletion supersedes a rejected update, and must not bring it back without end.
        TRY_ASSIGN(const auto finished, m_context.finished.operationsOf(original.recordId));
        const auto hasFailed = [&reduced](const Operation &earlier) {
            return earlier.state == OperationState::Superseded && earlier.attemptCount > 0 &&
                   earlier.fields == reduced;
        };
        if (std::ranges::count_if(finished, hasFailed) >= maxFailedSplits)
            return false;
    }

    m_changed += original.recordId;
    if (pending.mayHaveArrived) // The operation that follows the cancellation is split in a later call.
        return FailedOperations(m_context).cancelAndRepeat(m_transaction, pending);

    // The operations get new ids and payloads when they are queued again.
    Operation first = original;
    first.type = isDeletion ? OperationType::Update : original.type;
    first.fields = reduced;
    Operation &second = pending.operations.first();
    second.type = isDeletion ? OperationType::Delete : OperationType::Update;
    second.base = reduced;
    second.baseVersion.reset(); // Set from the response to the first operation.
    second.mayExistOnServer = second.yieldsToServer = second.isShared = false;
    pending.operations.prepend(first);
    TRY(FailedOperations(m_context).renewOperations(m_transaction, pending.operations));
    return true;
}

/// Waits for the last blocker, which is likely to be sent last.
Result<void> SendOrder::wait(const Head &head)
{
    if (head.operation.state == OperationState::RetryWaiting) {
        TRY(MutationWriter(m_context).requeue(m_transaction, head.operation));
        TRY(m_context.updateSyncStatus(m_transaction, withState(head.operation, OperationState::Pending)));
        m_changed += head.record.id;
    }
    return m_waiting.add(m_transaction, head.operation, head.blockers.last());
}

} // namespace daybook

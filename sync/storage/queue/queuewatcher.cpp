#include "sync/storage/queue/queuewatcher.h"

#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/sql/transaction.h"

#include <QSet>

#include <algorithm>

namespace daybook {

Result<void> QueueWatcher::poll(const std::function<void(const OperationChange &)> &report)
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
    const bool isFirstPoll = !m_position;
    TRY_ASSIGN(const auto unfinished, m_listing.progress());
    TRY_ASSIGN(const auto finished, takeFinished(unfinished));

    // Unfinished operations are read only when they are reported, because there can be a million.
    std::map<qint64, const Operation *> changed;
    for (const Operation &operation : finished)
        changed.emplace(operation.sequence, &operation);
    for (const QueueListing::Progress &row : unfinished) {
        if (const auto known = m_known.find(row.sequence);
            known == m_known.end() || known->second.progress != row)
            changed.emplace(row.sequence, nullptr);
    }

    for (const auto &[sequence, loaded] : changed) {
        TRY_ASSIGN(const auto operation, loaded ? std::optional(*loaded) : m_listing.operationAt(sequence));
        if (!operation)
            continue;
        OperationChange change{*operation, {}, {}};
        QueueListing::Progress before;
        if (const auto known = m_known.extract(sequence)) {
            before = known.mapped().progress;
            change.previousState = before.state;
        }
        if (isUnfinished(operation->state)) {
            m_known[sequence] = {{sequence, operation->state, operation->attemptCount},
                                 operation->id,
                                 operation->recordId,
                                 operation->type,
                                 operation->collection.name,
                                 operation->createdAt};
        }
        if (!isFirstPoll) {
            TRY_ASSIGN(change.attempts, finishedAttempts(*operation, before));
        }
        report(change);
    }
    return {};
}

/// Returns the operations that have finished since the previous call. \p unfinished is in queue order.
Result<QList<Operation>> QueueWatcher::takeFinished(const QList<QueueListing::Progress> &unfinished)
{
    TRY_ASSIGN(const auto position, m_finished.position());
    const auto previous = m_position.value_or(position);
    TRY_ASSIGN(auto finished, m_finished.operationsAfter(previous));
    m_position = position;

    QSet<qint64> found;
    for (const Operation &operation : std::as_const(finished))
        found.insert(operation.sequence);
    const bool hasLogOverflowed =
        position[OperationState::Done] - previous[OperationState::Done] > maxAcknowledgedOperations;
    for (auto it = m_known.begin(); it != m_known.end();) {
        const bool isStored =
            found.contains(it->first) ||
            std::ranges::binary_search(unfinished, it->first, {}, &QueueListing::Progress::sequence);
        if (!isStored && hasLogOverflowed)
            finished.append(it->second.toAcknowledged());
        // Otherwise, the operation has been erased, for example at sign-out.
        it = isStored || hasLogOverflowed ? std::next(it) : m_known.erase(it);
    }
    return finished;
}

Operation QueueWatcher::KnownOperation::toAcknowledged() const
{
    Operation operation;
    operation.id = id;
    operation.sequence = progress.sequence;
    operation.type = type;
    operation.collection.name = collection;
    operation.recordId = recordId;
    operation.state = OperationState::Done;
    operation.attemptCount = progress.attemptCount + (progress.state == OperationState::Sending ? 0 : 1);
    operation.createdAt = createdAt;
    return operation;
}

/// Returns the attempts of \p operation that have finished since it had the progress \p before.
Result<QList<Attempt>> QueueWatcher::finishedAttempts(const Operation &operation,
                                                      const QueueListing::Progress &before) const
{
    // The attempt that was in flight before has not been reported yet.
    const int reportedCount = before.attemptCount - (before.state == OperationState::Sending ? 1 : 0);
    if (operation.attemptCount <= reportedCount)
        return QList<Attempt>();
    TRY_ASSIGN(auto attempts, AttemptLog(m_connection, m_account).attemptsOf(operation));
    attempts.removeIf([reportedCount](const Attempt &attempt) {
        return attempt.number <= reportedCount || !attempt.result;
    });
    return attempts;
}

} // namespace daybook

#include "sync/storage/queue/queuewatcher.h"

#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/sql/transaction.h"

namespace daybook {

Result<void> QueueWatcher::poll(const std::function<void(const OperationChange &)> &report)
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
    TRY_ASSIGN(const qint64 lastSequence, m_listing.lastSequence());
    TRY_ASSIGN(const auto rows, m_listing.progress(m_lastSequence.value_or(lastSequence)));
    const bool isFirstPoll = !std::exchange(m_lastSequence, lastSequence);
    Known current;
    for (const QueueListing::Progress &row : rows)
        current.emplace_hint(current.end(), row.sequence, row);
    const Known previous = std::exchange(m_known, current);
    std::erase_if(m_known, [](const auto &row) { return !isUnfinished(row.second.state); });

    current.insert(previous.begin(), previous.end()); // Adds the operations that have finished.
    for (const auto &[sequence, row] : current) {
        const auto before = previous.find(sequence);
        const bool isNew = before == previous.end();
        if (!isNew && before->second == row && m_known.contains(sequence))
            continue;
        TRY_ASSIGN(const auto operation, m_listing.operationAt(sequence));
        if (!operation)
            continue;
        OperationChange change{*operation, isNew ? std::nullopt : std::optional(before->second.state), {}};
        if (!isFirstPoll) {
            TRY_ASSIGN(change.attempts,
                       finishedAttempts(*operation, isNew ? QueueListing::Progress() : before->second));
        }
        report(change);
    }
    return {};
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

#include "sync/storage/queue/queuewatcher.h"

#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/sql/transaction.h"

namespace daybook {

Result<void> QueueWatcher::poll(const std::function<void(const OperationChange &)> &report)
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
    const bool isFirstPoll = !m_position;
    TRY_ASSIGN(const auto position, m_finished.position());
    TRY_ASSIGN(const auto finished, m_finished.operationsAfter(m_position.value_or(position)));
    TRY_ASSIGN(const auto unfinished, m_listing.progress());
    m_position = position;
    const Known previous = std::exchange(m_known, {});

    // Unfinished operations are read only when they are reported, because there can be a million.
    std::map<qint64, const Operation *> changed;
    for (const Operation &operation : finished)
        changed.emplace(operation.sequence, &operation);
    for (const QueueListing::Progress &row : unfinished) {
        m_known.emplace_hint(m_known.end(), row.sequence, row);
        if (const auto before = previous.find(row.sequence);
            before == previous.end() || before->second != row)
            changed.emplace(row.sequence, nullptr);
    }

    for (const auto &[sequence, known] : changed) {
        TRY_ASSIGN(const auto operation, known ? std::optional(*known) : m_listing.operationAt(sequence));
        if (!operation)
            continue;
        OperationChange change{*operation, {}, {}};
        QueueListing::Progress before;
        if (const auto found = previous.find(sequence); found != previous.end()) {
            before = found->second;
            change.previousState = before.state;
        }
        if (!isFirstPoll) {
            TRY_ASSIGN(change.attempts, finishedAttempts(*operation, before));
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

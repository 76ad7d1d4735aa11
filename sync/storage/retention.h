#pragma once

#include "sync/core/result.h"
#include "sync/record/databasehandle.h"
#include "sync/storage/tables/storecontext.h"

#include <functional>
#include <optional>

namespace daybook {

constexpr Milliseconds operationRetention = std::chrono::hours(7 * 24);
/// The number of superseded operations that an account keeps, and likewise of discarded operations.
constexpr int maxAbandonedOperations = 10'000;

/// Purges the finished operations of one account, with their attempts, when they are too old or too many.
///
/// A pass runs through the operations of each state, oldest first, in short transactions. It skips records
/// that have an unfinished operation. It then purges the expired revisions of deleted records and shrinks the
/// file.
///
/// Use it only in the thread that owns its StoreContext.
class Retention
{
public:
    explicit Retention(StoreContext &context) : m_context(context) {}

    /// Examines about \p rows operations and attempts, and purges the expired ones. Repeated calls form a
    /// pass over the whole queue. \returns false at the end of the pass; the next call starts a new pass.
    /// Progress is not persisted.
    Result<bool> step(int rows);

private:
    struct Candidate
    {
        qint64 number = 0; ///< see FinishedOperations::Position
        OperationId id;
        RecordId recordId;
        int attempts = 0;
        bool hasAttemptRows = false; ///< see AttemptLog
    };

    static Result<Candidate> readCandidate(const Statement &row);
    Result<QList<Candidate>> candidates(OperationState state, int limit) const;
    Result<qint64> purgeOperations(Transaction &transaction, OperationState state,
                                   const QList<Candidate> &candidates, int rows);
    Result<bool> purgeHistory(int rows);
    Result<RecordId> unusedAliasOf(const RecordId &id) const;
    Result<bool> reclaimSpace();

    StoreContext &m_context;
    FinishedOperations::Position m_position; ///< the last operation visited in each state
    /// The last record whose revisions this pass has visited; empty after all revisions have been visited.
    std::optional<RecordId> m_historyPosition = RecordId();
};

} // namespace daybook

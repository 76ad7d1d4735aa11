#pragma once

#include "sync/core/result.h"
#include "sync/record/databasehandle.h"
#include "sync/storage/tables/storecontext.h"

#include <functional>
#include <optional>

namespace daybook {

constexpr Milliseconds operationRetention = std::chrono::hours(7 * 24);
constexpr int maxFinishedOperations = 10'000;
/// The minimum time for which the content of a deleted record is kept. See also retainedDaysOfUse.
constexpr Milliseconds deletedRecordRetention = std::chrono::days(30);

/// Purges the finished operations of one account, with their attempts, when they are too old or too many.
///
/// A pass runs from the oldest operation to the newest in short transactions. It skips records that have an
/// unfinished operation. It then purges the expired revisions of deleted records and shrinks the file.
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
        qint64 sequence = 0;
        RecordId recordId;
        int attempts = 0;
    };

    static Result<Candidate> readCandidate(const Statement &row);
    Result<QList<Candidate>> candidates(int limit) const;
    Result<qint64> purgeOperations(Transaction &transaction, const QList<Candidate> &candidates, int rows);
    Result<bool> purgeHistory(int rows);
    Result<bool> reclaimSpace();

    StoreContext &m_context;
    qint64 m_position = 0; ///< sequence number of the last operation visited
    /// The last record whose revisions this pass has visited; empty after all revisions have been visited.
    std::optional<RecordId> m_historyPosition = RecordId();
};

} // namespace daybook

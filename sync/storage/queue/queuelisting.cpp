#include "sync/storage/queue/queuelisting.h"

#include "sync/storage/queue/operationqueue.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Without the index, SQLite reads the table in queue order, including all finished operations.
constexpr QLatin1StringView unfinishedOperationsSql(
    "offline_operations INDEXED BY operations_unfinished_of_record WHERE account_id = ? AND "
    "state " SQL_IS_UNFINISHED);

} // namespace

template<typename... Values>
Result<QList<Operation>> QueueListing::select(const QString &condition, const Values &...values) const
{
    return selectAll(
        m_connection, u"SELECT %1 FROM offline_operations WHERE %2"_s.arg(operationColumns(), condition),
        [this](const Statement &row) { return readOperation(m_schema, row); }, values...);
}

Result<QList<Operation>> QueueListing::unfinished(std::optional<OperationState> state, int limit) const
{
    const QString filter = state ? u"AND state = %1"_s.arg(static_cast<int>(*state)) : QString();
    return select(u"seq IN (SELECT seq FROM %1 %2 ORDER BY seq LIMIT ?) ORDER BY seq"_s.arg(
                      unfinishedOperationsSql, filter),
                  m_account, qint64(limit));
}

Result<QList<Operation>> QueueListing::recentlyFinished(int limit) const
{
    // The index is ordered by state first, so one query for all states would sort every finished operation.
    QList<Operation> operations;
    for (const OperationState state : allOperationStates) {
        if (isUnfinished(state))
            continue;
        TRY_ASSIGN(const auto newest, select(u"account_id = ? AND state = ? AND completed_at IS NOT NULL "
                                             "ORDER BY completed_at DESC, seq DESC LIMIT ?"_s,
                                             m_account, state, qint64(limit)));
        operations += newest;
    }
    std::ranges::sort(operations, std::greater(), [](const Operation &operation) {
        return std::pair(operation.completedAt, operation.sequence);
    });
    return operations.mid(0, limit);
}

Result<std::optional<Operation>> QueueListing::operationAt(qint64 sequence) const
{
    TRY_ASSIGN(const auto found, select(u"seq = ? AND account_id = ?"_s, sequence, m_account));
    return found.isEmpty() ? std::nullopt : std::optional(found.first());
}

Result<QList<QueueListing::Progress>> QueueListing::progress(qint64 sequence) const
{
    const auto read = [](const Statement &row) -> Result<Progress> {
        return Progress{row.number(0), static_cast<OperationState>(row.number(1)),
                        static_cast<int>(row.number(2))};
    };
    return selectAll(m_connection,
                     u"SELECT seq, state, attempt_count FROM %1 UNION SELECT seq, state, "
                     "attempt_count FROM offline_operations NOT INDEXED WHERE account_id = ? "
                     "AND seq > ? ORDER BY seq"_s.arg(unfinishedOperationsSql),
                     read, m_account, m_account, sequence);
}

Result<qint64> QueueListing::lastSequence() const
{
    return selectOne(m_connection, u"SELECT max(seq) FROM offline_operations"_s, readNumber);
}

} // namespace daybook

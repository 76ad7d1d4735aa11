#include "sync/storage/queue/queuelisting.h"

#include "sync/storage/queue/operationrow.h"
#include "sync/storage/sql/statement.h"

namespace daybook {

using namespace Qt::StringLiterals;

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
    return select(u"seq IN (SELECT seq FROM offline_operations WHERE account_id = ? %1 ORDER BY seq LIMIT ?) "
                  "ORDER BY seq"_s.arg(filter),
                  m_account, qint64(limit));
}

Result<std::optional<Operation>> QueueListing::operationAt(qint64 sequence) const
{
    TRY_ASSIGN(const auto found, select(u"seq = ? AND account_id = ?"_s, sequence, m_account));
    return found.isEmpty() ? std::nullopt : std::optional(found.first());
}

Result<QList<QueueListing::Progress>> QueueListing::progress() const
{
    const auto read = [](const Statement &row) -> Result<Progress> {
        return Progress{row.number(0), static_cast<OperationState>(row.number(1)),
                        static_cast<int>(row.number(2))};
    };
    return selectAll(m_connection,
                     u"SELECT seq, state, attempt_count FROM offline_operations WHERE account_id = ? "
                     "ORDER BY seq"_s,
                     read, m_account);
}

} // namespace daybook

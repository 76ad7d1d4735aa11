#include "sync/storage/queue/waitingoperations.h"

#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Selects the pending operations of an account. A condition for `is_head` completes the columns of the
/// index.
constexpr QLatin1StringView
    pendingSequencesSql("SELECT seq FROM offline_operations INDEXED BY operations_by_state "
                        "WHERE account_id = @account AND state " SQL_IS_PENDING);

/// Returns the value of `is_head` for an operation that waits for \p id. Unlike qHash(), it is the same in
/// all processes.
qint64 waitingKey(const RecordId &id)
{
    constexpr quint64 oddMultiplier = 0x9E3779B97F4A7C15;
    const QByteArray bytes = id.uuid().toRfc4122();
    const quint64 hash = (qFromBigEndian<quint64>(bytes.constData()) * oddMultiplier) ^
                         qFromBigEndian<quint64>(bytes.constData() + sizeof(quint64));
    return -1 - qint64(hash & quint64(std::numeric_limits<qint64>::max()));
}

} // namespace

Result<void> WaitingOperations::add(Transaction &, const Operation &head, const RecordId &awaited)
{
    return execute(m_connection, u"UPDATE offline_operations SET is_head = ? WHERE seq = ?"_s,
                   waitingKey(awaited), head.sequence);
}

Result<void> WaitingOperations::resume(Transaction &, const RecordId &id)
{
    static const QString sql =
        u"UPDATE offline_operations SET is_head = 1 WHERE seq IN (%1 AND is_head = @key UNION ALL "
        "SELECT seq FROM offline_operations INDEXED BY operations_of_record "
        "WHERE account_id = @account AND local_entity_id = @id AND is_head < 0)"_s.arg(pendingSequencesSql);
    return execute(m_connection, sql, m_account, waitingKey(id), id);
}

Result<void> WaitingOperations::resumeAll()
{
    const QString waiting = pendingSequencesSql + " AND is_head < 0"_L1;
    TRY_ASSIGN(const auto any, selectFirst(m_connection, waiting, readNumber, m_account));
    if (!any)
        return {};
    return runInTransaction(m_connection, [&](Transaction &) {
        return execute(m_connection,
                       u"UPDATE offline_operations SET is_head = 1 WHERE seq IN (%1)"_s.arg(waiting),
                       m_account);
    });
}

Result<bool> WaitingOperations::isAwaited(const RecordId &id) const
{
    TRY_ASSIGN(const auto any, selectFirst(m_connection, pendingSequencesSql + " AND is_head = @key"_L1,
                                           readNumber, m_account, waitingKey(id)));
    return any.has_value();
}

Result<std::optional<RecordId>> WaitingOperations::awaitedAmong(const Operation &head,
                                                                const QList<RecordId> &candidates) const
{
    TRY_ASSIGN(const qint64 key,
               selectOne(m_connection, u"SELECT is_head FROM offline_operations WHERE seq = ?"_s, readNumber,
                         head.sequence));
    const auto found = std::ranges::find(candidates, key, waitingKey);
    return found == candidates.end() ? std::nullopt : std::optional(*found);
}

} // namespace daybook

#include "sync/storage/queue/finishedoperations.h"

#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/operationrow.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Selects the abandoned operations of one record. Its parameters are the account and the record id.
constexpr QLatin1StringView abandonedOfRecordSql("INDEXED BY operations_abandoned WHERE account_id = ? AND "
                                                 "local_entity_id = ? AND state " SQL_IS_ABANDONED);

} // namespace

template<typename... Values>
Result<QList<Operation>> FinishedOperations::select(const QString &source, const Values &...values) const
{
    return selectAll(
        m_connection, u"SELECT %1 FROM finished_operations %2"_s.arg(finishedOperationColumns(), source),
        [this](const Statement &row) { return readFinishedOperation(m_schema, row); }, values...);
}

Result<qint64> FinishedOperations::lastNumber(OperationState state) const
{
    return selectOne(m_connection,
                     u"SELECT max(number) FROM finished_operations WHERE account_id = ? AND state = ?"_s,
                     readNumber, m_account, state);
}

Result<void> FinishedOperations::add(Transaction &, const QList<qint64> &sequences,
                                     const Completion &completion)
{
    // OR FAIL saves the statement journal. Any failure rolls back the whole transaction.
    static const QString sql =
        u"INSERT OR FAIL INTO finished_operations (%1, state, number, completed_at, superseded_by, "
        "last_error_code, last_error_detail, attempt_trigger, attempt_started_at, attempt_status, "
        "attempt_replayed) SELECT %1, @state, @last + key + 1, @now, @successor, "
        "iif(@state " SQL_IS_DONE ", '', last_error_code), iif(@state " SQL_IS_DONE
        ", '', last_error_detail), "
        "iif(@status ISNULL, NULL, attempt_trigger), iif(@status ISNULL, NULL, lease_expires_at - %2), "
        "@status, @replayed "
        "FROM json_each(@sequences) CROSS JOIN offline_operations ON seq = value"_s.arg(
            u"account_id, seq, operation_id, local_entity_id, collection, operation_type, base_version, "
            "may_exist_on_server, yields_to_server, attempt_count, first_attempt_at, created_at, "
            "discard_wanted, payload_version, payload_fingerprint, payload_json, base_json"_s,
            QString::number(leaseDuration.count()));
    std::optional<OperationId> successor;
    if (!completion.successor.isNull())
        successor = completion.successor;
    std::optional<int> status;
    std::optional<bool> isReplayed;
    if (completion.acknowledgment) {
        status = completion.acknowledgment->httpStatus;
        isReplayed = completion.acknowledgment->replayed;
    }
    TRY_ASSIGN(const qint64 last, lastNumber(completion.state));
    // Making room first lets the new rows reuse the freed pages, so that the commit writes fewer pages.
    if (completion.state == OperationState::Done)
        TRY(prepareAcknowledgment(last + sequences.size(), completion.at));
    return execute(m_connection, sql, completion.state, last, completion.at, successor, status, isReplayed,
                   sequences);
}

Result<void> FinishedOperations::markDone(Transaction &, const Operation &operation, Instant now)
{
    TRY_ASSIGN(const qint64 last, lastNumber(OperationState::Done));
    TRY(prepareAcknowledgment(last + 1, now));
    return execute(m_connection,
                   u"UPDATE finished_operations INDEXED BY operations_abandoned SET state = ?, number = ?, "
                   "completed_at = ?, last_error_code = '', last_error_detail = '' WHERE account_id = ? "
                   "AND local_entity_id = ? AND state " SQL_IS_ABANDONED " AND operation_id = ?"_s,
                   OperationState::Done, last + 1, now, m_account, operation.recordId, operation.id);
}

/// Stores the time of the last sync, and removes the operations that the one with \p number will push out of
/// the log.
Result<void> FinishedOperations::prepareAcknowledgment(qint64 number, Instant now)
{
    TRY(execute(m_connection, u"UPDATE accounts SET last_acknowledged_at = ? WHERE account_id = ?"_s, now,
                m_account));
    const qint64 lastRemoved = number - maxAcknowledgedOperations;
    if (lastRemoved <= 0)
        return {};
    const QString removed =
        u"finished_operations WHERE account_id = ? AND state " SQL_IS_DONE " AND number <= ?"_s;
    // Most operations have a single attempt, which their own row describes.
    TRY(execute(m_connection,
                u"DELETE FROM operation_attempts WHERE (account_id, local_entity_id, operation_id) IN "
                "(SELECT account_id, local_entity_id, operation_id FROM %1 "
                "AND (attempt_count > 1 OR attempt_status ISNULL))"_s.arg(removed),
                m_account, lastRemoved));
    return execute(m_connection, "DELETE FROM "_L1 + removed, m_account, lastRemoved);
}

Result<void> FinishedOperations::remove(Transaction &, const Operation &operation)
{
    return execute(m_connection,
                   u"DELETE FROM finished_operations %1 AND operation_id = ?"_s.arg(abandonedOfRecordSql),
                   m_account, operation.recordId, operation.id);
}

Result<void> FinishedOperations::removeAbandoned(Transaction &, const RecordId &id)
{
    TRY(execute(
        m_connection,
        u"DELETE FROM operation_attempts WHERE account_id = ? AND local_entity_id = ? "
        "AND operation_id IN (SELECT operation_id FROM finished_operations %1)"_s.arg(abandonedOfRecordSql),
        m_account, id, m_account, id));
    return execute(m_connection, u"DELETE FROM finished_operations "_s + abandonedOfRecordSql, m_account, id);
}

Result<QList<Operation>> FinishedOperations::operationsOf(const RecordId &id) const
{
    TRY_ASSIGN(auto operations, abandonedOperationsOf(id));
    TRY_ASSIGN(
        const auto acknowledged,
        select(u"WHERE account_id = ? AND state " SQL_IS_DONE " AND local_entity_id = ?"_s, m_account, id));
    operations += acknowledged;
    std::ranges::sort(operations, {}, &Operation::sequence);
    return operations;
}

Result<QList<Operation>> FinishedOperations::abandonedOperationsOf(const RecordId &id) const
{
    return select(abandonedOfRecordSql + u" ORDER BY seq"_s, m_account, id);
}

Result<bool> FinishedOperations::isLastDeletion(const RecordId &id) const
{
    TRY_ASSIGN(const auto type,
               selectFirst(m_connection,
                           u"SELECT operation_type, seq FROM finished_operations %1 UNION ALL "
                           "SELECT operation_type, seq FROM (SELECT * FROM finished_operations "
                           "WHERE account_id = ? AND state " SQL_IS_DONE " ORDER BY number DESC LIMIT 1) "
                           "WHERE local_entity_id = ? ORDER BY seq DESC LIMIT 1"_s.arg(abandonedOfRecordSql),
                           readNumber, m_account, id, m_account, id));
    return type == qint64(OperationType::Delete);
}

Result<QList<Operation>> FinishedOperations::newest(int limit) const
{
    QList<Operation> operations;
    for (const OperationState state : finishedOperationStates) {
        TRY_ASSIGN(const auto inState,
                   select(u"WHERE account_id = ? AND state = ? ORDER BY number DESC LIMIT ?"_s, m_account,
                          state, qint64(limit)));
        operations += inState;
    }
    std::ranges::sort(operations, std::greater(), [](const Operation &operation) {
        return std::pair(operation.completedAt, operation.sequence);
    });
    return operations.mid(0, limit);
}

Result<std::optional<Instant>> FinishedOperations::truncatedAt() const
{
    const auto read = [](const Statement &row) -> Result<std::optional<Instant>> {
        return row.optionalInstant(0);
    };
    return selectOne(m_connection,
                     u"SELECT iif(number > 1, completed_at, NULL) FROM finished_operations "
                     "WHERE account_id = ? AND state " SQL_IS_DONE " ORDER BY number LIMIT 1"_s,
                     read, m_account);
}

Result<FinishedOperations::Position> FinishedOperations::position() const
{
    Position end;
    for (const OperationState state : finishedOperationStates) {
        TRY_ASSIGN(end[state], lastNumber(state));
    }
    return end;
}

Result<QList<Operation>> FinishedOperations::operationsAfter(const Position &position) const
{
    QList<Operation> operations;
    for (const OperationState state : finishedOperationStates) {
        TRY_ASSIGN(const auto inState, select(u"WHERE account_id = ? AND state = ? AND number > ?"_s,
                                              m_account, state, position.value(state)));
        operations += inState;
    }
    return operations;
}

} // namespace daybook

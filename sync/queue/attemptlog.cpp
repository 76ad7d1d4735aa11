#include "sync/queue/attemptlog.h"

#include "sync/protocol/problem.h"
#include "sync/queue/operationqueue.h"
#include "sync/sql/statement.h"
#include "sync/store/syncstore.h"
#include "sync/testhooks/failpoint.h"

namespace daybook {

namespace {

Result<Attempt> readAttempt(const Statement &row)
{
    Attempt attempt;
    attempt.operationId = row.id<OperationId>(0);
    attempt.number = static_cast<int>(row.number(1));
    attempt.trigger = static_cast<AttemptTrigger>(row.number(2));
    attempt.startedAt = row.instant(3);
    attempt.finishedAt = row.maybeInstant(4);
    if (!row.isNull(5))
        attempt.result = static_cast<AttemptResult>(row.number(5));
    attempt.httpStatus = static_cast<int>(row.number(6));
    attempt.errorCode = row.text(7);
    attempt.replayed = row.flag(8);
    attempt.charged = row.flag(9);
    return attempt;
}

Result<AttemptTraces> readTraces(const Statement &row) { return AttemptTraces{row.flag(0), row.flag(1)}; }

constexpr std::chrono::hours failingForLong(24);
constexpr qint64 failingOften = 8;

} // namespace

SyncStatus statusOf(const Operation &head, qint64 charged)
{
    SyncStatus status = deriveSyncStatus(std::span(&head, 1), false);
    const bool isFailing = head.state == OperationState::RetryWaiting && !head.discardWanted &&
                           charged >= failingOften && head.firstAttemptAt && head.waitStartedAt &&
                           *head.waitStartedAt - *head.firstAttemptAt >= failingForLong;
    if (isFailing)
        status.state = SyncState::NeedsAttention;
    return status;
}

Result<void> AttemptLog::open(Transaction &, const QList<Operation> &operations, AttemptTrigger trigger,
                              Instant now)
{
    return execute(m_connection,
                   QStringLiteral("INSERT INTO operation_attempts (operation_id, attempt_no, account_id, "
                                  "trigger, started_at) SELECT operation_id, attempt_count, account_id, ?, ? "
                                  "FROM offline_operations WHERE seq IN (SELECT value FROM json_each(?))"),
                   trigger, now, sequences(operations));
}

Result<void> AttemptLog::close(Transaction &, const OperationId &id, int number, const AttemptEnd &end,
                               Instant now)
{
    auto closed =
        execute(m_connection,
                QStringLiteral("UPDATE operation_attempts SET finished_at = ?, result = ?, http_status = ?, "
                               "error_code = ?, replayed = ?, charged = ? "
                               "WHERE operation_id = ? AND attempt_no = ? AND account_id = ? "
                               "AND (result IS NULL OR (result = ? AND ? = ?))"),
                now, end.result, end.httpStatus, end.errorCode, end.replayed, end.charged, id, number,
                m_account, AttemptResult::LeaseExpired, end.result, AttemptResult::Confirmed);
    crashPoint(CrashPoint::AttemptClosed);
    return closed;
}

Result<void> AttemptLog::close(Transaction &, const QList<Confirmation> &confirmations, Instant now)
{
    QJsonArray rows;
    for (const auto &[lease, end, server] : confirmations)
        rows.append(QJsonArray{lease.operation.sequence, end.httpStatus, end.replayed});
    auto closed =
        execute(m_connection,
                QStringLiteral("UPDATE operation_attempts SET finished_at = ?, result = ?, "
                               "http_status = status, replayed = was_replayed, charged = 1 "
                               "FROM (SELECT operation_id AS id, attempt_count, item.value ->> 1 AS status, "
                               "item.value ->> 2 AS was_replayed FROM json_each(?) AS item "
                               "JOIN offline_operations ON seq = item.value ->> 0) "
                               "WHERE operation_id = id AND attempt_no = attempt_count"),
                now, AttemptResult::Confirmed, rows);
    crashPoint(CrashPoint::AttemptClosed);
    return closed;
}

Result<QList<Attempt>> AttemptLog::of(const OperationId &id) const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT operation_id, attempt_no, trigger, started_at, finished_at, result, "
                       "http_status, error_code, replayed, charged FROM operation_attempts "
                       "WHERE operation_id = ? AND account_id = ? ORDER BY attempt_no"),
        readAttempt, id, m_account);
}

Result<QList<Attempt>> AttemptLog::latest(int limit) const
{
    return selectAll(
        m_connection,
        QStringLiteral(
            "SELECT operation_id, attempt_no, trigger, started_at, finished_at, result, "
            "http_status, error_code, replayed, charged FROM operation_attempts "
            "WHERE account_id = ? ORDER BY started_at DESC, operation_id, attempt_no DESC LIMIT ?"),
        readAttempt, m_account, limit);
}

Result<qint64> AttemptLog::charged(const OperationId &id) const
{
    return selectOnly(m_connection,
                      QStringLiteral("SELECT count(*) FROM operation_attempts "
                                     "WHERE operation_id = ? AND account_id = ? AND charged = 1"),
                      readNumber, id, m_account);
}

Result<AttemptTraces> AttemptLog::traces(const OperationId &id) const
{
    // What a gateway says tells nothing about the server behind it, and a 500 may come after the commit.
    return selectOnly(
        m_connection,
        QStringLiteral("SELECT max(result IN (?, ?)), max(attempt_no > ifnull((SELECT max(attempt_no) "
                       "FROM operation_attempts WHERE operation_id = ? AND result = ?), 0) "
                       "AND (result IS NULL OR result IN (?, ?, ?, ?, ?) OR error_code IN (?, ?))) "
                       "FROM operation_attempts WHERE operation_id = ? AND account_id = ?"),
        readTraces, AttemptResult::Confirmed, AttemptResult::Conflict, id, AttemptResult::Absent,
        AttemptResult::Unknown, AttemptResult::Unexpected, AttemptResult::ServerError, AttemptResult::Aborted,
        AttemptResult::LeaseExpired, clientcode::unexpectedReply, info(ProblemCode::OperationInProgress).name,
        id, m_account);
}

} // namespace daybook

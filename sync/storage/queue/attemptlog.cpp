#include "sync/storage/queue/attemptlog.h"

#include "sync/internal/protocol/problem.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Selects the attempts of one operation. Its parameters are the account, the record and the operation.
constexpr QLatin1StringView
    ofOperationSql("account_id = @account AND local_entity_id = @record AND operation_id = @operation");

constexpr QLatin1StringView
    attemptColumns("operation_id, attempt_no, trigger, started_at, finished_at, result, "
                   "http_status, error_code, replayed, charged");

/// Returns a query for the attempts in flight, with the columns of `operation_attempts`.
QString attemptsInFlightSql()
{
    return u"SELECT account_id, local_entity_id, operation_id, attempt_count, attempt_trigger, "
           "lease_expires_at - %1, NULL, NULL, 0, '', 0, 0 FROM offline_operations "
           "WHERE state " SQL_IS_SENDING " AND lease_expires_at NOTNULL"_s.arg(leaseDuration.count());
}

Result<Attempt> readAttempt(const Statement &row)
{
    Attempt attempt;
    attempt.operationId = row.id<OperationId>(0);
    attempt.number = static_cast<int>(row.number(1));
    attempt.trigger = static_cast<AttemptTrigger>(row.number(2));
    attempt.startedAt = row.instant(3);
    attempt.finishedAt = row.optionalInstant(4);
    if (!row.isNull(5))
        attempt.result = static_cast<AttemptResult>(row.number(5));
    attempt.httpStatus = static_cast<int>(row.number(6));
    attempt.errorCode = row.text(7);
    attempt.replayed = row.flag(8);
    attempt.countsTowardBackoff = row.flag(9);
    return attempt;
}

constexpr std::chrono::hours attentionFailureDuration(24);
constexpr qint64 attentionAttemptCount = 8;

} // namespace

SyncStatus syncStatusOf(const Operation &head, qint64 backoffAttempts)
{
    SyncStatus status = deriveSyncStatus(std::span(&head, 1), false);
    const bool isFailing = head.state == OperationState::RetryWaiting && !head.cancelRequested &&
                           backoffAttempts >= attentionAttemptCount && head.firstAttemptAt &&
                           head.backoffStartedAt &&
                           *head.backoffStartedAt - *head.firstAttemptAt >= attentionFailureDuration;
    if (isFailing)
        status.state = SyncState::NeedsAttention;
    return status;
}

QString allAttemptsSql()
{
    return u"(SELECT * FROM operation_attempts UNION ALL %1 UNION ALL "
           "SELECT account_id, local_entity_id, operation_id, attempt_count, attempt_trigger, "
           "attempt_started_at, completed_at, %2, attempt_status, '', attempt_replayed, 1 "
           "FROM finished_operations WHERE state " SQL_IS_DONE " AND attempt_status NOTNULL)"_s.arg(
               attemptsInFlightSql(), QString::number(int(AttemptResult::Acknowledged)));
}

Result<void> AttemptLog::finish(Transaction &transaction, const Operation &operation, int number,
                                const AttemptOutcome &outcome, Instant now)
{
    // After a late acknowledgment, the attempt in flight can have a higher number, and stays unfinished.
    TRY(execute(m_connection,
                u"INSERT OR IGNORE INTO operation_attempts %1 AND seq = ? AND operation_id = ?"_s.arg(
                    attemptsInFlightSql()),
                operation.sequence, operation.id));
    TRY_ASSIGN(const bool isRecorded,
               updateOne(m_connection,
                         u"UPDATE operation_attempts SET finished_at = ?, result = ?, http_status = ?, "
                         "error_code = ?, replayed = ?, charged = ? "
                         "WHERE %1 AND attempt_no = ? AND (result IS NULL OR (result = ? AND ? = ?))"_s.arg(
                             ofOperationSql),
                         now, outcome.result, outcome.httpStatus, outcome.errorCode, outcome.replayed,
                         outcome.countsTowardBackoff, m_account, operation.recordId, operation.id, number,
                         AttemptResult::LeaseExpired, outcome.result, AttemptResult::Acknowledged));
    failpoint(Failpoint::AttemptClosed);
    return isRecorded ? addToTotals(transaction, outcome, 1) : Result<void>();
}

Result<void> AttemptLog::addToTotals(Transaction &, const AttemptOutcome &outcome, qint64 count)
{
    return execute(m_connection,
                   u"INSERT INTO attempt_totals VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE "
                   "SET attempts = attempts + excluded.attempts, replays = replays + excluded.replays"_s,
                   m_account, outcome.result, count, outcome.replayed ? count : 0);
}

Result<void> AttemptLog::addUnknownAttempt(Transaction &, const Operation &operation, Instant now)
{
    return execute(
        m_connection,
        u"INSERT INTO operation_attempts (account_id, local_entity_id, operation_id, attempt_no, "
        "trigger, started_at, finished_at, result, error_code) VALUES (?, ?, ?, 1, ?, ?, ?, ?, ?)"_s,
        m_account, operation.recordId, operation.id, AttemptTrigger::LeaseRecovered, now, now,
        AttemptResult::Unknown, clientcode::noReply);
}

Result<QList<Attempt>> AttemptLog::attemptsOf(const Operation &operation) const
{
    return selectAll(m_connection,
                     u"SELECT %1 FROM %2 WHERE %3 ORDER BY attempt_no"_s.arg(attemptColumns, allAttemptsSql(),
                                                                             ofOperationSql),
                     readAttempt, m_account, operation.recordId, operation.id);
}

Result<QList<Attempt>> AttemptLog::latest(int limit) const
{
    return selectAll(m_connection,
                     u"SELECT %1 FROM %2 WHERE account_id = ? "
                     "ORDER BY started_at DESC, operation_id, attempt_no DESC LIMIT ?"_s.arg(
                         attemptColumns, allAttemptsSql()),
                     readAttempt, m_account, limit);
}

Result<qint64> AttemptLog::backoffAttemptCount(const Operation &operation) const
{
    return selectOne(
        m_connection,
        u"SELECT count(*) FROM operation_attempts WHERE %1 AND charged = 1"_s.arg(ofOperationSql), readNumber,
        m_account, operation.recordId, operation.id);
}

Result<bool> AttemptLog::mayHaveArrived(const Operation &operation) const
{
    if (operation.state == OperationState::Sending)
        return true;
    // A gateway's response is no evidence about the server behind it, and a 500 may follow a successful
    // commit.
    return selectOne(
        m_connection,
        u"SELECT EXISTS (SELECT 1 FROM operation_attempts WHERE %1 "
        "AND attempt_no > (SELECT ifnull(max(attempt_no), 0) FROM operation_attempts WHERE %1 AND result = "
        "?) "
        "AND (result IN (?, ?, ?, ?, ?) OR error_code IN (?, ?)))"_s.arg(ofOperationSql),
        [](const Statement &row) -> Result<bool> { return row.flag(0); }, m_account, operation.recordId,
        operation.id, AttemptResult::NotExecuted, AttemptResult::Unknown, AttemptResult::Unexpected,
        AttemptResult::ServerError, AttemptResult::Aborted, AttemptResult::LeaseExpired,
        clientcode::unexpectedReply, problemInfo(ProblemCode::OperationInProgress).name);
}

} // namespace daybook

#include "sync/storage/queue/attemptlog.h"

#include "sync/internal/protocol/problem.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/operationqueue.h"
#include "sync/storage/sql/statement.h"

#include <map>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Selects the attempts of one operation. Its parameters are the sequence number, the id and the account. The
/// id is needed because SQLite reuses the sequence number of a purged operation.
constexpr QLatin1StringView ofOperationSql("operation_seq = (SELECT seq FROM offline_operations WHERE seq = "
                                           "? AND operation_id = ? AND account_id = ?)");

constexpr QLatin1StringView selectAttemptsSql(
    "SELECT operation_id, attempt_no, trigger, started_at, finished_at, result, http_status, error_code, "
    "replayed, charged FROM operation_attempts JOIN offline_operations ON seq = operation_seq");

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

Result<void> AttemptLog::begin(Transaction &, const QList<Operation> &operations, AttemptTrigger trigger,
                               Instant now)
{
    return execute(m_connection,
                   u"INSERT INTO operation_attempts (operation_seq, attempt_no, account_id, "
                   "trigger, started_at) SELECT seq, attempt_count, account_id, ?, ? "
                   "FROM offline_operations WHERE seq IN (SELECT value FROM json_each(?))"_s,
                   trigger, now, sequenceNumbers(operations));
}

Result<void> AttemptLog::finish(Transaction &, const Operation &operation, int number,
                                const AttemptOutcome &outcome, Instant now)
{
    auto result = execute(
        m_connection,
        u"UPDATE operation_attempts SET finished_at = ?, result = ?, http_status = ?, "
        "error_code = ?, replayed = ?, charged = ? "
        "WHERE %1 AND attempt_no = ? AND (result IS NULL OR (result = ? AND ? = ?))"_s.arg(ofOperationSql),
        now, outcome.result, outcome.httpStatus, outcome.errorCode, outcome.replayed,
        outcome.countsTowardBackoff, operation.sequence, operation.id, m_account, number,
        AttemptResult::LeaseExpired, outcome.result, AttemptResult::Acknowledged);
    failpoint(Failpoint::AttemptClosed);
    return result;
}

Result<void> AttemptLog::finish(Transaction &, const QList<Acknowledgment> &acknowledgments, Instant now)
{
    // The operations of a batch usually share these values, so that one statement updates all of them.
    std::map<std::tuple<int, int, bool>, QJsonArray> groups;
    for (const auto &[lease, outcome, server] : acknowledgments)
        groups[{lease.attemptNumber, outcome.httpStatus, outcome.replayed}].append(lease.operation.sequence);
    for (const auto &[values, sequences] : groups) {
        const auto &[number, status, replayed] = values;
        TRY(execute(m_connection,
                    u"UPDATE operation_attempts SET finished_at = ?, result = ?, http_status = ?, "
                    "replayed = ?, charged = 1 WHERE attempt_no = ? "
                    "AND operation_seq IN (SELECT value FROM json_each(?))"_s,
                    now, AttemptResult::Acknowledged, status, replayed, number, sequences));
    }
    failpoint(Failpoint::AttemptClosed);
    return {};
}

Result<QList<Attempt>> AttemptLog::attemptsOf(const Operation &operation) const
{
    return selectAll(m_connection,
                     u"%1 WHERE %2 ORDER BY attempt_no"_s.arg(selectAttemptsSql, ofOperationSql), readAttempt,
                     operation.sequence, operation.id, m_account);
}

Result<QList<Attempt>> AttemptLog::latest(int limit) const
{
    return selectAll(
        m_connection,
        u"%1 WHERE operation_attempts.account_id = ? "
        "ORDER BY started_at DESC, operation_seq, attempt_no DESC LIMIT ?"_s.arg(selectAttemptsSql),
        readAttempt, m_account, limit);
}

Result<qint64> AttemptLog::backoffAttemptCount(const Operation &operation) const
{
    return selectOne(
        m_connection,
        u"SELECT count(*) FROM operation_attempts WHERE %1 AND charged = 1"_s.arg(ofOperationSql), readNumber,
        operation.sequence, operation.id, m_account);
}

Result<bool> AttemptLog::mayHaveArrived(const Operation &operation) const
{
    // A gateway's response is no evidence about the server behind it, and a 500 may follow a successful
    // commit.
    return selectOne(
        m_connection,
        u"SELECT max(attempt_no > ifnull((SELECT max(attempt_no) "
        "FROM operation_attempts WHERE operation_seq = ? AND result = ?), 0) "
        "AND (result IS NULL OR result IN (?, ?, ?, ?, ?) OR error_code IN (?, ?))) "
        "FROM operation_attempts WHERE %1"_s.arg(ofOperationSql),
        [](const Statement &row) -> Result<bool> { return row.flag(0); }, operation.sequence,
        AttemptResult::NotExecuted, AttemptResult::Unknown, AttemptResult::Unexpected,
        AttemptResult::ServerError, AttemptResult::Aborted, AttemptResult::LeaseExpired,
        clientcode::unexpectedReply, problemInfo(ProblemCode::OperationInProgress).name, operation.sequence,
        operation.id, m_account);
}

} // namespace daybook

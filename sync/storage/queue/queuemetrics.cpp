#include "sync/storage/queue/queuemetrics.h"

#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"

#include <QFileInfo>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the earlier instant. An empty value means never.
std::optional<Instant> earlier(const std::optional<Instant> &a, const std::optional<Instant> &b)
{
    if (a && b)
        return std::min(a, b);
    return a ? a : b;
}

/// The times at which backing-off or leased operations become ready.
struct QueueDeadlines
{
    bool ready = false;
    std::optional<Instant> firstBackoffEnd;
    std::optional<Instant> firstLeaseEnd;
};

Result<QueueDeadlines> readQueueDeadlines(const Statement &row)
{
    return QueueDeadlines{row.flag(0), row.optionalInstant(1), row.optionalInstant(2)};
}

Result<QueueDeadlines> queueDeadlines(Connection &connection, AccountId account, Instant now)
{
    TRY_ASSIGN(const auto pending,
               selectFirst(connection,
                           u"SELECT 1 FROM offline_operations "
                           "WHERE account_id = ? AND state " SQL_IS_PENDING " AND is_head = 1"_s,
                           readNumber, account));
    if (pending)
        return QueueDeadlines{true, {}, {}};
    auto deadlines = selectOne(
        connection,
        u"SELECT EXISTS (SELECT 1 FROM offline_operations INDEXED BY operations_by_wait_start "
        "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING " AND wait_started_at > @now) "
        "OR max(lease_expires_at) > @maxLeaseEnd, "
        "(SELECT min(wait_started_at + wait_length) FROM offline_operations INDEXED BY "
        "operations_by_wait_end "
        "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING "), min(lease_expires_at) "
        "FROM offline_operations WHERE account_id = @account AND state " SQL_IS_SENDING " AND is_head = 1"_s,
        readQueueDeadlines, account, now, now + leaseDuration);
    if (deadlines && deadlines->firstBackoffEnd && *deadlines->firstBackoffEnd <= now)
        deadlines->ready = true;
    return deadlines;
}

Result<QueueSummary> readSummary(const Statement &row)
{
    QueueSummary summary;
    summary.pending = row.number(0);
    summary.sending = row.number(1);
    summary.retryWaiting = row.number(2);
    summary.permanentFailed = row.number(3);
    summary.conflict = row.number(4);
    summary.quarantined = row.number(5);
    for (int column = 6; column <= 9; ++column)
        summary.oldestQueuedAt = earlier(summary.oldestQueuedAt, row.optionalInstant(column));
    summary.lastAcknowledgedAt = row.optionalInstant(10);
    summary.throttledUntil = row.optionalInstant(11);
    summary.isOverQuota = row.flag(12);
    return summary;
}

/// Runs \p sql, which selects a key and a count, and returns the rows as a map.
template<typename Key, typename Read>
Result<QMap<Key, qint64>> countBy(Connection &connection, const QString &sql, AccountId account,
                                  const Read &readKey)
{
    TRY_ASSIGN(const auto rows,
               selectAll(
                   connection, sql,
                   [&readKey](const Statement &row) {
                       return Result<std::pair<Key, qint64>>(std::pair(readKey(row), row.number(1)));
                   },
                   account));
    QMap<Key, qint64> counts;
    for (const auto &[key, count] : rows)
        counts.insert(key, count);
    return counts;
}

Result<qint64> databaseBytes(Connection &connection)
{
    const auto readPath = [](const Statement &row) -> Result<QString> { return row.text(2); };
    TRY_ASSIGN(const auto file, selectOne(connection, u"PRAGMA database_list"_s, readPath));
    return QFileInfo(file).size() + QFileInfo(file + "-wal"_L1).size();
}

} // namespace

Result<QueueSummary> queueSummary(Connection &connection, AccountId account, Instant now)
{
    TRY_ASSIGN(
        auto summary,
        selectOne(connection,
                  QStringLiteral(
                      "SELECT (SELECT count(*) FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_PENDING "), "
                      "(SELECT count(*) FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_SENDING "), "
                      "(SELECT count(*) FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_RETRY_WAITING "), "
                      "rejected, conflicting, quarantined, "
                      // The lowest sequence number is the oldest.
                      "(SELECT created_at FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_PENDING " AND is_head = 1 ORDER BY seq LIMIT 1), "
                      "(SELECT created_at FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_PENDING " AND is_head = 0 ORDER BY seq LIMIT 1), "
                      "(SELECT created_at FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_SENDING " AND is_head = 1 ORDER BY seq LIMIT 1), "
                      // Force the covering index; the planner may choose one without created_at.
                      "(SELECT min(created_at) FROM offline_operations INDEXED BY operations_by_wait_end "
                      "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING "), "
                      "(SELECT last_acknowledged_at FROM accounts WHERE account_id = @account), "
                      "(SELECT blocked_until FROM accounts WHERE account_id = @account "
                      "AND @now BETWEEN blocked_at AND blocked_until - 1), "
                      "EXISTS (SELECT 1 FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_RETRY_WAITING " AND " SQL_HAS_QUOTA_ERROR ") OR "
                      "EXISTS (SELECT 1 FROM offline_operations WHERE account_id = @account AND "
                      "state " SQL_IS_SENDING " AND " SQL_HAS_QUOTA_ERROR ") "
                      "FROM (SELECT count(*) FILTER (WHERE state " SQL_IS_REJECTED ") AS rejected, "
                      "count(*) FILTER (WHERE state " SQL_IS_CONFLICT ") AS conflicting, "
                      "count(*) FILTER (WHERE state " SQL_IS_QUARANTINED ") AS quarantined "
                      "FROM offline_operations WHERE account_id = @account AND state " SQL_IS_FAILED ")"),
                  readSummary, account, now));
    TRY_ASSIGN(const auto deadlines, queueDeadlines(connection, account, now));
    if (!deadlines.ready)
        summary.nextAttemptAt = deadlines.firstBackoffEnd;
    return summary;
}

Result<qint64> awaitingResponseCount(Connection &connection, AccountId account)
{
    // The condition repeats that of the partial index operations_unanswered literally.
    return selectOne(
        connection,
        QStringLiteral("SELECT (SELECT count(*) FROM offline_operations WHERE account_id = @account AND "
                       "state " SQL_IS_SENDING ") + "
                       "(SELECT count(*) FROM offline_operations INDEXED BY operations_unanswered "
                       "WHERE account_id = @account AND (discard_wanted = 1 OR last_error_code IN "
                       "('NO_REPLY', 'UNEXPECTED_REPLY', 'ABORTED')) "
                       "AND state " SQL_IS_PENDING_OR_RETRY_WAITING ")"),
        readNumber, account);
}

Result<std::optional<Instant>> nextReadyAt(Connection &connection, AccountId account, Instant now)
{
    TRY_ASSIGN(const auto deadlines, queueDeadlines(connection, account, now));
    if (deadlines.ready)
        return std::optional(now);
    return earlier(deadlines.firstBackoffEnd, deadlines.firstLeaseEnd);
}

Result<QueueMetrics> queueMetrics(Connection &connection, AccountId account, Instant now)
{
    TRY_ASSIGN(const auto summary, queueSummary(connection, account, now));
    TRY_ASSIGN(
        const auto operations,
        countBy<OperationState>(
            connection,
            u"SELECT state, count(*) FROM offline_operations WHERE account_id = @account GROUP BY state "
            "UNION ALL "
            "SELECT state, count(*) FROM finished_operations WHERE account_id = @account GROUP BY state"_s,
            account, [](const Statement &row) { return static_cast<OperationState>(row.number(0)); }));
    TRY_ASSIGN(const auto attempts,
               countBy<AttemptResult>(
                   connection, u"SELECT result, attempts FROM attempt_totals WHERE account_id = ?"_s, account,
                   [](const Statement &row) { return static_cast<AttemptResult>(row.number(0)); }));
    TRY_ASSIGN(
        const auto failures,
        countBy<QString>(
            connection,
            QStringLiteral("SELECT last_error_code, count(*) FROM offline_operations WHERE account_id = ? "
                           "AND state " SQL_IS_REJECTED " GROUP BY last_error_code"),
            account, [](const Statement &row) { return row.text(0); }));
    TRY_ASSIGN(const auto replays,
               selectOne(connection, u"SELECT sum(replays) FROM attempt_totals WHERE account_id = ?"_s,
                         readNumber, account));
    TRY_ASSIGN(const auto bytes, databaseBytes(connection));
    return QueueMetrics{operations,
                        attempts,
                        failures,
                        replays,
                        attempts.value(AttemptResult::LeaseExpired),
                        bytes,
                        summary.oldestQueuedAt};
}

} // namespace daybook

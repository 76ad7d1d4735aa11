#include "sync/server/records/retentionjob.h"

#include "sync/protocol/flatformat.h"
#include "sync/server/common/timerthread.h"
#include "sync/server/records/recordrepository.h"
#include "sync/testhooks/failpoint.h"

#include <condition_variable>

namespace daybook::server {
namespace {

constexpr int retentionBatchSize = 500;

/// The serial numbers of the idempotency records in one batch.
struct SerialRange
{
    qint64 after = 0;
    qint64 last = 0;
};

/// Returns the last serial number of the batch that follows \p after, or 0 if no idempotency records follow.
qint64 lastSerialOfBatch(Transaction &transaction, qint64 after)
{
    Rows rows = transaction.execute(
        "SELECT coalesce(max(serial_number), 0) FROM (SELECT serial_number FROM idempotency_records"
        " WHERE serial_number > ? ORDER BY serial_number LIMIT ?) AS batch",
        {after, retentionBatchSize});
    return rows.next() ? rows.integer(0) : 0;
}

/// Deletes the expired idempotency records in \p range and stores the creation time of the newest of them.
/// The integrity check reports a missing operation only if its record was written after that time.
///
/// Keeps the operation that wrote a tombstone. A device that cancels this deletion may have the last copy of
/// the record, and uploads it again only if it gets the receipt.
void purgeExpiredRecords(Transaction &transaction, const SerialRange &range, qint64 now)
{
    qint64 newestCreatedAt = 0;
    {
        Rows rows = transaction.execute(
            "DELETE FROM idempotency_records AS o WHERE serial_number > ? AND serial_number <= ?"
            " AND tombstone_expires_at <= ? AND (SELECT 1 FROM records r WHERE r.actor_id = o.actor_id"
            " AND r.record_id = o.record_id AND deleted = 1 AND last_operation_id = o.operation_id) IS NULL"
            " RETURNING created_at",
            {range.after, range.last, now});
        while (rows.next())
            newestCreatedAt = std::max(newestCreatedAt, rows.integer(0));
    }
    failpoint(Failpoint::ServerHalfPurged);
    if (newestCreatedAt > 0)
        transaction.execute("INSERT INTO meta VALUES ('forgotten_until', ?) ON CONFLICT (name) DO UPDATE"
                            " SET value = excluded.value WHERE CAST(meta.value AS BIGINT) < ?",
                            {QString::number(newestCreatedAt), newestCreatedAt});
}

void purgeExpiredResponses(Transaction &transaction, const SerialRange &range, qint64 now)
{
    transaction.execute("UPDATE idempotency_records SET response_headers = NULL, response_body = NULL"
                        " WHERE serial_number > ? AND serial_number <= ?"
                        " AND response_expires_at <= ? AND response_headers IS NOT NULL",
                        {range.after, range.last, now});
}

/// Returns only the times among the top-level fields, because clients require a valid time in a response.
Fields redactedFields(const Collection &collection, const Fields &fields)
{
    const Fields flat = flatFields(collection, fields);
    Fields redacted;
    for (const auto &[name, value] : flat) {
        if (std::holds_alternative<OffsetDateTime>(value))
            redacted.set(name, value);
        else if (std::holds_alternative<Decimal>(value))
            redacted.set(name, Decimal());
    }
    return redacted;
}

QByteArray redactedBody(const Collection &collection, const QByteArray &body, int status)
{
    if (auto record = decodeRecord(collection, body)) {
        record->fields = redactedFields(collection, record->fields);
        return encodeRecord(collection, *record);
    }
    auto problem = decodeProblem(body, status, collection);
    if (!problem || !problem->current)
        return body;
    problem->current->deleted = true; // A tombstone is encoded without its fields.
    return encodeProblem(*problem);
}

void redactDeletedRecords(Transaction &transaction, const Schema &schema, const SerialRange &range)
{
    std::vector<std::pair<qint64, QByteArray>> redacted;
    {
        // With a join, PostgreSQL may scan all records.
        Rows rows = transaction.execute(
            "SELECT * FROM (SELECT serial_number, response_body, response_status, (SELECT collection FROM "
            "records r"
            " WHERE r.actor_id = o.actor_id AND r.record_id = o.record_id AND deleted = 1) AS collection"
            " FROM idempotency_records o WHERE serial_number > ? AND serial_number <= ?"
            " AND response_body IS NOT NULL) AS batch WHERE collection IS NOT NULL",
            {range.after, range.last});
        while (rows.next()) {
            const QByteArray body = redactedBody(collectionNamed(schema, rows.text(3)), rows.bytes(1),
                                                 static_cast<int>(rows.integer(2)));
            if (body != rows.bytes(1))
                redacted.emplace_back(rows.integer(0), body);
        }
    }
    for (const auto &[serialNumber, body] : redacted)
        transaction.execute("UPDATE idempotency_records SET response_body = ?"
                            " WHERE serial_number = ? AND response_body IS NOT NULL",
                            {body, serialNumber});
}

} // namespace

RetentionJob::RetentionJob(TransactionExecutor &executor, const Schema &schema,
                           const Authenticator &authenticator, const Clock &clock,
                           std::chrono::milliseconds interval)
    : m_executor(executor),
      m_schema(schema),
      m_authenticator(authenticator),
      m_clock(clock),
      m_thread([this, interval](const std::stop_token &stopToken) {
          for (interruptibleSleep(interval, stopToken); !stopToken.stop_requested();
               interruptibleSleep(interval, stopToken))
              run(stopToken);
      })
{
}

RetentionJob::~RetentionJob() = default;

TransactionExecutor::Outcome RetentionJob::run(const std::stop_token &stopToken)
{
    SerialRange range;
    bool isDone = false;
    while (!isDone && !stopToken.stop_requested()) {
        const auto startedAt = std::chrono::steady_clock::now();
        const auto purgeBatch = [&](Transaction &transaction) {
            const qint64 now = toEpochMilliseconds(m_clock.now());
            range.last = lastSerialOfBatch(transaction, range.after);
            isDone = range.last == 0;
            if (isDone)
                return;
            purgeExpiredRecords(transaction, range, now);
            purgeExpiredResponses(transaction, range, now);
            redactDeletedRecords(transaction, m_schema, range);
        };
        if (const auto outcome = m_executor.writeBlocking(purgeBatch);
            outcome != TransactionExecutor::Outcome::Committed)
            return outcome;
        range.after = range.last;
        if (!isDone)
            pauseBetweenBatches(startedAt, stopToken);
    }
    return m_executor.writeBlocking(
        [this](Transaction &transaction) { m_authenticator.sessions(transaction).purgeIdle(); });
}

} // namespace daybook::server

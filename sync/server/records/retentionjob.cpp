#include "sync/server/records/retentionjob.h"

#include "sync/protocol/messages.h"
#include "sync/testhooks/failpoint.h"

#include <condition_variable>

namespace daybook::server {
namespace {

constexpr int retentionBatchSize = 500;
/// The ratio of pause time to working time.
constexpr int pauseFactor = 3;

/// The primary key of an idempotency record.
struct RecordKey
{
    qint64 actorId = 0;
    QString operationId;
};

/// The records of one batch.
struct RecordRange
{
    RecordKey after;
    RecordKey last;
};

void interruptibleSleep(std::chrono::steady_clock::duration duration, const std::stop_token &stopToken)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any condition;
    condition.wait_for(lock, stopToken, duration, [] { return false; });
}

/// Returns the last key of the batch that follows \p after, or nothing if no records follow.
std::optional<RecordKey> lastKeyOfBatch(Transaction &transaction, const RecordKey &after)
{
    Rows rows = transaction.execute(
        "SELECT actor_id, operation_id FROM (SELECT actor_id, operation_id FROM idempotency_records"
        " WHERE (actor_id, operation_id) > (?, ?) ORDER BY actor_id, operation_id LIMIT ?) AS step"
        " ORDER BY actor_id DESC, operation_id DESC LIMIT 1",
        {after.actorId, after.operationId, retentionBatchSize});
    return rows.next() ? std::optional(RecordKey{rows.integer(0), rows.text(1)}) : std::nullopt;
}

/// Deletes the expired records in \p range and stores the creation time of the newest of them. The integrity
/// check reports a missing record only if its entry was written after that time.
void purgeExpiredRecords(Transaction &transaction, const RecordRange &range, qint64 now)
{
    qint64 newestCreatedAt = 0;
    {
        Rows rows = transaction.execute(
            "DELETE FROM idempotency_records WHERE (actor_id, operation_id) > (?, ?)"
            " AND (actor_id, operation_id) <= (?, ?) AND tombstone_expires_at <= ? RETURNING created_at",
            {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId, now});
        while (rows.next())
            newestCreatedAt = std::max(newestCreatedAt, rows.integer(0));
    }
    failpoint(Failpoint::ServerHalfPurged);
    if (newestCreatedAt > 0)
        transaction.execute("INSERT INTO meta VALUES ('forgotten_until', ?) ON CONFLICT (name) DO UPDATE"
                            " SET value = excluded.value WHERE CAST(meta.value AS BIGINT) < ?",
                            {QString::number(newestCreatedAt), newestCreatedAt});
}

void purgeExpiredResponses(Transaction &transaction, const RecordRange &range, qint64 now)
{
    transaction.execute(
        "UPDATE idempotency_records SET response_headers = NULL, response_body = NULL"
        " WHERE (actor_id, operation_id) > (?, ?) AND (actor_id, operation_id) <= (?, ?)"
        " AND response_expires_at <= ? AND response_headers IS NOT NULL",
        {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId, now});
}

void redactFields(EntryFields &fields)
{
    fields.value = {};
    fields.category.clear();
    fields.note.clear();
}

QByteArray redactedBody(const QByteArray &body, int status)
{
    if (auto entry = decodeEntry(body)) {
        redactFields(entry->fields);
        return encodeEntry(*entry);
    }
    auto problem = decodeProblem(body, status);
    if (!problem || !problem->current)
        return body;
    problem->current->deleted = true; // A tombstone is encoded without its fields.
    return encodeProblem(*problem);
}

void redactDeletedEntries(Transaction &transaction, const RecordRange &range)
{
    std::vector<std::pair<RecordKey, QByteArray>> redacted;
    {
        Rows rows = transaction.execute(
            "SELECT actor_id, operation_id, response_body, response_status FROM idempotency_records r"
            " WHERE (actor_id, operation_id) > (?, ?) AND (actor_id, operation_id) <= (?, ?)"
            // With EXISTS, PostgreSQL overestimates the range and scans all entries.
            " AND response_body IS NOT NULL AND (SELECT deleted FROM entries e"
            " WHERE e.actor_id = r.actor_id AND e.client_entry_id = r.client_entry_id) = 1",
            {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId});
        while (rows.next()) {
            const QByteArray body = redactedBody(rows.bytes(2), static_cast<int>(rows.integer(3)));
            if (body != rows.bytes(2))
                redacted.emplace_back(RecordKey{rows.integer(0), rows.text(1)}, body);
        }
    }
    for (const auto &[key, body] : redacted)
        transaction.execute(
            "UPDATE idempotency_records SET response_body = ? WHERE actor_id = ? AND operation_id = ?",
            {body, key.actorId, key.operationId});
}

} // namespace

RetentionJob::RetentionJob(TransactionExecutor &executor, const Clock &clock,
                           std::chrono::milliseconds interval)
    : m_executor(executor),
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
    RecordRange range;
    bool isDone = false;
    while (!isDone && !stopToken.stop_requested()) {
        const auto startedAt = std::chrono::steady_clock::now();
        const auto purgeBatch = [&](Transaction &transaction) {
            const qint64 now = toEpochMilliseconds(m_clock.now());
            const std::optional<RecordKey> last = lastKeyOfBatch(transaction, range.after);
            isDone = !last;
            if (isDone)
                return;
            range.last = *last;
            purgeExpiredRecords(transaction, range, now);
            purgeExpiredResponses(transaction, range, now);
            redactDeletedEntries(transaction, range);
        };
        if (const auto outcome = m_executor.writeBlocking(purgeBatch);
            outcome != TransactionExecutor::Outcome::Committed)
            return outcome;
        range.after = range.last;
        if (!isDone)
            pauseBetweenBatches(startedAt, stopToken);
    }
    return TransactionExecutor::Outcome::Committed;
}

void pauseBetweenBatches(std::chrono::steady_clock::time_point startedAt, const std::stop_token &stopToken)
{
    interruptibleSleep(pauseFactor * (std::chrono::steady_clock::now() - startedAt), stopToken);
}

} // namespace daybook::server

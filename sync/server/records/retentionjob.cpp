#include "sync/server/records/retentionjob.h"

#include "sync/protocol/messages.h"
#include "sync/testhooks/failpoint.h"

#include <condition_variable>

namespace daybook {
namespace {

constexpr int recordsInAStep = 500;
/// Of the time that a step takes.
constexpr int restFactor = 3;

/// The key of a record; in its order they are gone through.
struct Key
{
    qint64 actorId = 0;
    QString operationId;
};

/// The records of one step.
struct Range
{
    Key after;
    Key last;
};

void sleepFor(std::chrono::steady_clock::duration time, const std::stop_token &stopped)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    never.wait_for(lock, stopped, time, [] { return false; });
}

/// Empty: there are no more.
std::optional<Key> lastOfStep(StorageTransaction &transaction, const Key &after)
{
    Rows rows = transaction.execute(
        "SELECT actor_id, operation_id FROM (SELECT actor_id, operation_id FROM idempotency_records"
        " WHERE (actor_id, operation_id) > (?, ?) ORDER BY actor_id, operation_id LIMIT ?) AS step"
        " ORDER BY actor_id DESC, operation_id DESC LIMIT 1",
        {after.actorId, after.operationId, recordsInAStep});
    return rows.next() ? std::optional(Key{rows.integer(0), rows.text(1)}) : std::nullopt;
}

/// Up to when records may be missing is kept: `check` takes the absence of a younger one for damage.
void forgetRecords(StorageTransaction &transaction, const Range &range, qint64 now)
{
    qint64 youngest = 0;
    {
        Rows rows = transaction.execute(
            "DELETE FROM idempotency_records WHERE (actor_id, operation_id) > (?, ?)"
            " AND (actor_id, operation_id) <= (?, ?) AND tombstone_expires_at <= ? RETURNING created_at",
            {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId, now});
        while (rows.next())
            youngest = std::max(youngest, rows.integer(0));
    }
    crashPoint(CrashPoint::ServerHalfPurged);
    if (youngest > 0)
        transaction.execute("INSERT INTO meta VALUES ('forgotten_until', ?) ON CONFLICT (name) DO UPDATE"
                            " SET value = excluded.value WHERE CAST(meta.value AS BIGINT) < ?",
                            {QString::number(youngest), youngest});
}

void forgetResponses(StorageTransaction &transaction, const Range &range, qint64 now)
{
    transaction.execute(
        "UPDATE idempotency_records SET response_headers = NULL, response_body = NULL"
        " WHERE (actor_id, operation_id) > (?, ?) AND (actor_id, operation_id) <= (?, ?)"
        " AND response_expires_at <= ? AND response_headers IS NOT NULL",
        {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId, now});
}

void blank(EntryFields &fields)
{
    fields.value = {};
    fields.category.clear();
    fields.note.clear();
}

QByteArray withoutContent(const QByteArray &body, int status)
{
    if (auto entry = decodeEntry(body)) {
        blank(entry->fields);
        return encodeEntry(*entry);
    }
    auto problem = decodeProblem(body, status);
    if (!problem || !problem->current)
        return body;
    problem->current->deleted = true; // which it is by now, and says nothing else
    return encodeProblem(*problem);
}

void blankDeletedEntries(StorageTransaction &transaction, const Range &range)
{
    std::vector<std::pair<Key, QByteArray>> blanked;
    {
        Rows rows = transaction.execute(
            "SELECT actor_id, operation_id, response_body, response_status FROM idempotency_records r"
            " WHERE (actor_id, operation_id) > (?, ?) AND (actor_id, operation_id) <= (?, ?)"
            // Not EXISTS: PostgreSQL takes the range for far more records, and would read all entries.
            " AND response_body IS NOT NULL AND (SELECT deleted FROM entries e"
            " WHERE e.actor_id = r.actor_id AND e.client_entry_id = r.client_entry_id) = 1",
            {range.after.actorId, range.after.operationId, range.last.actorId, range.last.operationId});
        while (rows.next()) {
            const QByteArray body = withoutContent(rows.bytes(2), static_cast<int>(rows.integer(3)));
            if (body != rows.bytes(2))
                blanked.emplace_back(Key{rows.integer(0), rows.text(1)}, body);
        }
    }
    for (const auto &[key, body] : blanked)
        transaction.execute(
            "UPDATE idempotency_records SET response_body = ? WHERE actor_id = ? AND operation_id = ?",
            {body, key.actorId, key.operationId});
}

} // namespace

Purge::Purge(Storage &storage, const Clock &clock, std::chrono::milliseconds interval)
    : m_storage(storage),
      m_clock(clock),
      m_thread([this, interval](const std::stop_token &stopped) {
          for (sleepFor(interval, stopped); !stopped.stop_requested(); sleepFor(interval, stopped))
              run(stopped);
      })
{
}

Purge::~Purge() = default;

Storage::Outcome Purge::run(const std::stop_token &stopped)
{
    Range range;
    bool isDone = false;
    while (!isDone && !stopped.stop_requested()) {
        const auto begunAt = std::chrono::steady_clock::now();
        const auto step = [&](StorageTransaction &transaction) {
            const qint64 now = toEpochMilliseconds(m_clock.now());
            const std::optional<Key> last = lastOfStep(transaction, range.after);
            isDone = !last;
            if (isDone)
                return;
            range.last = *last;
            forgetRecords(transaction, range, now);
            forgetResponses(transaction, range, now);
            blankDeletedEntries(transaction, range);
        };
        if (const auto outcome = m_storage.writeNow(step); outcome != Storage::Outcome::Durable)
            return outcome;
        range.after = range.last;
        if (!isDone)
            restSince(begunAt, stopped);
    }
    return Storage::Outcome::Durable;
}

void restSince(std::chrono::steady_clock::time_point begunAt, const std::stop_token &stopped)
{
    sleepFor(restFactor * (std::chrono::steady_clock::now() - begunAt), stopped);
}

} // namespace daybook

#include "app/server/maintenance/retentionjob.h"

#include "app/server/common/timerthread.h"
#include "app/server/maintenance/distribution.h"
#include "app/server/records/recordrepository.h"
#include "app/server/storage/erasure.h"
#include "sync/internal/logging.h"
#include "sync/internal/testhooks/failpoint.h"

#include <QSet>

#include <condition_variable>

namespace daybook::server {
namespace {

constexpr int retentionBatchSize = 500;

/// The packed IDs of the idempotency records in one batch, which belong to one account.
struct OperationRange
{
    qint64 actorId = 0;
    QByteArray after = {};
    QByteArray last = {};
    int count = 0;
    bool hasExpiredRows = false;
};

OperationRange nextRange(Transaction &transaction, qint64 actorId, const QByteArray &after, qint64 now)
{
    OperationRange range{actorId, after};
    Rows rows = transaction.execute(
        "SELECT operation_id, CASE WHEN response_headers IS NULL THEN tombstone_expires_at"
        " ELSE response_expires_at END FROM idempotency_records"
        " WHERE actor_id = ? AND operation_id > ? ORDER BY operation_id LIMIT ?",
        {actorId, after, retentionBatchSize});
    for (; rows.next(); ++range.count) {
        range.last = rows.bytes(0);
        range.hasExpiredRows |= rows.integer(1) <= now;
    }
    return range;
}

/// Returns the share of \p range in AccountState::storedBytes.
qint64 storedBytesIn(Transaction &transaction, const OperationRange &range)
{
    Rows rows = transaction.execute("SELECT count(*), sum(length(response_body)) FROM idempotency_records"
                                    " WHERE actor_id = ? AND operation_id > ? AND operation_id <= ?",
                                    {range.actorId, range.after, range.last});
    if (!rows.next())
        return 0;
    return rows.integer(0) * operationOverheadBytes + rows.integer(1);
}

/// Deletes the expired idempotency records in \p range and stores the creation time of the newest of them.
/// The integrity check reports a missing operation only if its record was written after that time.
///
/// Keeps the operation that wrote a tombstone. A device that cancels this deletion may have the last copy of
/// the record, and uploads it again only if it gets the receipt.
void purgeExpiredRecords(Transaction &transaction, const OperationRange &range, qint64 now)
{
    qint64 newestCreatedAt = 0;
    {
        Rows rows = transaction.execute(
            "DELETE FROM idempotency_records AS o WHERE actor_id = ? AND operation_id > ? AND operation_id "
            "<= ?"
            " AND tombstone_expires_at <= ? AND (SELECT 1 FROM records r WHERE r.actor_id = ?"
            " AND r.record_id = o.record_id AND deleted = 1 AND last_operation_id = o.operation_id) IS NULL"
            " RETURNING created_at",
            {range.actorId, range.after, range.last, now, range.actorId});
        while (rows.next())
            newestCreatedAt = std::max(newestCreatedAt, rows.integer(0));
    }
    failpoint(Failpoint::ServerHalfPurged);
    if (newestCreatedAt > 0)
        transaction.execute("INSERT INTO meta VALUES ('forgotten_until', ?) ON CONFLICT (name) DO UPDATE"
                            " SET value = excluded.value WHERE CAST(meta.value AS BIGINT) < ?",
                            {QString::number(newestCreatedAt), newestCreatedAt});
}

void purgeExpiredResponses(Transaction &transaction, const OperationRange &range, qint64 now)
{
    transaction.execute("UPDATE idempotency_records SET response_headers = NULL, response_body = NULL"
                        " WHERE actor_id = ? AND operation_id > ? AND operation_id <= ?"
                        " AND response_expires_at <= ? AND response_headers IS NOT NULL",
                        {range.actorId, range.after, range.last, now});
}

QByteArray redactedBody(const Collection &collection, const QByteArray &body, int status)
{
    if (auto record = decodeRecord(collection, body)) {
        record->fields = Fields();
        return encodeRecord(*record);
    }
    auto problem = decodeProblem(body, status, collection);
    if (!problem || !problem->current)
        return body;
    problem->current->deleted = true; // A tombstone is encoded without its fields.
    return encodeProblem(*problem);
}

/// Returns the redacted responses about deleted records by operation ID, unless they are stored already.
QHash<QByteArray, QByteArray> findRedactions(Transaction &transaction, const Schema &schema,
                                             const OperationRange &range)
{
    QHash<QByteArray, QByteArray> redactions;
    // With a join, PostgreSQL may scan all records.
    Rows rows = transaction.execute(
        "SELECT * FROM (SELECT operation_id, response_body, response_status, (SELECT collection"
        " FROM records r WHERE r.actor_id = ? AND r.record_id = o.record_id AND deleted = 1) AS collection"
        " FROM idempotency_records o WHERE actor_id = ? AND operation_id > ? AND operation_id <= ?"
        " AND response_body IS NOT NULL) AS batch WHERE collection IS NOT NULL",
        {range.actorId, range.actorId, range.after, range.last});
    while (rows.next()) {
        const QByteArray body = redactedBody(collectionNamed(schema, rows.text(3)), rows.bytes(1),
                                             static_cast<int>(rows.integer(2)));
        if (body != rows.bytes(1))
            redactions.insert(rows.bytes(0), body);
    }
    return redactions;
}

/// Purges and redacts \p range. Restarts a read transaction as a write only if there is work to do.
void purgeRange(Transaction &transaction, const Schema &schema, const OperationRange &range, qint64 now)
{
    const QHash<QByteArray, QByteArray> redactions = findRedactions(transaction, schema, range);
    if (!range.hasExpiredRows && redactions.isEmpty())
        return;
    if (!transaction.isWritable())
        return transaction.restartAsWrite();
    RecordRepository records(transaction, schema, range.actorId);
    records.lock();
    const qint64 bytesBefore = storedBytesIn(transaction, range);
    purgeExpiredRecords(transaction, range, now);
    purgeExpiredResponses(transaction, range, now);
    for (const auto &[operationId, body] : redactions.asKeyValueRange())
        transaction.execute("UPDATE idempotency_records SET response_body = ?"
                            " WHERE actor_id = ? AND operation_id = ? AND response_body IS NOT NULL",
                            {body, range.actorId, operationId});
    records.addStoredBytes(storedBytesIn(transaction, range) - bytesBefore);
}

QSet<qint64> actorIdsIn(Transaction &transaction, const char *table)
{
    QSet<qint64> actorIds;
    const QByteArray sql = QByteArray("SELECT DISTINCT actor_id FROM ") + table;
    for (Rows rows = transaction.execute(sql.constData()); rows.next();)
        actorIds.insert(rows.integer(0));
    return actorIds;
}

} // namespace

RetentionJob::RetentionJob(TransactionExecutor &executor, const Schema &schema,
                           const Authenticator &authenticator, AccountService &accounts,
                           const ManagedCopies &copies, const Clock &clock,
                           std::chrono::milliseconds interval)
    : m_executor(executor),
      m_schema(schema),
      m_authenticator(authenticator),
      m_accounts(accounts),
      m_copies(copies),
      m_clock(clock),
      m_removalThread([this](const std::stop_token &stopToken) {
          std::unique_lock lock(m_mutex);
          while (m_removalRequested.wait(lock, stopToken,
                                         [this] { return std::exchange(m_isRemovalRequested, false); })) {
              lock.unlock();
              const auto startedAt = std::chrono::steady_clock::now();
              finishRemovals(stopToken);
              pauseBetweenBatches(startedAt, stopToken); // Each erasure blocks the other writers.
              lock.lock();
          }
      }),
      m_thread([this, interval](const std::stop_token &stopToken) {
          for (interruptibleSleep(interval, stopToken); !stopToken.stop_requested();
               interruptibleSleep(interval, stopToken))
              run(stopToken);
      })
{
}

RetentionJob::~RetentionJob() = default;

void RetentionJob::requestRemovals()
{
    const std::lock_guard lock(m_mutex);
    m_isRemovalRequested = true;
    m_removalRequested.notify_one();
}

RetentionJob::Outcome RetentionJob::beginOrphanRemovals()
{
    QSet<qint64> actorIds;
    Outcome outcome = m_executor.readBlocking([&actorIds](Transaction &transaction) {
        actorIds = actorIdsIn(transaction, "sessions");
        for (const char *table : distributedTables)
            actorIds += actorIdsIn(transaction, table);
        actorIds -= actorIdsIn(transaction, "accounts");
    });
    if (outcome != Outcome::Committed)
        return outcome;
    for (const qint64 actorId : std::as_const(actorIds))
        outcome = std::max(outcome, m_accounts.beginOrphanRemoval(actorId));
    return outcome;
}

RetentionJob::Outcome RetentionJob::run(const std::stop_token &stopToken)
{
    const auto purgeSessions = [this](Transaction &transaction) {
        m_authenticator.sessions(transaction).purgeIdle();
    };
    // Committed is the lowest value.
    return std::max({finishRemovals(stopToken), processAccounts(AccountFilter::Active, stopToken),
                     m_executor.writeBlocking(purgeSessions)});
}

RetentionJob::Outcome RetentionJob::finishRemovals(const std::stop_token &stopToken)
{
    Outcome outcome = processAccounts(AccountFilter::Removed, stopToken);
    // The copies come first, because this waits for a running snapshot, which would block the rewrite.
    if (const Result<void> erased = m_copies.eraseRemovedAccounts(stopToken); !erased) {
        if (!stopToken.stop_requested())
            qCWarning(lcServer, "%s", qUtf8Printable(erased.error().detail));
        outcome = std::max(outcome, Outcome::Unavailable);
    }
    return std::max(outcome, eraseRemovedAccounts(m_executor, stopToken));
}

/// Continues after a failure, which may affect only one Citus worker.
RetentionJob::Outcome RetentionJob::processAccounts(AccountFilter filter, const std::stop_token &stopToken)
{
    const bool isRemoval = filter == AccountFilter::Removed;
    QList<qint64> actorIds;
    Outcome outcome = m_executor.readBlocking([&](Transaction &transaction) {
        actorIds.clear(); // The transaction may be retried.
        Rows rows = transaction.execute("SELECT actor_id FROM accounts WHERE (password_hash = '') = (? = 1)",
                                        {isRemoval});
        while (rows.next())
            actorIds.append(rows.integer(0));
    });
    for (const qint64 actorId : std::as_const(actorIds)) {
        if (isRemoval)
            outcome = std::max(outcome, m_accounts.finishRemoval(actorId, stopToken));
        else
            outcome = std::max(outcome, purgeAccount(actorId, stopToken));
    }
    return outcome;
}

RetentionJob::Outcome RetentionJob::purgeAccount(qint64 actorId, const std::stop_token &stopToken)
{
    OperationRange range{.count = retentionBatchSize};
    while (range.count == retentionBatchSize && !stopToken.stop_requested()) {
        const auto startedAt = std::chrono::steady_clock::now();
        const Outcome outcome = m_executor.readBlocking([&, after = range.last](Transaction &transaction) {
            const qint64 now = toEpochMilliseconds(m_clock.now());
            transaction.admit(actorId);
            range = nextRange(transaction, actorId, after, now);
            purgeRange(transaction, m_schema, range, now);
        });
        if (outcome != Outcome::Committed)
            return outcome;
        pauseBetweenBatches(startedAt, stopToken);
    }
    return Outcome::Committed;
}

} // namespace daybook::server

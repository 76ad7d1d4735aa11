#include "sync/storage/queue/operationqueue.h"

#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/operationrow.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView heldOperationsSql("INDEXED BY operations_by_wait_start WHERE account_id = ? "
                                              "AND state " SQL_IS_RETRY_WAITING
                                              " AND wait_started_at IS NULL ORDER BY seq LIMIT ?");

QString selectOperationsSql(QLatin1StringView source)
{
    return u"SELECT %1 FROM offline_operations %2"_s.arg(operationColumns(), source);
}

/// Returns the unfinished states that may change to \p to, as an SQL list.
QString sourceStatesSql(OperationState to)
{
    QStringList numbers;
    for (const OperationState from : allOperationStates)
        if (isUnfinished(from) && canTransition(from, to))
            numbers.append(QString::number(static_cast<int>(from)));
    return numbers.join(", "_L1);
}

std::optional<QString> nullIfEmpty(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

/// Returns the highest sequence number that an operation has had.
Result<qint64> lastSequence(Connection &connection)
{
    return selectOne(connection,
                     u"SELECT max((SELECT ifnull(max(seq), 0) FROM offline_operations), "
                     "(SELECT max(last_sequence) FROM accounts))"_s,
                     readNumber);
}

/// Keeps lastSequence() from falling when operations of \p account leave the queue. AUTOINCREMENT would write
/// its counter in each save instead, which makes a save about 10% slower.
Result<void> storeLastSequence(Connection &connection, AccountId account)
{
    return execute(connection,
                   u"UPDATE accounts SET last_sequence = max(last_sequence, "
                   "(SELECT ifnull(max(seq), 0) FROM offline_operations)) WHERE account_id = ?"_s,
                   account);
}

} // namespace

Operation withState(Operation operation, OperationState state)
{
    operation.state = state;
    operation.leaseOwner.clear();
    operation.leaseExpiresAt.reset();
    operation.backoffStartedAt.reset();
    operation.backoffDuration = {};
    return operation;
}

/// \p source follows the name of the table. Its first parameter is the account.
template<typename... Values>
Result<QList<Operation>> OperationQueue::select(QLatin1StringView source, const Values &...values) const
{
    return selectAll(
        m_connection, selectOperationsSql(source),
        [this](const Statement &row) { return readOperation(m_schema, row); }, m_account, values...);
}

/// Returns the sequence numbers of the operations of the record \p id that satisfy \p condition.
template<typename... Values>
Result<QList<qint64>> OperationQueue::sequencesOf(const RecordId &id, const QString &condition,
                                                  const Values &...values) const
{
    return selectAll(m_connection,
                     u"SELECT seq FROM offline_operations INDEXED BY operations_of_record "
                     "WHERE account_id = ? AND local_entity_id = ? AND %1 ORDER BY seq"_s.arg(condition),
                     readNumber, m_account, id, values...);
}

// --- The operations of a record --------------------------------------------------------------------------

Result<std::optional<Operation>> OperationQueue::reload(const Operation &operation) const
{
    TRY_ASSIGN(auto found, select("WHERE account_id = ? AND seq = ? AND operation_id = ?"_L1,
                                  operation.sequence, operation.id));
    return found.isEmpty() ? std::nullopt : std::optional(found.takeFirst());
}

Result<QList<Operation>> OperationQueue::unfinishedOperations(const RecordId &id) const
{
    return select("WHERE account_id = ? AND local_entity_id = ? ORDER BY seq"_L1, id);
}

Result<QList<Operation>> OperationQueue::unfinishedOperationsOfAll(const QList<RecordId> &ids) const
{
    return selectByIds(
        m_connection,
        selectOperationsSql(
            "WHERE account_id = ? AND local_entity_id IN (@ids) ORDER BY local_entity_id, seq"_L1),
        [this](const Statement &row) { return readOperation(m_schema, row); }, m_account, ids);
}

Result<std::optional<Operation>> OperationQueue::head(const RecordId &id) const
{
    TRY_ASSIGN(auto found,
               select("WHERE account_id = ? AND local_entity_id = ? ORDER BY seq LIMIT 1"_L1, id));
    return found.isEmpty() ? std::nullopt : std::optional(found.takeFirst());
}

Result<void> OperationQueue::append(Transaction &transaction, const Operation &operation,
                                    std::optional<bool> isHead)
{
    if (!isHead) {
        TRY_ASSIGN(const auto earlier, head(operation.recordId));
        isHead = !earlier;
    }
    if (!transaction.lastSequence) {
        TRY_ASSIGN(transaction.lastSequence, lastSequence(m_connection));
    }
    std::optional<QByteArray> base;
    if (operation.base)
        base = encodeBase(*operation.base);
    const Yielding yielding = operation.yieldsToServer ? Yielding::Adopts
                              : operation.isShared     ? Yielding::Merges
                                                       : Yielding::None;
    return transaction.insert(
        {u"offline_operations"_s,
         u"seq, operation_id, account_id, collection, local_entity_id, operation_type, payload_version, "
         "payload_json, payload_fingerprint, base_version, base_json, may_exist_on_server, yields_to_server, "
         "state, last_error_code, created_at, is_head"_s,
         u"?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?"_s},
        toColumns(++*transaction.lastSequence, operation.id, m_account, operation.collection.name,
                  operation.recordId, operation.type, operation.payloadVersion, storedPayload(operation),
                  operation.fingerprint, operation.baseVersion, base, operation.mayExistOnServer, yielding,
                  operation.state, operation.lastErrorCode, operation.createdAt, *isHead));
}

Result<void> OperationQueue::removeAll(Transaction &, const RecordId &id)
{
    TRY(execute(m_connection,
                u"DELETE FROM operation_attempts WHERE account_id = @account AND local_entity_id = @record "
                "AND operation_id IN (SELECT operation_id FROM offline_operations "
                "WHERE account_id = @account AND local_entity_id = @record)"_s,
                m_account, id));
    TRY(storeLastSequence(m_connection, m_account));
    return execute(m_connection,
                   u"DELETE FROM offline_operations WHERE account_id = ? AND local_entity_id = ?"_s,
                   m_account, id);
}

Result<void> OperationQueue::promoteHead(Transaction &, const RecordId &id)
{
    return execute(m_connection,
                   u"UPDATE offline_operations SET is_head = 1 WHERE is_head = 0 AND seq = "
                   "(SELECT min(seq) FROM offline_operations WHERE account_id = ? AND local_entity_id = ?)"_s,
                   m_account, id);
}

Result<void> OperationQueue::setBaseVersion(Transaction &, const RecordId &id, qint64 version)
{
    return execute(m_connection,
                   u"UPDATE offline_operations SET base_version = ? WHERE seq = "
                   "(SELECT min(seq) FROM offline_operations WHERE account_id = ? AND local_entity_id = ?) "
                   "AND base_version IS NULL AND operation_type <> ?"_s,
                   version, m_account, id, OperationType::Create);
}

// --- State changes ---------------------------------------------------------------------------------------

Result<bool> OperationQueue::transition(Transaction &, const Operation &from, const Operation &to)
{
    Q_ASSERT(from.id == to.id && isUnfinished(to.state));
    Q_ASSERT(from.state == to.state || canTransition(from.state, to.state));
    return updateOne(m_connection,
                     u"UPDATE offline_operations SET state = ?, attempt_count = ?, "
                     "first_attempt_at = ?, wait_started_at = ?, wait_length = ?, lease_owner = ?, "
                     "lease_expires_at = ?, last_error_code = ?, last_error_detail = ?, discard_wanted = ? "
                     "WHERE seq = ? AND operation_id = ? AND account_id = ? AND state = ? "
                     "AND attempt_count = ? AND lease_owner IS ? AND discard_wanted = ?"_s,
                     to.state, to.attemptCount, to.firstAttemptAt, to.backoffStartedAt, to.backoffDuration,
                     nullIfEmpty(to.leaseOwner), to.leaseExpiresAt, to.lastErrorCode, to.lastErrorDetail,
                     to.cancelRequested, from.sequence, from.id, m_account, from.state, from.attemptCount,
                     nullIfEmpty(from.leaseOwner), from.cancelRequested);
}

Result<void> OperationQueue::lease(Transaction &, const QList<Operation> &operations, const QString &owner,
                                   AttemptTrigger trigger, Instant now)
{
    // OR FAIL saves the statement journal. Any failure rolls back the whole transaction. NOT INDEXED makes
    // SQLite look up the sequence numbers instead of scanning the account's operations.
    TRY_ASSIGN(const auto leased,
               executeUpdate(m_connection,
                             u"UPDATE OR FAIL offline_operations NOT INDEXED SET state = ?, "
                             "attempt_count = attempt_count + 1, attempt_trigger = ?, "
                             "first_attempt_at = ifnull(first_attempt_at, ?), wait_started_at = NULL, "
                             "wait_length = 0, lease_owner = ?, lease_expires_at = ? WHERE account_id = ? "
                             "AND state " SQL_IS_PENDING_OR_RETRY_WAITING
                             " AND seq IN (SELECT value FROM json_each(?))"_s,
                             OperationState::Sending, trigger, now, owner, now + leaseDuration, m_account,
                             sequenceNumbers(operations)));
    if (leased != operations.size()) // Cannot happen: the rows were read under the same write lock.
        return Error{ErrorKind::Internal, u"an operation changed while the write lock was held"_s};
    return {};
}

Result<void> OperationQueue::finish(Transaction &transaction, const QList<qint64> &sequences,
                                    const FinishedOperations::Completion &completion)
{
    if (sequences.isEmpty())
        return {};
    TRY(FinishedOperations(m_connection, m_schema, m_account).add(transaction, sequences, completion));
    TRY(storeLastSequence(m_connection, m_account));
    return execute(m_connection,
                   u"DELETE FROM offline_operations WHERE seq IN (SELECT value FROM json_each(?))"_s,
                   sequences);
}

Result<void> OperationQueue::finishAll(Transaction &transaction, const RecordId &id, OperationState state,
                                       const OperationId &successor, Instant now)
{
    TRY_ASSIGN(const auto sequences, sequencesOf(id, u"state IN (%1)"_s.arg(sourceStatesSql(state))));
    return finish(transaction, sequences, {state, now, successor});
}

Result<bool> OperationQueue::supersedeUnsent(Transaction &transaction, const Operation &operation,
                                             const OperationId &successor, Instant now)
{
    TRY_ASSIGN(const auto sequences,
               sequencesOf(operation.recordId,
                           u"seq = ? AND state " SQL_IS_PENDING " AND first_attempt_at IS NULL"_s,
                           operation.sequence));
    TRY(finish(transaction, sequences, {OperationState::Superseded, now, successor}));
    return !sequences.isEmpty();
}

Result<void> OperationQueue::discardUnsent(Transaction &transaction, const RecordId &id, Instant now)
{
    TRY_ASSIGN(const auto sequences,
               sequencesOf(id, u"state " SQL_IS_PENDING " AND first_attempt_at IS NULL"_s));
    return finish(transaction, sequences, {OperationState::Discarded, now});
}

Result<void> OperationQueue::setCancelRequested(Transaction &, const Operation &operation)
{
    return execute(m_connection,
                   u"UPDATE offline_operations SET discard_wanted = 1 "
                   "WHERE seq = ? AND operation_id = ? AND account_id = ?"_s,
                   operation.sequence, operation.id, m_account);
}

// --- Operations by state ---------------------------------------------------------------------------------

Result<QList<Operation>> OperationQueue::ready(Instant now, int limit) const
{
    TRY_ASSIGN(auto operations, select("WHERE account_id = ? AND state " SQL_IS_PENDING
                                       " AND is_head = 1 ORDER BY seq LIMIT ?"_L1,
                                       limit));
    if (operations.size() == limit)
        return operations;
    // A backoff also ends if the clock is set back to before its start. Each branch is a short scan of its
    // own index, so only the few results have to be sorted.
    TRY_ASSIGN(auto retries,
               select("NOT INDEXED WHERE account_id = @account AND seq IN ("
                      "SELECT * FROM (SELECT seq FROM offline_operations INDEXED BY operations_by_wait_end "
                      "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING
                      " AND wait_started_at + wait_length <= @now "
                      "ORDER BY wait_started_at + wait_length LIMIT @limit) UNION ALL "
                      "SELECT * FROM (SELECT seq FROM offline_operations INDEXED BY operations_by_wait_start "
                      "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING
                      " AND wait_started_at > @now LIMIT @limit)) "
                      "ORDER BY wait_started_at + wait_length, seq LIMIT @limit"_L1,
                      now, qint64(limit - operations.size())));
    operations += std::move(retries);
    return operations;
}

Result<QList<Operation>> OperationQueue::withExpiredLease(Instant now) const
{
    return select("WHERE account_id = ? AND state " SQL_IS_SENDING
                  " AND (lease_expires_at <= ? OR lease_expires_at > ?)"_L1,
                  now, now + leaseDuration);
}

Result<QList<Operation>> OperationQueue::leasedBy(const QString &owner) const
{
    return select("WHERE account_id = ? AND state " SQL_IS_SENDING " AND lease_owner = ?"_L1, owner);
}

Result<QList<QString>> OperationQueue::leaseOwnersExcept(const QString &owner) const
{
    return selectAll(m_connection,
                     u"SELECT DISTINCT lease_owner FROM offline_operations "
                     "WHERE account_id = ? AND state " SQL_IS_SENDING " AND lease_owner <> ?"_s,
                     readText, m_account, owner);
}

Result<QList<Operation>> OperationQueue::backingOff(Instant now, int limit) const
{
    return select("INDEXED BY operations_by_wait_end WHERE account_id = ? AND state " SQL_IS_RETRY_WAITING
                  " AND wait_started_at + wait_length > ? LIMIT ?"_L1,
                  now, limit);
}

Result<QList<Operation>> OperationQueue::held(int limit) const
{
    // Each response asks for these operations, and Qt takes long to describe their columns.
    TRY_ASSIGN(const auto any,
               selectFirst(m_connection, u"SELECT 1 FROM offline_operations "_s + heldOperationsSql,
                           readNumber, m_account, 1));
    return any ? select(heldOperationsSql, limit) : QList<Operation>();
}

Result<bool> OperationQueue::needsQuotaProbe() const
{
    TRY_ASSIGN(const auto oldest, held(1));
    if (oldest.isEmpty())
        return false;
    // Unlike IS NOT NULL, the range lets the index skip the held operations.
    TRY_ASSIGN(const auto probe,
               selectFirst(m_connection,
                           u"SELECT 1 FROM offline_operations INDEXED BY operations_by_wait_start "
                           "WHERE account_id = @account AND state " SQL_IS_RETRY_WAITING
                           " AND wait_started_at > -1e18 AND " SQL_HAS_QUOTA_ERROR " UNION ALL "
                           "SELECT 1 FROM offline_operations WHERE account_id = @account "
                           "AND state " SQL_IS_SENDING " AND " SQL_HAS_QUOTA_ERROR " LIMIT 1"_s,
                           readNumber, m_account));
    return !probe;
}

Result<QList<Operation>> OperationQueue::attemptedAndOutdated() const
{
    // The first branch repeats the condition of its partial index literally.
    return select(
        "NOT INDEXED WHERE account_id = @account AND first_attempt_at NOTNULL AND seq IN ("
        "SELECT seq FROM offline_operations INDEXED BY operations_unanswered WHERE account_id = @account "
        "AND (discard_wanted = 1 OR last_error_code IN ('NO_REPLY', 'UNEXPECTED_REPLY', 'ABORTED')) "
        "AND +discard_wanted = 1 UNION ALL "
        "SELECT (SELECT min(seq) FROM offline_operations INDEXED BY operations_of_record "
        "WHERE account_id = @account AND local_entity_id = later.local_entity_id) "
        "FROM offline_operations AS later WHERE account_id = @account "
        "AND state " SQL_IS_PENDING " AND is_head = 0)"_L1);
}

Result<QList<RecordId>> OperationQueue::rejectedRecords() const
{
    return selectAll(
        m_connection,
        u"SELECT local_entity_id FROM offline_operations WHERE account_id = ? AND state " SQL_IS_REJECTED
        " AND attempt_count > 0"_s,
        [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); }, m_account);
}

Result<QList<Operation>> OperationQueue::quarantined() const
{
    return select("WHERE account_id = ? AND state " SQL_IS_QUARANTINED " ORDER BY seq"_L1);
}

Result<QList<Operation>> OperationQueue::failedWith(QLatin1StringView errorCode) const
{
    return select("WHERE account_id = ? AND state " SQL_IS_FAILED " AND last_error_code = ?"_L1, errorCode);
}

Result<QList<Operation>> OperationQueue::deletionBlockers() const
{
    return select("WHERE account_id = ? AND state " SQL_IS_FAILED " AND (state " SQL_IS_REJECTED
                  " OR operation_type = ?) AND EXISTS (SELECT 1 FROM offline_operations later "
                  "WHERE later.account_id = offline_operations.account_id "
                  "AND later.local_entity_id = offline_operations.local_entity_id "
                  "AND later.is_head = 0 AND later.operation_type = ?)"_L1,
                  OperationType::Create, OperationType::Delete);
}

} // namespace daybook

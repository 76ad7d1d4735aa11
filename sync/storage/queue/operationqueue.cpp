#include "sync/storage/queue/operationqueue.h"

#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Stores Operation::mayExistOnServer at the start of base_json. The merge base, if any, follows it.
constexpr char mayExistMarker[] = R"({"mayExistOnServer":true})";
/// Stores Operation::yieldsToServer as the whole of base_json. A create has no merge base.
constexpr char yieldsMarker[] = R"({"yields":true})";

QString selectOperationsSql(QLatin1StringView condition)
{
    return u"SELECT %1 FROM offline_operations WHERE account_id = ? AND %2"_s.arg(operationColumns(),
                                                                                  condition);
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

std::optional<OperationId> nullIfEmpty(const OperationId &id)
{
    return id.isNull() ? std::nullopt : std::optional(id);
}

} // namespace

QString operationColumns()
{
    return u"seq, operation_id, operation_type, local_entity_id, payload_version, payload_json, "
           "payload_fingerprint, "
           "base_version, base_json, state, attempt_count, first_attempt_at, wait_started_at, wait_length, "
           "lease_owner, lease_expires_at, last_error_code, last_error_detail, superseded_by, created_at, "
           "completed_at, discard_wanted, collection"_s;
}

Result<Operation> readOperation(const Schema &schema, const Statement &row)
{
    Operation operation;
    operation.sequence = row.number(0);
    operation.id = row.id<OperationId>(1);
    operation.type = static_cast<OperationType>(row.number(2));
    operation.recordId = row.id<RecordId>(3);
    operation.payloadVersion = static_cast<int>(row.number(4));
    operation.payload = row.bytes(5);
    operation.fingerprint = row.bytes(6);
    operation.baseVersion = row.optionalNumber(7);
    operation.state = static_cast<OperationState>(row.number(9));
    operation.attemptCount = static_cast<int>(row.number(10));
    operation.firstAttemptAt = row.optionalInstant(11);
    operation.backoffStartedAt = row.optionalInstant(12);
    operation.backoffDuration = Milliseconds(row.number(13));
    operation.leaseOwner = row.text(14);
    operation.leaseExpiresAt = row.optionalInstant(15);
    operation.lastErrorCode = row.text(16);
    operation.lastErrorDetail = row.text(17);
    if (!row.isNull(18))
        operation.supersededBy = row.id<OperationId>(18);
    operation.createdAt = row.instant(19);
    operation.completedAt = row.optionalInstant(20);
    operation.cancelRequested = row.flag(21);

    const Collection *collection = schema.find(row.text(22));
    operation.collection = collection ? *collection : Collection{row.text(22)};
    if (!collection || !isKnownPayload(operation))
        return operation;
    operation.payload = completePayload(operation, std::move(operation.payload));
    operation.fields = decodePayload(operation);
    QByteArray base = row.isNull(8) ? QByteArray() : row.bytes(8);
    operation.yieldsToServer = base == yieldsMarker;
    operation.mayExistOnServer = operation.yieldsToServer || base.startsWith(mayExistMarker);
    if (operation.mayExistOnServer)
        base.remove(0, qsizetype(qstrlen(mayExistMarker)));
    if (operation.type != OperationType::Create && !base.isEmpty())
        operation.base = decodeBase(*collection, base);
    return operation;
}

auto OperationQueue::reader() const
{
    return [this](const Statement &row) { return readOperation(m_schema, row); };
}

Operation withState(Operation operation, OperationState state)
{
    operation.state = state;
    operation.leaseOwner.clear();
    operation.leaseExpiresAt.reset();
    operation.backoffStartedAt.reset();
    operation.backoffDuration = {};
    return operation;
}

QJsonArray sequenceNumbers(const QList<Operation> &operations)
{
    QJsonArray numbers;
    for (const Operation &operation : operations)
        numbers.append(operation.sequence);
    return numbers;
}

Result<std::optional<Operation>> OperationQueue::reload(const Operation &operation) const
{
    return selectFirst(m_connection, selectOperationsSql("seq = ? AND operation_id = ?"_L1), reader(),
                       m_account, operation.sequence, operation.id);
}

Result<QList<Operation>> OperationQueue::operationsOf(const RecordId &id) const
{
    const QString sql =
        selectOperationsSql(QLatin1StringView("local_entity_id = ? AND state " SQL_IS_UNFINISHED)) +
        " UNION ALL "_L1 +
        selectOperationsSql(
            QLatin1StringView("local_entity_id = ? AND state " SQL_IS_FINISHED " ORDER BY seq"));
    return selectAll(m_connection, sql, reader(), m_account, id, m_account, id);
}

Result<QList<Operation>> OperationQueue::unfinishedOperations(const RecordId &id) const
{
    return selectAll(m_connection,
                     selectOperationsSql(QLatin1StringView("local_entity_id = ? AND state " SQL_IS_UNFINISHED
                                                           " ORDER BY seq")),
                     reader(), m_account, id);
}

Result<QList<Operation>> OperationQueue::unfinishedOperationsOfAll(const QList<RecordId> &ids) const
{
    return selectByIds(
        m_connection,
        selectOperationsSql(QLatin1StringView("local_entity_id IN (@ids) AND state " SQL_IS_UNFINISHED
                                              " ORDER BY local_entity_id, seq")),
        reader(), m_account, ids);
}

Result<bool> OperationQueue::isLastFinishedDeletion(const RecordId &id) const
{
    TRY_ASSIGN(const auto type,
               selectFirst(m_connection,
                           u"SELECT operation_type FROM offline_operations WHERE account_id = ? "
                           "AND local_entity_id = ? AND state " SQL_IS_FINISHED
                           " ORDER BY seq DESC LIMIT 1"_s,
                           readNumber, m_account, id));
    return type == qint64(OperationType::Delete);
}

Result<std::optional<Operation>> OperationQueue::head(const RecordId &id) const
{
    return selectFirst(m_connection,
                       selectOperationsSql(QLatin1StringView(
                           "local_entity_id = ? AND state " SQL_IS_UNFINISHED " ORDER BY seq LIMIT 1")),
                       reader(), m_account, id);
}

Result<void> OperationQueue::append(Transaction &transaction, const Operation &operation,
                                    std::optional<bool> isHead)
{
    if (!isHead) {
        TRY_ASSIGN(const auto earlier, head(operation.recordId));
        isHead = !earlier;
    }
    std::optional<QByteArray> base;
    if (operation.base)
        base = encodeBase(*operation.base);
    if (operation.yieldsToServer)
        base = yieldsMarker;
    else if (operation.mayExistOnServer)
        base = mayExistMarker + base.value_or(QByteArray());
    return transaction.insert(
        {u"offline_operations"_s,
         u"operation_id, account_id, collection, local_entity_id, operation_type, payload_version, "
         "payload_json, payload_fingerprint, base_version, base_json, state, last_error_code, created_at, is_head"_s,
         u"?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?"_s},
        toColumns(operation.id, m_account, operation.collection.name, operation.recordId, operation.type,
                  operation.payloadVersion, storedPayload(operation), operation.fingerprint,
                  operation.baseVersion, base, operation.state, operation.lastErrorCode, operation.createdAt,
                  *isHead));
}

Result<void> OperationQueue::remove(Transaction &, const Operation &operation)
{
    return execute(m_connection, u"DELETE FROM offline_operations WHERE seq = ? AND account_id = ?"_s,
                   operation.sequence, m_account);
}

Result<bool> OperationQueue::transition(Transaction &, const Operation &from, const Operation &to)
{
    Q_ASSERT(from.id == to.id && (from.state == to.state || canTransition(from.state, to.state)));
    return updateOne(m_connection,
                     u"UPDATE offline_operations SET state = ?, attempt_count = ?, "
                     "first_attempt_at = ?, wait_started_at = ?, wait_length = ?, lease_owner = ?, "
                     "lease_expires_at = ?, last_error_code = ?, last_error_detail = ?, "
                     "superseded_by = ?, completed_at = ?, discard_wanted = ? "
                     "WHERE seq = ? AND operation_id = ? AND account_id = ? AND state = ? "
                     "AND attempt_count = ? AND lease_owner IS ? AND discard_wanted = ?"_s,
                     to.state, to.attemptCount, to.firstAttemptAt, to.backoffStartedAt, to.backoffDuration,
                     nullIfEmpty(to.leaseOwner), to.leaseExpiresAt, to.lastErrorCode, to.lastErrorDetail,
                     to.supersededBy, to.completedAt, to.cancelRequested, from.sequence, from.id, m_account,
                     from.state, from.attemptCount, nullIfEmpty(from.leaseOwner), from.cancelRequested);
}

Result<void> OperationQueue::lease(Transaction &, const QList<Operation> &operations, const QString &owner,
                                   Instant now)
{
    // OR FAIL saves the statement journal. Any failure rolls back the whole transaction.
    TRY_ASSIGN(const auto leased,
               executeUpdate(m_connection,
                             u"UPDATE OR FAIL offline_operations SET state = ?, "
                             "attempt_count = attempt_count + 1, "
                             "first_attempt_at = ifnull(first_attempt_at, ?), wait_started_at = NULL, "
                             "wait_length = 0, lease_owner = ?, lease_expires_at = ? WHERE account_id = ? "
                             "AND state IN (%1) AND seq IN (SELECT value FROM json_each(?))"_s.arg(
                                 sourceStatesSql(OperationState::Sending)),
                             OperationState::Sending, now, owner, now + leaseDuration, m_account,
                             sequenceNumbers(operations)));
    if (leased != operations.size()) // Cannot happen: the rows were read under the same write lock.
        return Error{ErrorKind::Internal, u"an operation changed while the write lock was held"_s};
    return {};
}

Result<void> OperationQueue::markDone(Transaction &, const QList<Acknowledgment> &acknowledgments,
                                      Instant now)
{
    QJsonArray sequences;
    for (const Acknowledgment &acknowledgment : acknowledgments)
        sequences.append(acknowledgment.lease.operation.sequence);
    // NOT INDEXED makes SQLite look up the sequence numbers instead of scanning all leased operations.
    return execute(m_connection,
                   QStringLiteral("UPDATE OR FAIL offline_operations NOT INDEXED "
                                  "SET state = ?, lease_owner = NULL, "
                                  "lease_expires_at = NULL, last_error_code = '', last_error_detail = '', "
                                  "completed_at = ? WHERE account_id = ? AND state " SQL_IS_SENDING
                                  " AND seq IN (SELECT value FROM json_each(?))"),
                   OperationState::Done, now, m_account, sequences);
}

Result<void> OperationQueue::finishAll(Transaction &, const RecordId &id, OperationState state,
                                       const OperationId &successor, Instant now)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE offline_operations SET state = ?, superseded_by = ?, "
                                  "completed_at = ?, wait_started_at = NULL, wait_length = 0 "
                                  "WHERE account_id = ? AND local_entity_id = ? AND state " SQL_IS_UNFINISHED
                                  " AND state IN (%1)")
                       .arg(sourceStatesSql(state)),
                   state, nullIfEmpty(successor), now, m_account, id);
}

Result<bool> OperationQueue::supersedeUnsent(Transaction &, const Operation &operation,
                                             const OperationId &successor, Instant now)
{
    return updateOne(m_connection,
                     u"UPDATE offline_operations SET state = ?, superseded_by = ?, completed_at = ? "
                     "WHERE seq = ? AND operation_id = ? AND account_id = ? AND state = ? "
                     "AND first_attempt_at IS NULL"_s,
                     OperationState::Superseded, nullIfEmpty(successor), now, operation.sequence,
                     operation.id, m_account, OperationState::Pending);
}

Result<void> OperationQueue::discardUnsent(Transaction &, const RecordId &id, Instant now)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE offline_operations SET state = ?, completed_at = ? "
                                  "WHERE account_id = ? AND local_entity_id = ? AND state " SQL_IS_UNFINISHED
                                  " AND state = ? "
                                  "AND first_attempt_at IS NULL"),
                   OperationState::Discarded, now, m_account, id, OperationState::Pending);
}

Result<void> OperationQueue::setCancelRequested(Transaction &, const Operation &operation)
{
    return execute(m_connection,
                   u"UPDATE offline_operations SET discard_wanted = 1 "
                   "WHERE seq = ? AND operation_id = ? AND account_id = ?"_s,
                   operation.sequence, operation.id, m_account);
}

Result<void> OperationQueue::promoteHead(Transaction &, const RecordId &id)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE offline_operations SET is_head = 1 WHERE is_head = 0 AND seq = "
                                  "(SELECT min(seq) FROM offline_operations "
                                  "WHERE account_id = ? AND local_entity_id = ? AND state " SQL_IS_UNFINISHED
                                  ")"),
                   m_account, id);
}

Result<void> OperationQueue::setBaseVersion(Transaction &, const RecordId &id, qint64 version)
{
    return execute(m_connection,
                   QStringLiteral("UPDATE offline_operations SET base_version = ? WHERE seq = "
                                  "(SELECT min(seq) FROM offline_operations "
                                  "WHERE account_id = ? AND local_entity_id = ? AND state " SQL_IS_UNFINISHED
                                  ") AND base_version IS NULL AND operation_type <> ?"),
                   version, m_account, id, OperationType::Create);
}

Result<QList<Operation>> OperationQueue::ready(Instant now, int limit) const
{
    // Each branch is a short scan of its own index, so only the few results have to be sorted.
    const QString sql =
        QStringLiteral(
            "SELECT %1 FROM offline_operations WHERE seq IN ("
            "SELECT * FROM (SELECT seq FROM offline_operations "
            "WHERE account_id = ? AND state " SQL_IS_PENDING " AND is_head = 1 ORDER BY seq LIMIT ?) "
            "UNION ALL SELECT * FROM (SELECT seq FROM offline_operations "
            "WHERE account_id = ? AND state " SQL_IS_RETRY_WAITING " AND wait_started_at + wait_length <= ? "
            "ORDER BY wait_started_at + wait_length LIMIT ?) "
            "UNION ALL SELECT * FROM (SELECT seq FROM offline_operations "
            "WHERE account_id = ? AND state " SQL_IS_RETRY_WAITING " AND wait_started_at > ? LIMIT ?)) "
            "ORDER BY state, wait_started_at + wait_length, seq LIMIT ?")
            .arg(operationColumns());
    return selectAll(m_connection, sql, reader(), m_account, limit, m_account, now, limit, m_account, now,
                     limit, limit);
}

Result<QList<Operation>> OperationQueue::withExpiredLease(Instant now) const
{
    return selectAll(m_connection,
                     selectOperationsSql(QLatin1StringView(
                         "state " SQL_IS_SENDING " AND (lease_expires_at <= ? OR lease_expires_at > ?)")),
                     reader(), m_account, now, now + leaseDuration);
}

Result<QList<Operation>> OperationQueue::leasedBy(const QString &owner) const
{
    return selectAll(m_connection,
                     selectOperationsSql(QLatin1StringView("state " SQL_IS_SENDING " AND lease_owner = ?")),
                     reader(), m_account, owner);
}

Result<QList<QString>> OperationQueue::leaseOwnersExcept(const QString &owner) const
{
    const auto readOwner = [](const Statement &row) -> Result<QString> { return row.text(0); };
    return selectAll(m_connection,
                     QStringLiteral("SELECT DISTINCT lease_owner FROM offline_operations "
                                    "WHERE account_id = ? AND state " SQL_IS_SENDING " AND lease_owner <> ?"),
                     readOwner, m_account, owner);
}

Result<QList<Operation>> OperationQueue::backingOff(Instant now, int limit) const
{
    return selectAll(m_connection,
                     selectOperationsSql(QLatin1StringView("state " SQL_IS_RETRY_WAITING
                                                           " AND wait_started_at + wait_length > ? LIMIT ?")),
                     reader(), m_account, now, limit);
}

Result<QList<Operation>> OperationQueue::held(int limit) const
{
    return selectAll(m_connection,
                     selectOperationsSql(QLatin1StringView(
                         "state " SQL_IS_RETRY_WAITING " AND wait_started_at IS NULL ORDER BY seq LIMIT ?")),
                     reader(), m_account, limit);
}

Result<bool> OperationQueue::needsQuotaProbe() const
{
    TRY_ASSIGN(const auto oldest, held(1));
    if (oldest.isEmpty())
        return false;
    // Unlike IS NOT NULL, the range lets the index skip the held operations.
    TRY_ASSIGN(const auto probe,
               selectFirst(m_connection,
                           QStringLiteral("SELECT 1 FROM offline_operations WHERE account_id = @account "
                                          "AND state " SQL_IS_RETRY_WAITING " AND wait_started_at > -1e18 "
                                          "AND " SQL_HAS_QUOTA_ERROR " UNION ALL "
                                          "SELECT 1 FROM offline_operations WHERE account_id = @account "
                                          "AND state " SQL_IS_SENDING " AND " SQL_HAS_QUOTA_ERROR " LIMIT 1"),
                           readNumber, m_account));
    return !probe;
}

Result<QList<Operation>> OperationQueue::quarantined() const
{
    return selectAll(
        m_connection,
        selectOperationsSql(QLatin1StringView("state " SQL_IS_FAILED " AND state " SQL_IS_QUARANTINED)),
        reader(), m_account);
}

Result<QList<Operation>> OperationQueue::postponedMerges() const
{
    return selectAll(
        m_connection,
        selectOperationsSql(QLatin1StringView("state " SQL_IS_FAILED " AND last_error_code = ?")), reader(),
        m_account, QString(clientcode::outdated));
}

Result<QList<Operation>> OperationQueue::deletionBlockers() const
{
    const QLatin1StringView condition(
        "state " SQL_IS_FAILED " AND (state " SQL_IS_REJECTED " OR operation_type = ?) AND EXISTS ("
        "SELECT 1 FROM offline_operations later WHERE later.account_id = offline_operations.account_id "
        "AND later.local_entity_id = offline_operations.local_entity_id AND later.state " SQL_IS_UNFINISHED
        " AND later.is_head = 0 AND later.operation_type = ?)");
    return selectAll(m_connection, selectOperationsSql(condition), reader(), m_account, OperationType::Create,
                     OperationType::Delete);
}

} // namespace daybook

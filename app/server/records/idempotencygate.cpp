#include "app/server/records/idempotencygate.h"

#include "app/server/common/response.h"
#include "app/server/storage/storedids.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/testhooks/failpoint.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Withdrawals may exceed the quota by this much, because a client may need one before it can delete a
/// record.
constexpr qint64 withdrawalReserveBytes = 100'000'000;

Problem quotaExceededProblem()
{
    return {
        ProblemCode::QuotaExceeded,
        u"This account has used up its storage on the server. Delete entries, or ask the server administrator for more storage."_s};
}

/// Returns the headers that a replay must repeat, one per line.
QByteArray serializeHeaders(const ServerResponse &response)
{
    QByteArray lines;
    if (!response.contentType.isEmpty())
        lines += "Content-Type: " + response.contentType + '\n';
    for (const auto &[name, value] : response.headers) {
        if (name == "Location" || name == "ETag")
            lines += name + ": " + value + '\n';
    }
    return lines;
}

ServerResponse deserializeResponse(int status, const QByteArray &headers, const QByteArray &body)
{
    ServerResponse response{status, {}, {}, body};
    for (const QByteArray &line : headers.split('\n')) {
        const qsizetype colon = line.indexOf(": ");
        if (colon < 0)
            continue;
        const QByteArray name = line.left(colon);
        const QByteArray value = line.mid(colon + 2);
        if (name == "Content-Type")
            response.contentType = value;
        else
            response.headers.emplaceBack(name, value);
    }
    return response;
}

ServerResponse withReplayHeaders(ServerResponse response, bool replayed)
{
    response.headers.emplaceBack(header::idempotentReplayed, replayed ? "true" : "false");
    return response;
}

ServerResponse withReplayHeaders(ServerResponse response, bool replayed, Instant expiresAt)
{
    response.headers.emplaceBack(header::idempotencyExpires, httpDate(expiresAt));
    return withReplayHeaders(std::move(response), replayed);
}

/// Returns an operation with an empty fingerprint, which matches no request.
RecordOperation placeholderOperation(const QByteArray &operationId)
{
    RecordOperation operation;
    operation.id = operationId;
    return operation;
}

} // namespace

IdempotencyGate::IdempotencyGate(Transaction &transaction, const Schema &schema, qint64 actorId, Instant now,
                                 Retention retention, qint64 quotaBytes, OperationCheck check)
    : m_transaction(transaction),
      m_records(transaction, schema, actorId),
      m_actorId(actorId),
      m_now(now),
      m_retention(retention),
      m_quotaBytes(quotaBytes),
      m_check(check)
{
}

IdempotencyGate::~IdempotencyGate()
{
    writeCompletedRows();
    for (const QByteArray &key : std::as_const(m_unusedClaims))
        releaseClaim(unpackKey(key));
}

void IdempotencyGate::beginBatch(const QList<const RecordOperation *> &operations)
{
    QSet<QByteArray> operationIds;
    QSet<RecordId> recordIds;
    for (const RecordOperation *operation : operations) {
        operationIds += operation->id;
        recordIds += operation->request.id;
    }
    m_isBatch = operationIds.size() == operations.size() && recordIds.size() == operations.size();
    if (m_isBatch)
        m_unusedClaims = claimAll(operations);
    if (!m_unusedClaims.isEmpty()) // A replay needs no lock.
        m_records.prefetch(recordIds.values());
}

OperationResult IdempotencyGate::execute(const RecordOperation &operation,
                                         const std::optional<Problem> &blocker)
{
    while (!claim(operation)) {
        if (const std::optional<IdempotencyRecord> record = find(operation.id))
            return {replay(operation, *record)};
        if (m_transaction.hasFailed())
            return {};
        // The record was purged between claim() and find(), so claim it again.
    }
    failpoint(Failpoint::ServerClaimed);
    // If-Match is validated only now, because a retry must be replayed even if its If-Match is invalid.
    const auto *problem = operation.expectedVersion ? nullptr : &operation.expectedVersion.error();
    if (problem == nullptr && blocker)
        problem = &*blocker;
    if (problem != nullptr) {
        releaseClaim(operation.id);
        return {problemResponse(*problem)};
    }
    m_records.lock();
    if (const auto invalid = m_check ? m_check(operation, m_records) : std::nullopt) {
        releaseClaim(operation.id);
        return {problemResponse(*invalid)};
    }
    const bool isFull = isOverQuota();
    Decoded<OperationResult> outcome = isFull && operation.request.type != OperationType::Delete
                                           ? quotaExceededProblem()
                                           : executeOperation(m_records, operation, m_now);
    if (!outcome) {
        releaseClaim(operation.id);
        return {problemResponse(outcome.error())};
    }
    OperationResult result = *std::move(outcome);
    if (isFull && result.response.status >= 400) {
        releaseClaim(operation.id);
        return {withReplayHeaders(std::move(result.response), false, m_now)};
    }
    complete(operation, result);
    failpoint(Failpoint::ServerBeforeCommit);
    result.response = withReplayHeaders(std::move(result.response), false, m_now + m_retention.response);
    return result;
}

// A running operation holds its claim. If the claim succeeds, the operation is neither complete nor running.
ServerResponse IdempotencyGate::receipt(const QByteArray &operationId)
{
    std::optional<IdempotencyRecord> record = find(operationId);
    if (!record && claim(placeholderOperation(operationId)))
        releaseClaim(operationId);
    else if (!record)
        record = find(operationId);
    if (!record || record->fingerprint.isEmpty()) // empty if withdrawn
        return problemResponse(
            {ProblemCode::OperationUnknown, u"This account has not executed an operation with this key."_s});
    return jsonResponse(200,
                        encodeReceipt({record->response.status, record->type, record->recordId,
                                       record->version, record->completedAt, record->responseExpiresAt}));
}

ServerResponse IdempotencyGate::withdraw(const QByteArray &operationId)
{
    const RecordOperation operation = placeholderOperation(operationId);
    if (claim(operation)) {
        m_records.lock(); // Detects a concurrent account removal.
        if (isOverQuota(withdrawalReserveBytes)) {
            releaseClaim(operationId);
            return problemResponse(quotaExceededProblem());
        }
        complete(operation, rejectOperation(operation.collection, operation.request.type, std::nullopt));
    }
    return receipt(operationId);
}

/// Returns false if \p operation has an idempotency record.
bool IdempotencyGate::claim(const RecordOperation &operation)
{
    return (m_unusedClaims.remove(packKey(operation.id)) || !claimAll({&operation}).isEmpty()) &&
           !m_transaction.hasFailed();
}

/// Returns the packed IDs of the \p operations that had no idempotency record. A single writer cannot race,
/// so it writes a record only once, in complete().
QSet<QByteArray> IdempotencyGate::claimAll(const QList<const RecordOperation *> &operations)
{
    QSet<QByteArray> claimed;
    std::vector<SqlValue> values;
    if (m_transaction.hasConcurrentWriters()) {
        for (const RecordOperation *operation : operations)
            appendClaim(values, *operation);
        m_transaction.claim(
            {.prefix = "INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint,"
                       " record_id, created_at, response_expires_at, tombstone_expires_at) VALUES ",
             .row = "(?, ?, ?, ?, ?, ?, ?, ?)",
             .suffix = " ON CONFLICT DO NOTHING RETURNING operation_id"},
            values, [&claimed](const Rows &row) { claimed += row.bytes(0); });
        return claimed;
    }
    for (const RecordOperation *operation : operations) {
        values.insert(values.end(), {m_actorId, packKey(operation->id)});
        claimed += values.back().bytes;
    }
    m_transaction.executeForRows(
        {.row = "SELECT operation_id FROM idempotency_records WHERE actor_id = ? AND operation_id = ?",
         .separator = " UNION ALL "},
        values, [&claimed](const Rows &row) { claimed -= row.bytes(0); });
    return claimed;
}

/// Appends the columns of an idempotency record that are known before \p operation is executed.
void IdempotencyGate::appendClaim(std::vector<SqlValue> &values, const RecordOperation &operation) const
{
    values.insert(values.end(),
                  {m_actorId, packKey(operation.id), int(operation.request.type), operation.fingerprint,
                   packRecordId(operation.request.id), toEpochMilliseconds(m_now),
                   toEpochMilliseconds(m_now + m_retention.response),
                   toEpochMilliseconds(m_now + m_retention.tombstone)});
}

std::optional<IdempotencyGate::IdempotencyRecord> IdempotencyGate::find(const QByteArray &operationId)
{
    Rows rows = m_transaction.execute(
        "SELECT operation_type, fingerprint, record_id, response_status, response_headers,"
        " response_body, record_version, created_at, response_expires_at FROM idempotency_records"
        " WHERE actor_id = ? AND operation_id = ?",
        {m_actorId, packKey(operationId)});
    if (!rows.next())
        return std::nullopt;
    return IdempotencyRecord{
        .type = static_cast<OperationType>(rows.integer(0)),
        .fingerprint = rows.bytes(1),
        .recordId = rows.required(unpackRecordId(rows.bytes(2))),
        .response = deserializeResponse(static_cast<int>(rows.integer(3)), rows.bytes(4), rows.bytes(5)),
        .hasResponse = !rows.isNull(4),
        .version = rows.integer(6),
        .completedAt = fromEpochMilliseconds(rows.integer(7)),
        .responseExpiresAt = fromEpochMilliseconds(rows.integer(8))};
}

void IdempotencyGate::releaseClaim(const QByteArray &operationId)
{
    m_transaction.execute("DELETE FROM idempotency_records WHERE actor_id = ? AND operation_id = ?",
                          {m_actorId, packKey(operationId)});
}

void IdempotencyGate::complete(const RecordOperation &operation, const OperationResult &result)
{
    m_records.addStoredBytes(operationOverheadBytes + result.response.body.size());
    appendClaim(m_completedRows, operation);
    m_completedRows.insert(m_completedRows.end(), {result.response.status, serializeHeaders(result.response),
                                                   result.response.body, result.version});
    if (!m_isBatch)
        writeCompletedRows();
}

void IdempotencyGate::writeCompletedRows()
{
    m_transaction.executeForRows(
        {.prefix = "INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint,"
                   " record_id, created_at, response_expires_at, tombstone_expires_at, response_status,"
                   " response_headers, response_body, record_version) VALUES ",
         .row = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
         .suffix = " ON CONFLICT (actor_id, operation_id) DO UPDATE"
                   " SET response_status = excluded.response_status,"
                   " response_headers = excluded.response_headers, response_body = excluded.response_body,"
                   " record_version = excluded.record_version"},
        std::exchange(m_completedRows, {}));
}

ServerResponse IdempotencyGate::replay(const RecordOperation &operation, const IdempotencyRecord &record)
{
    if (operation.fingerprint != record.fingerprint &&
        !operation.equivalentFingerprints.contains(record.fingerprint)) {
        Problem problem = keyReusedProblem();
        problem.differingFields = differingFields(operation, record);
        return problemResponse(problem);
    }
    if (!record.hasResponse || m_now >= record.responseExpiresAt)
        return withReplayHeaders(replayExpired(operation, record), true);
    return withReplayHeaders(record.response, true, record.responseExpiresAt);
}

/// Returns the names of the fields in which \p operation differs from the original request. The list is empty
/// if the stored response no longer shows the original content.
QStringList IdempotencyGate::differingFields(const RecordOperation &operation,
                                             const IdempotencyRecord &record)
{
    const Collection &collection = operation.collection;
    const std::optional<RecordResource> stored = decodeRecord(collection, record.response.body);
    if (!stored || operation.fingerprintWith(stored->fields) != record.fingerprint)
        return {};
    return daybook::differingFields(operation.request.fields, stored->fields);
}

/// Builds the response to a retry after the stored response has expired, without executing it again. A
/// success is confirmed if the record is unchanged since. A rejection is rebuilt from the record's current
/// state.
ServerResponse IdempotencyGate::replayExpired(const RecordOperation &operation,
                                              const IdempotencyRecord &record)
{
    const std::optional<StoredRecord> current = m_records.find(record.recordId);
    if (record.response.status >= 400)
        return rejectOperation(operation.collection, operation.request.type, current).response;
    if (current && current->resource.version == record.version)
        return confirmOperation(*current).response;
    return problemResponse(
        {ProblemCode::OperationResultExpired, u"The operation succeeded, but its response has expired."_s});
}

} // namespace daybook::server

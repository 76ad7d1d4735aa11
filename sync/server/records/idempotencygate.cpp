#include "sync/server/records/idempotencygate.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/fingerprint.h"
#include "sync/server/common/response.h"
#include "sync/testhooks/failpoint.h"

namespace daybook::server {
namespace {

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
EntryOperation placeholderOperation(const QByteArray &operationId)
{
    EntryOperation operation;
    operation.id = operationId;
    operation.fingerprint = "";
    return operation;
}

Problem keyReusedProblem()
{
    return {ProblemCode::IdempotencyKeyReused,
            QStringLiteral("This Idempotency-Key was already used for a different request.")};
}

} // namespace

IdempotencyGate::IdempotencyGate(Transaction &transaction, qint64 actorId, Instant now, Retention retention)
    : m_transaction(transaction),
      m_actorId(actorId),
      m_now(now),
      m_retention(retention)
{
}

ServerResponse IdempotencyGate::execute(const EntryOperation &operation,
                                        const std::optional<Problem> &blocker)
{
    while (!claim(operation)) {
        if (const std::optional<IdempotencyRecord> record = find(operation.id))
            return replay(operation, *record);
        if (m_transaction.hasFailed())
            return {};
        // The record was purged between claim() and find(), so claim it again.
    }
    failpoint(Failpoint::ServerClaimed);
    // If-Match is validated only now, because a retry must be replayed even if its If-Match is invalid.
    const auto *problem = std::get_if<Problem>(&operation.expectedVersion);
    if (problem == nullptr && blocker)
        problem = &*blocker;
    if (problem != nullptr) {
        removeRecord(operation.id);
        return problemResponse(*problem);
    }
    EntryRepository entries(m_transaction, m_actorId);
    entries.lock();
    const std::optional<OperationResult> result = executeOperation(entries, operation, m_now);
    if (!result) {
        removeRecord(operation.id); // Leave the key valid for its original request.
        return problemResponse(keyReusedProblem());
    }
    complete(operation, *result);
    failpoint(Failpoint::ServerBeforeCommit);
    return withReplayHeaders(result->response, false, m_now + m_retention.response);
}

// A running operation holds its claim. If the claim succeeds, the operation is neither complete nor running.
ServerResponse IdempotencyGate::receipt(const QByteArray &operationId)
{
    std::optional<IdempotencyRecord> record = find(operationId);
    if (!record && claim(placeholderOperation(operationId)))
        removeRecord(operationId);
    else if (!record)
        record = find(operationId);
    if (!record || record->fingerprint.isEmpty()) // empty if withdrawn
        return problemResponse({ProblemCode::OperationUnknown,
                                QStringLiteral("This account has not executed an operation with this key.")});
    return jsonResponse(200,
                        encodeReceipt({record->response.status, record->type, record->entryId,
                                       record->version, record->completedAt, record->responseExpiresAt}));
}

ServerResponse IdempotencyGate::withdraw(const QByteArray &operationId)
{
    const EntryOperation operation = placeholderOperation(operationId);
    if (claim(operation)) {
        EntryRepository(m_transaction, m_actorId).lock(); // Detects a concurrent account removal.
        complete(operation, rejectOperation(operation.type, std::nullopt));
    }
    return receipt(operationId);
}

bool IdempotencyGate::claim(const EntryOperation &operation)
{
    return m_transaction.claim(
        "INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint,"
        " fingerprint_version, status, client_entry_id, created_at, response_expires_at,"
        " tombstone_expires_at) VALUES (?, ?, ?, ?, ?, 'processing', ?, ?, ?, ?)"
        " ON CONFLICT DO NOTHING",
        {m_actorId, QString::fromLatin1(operation.id), int(operation.type), operation.fingerprint,
         fingerprintVersion, operation.entryId.toString(), toEpochMilliseconds(m_now),
         toEpochMilliseconds(m_now + m_retention.response),
         toEpochMilliseconds(m_now + m_retention.tombstone)});
}

std::optional<IdempotencyGate::IdempotencyRecord> IdempotencyGate::find(const QByteArray &operationId)
{
    Rows rows = m_transaction.execute(
        "SELECT operation_type, fingerprint, client_entry_id, response_status, response_headers,"
        " response_body, resource_version, completed_at, response_expires_at FROM idempotency_records"
        " WHERE actor_id = ? AND operation_id = ?",
        {m_actorId, QString::fromLatin1(operationId)});
    if (!rows.next())
        return std::nullopt;
    const bool isWithdrawn = rows.bytes(1).isEmpty();
    return IdempotencyRecord{
        .type = static_cast<OperationType>(rows.integer(0)),
        .fingerprint = rows.bytes(1),
        .entryId = isWithdrawn ? ClientEntryId() : rows.required(ClientEntryId::fromString(rows.text(2))),
        .response = deserializeResponse(static_cast<int>(rows.integer(3)), rows.bytes(4), rows.bytes(5)),
        .hasResponse = !rows.isNull(4),
        .version = rows.integer(6),
        .completedAt = fromEpochMilliseconds(rows.integer(7)),
        .responseExpiresAt = fromEpochMilliseconds(rows.integer(8))};
}

void IdempotencyGate::removeRecord(const QByteArray &operationId)
{
    m_transaction.execute("DELETE FROM idempotency_records WHERE actor_id = ? AND operation_id = ?",
                          {m_actorId, QString::fromLatin1(operationId)});
}

void IdempotencyGate::complete(const EntryOperation &operation, const OperationResult &result)
{
    m_transaction.execute(
        "UPDATE idempotency_records SET status = 'completed', response_status = ?, response_headers = ?,"
        " response_body = ?, resource_id = ?, resource_version = ?, completed_at = ?"
        " WHERE actor_id = ? AND operation_id = ?",
        {result.response.status, serializeHeaders(result.response), result.response.body, result.entryId,
         result.version, toEpochMilliseconds(m_now), m_actorId, QString::fromLatin1(operation.id)});
}

ServerResponse IdempotencyGate::replay(const EntryOperation &operation, const IdempotencyRecord &record)
{
    if (operation.fingerprint != record.fingerprint) {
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
QStringList IdempotencyGate::differingFields(const EntryOperation &operation, const IdempotencyRecord &record)
{
    const std::optional<EntryResource> stored = decodeEntry(record.response.body);
    if (!stored || operation.type != record.type || operation.entryId != record.entryId ||
        fingerprint(record.type, record.entryId, &stored->fields) != record.fingerprint)
        return {};
    const EntryFields &requested = operation.fields;
    QStringList names;
    if (requested.value != stored->fields.value)
        names.append(QStringLiteral("value"));
    if (requested.recordedAt.instant != stored->fields.recordedAt.instant)
        names.append(QStringLiteral("recordedAt"));
    if (requested.category != stored->fields.category)
        names.append(QStringLiteral("category"));
    if (requested.note != stored->fields.note)
        names.append(QStringLiteral("note"));
    return names;
}

/// Builds the response to a retry after the stored response has expired, without executing it again. A
/// success is confirmed if the entry is unchanged since. A rejection is rebuilt from the entry's current
/// state.
ServerResponse IdempotencyGate::replayExpired(const EntryOperation &operation,
                                              const IdempotencyRecord &record)
{
    const std::optional<StoredEntry> entry =
        EntryRepository(m_transaction, m_actorId).find(operation.entryId);
    if (record.response.status >= 400)
        return rejectOperation(operation.type, entry).response;
    if (entry && entry->resource.version == record.version)
        return confirmOperation(*entry).response;
    return problemResponse({ProblemCode::OperationResultExpired,
                            QStringLiteral("The operation succeeded, but its response has expired.")});
}

} // namespace daybook::server

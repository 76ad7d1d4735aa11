#include "sync/storage/queue/payload.h"

#include "sync/internal/protocol/fingerprint.h"

namespace daybook {

namespace {

constexpr QByteArrayView idMemberStart(R"(,"id":")");

std::optional<Fields> requestFields(const Collection &collection, OperationType type, const QByteArray &body)
{
    const Decoded<RecordRequest> request = decodeRecordRequest(collection, type, body);
    return request ? std::optional(request->fields) : std::nullopt;
}

/// Returns the text that follows the schema version in the body of a create.
QByteArray idMemberText(const Operation &operation)
{
    return idMemberStart.toByteArray() + operation.recordId.uuid().toByteArray(QUuid::WithoutBraces) + '"';
}

} // namespace

Operation makeOperation(const Collection &collection, OperationType type, const RecordId &recordId,
                        const std::optional<Fields> &fields, const std::optional<qint64> &baseVersion,
                        const std::optional<Fields> &base, Random &random, Instant now)
{
    const RecordRequest request{type, recordId, fields.value_or(Fields())};
    Operation operation;
    operation.id = OperationId::timeOrdered(random, now); // The server has an index of these ids.
    operation.type = type;
    operation.collection = collection;
    operation.recordId = recordId;
    operation.payloadVersion = recordSchemaVersion;
    operation.payload = encodeRecordRequest(request);
    operation.fields = type == OperationType::Delete ? std::nullopt : fields;
    operation.fingerprint = fingerprint(collection, request);
    operation.baseVersion = baseVersion;
    operation.base = base;
    operation.createdAt = now;
    return operation;
}

Operation makeOperation(const Record &record, Random &random, Instant now)
{
    const std::optional<ServerState> &server = record.server;
    const OperationType type = record.deleted ? OperationType::Delete
                               : server       ? OperationType::Update
                                              : OperationType::Create;
    return makeOperation(record.collection, type, record.id, record.fields,
                         server ? std::optional(server->version) : std::nullopt,
                         server ? std::optional(server->fields) : std::nullopt, random, now);
}

bool isKnownPayload(const Operation &operation) { return operation.payloadVersion == recordSchemaVersion; }

bool isReadable(const Operation &operation)
{
    return isKnownPayload(operation) && (operation.type == OperationType::Create || operation.base) &&
           (operation.type == OperationType::Delete || operation.fields);
}

QByteArray expectedFingerprint(const Operation &operation)
{
    return fingerprint(operation.collection,
                       {operation.type, operation.recordId, operation.fields.value_or(Fields())});
}

std::optional<Fields> decodePayload(const Operation &operation)
{
    if (operation.type == OperationType::Delete || !isKnownPayload(operation))
        return {};
    return requestFields(operation.collection, operation.type, operation.payload);
}

QByteArray storedPayload(const Operation &operation)
{
    if (operation.type != OperationType::Create)
        return operation.payload;
    const QByteArray shortened = QByteArray(operation.payload).replace(idMemberText(operation), "");
    // The body is kept whole if its content also contains the id member.
    return completePayload(operation, shortened) == operation.payload ? shortened : operation.payload;
}

QByteArray completePayload(const Operation &operation, QByteArray stored)
{
    const qsizetype versionEnd = stored.indexOf(',');
    if (operation.type == OperationType::Create && isKnownPayload(operation) && versionEnd > 0 &&
        !QByteArrayView(stored).sliced(versionEnd).startsWith(idMemberStart))
        stored.insert(versionEnd, idMemberText(operation));
    return stored;
}

/// A merge base has the form of the body of an update.
QByteArray encodeBase(const Fields &base) { return encodeRecordRequest({OperationType::Update, {}, base}); }

std::optional<Fields> decodeBase(const Collection &collection, const QByteArray &json)
{
    return requestFields(collection, OperationType::Update, json);
}

} // namespace daybook

#include "app/server/records/recordcommands.h"

#include "app/server/common/response.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/testhooks/failpoint.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

OperationResult acceptedResult(int status, const StoredRecord &record)
{
    ServerResponse response = jsonResponse(status, encodeRecord(record.resource));
    if (status == 201)
        response.headers.emplaceBack("Location", path::record(record.collection, record.resource.id));
    response.headers.emplaceBack("ETag", entityTag(record.resource.version));
    return {response, record.resource.version};
}

OperationResult deletedResult(const StoredRecord &tombstone)
{
    return {{204, {}, {{"ETag", entityTag(tombstone.resource.version)}}, {}}, tombstone.resource.version};
}

OperationResult rejectedResult(ProblemCode code, const QString &detail, const StoredRecord &record)
{
    const RecordResource &resource = record.resource;
    Problem problem{code, detail};
    problem.current = {resource.id,     resource.version,   record.deleted,
                       resource.fields, resource.createdAt, resource.updatedAt};
    return {problemResponse(problem), resource.version};
}

void writeRecord(RecordRepository &records, StoredRecord &record)
{
    records.write(record);
    failpoint(Failpoint::ServerRecordWritten);
}

Decoded<OperationResult> createRecord(RecordRepository &records, const RecordOperation &operation,
                                      Instant now)
{
    const Collection &collection = operation.collection;
    if (!records.addCollection(collection))
        return Problem{
            ProblemCode::TooManyCollections,
            u"An account can have at most %1 collections. Use one of its existing collections."_s.arg(
                maximumCollections)};
    StoredRecord record{.collection = collection,
                        .resource = {.id = operation.request.id,
                                     .version = 1,
                                     .fields = operation.request.fields,
                                     .createdAt = now,
                                     .updatedAt = now},
                        .lastOperationId = operation.id};
    writeRecord(records, record);
    OperationResult result = acceptedResult(201, record);
    result.changeNumber = record.changeNumber;
    return result;
}

/// Applies an update or a deletion whose preconditions hold. An update of a tombstone restores the record.
OperationResult changeRecord(RecordRepository &records, StoredRecord record, const RecordOperation &operation,
                             Instant now)
{
    record.deleted = operation.request.type == OperationType::Delete;
    record.resource.fields = operation.request.fields; // empty in a deletion, so tombstones keep no user data
    record.resource.version += 1;
    record.resource.updatedAt = now;
    record.lastOperationId = operation.id;
    writeRecord(records, record);
    OperationResult result = confirmOperation(record);
    if (!record.deleted)
        result.changeNumber = record.changeNumber;
    return result;
}

} // namespace

Decoded<OperationResult> executeOperation(RecordRepository &records, const RecordOperation &operation,
                                          Instant now)
{
    const Collection &collection = operation.collection;
    const OperationType type = operation.request.type;
    const std::optional<StoredRecord> existing = records.find(operation.request.id);
    if (type == OperationType::Create && !existing)
        return createRecord(records, operation, now);
    if (!existing || existing->collection.name != collection.name) {
        if (type != OperationType::Create)
            return rejectOperation(collection, type, existing);
        return validationFailed({{u"/id"_s, u"is the ID of a record in another collection"_s}});
    }

    const bool isDelete = type == OperationType::Delete;
    const bool isLastWriter = existing->lastOperationId == operation.id;
    if (operation.restoresTombstone && existing->deleted)
        return changeRecord(records, *existing, operation, now);
    if (isLastWriter || type == OperationType::Create) {
        if (existing->deleted == isDelete && operation.fingerprintWith(existing->resource.fields) ==
                                                 operation.fingerprintWith(operation.request.fields))
            return confirmOperation(*existing);
        if (isLastWriter)
            return keyReusedProblem();
        return rejectOperation(collection, type, existing);
    }
    if (existing->resource.version != *operation.expectedVersion || (isDelete && existing->deleted))
        return rejectOperation(collection, type, existing);
    return changeRecord(records, *existing, operation, now);
}

OperationResult confirmOperation(const StoredRecord &record)
{
    return record.deleted ? deletedResult(record) : acceptedResult(200, record);
}

OperationResult rejectOperation(const Collection &collection, OperationType type,
                                const std::optional<StoredRecord> &record)
{
    if (!record || record->collection.name != collection.name)
        return {problemResponse({ProblemCode::EntryNotFound, u"The record does not exist."_s})};
    if (record->deleted)
        return rejectedResult(ProblemCode::EntryDeleted, u"The record has been deleted."_s, *record);
    if (type == OperationType::Create)
        return rejectedResult(ProblemCode::ClientEntryIdTaken,
                              u"A record with this ID and different content already exists."_s, *record);
    return rejectedResult(ProblemCode::VersionConflict, u"The record has been changed on the server."_s,
                          *record);
}

ServerResponse readRecord(const RecordRepository &records, const Collection &collection, const RecordId &id)
{
    const std::optional<StoredRecord> record = records.find(id);
    if (!record || record->deleted || record->collection.name != collection.name)
        return rejectOperation(collection, OperationType::Update, record).response;
    return acceptedResult(200, *record).response;
}

Problem keyReusedProblem()
{
    return {ProblemCode::IdempotencyKeyReused,
            u"This Idempotency-Key was already used for a different request."_s};
}

} // namespace daybook::server

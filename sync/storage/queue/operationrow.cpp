#include "sync/storage/queue/operationrow.h"

#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/statement.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The columns that both tables have.
constexpr QLatin1StringView sharedOperationColumns(
    "seq, operation_id, operation_type, local_entity_id, payload_version, payload_json, payload_fingerprint, "
    "base_version, state, attempt_count, first_attempt_at, last_error_code, last_error_detail, created_at, "
    "discard_wanted, may_exist_on_server, yields_to_server, collection, base_json");

Operation readSharedColumns(const Schema &schema, const Statement &row)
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
    operation.state = static_cast<OperationState>(row.number(8));
    operation.attemptCount = static_cast<int>(row.number(9));
    operation.firstAttemptAt = row.optionalInstant(10);
    operation.lastErrorCode = row.text(11);
    operation.lastErrorDetail = row.text(12);
    operation.createdAt = row.instant(13);
    operation.cancelRequested = row.flag(14);
    operation.mayExistOnServer = row.flag(15);
    operation.yieldsToServer = Yielding(row.number(16)) == Yielding::Adopts;
    operation.isShared = Yielding(row.number(16)) == Yielding::Merges;

    const Collection *collection = schema.find(row.text(17));
    operation.collection = collection ? *collection : Collection{row.text(17)};
    if (!collection || !isKnownPayload(operation))
        return operation;
    operation.payload = completePayload(operation, std::move(operation.payload));
    operation.fields = decodePayload(operation);
    if (operation.type != OperationType::Create && !row.isNull(18))
        operation.base = decodeBase(*collection, row.bytes(18));
    return operation;
}

} // namespace

QString operationColumns()
{
    return sharedOperationColumns + u", wait_started_at, wait_length, lease_owner, lease_expires_at"_s;
}

Result<Operation> readOperation(const Schema &schema, const Statement &row)
{
    Operation operation = readSharedColumns(schema, row);
    operation.backoffStartedAt = row.optionalInstant(19);
    operation.backoffDuration = Milliseconds(row.number(20));
    operation.leaseOwner = row.text(21);
    operation.leaseExpiresAt = row.optionalInstant(22);
    return operation;
}

QString finishedOperationColumns() { return sharedOperationColumns + u", completed_at, superseded_by"_s; }

Result<Operation> readFinishedOperation(const Schema &schema, const Statement &row)
{
    Operation operation = readSharedColumns(schema, row);
    operation.completedAt = row.instant(19);
    if (!row.isNull(20))
        operation.supersededBy = row.id<OperationId>(20);
    return operation;
}

QList<qint64> sequenceNumbers(const QList<Operation> &operations)
{
    QList<qint64> numbers;
    for (const Operation &operation : operations)
        numbers.append(operation.sequence);
    return numbers;
}

} // namespace daybook

#pragma once

#include "sync/internal/protocol/problem.h"
#include "sync/record/operation.h"

#include <QByteArray>

#include <optional>

namespace daybook {

struct JsonValue;

/// The `schemaVersion` in the body of a RecordRequest.
constexpr int recordSchemaVersion = 2;
/// The content of a request that creates, updates or deletes a record.
struct RecordRequest
{
    OperationType type = OperationType::Create;
    RecordId id;        ///< in the body only for a create; otherwise in the path
    Fields fields = {}; ///< empty for a deletion, which has no body

    bool operator==(const RecordRequest &) const = default;
};

/// Returns the request body, which is empty for a deletion. Equal requests have identical bodies.
QByteArray encodeRecordRequest(const RecordRequest &request);

/// Decodes the body of a create or an update strictly: duplicate or unknown members are errors.
/// RecordRequest::id is null for an update. See also checkRecordRequest().
Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const QByteArray &body);
Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const JsonValue &body); ///< for a parsed body
/// Returns a VALIDATION_FAILED problem if the fields of \p request exceed the limits in fieldcodec.h
/// or violate the descriptor.
std::optional<Problem> checkRecordRequest(const Collection &collection, const RecordRequest &request);

/// A record in a response.
struct RecordResource
{
    RecordId id;
    qint64 version = 0;
    Fields fields;
    Instant createdAt; ///< the times are optional in a response
    Instant updatedAt;

    bool operator==(const RecordResource &) const = default;
};

QByteArray encodeRecord(const RecordResource &record);
/// Returns no value if \p body is malformed. Does not validate the fields. Like all response decoders, it
/// ignores unknown members. See decodeResponse() for \p error.
std::optional<RecordResource> decodeRecord(const Collection &collection, const QByteArray &body,
                                           QString *error = nullptr);

/// The outcome of an operation, as returned by `GET /v1/receipts`.
///
/// A response needs only the status and, after a success, the version.
struct Receipt
{
    int status = 0;
    std::optional<OperationType> operationType;
    RecordId recordId; ///< null if the response omits it
    qint64 version = 0;
    Instant completedAt;
    Instant responseExpiresAt;

    bool operator==(const Receipt &) const = default;
};

QByteArray encodeReceipt(const Receipt &receipt);
std::optional<Receipt> decodeReceipt(const QByteArray &body, QString *error = nullptr);

} // namespace daybook

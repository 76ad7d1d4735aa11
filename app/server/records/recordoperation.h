#pragma once

#include "app/server/common/request.h"
#include "sync/internal/protocol/recordmessages.h"

namespace daybook::server {

/// A parsed and validated request to create, update or delete a record.
struct RecordOperation
{
    QByteArray id; ///< the idempotency key, without quotes
    Collection collection;
    RecordRequest request;
    QByteArray fingerprint;                     ///< hash of the canonical request
    Decoded<qint64> expectedVersion = 0;        ///< If-Match or its error; unused in a create
    QByteArrayList equivalentFingerprints = {}; ///< stored fingerprints that also count as this request
    bool restoresTombstone = false;             ///< a create then replaces a deleted record with the same ID

    /// Returns the fingerprint that the request would have if its content were \p fields.
    QByteArray fingerprintWith(const Fields &fields) const;
};

/// Parses \p request as an operation of \p type on \p collection. \p pathId is the record ID from the path,
/// and null for a create. A problem (400, 415 or 422) does not consume the idempotency key. Pass
/// \p parsedBody if the body of \p request has already been parsed.
Decoded<RecordOperation> parseRecordOperation(const Collection &collection, OperationType type,
                                              const RecordId &pathId, const ServerRequest &request,
                                              const JsonValue *parsedBody = nullptr);

/// Returns the value of the single Idempotency-Key header, which may be a quoted string (RFC 8941).
Decoded<QByteArray> parseIdempotencyKey(const ServerRequest &request);
/// Returns a problem unless the Content-Type is JSON in UTF-8.
std::optional<Problem> checkJsonContent(const ServerRequest &request);

} // namespace daybook::server

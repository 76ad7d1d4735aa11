#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

namespace daybook {

/// Creates an operation with a new id, request body and fingerprint. \p fields is empty for a deletion, and
/// \p base is empty for a create.
Operation makeOperation(const Collection &collection, OperationType type, const RecordId &recordId,
                        const std::optional<Fields> &fields, const std::optional<qint64> &baseVersion,
                        const std::optional<Fields> &base, Random &random, Instant now);
/// Creates the operation that changes the known server state of \p record into its local state.
Operation makeOperation(const Record &record, Random &random, Instant now);

/// Returns true if this client supports the payload version. Other versions were queued by a newer client.
bool isKnownPayload(const Operation &operation);

/// Returns true if the payload and the merge base can be decoded. An unreadable operation must not be sent,
/// because its response could not be reconciled.
bool isReadable(const Operation &operation);

/// Returns the fingerprint that the payload of the readable \p operation must have.
QByteArray expectedFingerprint(const Operation &operation);

/// Decodes the payload of a create or an update. Returns no value for a deletion or an unreadable payload.
std::optional<Fields> decodePayload(const Operation &operation);

/// Returns the value of the column `payload_json`. It omits the record id of a create, which has its own
/// column and would take a fifth of a typical row.
QByteArray storedPayload(const Operation &operation);
/// Returns the request body of \p operation for \p stored, the result of storedPayload() or a complete body.
QByteArray completePayload(const Operation &operation, QByteArray stored);

// Convert a merge base to and from the `base_json` column.
QByteArray encodeBase(const Fields &base);
std::optional<Fields> decodeBase(const Collection &collection, const QByteArray &json);

} // namespace daybook

#pragma once

#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"

namespace daybook {

/// Creates an operation with a new id, request body and fingerprint. \p fields is null for a deletion, and
/// \p base is empty for a create.
Operation makeOperation(OperationType type, const ClientEntryId &entryId, const EntryFields *fields,
                        const std::optional<qint64> &baseVersion, const std::optional<EntryFields> &base,
                        Random &random, Instant now);
/// Creates the operation that changes the known server state of \p entry into its local state.
Operation makeOperation(const Entry &entry, Random &random, Instant now);

/// Returns true if this client supports the payload version. Other versions were queued by a newer client.
bool isKnownPayload(const Operation &operation);

/// Returns true if the payload and the merge base can be decoded. An unreadable operation must not be sent,
/// because its response could not be reconciled.
bool isReadable(const Operation &operation);

/// Returns the fields that a create or an update sends.
Result<EntryFields> payloadFields(const Operation &operation);

// Convert a merge base to and from the `base_json` column.
QByteArray encodeBase(const EntryFields &base);
Result<EntryFields> decodeBase(const QByteArray &json);

} // namespace daybook

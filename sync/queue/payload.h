#pragma once

#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"

namespace daybook {

/// A new operation with its id, request body and fingerprint, as it is queued. \p fields is null for a
/// delete; \p base stays empty for a create.
Operation makeOperation(OperationType type, const ClientEntryId &entryId, const EntryFields *fields,
                        const std::optional<qint64> &baseVersion, const std::optional<EntryFields> &base,
                        Random &random, Instant now);
/// The same, to let the server have an entry as it is shown, from what it is known to have.
Operation makeOperation(const Entry &entry, Random &random, Instant now);

/// Whether this program can read and send the payload. If not, it was queued by a newer one.
bool isKnownPayload(const Operation &operation);

/// Whether all of it can be read back. If not, sending it could end in nothing that can be reconciled.
bool isReadable(const Operation &operation);

/// The values a create or an update sends.
Result<EntryFields> payloadFields(const Operation &operation);

// The values an editor started from, as a column.
QByteArray encodeBase(const EntryFields &base);
Result<EntryFields> decodeBase(const QByteArray &json);

} // namespace daybook

#pragma once

#include "app/server/records/recordoperation.h"
#include "app/server/records/recordrepository.h"

namespace daybook::server {

/// The response to an operation, and the record state that it refers to.
struct OperationResult
{
    ServerResponse response;
    qint64 version = 0;
    /// The change number if the operation has just stored its fields, otherwise 0.
    qint64 changeNumber = 0;
};

/// Applies \p operation to \p records.
///
/// If the record was last written by this operation, confirms it without writing. This covers retries whose
/// idempotency record has been purged.
///
/// \returns the result to store for retries, or a problem that must not consume the idempotency key: the
/// record was last written by a different request with the same key, its ID belongs to another collection, or
/// the account has too many collections.
Decoded<OperationResult> executeOperation(RecordRepository &records, const RecordOperation &operation,
                                          Instant now);
/// Returns the success result for the operation that last wrote \p record.
OperationResult confirmOperation(const StoredRecord &record);
/// Returns the error result for an operation of \p type that cannot be applied to the current state of
/// \p record. A record that does not belong to \p collection counts as missing.
OperationResult rejectOperation(const Collection &collection, OperationType type,
                                const std::optional<StoredRecord> &record);

/// Returns the response to a GET request for the record \p id of \p collection.
ServerResponse readRecord(const RecordRepository &records, const Collection &collection, const RecordId &id);

/// Returns the problem for an idempotency key that another request has used.
Problem keyReusedProblem();

} // namespace daybook::server

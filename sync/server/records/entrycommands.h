#pragma once

#include "sync/server/records/entryoperation.h"
#include "sync/server/records/entryrepository.h"

namespace daybook::server {

/// The response to an operation, and the entry state that it refers to.
struct OperationResult
{
    ServerResponse response;
    QString entryId; ///< empty if the entry does not exist
    qint64 version = 0;
};

/// Applies \p operation to \p entries.
///
/// If the entry was last written by this operation, confirms it without writing. This covers retries whose
/// idempotency record has been purged. Returns nothing if the entry was last written by a different request
/// with the same operation ID.
std::optional<OperationResult> executeOperation(EntryRepository &entries, const EntryOperation &operation,
                                                Instant now);
/// Returns the success result for the operation that last wrote \p entry.
OperationResult confirmOperation(const StoredEntry &entry);
/// Returns the error result for an operation that cannot be applied to the current state of \p entry.
OperationResult rejectOperation(OperationType type, const std::optional<StoredEntry> &entry);

/// Returns the response to `GET /v1/entries/{id}`.
ServerResponse readEntry(const EntryRepository &entries, const ClientEntryId &id);

} // namespace daybook::server

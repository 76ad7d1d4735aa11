#pragma once

#include "sync/server/records/entryoperation.h"
#include "sync/server/records/entryrepository.h"

namespace daybook::server {

/// What an operation came to: the reply, and the entry it is about.
struct OperationResult
{
    ServerResponse response;
    QString entryId; ///< empty where there is no entry
    qint64 version = 0;
};

// One handler per request; each decides and writes within the transaction of \p log.

/// Executes the operation. One that turns out to be the entry's last writer already is confirmed instead: a
/// late repeat, whose record is gone, changes nothing. Empty: the last writer was another request with this
/// id.
std::optional<OperationResult> executeOperation(EntryRepository &entries, const EntryOperation &operation,
                                                Instant now);
/// Success without doing anything: the reply to the operation that last wrote \p entry.
OperationResult confirmOperation(const StoredEntry &entry);
/// The refusal of an operation that could not be done, by what the entry is now.
OperationResult rejectOperation(OperationType type, const std::optional<StoredEntry> &entry);

ServerResponse readEntry(const EntryRepository &entries, const ClientEntryId &id);

} // namespace daybook::server

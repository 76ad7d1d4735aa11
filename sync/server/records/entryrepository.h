#pragma once

#include "sync/protocol/messages.h"
#include "sync/server/storage/transaction.h"

namespace daybook::server {

/// An entry as the server keeps it. A tombstone has a version like any state, and empty fields.
struct StoredEntry
{
    EntryResource resource;
    bool deleted = false;
    QByteArray lastOperationId; ///< whose write this state is
    qint64 changeNumber = 0;    ///< of that write; the next one gets its own; 0: never written
};

/// The entries of one account. Each write takes the account's next change number and keeps the account locked
/// until it is committed: whoever sees a change sees all those with lower numbers.
class EntryRepository
{
public:
    EntryRepository(Transaction &transaction, qint64 actorId) : m_transaction(transaction), m_actorId(actorId)
    {
    }

    /// Keeps the entries as they are found from now on, until the transaction ends.
    void lock();
    std::optional<StoredEntry> find(const ClientEntryId &id) const;
    /// The entries whose latest change has a higher number than \p number, in the order of these changes.
    std::vector<StoredEntry> changedAfter(qint64 number, int limit) const;
    /// Makes the entry, or replaces its state. After a backup was restored its version may become a higher
    /// one.
    void write(StoredEntry &entry);

private:
    Transaction &m_transaction;
    qint64 m_actorId;
};

/// `current` in a problem.
CurrentEntry currentEntry(const StoredEntry &entry);

} // namespace daybook::server

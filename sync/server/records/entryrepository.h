#pragma once

#include "sync/protocol/messages.h"
#include "sync/server/storage/transaction.h"

namespace daybook::server {

/// An entry row. A deleted entry remains as a tombstone with a version and empty fields.
struct StoredEntry
{
    EntryResource resource;
    bool deleted = false;
    QByteArray lastOperationId; ///< the operation that wrote this state
    qint64 changeNumber = 0;    ///< position in the change feed; 0 for a new entry
};

/// Reads and writes the entries of one account.
///
/// Each write takes the account's next change number and locks the account until the commit. A reader that
/// sees a change therefore also sees all changes with lower numbers.
class EntryRepository
{
public:
    EntryRepository(Transaction &transaction, qint64 actorId) : m_transaction(transaction), m_actorId(actorId)
    {
    }

    /// Blocks other writers of this account until the transaction ends.
    void lock();
    std::optional<StoredEntry> find(const ClientEntryId &id) const;
    /// Returns up to \p limit entries whose change number is greater than \p number, in ascending order.
    std::vector<StoredEntry> changedAfter(qint64 number, int limit) const;
    /// Inserts or replaces \p entry and queues its webhook events. Raises the version of \p entry to at least
    /// the account's `lowest_version`, which a restore increases so that no version is issued twice.
    void write(StoredEntry &entry);

private:
    Transaction &m_transaction;
    qint64 m_actorId;
};

/// Converts \p entry to the `current` member of a problem response.
CurrentEntry currentEntry(const StoredEntry &entry);

} // namespace daybook::server

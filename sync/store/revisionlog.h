#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"
#include "sync/record/recorddetails.h"

namespace daybook {

class Connection;
class Transaction;

/// Stores the earlier states of the entries of one account. Revisions are never sent to the server.
///
/// Use it only in the thread of its connection.
class RevisionLog
{
public:
    RevisionLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Saves the current local state of \p entry as a revision.
    Result<void> append(Transaction &, const Entry &entry, RevisionReason reason, Instant now);
    /// Returns up to \p limit revisions of the entry, newest first.
    Result<QList<Revision>> revisionsOf(const ClientEntryId &id, int limit) const;

    /// Returns up to \p limit entries that no longer exist and have no revision later than \p expiry.
    /// The ids are greater than \p after, in ascending order.
    Result<QList<ClientEntryId>> expiredEntries(Instant expiry, const ClientEntryId &after, int limit) const;
    /// Deletes all revisions of the entry if it is still expired, and returns their number.
    Result<int> purgeIfExpired(Transaction &, const ClientEntryId &id, Instant expiry);

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook

#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QList>
#include <QString>

namespace daybook {

class Connection;
class Transaction;
struct BackoffState;

/// The accounts of one store file. **Thread:** that of its connection.
class AccountRepository
{
public:
    explicit AccountRepository(Connection &connection) : m_connection(connection) {}

    Result<Account> byId(AccountId id) const;
    Result<Account> localOnly() const; ///< exists in every store
    /// The account that is signed in, or the local-only one.
    Result<Account> current() const;
    /// The one that signed in last, whether it still is or not; the local-only one where none ever did.
    Result<Account> lastSignedIn() const;

    /// All that ever signed in, the last one first.
    Result<QList<Account>> serverAccounts() const;

    /// Adds the account, or brings name and state of the known one (same origin and server id) up to date.
    /// All others are signed out, so that nobody else's comes back when this one is.
    Result<Account> signIn(Transaction &transaction, const Account &account);
    /// Keeps everything; only nothing is sent any more.
    Result<void> signOut(Transaction &transaction, AccountId id);
    /// Accounts that were left, by signing out or because another one signed in, and whose session nobody has
    /// ended yet: whoever was to do it may have been killed.
    Result<QList<Account>> pendingRevocations() const;
    Result<void> clearPendingRevocation(Transaction &transaction, AccountId id);

    /// What waits here for accounts to sign in again, the one that did so last first; without commands.
    Result<QList<UnsyncedAccountSummary>> unsyncedSummaries() const;
    /// Whose entries may go into this account: the local-only one's, and those of accounts that were signed
    /// in when it took their name over, since they were removed or lost on the server.
    Result<QList<AccountId>> transferSources(AccountId target) const;
    /// How many entries these have for the current account.
    Result<qint64> localEntryCount() const;

    Result<BackoffState> backoffState(AccountId id) const;
    Result<void> setBackoffState(Transaction &transaction, AccountId id, const BackoffState &state);

    /// Made with the file; tells this copy of the program from all others.
    Result<QString> installId() const;

private:
    Result<void> signOutWhere(const QString &condition);

    Connection &m_connection;
};

} // namespace daybook

#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QList>
#include <QString>

namespace daybook {

class Connection;
class Transaction;
struct BackoffState;
struct Schema;

/// Reads and writes the accounts of one database file. Use it only in the thread of its connection.
class AccountRepository
{
public:
    explicit AccountRepository(Connection &connection) : m_connection(connection) {}

    /// Fails with NotFound if the account does not exist.
    Result<Account> byId(AccountId id) const;
    Result<Account> localOnly() const; ///< exists in every database
    /// Returns the signed-in account, or the local-only account if no account is signed in.
    Result<Account> current() const;
    /// Returns the account that signed in last, even if it has since signed out. Returns the local-only
    /// account if no account has ever signed in.
    Result<Account> lastSignedIn() const;

    /// Returns all accounts except the local-only account, ordered by their last sign-in, most recent first.
    Result<QList<Account>> serverAccounts() const;

    /// Signs in \p account and signs out all other accounts.
    ///
    /// If an account with the same server origin and server account id exists, its names are updated;
    /// otherwise the account is added.
    /// \returns the stored account.
    Result<Account> signIn(Transaction &transaction, const Account &account);
    /// Signs out the account. Its records and operations are kept, but no operation is sent until it signs in
    /// again.
    Result<void> signOut(Transaction &transaction, AccountId id);
    /// Returns the signed-out accounts whose session has not been revoked yet, for example because the
    /// process was killed during sign-out.
    Result<QList<Account>> pendingRevocations() const;
    /// Records that the session of account \p id has been revoked.
    Result<void> clearPendingRevocation(Transaction &transaction, AccountId id);

    /// Returns the number of unsynced records of each signed-out account that has any, most recent sign-in
    /// first. Omits replaced accounts that transferSources() offers. The caller fills in `exportCommand`.
    Result<QList<UnsyncedAccountSummary>> unsyncedSummaries() const;
    /// Returns the accounts whose records may be transferred to \p target.
    ///
    /// These are the local-only account and every account that was still signed in when \p target signed in
    /// with the same username. Such an account no longer exists on the server.
    Result<QList<AccountId>> transferSources(AccountId target) const;
    /// Returns the number of records that can be transferred to the current account.
    Result<qint64> transferableRecordCount(const Schema &schema) const;

    Result<BackoffState> backoffState(AccountId id) const;
    Result<void> setBackoffState(Transaction &transaction, AccountId id, const BackoffState &state);

    /// Returns the random id that was generated with the database file and identifies this installation.
    Result<QString> installId() const;

private:
    Result<void> signOutWhere(const QString &condition);

    Connection &m_connection;
};

} // namespace daybook

#pragma once

#include "sync/core/account/account.h"
#include "sync/core/result.h"

#include <QList>
#include <QString>

namespace daybook {

class Connection;
class Transaction;
struct BackoffState;
struct Schema;

/// The `meta` key that marks a file from writeBackup(). Its value is the id of the account.
constexpr QLatin1StringView backupAccountKey("backup_account");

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

    /// Returns all accounts except the local-only account, ordered by their last sign-in, most recent first.
    Result<QList<Account>> serverAccounts() const;

    /// Returns the account with the server origin and server account id of \p account. Adds it if it is
    /// missing.
    Result<Account> addSignedOut(Transaction &transaction, const Account &account);
    /// Signs in \p account and signs out all other accounts.
    ///
    /// If an account with the same server origin and server account id exists, its names are updated;
    /// otherwise the account is added.
    /// \returns the stored account.
    Result<Account> signIn(Transaction &transaction, const Account &account);
    /// Returns the account that has the server account id of \p remote but another address, if there is one.
    /// Prefers the most recent sign-in.
    ///
    /// Any server can claim an id, so the user must confirm a call of changeServer().
    Result<std::optional<Account>> atOtherAddress(const Account &remote) const;
    /// Returns true if \p remote has signed in at its address before, and has not been moved since.
    Result<bool> isKnown(const Account &remote) const;
    /// Changes the address of account \p id to \p serverOrigin, and keeps its records, queue and sync state.
    Result<void> changeServer(Transaction &transaction, AccountId id, const QString &serverOrigin);
    /// Signs out the account. Its records and operations are kept, but no operation is sent until it signs in
    /// again.
    Result<void> signOut(Transaction &transaction, AccountId id);
    /// Returns the signed-out accounts whose session has not been revoked yet, for example because the
    /// process was killed during sign-out.
    Result<QList<Account>> pendingRevocations() const;
    /// Records that the session of account \p id has been revoked.
    Result<void> clearPendingRevocation(Transaction &transaction, AccountId id);

    /// Signs out the account and marks it for finishPendingRemovals(). If the account signs in again before
    /// its rows are deleted, the removal is canceled.
    ///
    /// Fails with Stale if the account has unfinished operations, unless \p isLossConfirmed is true.
    Result<void> scheduleRemoval(Transaction &transaction, const Schema &schema, AccountId id,
                                 bool isLossConfirmed);
    /// Returns the accounts whose removal is scheduled or incomplete. The server account id replaces the
    /// username, which may already be erased.
    Result<QList<Account>> pendingRemovals() const;
    /// Deletes the row of account \p id and returns true, if the row exists and its removal is scheduled.
    ///
    /// The caller must delete the account's other rows in the same transaction. The id is never used again,
    /// because another process may still hold it. A pending revocation is kept.
    Result<bool> removeIfScheduled(Transaction &transaction, AccountId id);
    /// Records that account \p id has been erased from all files.
    Result<void> clearPendingRemoval(Transaction &transaction, AccountId id);

    /// Describes each signed-out account that has records or unsynced changes, most recent sign-in first.
    /// Omits the transferSources() of the current account. The caller fills in the commands.
    Result<QList<SignedOutAccountSummary>> signedOutSummaries(const Schema &schema) const;
    /// Adds \p source to the transferSources() of \p target. Call this only if the user has confirmed that
    /// \p target replaces \p source. Fails with InvalidArgument unless canReplace() is true.
    Result<void> markReplaced(Transaction &transaction, AccountId source, AccountId target);
    /// Returns true if \p target is signed in, and \p source is another account with the same username.
    static bool canReplace(const Account &source, const Account &target);
    /// Returns the accounts whose records may be transferred to \p target.
    ///
    /// These are the local-only account, the accounts passed to markReplaced(), and every account that was
    /// still signed in when \p target signed in with the same address and username. Such an account no longer
    /// exists on the server.
    Result<QList<AccountId>> transferSources(AccountId target) const;
    /// Returns true if the signed-in account has received only a part of the local-only records. The
    /// remaining records belong to that account, so finish the transfer before signIn() or signOut().
    Result<bool> hasUnfinishedTransfer() const;
    /// Records that \p target owns the remaining local-only records.
    Result<void> setUnfinishedTransfer(Transaction &transaction, AccountId target);
    Result<void> clearUnfinishedTransfer(Transaction &transaction);
    /// Returns the number of records that can be transferred to the current account.
    Result<qint64> transferableRecordCount(const Schema &schema) const;
    /// Returns the number of records of account \p id, without deleted records.
    Result<qint64> recordCount(const Schema &schema, AccountId id) const;

    Result<BackoffState> backoffState(AccountId id) const;
    Result<void> setBackoffState(Transaction &transaction, AccountId id, const BackoffState &state);

    /// Returns the random id that was generated with the database file and identifies this installation.
    Result<QString> installId() const;

private:
    Result<void> signOutWhere(const QString &condition);
    Result<void> setReplacement(AccountId source, AccountId target);

    Connection &m_connection;
};

} // namespace daybook

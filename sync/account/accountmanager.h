#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/AccountError>
#include <DaybookSync/AccountOptions>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Record>
#include <DaybookSync/RecordDifference>
#include <DaybookSync/Result>

#include <QFuture>
#include <QObject>

#include <functional>
#include <memory>

namespace daybook {

class AccountManagerPrivate;

/// The input of a sign-in or sign-up.
struct SignInInput
{
    QString server; ///< user input such as `https://example.org/`
    QString username;
    QString password;
    bool isTokenFileAllowed = false; ///< the user has chosen TokenFallback::PrivateFile for this session
    /// The ServerCertificate::fingerprint from a link, if any. The password is sent only to a server with
    /// this key, which is pinned after the sign-in. An account that has this key follows it to a new address.
    QByteArray key = {};
};

/// The result of a sign-in whose password the server has accepted.
struct SignInResult
{
    enum class Outcome {
        SignedIn,
        /// Signed in to a new account with the username of `previous`, whose server may have lost it. If the
        /// user confirms this, call AccountManager::markReplaced() and AccountManager::transferRecords().
        ReplacesAccount,
        /// Signed in, and the account has the new address. `previous` has the old address.
        ServerChanged,
        /// Not signed in. The server claims to have the account `previous`, which has another address or key.
        /// Any
        /// server can claim that, so call AccountManager::changeServer() only if the user confirms the move.
        ServerMoved,
        /// Not signed in. AccountManager::changeServer() has found another account at the new address.
        DifferentAccount,
    };

    Outcome outcome = Outcome::SignedIn;
    Account account;                      ///< has no local id unless isSignedIn() is true
    Account previous;                     ///< the account that was current, unless Outcome describes another
    bool isNew = false;                   ///< the account has not signed in to this database before
    bool arePreviousTokensRemoved = true; ///< for ServerChanged

    bool isSignedIn() const
    {
        return outcome != Outcome::ServerMoved && outcome != Outcome::DifferentAccount;
    }
};

/// The result of AccountManager::endSession().
struct EndedSession
{
    Result<void> removal;   ///< after a failure, AccountManager::pendingSignOuts() still lists the account
    bool hadTokens = false; ///< false if no tokens could be loaded, so that no request was sent
    bool isRevoked = false; ///< the server has confirmed that the tokens are no longer valid
};

/// The result of a request to the server.
template<typename T>
using AccountFuture = QFuture<AccountResult<T>>;

/// Signs users up, in and out of one database, stores their tokens, and moves and removes their records.
///
/// One account is current: the signed-in account, or otherwise the local-only account. Records change their
/// account only through transferRecords(). The manager keeps no connection to the database, so it sees the
/// changes of other processes. Database::accounts() provides a manager; a program that does not sync can
/// create its own.
///
/// A function that returns a QFuture needs an event loop in the manager's thread, and the future finishes in
/// that thread. Never block on it there. QFuture::cancel() aborts the request, as does the destructor; the
/// server may already have executed it. Static functions block, and can run in any thread.
class DAYBOOKSYNC_EXPORT AccountManager final : public QObject
{
    Q_OBJECT

public:
    /// Removes the application's own data of an account, such as its settings.
    using RemovalHandler = std::function<Result<void>(const Account &)>;

    /// Accesses no file yet. Ignores DatabaseHandle::account.
    explicit AccountManager(const DatabaseHandle &database, const AccountOptions &options = {},
                            QObject *parent = nullptr);
    ~AccountManager() override;

    // Accounts

    Result<Account> current() const;
    Result<Account> localOnly() const; ///< exists in every database
    /// Returns the accounts that have ever signed in, most recent first.
    Result<QList<Account>> serverAccounts() const;
    /// Describes each signed-out account that has records or unsynced changes, most recent sign-in first.
    /// Omits the transferSources() of the current account.
    Result<QList<SignedOutAccountSummary>> signedOutAccounts() const;
    /// Returns the number of records of account \p id in \p collections, or in all collections if the list is
    /// empty. Omits deleted records.
    Result<qint64> recordCount(AccountId id, const QStringList &collections = {}) const;
    /// Returns true if the most recent sync of account \p id found that the server has disabled it.
    Result<bool> isDisabled(AccountId id) const;
    /// Reports whether the tokens of \p account can be loaded. Sends no request: syncing removes the tokens
    /// after the server has ended the session.
    AccountFuture<bool> hasSession(const Account &account);

    // Signing in and out

    /// Obtains and stores a session, makes its account current, and signs out the previous account. Check
    /// SignInResult::outcome. Cancels an unfinished sign-in.
    AccountFuture<SignInResult> signIn(const SignInInput &input);
    /// Creates an account and then works like signIn(). The server must allow registration, or
    /// \p invitation must be an Invitation::code. With the code of a password reset, sets the password of the
    /// existing account instead. After a lost response, repeat the call.
    AccountFuture<SignInResult> signUp(const SignInInput &input, const QString &displayName = {},
                                       const QString &invitation = {});
    /// Works like signIn(), but moves the account with \p serverAccountId to the server of \p input. Its
    /// records and unsynced changes are kept. Neither address receives the tokens of the other.
    AccountFuture<SignInResult> changeServer(const SignInInput &input, const QString &serverAccountId);
    /// Makes the account \p serverAccountId of \p server current without a request; see Database::signInAs().
    /// The outcome is SignedIn or ServerMoved.
    Result<SignInResult> signInAs(const QString &server, const QString &serverAccountId);
    /// Moves all accounts from the address \p previous to \p next, without their tokens. If \p next is a
    /// link, pins its key. Call Database::reload() afterward. Fails with NotFound if no account has that
    /// address.
    Result<void> changeAddress(const QString &previous, const QString &next);
    /// Trusts the key of \p certificate permanently. Call this only after the user has confirmed its
    /// fingerprint. See AccountError::untrustedCertificate and ServiceStatus::untrustedCertificate.
    Result<void> trustCertificate(const ServerCertificate &certificate);
    /// Trusts the certificate authority in the PEM or DER file \p path for \p server, which is a
    /// ServerCertificate::server, and for no other server. Unlike a key, an authority outlasts renewals.
    /// Fails with InvalidArgument if the file has no certificate.
    Result<void> trustAuthority(const QString &server, const QString &path);
    /// Returns the ServerCertificate::fingerprint that is pinned for the server of \p url, or an empty array.
    QByteArray trustedKey(const QString &url) const;

    /// Signs out account \p id without waiting for the network. Its records stay in the database, and its
    /// unsynced changes are sent after its next sign-in. Does nothing for the local-only account.
    Result<void> signOut(AccountId id);
    /// Returns the signed-out accounts that still need endSession(), for example after a crash.
    Result<QList<Account>> pendingSignOuts() const;
    /// Removes the tokens of the signed-out \p account from this device, and revokes them on its server even
    /// if the removal fails.
    ///
    /// Database calls this automatically. Without a Database, call it after signing in or out, when no
    /// process syncs the account any longer.
    QFuture<EndedSession> endSession(const Account &account);

    // Moving records between accounts

    /// Returns the accounts whose records may be moved into \p target: the local-only account, the accounts
    /// passed to markReplaced(), and an account that was signed in when \p target took its address and
    /// username.
    Result<QList<AccountId>> transferSources(AccountId target) const;
    /// Returns the sum of recordCount() for the transferSources() of the current account.
    Result<qint64> transferableCount(const QStringList &collections = {}) const;
    /// Returns true if \p target is signed in, and \p source is another account with the same username.
    static bool canReplace(const Account &source, const Account &target);
    /// Adds \p source to the transferSources() of \p target. A username does not prove identity, so the user
    /// must confirm this. Fails with InvalidArgument unless canReplace() is true.
    Result<void> markReplaced(AccountId source, AccountId target);
    /// Moves the records of \p source into the account of \p target, and queues them for upload. Ask the user
    /// first, and call Database::reloadRecords() afterward.
    ///
    /// Works in batches that do not delay saves. Stops without an error after cancellation or a sign-out; see
    /// hasUnfinishedTransfer(). Fails with InvalidArgument unless transferSources() contains \p source.
    /// \returns the number of moved records.
    static Result<qint64> transferRecords(const DatabaseHandle &target, AccountId source,
                                          const Progress &progress = {});
    /// Returns true if a transfer from the local-only account is running, or was canceled or interrupted.
    ///
    /// The remaining records belong to the current account. A sign-in, signOut() and scheduleRemoval() block
    /// until they have moved these records, so that no other user sees them. To avoid that delay, and before
    /// counting or discarding unsynced changes, resume the transfer with transferRecords().
    Result<bool> hasUnfinishedTransfer() const;

    // Removing data

    /// Returns the records of \p account that have unsynced changes, including deletions, oldest change
    /// first. Fails with Canceled if \p progress cancels it.
    static Result<QList<Record>> unsyncedRecords(const DatabaseHandle &account,
                                                 const Progress &progress = {});
    /// Discards the changes to \p records, which come from unsyncedRecords(), and erases them from the
    /// database and its snapshots. Skips records that have changed since. Call signOut() first, so that none
    /// of the changes is sent in the meantime. If \p progress cancels, fails with Canceled and keeps the
    /// remaining changes.
    static Result<void> discardUnsynced(const DatabaseHandle &account, const QList<Record> &records,
                                        InFlightPolicy policy = InFlightPolicy::Cancel,
                                        const Progress &progress = {});
    /// Works like signOut(), and marks account \p id for finishRemovals(). A sign-in cancels the removal.
    ///
    /// Fails with Stale if the account has unsynced changes, unless \p isLossConfirmed is true.
    Result<void> scheduleRemoval(AccountId id, bool isLossConfirmed);
    /// Erases the scheduled accounts from the database and its snapshots, after calling \p onRemoval for
    /// each. Rewrites these files. After a failure or a crash, the removal stays scheduled.
    static Result<void> finishRemovals(const DatabaseHandle &database, const RemovalHandler &onRemoval = {});
    /// Completes the removals and discards that an earlier process left unfinished. Call this at every start.
    /// It is fast if there are none, and fails only if a removal is incomplete.
    static Result<void> resumeRemovals(const DatabaseHandle &database, const RemovalHandler &onRemoval = {});

    // Diagnostics

    /// Downloads all records of account \p id and compares them with its synced records. Changes no local
    /// data, and may run during a sync.
    ///
    /// Blocks in a local event loop. This function is thread-safe, so that a GUI can call it in a worker
    /// thread. Fails with Network, with Credentials if the user must sign in again, or with Canceled.
    Result<ServerComparison> compareWithServer(AccountId id, const Progress &progress = {}) const;

Q_SIGNALS:
    /// Emitted after a successful sign-in, before its future finishes.
    void signedIn();
    /// Emitted when endSession() finishes. Warn the user if the session may still be usable.
    void sessionEnded(const daybook::EndedSession &session);

private:
    friend class AccountManagerPrivate;
    std::unique_ptr<AccountManagerPrivate> d;
};

} // namespace daybook

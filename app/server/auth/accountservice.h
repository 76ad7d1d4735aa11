#pragma once

#include "app/server/auth/authenticator.h"
#include "app/server/storage/transactionexecutor.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Invitation>

namespace daybook::server {

struct StoredInvitation;

/// An account and its signed-in devices and API tokens, as listed for the operator.
struct AccountSummary
{
    AccountResource account;
    bool isDisabled = false;
    Instant createdAt;
    QList<Credential> credentials;          ///< most recently used first
    std::optional<qint64> quotaBytes = {};  ///< see AccountService::setQuota()
    std::optional<qint64> storedBytes = {}; ///< see AccountState; empty if it cannot be read
};

/// Creates, disables and removes accounts, verifies passwords and starts sessions.
///
/// All functions block on the executor, so they must not be called from its threads. A sign-in takes one
/// Argon2id run, whether or not the user name exists.
class AccountService
{
public:
    AccountService(TransactionExecutor &executor, const Authenticator &authenticator, const Clock &clock);

    /// Creates an account and returns 201. If the user name exists, returns 200 for the same password and 409
    /// for a different one.
    ///
    /// An invitation in \p request is checked first, and used up only if it creates the account or resets the
    /// password. A reset and a retry return 200.
    ServerResponse signUp(const SignUpRequest &request);
    /// Creates a code for a new account, or for a password reset of \p username, which replaces the earlier
    /// one and is logged. The result has no server.
    Result<Invitation> invite(std::chrono::seconds lifetime, const QString &username = {});
    /// Creates a code that ends when any account is created. Returns nothing if there is an account.
    Result<std::optional<Invitation>> inviteFirstAccount(std::chrono::seconds lifetime);
    /// Verifies \p password, ends the sessions of \p actor, frees the username and returns 204. The data
    /// stays until finishRemoval().
    ServerResponse deleteAccount(const Actor &actor, const QString &password);
    /// Starts a session and returns 201, 401 if the credentials are wrong, or 403 if the account is disabled.
    ServerResponse signIn(const SignInRequest &request);
    /// Changes the password of \p actor, applies CredentialEvent::PasswordChange and returns
    /// 204. A retry from the same session also returns 204.
    ServerResponse changePassword(const Actor &actor, const PasswordChange &change);
    /// Sets the password without checking the old one, applies CredentialEvent::PasswordReset and logs it.
    Result<RevocationReport> changePassword(const QString &username, const QString &newPassword);
    /// Revokes the sessions of \p username, then deletes the account's data in short transactions, so that
    /// other writers are not delayed. If interrupted, the account cannot sign in until another call finishes
    /// the removal. Then calls eraseRemovedAccounts().
    Result<void> removeAccount(const QString &username);
    /// Begins the removal of the rows of \p actorId, unless an account has this ID.
    TransactionExecutor::Outcome beginOrphanRemoval(qint64 actorId);
    /// Deletes the data of \p actorId, whose removal has begun. Returns early if a stop is requested.
    TransactionExecutor::Outcome finishRemoval(qint64 actorId, const std::stop_token &stopToken = {});
    /// Sets the quota of \p username: 0 for no limit, or no value for ServiceOptions::quotaBytes.
    Result<void> setQuota(const QString &username, std::optional<qint64> bytes);
    /// Disables or enables \p username. A disabled account keeps its data and sessions, but its requests
    /// fail.
    Result<void> setDisabled(const QString &username, bool isDisabled);
    /// Returns the account \p username, or all accounts by name if it is empty.
    Result<QList<AccountSummary>> summaries(const QString &username = {});
    /// Returns the valid credentials of \p username. If it is empty, returns those of all accounts by name,
    /// followed by the invitations. Needs no Citus worker.
    Result<QList<StoredCredential>> credentials(const QString &username = {});
    /// Revokes the credential whose StoredCredential::id is \p id; see CredentialRepository::revoke().
    Result<RevocationReport> revokeCredential(const QString &id);
    /// Revokes the credentials of \p username, or all credentials if it is empty. Returns their number.
    Result<int> revokeAllCredentials(const QString &username = {});
    /// Applies CredentialEvent::Restore, because a backup may contain credentials that were revoked later.
    Result<RevocationReport> revokeRestoredCredentials();

private:
    struct StoredAccount
    {
        qint64 actorId = 0;
        AccountResource account;
        QByteArray passwordHash;
        bool isDisabled = false;
        qint64 passwordChangedBy = 0; ///< a session ID
    };

    TransactionExecutor::Outcome findAccount(const QString &username, std::optional<StoredAccount> &stored);
    ServerResponse createAccount(const SignUpRequest &request);
    ServerResponse findOrCreateAccount(const SignUpRequest &request);
    ServerResponse resetPassword(const SignUpRequest &request, const StoredAccount &stored,
                                 const StoredInvitation &link);
    std::optional<qint64> insertAccount(Transaction &transaction, const AccountResource &account,
                                        const QByteArray &passwordHash) const;
    std::optional<qint64> beginRemoval(Transaction &transaction, const QString &username) const;
    Result<RevocationReport> applyToAccounts(CredentialEvent event, const QString &username);
    Result<void> updateAccount(const char *sql, const SqlValue &value, const QString &username);

    TransactionExecutor &m_executor;
    const Authenticator &m_authenticator;
    const Clock &m_clock;
};

/// Returns the case-folded NFKC form of \p username without surrounding whitespace, which is unique among
/// accounts.
QString usernameKey(const QString &username);

} // namespace daybook::server

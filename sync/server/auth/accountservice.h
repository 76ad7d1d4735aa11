#pragma once

#include "sync/core/clock.h"
#include "sync/protocol/messages.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// An account and its signed-in devices and API tokens, as listed for the operator.
struct AccountSummary
{
    AccountResource account;
    bool isDisabled = false;
    Instant createdAt;
    QList<Credential> credentials; ///< most recently used first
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
    ServerResponse signUp(const SignUpRequest &request);
    /// Starts a session and returns 201, 401 if the credentials are wrong, or 403 if the account is disabled.
    ServerResponse signIn(const SignInRequest &request);
    /// Changes the password of \p actor, calls SessionRepository::revokeAfterPasswordChange() and returns
    /// 204. A retry from the same session also returns 204.
    ServerResponse changePassword(const Actor &actor, const PasswordChange &change);
    /// Sets the password without checking the old one, and revokes all devices and read-only tokens.
    /// \returns the revoked tokens and the add-only tokens, which stay valid.
    Result<QList<Credential>> changePassword(const QString &username, const QString &newPassword);
    /// Revokes the sessions of \p username, then deletes the account's data in short transactions, so that
    /// other writers are not delayed. If interrupted, the account cannot sign in until another call finishes
    /// the removal.
    Result<void> removeAccount(const QString &username);
    /// Disables or enables \p username. A disabled account keeps its data and sessions, but its requests
    /// fail.
    Result<void> setDisabled(const QString &username, bool isDisabled);
    /// Returns the account \p username, or all accounts by name if it is empty.
    Result<QList<AccountSummary>> summaries(const QString &username = {});
    /// Revokes the device or API token whose Credential::id is \p id.
    /// \returns the affected tokens; see SessionRepository::revokeCredential().
    Result<QList<Credential>> revokeCredential(const QString &id);
    /// Revokes all devices and API tokens of \p username, or of all accounts if it is empty. Returns their
    /// number.
    Result<int> revokeAllCredentials(const QString &username = {});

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

    TransactionExecutor &m_executor;
    const Authenticator &m_authenticator;
    const Clock &m_clock;
};

/// Returns the case-folded NFKC form of \p username without surrounding whitespace, which is unique among
/// accounts.
QString usernameKey(const QString &username);

} // namespace daybook::server

#pragma once

#include "sync/core/clock.h"
#include "sync/protocol/messages.h"
#include "sync/server/auth/sessionrepository.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Creates and removes accounts, verifies passwords and starts sessions.
///
/// All functions block on the executor, so they must not be called from its threads. A sign-in takes one
/// Argon2id run, whether or not the user name exists.
class AccountService
{
public:
    AccountService(TransactionExecutor &executor, const Clock &clock,
                   std::chrono::seconds accessTokenLifetime);

    /// Creates an account and returns 201. If the user name exists, returns 200 for the same password and 409
    /// for a different one.
    ServerResponse signUp(const SignUpRequest &request);
    /// Starts a session and returns 201, or 401 if the credentials are wrong.
    ServerResponse signIn(const SignInRequest &request);
    /// Changes the password of \p actor, revokes the account's other sessions and returns 204. A retry also
    /// returns 204 if the new password is already set.
    ServerResponse changePassword(const Actor &actor, const PasswordChange &change);
    /// Sets the password without checking the old one and revokes all sessions. Used by the command line.
    Result<void> changePassword(const QString &username, const QString &newPassword);
    /// Revokes the sessions of \p username, then deletes the account's data in short transactions, so that
    /// other writers are not delayed. If interrupted, the account stays disabled until another call finishes
    /// the removal.
    Result<void> removeAccount(const QString &username);

private:
    struct StoredAccount
    {
        qint64 actorId = 0;
        AccountResource account;
        QByteArray passwordHash;
    };

    TransactionExecutor::Outcome findAccount(const QString &username, std::optional<StoredAccount> &stored);
    ServerResponse createAccount(const SignUpRequest &request);

    TransactionExecutor &m_executor;
    const Clock &m_clock;
    const std::chrono::seconds m_accessTokenLifetime;
};

/// Returns the case-folded NFKC form of \p username, which is unique among accounts.
QString usernameKey(const QString &username);

} // namespace daybook::server

#pragma once

#include "sync/core/clock.h"
#include "sync/protocol/messages.h"
#include "sync/server/auth/sessionrepository.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Sign-up, sign-in and password changes. **Thread:** any but those of the storage, which it waits for; each
/// call takes as long as Argon2id wants, and as long for an unknown name as for a wrong password.
class AccountService
{
public:
    AccountService(TransactionExecutor &executor, const Clock &clock,
                   std::chrono::seconds accessTokenLifetime);

    /// 201 the account, 200 if it exists with this very password, else 409.
    ServerResponse signUp(const SignUpRequest &request);
    /// 201 a new session, or 401.
    ServerResponse signIn(const SignInRequest &request);
    /// 204, for a repeat too: what \p change asks for is so already. The account's other sessions end.
    ServerResponse changePassword(const Actor &actor, const PasswordChange &change);
    /// For an operator: no old password is asked for; all sessions of the account end.
    Result<void> changePassword(const QString &username, const QString &newPassword);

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

/// What two spellings of one user name have in common.
QString usernameKey(const QString &username);

} // namespace daybook::server

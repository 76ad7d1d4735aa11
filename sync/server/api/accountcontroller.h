#pragma once

#include "sync/server/auth/accountservice.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/auth/passwordworker.h"

namespace daybook::server {

/// Handles the account and session endpoints.
///
/// Thread-safe. Call stop() before destroying the executor. The controller must outlive the executor.
class AccountController
{
public:
    AccountController(TransactionExecutor &executor, Authenticator &authenticator, AccountService &accounts,
                      const Clock &clock, std::chrono::seconds accessTokenLifetime);

    void signUp(const ServerRequest &request, ResponseCallback respond);
    void signIn(const ServerRequest &request, ResponseCallback respond);
    void refresh(const ServerRequest &request, ResponseCallback respond);
    void signOut(const ServerRequest &request, ResponseCallback respond);
    void changePassword(const ServerRequest &request, ResponseCallback respond);
    /// Stops the password worker. Queued and later password checks fail with 503.
    void stop() { m_passwordWorker.stop(); }

private:
    SessionRepository sessions(Transaction &transaction) const
    {
        return {transaction, m_clock.now(), m_accessTokenLifetime};
    }

    TransactionExecutor &m_executor;
    Authenticator &m_authenticator;
    AccountService &m_accounts;
    const Clock &m_clock;
    const std::chrono::seconds m_accessTokenLifetime;
    PasswordWorker m_passwordWorker;
};

} // namespace daybook::server

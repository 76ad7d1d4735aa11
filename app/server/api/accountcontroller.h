#pragma once

#include "app/server/auth/accountservice.h"
#include "app/server/auth/authenticator.h"
#include "app/server/auth/passwordworker.h"

namespace daybook::server {

/// Selects the devices and phones, or the API tokens of an account.
enum class CredentialGroup { Devices, ApiTokens };

/// Handles the account, session, pairing and API token endpoints.
///
/// Thread-safe. Call stop() before destroying the executor. The controller must outlive the executor.
class AccountController
{
public:
    AccountController(TransactionExecutor &executor, Authenticator &authenticator, AccountService &accounts,
                      const Clock &clock, bool isRegistrationOpen, int signUpsPerHour);

    void signUp(const ServerRequest &request, ResponseCallback respond);
    void signIn(const ServerRequest &request, ResponseCallback respond);
    void refresh(const ServerRequest &request, ResponseCallback respond);
    /// Revokes the credential of \p request, which must be a device or have \p scope.
    void signOut(AccessScope scope, const ServerRequest &request, ResponseCallback respond);
    void changePassword(const ServerRequest &request, ResponseCallback respond);
    void deleteAccount(const ServerRequest &request, ResponseCallback respond);
    void listCredentials(CredentialGroup group, const ServerRequest &request, ResponseCallback respond);
    void revokeCredential(CredentialGroup group, const QString &id, const ServerRequest &request,
                          ResponseCallback respond);
    void createApiToken(const ServerRequest &request, ResponseCallback respond);
    /// \p page has the address and the authority of the response.
    void createPairing(const Pairing &page, const ServerRequest &request, ResponseCallback respond);
    void pairPhone(const ServerRequest &request, ResponseCallback respond);
    /// Responds with the result of isAccountLost() for \p accountId.
    void readPhoneAccount(const QString &accountId, const ServerRequest &request, ResponseCallback respond);
    /// Stops the password worker. Queued and later password checks fail with 503.
    void stop() { m_passwordWorker.stop(); }

private:
    ServerResponse signUpWithinLimit(const SignUpRequest &request, const QByteArray &client);
    /// Authenticates the device, decodes the body with \p decode, and runs \p handler on the password worker.
    template<typename Body>
    void handleWithPassword(const ServerRequest &request, Decoded<Body> (*decode)(const QByteArray &),
                            ServerResponse (AccountService::*handler)(const Actor &, const Body &),
                            ResponseCallback respond);
    QList<Credential> credentials(Transaction &transaction, const Actor &actor, CredentialGroup group) const;
    /// Returns a task that runs \p handler if \p request comes from a signed-in device.
    TransactionExecutor::Task deviceTask(const ServerRequest &request, Authenticator::ActorHandler handler,
                                         ResponseCallback respond);

    TransactionExecutor &m_executor;
    Authenticator &m_authenticator;
    AccountService &m_accounts;
    const Clock &m_clock;
    const bool m_isRegistrationOpen;
    std::optional<RateLimiter> m_signUpLimiter;              ///< by client address
    RateLimiter m_codeLimiter{10, std::chrono::seconds(30)}; ///< for pairPhone(), by client address
    PasswordWorker m_passwordWorker;
};

} // namespace daybook::server

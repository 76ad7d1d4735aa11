#pragma once

#include "app/server/auth/credentialrepository.h"
#include "app/server/auth/ratelimiter.h"
#include "app/server/auth/sessionrepository.h"
#include "app/server/storage/transactionalhandler.h"

namespace daybook::server {

/// The grant of a device session that was started with Daybook 2.0 or earlier.
inline constexpr QLatin1StringView oldSessionMark("before-3.0");

/// Whether an endpoint requires the Daybook-Account header.
enum class AccountHeader { Required, Optional };

/// The kinds of requests that are counted separately, so that a device with a long queue can still revoke a
/// token.
enum class RequestBudget { Records, AccountManagement };

/// The conditions under which an endpoint accepts an authenticated request.
struct AccessRule
{
    AccountHeader accountHeader = AccountHeader::Required;
    AccessScope tokenScope = AccessScope::Device; ///< the scope that is accepted in addition to devices
    bool allowsDisabledAccount = false;
    RequestBudget budget = RequestBudget::Records;
};

/// Wraps request handlers with the checks of the token, its scope, the account's status and the
/// Daybook-Account and Daybook-Checkpoint headers, and the rate limits. Thread-safe.
class Authenticator
{
public:
    using ActorHandler = std::function<ServerResponse(Transaction &, const Actor &)>;

    /// Limits each device and API token to \p requestsPerMinute, or not at all if it is 0. Together, an
    /// account's credentials of one scope get ten times as much, so that new credentials cannot raise the
    /// rate indefinitely.
    Authenticator(const Clock &clock, SessionLifetimes lifetimes, int requestsPerMinute);

    /// Returns the sessions in \p transaction at the current time.
    SessionRepository sessions(Transaction &transaction) const
    {
        return {transaction, m_clock.now(), m_lifetimes};
    }
    /// Returns the credentials of all kinds in \p transaction at the current time.
    CredentialRepository credentials(Transaction &transaction) const
    {
        return {transaction, m_clock.now(), m_lifetimes.idle};
    }

    /// Returns a handler that authenticates \p request and then runs \p handler, or responds with 400, 401,
    /// 403 or 409. Adds both headers to the response of \p handler.
    TransactionalHandler withAuth(const ServerRequest &request, AccessRule rule, ActorHandler handler) const;
    /// Like withAuth(), but also responds with 429 if the credential is over its rate limit.
    TransactionalHandler withAuthAndRateLimit(const ServerRequest &request, AccessRule rule,
                                              ActorHandler handler);
    /// Counts one request of \p actor. Returns a 429 response if the credential is over its limit.
    std::optional<ServerResponse> checkRateLimit(const Transaction &transaction, const Actor &actor,
                                                 RequestBudget budget = RequestBudget::Records);

private:
    const Clock &m_clock;
    const SessionLifetimes m_lifetimes;
    std::mutex m_limiterMutex; ///< makes the check of both limiters atomic
    std::optional<RateLimiter> m_credentialLimiter;
    std::optional<RateLimiter> m_scopeLimiter;
};

} // namespace daybook::server

#pragma once

#include "sync/server/auth/ratelimiter.h"
#include "sync/server/auth/sessionrepository.h"
#include "sync/server/storage/transactionalhandler.h"

namespace daybook::server {

/// Wraps request handlers with the access token check, the checks of the Daybook-Account and
/// Daybook-Checkpoint headers, and the per-account rate limit. Thread-safe.
class Authenticator
{
public:
    using ActorHandler = std::function<ServerResponse(Transaction &, const Actor &)>;

    /// Limits each account to \p requestsPerMinute, or not at all if it is 0.
    Authenticator(const Clock &clock, std::chrono::seconds accessTokenLifetime, int requestsPerMinute);

    /// Returns a handler that authenticates \p request and then runs \p handler, or responds with 400, 401,
    /// 403 or 409. Adds both headers to the response of \p handler.
    TransactionalHandler withAuth(const ServerRequest &request, AccountHeader accountHeader,
                                  ActorHandler handler) const;
    /// Like withAuth(), but also responds with 429 if the account is over its rate limit.
    TransactionalHandler withAuthAndRateLimit(const ServerRequest &request, AccountHeader accountHeader,
                                              ActorHandler handler);
    /// Counts one request of \p actor. Returns a 429 response if the account is over its limit.
    std::optional<ServerResponse> checkRateLimit(const Transaction &transaction, const Actor &actor);

private:
    const Clock &m_clock;
    const std::chrono::seconds m_accessTokenLifetime;
    std::optional<RateLimiter> m_rateLimiter;
};

} // namespace daybook::server

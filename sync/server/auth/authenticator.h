#pragma once

#include "sync/server/auth/ratelimiter.h"
#include "sync/server/auth/sessionrepository.h"
#include "sync/server/storage/transactionalhandler.h"

namespace daybook::server {

/// What comes before everything else in a request of somebody who has signed in: whose token it is, whether
/// the account is the one the request names, how often that account asks. **Thread:** any.
class Authenticator
{
public:
    using ActorHandler = std::function<ServerResponse(Transaction &, const Actor &)>;

    /// \p requestsPerMinute of one account; 0: as many as it likes.
    Authenticator(const Clock &clock, std::chrono::seconds accessTokenLifetime, int requestsPerMinute);

    /// Runs \p handler with the actor of the request's token, or answers 401, 400 or 403.
    /// Adds the Daybook-Account header to the handler's response.
    TransactionalHandler withAuth(const ServerRequest &request, AccountHeader accountHeader,
                                  ActorHandler handler) const;
    /// The same, and 429 where the account asks too often.
    TransactionalHandler withAuthAndRateLimit(const ServerRequest &request, AccountHeader accountHeader,
                                              ActorHandler handler);
    /// Counts one request of the account. Empty: it may go on.
    std::optional<ServerResponse> checkRateLimit(const Transaction &transaction, const Actor &actor);

private:
    const Clock &m_clock;
    const std::chrono::seconds m_accessTokenLifetime;
    std::optional<RateLimiter> m_rateLimiter;
};

} // namespace daybook::server

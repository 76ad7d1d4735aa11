#include "sync/server/auth/authenticator.h"

#include "sync/protocol/endpoints.h"
#include "sync/server/common/response.h"
#include "sync/server/records/accounthistory.h"

namespace daybook::server {

Authenticator::Authenticator(const Clock &clock, std::chrono::seconds accessTokenLifetime,
                             int requestsPerMinute)
    : m_clock(clock),
      m_accessTokenLifetime(accessTokenLifetime)
{
    if (requestsPerMinute > 0)
        m_rateLimiter.emplace(requestsPerMinute,
                              std::chrono::microseconds(std::chrono::minutes(1)) / requestsPerMinute);
}

TransactionalHandler Authenticator::withAuth(const ServerRequest &request, AccountHeader accountHeader,
                                             ActorHandler handler) const
{
    return [this, request, accountHeader, handler = std::move(handler)](Transaction &transaction) {
        const Decoded<Actor> actor =
            SessionRepository(transaction, m_clock.now(), m_accessTokenLifetime).authenticate(request);
        if (const auto *problem = std::get_if<Problem>(&actor)) {
            // If the previous attempt may have committed, a 401 would wrongly imply that it did not.
            if (transaction.isPreviousCommitInDoubt())
                transaction.requestRetry();
            return problemResponse(*problem);
        }
        if (transaction.needsRestartAsWrite())
            return ServerResponse{};
        const auto &authenticated = std::get<Actor>(actor);
        if (const auto problem = checkAccount(request, authenticated, accountHeader))
            return problemResponse(*problem);
        const QByteArray accountId = authenticated.account.accountId.toLatin1();
        AccountHistory history(transaction, authenticated.id);
        if (const auto rejection = history.checkRequest(request))
            return withAccountHeader(*rejection, accountId);
        ServerResponse response = handler(transaction, authenticated);
        response.headers.emplaceBack(header::checkpoint, history.current().toText());
        return withAccountHeader(std::move(response), accountId);
    };
}

TransactionalHandler Authenticator::withAuthAndRateLimit(const ServerRequest &request,
                                                         AccountHeader accountHeader, ActorHandler handler)
{
    return withAuth(request, accountHeader,
                    [this, handler = std::move(handler)](Transaction &transaction, const Actor &actor) {
                        const auto rejection = checkRateLimit(transaction, actor);
                        return rejection ? *rejection : handler(transaction, actor);
                    });
}

std::optional<ServerResponse> Authenticator::checkRateLimit(const Transaction &transaction,
                                                            const Actor &actor)
{
    // If the previous commit is in doubt, that attempt has already counted the request.
    if (!m_rateLimiter || transaction.isPreviousCommitInDoubt())
        return std::nullopt;
    const std::chrono::seconds retryAfter =
        m_rateLimiter->tryAcquire(QByteArray::number(actor.id), m_clock.steady());
    if (retryAfter == std::chrono::seconds::zero())
        return std::nullopt;
    return rateLimitedResponse(QStringLiteral("This account has exceeded its request limit."), retryAfter);
}

} // namespace daybook::server

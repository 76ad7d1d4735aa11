#include "sync/server/auth/authenticator.h"

#include "sync/server/common/response.h"

namespace daybook {

Entrance::Entrance(const Clock &clock, std::chrono::seconds accessTokenLifetime, int requestsPerMinute)
    : m_clock(clock),
      m_accessTokenLifetime(accessTokenLifetime)
{
    if (requestsPerMinute > 0)
        m_requests.emplace(requestsPerMinute,
                           std::chrono::microseconds(std::chrono::minutes(1)) / requestsPerMinute);
}

Handler Entrance::identified(const ServerRequest &request, AccountHeader need, ActorHandler handler) const
{
    return [this, request, need, handler = std::move(handler)](StorageTransaction &transaction) {
        const Decoded<Actor> actor =
            Sessions(transaction, m_clock.now(), m_accessTokenLifetime).authenticate(request);
        if (const auto *problem = std::get_if<Problem>(&actor)) {
            if (transaction.followsLostCommit()) // the session has ended in between
                transaction.runAgain();
            return problemReply(*problem);
        }
        if (transaction.isToBeRepeatedAsWrite())
            return ServerReply{};
        const auto &known = std::get<Actor>(actor);
        if (const auto problem = checkAccount(request, known, need))
            return problemReply(*problem);
        return withAccount(handler(transaction, known), known.account.accountId.toLatin1());
    };
}

Handler Entrance::admitted(const ServerRequest &request, AccountHeader need, ActorHandler handler)
{
    return identified(
        request, need,
        [this, handler = std::move(handler)](StorageTransaction &transaction, const Actor &actor) {
            const auto refused = tooOften(transaction, actor);
            return refused ? *refused : handler(transaction, actor);
        });
}

std::optional<ServerReply> Entrance::tooOften(const StorageTransaction &transaction, const Actor &actor)
{
    if (!m_requests || transaction.followsLostCommit()) // it has been counted
        return std::nullopt;
    const std::chrono::seconds wait = m_requests->take(QByteArray::number(actor.id), m_clock.steady());
    if (wait == std::chrono::seconds::zero())
        return std::nullopt;
    return rateLimited(QStringLiteral("This account asks too often."), wait);
}

} // namespace daybook

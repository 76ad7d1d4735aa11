#include "app/server/auth/authenticator.h"

#include "app/server/auth/accounthistory.h"
#include "app/server/common/response.h"
#include "sync/internal/protocol/endpoints.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 scopeLimitFactor = 10;

/// Returns a problem if the Daybook-Account header is invalid, names an account other than that of \p actor,
/// or is missing although required.
std::optional<Problem> checkAccount(const ServerRequest &request, const Actor &actor,
                                    AccountHeader accountHeader)
{
    const QList<QByteArray> lines = request.headerValues(header::account);
    if (lines.isEmpty() && accountHeader == AccountHeader::Optional)
        return std::nullopt;
    if (lines.size() != 1 || lines.first().isEmpty())
        return Problem{ProblemCode::AccountHeaderMissing,
                       u"A single Daybook-Account header with the account ID is required."_s};
    if (QString::fromLatin1(lines.first()) != actor.account.accountId)
        return Problem{ProblemCode::AccountMismatch,
                       u"The Daybook-Account header does not match the signed-in account."_s};
    return std::nullopt;
}

/// Returns a 403 problem unless \p rule admits \p actor.
std::optional<Problem> checkAccess(const Actor &actor, AccessRule rule)
{
    if (actor.isDisabled && !rule.allowsDisabledAccount)
        return accountDisabledProblem();
    if (actor.scope == AccessScope::Device || actor.scope == rule.tokenScope)
        return std::nullopt;
    if (actor.scope == AccessScope::Phone)
        return Problem{ProblemCode::Forbidden, u"A phone can use only the requests under /v1/phone."_s};
    if (actor.scope == AccessScope::AddOnly)
        return Problem{ProblemCode::Forbidden,
                       u"This API token is add-only. Use it with POST /v1/readings."_s};
    return Problem{ProblemCode::Forbidden, u"This API token is read-only. Use it with GET /v1/changes."_s};
}

/// Returns a temporary problem for a client before 3.0, so that it keeps its queue until it is upgraded. It
/// would otherwise write records in the old format. Only the default user agent of Qt distinguishes it from
/// its successor.
std::optional<Problem> checkClientVersion(const ServerRequest &request, const Actor &actor)
{
    if (!actor.grants.contains(oldSessionMark) ||
        request.headerValues("User-Agent").value(0) != "Mozilla/5.0")
        return std::nullopt;
    return Problem{
        ProblemCode::StorageUnavailable,
        u"This version of Daybook is too old for the server. Upgrade it; unsent changes stay on the device."_s};
}

} // namespace

Authenticator::Authenticator(const Clock &clock, SessionLifetimes lifetimes, int requestsPerMinute)
    : m_clock(clock),
      m_lifetimes(lifetimes)
{
    if (requestsPerMinute <= 0)
        return;
    const auto interval = std::chrono::microseconds(std::chrono::minutes(1)) / requestsPerMinute;
    m_credentialLimiter.emplace(requestsPerMinute, interval);
    m_scopeLimiter.emplace(requestsPerMinute * scopeLimitFactor, interval / scopeLimitFactor);
}

TransactionalHandler Authenticator::withAuth(const ServerRequest &request, AccessRule rule,
                                             ActorHandler handler) const
{
    return [this, request, rule, handler = std::move(handler)](Transaction &transaction) {
        const Decoded<Actor> actor = sessions(transaction).authenticate(request);
        if (!actor) {
            // If the previous attempt may have committed, a 401 would wrongly imply that it did not.
            if (transaction.isPreviousCommitInDoubt())
                transaction.requestRetry();
            return problemResponse(actor.error());
        }
        if (transaction.needsRestartAsWrite())
            return ServerResponse{};
        if (const auto problem = checkAccess(*actor, rule))
            return problemResponse(*problem);
        if (const auto problem = checkClientVersion(request, *actor))
            return problemResponse(*problem);
        if (const auto problem = checkAccount(request, *actor, rule.accountHeader))
            return problemResponse(*problem);
        const QByteArray accountId = actor->account.accountId.toLatin1();
        AccountHistory history(transaction, actor->id);
        if (const auto rejection = history.checkRequest(request))
            return withAccountHeader(*rejection, accountId);
        ServerResponse response = handler(transaction, *actor);
        response.headers.emplaceBack(header::checkpoint, history.current().toText());
        return withAccountHeader(std::move(response), accountId);
    };
}

TransactionalHandler Authenticator::withAuthAndRateLimit(const ServerRequest &request, AccessRule rule,
                                                         ActorHandler handler)
{
    return withAuth(request, rule,
                    [this, rule, handler = std::move(handler)](Transaction &transaction, const Actor &actor) {
                        const auto rejection = checkRateLimit(transaction, actor, rule.budget);
                        return rejection ? *rejection : handler(transaction, actor);
                    });
}

std::optional<ServerResponse> Authenticator::checkRateLimit(const Transaction &transaction,
                                                            const Actor &actor, RequestBudget budget)
{
    // If the previous commit is in doubt, that attempt has already counted the request.
    if (!m_credentialLimiter || transaction.isPreviousCommitInDoubt())
        return std::nullopt;
    const Milliseconds now = m_clock.steady();
    const QByteArray scopeKey = QByteArray::number(actor.id) + accessScopeName(actor.scope).toLatin1() +
                                QByteArray::number(static_cast<int>(budget));
    const QByteArray credentialKey = scopeKey + actor.credentialId.toLatin1();
    // A rejected request counts toward neither limit. Otherwise, one credential could exhaust the shared
    // limit.
    const std::lock_guard lock(m_limiterMutex);
    if (const auto delay = m_credentialLimiter->retryAfter(credentialKey, now); delay.count() > 0)
        return rateLimitedResponse(u"This device or API token has exceeded its request limit."_s, delay);
    if (const auto delay = m_scopeLimiter->tryAcquire(scopeKey, now); delay.count() > 0)
        return rateLimitedResponse(u"This account has exceeded its request limit."_s, delay);
    m_credentialLimiter->tryAcquire(credentialKey, now);
    return std::nullopt;
}

} // namespace daybook::server

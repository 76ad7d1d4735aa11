#include "sync/account/tokenprovider.h"

#include "sync/internal/logging.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"

#include <QLockFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using TokenResultKind = TokenResult::Kind;

constexpr Milliseconds lockPollInterval{200};
/// Longer than any refresh, so that only the lock of a dead process becomes stale.
constexpr Milliseconds staleLockAge = std::chrono::seconds(90);
/// If a token is rejected this soon after a refresh, another refresh would not help.
constexpr Milliseconds recentRefreshPeriod = std::chrono::minutes(1);

std::optional<SessionResource> decodeRefreshReply(const TransportReply &reply)
{
    return isServerOk(reply) ? decodeSession(reply.body) : std::nullopt;
}

} // namespace

TokenProvider::TokenProvider(Account account, Transport &transport, TokenStore &tokenStore,
                             std::unique_ptr<AbstractTimer> timer, const Clock &clock)
    : m_account(std::move(account)),
      m_transport(transport),
      m_tokenStore(tokenStore),
      m_timer(std::move(timer)),
      m_clock(clock)
{
    m_timer->setCallback([this] { process(); });
}

TokenProvider::~TokenProvider() = default;

template<typename Callback>
auto TokenProvider::guarded(Callback callback)
{
    return [callback = std::move(callback), generation = *m_generation,
            weakGeneration = std::weak_ptr(m_generation)](auto &&...arguments) {
        if (const auto currentGeneration = weakGeneration.lock();
            currentGeneration && *currentGeneration == generation)
            callback(std::forward<decltype(arguments)>(arguments)...);
    };
}

void TokenProvider::requestToken(Handler handler) { enqueue(std::move(handler)); }

void TokenProvider::requestTokenAfterRejection(const QString &accessToken, Handler handler)
{
    if (m_tokenPair && m_tokenPair->accessToken == accessToken)
        m_isTokenRejected = true;
    enqueue(std::move(handler));
}

void TokenProvider::markAccepted(const QString &accessToken)
{
    if (m_tokenPair && m_tokenPair->accessToken == accessToken)
        m_refreshedAt.reset();
}

void TokenProvider::reset()
{
    ++*m_generation; // Invalidate the callbacks of the previous session.
    m_call.reset();
    m_lock.reset();
    m_timer->stop();
    m_tokenPair.reset();
    m_refreshedAt.reset();
    m_isTokenRejected = m_hasSessionEnded = m_isBusy = false;
    if (!m_pendingHandlers.empty())
        enqueue(nullptr);
}

void TokenProvider::enqueue(Handler handler)
{
    if (handler)
        m_pendingHandlers.push_back(std::move(handler));
    if (m_isBusy)
        return;
    m_isBusy = true;
    m_timer->start(Milliseconds(0));
}

void TokenProvider::process()
{
    if (m_hasSessionEnded || !m_tokenStore.isForServer(m_account.serverOrigin))
        endSession();
    else if (!m_tokenPair)
        loadTokens();
    else if (m_isTokenRejected)
        lockAndRefresh();
    else
        finish({TokenResultKind::Token, m_tokenPair->accessToken, {}});
}

void TokenProvider::loadTokens()
{
    m_tokenStore.load(guarded([this](const Result<std::optional<TokenPair>> &stored) {
        if (!stored)
            fail(TokenResultKind::StoreFailed, stored.error());
        else if (*stored)
            useTokens(**stored, {});
        else
            endSession();
    }));
}

/// Acquires the refresh lock and reloads the tokens before refreshing, because another process may have
/// refreshed them already.
void TokenProvider::lockAndRefresh()
{
    if (const QString path = m_tokenStore.refreshLockPath(); !path.isEmpty()) {
        m_lock = std::make_unique<QLockFile>(path);
        m_lock->setStaleLockTime(staleLockAge);
        if (!m_lock->tryLock(0)) {
            if (m_lock->error() != QLockFile::LockFailedError)
                return fail(TokenResultKind::StoreFailed,
                            {ErrorKind::Credentials, u"cannot create the lock file for the token refresh"_s});
            return m_timer->start(lockPollInterval); // The timer calls process() again.
        }
    }
    m_tokenStore.load(guarded([this](const Result<std::optional<TokenPair>> &stored) {
        if (!stored)
            return fail(TokenResultKind::StoreFailed, stored.error());
        const std::optional<TokenPair> &pair = *stored;
        if (pair && pair->accessToken != m_tokenPair->accessToken)
            useTokens(*pair, {});
        else if (!pair || isRecentlyRefreshed())
            endSession();
        else
            refresh(*pair);
    }));
}

void TokenProvider::refresh(const TokenPair &stored)
{
    qCDebug(lcSync) << "refreshing the session of account" << m_account.id.key();
    m_call = m_transport.send(
        refreshRequest(m_account.serverOrigin, stored.refreshToken),
        guarded([this, stored](const TransportReply &reply) { handleRefreshReply(stored, reply); }));
}

void TokenProvider::handleRefreshReply(const TokenPair &used, const TransportReply &reply)
{
    if (const std::optional<SessionResource> refreshed = decodeRefreshReply(reply)) {
        if (refreshed->account.accountId != m_account.serverAccountId)
            return endSession();
        return storeTokens({refreshed->accessToken, refreshed->refreshToken});
    }
    const ClassifiedResponse response = classifyFailure(reply, m_clock.now());
    const Error error{ErrorKind::Network, response.outcome.errorDetail, response.outcome.errorCode};
    if (response.kind == ClassifiedResponse::Kind::SessionExpired)
        handleRefreshRejected(used);
    else if (response.kind == ClassifiedResponse::Kind::NotReachable)
        finish({TokenResultKind::NotReachable, {}, {}, error, reply.untrustedCertificate});
    else
        fail(TokenResultKind::Unavailable, error, response.retryAfter);
}

/// Stores \p tokens and uses them only if that succeeds, because their first use invalidates the previous
/// tokens.
void TokenProvider::storeTokens(const TokenPair &tokens)
{
    failpoint(Failpoint::TokensRefreshed);
    m_tokenStore.store(tokens, guarded([this, tokens](const Result<void> &stored) {
                           failpoint(Failpoint::TokensStored);
                           if (stored)
                               useTokens(tokens, m_clock.now());
                           else
                               fail(TokenResultKind::StoreFailed, stored.error());
                       }));
}

/// Ends the session, unless a process that does not share the lock has stored newer tokens.
void TokenProvider::handleRefreshRejected(const TokenPair &used)
{
    m_tokenStore.load(guarded([this, used](const Result<std::optional<TokenPair>> &stored) {
        if (stored && *stored && **stored != used)
            return useTokens(**stored, {});
        m_tokenStore.clear(guarded([this](const Result<void> &) { endSession(); }));
    }));
}

/// Returns true if the access token is too new to have expired. An older token may have expired without being
/// used, for example while the system was suspended.
bool TokenProvider::isRecentlyRefreshed() const
{
    return m_refreshedAt && std::chrono::abs(m_clock.now() - *m_refreshedAt) < recentRefreshPeriod;
}

void TokenProvider::useTokens(const TokenPair &tokens, std::optional<Instant> refreshedAt)
{
    m_tokenPair = tokens;
    m_refreshedAt = refreshedAt;
    m_isTokenRejected = false;
    finish({TokenResultKind::Token, tokens.accessToken, {}});
}

void TokenProvider::endSession()
{
    m_hasSessionEnded = true;
    fail(TokenResultKind::SessionEnded, {ErrorKind::Credentials, u"the session has ended"_s});
}

void TokenProvider::fail(TokenResultKind kind, const Error &error, std::optional<Milliseconds> retryAfter)
{
    finish({kind, {}, retryAfter, error});
}

void TokenProvider::finish(const TokenResult &result)
{
    m_isBusy = false;
    m_lock.reset();
    m_call.reset();
    const std::vector<Handler> handlers = std::exchange(m_pendingHandlers, {});
    for (const Handler &handler : handlers)
        handler(result);
}

} // namespace daybook

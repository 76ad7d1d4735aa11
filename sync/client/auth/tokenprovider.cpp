#include "sync/client/auth/tokenprovider.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/client/retry/responseclassifier.h"
#include "sync/core/logging.h"
#include "sync/protocol/messages.h"
#include "sync/testhooks/failpoint.h"

#include <QLockFile>

namespace daybook {

namespace {

using TokenResultKind = TokenResult::Kind;

constexpr Milliseconds lockPollInterval{200};
/// Longer than a refresh can take, so that only the lock of a dead process is taken over.
constexpr Milliseconds staleLockAge = std::chrono::seconds(90);
/// Who refuses a token sooner than that would refuse the next one as well.
constexpr Milliseconds recentRefreshPeriod = std::chrono::minutes(1);

std::optional<SessionResource> decodeRefreshReply(const TransportReply &reply)
{
    const bool isSuccess = reply.completion == TransportReply::Completion::Complete && reply.status == 200;
    return isSuccess && hasProtocolHeader(reply) ? decodeSession(reply.body) : std::nullopt;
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

template<typename Step>
auto TokenProvider::guarded(Step callback)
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
    ++*m_generation; // what is under way was for the old session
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
    if (m_hasSessionEnded)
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

/// Takes the lock of this account's tokens, waiting while another process refreshes, and looks at what is
/// stored before anything is sent: that process may have done it.
void TokenProvider::lockAndRefresh()
{
    if (const QString path = m_tokenStore.refreshLockPath(); !path.isEmpty()) {
        m_lock = std::make_unique<QLockFile>(path);
        m_lock->setStaleLockTime(staleLockAge);
        if (!m_lock->tryLock(0)) {
            if (m_lock->error() != QLockFile::LockFailedError)
                return fail(
                    TokenResultKind::StoreFailed,
                    {ErrorKind::Credentials, QStringLiteral("the lock file of the session cannot be made")});
            return m_timer->start(lockPollInterval); // and begin() again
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

/// A pair that cannot be kept is not used either: its first use would make the stored one worthless.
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

/// Somebody who could not see the lock may have been faster; otherwise the stored pair is worth nothing any
/// more.
void TokenProvider::handleRefreshRejected(const TokenPair &used)
{
    m_tokenStore.load(guarded([this, used](const Result<std::optional<TokenPair>> &stored) {
        if (stored && *stored && **stored != used)
            return useTokens(**stored, {});
        m_tokenStore.clear(guarded([this](const Result<void> &) { endSession(); }));
    }));
}

/// Later it may have expired unused, as on a computer that fell asleep.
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
    fail(TokenResultKind::SessionEnded, {ErrorKind::Credentials, QStringLiteral("the session has ended")});
}

void TokenProvider::fail(TokenResultKind kind, const Error &error, std::optional<Milliseconds> retryAfter)
{
    finish({kind, {}, retryAfter, error});
}

void TokenProvider::finish(const TokenResult &finish)
{
    m_isBusy = false;
    m_lock.reset();
    m_call.reset();
    const std::vector<Handler> handlers = std::exchange(m_pendingHandlers, {});
    for (const Handler &handler : handlers)
        handler(finish);
}

} // namespace daybook

#pragma once

#include "sync/account/tokensource.h"
#include "sync/account/tokenstore.h"
#include "sync/core/account/account.h"
#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/network/abstracttimer.h"
#include "sync/network/transport.h"

#include <QString>

#include <functional>
#include <memory>
#include <vector>

class QLockFile;

namespace daybook {

/// Provides the access token of a password session, and refreshes it on demand.
///
/// Only a 401 response marks a token as expired; the local clock never does. Concurrent callers share one
/// refresh request, and a lock file serializes refreshes across processes. New tokens are stored before use.
///
/// The session ends if a token is rejected within a minute of its refresh and markAccepted() was not called
/// for it.
class DAYBOOKSYNC_EXPORT TokenProvider final : public TokenSource
{
public:
    /// \p transport, \p tokenStore and \p clock must outlive this object.
    TokenProvider(Account account, Transport &transport, TokenStore &tokenStore,
                  std::unique_ptr<AbstractTimer> timer, const Clock &clock);
    ~TokenProvider() override;
    Q_DISABLE_COPY_MOVE(TokenProvider)

    void requestToken(Handler handler) override;
    void requestTokenAfterRejection(const QString &accessToken, Handler handler) override;
    void markAccepted(const QString &accessToken) override;
    void reset() override;

private:
    void enqueue(Handler handler);
    void process();
    void loadTokens();
    void lockAndRefresh();
    void refresh(const TokenPair &stored);
    void handleRefreshReply(const TokenPair &used, const TransportReply &reply);
    void storeTokens(const TokenPair &tokens);
    void handleRefreshRejected(const TokenPair &used);

    bool isRecentlyRefreshed() const;
    void useTokens(const TokenPair &tokens, std::optional<Instant> refreshedAt);
    void endSession();
    void fail(TokenResult::Kind kind, const Error &error, std::optional<Milliseconds> retryAfter = {});
    void finish(const TokenResult &result);
    /// Wraps \p callback so that it does nothing after this object is destroyed or reset.
    template<typename Callback>
    auto guarded(Callback callback);

    Account m_account;
    Transport &m_transport;
    TokenStore &m_tokenStore;
    std::unique_ptr<AbstractTimer> m_timer;
    const Clock &m_clock;

    std::optional<TokenPair> m_tokenPair;
    bool m_isTokenRejected = false;       ///< the server responded with 401
    std::optional<Instant> m_refreshedAt; ///< cleared after the server accepts the token
    bool m_hasSessionEnded = false;

    std::vector<Handler> m_pendingHandlers;
    bool m_isBusy = false; ///< true from enqueue() until finish()
    std::unique_ptr<QLockFile> m_lock;
    std::unique_ptr<TransportCall> m_call;
    std::shared_ptr<int> m_generation = std::make_shared<int>(0); ///< incremented by reset()
};

} // namespace daybook

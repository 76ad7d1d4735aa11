#pragma once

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

/// The result of requesting an access token from TokenProvider.
struct TokenResult
{
    enum class Kind {
        Token,        ///< accessToken is set
        SessionEnded, ///< the tokens are missing or revoked; the user must sign in again
        NotReachable, ///< the refresh request could not be sent
        Unavailable,  ///< the refresh failed temporarily; retryAfter may be set
        StoreFailed,  ///< the TokenStore failed
    };

    Kind kind = Kind::SessionEnded;
    QString accessToken;
    std::optional<Milliseconds> retryAfter;
    Error error{};                                           ///< set for all kinds except Token
    std::optional<ServerCertificate> untrustedCertificate{}; ///< may be set for NotReachable

    bool operator==(const TokenResult &) const = default;
};

/// Provides the access token of one account and refreshes it on demand.
///
/// Only a 401 response marks a token as expired; the local clock never does. Concurrent callers share one
/// refresh request, and a lock file serializes refreshes across processes. New tokens are stored before use.
///
/// Use it only in the worker's thread. Handlers are called from the event loop and must not destroy this
/// object. The destructor aborts a refresh without calling the handlers.
class TokenProvider
{
public:
    using Handler = std::function<void(const TokenResult &)>;

    /// \p transport, \p tokenStore and \p clock must outlive this object.
    TokenProvider(Account account, Transport &transport, TokenStore &tokenStore,
                  std::unique_ptr<AbstractTimer> timer, const Clock &clock);
    ~TokenProvider();
    TokenProvider(const TokenProvider &) = delete;
    TokenProvider &operator=(const TokenProvider &) = delete;

    /// Calls \p handler with the current access token, loading it from the TokenStore if necessary.
    void requestToken(Handler handler);
    /// Reports that the server rejected \p accessToken with 401, and calls \p handler with a newer token.
    ///
    /// The session ends if a token is rejected within a minute of its refresh and markAccepted() was not
    /// called for it.
    void requestTokenAfterRejection(const QString &accessToken, Handler handler);
    /// Reports that the server responded to \p accessToken with a status other than 401.
    void markAccepted(const QString &accessToken);
    /// Discards the cached tokens and aborts any refresh. Call this after the user has signed in again.
    void reset();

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

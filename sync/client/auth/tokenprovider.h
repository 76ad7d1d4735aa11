#pragma once

#include "sync/client/auth/tokenstore.h"
#include "sync/client/network/transport.h"
#include "sync/client/retry/abstracttimer.h"
#include "sync/core/account.h"
#include "sync/core/clock.h"
#include "sync/core/result.h"

#include <QString>

#include <functional>
#include <memory>
#include <vector>

class QLockFile;

namespace daybook {

/// What became of asking for an access token.
struct TokenResult
{
    enum class Kind {
        Token,        ///< `accessToken` is worth a try
        SessionEnded, ///< refused for good or never there: the person has to sign in again
        NotReachable, ///< a refresh is due and nothing gets out: probe later
        Unavailable,  ///< a refresh is due and no usable answer came: after `retryAfter`, else probe later
        StoreFailed,  ///< the tokens cannot be read or kept; `error` says why
    };

    Kind kind = Kind::SessionEnded;
    QString accessToken;
    std::optional<Milliseconds> retryAfter;
    Error error{};                                           ///< for all but Token
    std::optional<ServerCertificate> untrustedCertificate{}; ///< why nothing gets out

    bool operator==(const TokenResult &) const = default;
};

/// The access token of one account. That a token expired is known from a 401 only, never from this computer's
/// clock. However many requests are refused at once, one refresh goes out, also among several processes (lock
/// file of the TokenStore); a new pair is stored before it is used.
/// **Thread:** the worker's. Handlers are called from its event loop, never from inside a call of this class,
/// and must not destroy it. **Ends:** destroying it aborts a refresh under way and calls nobody.
class TokenProvider
{
public:
    using Handler = std::function<void(const TokenResult &)>;

    /// \p transport, \p tokens and \p clock must outlive it; \p wakeup is used by nobody else.
    TokenProvider(Account account, Transport &transport, TokenStore &tokenStore,
                  std::unique_ptr<AbstractTimer> timer, const Clock &clock);
    ~TokenProvider();
    TokenProvider(const TokenProvider &) = delete;
    TokenProvider &operator=(const TokenProvider &) = delete;

    /// The token to send with.
    void requestToken(Handler handler);
    /// A request with \p accessToken got 401: answers with another token, refreshing where needed. A token
    /// that was refused within a minute of its refresh, before accepted(), ends the session.
    void requestTokenAfterRejection(const QString &accessToken, Handler handler);
    /// The server answered something else than 401 to \p accessToken.
    void markAccepted(const QString &accessToken);
    /// The person signed in again: forgets what is held and reads the stored pair anew.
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
    void finish(const TokenResult &finish);
    /// \p step, unless the session is gone or was renewed by then.
    template<typename Step>
    auto guarded(Step callback);

    Account m_account;
    Transport &m_transport;
    TokenStore &m_tokenStore;
    std::unique_ptr<AbstractTimer> m_timer;
    const Clock &m_clock;

    std::optional<TokenPair> m_tokenPair;
    bool m_isTokenRejected = false;       ///< the server answered 401 to it
    std::optional<Instant> m_refreshedAt; ///< where the server has not accepted the pair so far
    bool m_hasSessionEnded = false;

    std::vector<Handler> m_pendingHandlers;
    bool m_isBusy = false; ///< a step is under way that ends in answer()
    std::unique_ptr<QLockFile> m_lock;
    std::unique_ptr<TransportCall> m_call;
    std::shared_ptr<int> m_generation = std::make_shared<int>(0); ///< counts renewed()
};

} // namespace daybook

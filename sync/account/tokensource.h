#pragma once

#include "sync/core/account/servercertificate.h"
#include "sync/core/clock.h"
#include "sync/core/error.h"

#include <functional>
#include <optional>

namespace daybook {

/// The result of requesting an access token from a TokenSource.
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

/// Provides the access token of one account to the sync worker.
///
/// Use it only in the worker's thread. Handlers are called from the event loop and must not destroy this
/// object. The destructor does not call them.
class DAYBOOKSYNC_EXPORT TokenSource
{
public:
    using Handler = std::function<void(const TokenResult &)>;

    virtual ~TokenSource() = default;
    /// Calls \p handler with an access token.
    virtual void requestToken(Handler handler) = 0;
    /// Reports that the server rejected \p accessToken with 401, and calls \p handler with a newer token.
    virtual void requestTokenAfterRejection(const QString &accessToken, Handler handler) = 0;
    /// Reports that the server responded to \p accessToken with a status other than 401.
    virtual void markAccepted(const QString &accessToken) = 0;
    /// Discards the cached tokens and restarts an unfinished request, after the user has signed in again.
    virtual void reset() = 0;
};

} // namespace daybook

#pragma once

#include "sync/account/tokenrequest.h"
#include "sync/account/tokensource.h"

#include <QFutureWatcher>
#include <QTimer>

namespace daybook {

/// Returns true if \p text consists of printable ASCII characters without spaces, and is not empty.
bool isHeaderToken(const QString &text);

/// Obtains the access tokens from the application's own sign-in, one request at a time.
class OwnTokens final : public TokenSource
{
public:
    /// \p deliver is called in this object's thread, and must pass the request on to the application.
    OwnTokens(QString accountId, std::function<void(const TokenRequest &)> deliver);

    void requestToken(Handler handler) override;
    /// If the server has also rejected the previous token, fails once, so that the worker backs off.
    void requestTokenAfterRejection(const QString &accessToken, Handler handler) override;
    void markAccepted(const QString &) override { m_isReplacementUntested = false; }
    void reset() override;

private:
    TokenRequest start(const QString &rejectedToken);
    void finish();

    QString m_accountId;
    std::function<void(const TokenRequest &)> m_deliver;
    Handler m_handler; ///< set while a request is unfinished
    TokenRequest m_request;
    std::unique_ptr<QFutureWatcher<TokenResult>> m_watcher;
    QTimer m_timeout;
    bool m_isReplacementUntested =
        false; ///< the token replaces a rejected one, and has not been accepted yet
};

} // namespace daybook

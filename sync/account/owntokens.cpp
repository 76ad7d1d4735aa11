#include "sync/account/owntokens.h"

#include "sync/internal/errordetail.h"

#include <QPromise>

#include <algorithm>
#include <atomic>

namespace daybook {

using namespace Qt::StringLiterals;

bool isHeaderToken(const QString &text)
{
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c > u' ' && c <= u'~'; });
}

struct TokenRequest::Response
{
    void set(const TokenResult &result)
    {
        if (isSet.exchange(true))
            return;
        promise.addResult(result);
        promise.finish();
    }

    QPromise<TokenResult> promise;
    std::atomic<bool> isSet = false;
};

void TokenRequest::provide(const QString &token) const
{
    if (!isHeaderToken(token))
        fail(errorDetail(QT_TRANSLATE_NOOP(
            "Error",
            "The token must consist of printable ASCII characters without spaces. Omit \"Bearer\".")));
    else if (m_response)
        m_response->set({TokenResult::Kind::Token, token, {}});
}

void TokenRequest::fail(const QString &reason) const
{
    if (m_response)
        m_response->set(
            {TokenResult::Kind::Unavailable, {}, {}, {ErrorKind::Credentials, reason, u"NO_TOKEN"_s}});
}

void TokenRequest::requireSignIn() const
{
    if (m_response)
        m_response->set({TokenResult::Kind::SessionEnded, {}, {}});
}

OwnTokens::OwnTokens(QString accountId, std::function<void(const TokenRequest &)> deliver)
    : m_accountId(std::move(accountId)),
      m_deliver(std::move(deliver))
{
    m_timeout.setSingleShot(true);
    m_timeout.callOnTimeout([this] {
        m_request.fail(errorDetail(QT_TRANSLATE_NOOP("Error", "The sign-in has provided no token in time.")));
    });
}

void OwnTokens::requestToken(Handler handler)
{
    m_handler = std::move(handler);
    m_deliver(start({}));
}

void OwnTokens::requestTokenAfterRejection(const QString &accessToken, Handler handler)
{
    m_handler = std::move(handler);
    const TokenRequest request = start(accessToken);
    if (std::exchange(m_isReplacementUntested, false))
        request.fail(
            errorDetail(QT_TRANSLATE_NOOP("Error", "The server has rejected a new token. Sign in again.")));
    else
        m_deliver(request);
}

void OwnTokens::reset()
{
    m_isReplacementUntested = false;
    if (m_handler)
        m_deliver(start({}));
}

/// Replaces the current request, whose response is then ignored.
TokenRequest OwnTokens::start(const QString &rejectedToken)
{
    m_watcher = std::make_unique<QFutureWatcher<TokenResult>>();
    m_request.m_accountId = m_accountId;
    m_request.m_rejectedToken = rejectedToken;
    m_request.m_response = std::make_shared<TokenRequest::Response>();
    m_request.m_response->promise.start();
    QObject::connect(m_watcher.get(), &QFutureWatcherBase::finished, m_watcher.get(), [this] { finish(); });
    m_watcher->setFuture(m_request.m_response->promise.future());
    m_timeout.start(std::chrono::minutes(1));
    return m_request;
}

void OwnTokens::finish()
{
    m_timeout.stop();
    const TokenResult result = m_watcher->result();
    m_watcher.release()
        ->deleteLater(); // It is emitting a signal, and the handler can start the next request.
    m_isReplacementUntested = result.kind == TokenResult::Kind::Token && !m_request.rejectedToken().isEmpty();
    std::exchange(m_handler, {})(result);
}

} // namespace daybook

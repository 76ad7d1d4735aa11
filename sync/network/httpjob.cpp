#include "sync/network/httpjob.h"

#include <QNetworkAccessManager>
#include <QNetworkRequest>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslError>
#include <QSslKey>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using Completion = TransportReply::Completion;

void applyAuthorities(QNetworkRequest &request, const TrustedCertificates &trusted)
{
    const QSslCertificate authority = trusted.authority(request.url().authority());
    if (authority.isNull() && trusted.trustsSystemAuthorities())
        return;
    QSslConfiguration configuration = request.sslConfiguration();
    if (authority.isNull()) // Every certificate then causes an error, so that its key is checked.
        configuration.setCaCertificates({});
    else
        configuration.addCaCertificate(authority);
    request.setSslConfiguration(configuration);
}

QNetworkRequest toNetworkRequest(const TransportRequest &request, const TrustedCertificates &trusted,
                                 const RequestHook &hook)
{
    QNetworkRequest result(request.url);
    result.setRawHeader("User-Agent", "DaybookSync"); // The server refuses old clients by Qt's default value.
    if (hook) { // Runs first, so that it cannot redirect the tokens or enable a cache.
        hook(result);
        result.setUrl(request.url);
    }
    if (request.url.scheme() == "https"_L1)
        applyAuthorities(result, trusted);
    for (const auto &[name, value] : request.headers)
        result.setRawHeader(name, value);
    if (!request.acceptsCompression) // By default, Qt accepts compression and decodes the response.
        result.setRawHeader("Accept-Encoding", "identity");
    result.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    result.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    result.setAttribute(QNetworkRequest::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    result.setAttribute(QNetworkRequest::CacheSaveControlAttribute, false);
    result.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    result.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    // Keep the default AuthenticationReuseAttribute: with Manual, Qt never sends the proxy password.
    return result;
}

QNetworkReply *startNetworkReply(QNetworkAccessManager &network, const TrustedCertificates &trusted,
                                 const RequestHook &hook, const TransportRequest &request)
{
    const QNetworkRequest networkRequest = toNetworkRequest(request, trusted, hook);
    if (request.method == "GET")
        return network.get(networkRequest);
    if (request.method == "POST")
        return network.post(networkRequest, request.body);
    if (request.method == "PUT")
        return network.put(networkRequest, request.body);
    if (request.method == "DELETE")
        return network.deleteResource(networkRequest);
    return network.sendCustomRequest(networkRequest, request.method, request.body);
}

/// Returns true if the whole response was received. Qt reports HTTP error statuses as errors too, and puts
/// 407 in the range of connection errors.
bool isCompleteResponse(QNetworkReply::NetworkError error, int status)
{
    if (error == QNetworkReply::ProxyAuthenticationRequiredError)
        return status == 407;
    return status != 0 && (error == QNetworkReply::NoError || error >= QNetworkReply::ContentAccessDenied);
}

} // namespace

HttpJob::HttpJob(QNetworkAccessManager &network, const TrustedCertificates &trusted, const RequestHook &hook,
                 const TransportRequest &request, Transport::Handler handler)
    : QObject(&network),
      m_handler(std::move(handler)),
      m_reply(startNetworkReply(network, trusted, hook, request)),
      m_maxReplyBytes(request.maxReplyBytes)
{
    m_reply->setParent(this);
    connect(m_reply, &QNetworkReply::sslErrors, this,
            [this, trusted](const QList<QSslError> &errors) { handleSslErrors(trusted, errors); });
    connect(m_reply, &QNetworkReply::requestSent, this, [this] { m_mayHaveBeenSent = true; });
    connect(m_reply, &QNetworkReply::uploadProgress, this,
            [this](qint64 sent, qint64) { m_mayHaveBeenSent = m_mayHaveBeenSent || sent > 0; });
    connect(m_reply, &QNetworkReply::readyRead, this, [this] {
        if (isOversized())
            Q_EMIT finished();
    });
    connect(this, &HttpJob::finished, &m_timeoutTimer, &QTimer::stop);
    connect(m_reply, &QNetworkReply::finished, this, &HttpJob::finished);
    m_timeoutTimer.setSingleShot(true);
    m_timeoutTimer.setTimerType(Qt::PreciseTimer); // A coarse timer can fire 5% early.
    connect(&m_timeoutTimer, &QTimer::timeout, this, [this] { finish(timeoutReply(failureCompletion())); });
    m_timeoutTimer.start(request.timeout);
}

/// Ignores \p errors if the key is pinned. Other SSL errors still apply, because Qt may resend the
/// request on a new connection that presents a different certificate.
void HttpJob::handleSslErrors(const TrustedCertificates &trusted, const QList<QSslError> &errors)
{
    const QSslCertificate certificate = m_reply->sslConfiguration().peerCertificate();
    const QByteArray key = certificate.publicKey().toDer();
    const QString server = m_reply->url().authority();
    const QByteArray trustedFingerprint = trusted.trustedFingerprint(server, certificate);
    const QByteArray fingerprint = QCryptographicHash::hash(key, QCryptographicHash::Sha256);
    if (!key.isEmpty() && fingerprint == trustedFingerprint)
        m_reply->ignoreSslErrors(errors);
    else
        m_untrustedCertificate = {server, fingerprint, !trustedFingerprint.isEmpty()};
}

void HttpJob::cancel()
{
    m_handler = nullptr;
    finish({});
}

bool HttpJob::isOversized() const { return m_reply->bytesAvailable() > m_maxReplyBytes; }

void HttpJob::failOversized()
{
    TransportReply oversized = replyWithHeaders();
    oversized.errorText = u"the response exceeds %1 MiB"_s.arg(m_maxReplyBytes / 1024 / 1024);
    finish(oversized);
}

TransportReply HttpJob::replyWithHeaders() const
{
    TransportReply reply;
    reply.status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    for (const auto &[name, value] : m_reply->rawHeaderPairs())
        reply.headers.emplaceBack(name, value);
    return reply;
}

/// The error code cannot show whether the request was sent. Qt reports an unreachable network as an unknown
/// error, and a refused connection may belong to Qt's own resend of the request.
Completion HttpJob::failureCompletion() const
{
    return m_mayHaveBeenSent ? Completion::NoReply : Completion::NotConnected;
}

void HttpJob::deliver()
{
    if (!m_reply)
        return;
    if (isOversized())
        return failOversized();
    const QNetworkReply::NetworkError error = m_reply->error();
    TransportReply reply = replyWithHeaders();
    if (error != QNetworkReply::NoError)
        reply.errorText = m_reply->errorString();
    // Qt 6.4 can report a truncated body as complete if the connection closes before Qt has read the body.
    const bool isTruncated =
        error == QNetworkReply::NoError && reply.status != 204 &&
        m_reply->bytesAvailable() < m_reply->header(QNetworkRequest::ContentLengthHeader).toLongLong();
    if (isCompleteResponse(error, reply.status) && !isTruncated) {
        reply.completion = Completion::Complete;
        reply.body = m_reply->readAll();
    } else {
        reply.completion = failureCompletion();
        if (reply.completion == Completion::NotConnected)
            reply.untrustedCertificate = m_untrustedCertificate;
    }
    finish(reply);
}

void HttpJob::finish(const TransportReply &reply)
{
    m_timeoutTimer.stop();
    // Deleting the reply aborts the request. After abort(), an error that is already queued would cause a
    // warning.
    delete std::exchange(m_reply, nullptr);
    deleteLater();
    if (const Transport::Handler handler = std::exchange(m_handler, nullptr))
        handler(reply);
}

} // namespace daybook

#include "sync/client/network/httpjob.h"

#include <QNetworkAccessManager>
#include <QNetworkRequest>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslError>

namespace daybook {

namespace {

using End = TransportReply::End;

QNetworkRequest networkRequest(const TransportRequest &request)
{
    QNetworkRequest result(request.url);
    for (const auto &[name, value] : request.headers)
        result.setRawHeader(name, value);
    result.setRawHeader("Accept-Encoding", "identity"); // a compressed reply would be another body and ETag
    result.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    result.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    result.setAttribute(QNetworkRequest::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    result.setAttribute(QNetworkRequest::CacheSaveControlAttribute, false);
    result.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    result.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    // Keep the default AuthenticationReuseAttribute: with Manual, Qt never sends the proxy password.
    return result;
}

QNetworkReply *start(QNetworkAccessManager &network, const TransportRequest &request)
{
    const QNetworkRequest networkReady = networkRequest(request);
    if (request.method == "GET")
        return network.get(networkReady);
    if (request.method == "POST")
        return network.post(networkReady, request.body);
    if (request.method == "PUT")
        return network.put(networkReady, request.body);
    if (request.method == "DELETE")
        return network.deleteResource(networkReady);
    return network.sendCustomRequest(networkReady, request.method, request.body);
}

/// The reply was read to its end; an HTTP status may still make it an error to Qt, which counts the refusal
/// of a proxy among the failed connections.
bool isComplete(QNetworkReply::NetworkError error, int status)
{
    if (error == QNetworkReply::ProxyAuthenticationRequiredError)
        return status == 407;
    return status != 0 && (error == QNetworkReply::NoError || error >= QNetworkReply::ContentAccessDenied);
}

} // namespace

NetworkRequest::NetworkRequest(QNetworkAccessManager &network, const TrustedCertificates &trusted,
                               const TransportRequest &request, Transport::Handler handler)
    : QObject(&network),
      m_handler(std::move(handler)),
      m_reply(start(network, request))
{
    m_reply->setParent(this);
    connect(m_reply, &QNetworkReply::sslErrors, this,
            [this, trusted](const QList<QSslError> &errors) { judgeCertificate(trusted, errors); });
    connect(m_reply, &QNetworkReply::requestSent, this, [this] { m_mayHaveLeft = true; });
    connect(m_reply, &QNetworkReply::uploadProgress, this,
            [this](qint64 sent, qint64) { m_mayHaveLeft = m_mayHaveLeft || sent > 0; });
    connect(m_reply, &QNetworkReply::readyRead, this, [this] {
        if (isOversized())
            refuseOversized();
    });
    connect(m_reply, &QNetworkReply::finished, &m_deadline, &QTimer::stop);
    connect(m_reply, &QNetworkReply::finished, this, &NetworkRequest::finished);
    m_deadline.setSingleShot(true);
    m_deadline.setTimerType(Qt::PreciseTimer); // a coarse one may come 5 % early
    connect(&m_deadline, &QTimer::timeout, this, [this] { finish(lateReply(failedEnd())); });
    m_deadline.start(request.deadline);
}

/// Only these errors are passed over, which name the certificate: the request may go out again on another
/// connection, and find another server there.
void NetworkRequest::judgeCertificate(const TrustedCertificates &trusted, const QList<QSslError> &errors)
{
    const QSslCertificate shown = m_reply->sslConfiguration().peerCertificate();
    const QString server = m_reply->url().authority();
    const QByteArray known = trusted.fingerprintOf(server);
    const QByteArray fingerprint = shown.digest(QCryptographicHash::Sha256);
    if (!shown.isNull() && fingerprint == known)
        m_reply->ignoreSslErrors(errors);
    else
        m_untrusted = {server, fingerprint, !known.isEmpty()};
}

void NetworkRequest::abandon()
{
    m_handler = nullptr;
    finish({});
}

bool NetworkRequest::isOversized() const { return m_reply->bytesAvailable() > maximumReplyBytes; }

void NetworkRequest::refuseOversized()
{
    TransportReply oversized = head();
    oversized.errorText = QStringLiteral("the reply is over 1 MiB");
    finish(oversized);
}

TransportReply NetworkRequest::head() const
{
    TransportReply reply;
    reply.status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    for (const auto &[name, value] : m_reply->rawHeaderPairs())
        reply.headers.emplaceBack(name, value);
    return reply;
}

/// Which error it was says nothing: an unreachable network is an unknown one to Qt, and a refused connection
/// may be the second of the same request.
End NetworkRequest::failedEnd() const { return m_mayHaveLeft ? End::NoReply : End::NotConnected; }

void NetworkRequest::deliver()
{
    if (isOversized())
        return refuseOversized();
    const QNetworkReply::NetworkError error = m_reply->error();
    TransportReply reply = head();
    if (error != QNetworkReply::NoError)
        reply.errorText = m_reply->errorString();
    // Qt 6.4 can report a truncated body as complete if the connection closes before Qt has read the body.
    const bool isTruncated =
        error == QNetworkReply::NoError && reply.status != 204 &&
        m_reply->bytesAvailable() < m_reply->header(QNetworkRequest::ContentLengthHeader).toLongLong();
    if (isComplete(error, reply.status) && !isTruncated) {
        reply.end = End::Complete;
        reply.body = m_reply->readAll();
    } else {
        reply.end = failedEnd();
        if (reply.end == End::NotConnected)
            reply.untrusted = m_untrusted;
    }
    finish(reply);
}

void NetworkRequest::finish(const TransportReply &reply)
{
    m_deadline.stop();
    m_reply->disconnect(this);
    if (m_reply->error() == QNetworkReply::NoError) // Qt warns if a reply that has failed is aborted.
        m_reply->abort();
    deleteLater();
    if (const Transport::Handler handler = std::exchange(m_handler, nullptr))
        handler(reply);
}

} // namespace daybook

#include "sync/network/networktransport.h"

#include "sync/network/httpjob.h"
#include "sync/network/proxy.h"

#include <QCryptographicHash>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

class NetworkCall final : public TransportCall
{
public:
    explicit NetworkCall(HttpJob *job) : m_job(job) {}
    ~NetworkCall() override
    {
        if (m_job)
            m_job->cancel();
    }

private:
    QPointer<HttpJob> m_job;
};

/// Returns a handler that names \p proxy in a connection error, and then calls \p handler.
Transport::Handler withProxyErrors(const Result<QNetworkProxy> &proxy, Transport::Handler handler)
{
    if (proxy && proxy->type() == QNetworkProxy::NoProxy)
        return handler;
    return [proxy, handler = std::move(handler)](TransportReply reply) {
        if (reply.completion == TransportReply::Completion::NotConnected) {
            reply.isProxyFailure = true;
            if (proxy)
                reply.errorText = u"%1 (proxy %2:%3)"_s.arg(reply.errorText, proxy->hostName(),
                                                            QString::number(proxy->port()));
            else
                reply.errorText = proxy.error().detail;
        }
        handler(reply);
    };
}

} // namespace

NetworkTransport::NetworkTransport(TrustedCertificates trusted, RequestHook hook)
    : m_trusted(std::move(trusted)),
      m_hook(std::move(hook))
{
    // If Qt hashes with OpenSSL 3, the last QCryptographicHash unloads OpenSSL's default provider. That
    // crashes a thread that is reading certificates, so one instance must stay alive.
    static const QCryptographicHash providerReference(QCryptographicHash::Sha256);

    m_deliveryTimer.setSingleShot(true);
    m_deliveryTimer.callOnTimeout([this] { deliverNext(); });
}

std::unique_ptr<TransportCall> NetworkTransport::send(const TransportRequest &request, Handler handler)
{
    if (request.url.scheme() == "https"_L1) {
        // Qt keeps the authorities with which it first connected to a server, also after a failure.
        const QSslCertificate authority = m_trusted.authority(request.url.authority());
        if (std::exchange(m_authority, authority) != authority)
            m_network.clearConnectionCache();
    }
    const Result<QNetworkProxy> proxy = proxyForUrl(request.url);
    // An FTP proxy cannot carry HTTP, so Qt fails the request without opening a connection.
    m_network.setProxy(proxy ? *proxy : QNetworkProxy(QNetworkProxy::FtpCachingProxy));
    auto *job =
        new HttpJob(m_network, m_trusted, m_hook, request, withProxyErrors(proxy, std::move(handler)));
    QObject::connect(job, &HttpJob::finished, &m_deliveryTimer, [this, job] {
        m_finishedJobs.emplace_back(job);
        m_deliveryTimer.start(0);
    });
    return std::make_unique<NetworkCall>(job);
}

/// Delivers one reply and returns to the event loop. Replies often arrive together, and Qt starts the
/// requests that a handler issues only from the event loop. This keeps the server busy while the next reply
/// is committed.
void NetworkTransport::deliverNext()
{
    const QPointer<HttpJob> job = m_finishedJobs.front();
    m_finishedJobs.pop_front();
    if (!m_finishedJobs.empty())
        m_deliveryTimer.start(0);
    if (job)
        job->deliver();
}

} // namespace daybook

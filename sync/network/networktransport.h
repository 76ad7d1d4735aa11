#pragma once

#include "sync/network/transport.h"
#include "sync/network/trustedcertificates.h"

#include <QNetworkAccessManager>
#include <QPointer>
#include <QSslCertificate>
#include <QTimer>

#include <deque>

namespace daybook {

class HttpJob;

/// A Transport that uses QNetworkAccessManager with HTTP/1.1 and without redirects, cookies or caching.
/// It connects through proxyForUrl().
///
/// A manager opens at most six connections per host. Push, pull and token refresh therefore use separate
/// instances, so that they cannot delay each other.
class NetworkTransport final : public Transport
{
public:
    explicit NetworkTransport(TrustedCertificates trusted = TrustedCertificates(), RequestHook hook = {});
    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override;
    bool supportsBatches() const override { return true; }

private:
    void deliverNext();

    TrustedCertificates m_trusted;
    /// Of the previous HTTPS request. Even a null certificate would initialize TLS, which is slow.
    std::optional<QSslCertificate> m_authority;
    RequestHook m_hook;
    QNetworkAccessManager m_network;
    std::deque<QPointer<HttpJob>> m_finishedJobs;
    QTimer m_deliveryTimer; ///< delivers one reply per event loop iteration
};

} // namespace daybook

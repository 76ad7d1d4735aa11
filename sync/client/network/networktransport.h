#pragma once

#include "sync/client/network/transport.h"
#include "sync/client/network/trustedcertificates.h"

#include <QNetworkAccessManager>
#include <QPointer>
#include <QTimer>

#include <deque>

namespace daybook {

class HttpJob;

/// The real network. Each lane (push, session, ...) has one of its own, since a manager runs six connections
/// per host. Plain HTTP/1.1: no redirects, cookies, cache or compressed replies.
class NetworkTransport final : public Transport
{
public:
    explicit NetworkTransport(TrustedCertificates trusted = TrustedCertificates());
    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override;
    bool supportsBatches() const override { return true; }

private:
    void deliverNext();

    TrustedCertificates m_trusted;
    QNetworkAccessManager m_network;
    std::deque<QPointer<HttpJob>> m_finishedJobs;
    QTimer m_deliveryTimer; ///< of the event loop
};

} // namespace daybook

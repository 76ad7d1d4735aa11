#include "sync/client/network/networktransport.h"

#include "sync/client/network/httpjob.h"

namespace daybook {

namespace {

class NetworkCall final : public TransportCall
{
public:
    explicit NetworkCall(NetworkRequest *request) : m_request(request) {}
    ~NetworkCall() override
    {
        if (m_request)
            m_request->abandon();
    }

private:
    QPointer<NetworkRequest> m_request;
};

} // namespace

NetworkTransport::NetworkTransport(TrustedCertificates trusted) : m_trusted(std::move(trusted))
{
    m_turn.setSingleShot(true);
    m_turn.callOnTimeout([this] { deliverNext(); });
}

std::unique_ptr<TransportCall> NetworkTransport::send(const TransportRequest &request, Handler handler)
{
    auto *sent = new NetworkRequest(m_network, m_trusted, request, std::move(handler));
    QObject::connect(sent, &NetworkRequest::finished, &m_turn, [this, sent] {
        m_finished.emplace_back(sent);
        m_turn.start(0);
    });
    return std::make_unique<NetworkCall>(sent);
}

/// Replies often come together. What the first makes the worker send only leaves between two turns of the
/// event loop, and keeps the server busy while the next is written down.
void NetworkTransport::deliverNext()
{
    const QPointer<NetworkRequest> first = m_finished.front();
    m_finished.pop_front();
    if (!m_finished.empty())
        m_turn.start(0);
    if (first)
        first->deliver();
}

} // namespace daybook

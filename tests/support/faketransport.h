#pragma once

#include "sync/network/transport.h"

#include <QTest>

#include <algorithm>
#include <utility>
#include <vector>

namespace daybook {

/// A transport that records requests. The test responds to them explicitly, in any order.
class FakeTransport final : public Transport
{
public:
    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override
    {
        m_exchanges->push_back({request, std::move(handler)});
        return std::make_unique<Call>(m_exchanges, m_exchanges->size() - 1);
    }

    bool supportsBatches() const override { return isBatchingEnabled; }
    bool isBatchingEnabled = false;

    /// Returns the number of requests sent so far, including finished requests.
    size_t requestCount() const { return m_exchanges->size(); }
    const TransportRequest &request(size_t index) const { return m_exchanges->at(index).request; }
    const TransportRequest &lastRequest() const { return m_exchanges->back().request; }
    /// Returns true if the request at \p index has neither received a response nor been aborted.
    bool isInFlight(size_t index) const { return m_exchanges->at(index).handler != nullptr; }
    size_t inFlightCount() const
    {
        return static_cast<size_t>(
            std::count_if(m_exchanges->begin(), m_exchanges->end(),
                          [](const auto &exchange) { return exchange.handler != nullptr; }));
    }

    /// Completes the request at \p index and calls its handler synchronously.
    void respond(size_t index, const TransportReply &reply)
    {
        QVERIFY2(isInFlight(index), "The request has already finished or was aborted.");
        const Handler handler = std::exchange(m_exchanges->at(index).handler, nullptr);
        handler(reply);
    }
    void respondToLast(const TransportReply &reply) { respond(requestCount() - 1, reply); }

private:
    struct Exchange
    {
        TransportRequest request;
        Handler handler;
    };
    using Exchanges = std::vector<Exchange>;

    class Call final : public TransportCall
    {
    public:
        Call(std::shared_ptr<Exchanges> exchanges, size_t index)
            : m_exchanges(std::move(exchanges)),
              m_index(index)
        {
        }
        ~Call() override { m_exchanges->at(m_index).handler = nullptr; }

    private:
        std::shared_ptr<Exchanges> m_exchanges;
        size_t m_index;
    };

    std::shared_ptr<Exchanges> m_exchanges = std::make_shared<Exchanges>();
};

inline QByteArray headerValue(const TransportRequest &request, const char *name)
{
    return request.header(name);
}

/// Returns a complete response with the headers that a Daybook server sends.
inline TransportReply serverReply(int status, const QByteArray &body = {},
                                  QList<std::pair<QByteArray, QByteArray>> headers = {})
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = status;
    reply.headers = std::move(headers);
    reply.headers.emplaceBack("Daybook-Protocol", "3");
    if (!body.isEmpty())
        reply.headers.emplaceBack("Content-Type",
                                  status < 300 ? "application/json" : "application/problem+json");
    reply.body = body;
    return reply;
}

/// Returns an RFC 9457 problem response from a Daybook server. \p extraMembers is raw JSON that starts with a
/// comma.
inline TransportReply problemReply(int status, const char *code,
                                   QList<std::pair<QByteArray, QByteArray>> headers = {},
                                   const QByteArray &extraMembers = {})
{
    const QByteArray body = QByteArrayLiteral("{\"type\":\"urn:daybook:problem:") + code +
                            "\",\"title\":\"t\",\"status\":" + QByteArray::number(status) +
                            ",\"detail\":\"d\",\"code\":\"" + code + "\",\"retryable\":false" + extraMembers +
                            "}";
    return serverReply(status, body, std::move(headers));
}

/// Returns a complete response that lacks the Daybook headers, as sent by a proxy or captive portal.
inline TransportReply foreignReply(int status, const QByteArray &body,
                                   QList<std::pair<QByteArray, QByteArray>> headers = {})
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = status;
    reply.headers = std::move(headers);
    reply.body = body;
    return reply;
}

} // namespace daybook

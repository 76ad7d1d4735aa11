#include "tests/integration/robustness/httpsystem.h"

#include "sync/network/networktransport.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QTimer>

namespace daybook {

namespace {

constexpr Milliseconds runUntilTimeout = std::chrono::seconds(30);

/// A NetworkTransport whose request timeout the test controls.
class DeadlineTransport final : public Transport
{
public:
    explicit DeadlineTransport(const Milliseconds &deadline) : m_deadline(deadline) {}

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override
    {
        TransportRequest adjusted = request;
        adjusted.timeout = m_deadline;
        return m_network.send(adjusted, std::move(handler));
    }

private:
    NetworkTransport m_network;
    const Milliseconds &m_deadline;
};

TransportRequest parseRawRequest(const QByteArray &bytes)
{
    const qsizetype headEnd = bytes.indexOf("\r\n\r\n");
    QList<QByteArray> lines = bytes.left(headEnd).split('\n');
    const QList<QByteArray> requestLine = lines.takeFirst().split(' ');
    TransportRequest request;
    request.method = requestLine[0];
    request.url = QUrl::fromEncoded(requestLine[1]);
    for (const QByteArray &line : lines) {
        const qsizetype colon = line.indexOf(':');
        request.headers.emplaceBack(line.left(colon), line.mid(colon + 1).trimmed());
    }
    request.body = bytes.mid(headEnd + 4);
    return request;
}

/// Removes the access token and the checkpoints, the only parts that may differ between transmissions.
QByteArray withoutSessionHeaders(QByteArray request)
{
    for (const char *name : {"\r\nauthorization: ", "\r\ndaybook-checkpoint: "})
        if (const qsizetype from = request.toLower().indexOf(name); from >= 0)
            request.remove(from, request.indexOf("\r\n", from + 2) - from);
    return request;
}

/// Returns the idempotency key of a mutating request, or an empty array for a GET.
QByteArray idempotencyKeyOf(const QByteArray &request)
{
    return request.startsWith("GET ") ? QByteArray()
                                      : headerValue(parseRawRequest(request), header::idempotencyKey);
}

} // namespace

HttpSystem::HttpSystem(const SeededServer &seed)
    : proxy([this](const QByteArray &request) { return handler(request); }),
      m_system(seed, proxy.url(QString()).toString())
{
    restoreServer();
}

ScriptedServer::Step HttpSystem::forward(const QByteArray &request)
{
    return {.bytes = serializeResponse(m_system.forward(parseRawRequest(request)))};
}

void HttpSystem::restoreServer()
{
    handler = [this](const QByteArray &request) { return forward(request); };
    deadline = requestTimeout;
}

void HttpSystem::start()
{
    client.start(std::make_unique<DeadlineTransport>(deadline),
                 std::make_unique<DeadlineTransport>(deadline));
}

bool HttpSystem::runUntil(const std::function<bool()> &condition)
{
    const QDeadlineTimer end(runUntilTimeout);
    QTimer heartbeat; // Wakes the event loop, so that the deadline is checked.
    heartbeat.start(runUntilTimeout / 100);
    while (!condition()) {
        if (end.hasExpired())
            return false;
        client.processSessionTimer();
        client.respondToPull();
        if (client.status.nextAttemptAt && client.timer->remainingTime()) {
            client.clock.advance(*client.timer->remainingTime());
            client.timer->fire();
        } else { // Wait for a response.
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    }
    return true;
}

bool HttpSystem::runUntilSynced()
{
    return runUntil([this] { return client.summary().unfinished() == 0; });
}

QList<QByteArray> HttpSystem::transmissions(const RecordId &id) const
{
    const QByteArray key = client.operation(id).id.toString().toLatin1();
    QList<QByteArray> matching;
    for (const QByteArray &request : proxy.requests()) {
        if (idempotencyKeyOf(request) == key)
            matching += withoutSessionHeaders(request);
    }
    return matching;
}

QStringList HttpSystem::violations() const
{
    QStringList violations = m_system.violations();
    QHash<QByteArray, QByteArray> first;
    for (const QByteArray &request : proxy.requests()) {
        const QByteArray key = idempotencyKeyOf(request);
        if (!key.isEmpty() &&
            first.value(key, withoutSessionHeaders(request)) != withoutSessionHeaders(request))
            violations += QStringLiteral("Retry differs from the first request: ") + QString::fromLatin1(key);
        first.insert(key, withoutSessionHeaders(request));
    }
    return violations;
}

QByteArray serializeResponse(const TransportReply &reply)
{
    QByteArray headers;
    for (const auto &[name, value] : reply.headers)
        headers += name + ": " + value + "\r\n";
    return ScriptedServer::reply(reply.status, reply.body, headers);
}

} // namespace daybook

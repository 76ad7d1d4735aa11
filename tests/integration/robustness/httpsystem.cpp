#include "tests/integration/robustness/httpsystem.h"

#include "sync/client/network/networktransport.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QTimer>

namespace daybook {

namespace {

constexpr Milliseconds patience = std::chrono::seconds(30);

/// The client's own network, with a deadline that a test can wait for.
class HastyNetwork final : public Transport
{
public:
    explicit HastyNetwork(const Milliseconds &deadline) : m_deadline(deadline) {}

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override
    {
        TransportRequest hasty = request;
        hasty.deadline = m_deadline;
        return m_network.send(hasty, std::move(handler));
    }

private:
    NetworkTransport m_network;
    const Milliseconds &m_deadline;
};

TransportRequest parsed(const QByteArray &bytes)
{
    const qsizetype headEnd = bytes.indexOf("\r\n\r\n");
    QList<QByteArray> lines = bytes.left(headEnd).split('\n');
    const QList<QByteArray> words = lines.takeFirst().split(' ');
    TransportRequest request;
    request.method = words[0];
    request.url = QUrl::fromEncoded(words[1]);
    for (const QByteArray &line : lines) {
        const qsizetype colon = line.indexOf(':');
        request.headers.emplaceBack(line.left(colon), line.mid(colon + 1).trimmed());
    }
    request.body = bytes.mid(headEnd + 4);
    return request;
}

/// The only thing that may differ between two transmissions.
QByteArray withoutToken(QByteArray request)
{
    const qsizetype from = request.indexOf("\r\nAuthorization: ");
    return from < 0 ? request : request.remove(from, request.indexOf("\r\n", from + 2) - from);
}

/// Of a request that does what the operation says; empty for one that only asks.
QByteArray keyOf(const QByteArray &request)
{
    return request.startsWith("GET ") ? QByteArray() : headerOf(parsed(request), header::idempotencyKey);
}

} // namespace

HttpSystem::HttpSystem(const KnownPerson &known)
    : front([this](const QByteArray &request) { return answer(request); }),
      m_system(known, front.url(QString()).toString())
{
    serverIsBack();
}

ScriptedServer::Step HttpSystem::ask(const QByteArray &request)
{
    return {.bytes = bytesOf(m_system.ask(parsed(request)))};
}

void HttpSystem::serverIsBack()
{
    answer = [this](const QByteArray &request) { return ask(request); };
    deadline = exchangeDeadline;
}

void HttpSystem::start()
{
    client.start(std::make_unique<HastyNetwork>(deadline), std::make_unique<HastyNetwork>(deadline));
}

bool HttpSystem::runUntil(const std::function<bool()> &isOver)
{
    const QDeadlineTimer end(patience);
    QTimer heartbeat; // where no event comes, the end does
    heartbeat.start(patience / 100);
    while (!isOver()) {
        if (end.hasExpired())
            return false;
        client.askSession();
        client.answerReading();
        if (client.facts.nextAttemptAt && client.wakeup->pending()) {
            client.clock.advance(*client.wakeup->pending());
            client.wakeup->fire();
        } else { // a reply is awaited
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

QList<QByteArray> HttpSystem::transmissions(const ClientEntryId &id) const
{
    const QByteArray key = client.operation(id).id.toString().toLatin1();
    QList<QByteArray> found;
    for (const QByteArray &request : front.requests()) {
        if (keyOf(request) == key)
            found += withoutToken(request);
    }
    return found;
}

QStringList HttpSystem::complaints() const
{
    QStringList complaints = m_system.complaints();
    QHash<QByteArray, QByteArray> first;
    for (const QByteArray &request : front.requests()) {
        const QByteArray key = keyOf(request);
        if (!key.isEmpty() && first.value(key, withoutToken(request)) != withoutToken(request))
            complaints += QStringLiteral("not the same again: ") + QString::fromLatin1(key);
        first.insert(key, withoutToken(request));
    }
    return complaints;
}

QByteArray bytesOf(const TransportReply &reply)
{
    QByteArray headers;
    for (const auto &[name, value] : reply.headers)
        headers += name + ": " + value + "\r\n";
    return ScriptedServer::reply(reply.status, reply.body, headers);
}

} // namespace daybook

#include "sync/network/httpjob.h"

#include "sync/network/networktransport.h"
#include "tests/support/reservedport.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QJsonDocument>
#include <QSet>
#include <QThread>
#include <QTimer>

namespace daybook::tst_httpjob {

using Completion = TransportReply::Completion;
using Step = ScriptedServer::Step;

namespace {

TransportRequest requestTo(const QUrl &url, const QByteArray &method = "POST")
{
    TransportRequest request;
    request.method = method;
    request.url = url;
    request.headers = {{"Idempotency-Key", "k"}, {"Content-Type", "application/json"}};
    if (method == "POST" || method == "PUT")
        request.body = "{\"value\":1}";
    request.timeout = std::chrono::hours(1); // Never reached.
    return request;
}

/// Sends a request and records its reply.
struct SentRequest
{
    SentRequest(Transport &transport, const TransportRequest &request)
    {
        call = transport.send(request, [this](const TransportReply &r) {
            reply = r;
            ++completionCount;
        });
    }

    std::unique_ptr<TransportCall> call;
    TransportReply reply;
    int completionCount = 0;
};

} // namespace

class TestHttpJob : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reportsCompletion_data();
    void reportsCompletion();
    void truncatedChunkIsNotValidResponse();
    void sendsRequestUnchanged_data();
    void sendsRequestUnchanged();
    void returnsHeadersAndBody();
    void limitsDecompressedSize();
    void refusedPortIsNotConnected();
    void unreachableNetworkIsNotConnected();
    void failedHandshakeIsNotConnected();
    void refusedConnectionAfterSendingIsNoReply();
    void timesOutOnSilentServer();
    void timeoutBeforeSendingIsNotConnected();
    void timesOutOnSlowBody();
    void destroyingCallAbortsRequest();
    void cancelDiscardsQueuedError();
    void handlerCanDestroyCall();
    void callCanOutliveTransport();
    void doesNotStoreCookies();
    void networkManagerResendsAfterDisconnect_data();
    void networkManagerResendsAfterDisconnect();
};

void TestHttpJob::reportsCompletion_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<bool>("closes");
    QTest::addColumn<Completion>("end");
    QTest::addColumn<int>("status");
    QTest::addColumn<qsizetype>("bodySize");

    const auto response = [](int status, const QByteArray &body, const QByteArray &headers = {}) {
        return ScriptedServer::reply(status, body, headers);
    };
    const QByteArray truncatedResponse = "HTTP/1.1 201 Created\r\nContent-Length: 100\r\n\r\n{\"entryId\":";
    const QByteArray maxSizeBody(maximumReplyBytes, 'x');

    QTest::newRow("201") << response(201, "{}") << false << Completion::Complete << 201 << qsizetype(2);
    QTest::newRow("204") << QByteArray("HTTP/1.1 204 No Content\r\nETag: \"5\"\r\n\r\n") << false
                         << Completion::Complete << 204 << qsizetype(0);
    QTest::newRow("closes after the response")
        << response(201, "{}") << true << Completion::Complete << 201 << qsizetype(2);
    QTest::newRow("empty 200") << response(200, "") << false << Completion::Complete << 200 << qsizetype(0);
    QTest::newRow("HTML") << response(200, "<html>", "Content-Type: text/html\r\n") << false
                          << Completion::Complete << 200 << qsizetype(6);
    for (const int status : {301, 302, 303, 307, 308}) {
        QTest::addRow("redirect %d", status) << response(status, "", "Location: /elsewhere\r\n") << false
                                             << Completion::Complete << status << qsizetype(0);
    }
    for (const int status : {400, 401, 403, 404, 409, 410, 412, 413, 422, 429, 500, 502, 503, 504}) {
        QTest::addRow("error %d", status) << response(status, "{}", "WWW-Authenticate: Bearer\r\n") << false
                                          << Completion::Complete << status << qsizetype(2);
    }
    QTest::newRow("error 407") << response(407, "{}") << false << Completion::Complete << 407 << qsizetype(2);
    QTest::newRow("error 407 with a challenge")
        << response(407, "{}", "Proxy-Authenticate: Basic realm=\"proxy\"\r\n") << false
        << Completion::Complete << 407 << qsizetype(2);
    QTest::newRow("closes before the response")
        << QByteArray() << true << Completion::NoReply << 0 << qsizetype(0);
    QTest::newRow("truncated status line")
        << QByteArray("HTTP/1.1 20") << true << Completion::NoReply << 0 << qsizetype(0);
    QTest::newRow("truncated headers") << QByteArray("HTTP/1.1 204 No Content\r\nETag: \"5") << true
                                       << Completion::NoReply << 0 << qsizetype(0);
    QTest::newRow("truncated body") << truncatedResponse << true << Completion::NoReply << 201
                                    << qsizetype(0);
    QTest::newRow("not HTTP") << QByteArray("SSH-2.0-server\r\n\r\n") << true << Completion::NoReply << 0
                              << qsizetype(0);
    QTest::newRow("1 MiB") << response(200, maxSizeBody) << false << Completion::Complete << 200
                           << maxSizeBody.size();
    QTest::newRow("over 1 MiB") << response(200, maxSizeBody + 'x') << false << Completion::NoReply << 200
                                << qsizetype(0);
}

void TestHttpJob::reportsCompletion()
{
    QFETCH(const QByteArray, bytes);
    QFETCH(const bool, closes);
    ScriptedServer server({Step{.bytes = bytes, .closeConnection = closes}});
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url()));
    QCOMPARE(sentRequest.completionCount, 0);
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QTEST(sentRequest.reply.completion, "end");
    QTEST(sentRequest.reply.status, "status");
    QTEST(sentRequest.reply.body.size(), "bodySize");
    for (const QByteArray &request : server.requests())
        QVERIFY2(request.startsWith("POST /v1/entries HTTP/1.1\r\n"), request.constData());
}

void TestHttpJob::truncatedChunkIsNotValidResponse()
{
    const QByteArray truncatedResponse =
        "HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n10\r\n{\"entry";
    ScriptedServer server({Step{.bytes = truncatedResponse, .closeConnection = true}});
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url()));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    // Qt 6.4 reports success if the connection closes before it reads the chunk. The partial body is not
    // valid JSON, so the client cannot mistake it for a response.
    if (sentRequest.reply.completion == Completion::Complete)
        QVERIFY(!QJsonDocument::fromJson(sentRequest.reply.body).isObject());
    else
        QCOMPARE(sentRequest.reply.completion, Completion::NoReply);
}

void TestHttpJob::sendsRequestUnchanged_data()
{
    QTest::addColumn<QByteArray>("method");
    for (const char *method : {"GET", "POST", "PUT", "DELETE"})
        QTest::newRow(method) << QByteArray(method);
}

void TestHttpJob::sendsRequestUnchanged()
{
    QFETCH(const QByteArray, method);
    ScriptedServer server({Step{.bytes = ScriptedServer::reply(200, "{}")}});
    NetworkTransport transport;
    TransportRequest request = requestTo(server.url(QStringLiteral("/v1/entries/x")), method);
    request.headers.emplaceBack("If-Match", "\"3\"");
    SentRequest sentRequest(transport, request);
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(server.requests().size(), 1);
    const QByteArray rawRequestBytes = server.requests().first();
    QVERIFY(rawRequestBytes.startsWith(method + " /v1/entries/x HTTP/1.1\r\n"));
    const QByteArray lowercase = rawRequestBytes.toLower(); // Qt 6.8 sends header names in lowercase.
    QVERIFY(lowercase.contains("\r\nidempotency-key: k\r\n"));
    QVERIFY(lowercase.contains("\r\nif-match: \"3\"\r\n"));
    QVERIFY(lowercase.contains("\r\naccept-encoding: identity\r\n"));
    QVERIFY(rawRequestBytes.endsWith("\r\n\r\n" + request.body));
}

void TestHttpJob::returnsHeadersAndBody()
{
    ScriptedServer server(
        {Step{.bytes = ScriptedServer::reply(200, "{\"a\":1}", "ETag: \"7\"\r\nDaybook-Protocol: 3\r\n")}});
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url()));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.body, QByteArray("{\"a\":1}"));
    QCOMPARE(sentRequest.reply.header("etag"), QByteArray("\"7\""));
    QCOMPARE(sentRequest.reply.header("daybook-protocol"), QByteArray("3"));
    QVERIFY(!sentRequest.reply.header("Retry-After"));
}

void TestHttpJob::limitsDecompressedSize()
{
    for (const qint64 size : {maximumReplyBytes, maximumReplyBytes + 1}) {
        const QByteArray body(size, 'x');
        ScriptedServer server({Step{.bytes = ScriptedServer::reply(200, qCompress(body).sliced(4),
                                                                   "Content-Encoding: deflate\r\n")}});
        NetworkTransport transport;
        TransportRequest request = requestTo(server.url(), "GET");
        request.acceptsCompression = true;
        SentRequest sentRequest(transport, request);
        WAIT_COMPARE(sentRequest.completionCount, 1);
        QVERIFY(server.requests().first().contains("deflate"));
        const bool fits = size <= maximumReplyBytes;
        QCOMPARE(sentRequest.reply.completion, fits ? Completion::Complete : Completion::NoReply);
        QVERIFY(sentRequest.reply.body == (fits ? body : QByteArray()));
    }
}

void TestHttpJob::refusedPortIsNotConnected()
{
    ScriptedServer server({Step{}});
    server.stopListening();
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url()));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.completion, Completion::NotConnected);
    QVERIFY(!sentRequest.reply.errorText.isEmpty());
}

/// Simulates a disabled network and an origin that needs no DNS lookup.
void TestHttpJob::unreachableNetworkIsNotConnected()
{
    NetworkTransport transport;
    // The kernel rejects TCP connections to the broadcast address.
    SentRequest sentRequest(transport,
                            requestTo(QUrl(QStringLiteral("http://255.255.255.255:9/v1/entries"))));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.completion, Completion::NotConnected);
    QVERIFY(!sentRequest.reply.errorText.isEmpty());
}

void TestHttpJob::failedHandshakeIsNotConnected()
{
    // Wine reads the start of the response as the length of a TLS record, and waits for that many bytes.
    const QByteArray response = "HTTP/1.1 400 Bad Request\r\n\r\n" + QByteArray(21'000, ' ');
    ScriptedServer server({Step{.bytes = response, .closeConnection = true, .respondEarly = true}});
    QUrl url = server.url();
    url.setScheme(QStringLiteral("https"));
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(url));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.completion, Completion::NotConnected);
    for (const QByteArray &received : server.requests())
        QVERIFY(!received.contains("Idempotency-Key"));
}

void TestHttpJob::refusedConnectionAfterSendingIsNoReply()
{
    for (const QByteArray method : {"POST", "DELETE", "GET"}) {
        // Qt resends the request and that connection is refused, but the first copy was already sent.
        ScriptedServer server({Step{.closeConnection = true, .closeListener = true}});
        NetworkTransport transport;
        SentRequest sentRequest(transport, requestTo(server.url(), method));
        WAIT_COMPARE(sentRequest.completionCount, 1);
        QCOMPARE(server.requests().size(), 1);
        QCOMPARE(sentRequest.reply.completion, Completion::NoReply);
    }
}

void TestHttpJob::timesOutOnSilentServer()
{
    ScriptedServer server({Step{}});
    NetworkTransport transport;
    TransportRequest request = requestTo(server.url());
    request.timeout = Milliseconds(1000);
    QTimer beforeTimeout;
    beforeTimeout.setTimerType(Qt::PreciseTimer);
    beforeTimeout.setSingleShot(true);
    beforeTimeout.start(990);
    SentRequest sentRequest(transport, request);
    int earlyCompletionCount = -1;
    connect(&beforeTimeout, &QTimer::timeout, this,
            [&] { earlyCompletionCount = sentRequest.completionCount; });
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(earlyCompletionCount, 0); // Timers fire in the order of their deadlines.
    QCOMPARE(sentRequest.reply.completion, Completion::NoReply);
    WAIT_COMPARE(server.connectionCount(), 0);
}

/// The TCP connection succeeds, but the TLS handshake never finishes.
void TestHttpJob::timeoutBeforeSendingIsNotConnected()
{
    ScriptedServer server({Step{.respondEarly = true}});
    QUrl url = server.url();
    url.setScheme(QStringLiteral("https"));
    NetworkTransport transport;
    TransportRequest request = requestTo(url);
    request.timeout = Milliseconds(2000);
    SentRequest sentRequest(transport, request);
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(server.requests().size(), 1); // The TLS ClientHello.
    QCOMPARE(sentRequest.reply.completion, Completion::NotConnected);
}

void TestHttpJob::timesOutOnSlowBody()
{
    ScriptedServer server(
        {Step{.bytes = "HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n", .repeatedBytes = "x"}});
    NetworkTransport transport;
    TransportRequest request = requestTo(server.url());
    request.timeout = Milliseconds(1000);
    SentRequest sentRequest(transport, request);
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.completion, Completion::NoReply);
    QCOMPARE(sentRequest.reply.status, 0);
    WAIT_COMPARE(server.connectionCount(), 0);
    QCOMPARE(sentRequest.completionCount, 1);
}

void TestHttpJob::destroyingCallAbortsRequest()
{
    ScriptedServer server({Step{}});
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url()));
    WAIT_COMPARE(server.requests().size(), 1);
    sentRequest.call.reset();
    WAIT_COMPARE(server.connectionCount(), 0);
    QCOMPARE(sentRequest.completionCount, 0);
}

/// Qt warns if an aborted reply receives an error, and the warning would fail this test.
void TestHttpJob::cancelDiscardsQueuedError()
{
    NetworkTransport transport;
    const QUrl closedPort(QStringLiteral("http://127.0.0.1:%1/").arg(reserveLoopbackPort()));
    SentRequest canceled(transport, requestTo(closedPort, "GET"));
    QThread::msleep(200); // Lets Qt's HTTP thread queue the error for this thread.
    canceled.call.reset();
    SentRequest next(transport, requestTo(closedPort, "GET"));
    QCoreApplication::sendPostedEvents();
    WAIT_COMPARE(next.completionCount, 1);
    QCOMPARE(canceled.completionCount, 0);
}

void TestHttpJob::handlerCanDestroyCall()
{
    ScriptedServer server({Step{.bytes = ScriptedServer::reply(200, "{}")}});
    NetworkTransport transport;
    std::unique_ptr<TransportCall> call;
    int completionCount = 0;
    call = transport.send(requestTo(server.url()), [&](const TransportReply &) {
        call.reset();
        ++completionCount;
    });
    WAIT_COMPARE(completionCount, 1);
}

void TestHttpJob::callCanOutliveTransport()
{
    ScriptedServer server({Step{}});
    auto transport = std::make_unique<NetworkTransport>();
    SentRequest sentRequest(*transport, requestTo(server.url()));
    WAIT_COMPARE(server.requests().size(), 1);
    transport.reset();
    sentRequest.call.reset();
    WAIT_COMPARE(server.connectionCount(), 0);
    QCOMPARE(sentRequest.completionCount, 0);
}

void TestHttpJob::doesNotStoreCookies()
{
    ScriptedServer server({Step{.bytes = ScriptedServer::reply(200, "{}", "Set-Cookie: a=b; Path=/\r\n")}});
    NetworkTransport transport;
    for (int i = 1; i <= 2; ++i) {
        SentRequest sentRequest(transport, requestTo(server.url()));
        WAIT_COMPARE(sentRequest.completionCount, 1);
        QVERIFY(!server.requests().constLast().toLower().contains("\r\ncookie:"));
    }
}

/// Documents that QNetworkAccessManager can transmit one attempt several times. A closed connection therefore
/// does not prove that the server did not receive the request.
void TestHttpJob::networkManagerResendsAfterDisconnect_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("bytes");
    // The exact count depends on when Qt notices the disconnect.
    QTest::addColumn<qsizetype>("maxTransmissions");
    for (const char *method : {"POST", "PUT", "DELETE", "GET"}) {
        QTest::addRow("%s, closed before the response", method)
            << QByteArray(method) << QByteArray() << qsizetype(2);
        QTest::addRow("%s, truncated status line", method)
            << QByteArray(method) << QByteArray("HTTP/1.1 20") << qsizetype(4);
    }
}

void TestHttpJob::networkManagerResendsAfterDisconnect()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, bytes);
    ScriptedServer server({Step{.bytes = bytes, .closeConnection = true}});
    NetworkTransport transport;
    SentRequest sentRequest(transport, requestTo(server.url(), method));
    WAIT_COMPARE(sentRequest.completionCount, 1);
    QCOMPARE(sentRequest.reply.completion, Completion::NoReply);
    QFETCH(const qsizetype, maxTransmissions);
    // Qt 6.4 repeats every method. Qt 6.12 repeats only GET and PUT.
    const bool isRepeated = QT_VERSION < QT_VERSION_CHECK(6, 5, 0) || method == "GET" || method == "PUT";
    QVERIFY(server.requests().size() >= (isRepeated ? 2 : 1));
    QVERIFY(server.requests().size() <= maxTransmissions);
    QCOMPARE(QSet<QByteArray>(server.requests().begin(), server.requests().end()).size(), 1);
}

DAYBOOK_TEST(TestHttpJob)

} // namespace daybook::tst_httpjob

#include "tst_httpjob.moc"

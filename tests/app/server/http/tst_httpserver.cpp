#include "tests/app/server/echoserver.h"
#include "tests/app/server/rawclient.h"
#include "tests/support/testing.h"

#include <QDeadlineTimer>

#include <array>
#include <thread>

namespace daybook::server::tst_httpserver {

using namespace std::chrono_literals;

namespace {

constexpr int socketTimeoutMs = 30'000; // reached only by a failing test

} // namespace

/// Tests responses, timeouts, connection limits and shutdown.
class TestHttpServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void responseHasStandardHeaders()
    {
        EchoServer server;
        server.setResponse({201, "application/json", {{"Location", "/x"}, {"ETag", "\"1\""}}, "{}"});
        RawClient client(server.url());
        client.send(get("/"));
        const RawResponse response = client.receive();
        QCOMPARE(response.head.left(20), "HTTP/1.1 201 Created");
        QCOMPARE(response.header("Daybook-Protocol"), "3");
        QCOMPARE(response.header("Cache-Control"), "no-store");
        QCOMPARE(response.header("Content-Type"), "application/json");
        QCOMPARE(response.header("Content-Length"), "2");
        QCOMPARE(response.header("Location"), "/x");
        QCOMPARE(response.header("ETag"), "\"1\"");
        QCOMPARE(response.body, "{}");
        const QDateTime date =
            QDateTime::fromString(QString::fromLatin1(response.header("Date")), Qt::RFC2822Date);
        QVERIFY(qAbs(date.secsTo(QDateTime::currentDateTimeUtc())) < 60);
    }

    void status204HasNoContentLength()
    {
        EchoServer server;
        server.setResponse({204, {}, {}, {}});
        RawClient client(server.url());
        client.send(get("/") + get("/"));
        for (int i = 0; i < 2; ++i) {
            const RawResponse response = client.receive();
            QCOMPARE(response.status, 204);
            QVERIFY(!response.head.contains("Content-Length"));
        }
    }

    void headResponseHasLengthButNoBody()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send("HEAD /abc HTTP/1.1\r\nHost: a\r\n\r\n" + get("/next"));
        QCOMPARE(client.receive(false).header("Content-Length"), "4");
        QCOMPARE(client.receive().body, "/next");
    }

    void closesConnectionOnRequest_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("Connection: close") << get("/", "Connection: close\r\n");
        QTest::newRow("HTTP/1.0") << QByteArray("GET / HTTP/1.0\r\n\r\n");
        QTest::newRow("Connection: close, then another request")
            << get("/", "Connection: close\r\n") + get("/2");
    }

    void closesConnectionOnRequest()
    {
        QFETCH(QByteArray, sent);
        EchoServer server;
        RawClient client(server.url());
        client.send(sent);
        QCOMPARE(client.receive().status, 200);
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.receivedRequests(), QList<QByteArray>{"GET /"});
    }

    void supportsHttp10KeepAlive()
    {
        EchoServer server;
        RawClient client(server.url());
        for (int i = 0; i < 2; ++i) {
            client.send("GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            QCOMPARE(client.receive().header("Connection"), "keep-alive");
        }
    }

    void sends100Continue()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(post("Expect: 100-continue\r\nContent-Length: 3\r\n"));
        QCOMPARE(client.receive(false).status, 100);
        QCOMPARE(server.receivedRequests(), QList<QByteArray>());
        client.send("abc");
        QCOMPARE(client.receive().status, 200);
        QCOMPARE(server.receivedRequests(), QList<QByteArray>{"POST /p abc"});
    }

    void rejectsOversizedBodyBefore100Continue()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(post("Expect: 100-continue\r\nContent-Length: 70000\r\n"));
        QCOMPARE(client.receive().status, 413);
        QVERIFY(client.isClosedByServer());
    }

    void batchHasLargerBodyLimit_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<int>("status");
        QTest::newRow("at the limit") << QByteArray("/v1/batch") << 1024 * 1024 << 200;
        QTest::newRow("one byte over") << QByteArray("/v1/batch") << 1024 * 1024 + 1 << 413;
        QTest::newRow("other path") << QByteArray("/v1/batches") << 64 * 1024 + 1 << 413;
    }

    void batchHasLargerBodyLimit()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const int, bytes);
        QFETCH(const int, status);
        EchoServer server;
        RawClient client(server.url());
        const QByteArray length = "Content-Length: " + QByteArray::number(bytes) + "\r\n";
        client.send(post(length, QByteArray(bytes, 'x')).replace("POST /p", "POST " + path));
        QCOMPARE(client.receive().status, status);
    }

    void limitsConcurrentLargeBodies()
    {
        HttpLimits limits;
        limits.maxLargeBodies = 1;
        EchoServer server(limits);
        const auto batch = [](const QByteArray &headers, int bytes) {
            return post(headers + "Content-Length: " + QByteArray::number(bytes) + "\r\n")
                .replace("POST /p", "POST /v1/batch");
        };
        const QByteArray body(70'000, 'x');
        RawClient first(server.url());
        first.send(batch("Expect: 100-continue\r\n", 70'000));
        QCOMPARE(first.receive().status, 100);
        RawClient second(server.url());
        second.send(batch({}, 70'000) + body);
        QCOMPARE(second.receive().status, 429);
        RawClient third(server.url());
        third.send(batch({}, 1) + 'x');
        QCOMPARE(third.receive().status, 200);
        first.send(body);
        QCOMPARE(first.receive().status, 200);
        third.send(batch({}, 70'000) + body);
        QCOMPARE(third.receive().status, 200);
    }

    void limitsLargeBodiesPerAddress()
    {
        HttpLimits limits;
        limits.maxLargeBodies = 4;
        EchoServer server(limits);
        const QByteArray batch =
            post("Expect: 100-continue\r\nContent-Length: 70000\r\n").replace("POST /p", "POST /v1/batch");
        std::array<RawClient, 3> clients = {RawClient(server.url()), RawClient(server.url()),
                                            RawClient(server.url())};
        QList<int> statuses;
        for (RawClient &client : clients) {
            client.send(batch);
            statuses.append(client.receive(false).status);
        }
        QCOMPARE(statuses, (QList<int>{100, 100, 429}));
        QTcpSocket otherClient;
        QVERIFY(otherClient.bind(QHostAddress(QStringLiteral("127.0.0.2"))));
        otherClient.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        QVERIFY(otherClient.waitForConnected(socketTimeoutMs));
        otherClient.write(batch);
        QVERIFY(otherClient.waitForReadyRead(socketTimeoutMs));
        QCOMPARE(otherClient.readAll().mid(9, 3), "100");
    }

    void limitsUnreadLargeResponses()
    {
        HttpLimits limits;
        limits.maxLargeResponses = 1;
        limits.writeTimeout = limits.idleTimeout = 1h; // Prevents a timeout from freeing the slot.
        EchoServer server(limits);
        server.setResponse({200, "text/plain", {}, QByteArray(32 * 1024 * 1024, 'a')});
        RawClient first(server.url());
        first.send(get("/"));
        QVERIFY(first.waitForInput(socketTimeoutMs));
        const auto isServed = [&server] {
            RawClient another(server.url());
            another.send(get("/"));
            return another.receive().status == 200;
        };
        QVERIFY(!isServed());                  // The server drops the response.
        QCOMPARE(first.receive().status, 200); // Reading the whole response frees the slot.
        QVERIFY(QTest::qWaitFor(isServed, testTimeoutMs));
        std::unique_ptr<RawClient> second;
        QVERIFY(QTest::qWaitFor(
            [&] { // The previous client may still hold the slot.
                second = std::make_unique<RawClient>(server.url());
                second->send(get("/"));
                return second->waitForInput(socketTimeoutMs);
            },
            testTimeoutMs));
        second->close(); // Disconnect in the middle of the response.
        QVERIFY(QTest::qWaitFor(isServed, testTimeoutMs));
    }

    void incompleteRequestTimesOut_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("incomplete header") << QByteArray("GET / HT");
        QTest::newRow("incomplete body") << post("Content-Length: 10\r\n", "abc");
        QTest::newRow("incomplete chunk") << post("Transfer-Encoding: chunked\r\n", "a\r\nabc");
        QTest::newRow("no body after 100 Continue") << post("Expect: 100-continue\r\nContent-Length: 3\r\n");
    }

    void incompleteRequestTimesOut()
    {
        QFETCH(QByteArray, sent);
        HttpLimits limits;
        limits.requestTimeout = 200ms;
        EchoServer server(limits);
        RawClient client(server.url());
        client.send(sent);
        RawResponse response = client.receive();
        if (response.status == 100)
            response = client.receive();
        QCOMPARE(response.status, 408);
        QCOMPARE(problemCode(response), "REQUEST_TIMEOUT");
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.receivedRequests(), QList<QByteArray>());
    }

    void slowHeaderDoesNotExtendDeadline()
    {
        HttpLimits limits;
        limits.requestTimeout = 200ms;
        EchoServer server(limits);
        RawClient client(server.url());
        const QDeadlineTimer timeout(testTimeoutMs);
        client.send("GET / HTTP/1.1\r\nX: ");
        while (!client.waitForInput(20) && !timeout.hasExpired())
            client.send("a");
        const RawResponse response = client.receive();
        QCOMPARE(response.status, 408);
    }

    /// With continuous traffic, the deadline often expires between two reads, when there is nothing to
    /// cancel.
    void slowBodyDoesNotExtendDeadline()
    {
        HttpLimits limits;
        limits.requestTimeout = 30ms;
        limits.maxBodyBytes = 1'000'000'000;
        EchoServer server(limits);
        for (int i = 0; i < 10; ++i) {
            RawClient client(server.url());
            const QDeadlineTimer timeout(testTimeoutMs);
            client.send(post("Content-Length: 1000000000\r\n"));
            while (!client.waitForInput(0) && !timeout.hasExpired())
                client.send(QByteArray(100, 'a'));
            QCOMPARE(client.receive().status, 408);
        }
    }

    void slowReaderDoesNotExtendDeadline()
    {
        HttpLimits limits;
        limits.writeTimeout = 20ms;
        EchoServer server(limits);
        constexpr qsizetype size = 128 * 1024 * 1024;
        server.setResponse({200, "text/plain", {}, QByteArray(size, 'a')});
        for (int i = 0; i < 3; ++i) {
            QTcpSocket client;
            client.setReadBufferSize(64 * 1024);
            client.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
            QVERIFY(client.waitForConnected(socketTimeoutMs));
            client.write(get("/"));
            qsizetype received = 0;
            while (client.waitForReadyRead(socketTimeoutMs)) {
                const bool wasBelowHalf = received < size / 2;
                received += client.readAll().size();
                if (wasBelowHalf && received >= size / 2) // A fast machine could finish before the deadline.
                    std::this_thread::sleep_for(limits.writeTimeout);
            }
            QCOMPARE(client.state(), QAbstractSocket::UnconnectedState);
            QVERIFY(received < size);
        }
    }

    void slowHandlerDoesNotTimeOut()
    {
        HttpLimits limits;
        limits.requestTimeout = 500ms;
        limits.idleTimeout = 500ms;
        EchoServer server(limits);
        server.hold();
        RawClient client(server.url());
        client.send(get("/"));
        WAIT_COMPARE(server.receivedRequests().size(), 1);
        RawClient later(server.url());
        QVERIFY(later.isClosedByServer()); // Both timeouts have now also elapsed for the first client.
        server.release();
        QCOMPARE(client.receive().status, 200);
    }

    void closesIdleConnectionWithoutResponse()
    {
        HttpLimits limits;
        limits.idleTimeout = 500ms;
        EchoServer server(limits);
        RawClient fresh(server.url());
        QVERIFY(fresh.isClosedByServer());
        RawClient used(server.url());
        used.send(get("/"));
        QCOMPARE(used.receive().status, 200);
        QVERIFY(used.isClosedByServer());
    }

    void ignoresEmptyLinesBetweenRequests_data()
    {
        QTest::addColumn<QByteArray>("between");
        QTest::newRow("one empty line") << QByteArray("\r\n");
        QTest::newRow("many empty lines") << QByteArray("\r\n").repeated(3000);
        QTest::newRow("carriage return only") << QByteArray("\r");
    }

    void ignoresEmptyLinesBetweenRequests()
    {
        QFETCH(QByteArray, between);
        HttpLimits limits;
        limits.requestTimeout = 100ms;
        EchoServer server(limits);
        RawClient client(server.url());
        client.send(post("Content-Length: 3\r\n", "abc") + between);
        QCOMPARE(client.receive().status, 200);
        QVERIFY(!client.waitForInput(300)); // no unsolicited 408
        client.send((between.size() == 1 ? "\n" : "\r\n") + get("/next"));
        QCOMPARE(client.receive().body, "/next");
    }

    void disconnectsSlowReader()
    {
        HttpLimits limits;
        limits.writeTimeout = 200ms;
        limits.requestTimeout = limits.idleTimeout = 1h;
        EchoServer server(limits);
        constexpr int size = 32 * 1024 * 1024; // larger than the socket buffers
        server.setResponse({200, "text/plain", {}, QByteArray(size, 'a')});
        RawClient client(server.url());
        client.send(get("/"));
        QVERIFY(client.waitForInput(testTimeoutMs));
        server.httpServer().drain(1h); // returns only after the write timeout has closed the connection
        QVERIFY(client.receive().body.size() < size);
    }

    void rejectsExcessConnectionsFromAddress()
    {
        HttpLimits limits;
        limits.maxConnectionsPerAddress = 2;
        EchoServer server(limits);
        RawClient first(server.url());
        RawClient second(server.url());
        for (RawClient *client : {&first, &second}) {
            client->send(get("/"));
            QCOMPARE(client->receive().status, 200);
        }
        RawClient third(server.url());
        const RawResponse response = third.receive();
        QCOMPARE(response.status, 429);
        QCOMPARE(problemCode(response), "RATE_LIMITED");
        QVERIFY(!response.header("Retry-After").isEmpty());
        QVERIFY(third.isClosedByServer());

        second.close();
        const auto isServed = [&] {
            RawClient another(server.url());
            another.send(get("/"));
            return another.receive().status == 200;
        };
        bool served = false; // The macro evaluates its condition again after success.
        WAIT_VERIFY(served || (served = isServed()));
    }

    void limitsConnectionsPerAddressAndInTotal_data()
    {
        QTest::addColumn<int>("perAddress");
        QTest::addColumn<int>("total");
        QTest::addColumn<QByteArray>("statusElsewhere");
        QTest::newRow("per address") << 2 << 100 << QByteArray("200");
        QTest::newRow("total") << 100 << 2 << QByteArray("429");
    }

    void limitsConnectionsPerAddressAndInTotal()
    {
        QFETCH(int, perAddress);
        QFETCH(int, total);
        HttpLimits limits;
        limits.maxConnectionsPerAddress = static_cast<std::size_t>(perAddress);
        limits.maxConnections = static_cast<std::size_t>(total);
        EchoServer server(limits);
        RawClient first(server.url());
        RawClient second(server.url());
        RawClient third(server.url());
        QCOMPARE(third.receive().status, 429);
        QTcpSocket otherClient;
        QVERIFY(otherClient.bind(QHostAddress(QStringLiteral("127.0.0.2"))));
        otherClient.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        QVERIFY(otherClient.waitForConnected(socketTimeoutMs));
        otherClient.write(get("/"));
        QVERIFY(otherClient.waitForReadyRead(socketTimeoutMs));
        QTEST(otherClient.readAll().mid(9, 3), "statusElsewhere");
    }

    void usesForwardedAddressFromTrustedProxy()
    {
        HttpLimits limits;
        limits.maxConnectionsPerAddress = 1;
        EchoServer server(HttpOptions{.trustedProxies = {*AddressRange::parse(QStringLiteral("::1")),
                                                         *AddressRange::parse(QStringLiteral("127.0.0.0/8"))},
                                      .limits = limits});
        RawClient first(server.url());
        RawClient second(server.url());
        const std::pair<QByteArray, QString> clients[] = {
            {"X-Forwarded-For: 192.0.2.7\r\n", QStringLiteral("192.0.2.7")},
            {"X-Forwarded-For: 192.0.2.7\r\nx-forwarded-for: 198.51.100.1, 192.0.2.8\r\n",
             QStringLiteral("192.0.2.8")},
            {"X-Forwarded-For: 2001:db8:1:2:3:4:5:6\r\n", QStringLiteral("2001:db8:1:2::/64")},
            {"X-Forwarded-For: unknown\r\n", QStringLiteral("unknown")},
            {"", QStringLiteral("unknown")},
        };
        for (const auto &[header, client] : clients) {
            for (RawClient *connection : {&first, &second}) {
                connection->send(get("/", header));
                QCOMPARE(connection->receive().status, 200);
                QCOMPARE(server.lastRequest().clientKey, client);
            }
        }
    }

    void ignoresForwardedAddressFromUntrustedPeer()
    {
        EchoServer server(HttpOptions{.trustedProxies = {*AddressRange::parse(QStringLiteral("192.0.2.1"))}});
        RawClient client(server.url());
        client.send(get("/", "X-Forwarded-For: 192.0.2.7\r\n"));
        QCOMPARE(client.receive().status, 200);
        QCOMPARE(server.lastRequest().clientKey, QStringLiteral("127.0.0.1"));
    }

    void sendsCorsHeadersOnlyToAllowedOrigins()
    {
        const QByteArray allowed = "https://a.example";
        EchoServer server(HttpOptions{.allowedOrigins = {allowed}});
        RawClient client(server.url());
        const auto send = [&client](const QByteArray &method, const QByteArray &origin) {
            client.send(method + " / HTTP/1.1\r\nHost: x\r\nOrigin: " + origin + "\r\n\r\n");
            return client.receive();
        };
        const RawResponse preflight = send("OPTIONS", allowed);
        QCOMPARE(preflight.status, 204);
        QVERIFY(preflight.header("Access-Control-Allow-Headers").contains("Authorization"));
        for (const char *origin : {"https://a.example.org", "http://a.example", "null", ""}) {
            const RawResponse response = send("OPTIONS", origin);
            QVERIFY(!response.head.contains("Access-Control"));
            QCOMPARE(response.header("Vary"), "Origin");
        }
        for (const RawResponse &response :
             {preflight, send("GET", allowed), send("POST", allowed + "\r\nContent-Length: 9999999")}) {
            QCOMPARE(response.header("Access-Control-Allow-Origin"), allowed);
            QCOMPARE(response.header("Access-Control-Expose-Headers"), "*");
        }
    }

    void stalledClientsDoNotBlockServer_data()
    {
        QTest::addColumn<std::size_t>("count");
        QTest::addColumn<QByteArray>("sent");
        const std::size_t clientCount = 100;
        QTest::newRow("silent") << clientCount << QByteArray();
        QTest::newRow("incomplete header") << clientCount << QByteArray("GET / HTTP/1.1\r\nHost: a\r\nX: ");
        QTest::newRow("incomplete body")
            << clientCount << post("Content-Length: 60000\r\n", QByteArray(30000, 'a'));
        QTest::newRow("pipelines without reading")
            << std::size_t(2) << get("/" + QByteArray(1000, 'a')).repeated(2000);
    }

    void stalledClientsDoNotBlockServer()
    {
        QFETCH(std::size_t, count);
        QFETCH(QByteArray, sent);
        HttpLimits limits; // The stalled clients must not time out.
        limits.requestTimeout = limits.idleTimeout = limits.writeTimeout = 1h;
        EchoServer server(limits);
        std::vector<std::unique_ptr<QTcpSocket>> stalledClients(count);
        for (auto &client : stalledClients) {
            client = std::make_unique<QTcpSocket>();
            client->connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
            QVERIFY(client->waitForConnected(socketTimeoutMs));
            client->write(sent);
            client->waitForBytesWritten(0);
        }
        RawClient good(server.url());
        for (int i = 0; i < 200; ++i) {
            good.send(get("/good"));
            QCOMPARE(good.receive().body, "/good");
        }
    }

    void drainCompletesActiveRequests()
    {
        EchoServer server;
        server.hold();
        RawClient idle(server.url());
        RawClient busy(server.url());
        busy.send(get("/busy") + get("/behind"));
        WAIT_COMPARE(server.receivedRequests().size(), 1);

        std::atomic<bool> drained = false;
        std::jthread drainer([&] {
            server.httpServer().drain(30s);
            drained = true;
        });
        QVERIFY(idle.isClosedByServer());
        QVERIFY(!RawClient(server.url()).isConnected());
        QVERIFY(!drained);
        server.release();
        const RawResponse response = busy.receive();
        QCOMPARE(response.status, 200);
        QCOMPARE(response.header("Connection"), "close");
        QVERIFY(busy.isClosedByServer());
        busy.close();
        WAIT_VERIFY(drained);
        QCOMPARE(server.receivedRequests(), QList<QByteArray>{"GET /busy"});
    }

    void drainEndsAfterGracePeriod()
    {
        HttpLimits limits; // only the end of the grace period can close the connections
        limits.requestTimeout = limits.idleTimeout = limits.writeTimeout = 1h;
        EchoServer server(limits);
        server.hold();
        RawClient busy(server.url());
        RawClient half(server.url());
        busy.send(get("/"));
        half.send("GET /half HT");
        WAIT_COMPARE(server.receivedRequests().size(), 1);
        server.httpServer().drain(100ms);
        QVERIFY(busy.isClosedByServer());
        QVERIFY(half.isClosedByServer());
    }

    void dropsResponseAfterShutdown()
    {
        EchoServer server;
        server.hold();
        RawClient client(server.url());
        client.send(get("/"));
        WAIT_COMPARE(server.receivedRequests().size(), 1);
        server.destroyServer();
        QVERIFY(client.isClosedByServer());
        server.release();
    }

    void dropsResponseAfterDisconnect()
    {
        EchoServer server;
        server.hold();
        {
            RawClient client(server.url());
            client.send(get("/"));
            WAIT_COMPARE(server.receivedRequests().size(), 1);
            client.close();
        }
        server.release();
        RawClient next(server.url());
        next.send(get("/next"));
        QCOMPARE(next.receive().body, "/next");
    }

    void reportsListenError_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("in use") << QStringLiteral("127.0.0.1") << QStringLiteral("in use");
        QTest::newRow("non-local address") << QStringLiteral("192.0.2.1") << QStringLiteral("192.0.2.1");
        QTest::newRow("not an address") << QStringLiteral("nowhere") << QStringLiteral("nowhere");
    }

    void reportsListenError()
    {
        QFETCH(QString, host);
        QFETCH(QString, expectedText);
        EchoServer server;
        HttpOptions options;
        options.host = host;
        options.port = static_cast<quint16>(server.url().port());
        const auto second = HttpServer::listen(options, [](ServerRequest, ResponseCallback) {});
        QVERIFY(!second);
        QVERIFY2(second.error().detail.contains(expectedText), qPrintable(second.error().detail));
    }

    void recognizesLoopbackAddresses()
    {
        QCOMPARE(isLoopback(QStringLiteral("127.0.0.1")), std::optional(true));
        QCOMPARE(isLoopback(QStringLiteral("::1")), std::optional(true));
        QCOMPARE(isLoopback(QStringLiteral("0.0.0.0")), std::optional(false));
        QCOMPARE(isLoopback(QStringLiteral("host")), std::optional<bool>());
    }
};

DAYBOOK_TEST(TestHttpServer)

} // namespace daybook::server::tst_httpserver

#include "tst_httpserver.moc"

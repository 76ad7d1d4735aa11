#include "tests/support/testing.h"
#include "tests/sync/server/echoserver.h"
#include "tests/sync/server/rawclient.h"

#include <QDeadlineTimer>

#include <array>
#include <thread>

namespace daybook::tst_httpserver {

using namespace std::chrono_literals;

namespace {

constexpr int patience = 30'000; // milliseconds; only a failing test waits so long

} // namespace

/// Replies, deadlines, limits on connections, and the end of the server.
class HttpTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyReplyIsComplete()
    {
        EchoServer server;
        server.answerWith({201, "application/json", {{"Location", "/x"}, {"ETag", "\"1\""}}, "{}"});
        RawClient client(server.url());
        client.send(get("/"));
        const Reply reply = client.receive();
        QCOMPARE(reply.head.left(20), "HTTP/1.1 201 Created");
        QCOMPARE(reply.header("Daybook-Protocol"), "1");
        QCOMPARE(reply.header("Cache-Control"), "no-store");
        QCOMPARE(reply.header("Content-Type"), "application/json");
        QCOMPARE(reply.header("Content-Length"), "2");
        QCOMPARE(reply.header("Location"), "/x");
        QCOMPARE(reply.header("ETag"), "\"1\"");
        QCOMPARE(reply.body, "{}");
        const QDateTime date =
            QDateTime::fromString(QString::fromLatin1(reply.header("Date")), Qt::RFC2822Date);
        QVERIFY(qAbs(date.secsTo(QDateTime::currentDateTimeUtc())) < 60);
    }

    void noContentHasNoLength()
    {
        EchoServer server;
        server.answerWith({204, {}, {}, {}});
        RawClient client(server.url());
        client.send(get("/") + get("/"));
        for (int i = 0; i < 2; ++i) {
            const Reply reply = client.receive();
            QCOMPARE(reply.status, 204);
            QVERIFY(!reply.head.contains("Content-Length"));
        }
    }

    void headGetsLengthWithoutBody()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send("HEAD /abc HTTP/1.1\r\nHost: a\r\n\r\n" + get("/next"));
        QCOMPARE(client.receive(false).header("Content-Length"), "4");
        QCOMPARE(client.receive().body, "/next");
    }

    void connectionsCloseWhenAsked_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("close") << get("/", "Connection: close\r\n");
        QTest::newRow("1.0") << QByteArray("GET / HTTP/1.0\r\n\r\n");
        QTest::newRow("close, then another") << get("/", "Connection: close\r\n") + get("/2");
    }

    void connectionsCloseWhenAsked()
    {
        QFETCH(QByteArray, sent);
        EchoServer server;
        RawClient client(server.url());
        client.send(sent);
        QCOMPARE(client.receive().status, 200);
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.seen(), QList<QByteArray>{"GET /"});
    }

    void version10MayStay()
    {
        EchoServer server;
        RawClient client(server.url());
        for (int i = 0; i < 2; ++i) {
            client.send("GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            QCOMPARE(client.receive().header("Connection"), "keep-alive");
        }
    }

    void expectationIsAnswered()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(post("Expect: 100-continue\r\nContent-Length: 3\r\n"));
        QCOMPARE(client.receive(false).status, 100);
        QCOMPARE(server.seen(), QList<QByteArray>());
        client.send("abc");
        QCOMPARE(client.receive().status, 200);
        QCOMPARE(server.seen(), QList<QByteArray>{"POST /p abc"});
    }

    void expectationOfTooMuchIsRefusedAtOnce()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(post("Expect: 100-continue\r\nContent-Length: 70000\r\n"));
        QCOMPARE(client.receive().status, 413);
        QVERIFY(client.isClosedByServer());
    }

    void aBatchMayBeLonger_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<int>("status");
        QTest::newRow("as much as it may be") << QByteArray("/v1/batch") << 1024 * 1024 << 200;
        QTest::newRow("a byte more") << QByteArray("/v1/batch") << 1024 * 1024 + 1 << 413;
        QTest::newRow("another request") << QByteArray("/v1/batches") << 64 * 1024 + 1 << 413;
    }

    void aBatchMayBeLonger()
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

    void longBodiesHaveABoundTogether()
    {
        HttpLimits limits;
        limits.longBodies = 1;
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

    void oneAddressLeavesRoomForOthers()
    {
        HttpLimits limits;
        limits.longBodies = 4;
        EchoServer server(limits);
        const QByteArray batch =
            post("Expect: 100-continue\r\nContent-Length: 70000\r\n").replace("POST /p", "POST /v1/batch");
        std::array<RawClient, 3> greedy = {RawClient(server.url()), RawClient(server.url()),
                                           RawClient(server.url())};
        QList<int> statuses;
        for (RawClient &client : greedy) {
            client.send(batch);
            statuses.append(client.receive(false).status);
        }
        QCOMPARE(statuses, (QList<int>{100, 100, 429}));
        QTcpSocket elsewhere;
        QVERIFY(elsewhere.bind(QHostAddress(QStringLiteral("127.0.0.2"))));
        elsewhere.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        QVERIFY(elsewhere.waitForConnected(patience));
        elsewhere.write(batch);
        QVERIFY(elsewhere.waitForReadyRead(patience));
        QCOMPARE(elsewhere.readAll().mid(9, 3), "100");
    }

    void longRepliesThatNobodyReadsHaveABoundTogether()
    {
        HttpLimits limits;
        limits.longReplies = 1;
        limits.write = limits.idle = 1h; // no timeout frees the slot
        EchoServer server(limits);
        server.answerWith({200, "text/plain", {}, QByteArray(32 * 1024 * 1024, 'a')});
        RawClient first(server.url());
        first.send(get("/"));
        QVERIFY(first.waitForInput(patience));
        const auto isServed = [&server] {
            RawClient another(server.url());
            another.send(get("/"));
            return another.receive().status == 200;
        };
        QVERIFY(!isServed());                  // it loses the reply
        QCOMPARE(first.receive().status, 200); // all of it, which makes room
        QVERIFY(QTest::qWaitFor(isServed, testTimeoutMs));
        std::unique_ptr<RawClient> second;
        QVERIFY(QTest::qWaitFor(
            [&] { // the room of the one before may still be taken
                second = std::make_unique<RawClient>(server.url());
                second->send(get("/"));
                return second->waitForInput(patience);
            },
            testTimeoutMs));
        second->close(); // in the middle of it
        QVERIFY(QTest::qWaitFor(isServed, testTimeoutMs));
    }

    void slowRequestsAreEnded_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("half a header") << QByteArray("GET / HT");
        QTest::newRow("half a body") << post("Content-Length: 10\r\n", "abc");
        QTest::newRow("half a chunk") << post("Transfer-Encoding: chunked\r\n", "a\r\nabc");
        QTest::newRow("nothing after 100") << post("Expect: 100-continue\r\nContent-Length: 3\r\n");
    }

    void slowRequestsAreEnded()
    {
        QFETCH(QByteArray, sent);
        HttpLimits limits;
        limits.request = 200ms;
        EchoServer server(limits);
        RawClient client(server.url());
        client.send(sent);
        Reply reply = client.receive();
        if (reply.status == 100)
            reply = client.receive();
        QCOMPARE(reply.status, 408);
        QCOMPARE(code(reply), "REQUEST_TIMEOUT");
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.seen(), QList<QByteArray>());
    }

    void tricklingDoesNotExtendTheDeadline()
    {
        HttpLimits limits;
        limits.request = 200ms;
        EchoServer server(limits);
        RawClient client(server.url());
        const QDeadlineTimer timeout(testTimeoutMs);
        client.send("GET / HTTP/1.1\r\nX: ");
        while (!client.waitForInput(20) && !timeout.hasExpired())
            client.send("a");
        const Reply reply = client.receive();
        QCOMPARE(reply.status, 408);
    }

    /// Parts that come or go all the time: one of them has often just ended when the deadline passes.
    void tricklingABodyDoesNotExtendTheDeadline()
    {
        HttpLimits limits;
        limits.request = 30ms;
        limits.bodyBytes = 1'000'000'000;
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

    void readingSlowlyDoesNotExtendTheDeadline()
    {
        HttpLimits limits;
        limits.write = 20ms;
        EchoServer server(limits);
        constexpr qsizetype size = 128 * 1024 * 1024;
        server.answerWith({200, "text/plain", {}, QByteArray(size, 'a')});
        for (int i = 0; i < 3; ++i) {
            QTcpSocket client;
            client.setReadBufferSize(64 * 1024);
            client.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
            QVERIFY(client.waitForConnected(patience));
            client.write(get("/"));
            qsizetype received = 0;
            while (client.waitForReadyRead(patience)) {
                const bool wasBelowHalf = received < size / 2;
                received += client.readAll().size();
                if (wasBelowHalf && received >= size / 2) // a fast machine is there before the deadline
                    std::this_thread::sleep_for(limits.write);
            }
            QCOMPARE(client.state(), QAbstractSocket::UnconnectedState);
            QVERIFY(received < size);
        }
    }

    void slowHandlersAreWaitedFor()
    {
        HttpLimits limits;
        limits.request = 500ms;
        limits.idle = 500ms;
        EchoServer server(limits);
        server.hold();
        RawClient client(server.url());
        client.send(get("/"));
        WAIT_COMPARE(server.seen().size(), 1);
        RawClient later(server.url());
        QVERIFY(later.isClosedByServer()); // so both deadlines have passed for the first one, too
        server.release();
        QCOMPARE(client.receive().status, 200);
    }

    void idleConnectionsAreClosedSilently()
    {
        HttpLimits limits;
        limits.idle = 500ms;
        EchoServer server(limits);
        RawClient fresh(server.url());
        QVERIFY(fresh.isClosedByServer());
        RawClient used(server.url());
        used.send(get("/"));
        QCOMPARE(used.receive().status, 200);
        QVERIFY(used.isClosedByServer());
    }

    void emptyLinesBetweenRequestsDoNotCount_data()
    {
        QTest::addColumn<QByteArray>("between");
        QTest::newRow("one") << QByteArray("\r\n");
        QTest::newRow("many") << QByteArray("\r\n").repeated(3000);
        QTest::newRow("half of one") << QByteArray("\r");
    }

    void emptyLinesBetweenRequestsDoNotCount()
    {
        QFETCH(QByteArray, between);
        HttpLimits limits;
        limits.request = 100ms;
        EchoServer server(limits);
        RawClient client(server.url());
        client.send(post("Content-Length: 3\r\n", "abc") + between);
        QCOMPARE(client.receive().status, 200);
        QVERIFY(!client.waitForInput(300)); // no 408 that nobody asked for
        client.send((between.size() == 1 ? "\n" : "\r\n") + get("/next"));
        QCOMPARE(client.receive().body, "/next");
    }

    void slowReadersAreCut()
    {
        HttpLimits limits;
        limits.write = 200ms;
        limits.request = limits.idle = 1h;
        EchoServer server(limits);
        constexpr int size = 32 * 1024 * 1024; // more than the buffers of both ends
        server.answerWith({200, "text/plain", {}, QByteArray(size, 'a')});
        RawClient client(server.url());
        client.send(get("/"));
        QVERIFY(client.waitForInput(testTimeoutMs));
        server.http().drain(1h); // returns only after the write timeout has closed the connection
        QVERIFY(client.receive().body.size() < size);
    }

    void tooManyFromOneAddressAreTurnedAway()
    {
        HttpLimits limits;
        limits.connectionsPerAddress = 2;
        EchoServer server(limits);
        RawClient first(server.url());
        RawClient second(server.url());
        for (RawClient *client : {&first, &second}) {
            client->send(get("/"));
            QCOMPARE(client->receive().status, 200);
        }
        RawClient third(server.url());
        const Reply reply = third.receive();
        QCOMPARE(reply.status, 429);
        QCOMPARE(code(reply), "RATE_LIMITED");
        QVERIFY(!reply.header("Retry-After").isEmpty());
        QVERIFY(third.isClosedByServer());

        second.close();
        const auto isServed = [&] {
            RawClient another(server.url());
            another.send(get("/"));
            return another.receive().status == 200;
        };
        bool served = false; // kept: the condition is looked at again after it became true
        WAIT_VERIFY(served || (served = isServed()));
    }

    void connectionsAreCountedByAddressAndInTotal_data()
    {
        QTest::addColumn<int>("perAddress");
        QTest::addColumn<int>("total");
        QTest::addColumn<QByteArray>("statusElsewhere");
        QTest::newRow("per address") << 2 << 100 << QByteArray("200");
        QTest::newRow("total") << 100 << 2 << QByteArray("429");
    }

    void connectionsAreCountedByAddressAndInTotal()
    {
        QFETCH(int, perAddress);
        QFETCH(int, total);
        HttpLimits limits;
        limits.connectionsPerAddress = static_cast<std::size_t>(perAddress);
        limits.connections = static_cast<std::size_t>(total);
        EchoServer server(limits);
        RawClient first(server.url());
        RawClient second(server.url());
        RawClient third(server.url());
        QCOMPARE(third.receive().status, 429);
        QTcpSocket elsewhere;
        QVERIFY(elsewhere.bind(QHostAddress(QStringLiteral("127.0.0.2"))));
        elsewhere.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        QVERIFY(elsewhere.waitForConnected(patience));
        elsewhere.write(get("/"));
        QVERIFY(elsewhere.waitForReadyRead(patience));
        QTEST(elsewhere.readAll().mid(9, 3), "statusElsewhere");
    }

    void proxySaysWhoAsks()
    {
        HttpLimits limits;
        limits.connectionsPerAddress = 1;
        EchoServer server(HttpOptions{.trustedProxy = QStringLiteral("127.0.0.1"), .limits = limits});
        RawClient first(server.url());
        RawClient second(server.url());
        const std::pair<QByteArray, QString> clients[] = {
            {"X-Forwarded-For: 192.0.2.7\r\n", QStringLiteral("192.0.2.7")},
            {"X-Forwarded-For: 192.0.2.7\r\nx-forwarded-for: 198.51.100.1, 192.0.2.8\r\n",
             QStringLiteral("192.0.2.8")},
            {"X-Forwarded-For: 2001:db8:1:2:3:4:5:6\r\n", QStringLiteral("2001:db8:1:2::")},
            {"X-Forwarded-For: unknown\r\n", QString()},
            {"", QString()},
        };
        for (const auto &[header, client] : clients) {
            for (RawClient *connection : {&first, &second}) {
                connection->send(get("/", header));
                QCOMPARE(connection->receive().status, 200);
                QCOMPARE(server.lastRequest().peerAddress, client);
            }
        }
    }

    void othersAreNotBelievedWhoTheyAre()
    {
        EchoServer server(HttpOptions{.trustedProxy = QStringLiteral("192.0.2.1")});
        RawClient client(server.url());
        client.send(get("/", "X-Forwarded-For: 192.0.2.7\r\n"));
        QCOMPARE(client.receive().status, 200);
        QCOMPARE(server.lastRequest().peerAddress, QStringLiteral("127.0.0.1"));
    }

    void badClientsDoNotHoldUpAGoodOne_data()
    {
        QTest::addColumn<std::size_t>("count");
        QTest::addColumn<QByteArray>("sent");
        const std::size_t many = 100;
        QTest::newRow("silent") << many << QByteArray();
        QTest::newRow("half a header") << many << QByteArray("GET / HTTP/1.1\r\nHost: a\r\nX: ");
        QTest::newRow("half a body") << many << post("Content-Length: 60000\r\n", QByteArray(30000, 'a'));
        QTest::newRow("asks on and on, and never reads")
            << std::size_t(2) << get("/" + QByteArray(1000, 'a')).repeated(2000);
    }

    void badClientsDoNotHoldUpAGoodOne()
    {
        QFETCH(std::size_t, count);
        QFETCH(QByteArray, sent);
        HttpLimits limits; // none of the bad ones is cut meanwhile
        limits.request = limits.idle = limits.write = 1h;
        EchoServer server(limits);
        std::vector<std::unique_ptr<QTcpSocket>> bad(count);
        for (auto &client : bad) {
            client = std::make_unique<QTcpSocket>();
            client->connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
            QVERIFY(client->waitForConnected(patience));
            client->write(sent);
            client->waitForBytesWritten(0);
        }
        RawClient good(server.url());
        for (int i = 0; i < 200; ++i) {
            good.send(get("/good"));
            QCOMPARE(good.receive().body, "/good");
        }
    }

    void drainingAnswersWhatHasBegun()
    {
        EchoServer server;
        server.hold();
        RawClient idle(server.url());
        RawClient busy(server.url());
        busy.send(get("/busy") + get("/behind"));
        WAIT_COMPARE(server.seen().size(), 1);

        std::atomic<bool> drained = false;
        std::jthread drainer([&] {
            server.http().drain(30s);
            drained = true;
        });
        QVERIFY(idle.isClosedByServer());
        QVERIFY(!RawClient(server.url()).isConnected());
        QVERIFY(!drained);
        server.release();
        const Reply reply = busy.receive();
        QCOMPARE(reply.status, 200);
        QCOMPARE(reply.header("Connection"), "close");
        QVERIFY(busy.isClosedByServer());
        busy.close();
        WAIT_VERIFY(drained);
        QCOMPARE(server.seen(), QList<QByteArray>{"GET /busy"});
    }

    void drainingEndsInTime()
    {
        HttpLimits limits; // only the end of the grace period can close the connections
        limits.request = limits.idle = limits.write = 1h;
        EchoServer server(limits);
        server.hold();
        RawClient busy(server.url());
        RawClient half(server.url());
        busy.send(get("/"));
        half.send("GET /half HT");
        WAIT_COMPARE(server.seen().size(), 1);
        server.http().drain(100ms);
        QVERIFY(busy.isClosedByServer());
        QVERIFY(half.isClosedByServer());
    }

    void repliesAfterTheEndAreDropped()
    {
        EchoServer server;
        server.hold();
        RawClient client(server.url());
        client.send(get("/"));
        WAIT_COMPARE(server.seen().size(), 1);
        server.end();
        QVERIFY(client.isClosedByServer());
        server.release();
    }

    void repliesToNobodyAreDropped()
    {
        EchoServer server;
        server.hold();
        {
            RawClient client(server.url());
            client.send(get("/"));
            WAIT_COMPARE(server.seen().size(), 1);
            client.close();
        }
        server.release();
        RawClient next(server.url());
        next.send(get("/next"));
        QCOMPARE(next.receive().body, "/next");
    }

    void listeningThatFailsSaysWhy_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("named");
        QTest::newRow("in use") << QStringLiteral("127.0.0.1") << QStringLiteral("in use");
        QTest::newRow("not of this computer") << QStringLiteral("192.0.2.1") << QStringLiteral("192.0.2.1");
        QTest::newRow("no address") << QStringLiteral("nowhere") << QStringLiteral("nowhere");
    }

    void listeningThatFailsSaysWhy()
    {
        QFETCH(QString, host);
        QFETCH(QString, named);
        EchoServer server;
        HttpOptions options;
        options.host = host;
        options.port = static_cast<quint16>(server.url().port());
        const auto second = HttpServer::listen(options, [](ServerRequest, ReplyHandler) {});
        QVERIFY(!second);
        QVERIFY2(second.error().detail.contains(named), qPrintable(second.error().detail));
    }

    void loopbackIsKnown()
    {
        QCOMPARE(isLoopback(QStringLiteral("127.0.0.1")), std::optional(true));
        QCOMPARE(isLoopback(QStringLiteral("::1")), std::optional(true));
        QCOMPARE(isLoopback(QStringLiteral("0.0.0.0")), std::optional(false));
        QCOMPARE(isLoopback(QStringLiteral("host")), std::optional<bool>());
    }
};

DAYBOOK_TEST(HttpTest)

} // namespace daybook::tst_httpserver

#include "tst_httpserver.moc"

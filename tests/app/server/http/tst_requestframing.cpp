#include "app/server/http/requestframing.h"
#include "tests/app/server/echoserver.h"
#include "tests/app/server/rawclient.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_requestframing {

/// Tests request parsing, including the rejection of ambiguous framing that allows request smuggling.
class TestRequestFraming : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void acceptsValidRequests_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QList<QByteArray>>("expected");

        QTest::newRow("get") << get("/a?b=c") << QList<QByteArray>{"GET /a?b=c"};
        QTest::newRow("absolute form")
            << get("http://localhost:80/a?b=/c") << QList<QByteArray>{"GET /a?b=/c"};
        QTest::newRow("absolute form without path") << get("HTTPS://localhost") << QList<QByteArray>{"GET /"};
        QTest::newRow("leading empty lines") << "\r\n\r\n" + get("/a") << QList<QByteArray>{"GET /a"};
        QTest::newRow("body") << post("Content-Length: 3\r\n", "abc") << QList<QByteArray>{"POST /p abc"};
        QTest::newRow("no body") << post("Content-Length: 0\r\n") << QList<QByteArray>{"POST /p"};
        QTest::newRow("chunked") << post("Transfer-Encoding: chunked\r\n",
                                         "2\r\nab\r\n1;x=y\r\nc\r\n0\r\n\r\n")
                                 << QList<QByteArray>{"POST /p abc"};
        QTest::newRow("uppercase chunked")
            << post("transfer-encoding: CHUNKED\r\n", "0\r\n\r\n") << QList<QByteArray>{"POST /p"};
        QTest::newRow("unknown method")
            << QByteArray("BREW /pot HTTP/1.1\r\nHost: a\r\n\r\n") << QList<QByteArray>{"BREW /pot"};
        QTest::newRow("three pipelined requests")
            << get("/1") + post("Content-Length: 1\r\n", "2") + get("/3")
            << QList<QByteArray>{"GET /1", "POST /p 2", "GET /3"};
        QTest::newRow("chunked, then another")
            << post("Transfer-Encoding: chunked\r\n", "1\r\na\r\n0\r\n\r\n") + get("/2")
            << QList<QByteArray>{"POST /p a", "GET /2"};
    }

    void acceptsValidRequests()
    {
        QFETCH(QByteArray, sent);
        QFETCH(QList<QByteArray>, expected);
        EchoServer server;
        RawClient client(server.url());
        client.send(sent);
        for (qsizetype i = 0; i < expected.size(); ++i) {
            const RawResponse response = client.receive();
            QCOMPARE(response.status, 200);
            QCOMPARE(response.body, expected.at(i).split(' ').at(1)); // Responses arrive in request order.
            QVERIFY(response.header("Connection").isEmpty());
        }
        client.send(get("/still-open"));
        QCOMPARE(client.receive().body, "/still-open");
        QCOMPARE(server.receivedRequests(), expected + QList<QByteArray>{"GET /still-open"});
        QCOMPARE(server.maxConcurrentRequests(), 1);
    }

    void rejectsInvalidRequestAndClosesConnection_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("expectedCode");

        const auto malformed = [](const char *name, const QByteArray &sent) {
            QTest::newRow(name) << sent << 400 << QByteArray("MALFORMED_REQUEST");
        };
        malformed("no host", "GET / HTTP/1.1\r\n\r\n");
        malformed("two hosts", "GET / HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n");
        malformed("empty host", "GET / HTTP/1.1\r\nHost: \r\n\r\n");
        malformed("two hosts in one line", "GET / HTTP/1.1\r\nHost: a, b\r\n\r\n");
        malformed("two hosts in 1.0", "GET / HTTP/1.0\r\nHost: a\r\nHost: a\r\n\r\n");
        malformed("folded line", get("/", "X-A: 1\r\n 2\r\n"));
        malformed("folded with a tab", get("/", "X-A: 1\r\n\t2\r\n"));
        malformed("folded before the first field", "GET / HTTP/1.1\r\n Host: a\r\n\r\n");
        malformed("folded length", post("Content-Length:\r\n 3\r\n", "abc"));
        malformed("bare line feed", "GET / HTTP/1.1\nHost: a\n\n");
        malformed("bare line feed in a field", get("/", "X-A: 1\nX-B: 2\r\n"));
        malformed("bare line feed at the end", "GET / HTTP/1.1\r\nHost: a\r\n\n");
        malformed("bare carriage return", get("/", "X-A: 1\rX-B: 2\r\n"));
        malformed("null in a value", get("/", QByteArray("X-A: 1\0002\r\n", 10)));
        malformed("space before the colon", post("Content-Length : 3\r\n", "abc"));
        malformed("no colon", get("/", "nonsense\r\n"));
        malformed("no name", get("/", ": x\r\n"));
        malformed("equal lengths", post("Content-Length: 3\r\nContent-Length: 3\r\n", "abc"));
        malformed("different lengths", post("Content-Length: 3\r\nContent-Length: 4\r\n", "abc"));
        malformed("list of lengths", post("Content-Length: 3, 3\r\n", "abc"));
        malformed("length with a sign", post("Content-Length: +3\r\n", "abc"));
        malformed("negative length", post("Content-Length: -3\r\n", "abc"));
        malformed("length in hexadecimal", post("Content-Length: 0x3\r\n", "abc"));
        malformed("empty length", post("Content-Length: \r\n", "abc"));
        malformed("length beyond 64 bits", post("Content-Length: 18446744073709551617\r\n", "a"));
        malformed("length and chunked",
                  post("Content-Length: 3\r\nTransfer-Encoding: chunked\r\n", "0\r\n\r\n"));
        malformed("chunked and length",
                  post("Transfer-Encoding: chunked\r\nContent-Length: 3\r\n", "0\r\n\r\n"));
        malformed("length and gzip", post("Content-Length: 3\r\nTransfer-Encoding: gzip\r\n", "abc"));
        malformed("xchunked", post("Transfer-Encoding: xchunked\r\n", "0\r\n\r\n"));
        malformed("gzip", post("Transfer-Encoding: gzip\r\n", "0\r\n\r\n"));
        malformed("identity", post("Transfer-Encoding: identity\r\n"));
        malformed("gzip, chunked", post("Transfer-Encoding: gzip, chunked\r\n", "0\r\n\r\n"));
        malformed("chunked twice", post("Transfer-Encoding: chunked, chunked\r\n", "0\r\n\r\n"));
        malformed("chunked in two lines",
                  post("Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n", "0\r\n\r\n"));
        malformed("identity and chunked in two lines",
                  post("Transfer-Encoding: identity\r\nTransfer-Encoding: chunked\r\n", "0\r\n\r\n"));
        malformed("chunked in quotes", post("Transfer-Encoding: \"chunked\"\r\n", "0\r\n\r\n"));
        malformed("empty encoding", post("Transfer-Encoding: \r\n", "0\r\n\r\n"));
        malformed("chunked in 1.0",
                  "POST / HTTP/1.0\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n");
        malformed("chunk without a size", post("Transfer-Encoding: chunked\r\n", "\r\n\r\n"));
        malformed("invalid chunk size", post("Transfer-Encoding: chunked\r\n", "x\r\nab\r\n0\r\n\r\n"));
        malformed("chunk longer than its size",
                  post("Transfer-Encoding: chunked\r\n", "1\r\nab\r\n0\r\n\r\n"));
        malformed("chunk size with a bare line feed",
                  post("Transfer-Encoding: chunked\r\n", "1\na\r\n0\r\n\r\n"));
        malformed("length in trailer",
                  post("Transfer-Encoding: chunked\r\n", "0\r\nContent-Length: 3\r\n\r\n"));
        malformed("endless chunk extension",
                  post("Transfer-Encoding: chunked\r\n", "1;" + QByteArray(20000, 'x')));
        malformed("endless trailer",
                  post("Transfer-Encoding: chunked\r\n", "0\r\nX-A: " + QByteArray(20000, 'x')));
        malformed("version 2.0", "GET / HTTP/2.0\r\nHost: a\r\n\r\n");
        malformed("version 0.9", "GET /\r\n\r\n");
        malformed("not HTTP", QByteArray("\x16\x03\x01\x02\r\n\r\n", 8));
        malformed("space in the target", "GET /a b HTTP/1.1\r\nHost: a\r\n\r\n");
        QTest::newRow("declared length too large")
            << post("Content-Length: 65537\r\n") << 413 << QByteArray("PAYLOAD_TOO_LARGE");
        QTest::newRow("chunked too large") << post("Transfer-Encoding: chunked\r\n", "FFFFFFFF\r\n") << 413
                                           << QByteArray("PAYLOAD_TOO_LARGE");
        QTest::newRow("endless target")
            << "GET /" + QByteArray(3000, 'a') << 414 << QByteArray("URI_TOO_LONG");
        QTest::newRow("endless header") << "GET / HTTP/1.1\r\nHost: a\r\nX-A: " + QByteArray(9000, 'a') << 431
                                        << QByteArray("HEADERS_TOO_LARGE");
        QTest::newRow("endless method") << QByteArray(9000, 'A') << 431 << QByteArray("HEADERS_TOO_LARGE");
    }

    void rejectsInvalidRequestAndClosesConnection()
    {
        QFETCH(QByteArray, sent);
        EchoServer server;
        RawClient client(server.url());
        client.send(sent + get("/smuggled"));
        const RawResponse response = client.receive();
        QTEST(response.status, "status");
        QTEST(problemCode(response), "expectedCode");
        QCOMPARE(response.header("Content-Type"), "application/problem+json");
        QCOMPARE(response.header("Connection"), "close");
        QCOMPARE(response.header("Daybook-Protocol"), "3");
        QCOMPARE(response.header("Cache-Control"), "no-store");
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.receivedRequests(), QList<QByteArray>());
    }

    void enforcesExactSizeLimits_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<int>("status");

        const auto target = [](int bytes) { return get('/' + QByteArray(bytes - 1, 'a')); };
        QTest::newRow("longest target") << target(2048) << 200;
        QTest::newRow("target one byte too long") << target(2049) << 414;
        const auto header = [](int bytes) {
            const auto rest = get("/", "X-A: \r\n").size();
            return get("/", "X-A: " + QByteArray(bytes - rest, 'a') + "\r\n");
        };
        QTest::newRow("longest header") << header(8192) << 200;
        QTest::newRow("header one byte too long") << header(8193) << 431;
        const auto body = [](int bytes) {
            return post("Content-Length: " + QByteArray::number(bytes) + "\r\n", QByteArray(bytes, 'a'));
        };
        QTest::newRow("longest body") << body(65536) << 200;
        QTest::newRow("body one byte too long") << body(65537) << 413;
        const auto chunked = [](int bytes) {
            return post("Transfer-Encoding: chunked\r\n", "8000\r\n" + QByteArray(0x8000, 'a') + "\r\n" +
                                                              QByteArray::number(bytes - 0x8000, 16) +
                                                              "\r\n" + QByteArray(bytes - 0x8000, 'a') +
                                                              "\r\n0\r\n\r\n");
        };
        QTest::newRow("longest chunked body") << chunked(65536) << 200;
        QTest::newRow("chunked body one byte too long") << chunked(65537) << 413;
    }

    void enforcesExactSizeLimits()
    {
        QFETCH(QByteArray, sent);
        EchoServer server;
        RawClient client(server.url());
        client.send(sent);
        QTEST(client.receive().status, "status");
    }

    void ignoresTrailers()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(post("Transfer-Encoding: chunked\r\n", "1\r\na\r\n0\r\nAuthorization: Bearer x\r\n\r\n"));
        QCOMPARE(client.receive().status, 200);
        QVERIFY(server.lastRequest().headerValues("Authorization").isEmpty());
        QCOMPARE(server.lastRequest().headerValues("Host"), QList<QByteArray>{"localhost"});
    }

    void passesHeadersAndPeerToHandler()
    {
        EchoServer server;
        RawClient client(server.url());
        client.send(get("/", "X-A: 1\r\nx-a: 2\r\nX-Empty:\r\n"));
        QCOMPARE(client.receive().status, 200);
        const ServerRequest request = server.lastRequest();
        QCOMPARE(request.headerValues("X-A"), (QList<QByteArray>{"1", "2"}));
        QCOMPARE(request.headerValues("X-Empty"), QList<QByteArray>{""});
        QCOMPARE(request.clientKey, QStringLiteral("127.0.0.1"));
    }

    void parsesFragmentedBody_data()
    {
        QTest::addColumn<QByteArray>("headers");
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QByteArray>("body");
        const QByteArray chunked = "Transfer-Encoding: chunked\r\n";
        QTest::newRow("length") << QByteArray("Content-Length: 3\r\n") << QByteArray("abc")
                                << QByteArray("abc");
        QTest::newRow("only the last chunk") << chunked << QByteArray("0\r\n\r\n") << QByteArray();
        QTest::newRow("chunks") << chunked << QByteArray("1;x=y\r\na\r\n2\r\nbc\r\n0\r\nX: y\r\n\r\n")
                                << QByteArray("abc");
    }

    /// Tries every fragment size. Unconsumed bytes are passed again with the next fragment.
    void parsesFragmentedBody()
    {
        QFETCH(QByteArray, headers);
        QFETCH(QByteArray, sent);
        QFETCH(QByteArray, body);
        for (qsizetype step = 1; step <= sent.size(); ++step) {
            BodyParser parser;
            boost::beast::error_code error;
            const std::string header = post(headers).toStdString();
            QCOMPARE(parser.put(boost::asio::buffer(header), error), header.size());
            std::string unread;
            for (qsizetype at = 0; at < sent.size() && !error; at += step) {
                unread += sent.mid(at, step).toStdString();
                unread.erase(0, parseBody(parser, unread, error));
            }
            QVERIFY2(!error, error.message().c_str());
            QVERIFY(parser.is_done());
            QCOMPARE(parser.get().body(), body.toStdString());
            QCOMPARE(unread.size(), std::size_t(0));
        }
    }

    void acceptsRequestSentByteByByte()
    {
        EchoServer server;
        RawClient client(server.url());
        for (const char byte : post("Transfer-Encoding: chunked\r\n", "3\r\nabc\r\n0\r\n\r\n") + get("/2"))
            client.send(QByteArray(1, byte));
        QCOMPARE(client.receive().body, "/p");
        QCOMPARE(client.receive().body, "/2");
        QCOMPARE(server.receivedRequests(), (QList<QByteArray>{"POST /p abc", "GET /2"}));
    }
};

DAYBOOK_TEST(TestRequestFraming)

} // namespace daybook::server::tst_requestframing

#include "tst_requestframing.moc"

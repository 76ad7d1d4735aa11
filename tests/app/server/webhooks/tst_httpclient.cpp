#include "app/server/webhooks/httpclient.h"
#include "tests/app/server/echoserver.h"
#include "tests/app/server/selfsignedcertificate.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::server::tst_httpclient {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests HttpClient against well-behaved and misbehaving servers.
class TestHttpClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requestAlwaysCompletes_data()
    {
        QTest::addColumn<ScriptedServer::Step>("script");
        QTest::addColumn<int>("status"); // 0 for no response
        const auto row = [](const char *name, const ScriptedServer::Step &script, int status) {
            QTest::newRow(name) << script << status;
        };
        row("no content", {.bytes = ScriptedServer::reply(204, {})}, 204);
        row("success with body", {.bytes = ScriptedServer::reply(200, "thank you")}, 200);
        row("server error", {.bytes = ScriptedServer::reply(500, "no")}, 500);
        row("redirect", {.bytes = ScriptedServer::reply(307, {}, "Location: /elsewhere\r\n")}, 307);
        row("no response", {}, 0);
        row("connection closed", {.closeConnection = true}, 0);
        row("not HTTP", {.bytes = "hello\r\n\r\n", .closeConnection = true}, 0);
        const QByteArray head = "HTTP/1.1 200 OK\r\n";
        row("truncated body", {.bytes = head + "Content-Length: 9\r\n\r\nab", .closeConnection = true}, 200);
        row("endless slow body", {.bytes = head + "\r\n", .repeatedBytes = "x"}, 200);
        row("endless large body", {.bytes = head + "\r\n", .repeatedBytes = QByteArray(30'000, 'x')}, 200);
        row("endless header", {.bytes = head, .repeatedBytes = "A: b\r\n"}, 200);
    }

    void requestAlwaysCompletes()
    {
        QFETCH(ScriptedServer::Step, script);
        ScriptedServer receiver({script});
        HttpClient client({.allowPrivate = true, .timeout = 1s});
        const HttpClient::Response response = post(client, receiver.url(u"/hook"_s));
        QTEST(response.status, "status");
        QCOMPARE(response.errorText.isEmpty(), response.status > 0);
        QCOMPARE(receiver.requests().size(), 1);
        QVERIFY(receiver.requests().first().startsWith("POST /hook HTTP/1.1\r\n"));
        QVERIFY(receiver.requests().first().contains("\r\nname: value\r\n"));
        QVERIFY(receiver.requests().first().endsWith("\r\n\r\nbody"));
    }

    void parsesRetryAfter()
    {
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(429, {}, "Retry-After: 7\r\n")}});
        HttpClient client({.allowPrivate = true});
        QCOMPARE(post(client, receiver.url()).retryAfter, 7s);
    }

    void reusesConnection()
    {
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(200, "thank you")}});
        HttpClient client({.allowPrivate = true});
        for (int i = 0; i < 3; ++i)
            QCOMPARE(post(client, receiver.url()).status, 200);
        QCOMPARE(receiver.connectionCount(), 1);
    }

    void ignoresProxyEnvironment()
    {
        qputenv("http_proxy", "http://127.0.0.1:1");
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(200, {})}});
        HttpClient client({.allowPrivate = true});
        QCOMPARE(post(client, receiver.url()).status, 200);
        qunsetenv("http_proxy");
    }

    void rejectsSelfSignedCertificate()
    {
        const SelfSignedCertificate certificate;
        EchoServer receiver(
            HttpOptions{.tlsCertificate = certificate.certificatePath(), .tlsKey = certificate.keyPath()});
        HttpClient client({.allowPrivate = true});
        const HttpClient::Response response = post(client, receiver.url());
        QCOMPARE(response.status, 0);
        QVERIFY2(response.errorText.contains("certificate"), response.errorText);
        QCOMPARE(receiver.receivedRequests().size(), 0);
    }

    /// The resolved address is checked, so the spelling of the host does not matter.
    void blocksPrivateAddresses_data()
    {
        QTest::addColumn<QString>("host");
        for (const char *host : {"127.0.0.1", "0.0.0.0", "[::ffff:127.0.0.1]", "2130706433", "localhost"})
            QTest::newRow(host) << QString::fromLatin1(host);
    }

    void blocksPrivateAddresses()
    {
        QFETCH(QString, host);
        QTcpServer receiver;
        QVERIFY(receiver.listen(QHostAddress::Any));
        const QSignalSpy connections(&receiver, &QTcpServer::newConnection);
        HttpClient client({});
        QUrl url(u"https://%1:%2/"_s.arg(host).arg(receiver.serverPort()));
        QCOMPARE(post(client, url).errorText, "the host resolves to a private address");
        url.setScheme(u"http"_s);
        QCOMPARE(post(client, url).status, 0);
        QCOMPARE(connections.count(), 0);
    }

private:
    static HttpClient::Response post(HttpClient &client, const QUrl &url)
    {
        std::optional<HttpClient::Response> response;
        client.send({url.toEncoded(), {{"name", "value"}}, "body"},
                    [&response](const HttpClient::Response &received) { response = received; });
        while (!response) {
            client.processEvents(1ms);
            QCoreApplication::processEvents();
        }
        return *response;
    }
};

DAYBOOK_TEST(TestHttpClient)

} // namespace daybook::server::tst_httpclient

#include "tst_httpclient.moc"

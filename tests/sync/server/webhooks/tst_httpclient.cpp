#include "sync/server/webhooks/httpclient.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"
#include "tests/sync/server/echoserver.h"
#include "tests/sync/server/selfsignedcertificate.h"

#include <QSignalSpy>

namespace daybook::tst_httpclient {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Requests to receivers that do what they like.
class PosterTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whateverComesHasAnEnd_data()
    {
        QTest::addColumn<ScriptedServer::Step>("answer");
        QTest::addColumn<int>("status"); // 0: none
        const auto row = [](const char *name, const ScriptedServer::Step &answer, int status) {
            QTest::newRow(name) << answer << status;
        };
        row("taken", {.bytes = ScriptedServer::reply(204, {})}, 204);
        row("taken, with words", {.bytes = ScriptedServer::reply(200, "thank you")}, 200);
        row("a fault", {.bytes = ScriptedServer::reply(500, "no")}, 500);
        row("elsewhere", {.bytes = ScriptedServer::reply(307, {}, "Location: /elsewhere\r\n")}, 307);
        row("silence", {}, 0);
        row("hung up", {.closes = true}, 0);
        row("no HTTP", {.bytes = "hello\r\n\r\n", .closes = true}, 0);
        const QByteArray head = "HTTP/1.1 200 OK\r\n";
        row("cut off", {.bytes = head + "Content-Length: 9\r\n\r\nab", .closes = true}, 200);
        row("slow without end", {.bytes = head + "\r\n", .drip = "x"}, 200);
        row("much without end", {.bytes = head + "\r\n", .drip = QByteArray(30'000, 'x')}, 200);
        row("only a head without end", {.bytes = head, .drip = "A: b\r\n"}, 200);
    }

    void whateverComesHasAnEnd()
    {
        QFETCH(ScriptedServer::Step, answer);
        ScriptedServer receiver({answer});
        Poster poster({.allowPrivate = true, .patience = 1s});
        const Poster::Answer got = post(poster, receiver.url(u"/hook"_s));
        QTEST(got.status, "status");
        QCOMPARE(got.failure.isEmpty(), got.status > 0);
        QCOMPARE(receiver.requests().size(), 1);
        QVERIFY(receiver.requests().first().startsWith("POST /hook HTTP/1.1\r\n"));
        QVERIFY(receiver.requests().first().contains("\r\nname: value\r\n"));
        QVERIFY(receiver.requests().first().endsWith("\r\n\r\nbody"));
    }

    void tellsWhenToComeAgain()
    {
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(429, {}, "Retry-After: 7\r\n")}});
        Poster poster({.allowPrivate = true});
        QCOMPARE(post(poster, receiver.url()).retryAfter, 7s);
    }

    void keepsItsConnection()
    {
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(200, "thank you")}});
        Poster poster({.allowPrivate = true});
        for (int i = 0; i < 3; ++i)
            QCOMPARE(post(poster, receiver.url()).status, 200);
        QCOMPARE(receiver.openConnections(), 1);
    }

    void asksNoProxy()
    {
        qputenv("http_proxy", "http://127.0.0.1:1");
        ScriptedServer receiver({{.bytes = ScriptedServer::reply(200, {})}});
        Poster poster({.allowPrivate = true});
        QCOMPARE(post(poster, receiver.url()).status, 200);
        qunsetenv("http_proxy");
    }

    void believesNoCertificateOfItsOwnMaking()
    {
        const Certificate own;
        EchoServer receiver(HttpOptions{.tlsCertificate = own.certificate(), .tlsKey = own.key()});
        Poster poster({.allowPrivate = true});
        const Poster::Answer answer = post(poster, receiver.url());
        QCOMPARE(answer.status, 0);
        QVERIFY2(answer.failure.contains("certificate"), answer.failure);
        QCOMPARE(receiver.seen().size(), 0);
    }

    /// Judged by where it would connect to, whatever the name.
    void goesToNoPrivateAddress_data()
    {
        QTest::addColumn<QString>("host");
        for (const char *host : {"127.0.0.1", "0.0.0.0", "[::ffff:127.0.0.1]", "2130706433", "localhost"})
            QTest::newRow(host) << QString::fromLatin1(host);
    }

    void goesToNoPrivateAddress()
    {
        QFETCH(QString, host);
        QTcpServer receiver;
        QVERIFY(receiver.listen(QHostAddress::Any));
        const QSignalSpy connections(&receiver, &QTcpServer::newConnection);
        Poster poster({});
        QUrl url(u"https://%1:%2/"_s.arg(host).arg(receiver.serverPort()));
        QCOMPARE(post(poster, url).failure, "its address is a private one");
        url.setScheme(u"http"_s);
        QCOMPARE(post(poster, url).status, 0);
        QCOMPARE(connections.count(), 0);
    }

private:
    static Poster::Answer post(Poster &poster, const QUrl &url)
    {
        std::optional<Poster::Answer> answer;
        poster.post({url.toEncoded(), {{"name", "value"}}, "body"},
                    [&answer](const Poster::Answer &given) { answer = given; });
        while (!answer) {
            poster.work(1ms);
            QCoreApplication::processEvents();
        }
        return *answer;
    }
};

DAYBOOK_TEST(PosterTest)

} // namespace daybook::tst_httpclient

#include "tst_httpclient.moc"

#include "tests/support/testing.h"
#include "tests/sync/server/echoserver.h"
#include "tests/sync/server/rawclient.h"
#include "tests/sync/server/selfsignedcertificate.h"

namespace daybook::tst_tls {

using namespace std::chrono_literals;

/// What TLS changes, and that it changes nothing else.
class TlsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requestsAreAnsweredInsideTls()
    {
        EchoServer server(options());
        QCOMPARE(server.url().scheme(), QStringLiteral("https"));
        RawClient client(server.url(), m_own.certificate());
        QVERIFY(client.isConnected());
        client.send(get("/1") + get("/2") + post("Content-Length: 60000\r\n", QByteArray(60000, 'a')));
        for (const char *target : {"/1", "/2", "/p"})
            QCOMPARE(client.receive().body, target);
        client.send(get("/last", "Connection: close\r\n"));
        QCOMPARE(client.receive().body, "/last");
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.seen().size(), 4);
    }

    void anotherCertificateIsNotTrusted()
    {
        const Certificate another;
        EchoServer server(options());
        QVERIFY(!RawClient(server.url(), another.certificate()).isConnected());
    }

    void whoSpeaksNoTlsIsCut_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("plain HTTP") << get("/");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("half a greeting") << QByteArray("\x16\x03\x01\x02\x00\x01\x00\x01", 8);
    }

    void whoSpeaksNoTlsIsCut()
    {
        QFETCH(QByteArray, sent);
        HttpOptions limited = options();
        limited.limits.request = 200ms;
        EchoServer server(limited);
        RawClient client(server.url());
        client.send(sent);
        QCOMPARE(client.receive().status, 0);
        QVERIFY(server.seen().isEmpty());
    }

    void deadlinesHold()
    {
        HttpOptions limited = options();
        limited.limits.request = 1s;
        limited.limits.idle = 2s;
        EchoServer server(limited);
        RawClient slow(server.url(), m_own.certificate());
        slow.send(post("Content-Length: 10\r\n", "abc"));
        QCOMPARE(slow.receive().status, 408);
        QVERIFY(slow.isClosedByServer());
        RawClient idle(server.url(), m_own.certificate());
        QVERIFY(idle.isClosedByServer());
    }

    void drainingAnswersWhatHasBegun()
    {
        EchoServer server(options());
        server.hold();
        RawClient client(server.url(), m_own.certificate());
        client.send(get("/"));
        WAIT_COMPARE(server.seen().size(), 1);
        std::jthread drainer([&server] { server.http().drain(30s); });
        server.release();
        QCOMPARE(client.receive().status, 200);
        QVERIFY(client.isClosedByServer());
    }

    void filesThatCannotBeUsedAreNamed_data()
    {
        QTest::addColumn<QString>("certificate");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("named");
        QTest::newRow("no certificate")
            << QStringLiteral("/does/not/exist") << m_own.key() << QStringLiteral("/does/not/exist");
        QTest::newRow("no key") << m_own.certificate() << QStringLiteral("/does/not/exist")
                                << QStringLiteral("/does/not/exist");
        QTest::newRow("key of another") << m_own.certificate() << m_other.key() << m_other.key();
    }

    void filesThatCannotBeUsedAreNamed()
    {
        QFETCH(QString, certificate);
        QFETCH(QString, key);
        QFETCH(QString, named);
        const auto server = HttpServer::listen({.tlsCertificate = certificate, .tlsKey = key},
                                               [](ServerRequest, ReplyHandler) {});
        QVERIFY(!server);
        QVERIFY2(server.error().detail.contains(named), qPrintable(server.error().detail));
    }

private:
    HttpOptions options() const { return {.tlsCertificate = m_own.certificate(), .tlsKey = m_own.key()}; }

    const Certificate m_own;
    const Certificate m_other;
};

DAYBOOK_TEST(TlsTest)

} // namespace daybook::tst_tls

#include "tst_tls.moc"

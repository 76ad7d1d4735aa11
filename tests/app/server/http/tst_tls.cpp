#include "tests/app/server/echoserver.h"
#include "tests/app/server/rawclient.h"
#include "tests/app/server/selfsignedcertificate.h"
#include "tests/support/testing.h"

#include <QSslCipher>

namespace daybook::server::tst_tls {

using namespace std::chrono_literals;

/// Tests HttpServer with TLS.
class TestTls : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void servesRequestsOverTls()
    {
        EchoServer server(options());
        QCOMPARE(server.url().scheme(), QStringLiteral("https"));
        RawClient client(server.url(), m_certificate.certificatePath());
        QVERIFY(client.isConnected());
        client.send(get("/1") + get("/2") + post("Content-Length: 60000\r\n", QByteArray(60000, 'a')));
        for (const char *target : {"/1", "/2", "/p"})
            QCOMPARE(client.receive().body, target);
        client.send(get("/last", "Connection: close\r\n"));
        QCOMPARE(client.receive().body, "/last");
        QVERIFY(client.isClosedByServer());
        QCOMPARE(server.receivedRequests().size(), 4);
    }

    void clientRejectsUnknownCertificate()
    {
        const SelfSignedCertificate otherCertificate;
        EchoServer server(options());
        QVERIFY(!RawClient(server.url(), otherCertificate.certificatePath()).isConnected());
    }

    void closesConnectionWithoutHandshake_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("plain HTTP") << get("/");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("incomplete ClientHello") << QByteArray("\x16\x03\x01\x02\x00\x01\x00\x01", 8);
    }

    void closesConnectionWithoutHandshake()
    {
        QFETCH(QByteArray, sent);
        HttpOptions limited = options();
        limited.limits.requestTimeout = 200ms;
        EchoServer server(limited);
        RawClient client(server.url());
        client.send(sent);
        QCOMPARE(client.receive().status, 0);
        QVERIFY(server.receivedRequests().isEmpty());
    }

    void enforcesTimeouts()
    {
        HttpOptions limited = options();
        limited.limits.requestTimeout = 1s;
        limited.limits.idleTimeout = 2s;
        EchoServer server(limited);
        RawClient slow(server.url(), m_certificate.certificatePath());
        slow.send(post("Content-Length: 10\r\n", "abc"));
        QCOMPARE(slow.receive().status, 408);
        QVERIFY(slow.isClosedByServer());
        RawClient idle(server.url(), m_certificate.certificatePath());
        QVERIFY(idle.isClosedByServer());
    }

    void drainCompletesActiveRequests()
    {
        EchoServer server(options());
        server.hold();
        RawClient client(server.url(), m_certificate.certificatePath());
        client.send(get("/"));
        WAIT_COMPARE(server.receivedRequests().size(), 1);
        std::jthread drainer([&server] { server.httpServer().drain(30s); });
        server.release();
        QCOMPARE(client.receive().status, 200);
        QVERIFY(client.isClosedByServer());
    }

    void reportsUnusableTlsFile_data()
    {
        QTest::addColumn<QString>("certificate");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("no certificate") << QStringLiteral("/does/not/exist") << m_certificate.keyPath()
                                        << QStringLiteral("/does/not/exist");
        QTest::newRow("no key") << m_certificate.certificatePath() << QStringLiteral("/does/not/exist")
                                << QStringLiteral("/does/not/exist");
        QTest::newRow("mismatched key") << m_certificate.certificatePath() << m_otherCertificate.keyPath()
                                        << m_otherCertificate.keyPath();
        QTest::newRow("key for another algorithm")
            << m_rsaCertificate.certificatePath() << m_certificate.keyPath() << m_certificate.keyPath();
    }

    void reportsUnusableTlsFile()
    {
        QFETCH(QString, certificate);
        QFETCH(QString, key);
        QFETCH(QString, expectedText);
        const auto server = HttpServer::listen({.tlsCertificate = certificate, .tlsKey = key},
                                               [](ServerRequest, ResponseCallback) {});
        QVERIFY(!server);
        QVERIFY2(server.error().detail.contains(expectedText), qPrintable(server.error().detail));
    }

    void acceptsOnlyForwardSecretAeadCiphers_data()
    {
        QTest::addColumn<QString>("cipherName");
        QTest::addColumn<bool>("isAccepted");
        const auto row = [](const char *name, bool isAccepted) {
            QTest::newRow(name) << QString::fromLatin1(name) << isAccepted;
        };
        row("ECDHE-RSA-AES128-GCM-SHA256", true);
        row("ECDHE-RSA-CHACHA20-POLY1305", true);
        row("ECDHE-RSA-AES128-SHA256", false);
        row("AES128-GCM-SHA256", false);
        row("AES256-SHA", false);
    }

    void acceptsOnlyForwardSecretAeadCiphers()
    {
        QFETCH(QString, cipherName);
        EchoServer server(HttpOptions{.tlsCertificate = m_rsaCertificate.certificatePath(),
                                      .tlsKey = m_rsaCertificate.keyPath()});
        const QSslCipher cipher(cipherName);
        QVERIFY(!cipher.isNull());
        QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
        configuration.setProtocol(QSsl::TlsV1_2);
        configuration.setCiphers({cipher});
        configuration.setPeerVerifyMode(QSslSocket::VerifyNone);
        QSslSocket socket;
        socket.setSslConfiguration(configuration);
        socket.connectToHostEncrypted(server.url().host(), static_cast<quint16>(server.url().port()));
        QTEST(socket.waitForEncrypted(testTimeoutMs), "isAccepted");
    }

private:
    HttpOptions options() const
    {
        return {.tlsCertificate = m_certificate.certificatePath(), .tlsKey = m_certificate.keyPath()};
    }

    const SelfSignedCertificate m_certificate;
    const SelfSignedCertificate m_otherCertificate;
    const SelfSignedCertificate m_rsaCertificate{
        QStringLiteral("127.0.0.1"), QProcessEnvironment::systemEnvironment(), QStringLiteral("rsa:2048")};
};

DAYBOOK_TEST(TestTls)

} // namespace daybook::server::tst_tls

#include "tst_tls.moc"

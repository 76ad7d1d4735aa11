#include "sync/core/account/serveraddress.h"
#include "tests/support/testing.h"

namespace daybook::tst_serveraddress {

class TestServerAddress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void plainHttpRequiresConsentUnlessLoopback_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("requiresConsent");
        for (const char *host :
             {"localhost", "LOCALHOST:8640", "a.b.localhost", "127.0.0.1", "127.255.10.200", "127.1", "[::1]",
              "[0:0:0:0:0:0:0:1]", "[::ffff:127.0.0.1]"})
            QTest::newRow(host) << QString::fromLatin1(host) << false;
        for (const char *host : {"example.org", "127.example.org", "127.0.0.1.example.org", "127.0.0.256",
                                 "localhost.example.org", "notlocalhost", "localhost@example.org",
                                 "192.168.1.2", "0.0.0.0", "[::2]", "[::ffff:10.0.0.1]"})
            QTest::newRow(host) << QString::fromLatin1(host) << true;
    }

    void plainHttpRequiresConsentUnlessLoopback()
    {
        QFETCH(QString, host);
        QFETCH(bool, requiresConsent);
        QCOMPARE(requiresPlainHttpConsent(QUrl(QStringLiteral("http://%1").arg(host))), requiresConsent);
        QCOMPARE(requiresPlainHttpConsent(QUrl(QStringLiteral("HTTP://%1").arg(host))), requiresConsent);
        QVERIFY(!requiresPlainHttpConsent(QUrl(QStringLiteral("https://%1").arg(host))));
    }
};

DAYBOOK_TEST(TestServerAddress)

} // namespace daybook::tst_serveraddress

#include "tst_serveraddress.moc"

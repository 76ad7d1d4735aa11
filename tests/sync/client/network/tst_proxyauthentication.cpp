#include "sync/client/network/networktransport.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QNetworkProxy>

namespace daybook::tst_proxyauthentication {

class TestProxyAuthentication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy); }

    void sendsProxyPassword_data()
    {
        QTest::addColumn<QString>("password");
        QTest::addColumn<int>("status");
        QTest::newRow("correct") << QStringLiteral("secret") << 201;
        QTest::newRow("wrong") << QStringLiteral("guess") << 407;
    }

    void sendsProxyPassword()
    {
        QFETCH(const QString, password);
        ScriptedServer proxy([](const QByteArray &request) -> ScriptedServer::Step {
            if (request.contains("Basic " + QByteArray("ann:secret").toBase64()))
                return {ScriptedServer::reply(201, "{}")};
            return {ScriptedServer::reply(407, "{}", "Proxy-Authenticate: Basic realm=\"proxy\"\r\n")};
        });
        QNetworkProxy::setApplicationProxy({QNetworkProxy::HttpProxy, proxy.url().host(),
                                            static_cast<quint16>(proxy.url().port()), QStringLiteral("ann"),
                                            password});
        // Qt bypasses proxies for loopback addresses. The client never resolves this name.
        const TransportRequest request{
            "POST",
            QUrl(QStringLiteral("http://daybook.invalid/v1/entries")),
            {{"Authorization", "Bearer token"}, {"Content-Type", "application/json"}},
            "{\"value\":1}"};
        NetworkTransport network;
        std::optional<TransportReply> response;
        const auto call = network.send(request, [&](const TransportReply &reply) { response = reply; });
        WAIT_VERIFY(response.has_value());
        QTEST(response->status, "status");
        QVERIFY(proxy.requests().last().contains("Bearer token"));
        QVERIFY(proxy.requests().last().endsWith(request.body));
    }
};

DAYBOOK_TEST(TestProxyAuthentication)

} // namespace daybook::tst_proxyauthentication

#include "tst_proxyauthentication.moc"

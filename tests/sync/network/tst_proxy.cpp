#include "sync/network/networktransport.h"
#include "sync/network/proxy.h"
#include "sync/network/responseclassifier.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QNetworkProxy>

namespace daybook::tst_proxy {

using namespace Qt::StringLiterals;

class TestProxy : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QNetworkProxyFactory::setUseSystemConfiguration(true);
        for (const QByteArray name : {"http_proxy", "https_proxy", "all_proxy", "no_proxy"}) {
            qunsetenv(name);
            qunsetenv(name.toUpper());
        }
    }

    void choosesProxy_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *variables, const char *expected,
                            const char *url = "https://sync.example.org") {
            QTest::newRow(variables) << QString::fromLatin1(url) << QString::fromLatin1(expected);
        };
#ifndef Q_OS_WIN // Windows ignores the case of variable names.
        row("https_proxy=http://a:1;HTTPS_PROXY=b:2;all_proxy=c:3;http_proxy=d:4", "http a:1");
#endif
        row("https_proxy=;HTTPS_PROXY=b:2", "http b:2");
        row("https_proxy=a:1;http_proxy=d:4", "http d:4", "http://sync.example.org");
        row("ALL_PROXY=socks5h://c", "socks c:1080");
        row("http_proxy=http://ann:p%40ss@[::1]:4/", "http ::1:4 ann p@ss");
        row("all_proxy=a:1", "direct", "http://localhost:8080");
        row("all_proxy=a:1;no_proxy=*", "direct");
        row("all_proxy=a:1;NO_PROXY=other.org, Example.org", "direct");
        row("all_proxy=a:1;no_proxy=.example.org", "direct");
        row("all_proxy=a:1;no_proxy=*.example.org:443", "direct");
        row("all_proxy=a:1;no_proxy=ample.org,,example.org:80,sync,::1", "http a:1");
        row("all_proxy=a:1;no_proxy=192.0.2.0/24", "direct", "https://192.0.2.7");
        row("all_proxy=a:1;no_proxy=192.0.2.70,2.7,192.0.3.0/24", "http a:1", "https://192.0.2.7");
    }
    void choosesProxy()
    {
        QFETCH(const QString, url);
        setVariables(QTest::currentDataTag());
        const QNetworkProxy proxy = proxyForUrl(QUrl(url)).value();
        const QString description = u"%1 %2:%3 %4 %5"_s.arg(
            proxy.type() == QNetworkProxy::Socks5Proxy ? u"socks"_s : u"http"_s, proxy.hostName(),
            QString::number(proxy.port()), proxy.user(), proxy.password());
        QTEST(proxy.type() == QNetworkProxy::NoProxy ? u"direct"_s : description.trimmed(), "expected");
    }

    void neverBypassesProxy_data()
    {
        QTest::addColumn<bool>("isUsable");
        QTest::newRow("http_proxy=http://HOST") << true;
        QTest::newRow("http_proxy=HOST") << true;
        QTest::newRow("ALL_PROXY=http://HOST") << true;
        QTest::newRow("http_proxy=http://ann:secret@127.0.0.1:1") << false;
        QTest::newRow("all_proxy=socks5h://127.0.0.1:1") << false;
        QTest::newRow("http_proxy=socks4://HOST") << false;
        QTest::newRow("http_proxy=https://ann:secret@HOST") << false;
        QTest::newRow("http_proxy=http://127.0.0.1:port") << false;
    }
    void neverBypassesProxy()
    {
        QFETCH(const bool, isUsable);
        const QList<ScriptedServer::Step> script{{ScriptedServer::reply(200, "{}")}};
        ScriptedServer proxy(script);
        ScriptedServer server(script);
        setVariables(QByteArray(QTest::currentDataTag()).replace("HOST", proxy.url().authority().toLatin1()));
        QUrl url = server.url();
        url.setHost(u"0.0.0.0"_s); // Reaches this computer, but does not count as a loopback address.
        NetworkTransport network;
        std::optional<TransportReply> response;
        const auto call = network.send({"GET", url, {}, {}}, [&](const auto &reply) { response = reply; });
        WAIT_VERIFY(response.has_value());
        QCOMPARE(server.requests().size(), 0);
        QCOMPARE(proxy.requests().size(), isUsable ? 1 : 0);
        if (isUsable)
            return;
        QCOMPARE(classifyFailure(*response, {}).outcome.errorCode, u"PROXY_FAILED"_s);
        QVERIFY(!response->errorText.contains("secret"_L1));
    }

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
        setVariables("http_proxy=127.0.0.1:1"); // The application's proxy takes precedence.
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

private:
    static void setVariables(const QByteArray &assignments)
    {
        for (const QByteArray &assignment : assignments.split(';'))
            qputenv(assignment.split('=').first(), assignment.split('=').last());
    }
};

DAYBOOK_TEST(TestProxy)

} // namespace daybook::tst_proxy

#include "tst_proxy.moc"

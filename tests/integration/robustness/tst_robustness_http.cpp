#include "sync/network/networktransport.h"
#include "tests/app/server/twouserservice.h"
#include "tests/integration/robustness/httpsystem.h"
#include "tests/support/testing.h"

#include <QNetworkAccessManager>
#include <QNetworkReply>

namespace daybook::tst_robustness_http {

using namespace std::chrono_literals;
using ResponseStep = ScriptedServer::Step;

namespace {

const QByteArray captivePortalPage = "<html>Sign in to this network</html>";
constexpr Milliseconds maxProbeInterval = 5min;

ResponseStep redirect(int status, const QUrl &to)
{
    return {.bytes = serializeResponse(foreignReply(status, {}, {{"Location", to.toEncoded()}}))};
}

/// Records any bytes that it receives and never responds.
const ResponseStep silentListener{.respondEarly = true};

} // namespace

/// Tests the client and the server over real sockets, with a misbehaving proxy between them.
class TestRobustnessHttp : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init() { m_system = std::make_unique<HttpSystem>(m_seed); }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        m_system.reset();
    }

    void r01_lostResponseCreatesNoDuplicate_data();
    void r01_lostResponseCreatesNoDuplicate();
    void r02_recognizesRetryAfterKeyExpiry_data();
    void r02_recognizesRetryAfterKeyExpiry();
    void r06_failingEntryDoesNotBlockOthers_data();
    void r06_failingEntryDoesNotBlockOthers();
    void r07_ignoresSurplusResponse_data();
    void r07_ignoresSurplusResponse();
    void r07_captivePortalAcknowledgesNothing_data();
    void r07_captivePortalAcknowledgesNothing();
    void r08_redirectsAreNotFollowed_data();
    void r08_redirectsAreNotFollowed();
    void r08_tokenRefreshIsNotRedirected();
    void r09_retryAfterSurvivesRestart_data();
    void r09_retryAfterSurvivesRestart();
    void r29_survivesClosedConnections_data();
    void r29_survivesClosedConnections();
    void r29_http2IsNotOffered();

private:
    int serverCount() const
    {
        return queryEntries(m_system->server, QStringLiteral("SELECT count(*) FROM entries")).toInt();
    }
    bool isFor(const QByteArray &request, const RecordId &id) const
    {
        return request.contains(m_system->client.operation(id).id.toString().toLatin1());
    }
    /// Advances the client's clock by at least \p length.
    bool run(Milliseconds length)
    {
        const Instant end = m_system->client.clock.now() + length;
        return m_system->runUntil([&] { return m_system->client.clock.now() >= end; });
    }

    SeededServer m_seed;
    std::unique_ptr<HttpSystem> m_system;
};

void TestRobustnessHttp::r01_lostResponseCreatesNoDuplicate_data()
{
    QTest::addColumn<QByteArray>("cutAfter"); // The last part of the response that is sent.
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("half the status line") << QByteArray("HTTP/1.1 2");
    QTest::newRow("the headers") << QByteArray("\r\n\r\n");
    QTest::newRow("some of the body") << QByteArray("\"value\"");
}

/// The server commits the third of five entries, but every transmission of its first attempt loses the
/// response.
void TestRobustnessHttp::r01_lostResponseCreatesNoDuplicate()
{
    QFETCH(const QByteArray, cutAfter);
    const auto ids = m_system->client.addEntries(5);
    const RecordId third = ids[2];
    m_system->handler = [&](const QByteArray &request) {
        ResponseStep step = m_system->forward(request);
        if (isFor(request, third) && m_system->client.operation(third).attemptCount == 1) {
            step.bytes.truncate(cutAfter.isEmpty() ? 0 : step.bytes.indexOf(cutAfter) + cutAfter.size());
            step.closeConnection = true;
        }
        return step;
    };
    m_system->start();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), 5);
    QCOMPARE(m_system->client.store->entryIds().value().size(), 5);
    QVERIFY(m_system->transmissions(third).size() >= 2);
    QVERIFY(m_system->client.attempts(third).last().replayed);
    for (const RecordId &id : ids) {
        if (id != third)
            QCOMPARE(m_system->transmissions(id).size(), 1);
    }
}

void TestRobustnessHttp::r02_recognizesRetryAfterKeyExpiry_data()
{
    QTest::addColumn<bool>("isEditedRemotely");
    QTest::newRow("unchanged") << false;
    QTest::newRow("edited on another device") << true;
}

/// The response is lost, and the client stays offline until the server has purged the idempotency record.
void TestRobustnessHttp::r02_recognizesRetryAfterKeyExpiry()
{
    QFETCH(const bool, isEditedRemotely);
    const RecordId id = m_system->client.addEntries(1).first();
    m_system->handler = [this](const QByteArray &request) {
        m_system->forward(request);
        return ResponseStep{.closeConnection = true};
    };
    m_system->start();
    QVERIFY(m_system->runUntil([&] { return m_system->client.syncState(id) == SyncState::AwaitingReply; }));
    m_system->client.worker.reset();
    if (isEditedRemotely)
        m_system->server.send(server::makeRequest(
            server::update("elsewhere", "\"1\"", "72", id.toString().toLatin1()), m_seed.user));
    for (FakeClock *clock : {&m_system->client.clock, &m_system->server.clock})
        clock->advance(24h * 45);
    QVERIFY(m_system->server.service().purge());
    m_system->restoreServer();
    m_system->start();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(m_system->client.store->operations(id).value().size(), 1);

    const EntryFields current = m_system->client.store->entry(id).value().fields;
    EntryFields edited = current;
    edited.note = QStringLiteral("edited after the retry");
    QVERIFY(m_system->client.records().update({id, current, 1, edited}));
    m_system->client.worker->wake(AttemptTrigger::NewOperation);
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(queryEntries(m_system->server, QStringLiteral("SELECT value, version, note FROM entries")),
             (isEditedRemotely ? QStringLiteral("72000 3 ") : QStringLiteral("1000 2 ")) + edited.note);
}

void TestRobustnessHttp::r06_failingEntryDoesNotBlockOthers_data()
{
    QTest::addColumn<ResponseStep>("step");
    QTest::addColumn<bool>("afterOutage");
    for (const bool afterOutage : {false, true}) {
        const char *suffix = afterOutage ? ", after an outage" : "";
        QTest::addRow("blocked by a firewall%s", suffix)
            << ResponseStep{.bytes = serializeResponse(foreignReply(403, captivePortalPage))} << afterOutage;
        QTest::addRow("bad gateway%s", suffix)
            << ResponseStep{.bytes = serializeResponse(foreignReply(502, captivePortalPage))} << afterOutage;
        QTest::addRow("internal server error%s", suffix)
            << ResponseStep{.bytes = serializeResponse(problemReply(500, "INTERNAL_ERROR"))} << afterOutage;
        QTest::addRow("connection closed%s", suffix) << ResponseStep{.closeConnection = true} << afterOutage;
    }
}

/// The oldest entry always fails, but no response rejects it permanently.
void TestRobustnessHttp::r06_failingEntryDoesNotBlockOthers()
{
    QFETCH(const ResponseStep, step);
    QFETCH(const bool, afterOutage);
    const auto ids = m_system->client.addEntries(10);
    m_system->handler = [&](const QByteArray &request) {
        return isFor(request, ids[0]) ? step : m_system->forward(request);
    };
    if (afterOutage)
        m_system->proxy.stopListening();
    m_system->start();
    if (afterOutage) {
        QVERIFY(run(1h));
        m_system->proxy.resumeListening();
    }
    const Instant start = m_system->client.clock.now();
    QVERIFY(m_system->runUntil([this] { return m_system->client.summary().unfinished() == 1; }));
    QVERIFY(m_system->client.clock.now() - start <= (afterOutage ? 2 * maxProbeInterval : 10s));
    QVERIFY(isUnsynced(m_system->client.syncState(ids[0])));
    m_system->restoreServer();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void TestRobustnessHttp::r07_captivePortalAcknowledgesNothing_data()
{
    QTest::addColumn<bool>("redirects");
    QTest::addColumn<bool>("sessionEnds");
    QTest::newRow("200 with HTML") << false << false;
    QTest::newRow("redirect") << true << false;
    QTest::newRow("200 with HTML during token refresh") << false << true;
    QTest::newRow("redirect during token refresh") << true << true;
}

/// The client spends five minutes behind a captive portal.
void TestRobustnessHttp::r07_captivePortalAcknowledgesNothing()
{
    QFETCH(const bool, redirects);
    QFETCH(const bool, sessionEnds);
    const auto ids = m_system->client.addEntries(10);
    if (sessionEnds)
        m_system->client.tokens->tokens->accessToken = QStringLiteral("outdated");
    bool isIntercepted = !sessionEnds;
    m_system->handler = [&](const QByteArray &request) {
        if (!std::exchange(isIntercepted, true))
            return m_system->forward(request);
        if (redirects && !request.contains("/login"))
            return redirect(302, m_system->proxy.url(QStringLiteral("/login")));
        return ResponseStep{.bytes = serializeResponse(
                                foreignReply(200, captivePortalPage, {{"Content-Type", "text/html"}}))};
    };
    m_system->start();
    for (int minute = 0; minute < 5; ++minute) {
        QVERIFY(run(1min));
        QCOMPARE(m_system->client.summary().queued(), 10);
        QCOMPARE(m_system->client.status.connection, ServiceStatus::Connection::NotResponding);
    }
    m_system->restoreServer();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void TestRobustnessHttp::r07_ignoresSurplusResponse_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<bool>("twice");
    QTest::newRow("duplicate response") << QByteArray() << true;
    QTest::newRow("100 Continue") << QByteArray("HTTP/1.1 100 Continue\r\n\r\n") << false;
}

/// An extra response to one deletion must not acknowledge the next deletion on the same connection.
void TestRobustnessHttp::r07_ignoresSurplusResponse()
{
    QFETCH(const QByteArray, before);
    QFETCH(const bool, twice);
    const auto ids = m_system->client.addEntries(20);
    m_system->start();
    QVERIFY(m_system->runUntilSynced());
    QVERIFY(m_system->client.store->remove(ids));
    m_system->handler = [&](const QByteArray &request) {
        ResponseStep step = m_system->forward(request);
        step.bytes = before + step.bytes + (twice ? step.bytes : QByteArray());
        return step;
    };
    m_system->start();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(queryEntries(m_system->server, QStringLiteral("SELECT count(*) FROM entries WHERE NOT deleted")),
             QStringLiteral("0"));
}

void TestRobustnessHttp::r08_redirectsAreNotFollowed_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("to"); // %1 is the port of another server.
    for (const int status : {301, 302, 303, 307, 308}) {
        for (const char *to : {"https://127.0.0.1:%1/v1/collections/entries/records",
                               "/v1/collections/entries/records/", "http://localhost:%1/"})
            QTest::addRow("%d to %s", status, to) << status << QString::fromLatin1(to);
    }
}

void TestRobustnessHttp::r08_redirectsAreNotFollowed()
{
    QFETCH(const int, status);
    QFETCH(QString, to);
    const ScriptedServer otherServer({silentListener});
    to.replace(QStringLiteral("%1"), QString::number(otherServer.url().port()));
    const RecordId id = m_system->client.addEntries(1).first();
    m_system->handler = [&](const QByteArray &) { return redirect(status, QUrl(to)); };
    m_system->start();
    QVERIFY(run(1min));
    QCOMPARE(m_system->client.syncState(id), SyncState::AwaitingReply);
    QVERIFY(m_system->client.operation(id).lastErrorDetail.contains(QLatin1String("redirect")));
    m_system->restoreServer();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), 1);
    for (const QByteArray &request : m_system->proxy.requests())
        QVERIFY(request.startsWith("POST /v1/collections/entries/records HTTP/1.1\r\n"));
    QCOMPARE(otherServer.requests(), QList<QByteArray>());
}

/// The refresh token is sent only to its own server, and a redirect does not sign the user out.
void TestRobustnessHttp::r08_tokenRefreshIsNotRedirected()
{
    const ScriptedServer otherServer({silentListener});
    m_system->client.addEntries(1);
    m_system->client.tokens->tokens->accessToken = QStringLiteral("outdated");
    m_system->handler = [&](const QByteArray &request) {
        return request.contains("/sessions/refresh") ? redirect(307, otherServer.url())
                                                     : m_system->forward(request);
    };
    m_system->start();
    QVERIFY(run(1min));
    QCOMPARE(m_system->client.status.connection, ServiceStatus::Connection::NotResponding);
    m_system->restoreServer();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(otherServer.requests(), QList<QByteArray>());
}

void TestRobustnessHttp::r09_retryAfterSurvivesRestart_data()
{
    QTest::addColumn<QByteArray>("retryAfter");
    QTest::newRow("seconds") << QByteArray("600");
    QTest::newRow("a date") << QByteArray("Tue, 13 Jan 2026 08:10:00 GMT");
}

void TestRobustnessHttp::r09_retryAfterSurvivesRestart()
{
    QFETCH(const QByteArray, retryAfter);
    m_system->client.addEntries(10);
    m_system->handler = [&](const QByteArray &) {
        return ResponseStep{
            .bytes = serializeResponse(foreignReply(503, captivePortalPage, {{"Retry-After", retryAfter}}))};
    };
    const Instant limitedAt = m_system->client.clock.now();
    m_system->start();
    QVERIFY(run(1min));
    m_system->restoreServer();
    const qsizetype sentCount = m_system->proxy.requests().size();
    for (int restart = 0; restart < 3; ++restart) {
        m_system->start();
        QVERIFY(run(1min));
        QCOMPARE(m_system->proxy.requests().size(), sentCount);
    }
    QVERIFY(m_system->runUntil([&] { return m_system->proxy.requests().size() > sentCount; }));
    QVERIFY(m_system->client.clock.now() - limitedAt >= 10min);
    QVERIFY(m_system->client.clock.now() - limitedAt <= 11min);
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void TestRobustnessHttp::r29_survivesClosedConnections_data()
{
    QTest::addColumn<bool>("closesAll");
    QTest::newRow("current connection") << false;
    QTest::newRow("all connections") << true;
}

/// The proxy closes connections without notice after every ten requests, and restarts halfway through.
void TestRobustnessHttp::r29_survivesClosedConnections()
{
    QFETCH(const bool, closesAll);
    const int count = testSize(60, 200);
    m_system->client.addEntries(count);
    int servedCount = 0;
    m_system->handler = [&](const QByteArray &request) {
        ResponseStep step = m_system->forward(request);
        ++servedCount;
        step.closeConnection = servedCount % 10 == 0;
        step.closeListener = servedCount == count / 2;
        if (step.closeListener || (closesAll && step.closeConnection))
            m_system->proxy.closeConnections();
        return step;
    };
    m_system->start();
    QVERIFY(m_system->runUntil([&] { return servedCount >= count / 2 && !m_system->client.status.isBusy; }));
    QVERIFY(serverCount() < count);
    m_system->proxy.resumeListening();
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(serverCount(), count);
}

/// HTTP/2 can abort all requests on a connection at once. The client uses only HTTP/1.1, where a missing
/// status line clearly means that there is no response.
void TestRobustnessHttp::r29_http2IsNotOffered()
{
    const QByteArray alpnH2 = "\x02h2"; // The ALPN entry in the TLS ClientHello.
    const ScriptedServer server({silentListener});
    QUrl url = server.url();
    url.setScheme(QStringLiteral("https"));
    QNetworkAccessManager manager;
    const std::unique_ptr<QNetworkReply> control(manager.get(QNetworkRequest(url)));
    WAIT_COMPARE(server.requests().size(), 1);
    QVERIFY(server.requests()[0].contains(alpnH2)); // Qt offers HTTP/2 by default.

    NetworkTransport transport;
    TransportRequest request;
    request.method = "GET";
    request.url = url;
    const auto call = transport.send(request, [](const TransportReply &) {});
    WAIT_COMPARE(server.requests().size(), 2);
    QVERIFY(!server.requests()[1].contains(alpnH2));
}

DAYBOOK_TEST(TestRobustnessHttp)

} // namespace daybook::tst_robustness_http

#include "tst_robustness_http.moc"

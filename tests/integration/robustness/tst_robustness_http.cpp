#include "sync/client/network/networktransport.h"
#include "tests/integration/robustness/httpsystem.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

#include <QNetworkAccessManager>
#include <QNetworkReply>

namespace daybook::tst_robustness_http {

using namespace std::chrono_literals;
using Served = ScriptedServer::Step;

namespace {

const QByteArray page = "<html>Sign in to this network</html>";
constexpr Milliseconds longestProbeWait = 5min;

Served redirect(int status, const QUrl &to)
{
    return {.bytes = bytesOf(foreignReply(status, {}, {{"Location", to.toEncoded()}}))};
}

/// Hears whatever anybody says, and never answers.
const Served hears{.answersAnything = true};

} // namespace

/// Requirements on what lies between client and server, over real sockets: the client's own network, the
/// server's own handlers, and a front between them that misbehaves.
class tst_RobustnessHttp : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = KnownPerson::signedUp(); }
    void init() { m = std::make_unique<HttpSystem>(m_known); }
    void cleanup()
    {
        QCOMPARE(m->complaints(), QStringList());
        m.reset();
    }

    void r01_aLostReplyDoesNotDuplicate_data();
    void r01_aLostReplyDoesNotDuplicate();
    void r02_aRepeatAfterWeeksIsRecognised_data();
    void r02_aRepeatAfterWeeksIsRecognised();
    void r06_anEntryThatAlwaysFailsDoesNotHoldOthers_data();
    void r06_anEntryThatAlwaysFailsDoesNotHoldOthers();
    void r07_aReplyTooManyConfirmsNothing_data();
    void r07_aReplyTooManyConfirmsNothing();
    void r07_onlyAGenuineConfirmationCounts_data();
    void r07_onlyAGenuineConfirmationCounts();
    void r08_redirectsAreNotFollowed_data();
    void r08_redirectsAreNotFollowed();
    void r08_aRefreshIsNotRedirected();
    void r09_aLimitOutlastsARestart_data();
    void r09_aLimitOutlastsARestart();
    void r29_theServerRetiresConnections_data();
    void r29_theServerRetiresConnections();
    void r29_http2IsNotOffered();

private:
    int serverCount() const { return m->server.read(QStringLiteral("SELECT count(*) FROM entries")).toInt(); }
    bool isFor(const QByteArray &request, const ClientEntryId &id) const
    {
        return request.contains(m->client.operation(id).id.toString().toLatin1());
    }
    /// Lets that much time pass on the client's clock, or a little more.
    bool run(Milliseconds length)
    {
        const Instant end = m->client.clock.now() + length;
        return m->runUntil([&] { return m->client.clock.now() >= end; });
    }

    KnownPerson m_known;
    std::unique_ptr<HttpSystem> m;
};

void tst_RobustnessHttp::r01_aLostReplyDoesNotDuplicate_data()
{
    QTest::addColumn<QByteArray>("lastSeen"); // of the reply, before the connection is cut
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("half the status line") << QByteArray("HTTP/1.1 2");
    QTest::newRow("the head") << QByteArray("\r\n\r\n");
    QTest::newRow("some of the body") << QByteArray("\"value\"");
}

/// The third of five is committed; then the connection is cut, as often as the attempt is transmitted.
void tst_RobustnessHttp::r01_aLostReplyDoesNotDuplicate()
{
    QFETCH(const QByteArray, lastSeen);
    const auto ids = m->client.add(5);
    const ClientEntryId third = ids[2];
    m->answer = [&](const QByteArray &request) {
        Served step = m->ask(request);
        if (isFor(request, third) && m->client.operation(third).attemptCount == 1) {
            step.bytes.truncate(lastSeen.isEmpty() ? 0 : step.bytes.indexOf(lastSeen) + lastSeen.size());
            step.closes = true;
        }
        return step;
    };
    m->start();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), 5);
    QCOMPARE(m->client.store->entriesAfter({}, {}, 10).value().size(), 5);
    QVERIFY(m->transmissions(third).size() >= 2);
    QVERIFY(m->client.attempts(third).last().replayed);
    for (const ClientEntryId &id : ids) {
        if (id != third)
            QCOMPARE(m->transmissions(id).size(), 1);
    }
}

void tst_RobustnessHttp::r02_aRepeatAfterWeeksIsRecognised_data()
{
    QTest::addColumn<bool>("editedMeanwhile");
    QTest::newRow("as it was") << false;
    QTest::newRow("edited elsewhere meanwhile") << true;
}

/// The reply is lost, and the computer stays off until the server has forgotten what it had said.
void tst_RobustnessHttp::r02_aRepeatAfterWeeksIsRecognised()
{
    QFETCH(const bool, editedMeanwhile);
    const ClientEntryId id = m->client.add(1).first();
    m->answer = [this](const QByteArray &request) {
        m->ask(request);
        return Served{.closes = true};
    };
    m->start();
    QVERIFY(m->runUntil([&] { return m->client.badge(id) == SyncState::AwaitingReply; }));
    m->client.worker.reset();
    if (editedMeanwhile)
        m->server.ask(
            requestOf(update("elsewhere", "\"1\"", "72", id.toString().toLatin1()), m_known.person));
    for (FakeClock *clock : {&m->client.clock, &m->server.clock})
        clock->advance(24h * 45);
    QVERIFY(m->server.service().purge()); // the server's clean-up
    m->serverIsBack();
    m->start();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(m->client.store->operations(id).value().size(), 1);

    const EntryFields shown = m->client.store->entry(id).value().fields;
    EntryEdit edit{id, shown, 1, shown};
    edit.fields.note = QStringLiteral("it goes on from there");
    QVERIFY(m->client.store->editEntry(edit));
    m->client.worker->wake(AttemptTrigger::NewOperation);
    QVERIFY(m->runUntilSynced());
    QCOMPARE(m->server.read(QStringLiteral("SELECT value, version, note FROM entries")),
             (editedMeanwhile ? QStringLiteral("72000 3 ") : QStringLiteral("1000 2 ")) + edit.fields.note);
}

void tst_RobustnessHttp::r06_anEntryThatAlwaysFailsDoesNotHoldOthers_data()
{
    QTest::addColumn<Served>("step");
    QTest::addColumn<bool>("afterAnOutage");
    for (const bool afterAnOutage : {false, true}) {
        const char *when = afterAnOutage ? ", after an outage" : "";
        QTest::addRow("a firewall takes it for an attack%s", when)
            << Served{.bytes = bytesOf(foreignReply(403, page))} << afterAnOutage;
        QTest::addRow("a gateway's server dies of it%s", when)
            << Served{.bytes = bytesOf(foreignReply(502, page))} << afterAnOutage;
        QTest::addRow("the server fails on it%s", when)
            << Served{.bytes = bytesOf(problemReply(500, "INTERNAL_ERROR"))} << afterAnOutage;
        QTest::addRow("the connection is cut%s", when) << Served{.closes = true} << afterAnOutage;
    }
}

/// The oldest entry of all never gets through, and nobody says that it is its own fault.
void tst_RobustnessHttp::r06_anEntryThatAlwaysFailsDoesNotHoldOthers()
{
    QFETCH(const Served, step);
    QFETCH(const bool, afterAnOutage);
    const auto ids = m->client.add(10);
    m->answer = [&](const QByteArray &request) { return isFor(request, ids[0]) ? step : m->ask(request); };
    if (afterAnOutage)
        m->front.stopListening();
    m->start();
    if (afterAnOutage) {
        QVERIFY(run(1h));
        m->front.listenAgain();
    }
    const Instant start = m->client.clock.now();
    QVERIFY(m->runUntil([this] { return m->client.summary().unfinished() == 1; }));
    QVERIFY(m->client.clock.now() - start <= (afterAnOutage ? 2 * longestProbeWait : 10s));
    QVERIFY(isUnsynced(m->client.badge(ids[0])));
    m->serverIsBack();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void tst_RobustnessHttp::r07_onlyAGenuineConfirmationCounts_data()
{
    QTest::addColumn<bool>("redirects");
    QTest::addColumn<bool>("sessionEnds");
    QTest::newRow("200 and a page") << false << false;
    QTest::newRow("a redirect to the page") << true << false;
    QTest::newRow("200 and a page, for a new session too") << false << true;
    QTest::newRow("a redirect, for a new session too") << true << true;
}

/// Five minutes behind the sign-in page of a network.
void tst_RobustnessHttp::r07_onlyAGenuineConfirmationCounts()
{
    QFETCH(const bool, redirects);
    QFETCH(const bool, sessionEnds);
    const auto ids = m->client.add(10);
    if (sessionEnds)
        m->client.tokens->tokens->accessToken = QStringLiteral("outdated");
    bool isCaught = !sessionEnds;
    m->answer = [&](const QByteArray &request) {
        if (!std::exchange(isCaught, true))
            return m->ask(request);
        if (redirects && !request.contains("/login"))
            return redirect(302, m->front.url(QStringLiteral("/login")));
        return Served{.bytes = bytesOf(foreignReply(200, page, {{"Content-Type", "text/html"}}))};
    };
    m->start();
    for (int minute = 0; minute < 5; ++minute) {
        QVERIFY(run(1min));
        QCOMPARE(m->client.summary().waiting(), 10);
        QCOMPARE(m->client.facts.connection, SyncFacts::Connection::NotResponding);
    }
    m->serverIsBack();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void tst_RobustnessHttp::r07_aReplyTooManyConfirmsNothing_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<bool>("twice");
    QTest::newRow("twice") << QByteArray() << true;
    QTest::newRow("100") << QByteArray("HTTP/1.1 100 Continue\r\n\r\n") << false;
}

/// The reply to one deletion must not be taken for that to the next one on the same connection.
void tst_RobustnessHttp::r07_aReplyTooManyConfirmsNothing()
{
    QFETCH(const QByteArray, before);
    QFETCH(const bool, twice);
    const auto ids = m->client.add(20);
    m->start();
    QVERIFY(m->runUntilSynced());
    QVERIFY(m->client.store->deleteEntries(ids));
    m->answer = [&](const QByteArray &request) {
        Served step = m->ask(request);
        step.bytes = before + step.bytes + (twice ? step.bytes : QByteArray());
        return step;
    };
    m->start();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(m->server.read(QStringLiteral("SELECT count(*) FROM entries WHERE NOT deleted")),
             QStringLiteral("0"));
}

void tst_RobustnessHttp::r08_redirectsAreNotFollowed_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("to"); // with the port of another server
    for (const int status : {301, 302, 303, 307, 308}) {
        for (const char *to : {"https://127.0.0.1:%1/v1/entries", "/v1/entries/", "http://localhost:%1/"})
            QTest::addRow("%d to %s", status, to) << status << QString::fromLatin1(to);
    }
}

void tst_RobustnessHttp::r08_redirectsAreNotFollowed()
{
    QFETCH(const int, status);
    QFETCH(QString, to);
    const ScriptedServer elsewhere({hears});
    to.replace(QStringLiteral("%1"), QString::number(elsewhere.url().port()));
    const ClientEntryId id = m->client.add(1).first();
    m->answer = [&](const QByteArray &) { return redirect(status, QUrl(to)); };
    m->start();
    QVERIFY(run(1min));
    QCOMPARE(m->client.badge(id), SyncState::AwaitingReply);
    QVERIFY(m->client.operation(id).lastErrorDetail.contains(QLatin1String("a redirect")));
    m->serverIsBack();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), 1);
    for (const QByteArray &request : m->front.requests())
        QVERIFY(request.startsWith("POST /v1/entries HTTP/1.1\r\n"));
    QCOMPARE(elsewhere.requests(), QList<QByteArray>());
}

/// What opens the account goes to its server only, and its loss there signs nobody out.
void tst_RobustnessHttp::r08_aRefreshIsNotRedirected()
{
    const ScriptedServer elsewhere({hears});
    m->client.add(1);
    m->client.tokens->tokens->accessToken = QStringLiteral("outdated");
    m->answer = [&](const QByteArray &request) {
        return request.contains("/sessions/refresh") ? redirect(307, elsewhere.url()) : m->ask(request);
    };
    m->start();
    QVERIFY(run(1min));
    QCOMPARE(m->client.facts.connection, SyncFacts::Connection::NotResponding);
    m->serverIsBack();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(elsewhere.requests(), QList<QByteArray>());
}

void tst_RobustnessHttp::r09_aLimitOutlastsARestart_data()
{
    QTest::addColumn<QByteArray>("retryAfter");
    QTest::newRow("seconds") << QByteArray("600");
    QTest::newRow("a date") << QByteArray("Tue, 13 Jan 2026 08:10:00 GMT");
}

void tst_RobustnessHttp::r09_aLimitOutlastsARestart()
{
    QFETCH(const QByteArray, retryAfter);
    m->client.add(10);
    m->answer = [&](const QByteArray &) {
        return Served{.bytes = bytesOf(foreignReply(503, page, {{"Retry-After", retryAfter}}))};
    };
    const Instant asked = m->client.clock.now();
    m->start();
    QVERIFY(run(1min));
    m->serverIsBack();
    const qsizetype sent = m->front.requests().size();
    for (int restart = 0; restart < 3; ++restart) {
        m->start();
        QVERIFY(run(1min));
        QCOMPARE(m->front.requests().size(), sent);
    }
    QVERIFY(m->runUntil([&] { return m->front.requests().size() > sent; }));
    QVERIFY(m->client.clock.now() - asked >= 10min);
    QVERIFY(m->client.clock.now() - asked <= 11min);
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), 10);
}

void tst_RobustnessHttp::r29_theServerRetiresConnections_data()
{
    QTest::addColumn<bool>("all");
    QTest::newRow("the one that was answered last") << false;
    QTest::newRow("all, as if there were but one") << true;
}

/// After every ten requests, without a word; half-way the front is restarted.
void tst_RobustnessHttp::r29_theServerRetiresConnections()
{
    QFETCH(const bool, all);
    const int count = testSize(60, 200);
    m->client.add(count);
    int served = 0;
    m->answer = [&](const QByteArray &request) {
        Served step = m->ask(request);
        ++served;
        step.closes = served % 10 == 0;
        step.stopsListening = served == count / 2;
        if (step.stopsListening || (all && step.closes))
            m->front.closeConnections();
        return step;
    };
    m->start();
    QVERIFY(m->runUntil([&] { return served >= count / 2 && !m->client.facts.busy; }));
    QVERIFY(serverCount() < count);
    m->front.listenAgain();
    QVERIFY(m->runUntilSynced());
    QCOMPARE(serverCount(), count);
}

/// HTTP/2 has ways of its own to end requests under way together; the client speaks HTTP/1.1 only, where a
/// reply without a status is none.
void tst_RobustnessHttp::r29_http2IsNotOffered()
{
    const QByteArray offer = "\x02h2"; // among the protocols of the TLS greeting
    const ScriptedServer server({hears});
    QUrl url = server.url();
    url.setScheme(QStringLiteral("https"));
    QNetworkAccessManager manager;
    const std::unique_ptr<QNetworkReply> control(manager.get(QNetworkRequest(url)));
    WAIT_COMPARE(server.requests().size(), 1);
    QVERIFY(server.requests()[0].contains(offer)); // what Qt does if it may

    NetworkTransport transport;
    TransportRequest request;
    request.method = "GET";
    request.url = url;
    const auto call = transport.send(request, [](const TransportReply &) {});
    WAIT_COMPARE(server.requests().size(), 2);
    QVERIFY(!server.requests()[1].contains(offer));
}

DAYBOOK_TEST(tst_RobustnessHttp)

} // namespace daybook::tst_robustness_http

#include "tst_robustness_http.moc"

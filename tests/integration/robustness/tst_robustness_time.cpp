#include "app/server/common/response.h"
#include "sync/network/retryafter.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"

#include <QLoggingCategory>
#include <QRegularExpression>

#include <ctime>

namespace daybook::tst_robustness_time {

using namespace std::chrono_literals;
using End = TransportReply::Completion;
using ConnectionState = ServiceStatus::Connection;

namespace {

/// The maximum backoff of an operation. For an unreachable server, the maximum is 5 minutes.
constexpr Milliseconds maxRetryInterval = 1h;

TransportReply noConnection(const TransportRequest &) { return failedReply(End::NotConnected); }
TransportReply gateway503(const TransportRequest &) { return foreignReply(503, "<html>busy</html>"); }

bool isForEntry(const TransportRequest &request)
{
    return !headerValue(request, header::idempotencyKey).isEmpty();
}

EntryFields fieldsAt(qint64 thousandths, Instant at)
{
    return {defaultTracker().id, OffsetDateTime{at, 9h}, valuesInThousandths(thousandths)};
}

/// Counts the bytes logged during its lifetime, with all of Daybook's logging categories enabled.
class LogMeter
{
public:
    LogMeter()
    {
        s_bytes = 0;
        QLoggingCategory::setFilterRules(QStringLiteral("daybook.*=true"));
        m_previousHandler = qInstallMessageHandler(
            [](QtMsgType type, const QMessageLogContext &context, const QString &message) {
                s_bytes += qFormatLogMessage(type, context, message).toUtf8().size() + 1;
            });
    }
    ~LogMeter()
    {
        qInstallMessageHandler(m_previousHandler);
        QLoggingCategory::setFilterRules(QString());
    }
    Q_DISABLE_COPY_MOVE(LogMeter)

    qint64 bytes() const { return s_bytes; }

private:
    inline static std::atomic<qint64> s_bytes = 0; ///< Static, because a message handler cannot capture.
    QtMessageHandler m_previousHandler = nullptr;
};

Milliseconds cpuTime() { return Milliseconds(static_cast<qint64>(std::clock()) * 1000 / CLOCKS_PER_SEC); }

} // namespace

/// Tests requirements that span minutes to months, using the server's handlers and simulated time.
class TestRobustnessTime : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init() { m_system = std::make_unique<InProcessSystem>(m_seed); }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        m_system.reset();
    }

    void r03_syncPassesDoNotOverlap();
    void r03_restartsDoNotDuplicateOperations();
    void r05_survivesLongOutage();
    void r06_rejectedEntryDoesNotBlockOthers();
    void r09_respectsRateLimits();
    void r10_backsOffWhileServerIsUnreachable();
    void r11_syncsDespiteClockSkew_data();
    void r11_syncsDespiteClockSkew();
    void r22_editWhileInFlightIsSent_data();
    void r22_editWhileInFlightIsSent();
    void r25_continuousEditingWhileSyncing();
    void r27_survivesSuspendDuringRequest();
    void r27_survivesSuspendDuringBackoff();
    void r27_recoversFromDeadConnections();

private:
    void restoreServer()
    {
        m_system->network = [this](const TransportRequest &request) { return m_system->forward(request); };
    }
    /// Returns the server's row as `version value`, or an empty string.
    QString serverState(const RecordId &id) const
    {
        return queryEntries(
            m_system->server,
            QStringLiteral("SELECT version, value FROM entries WHERE id = '%1'").arg(id.toString()));
    }
    qint64 serverCount() const
    {
        return queryEntries(m_system->server,
                            QStringLiteral("SELECT count(*) FROM entries WHERE NOT deleted"))
            .toLongLong();
    }
    QByteArray keyOf(const RecordId &id) const
    {
        return m_system->client.operation(id).id.toString().toLatin1();
    }
    void edit(const RecordId &id, qint64 thousandths)
    {
        const Entry current = m_system->client.store->entry(id).value();
        RecordEdit edit{id, current.fields, {}, current.fields};
        if (current.server)
            edit.baseVersion = current.server->version;
        edit.fields.set(QStringLiteral("values"), encodeEntryValues(valuesInThousandths(thousandths)));
        QVERIFY(m_system->client.records().update(edit));
        m_system->client.worker->wake(AttemptTrigger::NewOperation);
    }

    /// Counts the requests sent before a Retry-After time had passed. Requests that were already in flight
    /// are excluded.
    int requestsTooEarly() const
    {
        Instant until;
        int tooEarly = 0;
        std::map<int, const InProcessSystem::Exchange *> events;
        for (const InProcessSystem::Exchange &exchange : m_system->exchanges()) {
            events[exchange.requestSequence] = &exchange;
            events[exchange.responseSequence] = &exchange;
        }
        for (const auto &[number, exchange] : events) {
            if (number == exchange->requestSequence)
                tooEarly += exchange->sentAt < until ? 1 : 0;
            else if (const auto wait = retryAfter(exchange->reply, exchange->respondedAt))
                until = std::max(until, exchange->respondedAt + *wait);
        }
        return tooEarly;
    }

    SeededServer m_seed;
    std::unique_ptr<InProcessSystem> m_system;
};

void TestRobustnessTime::r03_syncPassesDoNotOverlap()
{
    const auto ids = m_system->client.addEntries(30);
    m_system->delay = 3s;
    m_system->start();
    for (int round = 0; round < 10; ++round) {
        for (int press = 0; press < 5; ++press)
            m_system->client.worker->syncNow();
        m_system->client.timer->fire();
        m_system->client.worker->wake(AttemptTrigger::Reconnected);
        m_system->run(1s);
    }
    m_system->run(1min);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 30);
    for (const RecordId &id : ids)
        QCOMPARE(m_system->sentCount(keyOf(id)), 1);
}

void TestRobustnessTime::r03_restartsDoNotDuplicateOperations()
{
    const auto ids = m_system->client.addEntries(10);
    m_system->network = noConnection;
    for (int restart = 0; restart < 5; ++restart) {
        m_system->start();
        m_system->run(1min);
        QCOMPARE(m_system->client.summary().pending, 10);
        QCOMPARE(m_system->client.summary().unfinished(), 10);
    }
    restoreServer();
    m_system->start();
    m_system->run(1s);
    QCOMPARE(serverCount(), 10);
    for (const RecordId &id : ids)
        QCOMPARE(m_system->client.store->operations(id).value().size(), 1);
}

/// Simulates a 30-day outage with 100 mixed failures after each start, then restores the server.
void TestRobustnessTime::r05_survivesLongOutage()
{
    m_system->client.addEntries(40);
    int failures = 0;
    m_system->network = [&failures](const TransportRequest &) {
        switch (++failures % 5) {
        case 0: return problemReply(500, "INTERNAL_ERROR");
        case 1: return failedReply(End::NoReply);
        case 2: return foreignReply(200, "<html>Sign in</html>");
        case 3: return foreignReply(502, "<html>no upstream</html>");
        default: return failedReply(End::NotConnected);
        }
    };
    const int starts = testSize(3, 30);
    for (int start = 1; start <= starts; ++start) {
        const Instant nextStart = m_system->client.clock.now() + 29 * 24h / (starts - 1);
        m_system->start();
        while (failures < start * 100)
            m_system->run(1min);
        QCOMPARE(m_system->client.summary().queued(), 40);
        if (start < starts)
            m_system->sleep(nextStart - m_system->client.clock.now());
    }
    restoreServer();
    m_system->run(maxRetryInterval);
    QCOMPARE(serverCount(), 40);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
}

/// The server rejects the third entry as invalid and the sixth as too large.
void TestRobustnessTime::r06_rejectedEntryDoesNotBlockOthers()
{
    const auto ids = m_system->client.addEntries(10);
    const QByteArray third = keyOf(ids[2]);
    const QByteArray sixth = keyOf(ids[5]);
    m_system->network = [&](const TransportRequest &request) {
        const QByteArray key = headerValue(request, header::idempotencyKey);
        return key == third   ? problemReply(422, "VALIDATION_FAILED")
               : key == sixth ? problemReply(413, "PAYLOAD_TOO_LARGE")
                              : m_system->forward(request);
    };
    m_system->start();
    m_system->run(1s);
    QCOMPARE(serverCount(), 8);
    QCOMPARE(m_system->client.summary().unfinished(), 2);
    for (const int index : {2, 5})
        QCOMPARE(m_system->client.syncState(ids[index]), SyncState::NeedsAttention);
    QCOMPARE(m_system->client.store->entry(ids[2]).value().sync.errorCode,
             QStringLiteral("VALIDATION_FAILED"));
    QCOMPARE(m_system->client.store->entry(ids[5]).value().sync.errorCode,
             QStringLiteral("PAYLOAD_TOO_LARGE"));

    m_system->run(24h);
    m_system->client.worker->syncNow();
    m_system->run(1h);
    m_system->start();
    m_system->run(1h);
    QCOMPARE(m_system->sentCount(third), 1);
    QCOMPARE(m_system->sentCount(sixth), 1);

    edit(ids[2], 72'000);
    QVERIFY(m_system->client.store->discardChange(ids[5]));
    m_system->run(1s);
    QCOMPARE(serverState(ids[2]), QStringLiteral("1 72000"));
    QCOMPARE(m_system->client.syncState(ids[2]), SyncState::Synced);
    QVERIFY(!m_system->client.store->entry(ids[5]));
    QCOMPARE(serverCount(), 9);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
}

/// The server accepts 10 requests per second. Halfway through, it returns 503 with a Retry-After date.
void TestRobustnessTime::r09_respectsRateLimits()
{
    const int count = testSize(200, 2000);
    m_system->client.addEntries(count);
    m_system->delay = 20ms;
    m_system->server.clock.advance(7min); // Retry-After dates refer to the server's clock.
    qint64 second = 0;
    int requestsThisSecond = 0;
    int executedCount = 0;
    bool isOverloaded = false;
    Instant overloadedUntil;
    m_system->network = [&](const TransportRequest &request) {
        const Instant now = m_system->server.clock.now();
        if (executedCount == count / 2 && !isOverloaded) {
            isOverloaded = true;
            overloadedUntil = now + 90s;
        }
        if (now < overloadedUntil)
            return foreignReply(
                503, "busy",
                {{"Retry-After", server::httpDate(overloadedUntil)}, {"Date", server::httpDate(now)}});
        if (const qint64 current = toEpochMilliseconds(now) / 1000; current != std::exchange(second, current))
            requestsThisSecond = 0;
        if (++requestsThisSecond > 10)
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "2"}});
        ++executedCount;
        return m_system->forward(request);
    };
    m_system->start();
    for (int minute = 0; minute < 30 && m_system->client.summary().unfinished() > 0; ++minute) {
        m_system->run(1min);
        QCOMPARE(m_system->client.summary().needAttention(), 0);
    }
    QCOMPARE(serverCount(), count);
    QVERIFY(isOverloaded);
    QCOMPARE(requestsTooEarly(), 0);
}

/// Up to 1,000 entries are pending during ten minutes of refused connections and ten minutes of gateway 503
/// responses.
void TestRobustnessTime::r10_backsOffWhileServerIsUnreachable()
{
    const int count = testSize(150, 1000);
    m_system->client.addEntries(count);
    const LogMeter log;
    for (const auto &network : {noConnection, gateway503}) {
        m_system->network = network;
        m_system->start();
        const size_t attempts = m_system->exchanges().size();
        const int timeoutsBefore = m_system->client.timer->timeoutCount();
        const Milliseconds cpuBefore = cpuTime();
        m_system->run(10min);
        QVERIFY(m_system->exchanges().size() - attempts <= 20);
        QVERIFY(m_system->exchanges().size() - attempts >= 2);
        QVERIFY(m_system->client.timer->timeoutCount() - timeoutsBefore <= 30);
        QVERIFY(cpuTime() - cpuBefore < 12s); // 2% of ten minutes.
        const size_t before = m_system->exchanges().size();
        m_system->client.worker->syncNow();
        m_system->run(0ms);
        QCOMPARE(m_system->exchanges().size(), before + 1);
    }
    QVERIFY(log.bytes() < 100'000);
    QCOMPARE(m_system->client.summary().queued(), count);
    restoreServer();
    m_system->client.worker->syncNow();
    m_system->run(1s);
    QCOMPARE(serverCount(), count);
}

void TestRobustnessTime::r11_syncsDespiteClockSkew_data()
{
    QTest::addColumn<Milliseconds>("skew");
    QTest::newRow("-1 h") << Milliseconds(-1h);
    QTest::newRow("+1 h") << Milliseconds(1h);
    QTest::newRow("+25 h") << Milliseconds(25h);
    QTest::newRow("a year back") << Milliseconds(-24h * 365);
    QTest::newRow("a year ahead") << Milliseconds(24h * 365);
}

void TestRobustnessTime::r11_syncsDespiteClockSkew()
{
    QFETCH(const Milliseconds, skew);
    const Instant correctTime = m_system->server.clock.now();
    m_system->client.clock.setNow(correctTime + skew);
    const EntryFields breakfast = fieldsAt(70'000, correctTime - 30min);
    const RecordId id = m_system->client.records().create(entryCollection().name, breakfast).value();
    m_system->start();
    m_system->run(1s);
    QCOMPARE(m_system->client.syncState(id), SyncState::Synced);
    edit(id, 71'000);
    m_system->run(1s);
    QCOMPARE(m_system->client.syncState(id), SyncState::Synced);

    m_system->client.clock.setNow(correctTime +
                                  10s); // The clock is corrected, then skewed again during a backoff.
    m_system->network = noConnection;
    edit(id, 72'000);
    m_system->run(30s);
    m_system->client.clock.setNow(m_system->server.clock.now() + skew);
    restoreServer();
    m_system->run(1min);
    QCOMPARE(m_system->client.syncState(id), SyncState::Synced);

    m_system->run(2h); // The access token expires after one hour.
    edit(id, 73'000);
    m_system->run(1s);
    QCOMPARE(m_system->client.syncState(id), SyncState::Synced);
    QCOMPARE(m_system->client.status.connection, ConnectionState::Online);
    QCOMPARE(m_system->client.tokens->storeCount, 1); // Exactly one token refresh.

    QCOMPARE(queryEntries(m_system->server, QStringLiteral("SELECT value, recorded_at FROM entries")),
             QStringLiteral("73000 ") + breakfast.recordedAt.toString());
    QCOMPARE(m_system->client.store->entry(id).value().fields.recordedAt, breakfast.recordedAt);
}

void TestRobustnessTime::r22_editWhileInFlightIsSent_data()
{
    QTest::addColumn<bool>("reachesServer");
    QTest::addColumn<bool>("isResponseLost");
    QTest::newRow("response received") << true << false;
    QTest::newRow("first response lost") << true << true;
    QTest::newRow("first request lost") << false << true;
}

void TestRobustnessTime::r22_editWhileInFlightIsSent()
{
    QFETCH(const bool, reachesServer);
    QFETCH(const bool, isResponseLost);
    bool first = true;
    m_system->network = [&, this](const TransportRequest &request) {
        const bool isFirst = isForEntry(request) && std::exchange(first, false);
        const TransportReply reply =
            isFirst && !reachesServer ? TransportReply() : m_system->forward(request);
        return isFirst && isResponseLost ? failedReply(End::NoReply) : reply;
    };
    m_system->delay = 6s;
    const RecordId id = m_system->client.records()
                            .create(entryCollection().name, fieldsAt(70'000, m_system->client.clock.now()))
                            .value();
    m_system->start();
    m_system->run(1s);
    QCOMPARE(m_system->client.syncState(id), SyncState::Sending);
    edit(id, 71'000);
    m_system->run(1s);
    edit(id, 72'000);

    while (m_system->client.syncState(id) != SyncState::Synced) {
        m_system->run(100ms);
        QVERIFY(m_system->client.clock.now() < m_system->exchanges().front().sentAt + 1min);
    }
    QCOMPARE(serverState(id), QStringLiteral("2 72000")); // The value 71 was coalesced and never sent.
    const auto &lastExchange = m_system->exchanges().back();
    QCOMPARE(lastExchange.reply.status, 200);
    QVERIFY(m_system->client.clock.now() - lastExchange.respondedAt <
            100ms); // Synced only after the last response.
    QCOMPARE(storedValue(m_system->client.store->entry(id).value().fields).thousandths(), 72'000);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
}

/// Saves every 300 ms, while a request is almost always in flight and one response in ten is lost.
void TestRobustnessTime::r25_continuousEditingWhileSyncing()
{
    QTest::failOnWarning(QRegularExpression(QStringLiteral(".")));
    m_system->delay = 700ms;
    int requests = 0;
    m_system->network = [&](const TransportRequest &request) {
        const TransportReply reply = m_system->forward(request);
        return ++requests % 10 == 0 ? failedReply(End::NoReply) : reply;
    };
    m_system->start();
    QList<RecordId> ids;
    std::map<RecordId, qint64> savedValues;
    for (int save = 0; save < testSize(1, 10) * 1min / 300ms; ++save) {
        if (save % 20 == 0) {
            ids += m_system->client.records()
                       .create(entryCollection().name, fieldsAt(save, m_system->client.clock.now()))
                       .value();
            m_system->client.worker->wake(AttemptTrigger::NewOperation);
            savedValues[ids.last()] = save;
        } else {
            const RecordId &id = ids[save * 7 % ids.size()];
            edit(id, save);
            savedValues[id] = save;
        }
        m_system->run(300ms);
    }
    m_system->run(maxRetryInterval);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), ids.size());
    for (const auto &[id, thousandths] : savedValues)
        QCOMPARE(serverState(id).section(u' ', 1), QString::number(thousandths));
}

/// The device is suspended for ten minutes with a request in flight, then has no network for one minute.
void TestRobustnessTime::r27_survivesSuspendDuringRequest()
{
    m_system->client.addEntries(3);
    bool isCut = false;
    m_system->network = [&, this](const TransportRequest &request) {
        const TransportReply reply = m_system->forward(request);
        return std::exchange(isCut, true) ? noConnection(request) : reply;
    };
    m_system->delay = 5s;
    m_system->start();
    m_system->run(1s);
    m_system->sleep(10min);
    m_system->run(1min);
    const auto nextAttempt = m_system->client.status.nextAttemptAt;
    QVERIFY(nextAttempt.has_value());
    restoreServer();
    m_system->run(*nextAttempt - m_system->client.clock.now() + 1min);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 3);
}

/// Timers do not run during a suspend. A backoff that has expired during it must not restart.
void TestRobustnessTime::r27_survivesSuspendDuringBackoff()
{
    m_system->client.addEntries(3);
    m_system->network = noConnection;
    m_system->start();
    m_system->run(1h); // The backoff grows to minutes.
    m_system->sleep(10min);
    restoreServer();
    m_system->run(1min);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 3);
}

/// After an IP address change, requests on the old connections get neither a response nor an error.
void TestRobustnessTime::r27_recoversFromDeadConnections()
{
    m_system->client.addEntries(10);
    m_system->start();
    m_system->run(1s);
    m_system->client.addEntries(10);
    m_system->delay = 24h;
    m_system->client.worker->wake(AttemptTrigger::NewOperation);
    m_system->run(1s);
    m_system->delay = 20ms;
    m_system->run(30s); // The lost requests time out.
    m_system->run(5s);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 20);
}

DAYBOOK_TEST(TestRobustnessTime)

} // namespace daybook::tst_robustness_time

#include "tst_robustness_time.moc"

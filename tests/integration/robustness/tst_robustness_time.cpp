#include "sync/client/retry/retryafter.h"
#include "sync/server/common/response.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"

#include <QLoggingCategory>
#include <QRegularExpression>

#include <ctime>

namespace daybook::tst_robustness_time {

using namespace std::chrono_literals;
using End = TransportReply::End;
using Reach = SyncFacts::Connection;

namespace {

/// Of an operation that failed again and again; that of a server that cannot be reached is 5 min.
constexpr Milliseconds longestWait = 1h;

TransportReply noConnection(const TransportRequest &) { return replyEnding(End::NotConnected); }
TransportReply gateway503(const TransportRequest &) { return foreignReply(503, "<html>busy</html>"); }

bool isForEntry(const TransportRequest &request)
{
    return !headerOf(request, header::idempotencyKey).isEmpty();
}

EntryFields typed(qint64 thousandths, Instant at)
{
    EntryFields fields;
    fields.value = DecimalValue::fromThousandths(thousandths).value();
    fields.recordedAt = {at, 9h};
    return fields;
}

/// Counts what the program logs at its highest level, for as long as it lives.
class LogMeter
{
public:
    LogMeter()
    {
        s_bytes = 0;
        QLoggingCategory::setFilterRules(QStringLiteral("daybook.*=true"));
        m_former = qInstallMessageHandler(
            [](QtMsgType type, const QMessageLogContext &context, const QString &message) {
                s_bytes += qFormatLogMessage(type, context, message).toUtf8().size() + 1;
            });
    }
    ~LogMeter()
    {
        qInstallMessageHandler(m_former);
        QLoggingCategory::setFilterRules(QString());
    }
    Q_DISABLE_COPY_MOVE(LogMeter)

    qint64 bytes() const { return s_bytes; }

private:
    inline static std::atomic<qint64> s_bytes = 0; ///< a message handler knows no object
    QtMessageHandler m_former = nullptr;
};

Milliseconds processorTime()
{
    return Milliseconds(static_cast<qint64>(std::clock()) * 1000 / CLOCKS_PER_SEC);
}

} // namespace

/// Requirements that take minutes to months, against the server's own handlers, on clocks that the test
/// moves.
class tst_RobustnessTime : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = KnownPerson::signedUp(); }
    void init() { m = std::make_unique<WholeSystem>(m_known); }
    void cleanup()
    {
        QCOMPARE(m->complaints(), QStringList());
        m.reset();
    }

    void r03_oneSyncPassAtATime();
    void r03_restartsDoNotMultiplyTheQueue();
    void r05_longOutages();
    void r06_aRefusedEntryDoesNotBlockOthers();
    void r09_rateLimitsAreKept();
    void r10_quietWhileTheServerIsUnreachable();
    void r11_aWrongClockDoesNotStopSyncing_data();
    void r11_aWrongClockDoesNotStopSyncing();
    void r22_anEditDuringSending_data();
    void r22_anEditDuringSending();
    void r25_continuousEditingWhileSyncing();
    void r27_asleepInTheMiddleOfARequest();
    void r27_asleepInTheMiddleOfAWait();
    void r27_anAddressThatChangesLeavesDeadConnections();

private:
    void serverIsBack()
    {
        m->network = [this](const TransportRequest &request) { return m->ask(request); };
    }
    /// What the server has of it: `version value`, or nothing.
    QString onServer(const ClientEntryId &id) const
    {
        return m->server.read(
            QStringLiteral("SELECT version, value FROM entries WHERE client_entry_id = '%1'")
                .arg(id.toString()));
    }
    qint64 serverCount() const
    {
        return m->server.read(QStringLiteral("SELECT count(*) FROM entries WHERE NOT deleted")).toLongLong();
    }
    QByteArray keyOf(const ClientEntryId &id) const
    {
        return m->client.operation(id).id.toString().toLatin1();
    }
    void edit(const ClientEntryId &id, qint64 thousandths)
    {
        const Entry shown = m->client.store->entry(id).value();
        EntryEdit edit{id, shown.fields, {}, shown.fields};
        if (shown.server)
            edit.baseVersion = shown.server->version;
        edit.fields.value = DecimalValue::fromThousandths(thousandths).value();
        QVERIFY(m->client.store->editEntry(edit));
        m->client.worker->wake(AttemptTrigger::NewOperation);
    }

    /// Requests sent before the time that a reply named had come. What was under way then is not counted.
    int requestsTooEarly() const
    {
        Instant until;
        int tooEarly = 0;
        std::map<int, const WholeSystem::Exchange *> events;
        for (const WholeSystem::Exchange &exchange : m->exchanges()) {
            events[exchange.sentNumber] = &exchange;
            events[exchange.answeredNumber] = &exchange;
        }
        for (const auto &[number, exchange] : events) {
            if (number == exchange->sentNumber)
                tooEarly += exchange->sentAt < until ? 1 : 0;
            else if (const auto wait = retryAfter(exchange->reply, exchange->answeredAt))
                until = std::max(until, exchange->answeredAt + *wait);
        }
        return tooEarly;
    }

    KnownPerson m_known;
    std::unique_ptr<WholeSystem> m;
};

void tst_RobustnessTime::r03_oneSyncPassAtATime()
{
    const auto ids = m->client.add(30);
    m->delay = 3s;
    m->start();
    for (int round = 0; round < 10; ++round) {
        for (int press = 0; press < 5; ++press)
            m->client.worker->syncNow();
        m->client.wakeup->fire();
        m->client.worker->wake(AttemptTrigger::Reconnected);
        m->run(1s);
    }
    m->run(1min);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 30);
    for (const ClientEntryId &id : ids)
        QCOMPARE(m->sentCount(keyOf(id)), 1);
}

void tst_RobustnessTime::r03_restartsDoNotMultiplyTheQueue()
{
    const auto ids = m->client.add(10);
    m->network = noConnection;
    for (int restart = 0; restart < 5; ++restart) {
        m->start();
        m->run(1min);
        QCOMPARE(m->client.summary().pending, 10);
        QCOMPARE(m->client.summary().unfinished(), 10);
    }
    serverIsBack();
    m->start();
    m->run(1s);
    QCOMPARE(serverCount(), 10);
    for (const ClientEntryId &id : ids)
        QCOMPARE(m->client.store->operations(id).value().size(), 1);
}

/// An outage of 30 days with 100 failures of every kind after each start; then the server is back.
void tst_RobustnessTime::r05_longOutages()
{
    m->client.add(40);
    int failures = 0;
    m->network = [&failures](const TransportRequest &) {
        switch (++failures % 5) {
        case 0: return problemReply(500, "INTERNAL_ERROR");
        case 1: return replyEnding(End::NoReply);
        case 2: return foreignReply(200, "<html>Sign in</html>");
        case 3: return foreignReply(502, "<html>no upstream</html>");
        default: return replyEnding(End::NotConnected);
        }
    };
    const int starts = testSize(3, 30);
    for (int start = 1; start <= starts; ++start) {
        const Instant nextStart = m->client.clock.now() + 29 * 24h / (starts - 1);
        m->start();
        while (failures < start * 100)
            m->run(1min);
        QCOMPARE(m->client.summary().waiting(), 40);
        if (start < starts)
            m->sleep(nextStart - m->client.clock.now());
    }
    serverIsBack();
    m->run(longestWait);
    QCOMPARE(serverCount(), 40);
    QCOMPARE(m->client.summary().unfinished(), 0);
}

/// The third is refused as invalid, the sixth as too large.
void tst_RobustnessTime::r06_aRefusedEntryDoesNotBlockOthers()
{
    const auto ids = m->client.add(10);
    const QByteArray third = keyOf(ids[2]);
    const QByteArray sixth = keyOf(ids[5]);
    m->network = [&](const TransportRequest &request) {
        const QByteArray key = headerOf(request, header::idempotencyKey);
        return key == third   ? problemReply(422, "VALIDATION_FAILED")
               : key == sixth ? problemReply(413, "PAYLOAD_TOO_LARGE")
                              : m->ask(request);
    };
    m->start();
    m->run(1s);
    QCOMPARE(serverCount(), 8);
    QCOMPARE(m->client.summary().unfinished(), 2);
    for (const int refused : {2, 5})
        QCOMPARE(m->client.badge(ids[refused]), SyncState::NeedsAttention);
    QCOMPARE(m->client.store->entry(ids[2]).value().sync.errorCode, QStringLiteral("VALIDATION_FAILED"));
    QCOMPARE(m->client.store->entry(ids[5]).value().sync.errorCode, QStringLiteral("PAYLOAD_TOO_LARGE"));

    m->run(24h);
    m->client.worker->syncNow();
    m->run(1h);
    m->start();
    m->run(1h);
    QCOMPARE(m->sentCount(third), 1);
    QCOMPARE(m->sentCount(sixth), 1);

    edit(ids[2], 72'000);
    QVERIFY(m->client.store->discardChange(ids[5]));
    m->run(1s);
    QCOMPARE(onServer(ids[2]), QStringLiteral("1 72000"));
    QCOMPARE(m->client.badge(ids[2]), SyncState::Synced);
    QVERIFY(!m->client.store->entry(ids[5]));
    QCOMPARE(serverCount(), 9);
    QCOMPARE(m->client.summary().unfinished(), 0);
}

/// Up to 2,000 entries for a server that takes 10 a second, and says 503 until a date in the middle.
void tst_RobustnessTime::r09_rateLimitsAreKept()
{
    const int count = testSize(200, 2000);
    m->client.add(count);
    m->delay = 20ms;
    m->server.clock.advance(7min); // the date is the server's
    qint64 second = 0;
    int taken = 0;
    int executed = 0;
    bool overloaded = false;
    Instant overloadedUntil;
    m->network = [&](const TransportRequest &request) {
        const Instant now = m->server.clock.now();
        if (executed == count / 2 && !overloaded) {
            overloaded = true;
            overloadedUntil = now + 90s;
        }
        if (now < overloadedUntil)
            return foreignReply(503, "busy",
                                {{"Retry-After", httpDate(overloadedUntil)}, {"Date", httpDate(now)}});
        if (const qint64 current = toEpochMilliseconds(now) / 1000; current != std::exchange(second, current))
            taken = 0;
        if (++taken > 10)
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "2"}});
        ++executed;
        return m->ask(request);
    };
    m->start();
    for (int minute = 0; minute < 30 && m->client.summary().unfinished() > 0; ++minute) {
        m->run(1min);
        QCOMPARE(m->client.summary().needAttention(), 0);
    }
    QCOMPARE(serverCount(), count);
    QVERIFY(overloaded);
    QCOMPARE(requestsTooEarly(), 0);
}

/// Up to 1,000 pending entries: ten minutes of a closed port, then ten of a gateway's 503.
void tst_RobustnessTime::r10_quietWhileTheServerIsUnreachable()
{
    const int count = testSize(150, 1000);
    m->client.add(count);
    const LogMeter log;
    for (const auto &network : {noConnection, gateway503}) {
        m->network = network;
        m->start();
        const size_t attempts = m->exchanges().size();
        const int wakeUps = m->client.wakeup->fired();
        const Milliseconds processor = processorTime();
        m->run(10min);
        QVERIFY(m->exchanges().size() - attempts <= 20);
        QVERIFY(m->exchanges().size() - attempts >= 2);
        QVERIFY(m->client.wakeup->fired() - wakeUps <= 30);
        QVERIFY(processorTime() - processor < 12s); // 2 %
        const size_t before = m->exchanges().size();
        m->client.worker->syncNow();
        m->run(0ms);
        QCOMPARE(m->exchanges().size(), before + 1);
    }
    QVERIFY(log.bytes() < 100'000);
    QCOMPARE(m->client.summary().waiting(), count);
    serverIsBack();
    m->client.worker->syncNow();
    m->run(1s);
    QCOMPARE(serverCount(), count);
}

void tst_RobustnessTime::r11_aWrongClockDoesNotStopSyncing_data()
{
    QTest::addColumn<Milliseconds>("ahead");
    QTest::newRow("-1 h") << Milliseconds(-1h);
    QTest::newRow("+1 h") << Milliseconds(1h);
    QTest::newRow("+25 h") << Milliseconds(25h);
    QTest::newRow("a year back") << Milliseconds(-24h * 365);
    QTest::newRow("a year ahead") << Milliseconds(24h * 365);
}

void tst_RobustnessTime::r11_aWrongClockDoesNotStopSyncing()
{
    QFETCH(const Milliseconds, ahead);
    const Instant right = m->server.clock.now();
    m->client.clock.setNow(right + ahead);
    const EntryFields breakfast = typed(70'000, right - 30min);
    const ClientEntryId id = m->client.store->addEntry(breakfast).value();
    m->start();
    m->run(1s);
    QCOMPARE(m->client.badge(id), SyncState::Synced);
    edit(id, 71'000);
    m->run(1s);
    QCOMPARE(m->client.badge(id), SyncState::Synced);

    m->client.clock.setNow(right + 10s); // put right, in the middle of a wait and of a session
    m->network = noConnection;
    edit(id, 72'000);
    m->run(30s);
    m->client.clock.setNow(m->server.clock.now() + ahead);
    serverIsBack();
    m->run(1min);
    QCOMPARE(m->client.badge(id), SyncState::Synced);

    m->run(2h); // the access token ends after one
    edit(id, 73'000);
    m->run(1s);
    QCOMPARE(m->client.badge(id), SyncState::Synced);
    QCOMPARE(m->client.facts.connection, Reach::Online);
    QCOMPARE(m->client.tokens->stored, 1); // refreshed once, and no more

    const QString time = QString::number(toEpochMilliseconds(breakfast.recordedAt.instant));
    QCOMPARE(m->server.read(QStringLiteral("SELECT value, recorded_at, recorded_offset FROM entries")),
             QStringLiteral("73000 ") + time + QStringLiteral(" 540"));
    QCOMPARE(m->client.store->entry(id).value().fields.recordedAt, breakfast.recordedAt);
}

void tst_RobustnessTime::r22_anEditDuringSending_data()
{
    QTest::addColumn<bool>("arrives");
    QTest::addColumn<bool>("replyIsLost");
    QTest::newRow("answered") << true << false;
    QTest::newRow("the first reply is lost") << true << true;
    QTest::newRow("the first request is lost") << false << true;
}

void tst_RobustnessTime::r22_anEditDuringSending()
{
    QFETCH(const bool, arrives);
    QFETCH(const bool, replyIsLost);
    bool first = true;
    m->network = [&, this](const TransportRequest &request) {
        const bool isFirst = isForEntry(request) && std::exchange(first, false);
        const TransportReply reply = isFirst && !arrives ? TransportReply() : m->ask(request);
        return isFirst && replyIsLost ? replyEnding(End::NoReply) : reply;
    };
    m->delay = 6s;
    const ClientEntryId id = m->client.store->addEntry(typed(70'000, m->client.clock.now())).value();
    m->start();
    m->run(1s);
    QCOMPARE(m->client.badge(id), SyncState::Sending);
    edit(id, 71'000);
    m->run(1s);
    edit(id, 72'000);

    while (m->client.badge(id) != SyncState::Synced) {
        m->run(100ms);
        QVERIFY(m->client.clock.now() < m->exchanges().front().sentAt + 1min);
    }
    QCOMPARE(onServer(id), QStringLiteral("2 72000")); // 71 never left
    const auto &last = m->exchanges().back();
    QCOMPARE(last.reply.status, 200);
    QVERIFY(m->client.clock.now() - last.answeredAt < 100ms); // not a moment before
    QCOMPARE(m->client.store->entry(id).value().fields.value.thousandths(), 72'000);
    QCOMPARE(m->client.summary().unfinished(), 0);
}

/// Stopped for ten minutes with a request under way; the network is gone afterwards, for a minute.
/// A save each 300 ms, while nearly always a request is under way and one in ten replies is lost.
void tst_RobustnessTime::r25_continuousEditingWhileSyncing()
{
    QTest::failOnWarning(QRegularExpression(QStringLiteral(".")));
    m->delay = 700ms;
    int requests = 0;
    m->network = [&](const TransportRequest &request) {
        const TransportReply reply = m->ask(request);
        return ++requests % 10 == 0 ? replyEnding(End::NoReply) : reply;
    };
    m->start();
    QList<ClientEntryId> ids;
    std::map<ClientEntryId, qint64> saved;
    for (int save = 0; save < testSize(1, 10) * 1min / 300ms; ++save) {
        if (save % 20 == 0) {
            ids += m->client.store->addEntry(typed(save, m->client.clock.now())).value();
            m->client.worker->wake(AttemptTrigger::NewOperation);
            saved[ids.last()] = save;
        } else {
            const ClientEntryId &id = ids[save * 7 % ids.size()];
            edit(id, save);
            saved[id] = save;
        }
        m->run(300ms);
    }
    m->run(longestWait);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), ids.size());
    for (const auto &[id, thousandths] : saved)
        QCOMPARE(onServer(id).section(u' ', 1), QString::number(thousandths));
}

void tst_RobustnessTime::r27_asleepInTheMiddleOfARequest()
{
    m->client.add(3);
    bool isCut = false;
    m->network = [&, this](const TransportRequest &request) {
        const TransportReply reply = m->ask(request);
        return std::exchange(isCut, true) ? noConnection(request) : reply;
    };
    m->delay = 5s;
    m->start();
    m->run(1s);
    m->sleep(10min);
    m->run(1min);
    const auto nextTry = m->client.facts.nextAttemptAt;
    QVERIFY(nextTry.has_value());
    serverIsBack();
    m->run(*nextTry - m->client.clock.now() + 1min);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 3);
}

/// Timers stand still while a computer sleeps: a wait that is over by then must not begin anew.
void tst_RobustnessTime::r27_asleepInTheMiddleOfAWait()
{
    m->client.add(3);
    m->network = noConnection;
    m->start();
    m->run(1h); // waits of minutes by now
    m->sleep(10min);
    serverIsBack();
    m->run(1min);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 3);
}

/// What was sent from the old address is never answered; nobody tells the client.
void tst_RobustnessTime::r27_anAddressThatChangesLeavesDeadConnections()
{
    m->client.add(10);
    m->start();
    m->run(1s);
    m->client.add(10);
    m->delay = 24h;
    m->client.worker->wake(AttemptTrigger::NewOperation);
    m->run(1s);
    m->delay = 20ms;
    m->run(30s); // the deadline of what is lost
    m->run(5s);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(serverCount(), 20);
}

DAYBOOK_TEST(tst_RobustnessTime)

} // namespace daybook::tst_robustness_time

#include "tst_robustness_time.moc"

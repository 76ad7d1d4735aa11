#include "sync/worker/syncworker.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncworkerclock {

using namespace std::chrono_literals;
using Completion = TransportReply::Completion;

namespace {

constexpr auto year = 24h * 365;
constexpr int entryCount = 3;

/// Puts the worker into the state in which the clock changes.
using Scenario = void (*)(SyncFixture &);
using ClockChange = void (*)(FakeClock &);

void nothingSent(SyncFixture &) {}

void sending(SyncFixture &fixture) { fixture.start(); }

template<int status, const char *code>
void deferredForOneHour(SyncFixture &fixture)
{
    fixture.entryHandler = [](const TransportRequest &) {
        return problemReply(status, code, {{"Retry-After", "3600"}});
    };
    fixture.start();
    fixture.runFor(5min);
}

void withoutServer(SyncFixture &fixture)
{
    fixture.entryHandler = [](const TransportRequest &) { return failedReply(Completion::NotConnected); };
    fixture.start();
    fixture.runFor(2h);
}

void probing(SyncFixture &fixture)
{
    withoutServer(fixture);
    fixture.worker->wake(AttemptTrigger::Reconnected);
    QCOMPARE(fixture.transport->inFlightCount(), size_t(1));
}

void refreshingSession(SyncFixture &fixture)
{
    fixture.server.accessToken = QStringLiteral("another");
    fixture.start();
    fixture.transport->respondToLast(fixture.server.handleCreate(fixture.transport->lastRequest()));
    fixture.processSessionTimer();
    QCOMPARE(fixture.sessionTransport->inFlightCount(), size_t(1));
}

void withoutSession(SyncFixture &fixture)
{
    fixture.server.accessToken = QStringLiteral("another");
    fixture.sessionHandler = [](const TransportRequest &) { return failedReply(Completion::NotConnected); };
    fixture.start();
    fixture.runFor(2h);
}

void leasedByDeadProcess(SyncFixture &fixture)
{
    fixture.start();
    const auto account = fixture.store->account().id;
    fixture.worker.reset();
    const auto deadProcessStore = SyncStore::open(
        {fixture.path(), daybookSchema(), account, &fixture.clock, &fixture.random}, QStringLiteral("dead"));
    QCOMPARE(deadProcessStore.value()->lease(entryCount, AttemptTrigger::Start).value().leases.size(),
             entryCount);
}

constexpr char inProgress[] = "OPERATION_IN_PROGRESS";
constexpr char rateLimited[] = "RATE_LIMITED";

} // namespace

/// Verifies that the worker resumes within a minute, without a busy loop, after a clock change or a suspend
/// in any phase.
class TestSyncWorkerClock : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void resumesWithinOneMinute_data()
    {
        QTest::addColumn<Scenario>("setUp");
        QTest::addColumn<ClockChange>("change");
        const std::pair<const char *, Scenario> scenarios[] = {
            {"nothing sent", nothingSent},
            {"sending", sending},
            {"operations backing off", deferredForOneHour<409, inProgress>},
            {"account throttled", deferredForOneHour<429, rateLimited>},
            {"server not reachable", withoutServer},
            {"probing", probing},
            {"refreshing the session", refreshingSession},
            {"session not refreshed", withoutSession},
            {"leased by a dead process", leasedByDeadProcess},
        };
        const std::pair<const char *, ClockChange> changes[] = {
            {"a year ahead", [](FakeClock &clock) { clock.setNow(clock.now() + year); }},
            {"a year back", [](FakeClock &clock) { clock.setNow(clock.now() - year); }},
            {"eight hours of sleep", [](FakeClock &clock) { clock.advance(8h); }},
        };
        for (const auto &[scenarioName, setUp] : scenarios) {
            for (const auto &[changeName, change] : changes)
                QTest::addRow("%s, %s", scenarioName, changeName) << setUp << change;
        }
    }
    void resumesWithinOneMinute()
    {
        QFETCH(const Scenario, setUp);
        QFETCH(const ClockChange, change);
        SyncFixture fixture;
        const SyncFixture::RequestHandler serveEntries = fixture.entryHandler;
        const SyncFixture::RequestHandler serveSession = fixture.sessionHandler;
        const auto ids = fixture.addEntries(entryCount);
        setUp(fixture);
        change(fixture.clock);
        fixture.entryHandler = serveEntries;
        fixture.sessionHandler = serveSession;
        if (!fixture.worker)
            fixture.start();
        const int before = fixture.timer->timeoutCount();
        fixture.runFor(1min);
        for (const RecordId &id : ids)
            QCOMPARE(fixture.syncState(id), SyncState::Synced);
        QCOMPARE(fixture.server.executedCount(), entryCount);
        QVERIFY2(fixture.timer->timeoutCount() - before <= 2,
                 qPrintable(QString::number(fixture.timer->timeoutCount())));

        change(fixture.clock); // Timestamps stored under the previous clock must not delay new operations.
        fixture.addEntries(1);
        fixture.worker->wake(AttemptTrigger::NewOperation);
        fixture.runFor(0ms);
        QCOMPARE(fixture.server.executedCount(), entryCount + 1);
        fixture.worker.reset();
        QVERIFY(fixture.passesIntegrityCheck());
    }
};

DAYBOOK_TEST(TestSyncWorkerClock)

} // namespace daybook::tst_syncworkerclock

#include "tst_syncworkerclock.moc"

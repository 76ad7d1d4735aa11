#include "sync/client/syncworker.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncworkerclock {

using namespace std::chrono_literals;
using End = TransportReply::End;

namespace {

constexpr auto year = 24h * 365;
constexpr int entries = 3;

/// Brings the worker to the moment at which the clock goes wrong or the computer falls asleep.
using Scene = void (*)(SyncWorld &);
using Change = void (*)(FakeClock &);

void nothingSent(SyncWorld &) {}

void sending(SyncWorld &world) { world.start(); }

template<int status, const char *code>
void refusedForAnHour(SyncWorld &world)
{
    world.answerEntries = [](const TransportRequest &) {
        return problemReply(status, code, {{"Retry-After", "3600"}});
    };
    world.start();
    world.run(5min);
}

void withoutServer(SyncWorld &world)
{
    world.answerEntries = [](const TransportRequest &) { return replyEnding(End::NotConnected); };
    world.start();
    world.run(2h);
}

void probing(SyncWorld &world)
{
    withoutServer(world);
    world.worker->wake(AttemptTrigger::Reconnected);
    QCOMPARE(world.transport->openCount(), size_t(1));
}

void refreshingSession(SyncWorld &world)
{
    world.server.accessToken = QStringLiteral("another");
    world.start();
    world.transport->answerLast(world.server.entries(world.transport->last()));
    world.askSession();
    QCOMPARE(world.sessionTransport->openCount(), size_t(1));
}

void withoutSession(SyncWorld &world)
{
    world.server.accessToken = QStringLiteral("another");
    world.answerSession = [](const TransportRequest &) { return replyEnding(End::NotConnected); };
    world.start();
    world.run(2h);
}

void leasedByADeadProgram(SyncWorld &world)
{
    world.start();
    const auto account = world.store->account().id;
    world.worker.reset();
    const auto dead =
        SyncJournal::open(world.path(), account, QStringLiteral("dead"), world.clock, world.random);
    QCOMPARE(dead.value()->lease(entries, AttemptTrigger::Start).value().leases.size(), entries);
}

constexpr char inProgress[] = "OPERATION_IN_PROGRESS";
constexpr char rateLimited[] = "RATE_LIMITED";

} // namespace

/// A clock that is wrong by a year, set in the middle of anything, and a night's sleep: none of it makes the
/// queue wait longer than the minute after which the worker looks at the clock, or keeps it busy.
class tst_SyncWorkerClock : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void goesOnWithinAMinute_data()
    {
        QTest::addColumn<Scene>("reach");
        QTest::addColumn<Change>("change");
        const std::pair<const char *, Scene> scenes[] = {
            {"nothing sent", nothingSent},
            {"sending", sending},
            {"operations wait", refusedForAnHour<409, inProgress>},
            {"account blocked", refusedForAnHour<429, rateLimited>},
            {"server not reachable", withoutServer},
            {"probing", probing},
            {"refreshing the session", refreshingSession},
            {"session not refreshed", withoutSession},
            {"leased by a dead program", leasedByADeadProgram},
        };
        const std::pair<const char *, Change> changes[] = {
            {"a year ahead", [](FakeClock &clock) { clock.setNow(clock.now() + year); }},
            {"a year back", [](FakeClock &clock) { clock.setNow(clock.now() - year); }},
            {"eight hours of sleep", [](FakeClock &clock) { clock.advance(8h); }},
        };
        for (const auto &[scene, reach] : scenes) {
            for (const auto &[what, change] : changes)
                QTest::addRow("%s, %s", scene, what) << reach << change;
        }
    }
    void goesOnWithinAMinute()
    {
        QFETCH(const Scene, reach);
        QFETCH(const Change, change);
        SyncWorld world;
        const SyncWorld::Reply serveEntries = world.answerEntries;
        const SyncWorld::Reply serveSession = world.answerSession;
        const auto ids = world.add(entries);
        reach(world);
        change(world.clock);
        world.answerEntries = serveEntries;
        world.answerSession = serveSession;
        if (!world.worker)
            world.start();
        const int before = world.wakeup->fired();
        world.run(1min);
        for (const ClientEntryId &id : ids)
            QCOMPARE(world.badge(id), SyncState::Synced);
        QCOMPARE(world.server.executedCount(), entries);
        QVERIFY2(world.wakeup->fired() - before <= 2, qPrintable(QString::number(world.wakeup->fired())));

        change(world.clock); // and whatever was written meanwhile does no harm later
        world.add(1);
        world.worker->wake(AttemptTrigger::NewOperation);
        world.run(0ms);
        QCOMPARE(world.server.executedCount(), entries + 1);
        world.worker.reset();
        QVERIFY(world.isSound());
    }
};

DAYBOOK_TEST(tst_SyncWorkerClock)

} // namespace daybook::tst_syncworkerclock

#include "tst_syncworkerclock.moc"

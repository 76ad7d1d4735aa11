#include "tests/support/batchreply.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

#include <algorithm>

namespace daybook::tst_failureisolation {

using namespace std::chrono_literals;

/// Tests the sync worker behind a proxy that rejects every request that contains certain entries.
class TestFailureIsolation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<bool>("usesBatches");
        for (const int status : {403, 503}) {
            QTest::addRow("%d, single requests", status) << status << false;
            QTest::addRow("%d, batches", status) << status << true;
        }
    }

    void init()
    {
        QFETCH_GLOBAL(int, status);
        m_world = std::make_unique<SyncWorld>();
        m_rejection = foreignReply(status, "<html>Blocked</html>");
        m_blocked.clear();
        m_world->answerEntries = [this](const TransportRequest &request) {
            const auto isInRequest = [&request](const ClientEntryId &id) {
                return request.body.contains(id.toString().toLatin1());
            };
            if (std::any_of(m_blocked.cbegin(), m_blocked.cend(), isInRequest))
                return m_rejection;
            const auto execute = [this](const TransportRequest &single) {
                return m_world->server.entries(single);
            };
            return isBatch(request) ? batchReply(request, execute) : execute(request);
        };
        m_world->answerChanges = [this](const TransportRequest &request) {
            ++m_pullCount;
            return m_world->server.changes(request);
        };
    }

    void cleanup()
    {
        m_world->worker.reset();
        QVERIFY(m_world->isSound());
        m_world.reset();
    }

    void blockedEntryDoesNotDelayOthers_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("blockedIndex");
        QTest::newRow("only entry") << 1 << 0;
        QTest::newRow("oldest entry") << 20 << 0;
        QTest::newRow("middle entry") << 20 << 10;
    }

    void blockedEntryDoesNotDelayOthers()
    {
        QFETCH(int, count);
        QFETCH(int, blockedIndex);
        m_blocked = {m_world->add(count).at(blockedIndex)};
        for (int run = 0; run < 2; ++run) {
            runSyncCommand();
            QCOMPARE(m_world->server.executedCount(), count - 1);
            QCOMPARE(m_world->summary().waiting(), 1);
            QVERIFY(m_pullCount > 0);
        }
        m_blocked.clear();
        runSyncCommand();
        QCOMPARE(m_world->summary().unfinished(), 0);
    }

    void repeatedRunsGetPastManyBlockedEntries()
    {
        m_blocked = m_world->add(30).first(10);
        for (int run = 0; run < 3; ++run) {
            runSyncCommand();
            QVERIFY(m_pullCount > 0);
        }
        QCOMPARE(m_world->server.executedCount(), 20);
    }

    void blockedEntryBacksOffAlone()
    {
        m_blocked = m_world->add(1);
        startWorker();
        m_world->run(10min);
        QVERIFY(m_world->transport->count() <= 20);
        m_world->add(1);
        m_world->worker->wake(AttemptTrigger::NewOperation);
        m_world->serve();
        QCOMPARE(m_world->server.executedCount(), 1);
    }

    void outageBacksOff()
    {
        m_blocked = m_world->add(30);
        m_world->answerChanges = [this](const TransportRequest &) { return m_rejection; };
        startWorker();
        m_world->run(10min);
        QVERIFY(m_world->transport->count() + m_world->pullTransport->count() <= 20);
    }

    void writeOutageBacksOffAndStillPulls()
    {
        m_blocked = m_world->add(30);
        startWorker();
        m_world->run(10min);
        QVERIFY(m_world->transport->count() <= 20);
        QVERIFY(m_pullCount > 0);
        QVERIFY(m_pullCount <= 20);
    }

    void retryAfterPausesPushAndPull()
    {
        m_blocked = m_world->add(3).first(1);
        m_rejection = foreignReply(503, "<html>Busy</html>", {{"Retry-After", "60"}});
        startWorker();
        m_world->run(59s);
        QCOMPARE(m_world->transport->count() + m_world->pullTransport->count(), size_t(1));
        m_world->run(10s);
        QCOMPARE(m_world->server.executedCount(), 2);
    }

private:
    void startWorker()
    {
        QFETCH_GLOBAL(bool, usesBatches);
        m_pullCount = 0;
        m_world->start();
        m_world->transport->batches = usesBatches;
    }

    /// Imitates `daybook-cli sync`: a new worker ends all backoffs and runs until it is idle.
    void runSyncCommand()
    {
        m_world->clock.advance(1ms);
        m_world->hold = 0s;
        startWorker();
        m_world->worker->syncNow();
        m_world->serve();
    }

    std::unique_ptr<SyncWorld> m_world;
    QList<ClientEntryId> m_blocked;
    TransportReply m_rejection;
    int m_pullCount = 0; ///< pull requests of the current worker that succeeded
};

DAYBOOK_TEST(TestFailureIsolation)

} // namespace daybook::tst_failureisolation

#include "tst_failureisolation.moc"

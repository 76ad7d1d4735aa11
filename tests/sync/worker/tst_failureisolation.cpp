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
        m_fixture = std::make_unique<SyncFixture>();
        m_rejection = foreignReply(status, "<html>Blocked</html>");
        m_blocked.clear();
        m_fixture->entryHandler = [this](const TransportRequest &request) {
            const auto isInRequest = [&request](const RecordId &id) {
                return request.body.contains(id.toString().toLatin1());
            };
            if (std::any_of(m_blocked.cbegin(), m_blocked.cend(), isInRequest))
                return m_rejection;
            const auto execute = [this](const TransportRequest &single) {
                return m_fixture->server.handleCreate(single);
            };
            return isBatch(request) ? batchReply(request, execute) : execute(request);
        };
        m_fixture->changesHandler = [this](const TransportRequest &request) {
            ++m_pullCount;
            return m_fixture->server.handleChanges(request);
        };
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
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
        m_blocked = {m_fixture->addEntries(count).at(blockedIndex)};
        for (int run = 0; run < 2; ++run) {
            runSyncCommand();
            QCOMPARE(m_fixture->server.executedCount(), count - 1);
            QCOMPARE(m_fixture->summary().queued(), 1);
            QVERIFY(m_pullCount > 0);
        }
        m_blocked.clear();
        runSyncCommand();
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

    void repeatedRunsGetPastManyBlockedEntries()
    {
        m_blocked = m_fixture->addEntries(30).first(10);
        for (int run = 0; run < 3; ++run) {
            runSyncCommand();
            QVERIFY(m_pullCount > 0);
        }
        QCOMPARE(m_fixture->server.executedCount(), 20);
    }

    void blockedEntryBacksOffAlone()
    {
        m_blocked = m_fixture->addEntries(1);
        startWorker();
        m_fixture->runFor(10min);
        QVERIFY(m_fixture->transport->requestCount() <= 20);
        m_fixture->addEntries(1);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 1);
    }

    void outageBacksOff()
    {
        m_blocked = m_fixture->addEntries(30);
        m_fixture->changesHandler = [this](const TransportRequest &) { return m_rejection; };
        startWorker();
        m_fixture->runFor(10min);
        QVERIFY(m_fixture->transport->requestCount() + m_fixture->pullTransport->requestCount() <= 20);
    }

    void writeOutageBacksOffAndStillPulls()
    {
        m_blocked = m_fixture->addEntries(30);
        startWorker();
        m_fixture->runFor(10min);
        QVERIFY(m_fixture->transport->requestCount() <= 20);
        QVERIFY(m_pullCount > 0);
        QVERIFY(m_pullCount <= 20);
    }

    void retryAfterPausesPushAndPull()
    {
        m_blocked = m_fixture->addEntries(3).first(1);
        m_rejection = foreignReply(503, "<html>Busy</html>", {{"Retry-After", "60"}});
        startWorker();
        m_fixture->runFor(59s);
        QCOMPARE(m_fixture->transport->requestCount() + m_fixture->pullTransport->requestCount(), size_t(1));
        m_fixture->runFor(10s);
        QCOMPARE(m_fixture->server.executedCount(), 2);
    }

private:
    void startWorker()
    {
        QFETCH_GLOBAL(bool, usesBatches);
        m_pullCount = 0;
        m_fixture->start();
        m_fixture->transport->isBatchingEnabled = usesBatches;
    }

    /// Imitates `daybook-cli sync`: a new worker ends all backoffs and runs until it is idle.
    void runSyncCommand()
    {
        m_fixture->clock.advance(1ms);
        m_fixture->longPollTimeout = 0s;
        startWorker();
        m_fixture->worker->syncNow();
        m_fixture->serve();
    }

    std::unique_ptr<SyncFixture> m_fixture;
    QList<RecordId> m_blocked;
    TransportReply m_rejection;
    int m_pullCount = 0; ///< pull requests of the current worker that succeeded
};

DAYBOOK_TEST(TestFailureIsolation)

} // namespace daybook::tst_failureisolation

#include "tst_failureisolation.moc"

#include "models/store/daybookschema.h"
#include "sync/storage/retention.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/worker/idlepurge.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_idlepurge {

using namespace std::chrono_literals;

/// Tests when the worker purges old rows. tst_retention tests which rows are purged.
class TestIdlePurge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SyncFixture>();
        m_connection = openDatabase(m_fixture->path(), daybookSchema()).value();
    }
    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_connection.reset();
        m_fixture.reset();
    }

    void startsNoTimerIfNothingToPurge()
    {
        m_fixture->start();
        m_fixture->runFor(24h);
        sendEntries(3);
        m_fixture->runFor(24h);
        QCOMPARE(m_fixture->timer->timeoutCount(), 0);
        QCOMPARE(operationCount(), 3);
    }

    void purgesInSmallBatches()
    {
        createExpiredOperations(200);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        QVERIFY(operationCount() >= 150); // Only one batch is purged.
        QVERIFY(*m_fixture->timer->remainingTime() > 0ms);
        m_fixture->runFor(1s);
        QCOMPARE(operationCount(), 0);
        QVERIFY(m_fixture->timer->timeoutCount() <= 10);
        QVERIFY(!m_fixture->timer->remainingTime());
    }

    void purgesAtMostOncePerHour()
    {
        createExpiredOperations(10);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        m_fixture->runFor(1s);
        sendEntries(10);
        m_fixture->clock.setNow(m_fixture->clock.now() + operationRetention); // Expire all operations.
        m_fixture->runFor(59min);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        QCOMPARE(operationCount(), 10);
        m_fixture->runFor(1min);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        m_fixture->runFor(1s);
        QCOMPARE(operationCount(), 0);
    }

    void doesNotPurgeWhileSending()
    {
        createExpiredOperations(10);
        m_fixture->addEntries(1);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1));
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        QCOMPARE(operationCount(), 11);
        m_fixture->runFor(1s);
        QCOMPARE(m_fixture->server.executedCount(), 11);
        QCOMPARE(operationCount(), 1);
    }

    void newOperationInterruptsPurge()
    {
        createExpiredOperations(200);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        const qint64 remaining = operationCount();
        QVERIFY(remaining > 1);
        m_fixture->addEntries(1);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1));
        QCOMPARE(operationCount(), remaining + 1);
        m_fixture->runFor(1s);
        QCOMPARE(m_fixture->server.executedCount(), 201);
        QCOMPARE(operationCount(), 1);
    }

    void retriesFailedPurgeAfterOneHour()
    {
        createExpiredOperations(10);
        executeSql("CREATE TRIGGER keep BEFORE DELETE ON finished_operations BEGIN SELECT raise(ABORT, "
                   "'kept'); END");
        QTest::failOnWarning(QRegularExpression(QStringLiteral(".")));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("^purge failed: .*kept")));
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        QVERIFY(!m_fixture->timer->remainingTime());
        m_fixture->worker->wake(AttemptTrigger::ExternalChange); // A second warning would fail the test.
        sendEntries(1);
        executeSql("DROP TRIGGER keep");
        m_fixture->runFor(1h);
        QCOMPARE(operationCount(), 11);
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        m_fixture->runFor(1s);
        QCOMPARE(operationCount(), 1);
    }

private:
    void executeSql(const char *sql) { QVERIFY(execute(*m_connection, QLatin1String(sql))); }
    qint64 operationCount() const
    {
        const QString sql = QStringLiteral(
            "SELECT (SELECT count(*) FROM offline_operations) + (SELECT count(*) FROM finished_operations)");
        return selectFirst(*m_connection, sql, readNumber).value().value();
    }

    void sendEntries(int count)
    {
        m_fixture->addEntries(count);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->serve();
    }

    /// Starts the worker, syncs \p count entries and advances the clock beyond the retention period.
    void createExpiredOperations(int count)
    {
        m_fixture->start();
        sendEntries(count);
        QCOMPARE(operationCount(), count);
        m_fixture->clock.advance(operationRetention);
    }

    std::unique_ptr<SyncFixture> m_fixture;
    std::unique_ptr<Connection> m_connection;
};

DAYBOOK_TEST(TestIdlePurge)

} // namespace daybook::tst_idlepurge

#include "tst_idlepurge.moc"

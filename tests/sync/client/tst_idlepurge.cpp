#include "sync/client/idlepurge.h"

#include "sync/queue/retention.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_idlepurge {

using namespace std::chrono_literals;

/// When the worker lets the store forget. What is forgotten is in tst_retention.
class tst_IdlePurge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<SyncWorld>();
        m_connection = Connection::open(m_world->path()).value();
    }
    void cleanup()
    {
        m_world->worker.reset();
        QVERIFY(m_world->isSound());
        m_connection.reset();
        m_world.reset();
    }

    void nothingToForgetCostsNoWakeUp()
    {
        m_world->start();
        m_world->run(24h);
        sendEntries(3);
        m_world->run(24h);
        QCOMPARE(m_world->wakeup->fired(), 0);
        QCOMPARE(operations(), 3);
    }

    void forgetsInShortStepsAndRests()
    {
        grow(200);
        m_world->worker->wake(AttemptTrigger::Nudge);
        QVERIFY(operations() >= 150); // one step
        QVERIFY(*m_world->wakeup->pending() > 0ms);
        m_world->run(1s);
        QCOMPARE(operations(), 1); // the latest confirmation
        QVERIFY(m_world->wakeup->fired() <= 10);
        QVERIFY(!m_world->wakeup->pending());
    }

    void restsAnHour()
    {
        grow(10);
        m_world->worker->wake(AttemptTrigger::Nudge);
        m_world->run(1s);
        sendEntries(10);
        m_world->clock.setNow(m_world->clock.now() + operationsKeptFor); // old all at once
        m_world->run(59min);
        m_world->worker->wake(AttemptTrigger::Nudge);
        QCOMPARE(operations(), 11);
        m_world->run(1min);
        m_world->worker->wake(AttemptTrigger::Nudge);
        m_world->run(1s);
        QCOMPARE(operations(), 1);
    }

    void waitsWhileSomethingIsSent()
    {
        grow(10);
        m_world->add(1);
        m_world->worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_world->transport->openCount(), size_t(1));
        m_world->worker->wake(AttemptTrigger::Nudge);
        QCOMPARE(operations(), 11);
        m_world->run(1s);
        QCOMPARE(m_world->server.executedCount(), 11);
        QCOMPARE(operations(), 1);
    }

    void newWorkGoesFirst()
    {
        grow(200);
        m_world->worker->wake(AttemptTrigger::Nudge);
        const qint64 left = operations();
        QVERIFY(left > 1);
        m_world->add(1);
        m_world->worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_world->transport->openCount(), size_t(1));
        QCOMPARE(operations(), left + 1);
        m_world->run(1s);
        QCOMPARE(m_world->server.executedCount(), 201);
        QCOMPARE(operations(), 1);
    }

    void aFailureIsTriedAgainAnHourLater()
    {
        grow(10);
        run("CREATE TRIGGER keep BEFORE DELETE ON offline_operations BEGIN SELECT raise(ABORT, 'kept'); END");
        QTest::failOnWarning(QRegularExpression(QStringLiteral(".")));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("^nothing forgotten: .*kept")));
        m_world->worker->wake(AttemptTrigger::Nudge);
        QVERIFY(!m_world->wakeup->pending());
        m_world->worker->wake(AttemptTrigger::Nudge); // a second warning would fail
        sendEntries(1);
        run("DROP TRIGGER keep");
        m_world->run(1h);
        QCOMPARE(operations(), 11);
        m_world->worker->wake(AttemptTrigger::Nudge);
        m_world->run(1s);
        QCOMPARE(operations(), 1);
    }

private:
    void run(const char *sql) { QVERIFY(execute(*m_connection, QLatin1String(sql))); }
    qint64 operations() const
    {
        const QString count = QStringLiteral("SELECT count(*) FROM offline_operations");
        return selectFirst(*m_connection, count, readNumber).value().value();
    }

    void sendEntries(int count)
    {
        m_world->add(count);
        m_world->worker->wake(AttemptTrigger::NewOperation);
        m_world->serve();
    }

    /// A worker at rest, and operations that are over for a week.
    void grow(int count)
    {
        m_world->start();
        sendEntries(count);
        QCOMPARE(operations(), count);
        m_world->clock.advance(operationsKeptFor);
    }

    std::unique_ptr<SyncWorld> m_world;
    std::unique_ptr<Connection> m_connection;
};

DAYBOOK_TEST(tst_IdlePurge)

} // namespace daybook::tst_idlepurge

#include "tst_idlepurge.moc"

#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_leaserecovery {

/// Tests that the leases of a killed process are reclaimed before they expire. tst_multiprocess covers
/// stopped processes and lease expiry.
class TestLeaseRecovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_id = m_system->addEntry(QStringLiteral("1"));
        m_owner = m_system->client.startCli(
            {QStringLiteral("sync"), QStringLiteral("--fault"), QStringLiteral("latency=29000")});
        WAIT_VERIFY(m_system->serverEntries().contains(m_id));
    }

    void cleanup()
    {
        killProcess(m_owner);
        killProcess(m_app);
        const ProcessResult verified = m_system->client.runCli({QStringLiteral("verify")});
        m_system.reset();
        QVERIFY2(verified.exitCode == 0, verified.description());
    }

    void nextRunReclaimsLeaseOfKilledProcess()
    {
        QCOMPARE(m_system->sync().exitCode, 3); // The owner is slow but alive.
        QCOMPARE(operationAttempts(m_system->operations(m_id), 0).size(), 1);

        killProcess(m_owner);
        const ProcessResult synced = m_system->sync();
        QVERIFY2(synced.exitCode == 0, synced.description());
        QCOMPARE(operationAttempts(m_system->operations(m_id), 0).size(), 2);
        const QHash<QString, SystemFixture::ServerEntry> expected = {{m_id, {1000, 1, false}}};
        QCOMPARE(m_system->serverEntries(), expected);
    }

    void runningAppReclaimsLeaseOfKilledProcess()
    {
        const QString other = m_system->addEntry(QStringLiteral("2"));
        m_app = m_system->client.startApp();
        WAIT_COMPARE(m_system->syncState(other), QStringLiteral("synced"));
        QCOMPARE(m_system->syncState(m_id), QStringLiteral("sending"));

        killProcess(m_owner);
        WAIT_COMPARE(m_system->syncState(m_id), QStringLiteral("synced"));
    }

private:
    static void killProcess(std::unique_ptr<QProcess> &process)
    {
        if (!process)
            return;
        process->kill();
        process->waitForFinished(testTimeoutMs);
        process.reset();
    }

    std::unique_ptr<SystemFixture> m_system;
    std::unique_ptr<QProcess> m_owner;
    std::unique_ptr<QProcess> m_app;
    QString m_id;
};

DAYBOOK_TEST(TestLeaseRecovery)

} // namespace daybook::tst_leaserecovery

#include "tst_leaserecovery.moc"

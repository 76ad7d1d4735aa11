#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QFile>

namespace daybook::tst_multidevice {

/// Tests two devices of one user against a server, each as a separate process.
class TestMultiDevice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_laptop = std::make_unique<Installation>(m_system->path(QStringLiteral("laptop")));
        QVERIFY(m_system->signInOn(*m_laptop));
    }

    void cleanup()
    {
        for (const Installation *device : {&m_system->client, m_laptop.get()}) {
            const ProcessResult verified = device->runCli({QStringLiteral("verify")});
            QVERIFY2(verified.exitCode == 0, verified.description());
        }
        m_system.reset();
    }

    void cliPullsRemoteChanges()
    {
        const QString kept = m_system->addEntry(QStringLiteral("70"));
        const QString deleted = m_system->addEntry(QStringLiteral("1"));
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("70")}));

        QCOMPARE(
            m_laptop->runCli({QStringLiteral("edit"), kept, QStringLiteral("--value"), QStringLiteral("71")})
                .exitCode,
            0);
        QCOMPARE(m_laptop->runCli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(valuesOn(m_system->client), QStringList{QStringLiteral("71")});
    }

    /// The desktop application receives changes by long polling, without a manual sync.
    void runningAppReceivesChanges()
    {
        const auto window = m_laptop->startApp();
        QVERIFY(window->waitForStarted());
        for (const char *value : {"1", "2", "3"}) {
            m_system->addEntry(QLatin1String(value));
            QCOMPARE(m_system->sync().exitCode, 0);
            QTRY_VERIFY_WITH_TIMEOUT(valuesOn(*m_laptop).contains(QLatin1String(value)),
                                     beforeExpiryTimeoutMs);
        }
        window->terminate();
        QVERIFY(window->waitForFinished());
    }

    /// Restores the server database from a backup, as an administrator would after a disk failure.
    void resendsChangesLostByServerRestore()
    {
        const QString old = m_system->addEntry(QStringLiteral("1"));
        const QString deleted = m_system->addEntry(QStringLiteral("3"));
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        m_system->server.terminate();
        const QString database = m_system->path(QStringLiteral("server.sqlite"));
        QVERIFY(QFile::copy(database, database + QStringLiteral(".backup")));
        QVERIFY(m_system->server.start());
        const QString lost = m_system->addEntry(QStringLiteral("2"));
        QCOMPARE(m_system->client.runCli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);

        m_system->server.terminate();
        QVERIFY(QFile::remove(database) && QFile::rename(database + QStringLiteral(".backup"), database));
        QCOMPARE(m_system->server.run({QStringLiteral("restored")}), 0);
        QVERIFY(m_system->server.start());
        QCOMPARE(m_system->sync().exitCode, 4);
        QCOMPARE(m_system->syncState(old), QStringLiteral("synced"));
        for (const QString &id : {lost, deleted}) {
            QCOMPARE(m_system->syncState(id), QStringLiteral("needs_attention"));
            QCOMPARE(m_system->client.runCli({QStringLiteral("retry"), id}).exitCode, 0);
        }
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(m_system->serverEntries().size(), 3);
        QVERIFY(m_system->serverEntries().value(deleted).deleted);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("2")}));
    }

private:
    static int syncOn(const Installation &device) { return device.runCli({QStringLiteral("sync")}).exitCode; }

    /// Returns the values of the entries on \p device, sorted as strings.
    static QStringList valuesOn(const Installation &device)
    {
        QStringList values;
        const ProcessResult listResult = device.runCli({QStringLiteral("list"), QStringLiteral("--json")});
        for (const QJsonValue &entry : listResult.json().value(QLatin1String("entries")).toArray())
            values.append(entry.toObject().value(QLatin1String("value")).toVariant().toString());
        values.sort();
        return values;
    }

    std::unique_ptr<SystemFixture> m_system;
    std::unique_ptr<Installation> m_laptop;
};

DAYBOOK_TEST(TestMultiDevice)

} // namespace daybook::tst_multidevice

#include "tst_multidevice.moc"

#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/filesearch.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

namespace daybook::tst_shareddevice {

using namespace Qt::StringLiterals;

/// Tests that the data which Ana has recorded without an account follows her into her account. All her texts
/// contain "secret".
class TestSharedDevice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SystemFixture>();
        QVERIFY(m_fixture->isReady() && m_fixture->server.addAccount(u"bob"_s, u"a long password"_s));
        run(u"as bob; tracker add Weight --field Weight:kg; sync; sign-out"_s);
        run(u"tracker add Weight --field secretField:lb"_s);
        m_entry =
            stringField(m_fixture->add(u"1"_s, {u"--note"_s, u"secret note"_s}).json(), "clientEntryId");
    }

    void cleanup() { m_fixture.reset(); }

    void killedAdoptionFinishesForItsOwner_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<int>("laterEntryCount");
        QTest::newRow("sign-out") << u"sign-out"_s << 0;
        QTest::newRow("later entry") << u"sign-out; add General 2"_s << 1;
        QTest::newRow("switch") << u"as bob"_s << 0;
        QTest::newRow("removal") << u"sign-out --remove-data"_s << 0;
    }

    void killedAdoptionFinishesForItsOwner()
    {
        QFETCH(const QString, steps);
        run(u"as ana"_s);
        // The first transaction moves the tracker, and the second one moves the entry.
        m_fixture->client.setEnvironment(u"DAYBOOK_CRASH_AT"_s, u"record-inserted:2"_s);
        QCOMPARE(cli({u"adopt"_s}).exitCode, failpointExitCode);
        m_fixture->client.unsetEnvironment(u"DAYBOOK_CRASH_AT"_s);
        QVERIFY(cli({u"sync"_s}).errorOutput.contains("daybook-cli adopt"));

        run(steps);
        QVERIFY(!exported().contains("secret"));
        run(u"as bob"_s);
        QTEST(cli({u"adopt"_s, u"--json"_s}).json().value("adopted"_L1).toInt(-1), "laterEntryCount");
        QVERIFY(!exported().contains("secret"));
        run(u"as ana; sync"_s);
        QCOMPARE(exported().count("secret note"), 1);
        QVERIFY(exported().contains("secretField"));
    }

    void restoreSkipsRecordsOfOtherUser_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::newRow("moved") << u"as ana; adopt; sync; sign-out; as bob"_s;
        QTest::newRow("without an account") << u"as ana; adopt; sync; sign-out"_s;
        QTest::newRow("deleted before") << u"delete ID; as ana; adopt; sync; sign-out; as bob"_s;
        QTest::newRow("deleted after") << u"as ana; adopt; delete ID; sync; sign-out; as bob"_s;
        QTest::newRow("removed") << u"as ana; adopt; sign-out --remove-data; as bob"_s;
        QTest::newRow("second transfer") << u"as ana; adopt; sync; sign-out; add General 2; as bob; adopt"_s;
        QTest::newRow("database lost") << u"as ana; adopt; sync; sign-out; lose database; as bob"_s;
    }

    void restoreSkipsRecordsOfOtherUser()
    {
        QFETCH(const QString, steps);
        const QString snapshot = copyLocalSnapshot();
        run(steps);
        const ProcessResult result = cli({u"restore"_s, snapshot, u"--from-other-account"_s, u"--json"_s});
        QCOMPARE(result.exitCode, 0);
        QVERIFY(!exported().contains("secret"));
        QCOMPARE(result.json().value("ofOtherAccount"_L1).toInt(), 2);
    }

    void ownerRestoresOwnRecords_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::newRow("not moved") << u"delete ID"_s;
        QTest::newRow("moved") << u"as ana; adopt; delete ID; sync"_s;
        QTest::newRow("database lost")
            << u"as ana; adopt; delete ID; sync; snapshot; lose database; as ana; sync"_s;
    }

    void ownerRestoresOwnRecords()
    {
        QFETCH(const QString, steps);
        const QString snapshot = copyLocalSnapshot();
        run(steps + "; tracker edit Weight --rename-field secretField=Other"_L1);
        QCOMPARE(cli({u"restore"_s, snapshot, u"--all"_s}).exitCode, 0);
        QVERIFY(exported().contains("secret note") && exported().contains("secretField"));
    }

    void restoresLostTrackerWhoseIdAnotherUserHas()
    {
        const QString snapshot = takeSnapshot();
        QCOMPARE(modifySqliteFile(database(), u"DELETE FROM trackers WHERE account_id = 1"_s), 1);
        QCOMPARE(cli({u"restore"_s, snapshot}).exitCode, 0);
        QVERIFY(exported().contains("secretField"));
    }

    void lostEditMergesWithChangeFromOtherDevice_data()
    {
        QTest::addColumn<QString>("otherChange");
        QTest::addColumn<QByteArray>("expected");
        QTest::addColumn<int>("syncStatus");
        QTest::newRow("none") << u"sync"_s << "secret note"_ba << 0;
        QTest::newRow("another field") << u"edit ID --note later; sync"_s << "later"_ba << 0;
        QTest::newRow("same field") << u"edit ID 99; sync"_s << "secret note"_ba << 4;
    }

    void lostEditMergesWithChangeFromOtherDevice()
    {
        QFETCH(const QString, otherChange);
        QFETCH(const QByteArray, expected);
        run(u"as ana; adopt; sync; edit ID 7654; snapshot; lose database; as ana; sync; "_s + otherChange);
        for (const int count : {1, 0})
            QCOMPARE(cli({u"snapshot"_s, u"restore-lost"_s, u"--json"_s}).json().value("added"_L1), count);
        QTEST(cli({u"sync"_s}).exitCode, "syncStatus");
        QVERIFY(exported().contains(expected) && exported().contains("7654"));
    }

    void backupOfMovedRecordsNeedsConsent()
    {
        const QString earlier = m_fixture->path(u"earlier"_s);
        const QString later = m_fixture->path(u"later"_s);
        QCOMPARE(cli({u"backup"_s, earlier}).exitCode, 0);
        run(u"as ana; adopt; sign-out --remove-data; add General 2"_s);
        QCOMPARE(cli({u"backup"_s, later}).exitCode, 0);
        QCOMPARE(cli({u"restore"_s, later}).exitCode, 0);
        QCOMPARE(cli({u"restore"_s, earlier}).exitCode, 2);
        QCOMPARE(cli({u"restore"_s, earlier, u"--from-other-account"_s}).exitCode, 0);
        QVERIFY(exported().contains("secret note"));
    }

    void removalErasesDataFromBeforeTransfer()
    {
        const QString csv = m_fixture->path(u"scale.csv"_s);
        QVERIFY(overwriteFile(csv, "Date,Mass\n2026-01-13,70\n2026-01-14,71\n"));
        QCOMPARE(cli({u"import"_s, csv, u"--accept"_s, u"--map"_s, u"Mass=secretTracker"_s}).exitCode, 0);
        takeSnapshot();
        run(u"delete ID; as ana; adopt; sync; sign-out; add General 2 --note unrelated; as ana"_s);
        QVERIFY(!filesWith("secret").isEmpty());
        // The mark of a reminder identifies its tracker.
        QVERIFY(overwriteFile(m_fixture->client.dataFolder() + "/settings.ini"_L1,
                              "[reminders]\nshown=2026-01-14/3/secret\n"));
        run(u"sign-out --remove-data"_s);
        QCOMPARE(filesWith("secret"), QStringList());
        QVERIFY(exported().contains("unrelated"));
    }

private:
    ProcessResult cli(const QStringList &arguments) const { return m_fixture->client.runCli(arguments); }
    QByteArray exported() const { return cli({u"export"_s, u"-"_s, u"--json"_s}).output; }
    QString database() const { return m_fixture->client.dataFolder() + "/daybook3.sqlite"_L1; }
    /// Searches the data, configuration and temporary folders.
    QStringList filesWith(const QByteArray &text) const
    {
        return filesContaining(m_fixture->path(u"client"_s), text);
    }

    /// Runs CLI commands. The step "as NAME" signs in,
    /// "snapshot" replaces the snapshots, and "lose database" empties and recovers the file.
    void run(QString steps) const
    {
        const QStringList commands = steps.replace("ID"_L1, m_entry).split("; "_L1);
        for (const QString &command : commands) {
            if (command == "snapshot"_L1) {
                takeSnapshot();
                continue;
            }
            if (command == "lose database"_L1) {
                QVERIFY(QFile::resize(database(), 0));
                QCOMPARE(cli({u"rescue"_s}).exitCode, 0);
                continue;
            }
            const ProcessResult result = command.startsWith("as "_L1)
                                             ? m_fixture->signIn(command.mid(3), "a long password")
                                             : cli(command.split(u' '));
            QVERIFY2(result.exitCode == 0, result.description());
        }
    }

    QString takeSnapshot() const
    {
        QDir(database() + ".snapshots"_L1).removeRecursively();
        return stringField(cli({u"snapshot"_s, u"update"_s, u"--json"_s}).json().value("snapshots"_L1)[0],
                           "path");
    }

    /// Returns a snapshot outside the data folder. It lacks Bob's records, which a restore would prefer.
    QString copyLocalSnapshot() const
    {
        const QString path = m_fixture->path(u"snapshot"_s);
        QFile::copy(takeSnapshot(), path);
        for (const char *table : {"trackers", "settings"})
            modifySqliteFile(path, u"DELETE FROM %1 WHERE account_id <> 1"_s.arg(QLatin1StringView(table)));
        return path;
    }

    std::unique_ptr<SystemFixture> m_fixture;
    QString m_entry;
};

DAYBOOK_TEST(TestSharedDevice)

} // namespace daybook::tst_shareddevice

#include "tst_shareddevice.moc"

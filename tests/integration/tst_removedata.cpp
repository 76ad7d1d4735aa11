#include "app/profile/journaldrafts.h"
#include "app/profile/profilepaths.h"
#include "models/tracker/tracker.h"
#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/filesearch.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/testing.h"

#include <DaybookSync/AccountManager>

#include <memory>

namespace daybook::tst_removedata {

using namespace Qt::StringLiterals;

/// Tests `daybook-cli sign-out --remove-data` against a real server.
class TestRemoveData : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SystemFixture>();
        QVERIFY(m_fixture->isReady());
        QCOMPARE(m_fixture->add(u"1"_s, {u"--note"_s, u"confidential"_s}).exitCode, 0);
        QCOMPARE(m_fixture->sync().exitCode, 0);
    }

    void cleanup() { m_fixture.reset(); }

    void nextSignInDownloadsRemovedEntries()
    {
        m_fixture->add(u"2"_s, {u"--note"_s, u"pending"_s});
        const ProcessResult removal = cli(u"sign-out --remove-data --json"_s);
        QVERIFY2(removal.json().value("dataRemoved"_L1).toBool(), removal.description());
        QVERIFY(removal.json().value("sessionRevoked"_L1).toBool());
        QCOMPARE(filesWithNote(), QStringList());
        QVERIFY(cli(u"export - --username ana"_s).exitCode > 0);

        QVERIFY(m_fixture->signInOn(m_fixture->client));
        QCOMPARE(m_fixture->sync().exitCode, 0);
        const QByteArray entries = cli(u"list --plain"_s).output;
        QVERIFY(entries.contains("confidential") && entries.contains("pending"));
    }

    void requiresForceIfEntriesMayBeLost_data()
    {
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("advice");
        QTest::newRow("server down") << 1 << "later"_ba;
        QTest::newRow("conflict") << 4 << "resolve"_ba;
        QTest::newRow("missing on the server") << 4 << "verify"_ba;
        QTest::newRow("journal draft") << 1 << "draft"_ba;
        QTest::newRow("signed out") << 5 << "Sign in"_ba;
    }

    void requiresForceIfEntriesMayBeLost()
    {
        QFETCH(const int, exitCode);
        QFETCH(const QByteArray, advice);
        if (advice == "draft") {
            const ProfilePaths paths(m_fixture->client.dataFolder());
            const AccountId account = AccountManager(paths.database()).current().value().id;
            QVERIFY(JournalDrafts(paths, account).setText(defaultTracker().id, u"unfinished"_s));
        } else if (advice == "later") {
            m_fixture->server.kill();
        } else if (advice == "resolve") {
            const QString id = m_fixture->addEntry(u"2"_s);
            QCOMPARE(m_fixture->sync().exitCode, 0);
            QVERIFY(modifyServer(
                u"UPDATE records SET fields = json_set(fields, '$.values.value.number', 20), version = 2 "
                "WHERE record_id = x'%1'"_s.arg(QString(id).remove(u'-'))));
            QCOMPARE(cli(u"edit %1 3"_s.arg(id)).exitCode, 0);
        } else if (advice == "verify") {
            QVERIFY(modifyServer(u"DELETE FROM records"_s));
        } else {
            QVERIFY(cli(u"sign-out"_s).output.contains("sign-out --remove-data --force --username ana"));
            const ProcessResult backup =
                m_fixture->client.runCli({u"backup"_s, m_fixture->path(u"backup"_s)});
            QVERIFY2(backup.errorOutput.contains("export"), backup.description());
            QCOMPARE(cli(u"backup -"_s).exitCode, 2);
        }

        const ProcessResult refusal = cli(u"sign-out --remove-data --username ana"_s);
        QVERIFY2(refusal.exitCode == exitCode && refusal.errorOutput.contains("--force") &&
                     refusal.errorOutput.contains(advice),
                 refusal.description());
        QVERIFY(cli(u"export - --username ana"_s).output.contains("confidential"));
        QCOMPARE(cli(u"sign-out --remove-data --username ana --force"_s).exitCode, 0);
        QCOMPARE(filesWithNote(), QStringList());
        QVERIFY(m_fixture->client.storedSession().isEmpty());
    }

    void reportsRemainingDataOfReplacedAccount()
    {
        QVERIFY(modifySqliteFile(m_fixture->client.dataFolder() + "/daybook3.sqlite"_L1,
                                 u"UPDATE accounts SET server_account_id = 'lost' WHERE signed_in = 1"_s) >
                0);
        QVERIFY(m_fixture->signInOn(m_fixture->client));
        const ProcessResult removal = cli(u"sign-out --remove-data"_s);
        QVERIFY2(removal.output.contains("sign-out --remove-data --force --username ana"),
                 removal.description());
        QCOMPARE(cli(u"sign-out --remove-data --force --username ana"_s).exitCode, 0);
        QCOMPARE(filesWithNote(), QStringList());
    }

    void deletesDamagedFilesOnlyOnRequest()
    {
        const QString path = m_fixture->client.dataFolder() + "/daybook3-damaged-2026.sqlite"_L1;
        QVERIFY(overwriteFile(path, "confidential, and the last copy of an entry of bob"));
        const ProcessResult removal = cli(u"sign-out --remove-data --force --yes --json"_s);
        QVERIFY2(removal.exitCode == 4 && removal.errorOutput.contains("other accounts lose"),
                 removal.description());
        QCOMPARE(removal.json().value("damagedFiles"_L1).toArray().size(), 1);
        QCOMPARE(filesWithNote(), QStringList{path});

        QVERIFY(m_fixture->signInOn(m_fixture->client));
        QCOMPARE(cli(u"sign-out --remove-data --delete-damaged"_s).exitCode, 0);
        QCOMPARE(filesWithNote(), QStringList());
    }

    void nextCommandResumesAfterCrash()
    {
        const QString damaged = m_fixture->client.dataFolder() + "/daybook3-damaged-2026.sqlite"_L1;
        QVERIFY(overwriteFile(damaged, "an entry of bob"));
        m_fixture->client.setEnvironment(u"DAYBOOK_CRASH_AT"_s,
                                         QString::fromLatin1(failpointName(Failpoint::SignedOutLocally)));
        QCOMPARE(cli(u"sign-out --remove-data"_s).exitCode, failpointExitCode);
        QVERIFY(!filesWithNote().isEmpty());
        const ProcessResult next = cli(u"export - --username ana"_s);
        QVERIFY(!next.output.contains("confidential"));
        QVERIFY(QFile::exists(damaged) && next.errorOutput.contains("daybook3-damaged-2026"));
        QCOMPARE(filesWithNote(), QStringList());
    }

private:
    ProcessResult cli(const QString &command) const { return m_fixture->client.runCli(command.split(u' ')); }

    QStringList filesWithNote() const
    {
        return filesContaining(m_fixture->client.dataFolder(), "confidential");
    }

    bool modifyServer(const QString &sql) const
    {
        return modifySqliteFile(m_fixture->path(u"server.sqlite"_s), sql) > 0;
    }

    std::unique_ptr<SystemFixture> m_fixture;
};

DAYBOOK_TEST(TestRemoveData)

} // namespace daybook::tst_removedata

#include "tst_removedata.moc"

#include "sync/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/filesearch.h"
#include "tests/support/testing.h"

#include <QSqlDatabase>
#include <QSqlQuery>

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
        const ProcessResult removal = cli(u"sign-out --remove-data --json"_s);
        QVERIFY2(removal.json().value("dataRemoved"_L1).toBool(), removal.description());
        QVERIFY(removal.json().value("sessionRevoked"_L1).toBool());
        QCOMPARE(filesWithNote(), QStringList());
        QVERIFY(cli(u"export - --username ana"_s).exitCode != 0);

        QVERIFY(m_fixture->signInOn(m_fixture->client));
        QCOMPARE(m_fixture->sync().exitCode, 0);
        QVERIFY(cli(u"list"_s).output.contains("confidential"));
    }

    void requiresForceIfEntriesMayBeLost_data()
    {
        QTest::addColumn<int>("exitCode");
        QTest::newRow("server down") << 1;
        QTest::newRow("unsynced change") << 3;
        QTest::newRow("missing on the server") << 4;
        QTest::newRow("signed out") << 5;
    }

    void requiresForceIfEntriesMayBeLost()
    {
        QFETCH(const int, exitCode);
        if (exitCode == 1)
            m_fixture->server.kill();
        else if (exitCode == 3)
            m_fixture->addEntry(u"2"_s);
        else if (exitCode == 4)
            QVERIFY(deleteServerRecords());
        else
            QVERIFY(cli(u"sign-out"_s).output.contains("--remove-data"));

        const ProcessResult refusal = cli(u"sign-out --remove-data --username ana"_s);
        QVERIFY2(refusal.exitCode == exitCode && refusal.errorOutput.contains("--force"),
                 refusal.description());
        QVERIFY(cli(u"export - --username ana"_s).output.contains("confidential"));
        QCOMPARE(cli(u"sign-out --remove-data --username ana --force"_s).exitCode, 0);
        QCOMPARE(filesWithNote(), QStringList());
        QVERIFY(m_fixture->client.storedSession().isEmpty());
    }

    void nextCommandResumesAfterCrash()
    {
        m_fixture->client.setEnvironment(u"DAYBOOK_CRASH_AT"_s,
                                         QString::fromLatin1(failpointName(Failpoint::SignedOutLocally)));
        QCOMPARE(cli(u"sign-out --remove-data"_s).exitCode, failpointExitCode);
        QVERIFY(!filesWithNote().isEmpty());
        QVERIFY(!cli(u"export - --username ana"_s).output.contains("confidential"));
        QCOMPARE(filesWithNote(), QStringList());
    }

private:
    ProcessResult cli(const QString &command) const { return m_fixture->client.runCli(command.split(u' ')); }

    QStringList filesWithNote() const
    {
        return filesContaining(m_fixture->client.dataFolder(), "confidential");
    }

    bool deleteServerRecords() const
    {
        const QString name = u"tst_removedata"_s;
        const bool isDeleted = [&] {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, name);
            database.setDatabaseName(m_fixture->path(u"server.sqlite"_s));
            return database.open() && QSqlQuery(database).exec(u"DELETE FROM records"_s);
        }();
        QSqlDatabase::removeDatabase(name);
        return isDeleted;
    }

    std::unique_ptr<SystemFixture> m_fixture;
};

DAYBOOK_TEST(TestRemoveData)

} // namespace daybook::tst_removedata

#include "tst_removedata.moc"

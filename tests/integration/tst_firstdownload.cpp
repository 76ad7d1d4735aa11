#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <memory>

namespace daybook::tst_firstdownload {

using namespace Qt::StringLiterals;

/// Tests that `import` and `restore` on a second computer wait for the download of the account.
class TestFirstDownload : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_second = std::make_unique<Installation>(m_system->path(u"second"_s));
        QVERIFY(m_system->signInOn(*m_second));
    }

    void spreadsheetAddsNoDuplicates_data()
    {
        QTest::addColumn<QString>("earlierCommands");
        QTest::newRow("first sign-in") << u"list"_s;
        QTest::newRow("later sign-in") << u"sync; sign-out"_s;
        QTest::newRow("earlier sync") << u"sync"_s;
    }

    void spreadsheetAddsNoDuplicates()
    {
        QFETCH(const QString, earlierCommands);
        QVERIFY(runAll(*m_second, earlierCommands));
        if (earlierCommands.contains("sign-out"_L1))
            QVERIFY(m_system->signInOn(*m_second));
        QVERIFY(runAll(first(), u"tracker add Weight --template weight; add Weight 72kg --at 2026-01-05; "
                                "add Weight 73kg --at 2026-01-06; sync; export @sheet.csv --spreadsheet"_s));
        QCOMPARE(run(*m_second, u"import @sheet.csv --accept --dry-run"_s).json().value("known"_L1), 2);
        QVERIFY(runAll(*m_second, u"import @sheet.csv --accept; sync"_s));
        QCOMPARE(run(*m_second, u"list"_s).json().value("entries"_L1).toArray().size(), 2);
    }

    void olderFileCausesNoConflict_data()
    {
        QTest::addColumn<QString>("writing");
        QTest::addColumn<QString>("reading");
        QTest::newRow("CSV") << u"export @all.csv"_s << u"import @all.csv"_s;
        QTest::newRow("JSON") << u"export @all.json"_s << u"import @all.json"_s;
        QTest::newRow("backup") << u"backup @all.daybook"_s << u"restore @all.daybook"_s;
    }

    void olderFileCausesNoConflict()
    {
        QFETCH(const QString, writing);
        QFETCH(const QString, reading);
        const QString edited = m_system->addEntry(u"1"_s);
        QVERIFY(runAll(first(), u"sync; %1; edit %2 10; sync"_s.arg(writing, edited)));
        const auto before = m_system->serverEntries();
        QVERIFY(runAll(*m_second, reading + "; sync"_L1));
        QCOMPARE(run(*m_second, u"list"_s).json().value("entries"_L1).toArray().size(), 1);
        QVERIFY(m_system->serverEntries() == before);
    }

    void knowsProfileAndDeletedRowsOfEarlierImport()
    {
        QVERIFY(writeRows(2) && runAll(first(), u"import @rows.csv --accept"_s));
        const QString id =
            stringField(run(first(), u"list"_s).json().value("entries"_L1)[0], "clientEntryId");
        QVERIFY(runAll(first(), u"delete %1; sync"_s.arg(id)) && writeRows(3));
        const QJsonObject report = run(*m_second, u"import @rows.csv"_s).json();
        QCOMPARE(report.value("added"_L1), 1);
        QCOMPARE(report.value("deleted"_L1), 1);
    }

    void partialDownloadIsNotSufficient()
    {
        constexpr int count = maximumPageChanges + 10;
        QVERIFY(writeRows(count) && runAll(first(), u"import @rows.csv --accept; sync"_s));
        m_second->setEnvironment(u"DAYBOOK_CRASH_AT"_s,
                                 QString::fromLatin1(failpointName(Failpoint::PullCommitted)));
        QCOMPARE(run(*m_second, u"sync"_s).exitCode, failpointExitCode);
        m_second->unsetEnvironment(u"DAYBOOK_CRASH_AT"_s);
        QVERIFY(!run(*m_second, u"list"_s).json().value("entries"_L1).toArray().isEmpty());
        QVERIFY(run(*m_second, u"add-sample-data"_s).errorOutput.contains("daybook-cli sync"));

        const QJsonObject report = run(*m_second, u"import @rows.csv --accept"_s).json();
        QCOMPARE(report.value("added"_L1), 0);
        QCOMPARE(report.value("known"_L1), count);
    }

    void namesOptionIfDownloadIsImpossible_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("advice");
        QTest::newRow("server down") << u"import @all.json"_s << "server is running"_ba;
        QTest::newRow("session ended") << u"restore @all.daybook"_s << "sign-in"_ba;
    }

    void namesOptionIfDownloadIsImpossible()
    {
        QFETCH(const QString, command);
        QFETCH(const QByteArray, advice);
        QVERIFY(runAll(first(), u"add General 1; export @all.json; backup @all.daybook"_s));
        if (advice == "sign-in")
            QCOMPARE(
                first().runCli({u"change-password"_s}, "a long password\nanother long password\n").exitCode,
                0);
        else
            m_system->server.kill();

        const ProcessResult refusal = run(*m_second, command);
        QVERIFY2(refusal.exitCode == 2 && refusal.errorOutput.contains("DOWNLOAD_QUESTION") &&
                     refusal.errorOutput.contains("--no-sync") && refusal.errorOutput.contains(advice),
                 refusal.description());
        QVERIFY(run(*m_second, u"list"_s).json().value("entries"_L1).toArray().isEmpty());
        QVERIFY(runAll(*m_second, command + " --no-sync"_L1));
        QCOMPARE(run(*m_second, u"list"_s).json().value("entries"_L1).toArray().size(), 1);
    }

    void downloadedAndLocalAccountsNeedNoServer()
    {
        QVERIFY(writeRows(2) && runAll(first(), u"sync"_s) && runAll(*m_second, u"sign-out"_s));
        m_system->server.kill();
        for (const Installation *device : {&first(), &std::as_const(*m_second)}) {
            const ProcessResult result = run(*device, u"import @rows.csv --accept"_s);
            QCOMPARE(result.json().value("added"_L1), 2);
            QCOMPARE(result.errorOutput, QByteArray());
        }
    }

private:
    const Installation &first() const { return m_system->client; }

    /// Runs \p command with `--json`. An at sign precedes the name of a temporary file.
    ProcessResult run(const Installation &device, const QString &command) const
    {
        return device.runCli(command.split(u' ').replaceInStrings(u"@"_s, m_system->path({}) + u'/')
                             << u"--json"_s);
    }

    /// Runs the \p commands, which semicolons separate. Returns false after the first failure.
    bool runAll(const Installation &device, const QString &commands) const
    {
        return std::ranges::all_of(commands.split("; "_L1), [&](const QString &command) {
            const ProcessResult result = run(device, command);
            if (result.exitCode != 0)
                qWarning() << command << result.description();
            return result.exitCode == 0;
        });
    }

    bool writeRows(int count) const
    {
        QByteArray table = "Date,Steps\n";
        for (int i = 0; i < count; ++i)
            table +=
                u"%1,%2\n"_s.arg(QDate(2020, 1, 1).addDays(i).toString(Qt::ISODate)).arg(5000 + i).toUtf8();
        return overwriteFile(m_system->path(u"rows.csv"_s), table);
    }

    std::unique_ptr<SystemFixture> m_system;
    std::unique_ptr<Installation> m_second;
};

DAYBOOK_TEST(TestFirstDownload)

} // namespace daybook::tst_firstdownload

#include "tst_firstdownload.moc"

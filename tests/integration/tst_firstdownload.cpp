#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <memory>

namespace daybook::tst_firstdownload {

using namespace Qt::StringLiterals;

/// Tests that `import`, `restore` and `adopt` on a second computer wait for the download of the account.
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

    /// No download can find an entry that the exporting computer has not sent yet.
    void namesCopyOfUnsentEntry()
    {
        QVERIFY(runAll(first(), u"tracker add Water --kind amount --field Glasses; sync; add Water 2; "
                                "export @sheet.csv --spreadsheet; add Water 3"_s));
        QVERIFY(runAll(*m_second, u"import @sheet.csv --accept; sync"_s));
        const QString copyId = entryIds(*m_second).value(0);
        QVERIFY(runAll(first(), u"sync"_s));
        const QByteArray warnings = run(first(), u"stats Water"_s).errorOutput;
        QVERIFY2(warnings.count("equals another one") == 1, warnings);
        QVERIFY(runAll(first(), u"edit %1 --confirm"_s.arg(copyId)));
        QCOMPARE(run(first(), u"stats Water"_s).errorOutput, QByteArray());
    }

    void moveAddsNoDuplicates_data()
    {
        QTest::addColumn<bool>("movesOriginals");
        QTest::newRow("local copies") << false;
        QTest::newRow("local originals") << true;
    }

    /// The sample data has trackers of all kinds.
    void moveAddsNoDuplicates()
    {
        QFETCH(const bool, movesOriginals);
        const Installation local(m_system->path(u"local"_s));
        const Installation &exporter = movesOriginals ? local : first();
        const Installation &importer = movesOriginals ? first() : local;
        QVERIFY(runAll(first(), u"sync"_s));
        QVERIFY(runAll(exporter, u"add-sample-data; add General 5 --at 2025-01-01; "
                                 "add General 5 --at 2025-01-01; export @sheet.csv --spreadsheet"_s));
        const QStringList originalIds = entryIds(exporter);
        const qsizetype trackerCount = trackerCountOf(exporter);
        QVERIFY(runAll(importer, u"import @sheet.csv --accept"_s) && runAll(first(), u"sync"_s));

        QVERIFY(m_system->signInOn(local));
        QCOMPARE(run(local, u"adopt"_s).json().value("duplicates"_L1).toInteger(), originalIds.size());
        QVERIFY(runAll(local, u"sync"_s) && runAll(first(), u"sync"_s));
        for (const Installation *device : {&local, &first()}) {
            QCOMPARE(entryIds(*device), originalIds);
            QCOMPARE(trackerCountOf(*device), trackerCount);
        }
    }

    void moveKeepsImportedOriginalsOfAccount()
    {
        const Installation local(m_system->path(u"local"_s));
        QVERIFY(writeRows(3) && runAll(first(), u"tracker add Steps --kind amount --field Steps; "
                                                "import @rows.csv --tracker Steps --accept; sync; "
                                                "export @sheet.csv --spreadsheet"_s));
        QVERIFY(runAll(local, u"import @sheet.csv --accept"_s));
        QVERIFY(m_system->signInOn(local) && runAll(local, u"adopt"_s));
        QCOMPARE(entryIds(local), entryIds(first()));
        QCOMPARE(trackerCountOf(local), 1);
    }

    void moveKeepsOtherEntriesOfCopiedTracker()
    {
        const Installation local(m_system->path(u"local"_s));
        QVERIFY(runAll(first(),
                       u"tracker add Weight --template weight; add Weight 72kg --at 2026-01-05; sync; "
                       "export @sheet.csv --spreadsheet"_s));
        QVERIFY(runAll(local, u"import @sheet.csv --accept; add Weight 72kg --at 2026-01-06"_s));
        QVERIFY(m_system->signInOn(local) && runAll(local, u"adopt; sync"_s) && runAll(first(), u"sync"_s));
        QCOMPARE(entryIds(first()).size(), 2);
    }

    void moveTakesNoSingleEntryFromTrackerOfAccount()
    {
        const Installation local(m_system->path(u"local"_s));
        QVERIFY(writeRows(3) && runAll(first(), u"import @rows.csv --accept; sync"_s));
        const QStringList importedIds = entryIds(first());
        QVERIFY(runAll(local,
                       u"tracker add Steps --kind amount --field Steps; add Steps 5000 --at 2020-01-01"_s));
        const QString typedId = entryIds(local).value(0);
        QVERIFY(m_system->signInOn(local) && runAll(local, u"adopt"_s));
        QStringList ids = entryIds(local);
        QVERIFY(ids.removeOne(typedId));
        QCOMPARE(ids, importedIds);

        const QJsonArray trackers = run(local, u"tracker list"_s).json().value("trackers"_L1).toArray();
        const QString merge = u"tracker merge %1 %2 --duplicates remove"_s.arg(
            stringField(trackers[1], "id"), stringField(trackers[0], "id"));
        QCOMPARE(run(local, merge).json().value("duplicates"_L1), 1);
        QCOMPARE(entryIds(local).size(), 3);
    }

    void moveAsksIfDownloadIsImpossible()
    {
        QVERIFY(runAll(*m_second, u"sign-out; add General 1"_s) && m_system->signInOn(*m_second));
        m_system->server.kill();
        QVERIFY(run(*m_second, u"adopt"_s).errorOutput.contains("DOWNLOAD_QUESTION"));
        QCOMPARE(entryIds(*m_second), QStringList());
        QCOMPARE(run(*m_second, u"adopt --no-sync"_s).json().value("adopted"_L1), 1);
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

    /// Returns the ids of all entries, sorted.
    QStringList entryIds(const Installation &device) const
    {
        QStringList ids;
        for (const QJsonArray entries = run(device, u"list --all"_s).json().value("entries"_L1).toArray();
             const auto &entry : entries)
            ids += stringField(entry, "clientEntryId");
        ids.sort();
        return ids;
    }

    qsizetype trackerCountOf(const Installation &device) const
    {
        return run(device, u"tracker list"_s).json().value("trackers"_L1).toArray().size();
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

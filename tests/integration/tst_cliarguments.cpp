#include "models/tracker/tracker.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QRegularExpression>

namespace daybook::tst_cliarguments {

using namespace Qt::StringLiterals;

/// Tests the syntax, help, entry ids and standard streams of daybook-cli, without a server.
class TestCliArguments : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_client = std::make_unique<Installation>(m_folder->path());
        m_client->setEnvironment(u"TZ"_s, u"Europe/Berlin"_s);
    }

    void parsesOptionsInAnyPosition_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<double>("value");
        QTest::addColumn<QString>("note");
        const auto row = [](const char *line, double value, const char *note) {
            QTest::newRow(line) << QString::fromLatin1(line) << value << QString::fromLatin1(note);
        };
        row("--json --note x add General 1", 1, "x");
        row("--note list add --json General -2", -2, "list");
        row("add General -.5 --json", -0.5, "");
        row("add General --note= 3 --json", 3, "");
        row("add General --note=a=b 3 --json", 3, "a=b");
        row("add General 1 --note --help --json", 1, "--help");
        row("add General 1 --note first --note [a,b] --json", 1, "[a,b]");
    }

    void parsesOptionsInAnyPosition()
    {
        QFETCH(QString, line);
        const ProcessResult result = run(line);
        QVERIFY2(result.exitCode == 0, result.description());
        QTEST(entryNumber(result.json()), "value");
        QTEST(result.json()["note"_L1].toString(), "note");
    }

    void rejectsEmptyValue_data()
    {
        QTest::addColumn<QString>("option");
        for (const char *option : {"--export", "--username", "--account-id", "--server", "--data"})
            QTest::newRow(option + 2) << QString::fromLatin1(option);
    }

    /// Ignoring an empty value would discard changes without an export, or in the wrong account.
    void rejectsEmptyValue()
    {
        QFETCH(QString, option);
        const ProcessResult result =
            m_client->runCli({u"sign-out"_s, u"--discard"_s, u"--yes"_s, option, u""_s});
        QCOMPARE(result.exitCode, 2);
        QVERIFY2(result.errorOutput.contains("Invalid " + option.toUtf8()), result.description());
    }

    void everyCommandHasOwnHelp()
    {
        const QString overview = QString::fromUtf8(run(u"--help"_s).output);
        const QRegularExpression commandPattern(u"^  ([a-z][a-z-]+)  "_s,
                                                QRegularExpression::MultilineOption);
        int commandCount = 0;
        for (auto matches = commandPattern.globalMatch(overview); matches.hasNext(); ++commandCount) {
            const QString command = matches.next().captured(1);
            const ProcessResult help = run(command + " --help"_L1);
            QVERIFY2(help.exitCode == 0 &&
                         help.output.contains("Examples:\n  daybook-cli " + command.toUtf8()),
                     help.description());
            const int maxLines = command == "import"_L1 ? 65 : 45; // It has an option for each answer.
            QVERIFY2(help.output.contains("--data") && help.output.count('\n') < maxLines, help.output);
            QCOMPARE(help.output.contains("--fault"), command == "sync"_L1);
            QCOMPARE(run("help "_L1 + command).output, help.output);
        }
        QCOMPARE(commandCount, 45);
        QVERIFY(run(u"--help-all"_s).output.contains("--account-id"));
        QVERIFY(run(u"list --version"_s).output.startsWith("daybook-cli "));
    }

    void printsShortHelpWithoutArguments()
    {
        const ProcessResult result = run({});
        QCOMPARE(result.exitCode, 0);
        QVERIFY2(result.output.contains("daybook-cli add Weight 72.4") && result.output.count('\n') < 20,
                 result.output);
        QCOMPARE(run(u"help"_s).output, run(u"--help"_s).output);
        QCOMPARE(run(u"help tracker edit"_s).output, run(u"tracker edit -h"_s).output);
        QCOMPARE(run(u"--json"_s).exitCode, 2);
    }

    void parsesTime_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected"); // Empty if the time is invalid.
        const auto row = [](const char *text, const char *expected) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(expected);
        };
        row("2026-05-01", "2026-05-01"); // A date without a time.
        row("2026-05-01 09:00", "2026-05-01T09:00:00+02:00");
        row("2026-01-13T09:10:30", "2026-01-13T09:10:30+01:00");
        row("2026-05-01 09:00-05:00", "2026-05-01T09:00:00-05:00");
        row("2026-05-01T09:00Z", "2026-05-01T11:00:00+02:00");
        row("2026-10-25 02:30", "2026-10-25T02:30:00+02:00"); // Daylight saving time repeats this hour.
        row("2026-03-29 02:30", "");                          // Daylight saving time skips this hour.
        row("2026-05-01 25:00", "");
        row("2026-13-01", "");
    }

    void parsesTime()
    {
        QFETCH(QString, text);
        QFETCH(QString, expected);
        const ProcessResult result =
            m_client->runCli({u"add"_s, u"General"_s, u"1"_s, u"--json"_s, u"--at"_s, text});
        QCOMPARE(result.exitCode, expected.isEmpty() ? 2 : 0);
        QCOMPARE(stringField(result.json(), "date"), expected.section(u'T', 0, 0));
        QCOMPARE(stringField(result.json(), "time"), expected.contains(u'T') ? expected : QString());
    }

    void listReportsTruncation_data()
    {
        QTest::addColumn<int>("entryCount");
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("listedCount");
        QTest::addColumn<bool>("hasNotice");
        QTest::newRow("exactly the default limit") << 50 << QString() << 50 << false;
        QTest::newRow("above the default limit") << 51 << QString() << 50 << true;
        QTest::newRow("explicit limit") << 51 << u"--limit 3"_s << 3 << false;
        QTest::newRow("all, across pages") << 1001 << u"--all"_s << 1001 << false;
    }

    void listReportsTruncation()
    {
        QFETCH(int, entryCount);
        QFETCH(QString, options);
        QFETCH(int, listedCount);
        QByteArray csv = "date,value\n";
        for (int value = 1; value <= entryCount; ++value)
            csv += "2026-04-03," + QByteArray::number(value) + '\n';
        QCOMPARE(run(u"import - --accept"_s, csv).exitCode, 0);

        const ProcessResult text = run(u"list --plain "_s + options);
        const QByteArrayList lines = text.output.trimmed().split('\n');
        QCOMPARE(lines.size(), listedCount);
        QCOMPARE(QSet(lines.begin(), lines.end()).size(), listedCount);
        QTEST(text.errorOutput.contains("--all"), "hasNotice");
        const QJsonObject json = run(u"list --json "_s + options).json();
        QCOMPARE(json["entries"_L1].toArray().size(), listedCount);
        QCOMPARE(json["hasMore"_L1], QJsonValue(listedCount < entryCount));
    }

    void acceptsUniqueEndOfId_data()
    {
        QTest::addColumn<QString>("abbreviation");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<int>("value");
        QTest::newRow("end") << u"aaa1"_s << 0 << 1;
        QTest::newRow("end with hyphen, uppercase") << u"0-00000000AAA2"_s << 0 << 2;
        QTest::newRow("odd length") << u"0aaa2"_s << 0 << 2;
        QTest::newRow("start") << u"bbbb0"_s << 1 << 0;
        QTest::newRow("start of one id, end of another") << u"bbbb"_s << 0 << 4;
        QTest::newRow("middle") << u"7000"_s << 1 << 0;
        QTest::newRow("too short") << u"aa1"_s << 2 << 0;
    }

    void acceptsUniqueEndOfId()
    {
        QFETCH(QString, abbreviation);
        QVERIFY(addEntriesWithIds(
            {"01970000-0000-7000-8000-00000000aaa1", "01970000-0000-7000-8000-00000000aaa2",
             "bbbb0000-0000-7000-8000-00000000aaa3", "01970000-0000-7000-8000-00000000bbbb"}));
        const ProcessResult shown = run(u"show --json "_s + abbreviation);
        QTEST(shown.exitCode, "exitCode");
        QTEST(qRound(entryNumber(shown.json())), "value");
    }

    void ambiguousIdListsCandidatesAndChangesNothing()
    {
        QVERIFY(addEntriesWithIds(
            {"01970000-0000-7000-8000-000001abcdef", "01970000-0000-7000-8000-000011abcdef"}));
        const QByteArray before = run(u"list --json"_s).output;
        for (const QString &command : {u"delete 1abcdef"_s, u"edit cdef 9"_s}) {
            const ProcessResult result = run(command);
            QCOMPARE(result.exitCode, 2);
            QVERIFY2(result.errorOutput.contains("000001abcdef for 1 in General on Fri 2026-05-01; "
                                                 "01970000-0000-7000-8000-000011abcdef for 2 in"),
                     result.errorOutput);
        }
        QCOMPARE(run(u"list --json"_s).output, before);
    }

    void listsRevisionsOfDeletedEntry()
    {
        const QString id = run(u"add General 70"_s).confirmedId();
        QVERIFY(run(u"history "_s + id).output.contains("no earlier revisions"));
        QCOMPARE(run(u"edit %1 71"_s.arg(id)).exitCode, 0);
        QCOMPARE(run(u"delete "_s + id).exitCode, 0);

        QStringList revisions;
        const QJsonObject json = run(u"history --json "_s + id).json();
        for (const QJsonValue &revision : json["revisions"_L1].toArray())
            revisions += u"%1 %2"_s.arg(stringField(revision, "reason")).arg(qRound(entryNumber(revision)));
        QCOMPARE(revisions, (QStringList{u"deleted 71"_s, u"edited 70"_s}));
        QCOMPARE(run(u"history "_s + id).output.count('\n'), 3); // with the header
    }

    void exportsToStandardOutput_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("fileName");
        QTest::newRow("CSV") << QString() << u"entries.csv"_s;
        QTest::newRow("JSON") << u"--json"_s << u"entries.json"_s;
    }

    void exportsToStandardOutput()
    {
        QFETCH(QString, options);
        QFETCH(QString, fileName);
        QCOMPARE(run(u"add General 72.4 --note a\x1bz"_s).exitCode, 0);
        const QString path = m_folder->filePath(fileName);
        QCOMPARE(m_client->runCli({u"export"_s, path}).output, QByteArray("Exported 1 entry.\n"));
        const ProcessResult result = run(u"export - "_s + options);
        QCOMPARE(result.exitCode, 0);
        QCOMPARE(result.output, fileContents(path));
        QVERIFY(!QFile::exists(u"-"_s));
    }

private:
    ProcessResult run(const QString &line, const QByteArray &input = {}) const
    {
        return m_client->runCli(line.split(u' ', Qt::SkipEmptyParts), input);
    }

    /// Imports entries whose values count from 1.
    bool addEntriesWithIds(const QByteArrayList &ids) const
    {
        QJsonArray entries;
        for (const QByteArray &id : ids) {
            const QJsonObject value{{u"number"_s, entries.size() + 1}};
            entries += QJsonObject{{u"clientEntryId"_s, QString::fromLatin1(id)},
                                   {u"trackerId"_s, defaultTracker().id.toString()},
                                   {u"date"_s, u"2026-05-01"_s},
                                   {u"values"_s, QJsonObject{{u"value"_s, value}}}};
        }
        return run(u"import -"_s, QJsonDocument(QJsonObject{{u"entries"_s, entries}}).toJson()).exitCode == 0;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Installation> m_client;
};

DAYBOOK_TEST(TestCliArguments)

} // namespace daybook::tst_cliarguments

#include "tst_cliarguments.moc"

#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QRegularExpression>

namespace daybook::tst_clitext {

using namespace Qt::StringLiterals;

/// Tests the sentences, tables and relative dates with which daybook-cli addresses a user.
class TestCliText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_client = std::make_unique<Installation>(m_folder->path());
        m_client->setEnvironment(u"TZ"_s, u"Europe/Berlin"_s);
        m_client->unsetEnvironment(u"COLUMNS"_s);
        setClock(u"2026-03-04T12:00:00+01:00"_s); // a Wednesday
    }

    void printsExpectedText_data()
    {
        QTest::addColumn<QString>("commands"); // Separated by semicolons.
        QTest::addColumn<QString>("expected"); // The output of the last command, with `#######` for each id.
        const auto row = [](const char *name, const char *commands, const char *expected) {
            QTest::newRow(name) << QString::fromUtf8(commands) << QString::fromUtf8(expected);
        };
        row("add", "tracker add Weight --field Weight:kg:1; add weight 72.4",
            "Recorded 72.4 kg in Weight on Wed 2026-03-04 at 12:00 (id #######).\n");
        row("add with a unit in another word",
            "tracker add Weight --field Weight:kg:1; add Weight 160 lb --at yesterday",
            "Recorded 72.6 kg in Weight on Tue 2026-03-03 (id #######).\n");
        row("add names a skipped field",
            "tracker add Body --field Fat:% --field Water:%; add Body /55 --at today",
            "Recorded Water 55 % in Body on Wed 2026-03-04 (id #######).\n");
        row("note counts for a habit", "tracker add W --template count; add W --note Tea --at today; list W",
            "ID       DATE        COUNT  NOTE\n"
            "#######  2026-03-04      1  Tea\n");
        row("note does not count for a habit to avoid",
            "tracker add S --template avoid; add S 2 --at monday; add S --note Resisted --at today; list S",
            "ID       DATE        TIMES  NOTE\n"
            "#######  2026-03-04         Resisted\n"
            "#######  2026-03-02      2\n");
        row("edit", "add General 1 --at today; edit ID 2",
            "The entry ####### is now 2 in General on Wed 2026-03-04.\n");
        row("edit keeps income",
            "tracker add M --template money --field Amount:USD --field Income:USD; add M /1200 --at today; "
            "edit ID 1300",
            "The entry ####### is now Income 1300.00 USD in M on Wed 2026-03-04.\n");
        row("edit makes income",
            "tracker add M --template money --field Amount:USD --field Income:USD; add M 12 --at today; edit "
            "ID /12",
            "The entry ####### is now Income 12.00 USD in M on Wed 2026-03-04.\n");
        row("edit makes spending",
            "tracker add M --template money --field Amount:USD --field Income:USD; add M /12 --at today; "
            "edit ID 12/",
            "The entry ####### is now 12.00 USD in M on Wed 2026-03-04.\n");
        row("edit removes the first value",
            "tracker add B --field Fat:% --field Water:%; add B 20/55 --at today; edit ID -/56",
            "The entry ####### is now Water 56 % in B on Wed 2026-03-04.\n");
        row("due income with another amount",
            "tracker add M --template money --field Amount:USD --field Income:USD; recurring add M /3000 "
            "--on 1 --note Pay --from 2026-03; due add Pay 3100",
            "Added 1 entry: Income 3100.00 USD in M on Sun 2026-03-01.\n");
        row("changed rule for income",
            "tracker add M --template money --field Amount:USD --field Income:USD; recurring add M /3000 "
            "--on 1 --note Pay --from 2026-03; recurring edit Pay 3100 --from 2026-03; due add Pay",
            "Added 1 entry: Income 3100.00 USD in M on Sun 2026-03-01.\n");
        row("typed spending is no refund",
            "tracker add M --template money --field Amount:USD --field Income:USD --spending negative; add M "
            "12 --at today",
            "Recorded -12.00 USD in M on Wed 2026-03-04 (id #######).\n");
        row("delete", "add General 1 --at today; delete ID",
            "Deleted 1 in General on Wed 2026-03-04.\nTo restore it, run 'daybook-cli undelete #######'.\n");
        row("undelete", "add General 1 --at today; delete ID; undelete ID",
            "Restored 1 in General on Wed 2026-03-04 (id #######).\n");
        row("one tracker",
            "tracker add BP --template blood-pressure; add BP 120/80 64 --at 07:30 --note seated; add BP "
            "118/79 --at monday; list BP",
            "ID       DATE        TIME   SYSTOLIC  DIASTOLIC   PULSE  NOTE\n"
            "#######  2026-03-04  07:30  120 mmHg    80 mmHg  64 bpm  seated\n"
            "#######  2026-03-02         118 mmHg    79 mmHg\n");
        row("all trackers",
            "tracker add 체중 --field Weight:kg:1; add 체중 72.4 --at today --label 아침; add General 5 --at "
            "mon --label x; list",
            "ID       DATE        TRACKER  VALUE    NOTE\n"
            "#######  2026-03-04  체중     72.4 kg  [아침]\n"
            "#######  2026-03-02  General  5        [x]\n");
        row("long note",
            "add General 5 --at today --note 123456789-123456789-123456789-123456789-123456789-123456789; "
            "list General",
            "ID       DATE        VALUE  NOTE\n"
            "#######  2026-03-04      5  123456789-123456789-123456789-123456789-123456789-1…\n");
        row("deleted entries of one tracker",
            "tracker add A; add General 1; delete ID; add A 2 --at 2026-01-31; delete ID; list A --deleted",
            "ID       DATE        DELETED     VALUE\n"
            "#######  2026-01-31  2026-03-04      2\n");
        row("nothing due", "today", "Today is Wednesday, 2026-03-04. Nothing is due.\n");
    }

    void printsExpectedText()
    {
        QFETCH(QString, commands);
        const ProcessResult result = runAll(commands);
        QVERIFY2(result.exitCode == 0, result.description());
        QTEST(QString::fromUtf8(result.output).replace(shortIdPattern(), u"#######"_s), "expected");
    }

    void tablesOfSampleDataFitTerminal()
    {
        QCOMPARE(runAll(u"add-sample-data; tracker add Wide --field Alpha:mmol/L --field Beta:mmol/L --field "
                        u"Gamma:mmHg "
                        "--field Delta:mg/dL --field Epsilon:mmol/L --field Zeta:kWh; "
                        "add Wide 1000.5/2000.5/3000.5/4000.5/5000.5/6000.5 --label label --note note"_s)
                     .exitCode,
                 0);
        QList<QStringList> commands{{u"today"_s}, {u"list"_s, u"--all"_s}};
        const QJsonArray trackers = runAll(u"tracker list --json"_s).json().value("trackers"_L1).toArray();
        QCOMPARE(trackers.size(), 9);
        for (const QJsonValue &tracker : trackers)
            commands.append(QStringList{u"list"_s, stringField(tracker, "name")});
        for (const QStringList &command : std::as_const(commands)) {
            const QStringList lines = QString::fromUtf8(m_client->runCli(command).output).split(u'\n');
            QVERIFY2(lines.size() > 2, qPrintable(command.last()));
            for (const QString &line : lines)
                QVERIFY2(line.size() <= 80, qPrintable(line));
        }
        const QByteArray wide = runAll(u"list Wide"_s).output;
        for (const char *value : {"1000.5", "2000.5 mmol/L", "3000.5 mmHg", "4000.5 mg/dL", "6000.5 kWh"})
            QVERIFY2(wide.contains(value), wide);
    }

    void resolvesTime_data()
    {
        QTest::addColumn<QString>("now");
        QTest::addColumn<int>("dayStartHour");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected"); // Empty if the time is rejected.
        const auto row = [](const char *text, const char *expected,
                            const char *now = "2026-03-04T12:00:00+01:00", int dayStartHour = 0) {
            QTest::addRow("%s at %s, day starts at %d", text, now, dayStartHour)
                << QString::fromLatin1(now) << dayStartHour << QString::fromLatin1(text)
                << QString::fromLatin1(expected);
        };
        row("Yesterday", "2026-03-03");
        row("yesterday 21:15", "2026-03-03T21:15:00+01:00");
        row("7:30", "2026-03-04T07:30:00+01:00");
        row("12:30", "2026-03-04T12:30:00+01:00");
        row("23:00", ""); // It could be last night.
        row("today 23:00", "2026-03-04T23:00:00+01:00");
        row("wednesday", "2026-03-04");
        row("last wednesday", "2026-02-25");
        row("thu", "2026-02-26");
        row("next wed", "2026-03-11");
        row("4 days ago", "2026-02-28");
        row("1 week ago 08:00", "2026-02-25T08:00:00+01:00");
        row("1 month ago", "2026-02-28", "2026-03-31T12:00:00+02:00");
        row("yesterday 09:00", "2026-03-28T09:00:00+01:00", "2026-03-29T12:00:00+02:00");
        row("yesterday", "2026-03-03", "2026-03-04T00:30:00+01:00"); // It is still March 3 in UTC.
        row("today", "2026-03-03", "2026-03-04T01:30:00+01:00", 4);
        row("23:00", "2026-03-03T23:00:00+01:00", "2026-03-04T01:30:00+01:00", 4);
        row("00:45", "2026-03-04T00:45:00+01:00", "2026-03-04T01:30:00+01:00", 4);
        row("yesterday 01:00", "2026-03-04T01:00:00+01:00", "2026-03-04T12:00:00+01:00", 4);
        row("2026-03-03 01:00", "2026-03-03T01:00:00+01:00", "2026-03-04T12:00:00+01:00", 4);
        row("2026-03-02T23:30:00Z", "2026-03-03T00:30:00+01:00");
        row("2026-03-02T23:30:00+00:00", "2026-03-02T23:30:00Z");
        row("last week", "");
        row("7.30", "");
    }

    void resolvesTime()
    {
        QFETCH(QString, now);
        QFETCH(int, dayStartHour);
        QFETCH(QString, text);
        QFETCH(QString, expected);
        setClock(now);
        const ProcessResult result = runAll(
            u"settings edit --day-start %1; add General 1 --json --at \"%2\""_s.arg(dayStartHour).arg(text));
        QVERIFY2(result.exitCode == (expected.isEmpty() ? 2 : 0), result.description());
        QCOMPARE(stringField(result.json(), expected.contains(u'T') ? "time" : "date"), expected);
    }

    void editKeepsOmittedPartOfTime_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *before, const char *text, const char *expected) {
            QTest::addRow("%s to %s", before, text)
                << QString::fromLatin1(before) << QString::fromLatin1(text) << QString::fromLatin1(expected);
        };
        row("2026-03-01 07:30", "20:00", "2026-03-01T20:00:00+01:00");
        row("2026-03-01", "08:00", "2026-03-01T08:00:00+01:00");
        row("2026-03-01 07:30", "yesterday", "2026-03-03T07:30:00+01:00");
        row("2026-03-01 07:30", "2025-07-01", "2025-07-01T07:30:00+02:00");
        row("2026-03-01 07:30", "yesterday -", "2026-03-03");
        row("2026-03-01", "yesterday", "2026-03-03");
        row("2026-03-01T07:30:00+09:00", "08:00", "2026-03-01T08:00:00+09:00");
        row("2026-03-01T07:30:00+09:00", "yesterday 08:00", "2026-03-03T08:00:00+01:00");
    }

    void editKeepsOmittedPartOfTime()
    {
        QFETCH(QString, before);
        QFETCH(QString, text);
        QFETCH(QString, expected);
        const ProcessResult result =
            runAll(u"add General 1 --at \"%1\"; edit ID --json --at \"%2\""_s.arg(before, text));
        QCOMPARE(stringField(result.json(), expected.contains(u'T') ? "time" : "date"), expected);
    }

    void importedRowsWithEqualValuesHaveOwnShortIds()
    {
        const QString path = m_folder->filePath(u"scale.csv"_s);
        QVERIFY(overwriteFile(path, "Date,Weight\n2026-03-01,72.4\n2026-03-02,72.4\n2026-03-03,72.4\n"));
        const QString table = QString::fromUtf8(
            runAll(u"tracker add Weight; import %1 --tracker Weight --accept; list Weight"_s.arg(path))
                .output);
        const QStringList rows = table.trimmed().split(u'\n').mid(1);
        QCOMPARE(rows.size(), 3);
        for (const QString &row : rows) {
            const QStringList cells = row.split(u' ', Qt::SkipEmptyParts);
            const ProcessResult result = runAll(u"delete %1; undelete %1"_s.arg(cells[0]));
            QVERIFY2(result.output.contains(cells[1].toUtf8()), result.description());
        }
    }

    void resolvesPeriod_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("days");
        const auto row = [](const char *options, const char *days) {
            QTest::newRow(options) << QString::fromLatin1(options).replace(u'\'', u'"')
                                   << QString::fromLatin1(days);
        };
        row("Plain --period 'this week'", "2026-03-01 to 2026-03-07"); // The account's week starts on Sunday.
        row("Plain --period 'last month'", "2026-02-01 to 2026-02-28");
        row("Plain --period 'last year'", "2025-01-01 to 2025-12-31");
        row("Plain --period 2024-02", "2024-02-01 to 2024-02-29");
        row("Plain --from 2025 --to 'last week'", "2025-01-01 to 2026-02-28");
        row("Plain --from monday --to today", "2026-03-02 to 2026-03-04");
        row("Salary --period 'last month'", "2026-01-25 to 2026-02-24");
    }

    void resolvesPeriod()
    {
        QFETCH(QString, options);
        QFETCH(QString, days);
        const ProcessResult result = runAll(
            u"settings edit --week-start sunday; tracker add Plain; tracker add Salary --kind amount --month-start 25; stats "_s +
            options);
        QVERIFY2(result.output.contains(days.toUtf8()), result.description());
    }

    void todayListsDueItemsUntilTheyAreSettled()
    {
        QCOMPARE(
            runAll(
                u"tracker add Pill --template medication --reminder 08:00,20:00; "
                "tracker add Home --kind amount --field Amount:USD:2; "
                "recurring add Home 900 --on 5 --note Rent; tracker add Weight --template weight; add Weight 70kg"_s)
                .exitCode,
            0);
        setClock(u"2026-03-07T09:00:00+01:00"_s);
        const QByteArray text = runAll(u"today"_s).output.simplified();
        for (const char *part : {"Saturday, 2026-03-07. 2 items are due.", "Pill today, 08:00 none",
                                 "2026-03-05", "Rent", "3 days ago"})
            QVERIFY2(text.contains(part), text);
        const QJsonObject json = runAll(u"today --json"_s).json();
        QCOMPARE(stringField(json["reminders"_L1][0], "time"), u"08:00"_s);
        QCOMPARE(stringField(json["due"_L1][0], "note"), u"Rent"_s);
        QVERIFY(runAll(u"add Pill; due add rent; today"_s).output.contains("Nothing is due."));
    }

    void suggestsSimilarName_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("suggested");
        QTest::newRow("nearest of two") << u"Weihgt"_s << u"'Weight'"_s;
        QTest::newRow("case and accents") << u"HÉIHGT"_s << u"'Height'"_s;
        QTest::newRow("part") << u"eight"_s << u"'Height' or 'Weight'"_s;
        QTest::newRow("another word") << u"Car"_s << QString();
    }

    void suggestsSimilarName()
    {
        QFETCH(QString, typed);
        const ProcessResult result =
            runAll(u"tracker add Weight; tracker add Height; tracker add Gas; list "_s + typed);
        QCOMPARE(result.exitCode, 1);
        const QRegularExpression question(u"Did you mean (.*?)\\?"_s);
        QTEST(question.match(QString::fromUtf8(result.errorOutput)).captured(1), "suggested");
    }

    void rejectsAmbiguousName_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("advice");
        QTest::newRow("typing error") << u"add Wieght 70"_s << "Did you mean 'Weight'?"_ba;
        QTest::newRow("two are near") << u"add Eight 70"_s << "Did you mean 'Height' or 'Weight'?"_ba;
        QTest::newRow("start") << u"list hei"_s << "Did you mean 'Height'?"_ba;
        QTest::newRow("none is near") << u"add Bus 1"_s << "'Bus'. Run"_ba;
        QTest::newRow("missing quotes") << u"add Car 2 50000"_s << "'Car' or 'Car 2'"_ba;
        QTest::newRow("option for the day")
            << u"add Weight 70 --date yesterday"_s << "Did you mean '--at'?"_ba;
        QTest::newRow("command of another noun") << u"recurring delete Fee"_s << "'delete'. Run"_ba;
        QTest::newRow("two rules") << u"recurring edit Fee 5"_s << "for 2 in Weight"_ba;
    }

    void rejectsAmbiguousName()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, advice);
        const QByteArray rules =
            runAll(
                u"tracker add Weight; tracker add Height; tracker add Car --field A --field B; tracker add "
                u"\"Car 2\"; "
                "recurring add Height 1 --on 1 --note Fee; recurring add Weight 2 --on 2 --note Fee; recurring list"_s)
                .output;
        const ProcessResult result = runAll(command);
        QVERIFY2(result.exitCode > 0 && result.errorOutput.contains(advice), result.description());
        QCOMPARE(runAll(u"list"_s).output, QByteArray());
        QCOMPARE(runAll(u"recurring list"_s).output, rules);
    }

    void printsSamplesOfDocument_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("README") << QFINDTESTDATA("../../README.md");
        QTest::newRow("guide") << QFINDTESTDATA("../../resources/docs/command-line.md");
    }

    /// Runs the commands of all `console` blocks in one data folder. The ids of the document stand for the
    /// ids that the commands print at the same places.
    void printsSamplesOfDocument()
    {
        QFETCH(QString, path);
        m_client->setEnvironment(u"LC_ALL"_s,
                                 u"de_DE.UTF-8"_s); // The templates then use kilograms and euros.
        const QStringList samples = codeBlocks(path, u"console"_s).split(u"$ daybook-cli "_s).mid(1);
        QVERIFY(!samples.isEmpty());
        QHash<QString, QString> actualIds;
        for (QString sample : samples) {
            for (const auto &[documented, actual] : actualIds.asKeyValueRange())
                sample.replace(documented, actual);
            const ProcessResult result =
                m_client->runCli(QProcess::splitCommand(sample.section(u'\n', 0, 0)));
            QVERIFY2(result.exitCode == 0, sample.toUtf8() + result.description());
            QString expected = sample.section(u'\n', 1);
            const QString output = QString::fromUtf8(result.output);
            for (const QRegularExpressionMatch &id : shortIdPattern().globalMatch(sample.section(u'\n', 1))) {
                if (actualIds.key(id.captured()).isEmpty()) {
                    actualIds[id.captured()] = output.mid(id.capturedStart(), id.capturedLength());
                    expected.replace(id.captured(), actualIds[id.captured()]);
                }
            }
            if (!expected.isEmpty()) // A sample can omit its output.
                QCOMPARE(output, expected);
        }
    }

    /// The commands in `sh` blocks need files or a server, so only their names and options are checked.
    void documentsUseExistingCommandsAndOptions()
    {
        static const QRegularExpression commandPattern(uR"((?m)(?:^|\$\()daybook-cli ([^|#<>)\n]*))"_s);
        int count = 0;
        for (const QFileInfo &document :
             QDir(QFINDTESTDATA("../../resources/docs")).entryInfoList({u"*.md"_s})) {
            for (const QRegularExpressionMatch &match :
                 commandPattern.globalMatch(codeBlocks(document.filePath(), u"sh"_s))) {
                // The tutorial on fields adds this option.
                const QString command = match.captured(1).remove(u"--place"_s);
                const ProcessResult result = m_client->runCli(QProcess::splitCommand(u"help "_s + command));
                QVERIFY2(result.exitCode == 0, command.toUtf8() + result.description());
                ++count;
            }
        }
        QVERIFY(count > 0);
    }

private:
    static QRegularExpression shortIdPattern()
    {
        return QRegularExpression(u"(?<![-0-9a-f])[0-9a-f]{7}(?![-0-9a-f])"_s);
    }

    /// Returns the concatenated code blocks in \p language of the Markdown file \p path.
    static QString codeBlocks(const QString &path, const QString &language)
    {
        QString code;
        for (const QString &part :
             QString::fromUtf8(fileContents(path)).split(u"```%1\n"_s.arg(language)).mid(1))
            code += part.section(u"```"_s, 0, 0);
        return code;
    }

    void setClock(const QString &now)
    {
        // The extra seconds keep the minute, although the offset is rounded.
        const QDateTime time = QDateTime::fromString(now, Qt::ISODate).addSecs(2);
        m_client->setClockOffset(std::chrono::seconds(QDateTime::currentDateTime().secsTo(time)));
    }

    /// Runs \p commands until one fails, and returns the last result. ID is the entry that was added last.
    ProcessResult runAll(const QString &commands)
    {
        ProcessResult result;
        QString id;
        for (QString command : commands.split(u';')) {
            result = m_client->runCli(QProcess::splitCommand(command.replace("ID"_L1, id)));
            if (result.exitCode != 0)
                break;
            if (command.trimmed().startsWith("add "_L1))
                id = result.confirmedId();
        }
        return result;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Installation> m_client;
};

DAYBOOK_TEST(TestCliText)

} // namespace daybook::tst_clitext

#include "tst_clitext.moc"

#include "app/profile/profilepaths.h"
#include "tests/support/fulldisk.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTemporaryDir>

namespace daybook::tst_cli {

/// Tests the output and exit status of daybook-cli without a server.
class TestCli : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rejectsInvalidInput_data();
    void rejectsInvalidInput();
    void addsEditsAndDeletes();
    void preservesValuePrecision_data();
    void preservesValuePrecision();
    void acceptsNegativeValuesInAnyPosition();
#ifndef Q_OS_WIN
    void canonicalizesDataFolderPath();
#endif
    void filtersList();
    void sortsListAndFiltersByDate();
    void reportsUnusableDataFolder();
#ifndef Q_OS_WIN
    void reportsFileSizeLimitAsDiskFull();
#endif
    void recoversCorruptDatabase();
    void verifyCountsViolations();
    void acceptsAndDocumentsAllFaults();
};

void TestCli::rejectsInvalidInput_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("expectedText"); // The error message must contain this text.
    const auto row = [](const char *label, const QStringList &arguments, int exitCode,
                        const char *expectedText) {
        QTest::newRow(label) << arguments << exitCode << QByteArray(expectedText);
    };
    const auto words = [](const char *text) { return QString::fromUtf8(text).split(QLatin1Char(' ')); };
    row("noun without a command", words("tracker"), 2, "add, advance, archive");
    row("mistyped command", words("lsit"), 2, "Did you mean 'list'?");
    row("mistyped subcommand", words("tracker edti"), 2, "Did you mean 'edit'?");
    row("command without its noun", words("merge A B"), 2, "Did you mean 'tracker merge'?");
    row("help for a mistyped command", words("help sinc"), 2, "Did you mean 'sync'?");
    row("mistyped option", words("list --limt 3"), 2, "Did you mean '--limit'?");
    row("mistyped day", words("add General 1 --at yesterdy"), 2, "Did you mean 'yesterday'?");
    row("period as a time", words("add General 1 --at 2026-05"), 2, "yesterday");
    row("period and limit", words("list --period 2026 --from today"), 2, "--period");
    row("value before the tracker", words("add 72.4"), 1, "add Weight 72.4");
    row("tracker as an option", words("add 72.4 --tracker Weight"), 2, "add Weight 72.4");
    row("empty value with a note", words("add General --note x") << QString(), 2, "must be a number");
    row("tracker missing", words("add"), 2, "TRACKER");
    row("empty tracker", {QStringLiteral("add"), QString(), QStringLiteral("1")}, 2, "empty");
    row("text after the value", words("add General 5 apples"), 2, "--note");
    row("unknown command", words("frobnicate"), 2, "frobnicate");
    row("unknown option", words("list --frobnicate"), 2, "frobnicate");
    row("option of another command", words("add General 1 --limit 3"), 2, "--limit");
    row("value missing", words("add General"), 2, "VALUE");
    row("empty value", {QStringLiteral("add"), QStringLiteral("General"), QString()}, 2, "needs a VALUE");
    row("negative value with an option of another command", words("add General -5 --limit 3"), 2, "--limit");
    row("two values", words("add General 1 2"), 2, "one number without spaces");
    row("four decimals", words("add General 1.2345"), 2, "3 decimal places");
    row("not a number", words("add General twelve"), 2, "a number, not 'twelve'");
    row("too large", words("add General 1000000000000"), 2, "up to 999999999999.999");
    row("ambiguous date", words("add General 1 --at 01/02/2026"), 2, "RFC 3339");
    row("invalid date without time", words("add General 1 --at 2026-02-30"), 2, "does not exist");
    row("invalid date with time", words("add General 1 --at 2026-02-30T09:10:00Z"), 2, "does not exist");
    row("long tracker name", words("tracker add") << QString(65, u'x'), 1, "65 characters");
    row("entry of an unknown tracker", words("add Weight 1"), 1, "tracker add --template weight");
    row("ambiguous currency", words("tracker add Cash --field Amount:$"), 2, "CAD");
    row("due item without a rule", words("due add"), 2, "--all");
    row("long note",
        {QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1"), QStringLiteral("--note"),
         QString(2001, QLatin1Char('x'))},
        1, "note");
    row("unknown subcommand", words("tracker frobnicate"), 2, "tracker --help");
    row("unknown tracker", words("tracker archive Weight"), 1, "Weight");
    row("reversed target", words("tracker add Weight --target 9..1"), 2, "minimum");
    row("spending without a currency", words("tracker add Cash --field Amount --spending negative"), 2,
        "currency");
    row("unknown time zone", words("settings edit --time-zone Mars"), 2, "Mars");
    row("no entry id", words("edit 17 3"), 2, "17");
    row("no such entry", words("edit 0190a4f2-7f2e-4c3a-9d1e-0123456789ab 3"), 1, "entry");
    row("no such entry to delete", words("delete 0190a4f2-7f2e-4c3a-9d1e-0123456789ab"), 1, "entry");
    row("no such entry to show", words("show 0190a4f2-7f2e-4c3a-9d1e-0123456789ab"), 1, "entry");
    for (const char *commandName : {"retry", "discard", "resend"}) {
        const QString command = QString::fromLatin1(commandName);
        row(qPrintable(QStringLiteral("no entry id to %1").arg(command)), {command, QStringLiteral("17")}, 2,
            "17");
        row(qPrintable(QStringLiteral("no such entry to %1").arg(command)),
            {command, QStringLiteral("0190a4f2-7f2e-4c3a-9d1e-0123456789ab")}, 1, "entry");
    }
    row("unknown id prefix", words("show 0190"), 1, "0190");
    row("history of an unknown entry", words("history 0190a4f2-7f2e-4c3a-9d1e-0123456789ab"), 1, "entry");
    row("retry without a target", words("retry"), 2, "--all");
    row("retry with two targets", words("retry 0190 --all"), 2, "--all");
    row("limit and all", words("list --all --limit 3"), 2, "--limit");
    row("resolve without a choice", words("resolve 0190"), 2, "--keep");
    row("sign-out export to standard output", words("sign-out --export -"), 2, "--export");
    row("limit zero", words("list --limit 0"), 2, "--limit");
    row("bad filter", words("list --show some"), 2, "--show");
    row("bad fault", words("sync --fault meteor"), 2, "--fault: unknown fault");
    row("bad option of a fault", words("sync --fault html,percent=0"), 2, "percent");
    row("sync without account", words("sync"), 5, "sign-in");
    row("sign-out without account", words("sign-out"), 5, "sign-in");
    row("adopt without account", words("adopt"), 5, "daybook-cli sign-in");
    row("no server", words("sign-in --username ana"), 2, "--server");
    row("server with a query", words("sign-in --server http://127.0.0.1:1?x --username ana"), 2, "--server");
    row("no username", words("sign-in --server http://127.0.0.1:1"), 2, "--username");
    row("unreachable server", words("sign-in --server http://127.0.0.1:1 --username ana"), 1, "127.0.0.1:1");
}

void TestCli::rejectsInvalidInput()
{
    QFETCH(QStringList, arguments);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, expectedText);
    QTemporaryDir folder;
    const ProcessResult result = Installation(folder.path()).runCli(arguments, "some password\n");
    QVERIFY2(result.exitCode == exitCode, result.description());
    QVERIFY2(result.output.isEmpty(), result.description());
    QVERIFY2(result.errorOutput.startsWith("daybook-cli: ") && result.errorOutput.count('\n') == 1,
             result.description());
    QVERIFY2(result.errorOutput.contains(expectedText), result.description());

    const ProcessResult json =
        Installation(folder.path()).runCli(arguments << QStringLiteral("--json"), "some password\n");
    const QJsonObject error =
        QJsonDocument::fromJson(json.errorOutput).object().value(QLatin1String("error")).toObject();
    QVERIFY2(json.exitCode == exitCode && json.output.isEmpty(), json.description());
    QCOMPARE(error.value(QLatin1String("exitCode")).toInt(), exitCode);
    QVERIFY2(error.value(QLatin1String("message")).toString().toUtf8().contains(expectedText),
             json.description());
}

void TestCli::addsEditsAndDeletes()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    client.addTracker(QStringLiteral("Weight (kg)"));
    const ProcessResult addResult = client.runCli(
        {QStringLiteral("add"), QStringLiteral("Weight (kg)"), QStringLiteral("-70.25"),
         QStringLiteral("--at"), QStringLiteral("2026-01-13T09:10:00+09:00"), QStringLiteral("--json")});
    QVERIFY2(addResult.exitCode == 0, addResult.description());
    const QString id = addResult.json().value(QLatin1String("clientEntryId")).toString();
    QCOMPARE(addResult.json().value(QLatin1String("syncState")).toString(), QStringLiteral("local_only"));
    QCOMPARE(addResult.json().value(QLatin1String("time")).toString(),
             QStringLiteral("2026-01-13T09:10:00+09:00"));

    const ProcessResult editResult = client.runCli({QStringLiteral("edit"), id, QStringLiteral("--note"),
                                                    QStringLiteral("after a run"), QStringLiteral("--json")});
    QVERIFY2(editResult.exitCode == 0, editResult.description());
    QCOMPARE(editResult.json().value(QLatin1String("note")).toString(), QStringLiteral("after a run"));
    QCOMPARE(entryNumber(editResult.json()), -70.25);
    QCOMPARE(editResult.json().value(QLatin1String("tracker")).toString(), QStringLiteral("Weight (kg)"));

    QCOMPARE(client.runCli({QStringLiteral("delete"), id}).exitCode, 0);
    const ProcessResult listResult = client.runCli({QStringLiteral("list"), QStringLiteral("--json")});
    QVERIFY(listResult.json().value(QLatin1String("entries")).toArray().isEmpty());
    const ProcessResult verifyResult = client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
}

void TestCli::preservesValuePrecision_data()
{
    QTest::addColumn<QString>("input");
    QTest::addColumn<QByteArray>("printed");
    for (const auto &[input, printed] :
         {std::pair("0.1", "0.1"), std::pair("0.07", "0.07"), std::pair("1.00", "1"), std::pair("-0", "0"),
          std::pair("999999999999.999", "999999999999.999"),
          std::pair("-999999999999.999", "-999999999999.999"),
          std::pair("123456789012.345", "123456789012.345")})
        QTest::newRow(input) << QString::fromLatin1(input) << QByteArray(printed);
}

void TestCli::preservesValuePrecision()
{
    QFETCH(QString, input);
    QFETCH(QByteArray, printed);
    QTemporaryDir folder;
    const Installation client(folder.path());
    QCOMPARE(client.runCli({QStringLiteral("add"), QStringLiteral("General"), input}).exitCode, 0);
    const ProcessResult text = client.runCli({QStringLiteral("list")});
    QVERIFY2(text.output.simplified().split(' ').contains(printed), text.description());
    const ProcessResult json = client.runCli({QStringLiteral("list"), QStringLiteral("--json")});
    QVERIFY2(json.output.contains("\"number\": " + printed + "\n") ||
                 json.output.contains("\"number\": " + printed + ","),
             json.description());
}

void TestCli::acceptsNegativeValuesInAnyPosition()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    for (const char *line : {"add General -5", "add General -5 --note x", "add General --note x -5",
                             "add General --json -5", "add General --note -7 -5"}) {
        const ProcessResult result = client.runCli(QString::fromLatin1(line).split(QLatin1Char(' ')));
        QVERIFY2(result.exitCode == 0, result.description());
    }
    const QJsonArray entries = client.runCli({QStringLiteral("list"), QStringLiteral("--json")})
                                   .json()
                                   .value(QLatin1String("entries"))
                                   .toArray();
    QCOMPARE(entries.size(), 5);
    for (const QJsonValue &entry : entries)
        QCOMPARE(entryNumber(entry), -5.0);
    const QString id = entries.first().toObject().value(QLatin1String("clientEntryId")).toString();
    const ProcessResult editResult = client.runCli({QStringLiteral("edit"), id, QStringLiteral("-6.5")});
    QVERIFY2(editResult.exitCode == 0, editResult.description());
}

#ifndef Q_OS_WIN // On Windows, QFile::link() creates a shortcut instead of a symbolic link.
void TestCli::canonicalizesDataFolderPath()
{
    QTemporaryDir folder;
    QVERIFY(QDir().mkpath(folder.filePath(QStringLiteral("real"))));
    QVERIFY(QFile::link(folder.filePath(QStringLiteral("real")), folder.filePath(QStringLiteral("link"))));
    const ProfilePaths before(folder.filePath(QStringLiteral("link/new/data")));
    QCOMPARE(before.path(), ProfilePaths(folder.filePath(QStringLiteral("real/new/data"))).path());
    QVERIFY(QDir().mkpath(before.path()));
    QCOMPARE(ProfilePaths(folder.filePath(QStringLiteral("link/new/../new/data"))).path(), before.path());
}
#endif

void TestCli::filtersList()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    client.addTracker(QStringLiteral("Weight"));
    client.addTracker(QStringLiteral("Water"));
    for (const char *line : {"Weight 1 --note morning", "Weight 2 --note 100%", "Water 3"})
        QCOMPARE(client
                     .runCli(QStringList{QStringLiteral("add")} +
                             QString::fromLatin1(line).split(QLatin1Char(' ')))
                     .exitCode,
                 0);
    const auto count = [&client](const QStringList &options) {
        return client.runCli(QStringList{QStringLiteral("list"), QStringLiteral("--json")} + options)
            .json()
            .value(QLatin1String("entries"))
            .toArray()
            .size();
    };
    QCOMPARE(count({}), 3);
    QCOMPARE(count({QStringLiteral("--limit"), QStringLiteral("2")}), 2);
    QCOMPARE(count({QStringLiteral("Weight")}), 2);
    QCOMPARE(count({QStringLiteral("--search"), QStringLiteral("MORN")}), 1);
    QCOMPARE(count({QStringLiteral("--search"), QStringLiteral("wa 3")}), 1); // by its value
    QCOMPARE(count({QStringLiteral("--search"), QStringLiteral("wa 4")}), 0);
    QCOMPARE(count({QStringLiteral("--search"), QStringLiteral("100 weig")}), 1);
    QCOMPARE(count({QStringLiteral("--search"), QStringLiteral("ing")}), 1);
    QCOMPARE(count({QStringLiteral("--show"), QStringLiteral("attention"), QStringLiteral("--cause"),
                    QStringLiteral("FORBIDDEN")}),
             0);
    QCOMPARE(count({QStringLiteral("--show"), QStringLiteral("unsynced")}), 0); // No account is signed in.
}

void TestCli::sortsListAndFiltersByDate()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    const auto run = [&client](const QString &line) { return client.runCli(line.split(u' ')); };
    for (const char *line :
         {"tracker add b", "tracker add A", "tracker add C", "add b 2 --at 2026-04-30T23:30:00-10:00",
          "add A 3 --at 2026-05-01T00:30:00+09:00", "add C 1 --at 2026-05-02T12:00:00Z"})
        QCOMPARE(run(QLatin1String(line)).exitCode, 0);
    const auto trackerNames = [&run](const char *options) {
        QString text;
        const QJsonArray entries = run(QLatin1String("list --json ") + QLatin1String(options))
                                       .json()
                                       .value(QLatin1String("entries"))
                                       .toArray();
        for (const auto &entry : entries)
            text += entry.toObject().value(QLatin1String("tracker")).toString();
        return text.toLatin1();
    };
    QCOMPARE(trackerNames("--sort time"), "CAb"); // The date takes precedence over the instant.
    QCOMPARE(trackerNames("--reverse"), "bAC");
    QCOMPARE(trackerNames("--sort tracker"), "AbC");
    QCOMPARE(trackerNames("--sort value --reverse --limit 2"), "Ab");
    QCOMPARE(trackerNames("--from 2026-05-01"), "CA");
    QCOMPARE(trackerNames("--from 2026-05-01 --to 2026-05-01"), "A");
    for (const char *line :
         {"list --sort size", "list --to 2026-02-30", "list --from 2026-05-02 --to 2026-05-01"})
        QCOMPARE(run(QLatin1String(line)).exitCode, 2);
}

void TestCli::reportsUnusableDataFolder()
{
    QTemporaryDir folder;
    QFile blockingFile(
        folder.filePath(QStringLiteral("data"))); // A file occupies the path of the data folder.
    QVERIFY(blockingFile.open(QIODevice::WriteOnly));
    const ProcessResult result =
        Installation(folder.path())
            .runCli({QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1")});
    QCOMPARE(result.exitCode, 1);
    QVERIFY2(result.errorOutput.contains(folder.filePath(QStringLiteral("data")).toUtf8()),
             result.description());
    QCOMPARE(result.errorOutput.count('\n'), 1);
}

#ifndef Q_OS_WIN // Windows has no file size limit for a process.
void TestCli::reportsFileSizeLimitAsDiskFull()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    QCOMPARE(client.runCli({QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1")}).exitCode,
             0);
    ProcessResult result;
    {
        const FullDisk fullDisk;
        std::signal(SIGXFSZ, SIG_DFL); // The child inherits the default action, as from a shell.
        result = client.runCli({QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("2")});
    }
    QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("disk"), result.description());
    QVERIFY2(client.runCli({QStringLiteral("verify")}).output.contains("records: 1,"), result.description());
}
#endif

void TestCli::recoversCorruptDatabase()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    QCOMPARE(client.runCli({QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1")}).exitCode,
             0);
    const QString path = client.dataFolder() + QStringLiteral("/daybook3.sqlite");
    const QByteArray garbage(8192, 'x');
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    QCOMPARE(file.write(garbage), garbage.size());
    file.close();
    const ProcessResult result = client.runCli({QStringLiteral("list")});
    QCOMPARE(result.exitCode, 6);
    QCOMPARE(result.errorOutput.count('\n'), 1);
    QVERIFY2(result.errorOutput.contains("run daybook-cli rescue"), result.errorOutput);
    QVERIFY(file.open(QIODevice::ReadOnly)); // The corrupt file is unchanged.
    QCOMPARE(file.readAll(), garbage);
    file.close();
    const ProcessResult rescueResult = client.runCli({QStringLiteral("rescue"), QStringLiteral("--json")});
    QVERIFY2(rescueResult.exitCode == 0, rescueResult.description());
    QVERIFY(QFile::exists(rescueResult.json().value(QStringLiteral("kept")).toString()));
    QCOMPARE(client.runCli({QStringLiteral("verify")}).exitCode, 0);
}

void TestCli::verifyCountsViolations()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    for (const char *value : {"1", "2", "3"})
        QCOMPARE(client.runCli({QStringLiteral("add"), QStringLiteral("General"), QString::fromLatin1(value)})
                     .exitCode,
                 0);
    const QString connection = QStringLiteral("breaking");
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), connection);
        database.setDatabaseName(client.dataFolder() + QStringLiteral("/daybook3.sqlite"));
        QVERIFY(database.open());
        QSqlQuery query(database);
        QVERIFY2(query.exec(QStringLiteral("UPDATE entries SET sync_state = 1")),
                 qPrintable(query.lastError().text()));
    }
    QSqlDatabase::removeDatabase(connection);
    const ProcessResult text = client.runCli({QStringLiteral("verify")});
    QVERIFY2(text.exitCode == 6, text.description());
    const ProcessResult json = client.runCli({QStringLiteral("verify"), QStringLiteral("--json")});
    QVERIFY2(json.exitCode == 6, json.description());
    const int violationCount = json.json().value(QLatin1String("found")).toInt();
    QVERIFY2(violationCount >= 3, json.description());
    QCOMPARE(json.json().value(QLatin1String("findings")).toArray().size(), violationCount);
    QVERIFY2(text.output.contains("violations: " + QByteArray::number(violationCount) + '\n'),
             text.description());
}

void TestCli::acceptsAndDocumentsAllFaults()
{
    QTemporaryDir folder;
    const Installation client(folder.path());
    QStringList sync = {QStringLiteral("sync")};
    for (const char *fault :
         {"lose-request,times=1", "lose-reply,percent=50,seed=3", "cut-reply", "endless-reply", "latency=100",
          "status=401", "status=403", "status=409", "status=412", "status=413", "status=422",
          "status=429,retry-after=1", "status=500", "status=503", "html", "mix,percent=30,seed=7,times=9"})
        sync << QStringLiteral("--fault") << QString::fromLatin1(fault);
    const ProcessResult result = client.runCli(sync);
    QVERIFY2(result.exitCode == 5,
             result.description()); // The faults are valid, but no account is signed in.
    const ProcessResult help = client.runCli({QStringLiteral("sync"), QStringLiteral("--help")});
    for (const char *name :
         {"lose-request", "lose-reply", "cut-reply", "endless-reply", "latency=MS",
          "status=CODE[,retry-after=S]", "html", "mix", "412", ",times=N", ",percent=P", ",seed=N"})
        QVERIFY2(help.output.contains(name), name);
}

DAYBOOK_TEST(TestCli)

} // namespace daybook::tst_cli

#include "tst_cli.moc"

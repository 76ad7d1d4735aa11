#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_clitrackers {

using namespace Qt::StringLiterals;

namespace {

ProcessResult run(const Installation &device, const char *line)
{
    return device.runCli(QProcess::splitCommand(QString::fromUtf8(line)));
}

/// Runs \p lines in order, and returns a description of the first failure.
QByteArray runAll(const Installation &device, std::initializer_list<const char *> lines)
{
    for (const char *line : lines) {
        if (const ProcessResult result = run(device, line); result.exitCode != 0)
            return line + (": " + result.description());
    }
    return {};
}

/// Returns the member \p name of each object in \p array.
QStringList members(const QJsonValue &array, const char *name)
{
    QStringList texts;
    for (const QJsonValue &object : array.toArray())
        texts += stringField(object, name);
    return texts;
}

QStringList trackerNames(const Installation &device)
{
    return members(run(device, "tracker list --json").json()["trackers"_L1], "name");
}

QJsonValue parseJson(const char *text) { return QJsonDocument::fromJson(text).object(); }

} // namespace

/// Tests the commands of daybook-cli for trackers, account settings and sample data.
class TestCliTrackers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void recordsSeveralValues()
    {
        const QTemporaryDir folder;
        const Installation client(folder.path());
        QCOMPARE(runAll(client,
                        {"tracker add BP --field Systolic:mmHg --field Diastolic:mmHg --field Rest::duration",
                         "tracker rename bp Pressure"}),
                 QByteArray());
        const QJsonObject added =
            run(client, R"(add pressure 120/80 0:30 --at 2026-03-02T01:00 --json)").json();
        QCOMPARE(members(run(client, "tracker list --json").json()["trackers"_L1], "id"),
                 QStringList(stringField(added, "trackerId")));
        QCOMPARE(stringField(added, "tracker"), u"Pressure"_s);
        QCOMPARE(added["values"_L1], parseJson(R"({"systolic":{"number":120,"unit":"mmHg"},
            "diastolic":{"number":80,"unit":"mmHg"},"rest":{"number":1800,"unit":"s"}})"));
        QCOMPARE(run(client, "add Pressure 1/2/3/4").exitCode, 2);
        QCOMPARE(run(client, "add Pressure 1:30").exitCode, 2);
        QCOMPARE(client.runCli({u"tracker"_s, u"add"_s, u" "_s}).exitCode, 2);

        const QString id = stringField(added, "clientEntryId");
        QCOMPARE(client.runCli({u"edit"_s, id, u"121"_s}).exitCode, 0);
        QVERIFY(run(client, "list Pressure --plain").output.contains(" 121/80/0:30 "));
        QCOMPARE(client.runCli({u"edit"_s, id, u"/-/1:00"_s, u"--json"_s}).json()["values"_L1],
                 parseJson(R"({"systolic":{"number":121,"unit":"mmHg"},"rest":{"number":3600,"unit":"s"}})"));

        const QJsonObject edited = run(client, "tracker edit Pressure --remove-field Rest --target "
                                               "Diastolic=..85 --reminder 7:30,mon --json")
                                       .json();
        QCOMPARE(members(edited["fields"_L1], "key"), (QStringList{u"systolic"_s, u"diastolic"_s}));
        QCOMPARE(edited["fields"_L1][1]["max"_L1].toInt(), 85);
        QCOMPARE(edited["reminder"_L1],
                 parseJson(R"({"time":"07:30","times":["07:30"],"days":["monday"],"dayOfMonth":null})"));
        QVERIFY(client.runCli({u"show"_s, id}).output.contains("1:00"));
        QCOMPARE(run(client, "tracker delete Pressure").exitCode, 2);

        // The entry was recorded at midnight, so it now belongs to the previous day.
        QCOMPARE(run(client, "settings edit --day-start 4 --json").json()["dayStartHour"_L1].toInt(), 4);
        QVERIFY(run(client, "export - --tracker Pressure --to 2026-03-01").output.contains(id.toUtf8()));
        QVERIFY(!run(client, "export - --from 2026-03-02").output.contains(id.toUtf8()));
    }

    void neverGuessesMeterReplacement()
    {
        const QTemporaryDir folder;
        const Installation client(folder.path());
        QCOMPARE(runAll(client, {"tracker add Gas --template gas", "add Gas 5400 --at 2026-01-01"}),
                 QByteArray());
        const ProcessResult lower = run(client, "add Gas 3 --at 2026-01-16");
        QVERIFY2(lower.exitCode == 0 && lower.errorOutput.contains("--old-meter"), lower.description());
        const QString id = lower.confirmedId();
        QVERIFY(!client.runCli({u"show"_s, id, u"--json"_s}).json().contains(u"replacedReadings"));
        const ProcessResult replaced = client.runCli({u"edit"_s, id, u"--old-meter=5550"_s, u"--json"_s});
        QCOMPARE(replaced.json()["replacedReadings"_L1],
                 parseJson(R"({"reading":{"number":5550,"unit":"m³"}})"));
        QCOMPARE(replaced.errorOutput, QByteArray());
        for (const char *line :
             {"add Gas 163 --at 2026-02-01", "add Gas 162 --confirm", "add Gas 5500 --at 2026-01-10"})
            QCOMPARE(run(client, line).errorOutput, QByteArray());
        QVERIFY(run(client, "add Gas 5551 --at 2026-01-12").errorOutput.contains("above the next"));
    }

    void repeatsInterruptedUnitCorrection_data()
    {
        QTest::addColumn<int>("writeCount");
        QTest::newRow("among the entries") << 550;
        QTest::newRow("among the settings") << 605; // A dry run of the three settings precedes the entries.
    }

    void repeatsInterruptedUnitCorrection()
    {
        QFETCH(const int, writeCount);
        SystemFixture system;
        QVERIFY(system.isReady());
        Installation &client = system.client;
        QCOMPARE(runAll(client, {"tracker add Home --kind amount --field Amount:USD --target ..800",
                                 "recurring add Home 2 --on daily --from 2020-01-01 --until 2021-08-22",
                                 "due add --all"}),
                 QByteArray());
        const auto countIn = [&client](const char *unit) {
            return run(client, "list --all --json").output.count(unit);
        };
        QCOMPARE(countIn("USD"), 600);

        const char *correction = "tracker correct-unit Home EUR --targets correct --json";
        client.setEnvironment(u"DAYBOOK_CRASH_AT"_s, u"record-inserted:%1"_s.arg(writeCount));
        QCOMPARE(run(client, correction).exitCode, failpointExitCode);
        client.unsetEnvironment(u"DAYBOOK_CRASH_AT"_s);
        const qsizetype remaining = countIn("USD");
        QVERIFY(remaining < 600);

        QCOMPARE(run(client, correction).json()["corrected"_L1].toInt(-1), remaining);
        QCOMPARE(countIn("EUR"), 600);
        const QJsonValue field =
            run(client, "tracker list --json").json().value(u"trackers")[0][u"fields"][0];
        QCOMPARE(stringField(field, "unit"), u"EUR"_s);
        QCOMPARE(field[u"max"].toInt(), 800);
        QCOMPARE(run(client, correction).json()["corrected"_L1].toInt(-1), 0);
    }

    void addsSampleDataOnlyOnce()
    {
        const QTemporaryDir folder;
        const Installation client(folder.filePath(u"empty"_s));
        const int count = run(client, "add-sample-data --json").json()["entries"_L1].toInt();
        QVERIFY(count > 1500 && count < 1900);
        QCOMPARE(runAll(client, {R"x(tracker delete "Electricity (Sample)" --yes)x"}), QByteArray());
        QCOMPARE(QJsonValue(run(client, "add-sample-data --json").json()),
                 parseJson(R"({"entries":0,"trackers":0})"));
        QCOMPARE(trackerNames(client).size(), 7);

        const Installation used(folder.filePath(u"used"_s));
        QCOMPARE(run(used, "add General 1").exitCode, 0);
        QCOMPARE(run(used, "add-sample-data").exitCode, 1);
    }

    void twoDevicesConverge()
    {
        const SystemFixture setup;
        QVERIFY(setup.isReady());
        const Installation &first = setup.client;
        const Installation second(setup.path(u"second"_s));
        QCOMPARE(runAll(second, {"settings edit --day-start 4"}), QByteArray());
        QVERIFY(setup.signInOn(second));
        QCOMPARE(run(second, "adopt --json").json()["adopted"_L1],
                 QJsonValue(0));                              // A setting is not an entry.
        QCOMPARE(run(second, "add-sample-data").exitCode, 1); // The account's data is unknown before a sync.

        // Both devices give the field of Distance another unit.
        QCOMPARE(runAll(first,
                        {"tracker add Weight --field Mass:kg", "tracker add Mass --field Mass:kg",
                         "tracker add Water --template count", "tracker add Distance --field Run:m", "sync"}),
                 QByteArray());
        QCOMPARE(runAll(second, {"sync", "tracker edit Distance --field Run:mi"}), QByteArray());
        QCOMPARE(runAll(first, {"tracker edit Distance --field Run:km", "sync"}), QByteArray());
        QCOMPARE(run(second, "sync").exitCode, 4);
        const QJsonObject conflicts = run(second, "list --show conflicts --json").json();
        QCOMPARE(members(conflicts["otherRecords"_L1], "name"), QStringList(u"Distance"_s));
        QVERIFY(conflicts["entries"_L1].toArray().isEmpty());
        const QString id = members(conflicts["otherRecords"_L1], "id").first().right(8);
        const QByteArray shown = second.runCli({u"show"_s, id}).output;
        QVERIFY2(shown.contains("(km)") && shown.contains("(mi)"), shown);
        QCOMPARE(second.runCli({u"delete"_s, id}).exitCode, 2);
        QCOMPARE(second.runCli({u"resolve"_s, id, u"--keep=both"_s}).exitCode, 2);
        QCOMPARE(second.runCli({u"resolve"_s, id, u"--keep=theirs"_s}).exitCode, 0);

        // The second device saves entries for trackers that the first has already removed.
        QCOMPARE(runAll(first, {"tracker merge Mass Weight", "tracker delete Water", "sync"}), QByteArray());
        QCOMPARE(trackerNames(first), (QStringList{u"Distance"_s, u"Weight"_s}));
        QCOMPARE(runAll(second, {"add Mass 70", "add Water", "sync"}), QByteArray());
        QCOMPARE(runAll(first, {"sync", "verify --remote"}), QByteArray());
        for (const Installation *device : {&first, &second}) {
            QCOMPARE(trackerNames(*device), (QStringList{u"Distance"_s, u"Mass"_s, u"Water"_s, u"Weight"_s}));
            QCOMPARE(members(run(*device, "list --json").json()["entries"_L1], "tracker"),
                     (QStringList{u"Water"_s, u"Mass"_s}));
        }
    }
};

DAYBOOK_TEST(TestCliTrackers)

} // namespace daybook::tst_clitrackers

#include "tst_clitrackers.moc"

#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QRegularExpression>

namespace daybook::tst_household {

using namespace Qt::StringLiterals;

/// Runs scripts of daybook-cli commands on two devices of one account, with a real server.
///
/// A line `A: COMMAND` runs a command on the device A or B, which must succeed. A line that continues with
/// `=> PATTERN` instead requires that the output matches the regular expression, with all white space reduced
/// to single spaces. `AB:` runs the command on both devices. `sync` syncs both devices without a conflict,
/// and `sign in B` signs in the device B, which starts without an account. Its locale is American, and that
/// of A is German.
class TestHousehold : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsMeaningOfValues_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(script);
        };
        row("two people use one template", R"(
            sign in B
            A: tracker add Pressure --template blood-pressure
            A: tracker rename Pressure Mom
            A: add 150/95 --tracker Mom
            B: tracker add Pressure --template blood-pressure
            B: tracker rename Pressure Ana
            B: add 110/70 --tracker Ana
            sync
            AB: list --tracker Mom => ^synced \S+ 150/95 \S+ Mom$
            AB: list --tracker Ana => ^synced \S+ 110/70 \S+ Ana$)");
        row("a renamed tracker does not attract its former name", R"x(
            A: tracker add Weight --template weight
            A: tracker rename Weight Baby
            A: tracker add Weight --template weight
            A: sync
            B: add 71 --tracker Weight
            sign in B
            B: adopt
            sync
            AB: list => ^synced \S+ 71 \S+ Weight( \(2\))?$
            A: add 72 --tracker "Weight (2)" => Several trackers
            A: import FOLDER/any.csv --tracker Weight => Several trackers
            AB: add 72 --tracker Weight => Several trackers are named 'Weight'.* 'Weight~\w+' for Weight; 'Weight~\w+' for Weight \(2\))x");
        row("fields in another order", R"(
            sign in B
            A: tracker add Power --field Day:kWh --field Night:kWh
            A: add 1/2 --tracker Power --at 2026-01-01
            B: tracker add Strom --field Night:Wh --field Day:kWh
            B: add 4000/3 --tracker Strom --at 2026-01-02
            sync
            A: tracker merge Strom Power => Night \(Wh\) -> Night \(kWh\) Day \(kWh\) -> Day \(kWh\)
            sync
            AB: list => 2026-01-02 3/4 \S+ Power synced 2026-01-01 1/2)");
        row("the display unit changes while a device is offline", R"(
            sign in B
            A: tracker add Weight --field Weight:kg:1 --target ..80
            A: add 80 --tracker Weight
            sync
            A: tracker edit Weight --field Weight:lb
            A: add 176.4lb --tracker Weight
            B: add 80 --tracker Weight
            sync
            AB: list => ^(synced \S+ 176.4 lb \S+ Weight ?){3}$
            AB: stats Weight => overall( \(partial\))? 3 176.4 176.4 176.4 target: 0 below, 2 within, 1 above
            AB: stats Weight --json => "mean": 80.005)");
        row("a bare number is in the stored unit", R"(
            A: tracker add Weight --field Weight:kg:1
            A: add 80 --tracker Weight
            A: tracker edit Weight --field Weight:lb
            A: add 80 --tracker Weight => 80 means 80 kg
            A: list => ^(\S+ \S+ 176.4 lb \S+ Weight ?){2}$)");
        row("currencies are never added", R"(
            A: tracker add Expenses --kind amount --field Amount:$
            A: add 5 --tracker Expenses
            B: tracker add Ausgaben --kind amount --field Amount:€
            B: add 7 --tracker Ausgaben
            sign in B
            B: adopt
            sync
            B: tracker merge Ausgaben Expenses => cannot become
            B: tracker edit Expenses --field Amount:€ => cannot be converted
            AB: stats Expenses --json => "exactTotal": "5")");
        row("an export in another unit keeps its unit", R"(
            A: add 1 --tracker Weight --at 2026-01-01
            A: export FOLDER/before.json
            A: tracker edit Weight --field Value:kg
            B: import FOLDER/before.json
            B: tracker edit Weight --field Value:lb
            B: add 160 --tracker Weight --at 2026-01-02
            B: export FOLDER/pounds.json
            A: import FOLDER/pounds.json
            A: import FOLDER/pounds.json
            A: list => ^\S+ 2026-01-02 160 \S+ Weight( \(2\))? \S+ 2026-01-01 1 \S+ Weight( \(2\))?$
            A: tracker list => Value \(kg\).*Value \(lb\)|Value \(lb\).*Value \(kg\))");
        row("a CSV export keeps its unit", R"(
            A: tracker add Weight --field Weight:kg:1
            A: tracker add Height --field Height:cm
            B: tracker add Weight --field Weight:lb
            B: add 160 --tracker Weight --at 2026-01-02
            B: export FOLDER/pounds.csv
            A: import FOLDER/pounds.csv --tracker Height --json => "added": 0
            A: import FOLDER/pounds.csv --tracker Weight
            A: list => ^\S+ 2026-01-02 72.6 \S+ Weight$)");
        row("both devices choose the first unit", R"(
            sign in B
            A: tracker add Body
            sync
            A: tracker edit Body --field Value:kg
            A: add 80 --tracker Body --at 2026-01-01
            B: tracker edit Body --field Value:lb
            B: add 176 --tracker Body --at 2026-01-02
            sync
            AB: export - => ,176,Body[^ ]*,lb,.*,80,Body[^ ]*,kg,|,80,Body[^ ]*,kg,.*,176,Body[^ ]*,lb,)");
        row("ratings keep their scale", R"(
            A: tracker add Mood --field Mood::rating=Bad,OK,Good --field Run::check --target Run=3.. --per week
            A: add Good --tracker Mood
            A: tracker edit Mood --field Mood::rating=Awful,Bad,OK,Good,Great => add a new field
            A: tracker edit Mood --field Mood::rating=Low,OK,High
            A: list => 3 High)");
        row("the server loses a confirmed edit", R"(
            sign in B
            A: tracker add Water --kind amount --default 1 --reminder 08:00 --target 5..
            sync
            A: tracker edit Water --default 2 --reminder 09:00 --target 8..
            A: sync
            lose the server
            B: adopt
            B: sync
            A: adopt
            A: sync => conflicts: 1
            A: resolve --all --keep mine
            sync
            AB: tracker list --json => "defaultValue": 2.*"min": 8.*"09:00")");
        row("both devices add a field", R"(
            sign in B
            A: tracker add Body --field Weight:kg
            sync
            A: tracker edit Body --field Fat:%
            A: add /20 --tracker Body --at 2026-01-01
            B: tracker edit Body --field Waist:cm --rename-field Weight=Mass
            B: add 80/90 --tracker Body --at 2026-01-02
            sync
            AB: tracker list => Mass \(kg\) Fat \(%\) Waist \(cm\)$
            AB: list => 2026-01-02 80//90 .* 2026-01-01 /20 )");
        row("a merged name leads to the target", R"(
            sign in B
            A: tracker add Old --field Weight:lb
            A: tracker add New --field Weight:kg
            sync
            A: tracker merge Old New
            B: add 100 --tracker Old --at 2026-01-01
            sync
            AB: list => ^synced 2026-01-01 100 \S+ Old$
            B: add 220.462 --tracker Old --at 2026-01-02
            B: tracker merge Old New
            sync
            AB: list => 2026-01-02 100 \S+ New synced 2026-01-01 45.36 \S+ New$)");
        row("opposite merges", R"(
            sign in B
            A: add 1 --tracker Old
            A: add 2 --tracker New
            sync
            A: tracker merge Old New
            B: tracker merge New Old
            sync
            AB: tracker list => New .*\[merged\].* Old .*\[merged\]
            B: add 3 --tracker Old
            B: tracker merge Old New
            sync
            AB: tracker list => ^New measurement \S+ Value$
            AB: stats New => overall( \(partial\))? 3 2 1 3)");
        row("weeks start on one day", R"(
            sign in B
            A: tracker add Runs --kind amount
            A: add 5 --tracker Runs --at 2026-03-01
            A: add 3 --tracker Runs --at 2026-03-02
            B: tracker add Other
            sync
            AB: stats Runs --by week => 2026-02-23 \(partial\) 1 .* 2026-03-02 \(partial\) 1
            B: settings --week-start sunday
            sync
            AB: stats Runs --by week => total 2026-03-01 \(partial\) 2 )");
        row("fields of several kinds", R"(
            A: tracker add Fuel --field Odometer:km --field Volume:L --field Price:EUR --field-kind Odometer=meter --field-kind Volume=amount
            A: add 1000/40/1.5 --tracker Fuel --at 2026-01-01
            A: add 1500/30/1.7 --tracker Fuel --at 2026-01-11
            A: add --note Tires --tracker Fuel --at 2026-01-12
            A: stats Fuel => Odometer.* overall \(partial\) 2 500 .*Volume.* overall 2 35 30 40 70 .*Price.* overall 2 1.6 1.5 1.7$)");
    }

    void keepsMeaningOfValues()
    {
        QFETCH(const QString, script);
        SystemFixture system;
        QVERIFY(system.isReady());
        Installation second(system.path(u"second"_s));
        system.client.setEnvironment(u"LC_ALL"_s, u"de_DE.UTF-8"_s);
        second.setEnvironment(u"LC_ALL"_s, u"en_US.UTF-8"_s);
        for (const QString &untrimmed : script.split(u'\n', Qt::SkipEmptyParts)) {
            const QString line = untrimmed.trimmed();
            if (line == u"sign in B") {
                QVERIFY(system.signInOn(second));
                continue;
            }
            if (line == u"lose the server") {
                QCOMPARE(system.server.terminate(), 0);
                QVERIFY(QFile::remove(system.path(u"server.sqlite"_s)));
                QVERIFY(system.server.addAccount(u"ana"_s, u"a long password"_s) && system.server.start());
                QVERIFY(system.signInOn(system.client) && system.signInOn(second));
                continue;
            }
            const bool isSync = line == u"sync";
            const QString command = isSync ? line : line.section(u": "_s, 1).section(u" => "_s, 0, 0);
            const QString pattern = line.section(u" => "_s, 1);
            for (const QChar device : isSync ? u"ABA"_s : line.section(u':', 0, 0)) {
                const ProcessResult result = (device == u'A' ? system.client : second)
                                                 .runCli(QProcess::splitCommand(command).replaceInStrings(
                                                     u"FOLDER"_s, system.path({})));
                const QString output = QString::fromUtf8(result.errorOutput + result.output).simplified();
                QVERIFY2(pattern.isEmpty() ? result.exitCode == 0
                                           : output.contains(QRegularExpression(pattern)),
                         (device + u": "_s + line + u'\n').toUtf8() + result.description());
            }
        }
    }
};

DAYBOOK_TEST(TestHousehold)

} // namespace daybook::tst_household

#include "tst_household.moc"

#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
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
/// of A is German. `file NAME: TEXT` writes FOLDER/NAME, with `|` for a line break. SAMPLES is the folder of
/// the import samples. NEWEST is the id of the newest entry, and SAME repeats that id. `today is DATE` sets
/// the clocks of both devices to the noon of that day.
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
            B: adopt --yes
            B: sync
            A: adopt --yes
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

    void keepsMeaningOfValues() { runScript(); }

    void importsEachRowOnce_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(script);
        };
        row("a suggestion is confirmed once per destination", R"(
            sign in B
            file 1.csv: Date,Mood,Pain|03/02/2026,1,0
            file 2.csv: Date,Mood,Pain|03/04/2026,2,0
            file 3.csv: Date,Mood,Pain|03/05/2026,3,1
            file 4.csv: Date,Mood,Pain|15/03/2026,4,0
            A: import FOLDER/1.csv --accept => ambiguous.* --dates month-first
            A: import FOLDER/1.csv --dates month-first --tracker Mom => add --accept
            A: list --json => "entries": \[ \]
            A: import FOLDER/1.csv --dates month-first --tracker Mom --accept
            sync
            B: import FOLDER/2.csv --tracker Mom
            B: import FOLDER/3.csv --tracker Mom => add --accept.* new field Pain
            B: import FOLDER/4.csv --tracker Mom => add --accept
            B: import FOLDER/2.csv --tracker Dad => add --accept
            B: import FOLDER/2.csv --tracker Dad --accept
            B: import FOLDER/3.csv --accept => Several trackers fit
            B: list --tracker Mom => ^\S+ 2026-03-04 2 \S+ Mom \S+ 2026-03-02 1 \S+ Mom$)");
        row("a given profile needs no confirmation", R"(
            file 1.csv: Date,Mass|2026-02-14,160
            file 2.csv: Date,Mass,Waist|2026-02-15,161,90
            A: import FOLDER/1.csv --unit 2=lb --dry-run --save-profile FOLDER/profile.json
            B: import FOLDER/1.csv --profile FOLDER/profile.json
            B: tracker list => Mass \(lb\)
            B: import FOLDER/2.csv --profile FOLDER/profile.json --accept => does not describe.* --role 3=ignore
            B: import FOLDER/2.csv --profile FOLDER/1.csv => profile is invalid)");
        row("undo removes only what the file has added", R"(
            A: import SAMPLES/calf.csv --tracker Calf --accept
            A: import SAMPLES/neck.csv --tracker Neck --accept => added: 3,
            A: import SAMPLES/neck.csv --tracker Neck --undo => Deleted 3 entries
            A: list => ^\S+ 2026-02-28 39 \S+ Calf \S+ 2026-02-21 37.5 \S+ Calf \S+ 2026-02-14 38 \S+ Calf$
            A: import SAMPLES/again-first.csv --accept
            A: import SAMPLES/again-longer.csv --accept => added: 1,
            A: import SAMPLES/again-longer.csv --undo => Deleted 1 entry
            A: import SAMPLES/again-longer.csv => added: 1,
            A: import SAMPLES/again-first.csv --tracker Other --accept => already has nearly all)");
        row("longer exports", R"(
            A: import SAMPLES/sleep-first.csv --accept
            A: import SAMPLES/sleep-longer.csv --accept => added: 1, changed: 0, duplicates: 2,
            B: import SAMPLES/score-first.csv --accept
            B: import SAMPLES/score-longer.csv --accept => added: 1, changed: 0, duplicates: 2,
            B: import SAMPLES/card-february.csv
            B: import SAMPLES/card-march.csv
            B: list --tracker Amount => 03-15 53.15 .* -6.20 .* -40.75 .* -12.40)");
        row("values without a unit", R"(
            A: import SAMPLES/weight-kg.csv --accept
            A: import SAMPLES/weight-no-unit.csv --accept => Nothing was imported. Add --unit 2=lb
            A: import SAMPLES/weight-no-unit.csv --accept --unit 2=lb
            A: list => 2026-02-17 73.84/23.3 .* 2026-02-16 74.12/23.4 )");
        row("signs", R"(
            file bank.csv: Date,Amount|2026-02-14,-5
            file card.csv: Day,Cost|2026-02-15,7
            A: tracker add Expenses --template expenses
            A: import FOLDER/bank.csv --tracker Expenses --accept
            A: list => 2026-02-14 5.00
            B: import FOLDER/bank.csv --tracker Bank --accept
            B: import FOLDER/card.csv --tracker Bank --accept => Nothing was imported. Add --invert
            B: import FOLDER/card.csv --tracker Bank --accept --invert
            B: list => 2026-02-15 -7 )");
        row("typed entries and corrected rows", R"(
            file 1.csv: Date,Weight,Note|2026-02-14,70,|2026-02-15,71,|2026-02-16,72,
            file 2.csv: Date,Weight,Note|2026-02-14,70,|2026-02-15,71,party|2026-02-16,72.5,
            A: add 70 --tracker Weight --at 2026-02-14T07:12
            A: import FOLDER/1.csv --accept => added: 2, changed: 0, duplicates: 1,
            A: import FOLDER/2.csv --accept => resemble an existing entry: 2
            A: import FOLDER/2.csv --similar update => added: 0, changed: 2, duplicates: 1,
            A: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 3,
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,
            B: import FOLDER/1.csv --accept
            B: import FOLDER/2.csv --similar keep-both => added: 2, changed: 0, duplicates: 1,
            B: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 3,)");
        row("a corrected payment among others", R"(
            file 1.csv: Date,Payee,Amount|2026-03-01,Bakery,-3|2026-03-01,Rent,-80|2026-03-02,Kiosk,-1
            file 2.csv: Date,Payee,Amount|2026-03-01,Bakery,-3|2026-03-01,Rent,-800|2026-03-02,Pharmacy,-17
            A: import FOLDER/1.csv --accept
            A: import FOLDER/2.csv => Rent.*resemble an existing entry: 1\.
            A: import FOLDER/2.csv --similar update => added: 1, changed: 1, duplicates: 1,)");
        row("one header for two banks or accounts", R"(
            file 1.csv: Account;DE11 1111||Date;Payee;Amount|2026-03-01;Fee;-5
            file 2.csv: Account;DE22 2222||Date;Payee;Amount|2026-03-01;Fee;-5
            file 3.csv: Account;DE11 1111||Date;Payee;Amount|2026-03-02;Tea;2|2026-03-03;Bus;3|2026-03-04;Cake;4
            A: import FOLDER/1.csv --accept
            A: import FOLDER/2.csv => resemble
            A: import FOLDER/3.csv => Add --invert)");
        row("each sheet keeps its profile", R"x(
            A: import SAMPLES/sheets-with-one-header.ods --scale 2.2=10 --accept => added: 4,
            A: import SAMPLES/sheets-with-one-header.ods => added: 0, changed: 0, duplicates: 4,
            A: list --tracker "Weight (Dog)" => ^\S+ 2026-02-14 45 )x");
        row("a spreadsheet export has replaced meters and other zones", R"(
            A: tracker add Gas --template gas
            A: add 900 --tracker Gas --at 2026-01-01
            A: add 5 --tracker Gas --at 2026-02-01 --old-meter 950
            A: add 25 --tracker Gas --at 2026-03-01T09:00+09:00
            A: add 7 --at 2026-03-02
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 4,
            B: import FOLDER/sheet.csv --accept => added: 4,
            AB: stats Gas --json => "exactTotal": "70"
            B: list => ^\S+ 2026-03-02 7 \S+ \S+ 2026-03-01T09:00:00\+09:00 25 )");
        row("a tracker is named like a direction or a unit", R"(
            file 1.csv: Date,Tracker,Count|2026-01-01,Steps,8000|2026-01-02,Steps,9000
            A: tracker add Expenses --template expenses
            A: add 11 --tracker Expenses --at 2026-01-01T09:00:01.250Z
            A: add 22 --tracker Expenses --at 2026-01-02T09:00:02.500Z
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 2,
            A: import FOLDER/sheet.csv --tracker Other --accept => already has nearly all
            B: import FOLDER/sheet.csv --accept => added: 2,
            B: list --tracker Expenses => ^\S+ \S+ 22.00 .* 11.00
            B: import FOLDER/1.csv --accept => new tracker 'Steps')");
        row("another tracker has the rows with another UTC offset", R"(
            file 1.csv: Time,Count|2026-01-01T09:00:00+01:00,11|2026-01-02T09:00:00+01:00,22
            A: add 11 --tracker Steps --at 2026-01-01T17:00:00+09:00
            A: add 22 --tracker Steps --at 2026-01-02T17:00:00+09:00
            A: import FOLDER/1.csv --tracker Other --accept => already has nearly all)");
        row("each tracker in a file keeps its signs", R"(
            file 1.csv: Date,Tracker,Amount,Income|2026-01-01,Bank,-1,|2026-01-02,Bank,-2,|2026-01-03,Cash,3,|2026-01-04,Cash,,900
            A: tracker add Cash --template budget
            A: add 3 --tracker Cash --at 2026-01-03
            A: import FOLDER/1.csv --accept => added: 3, changed: 0, duplicates: 1,.*900,00 € in total
            A: list --tracker Bank => 2026-01-02 -2 .* 2026-01-01 -1 )");
        row("a spreadsheet export has entries without values", R"(
            A: tracker add Weight --template weight
            A: tracker add Diary --field Value
            A: add 80 --tracker Weight --at 2026-01-01
            A: add --tracker Weight --note away --at 2026-01-02
            A: add --tracker Diary --note rain --at 2026-01-03
            A: add --note idea --at 2026-01-04
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 4,
            B: import FOLDER/sheet.csv --accept => added: 4,
            B: import FOLDER/sheet.csv => added: 0, changed: 0, duplicates: 4,
            AB: list => 2026-01-04 .*idea.* 2026-01-03 .*Diary.*rain.* 2026-01-02 .*Weight.*away)");
        row("search and sorting use the names of trackers", R"(
            A: tracker add Apples --field Count
            A: tracker add Beans --field Count
            A: add 1 --tracker Apples
            A: add 2 --tracker Beans
            A: tracker rename Apples Pears
            A: list --search pear => ^\S+ \S+ 1 \S+ Pears$
            A: list --search apples --json => "entries": \[ ?\]
            A: list --search ~ --json => "entries": \[ ?\]
            A: list --sort category => Beans .* Pears$)");
        row("equal payments", R"(
            file 1.csv: Date,Account,Payee,Amount|2026-02-14,1000000001,Bus,-5|2026-02-14,1000000001,Bus,-5
            file 2.csv: Date,Account,Payee,Amount|2026-02-14,1000000002,Bus,-5
            file 3.csv: Date,Payee,Amount|2026-02-14,Tea,-5
            A: import FOLDER/1.csv --accept => added: 2,
            A: import FOLDER/2.csv --accept => resemble
            A: import FOLDER/3.csv --accept => resemble)");
        row("a source id identifies a corrected row", R"(
            file 1.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>-20<FITID>7</STMTTRN></OFX>
            file 2.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260216<TRNAMT>-23<FITID>7</STMTTRN></OFX>
            AB: import FOLDER/1.ofx
            AB: import FOLDER/2.ofx => resemble
            A: import FOLDER/2.ofx --similar update
            A: import FOLDER/1.ofx => added: 0, changed: 0, duplicates: 1,
            A: list => ^\S+ 2026-02-16 -23.00 \S+ Amount$
            B: import FOLDER/2.ofx --similar keep-both => added: 1,
            B: import FOLDER/2.ofx => added: 0, changed: 0, duplicates: 1,)");
        row("opposite merges of two imports", R"(
            sign in B
            file part.csv: Date,"Heart rate",Systolic,Diastolic,Comments|2026-02-15 08:10:00,62,124,79,|2026-02-14 07:55:00,66,131,84,
            A: import SAMPLES/pressure-and-lone-pulse.csv --tracker One --accept
            B: import FOLDER/part.csv --tracker Two --accept
            sync
            A: tracker merge One Two => imported 2 entries.* --duplicates remove
            A: tracker merge One Two --duplicates remove
            B: tracker merge Two One --duplicates remove
            sync
            AB: list => ^synced \S+ //77 \S+ Two synced \S+ 124/79/62 \S+ (One|Two) synced \S+ 131/84/66 \S+ (One|Two)$
            AB: import SAMPLES/pressure-and-lone-pulse.csv --tracker Two --accept => added: 0, changed: 0, duplicates: 3,)");
        row("undo keeps the entries of another device", R"(
            sign in B
            AB: import SAMPLES/again-first.csv --accept
            sync
            B: import SAMPLES/again-first.csv --undo => Deleted 0 entries
            sync
            AB: list => Cinema.*Kiosk.*Bakery)");
        row("an import does not yield to a deletion", R"(
            sign in B
            A: tracker add Bank --kind amount
            sync
            AB: import SAMPLES/again-first.csv --tracker Bank --accept
            A: sync
            A: import SAMPLES/again-first.csv --undo => Deleted 3 entries
            A: sync
            B: sync => conflicts: 3
            B: resolve --all --keep mine
            sync
            AB: list => Cinema.*Kiosk.*Bakery)");
    }

    void importsEachRowOnce() { runScript(); }

    void answersDailyQuestions_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(script);
        };
        row("a streak counts the scheduled days", R"(
            sign in B
            today is 2026-02-24
            file gym.csv: Date,Done|2026-02-02,1|2026-02-04,1|2026-02-06,1|2026-02-09,1|2026-02-11,1|2026-02-13,1|2026-02-16,1|2026-02-18,1|2026-02-20,1|2026-02-23,1
            A: tracker add Gym --template habit
            A: tracker edit Gym --days mon,wed,fri
            A: import FOLDER/gym.csv --tracker Gym --accept
            sync
            AB: stats Gym --json => "best": 10, "current": 10
            today is 2026-02-26
            AB: stats Gym --json => "best": 10, "current": 0
            A: tracker skip Gym 2026-02-25
            B: tracker skip Gym 2026-02-25
            today is 2026-02-27
            B: add --tracker Gym
            sync
            AB: stats Gym --json => "best": 11, "current": 11)");
        row("the way to a goal", R"(
            sign in B
            today is 2026-03-29
            A: tracker add Weight --template weight --goal 75
            A: add 82.0 --tracker Weight --at 2026-03-01
            A: add 79.8 --tracker Weight --at 2026-03-29
            sync
            AB: stats Weight => Lost 2\.2 kg .* 31% \(4\.8 kg to go\)
            AB: stats Weight --json => "changePerWeek": -0\.55,
            AB: stats Weight --last 28 => overall( \(partial\))? 1 79\.8
            AB: stats Weight --last 29 => overall( \(partial\))? 2 80\.9)");
        row("a salary does not reduce spending, but a refund does", R"(
            sign in B
            A: tracker add Home --template budget --month-start 25
            A: add /2000 --tracker Home --at 2026-01-25
            A: add 100 --tracker Home --at 2026-02-24
            A: add -30 --tracker Home --at 2026-02-24
            A: add 7 --tracker Home --at 2026-02-25
            sync
            AB: stats Home --by month --json => "balance": 1930, "end": "2026-02-24",.* "income": 2000,.* "spending": 70, "start": "2026-01-25")");
        row("two offline devices create the rent once", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 31 --note Rent
            sync
            today is 2026-03-01
            AB: list => ^\S+ 2026-02-28 900.00 \S+ Home Rent \S+ 2026-01-31 900.00 \S+ Home Rent$
            sync
            AB: list => ^synced 2026-02-28 900.00 \S+ Home Rent synced 2026-01-31 900.00 \S+ Home Rent$)");
        row("a deleted or edited occurrence stays so", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            sync
            today is 2026-03-01
            AB: list => 2026-03-01 .* 2026-02-01
            A: delete NEWEST
            A: edit NEWEST --value 850
            B: sync
            sync
            AB: list => ^synced 2026-02-01 850.00 \S+ Home Rent$
            today is 2026-04-01
            AB: list => ^\S+ 2026-04-01
            A: delete NEWEST
            sync
            AB: list => ^synced 2026-02-01 850.00 \S+ Home Rent$)");
        row("an untouched occurrence yields to a newer rule", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            sync
            A: recurring edit Rent 950 --on 3
            today is 2026-02-02
            B: list => ^\S+ 2026-02-01 900.00
            B: sync
            today is 2026-02-03
            sync
            AB: list => ^synced 2026-02-03 950.00 \S+ Home Rent$)");
        row("a wrong clock creates no entries", R"(
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            today is 2036-01-30
            A: list --json => If that date is correct.* all 120.* "entries": \[ ?\]
            A: recurring catch-up --skip
            A: list --json => ^\{ "entries": \[ ?\]
            today is 2026-02-01
            A: list => ^\S+ 2026-02-01 900.00 \S+ Home Rent$
            today is 2026-06-02
            A: recurring catch-up --skip
            today is 2026-07-01
            A: list => ^\S+ 2026-07-01 900.00 \S+ Home Rent \S+ 2026-02-01 900.00 \S+ Home Rent$)");
        row("a short statement raises the question of its signs", R"(
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-10,Shop,-45|2026-01-12,Shop,10|2026-01-24,Work,3000
            A: tracker add Home --template budget
            A: import FOLDER/bank.csv --tracker Home --accept => Payments seem to be negative
            A: import FOLDER/bank.csv --tracker Home --accept --invert --received income
            A: list => 2026-01-02 900.00 \S+ Home Landlord$)");
        row("a bank import replaces an occurrence, even before it is due", R"(
            sign in B
            today is 2026-01-01
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-15,Shop,-12|2026-01-30,Landlord,-900
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            today is 2026-01-31
            A: import FOLDER/bank.csv --tracker Home --accept => resemble an existing entry: 2
            A: import FOLDER/bank.csv --tracker Home --accept --similar update
            today is 2026-02-01
            sync
            AB: list => ^synced 2026-01-30 900.00 \S+ Home Landlord synced 2026-01-15 12.00 \S+ Home Shop synced 2026-01-02 900.00 \S+ Home Landlord$
            AB: import FOLDER/bank.csv --tracker Home --accept => added: 0, changed: 0, duplicates: 3,
            A: import FOLDER/bank.csv --undo => Deleted 3 entries
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("an imported salary does not reduce spending", R"(
            sign in B
            file 1.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-09,Shop,-20|2026-01-10,Shop,-25|2026-01-12,Workwear,10|2026-01-24,Work 01/26,3000
            file 2.csv: Date,Payee,Amount|2026-02-02,Landlord,-900|2026-02-10,Shop,-50|2026-02-24,Work 02/26,3100
            A: tracker add Home --template expenses
            sync
            AB: import FOLDER/1.csv --tracker Home --accept => Nothing was imported. Add --income work\b
            AB: import FOLDER/1.csv --tracker Home --accept --income work => --refund workwear
            A: import FOLDER/1.csv --tracker Home --accept --income work --refund workwear
            B: import FOLDER/1.csv --tracker Home --accept --income Work --received refund
            sync
            B: import FOLDER/2.csv --tracker Home
            sync
            AB: stats Home --by month --json => "balance": 2065,.* "income": 3000,.* "spending": 935,.* "balance": 2150,.* "income": 3100,.* "spending": 950,
            AB: tracker list => ^(?!.*Income.*Income).*Income
            AB: import FOLDER/1.csv --tracker Home => added: 0, changed: 0, duplicates: 5,)");
        row("a budget and the shares of labels apply to negative spending", R"(
            today is 2026-03-01
            file bank.csv: Date,Label,Amount (EUR)|2026-01-01,Rent,-700|2026-02-01,Rent,-800|2026-02-28,Food,-500
            A: import FOLDER/bank.csv --tracker Bank --accept
            today is 2026-01-01
            A: tracker edit Bank --target ..800 --per month
            today is 2026-03-01
            A: stats Bank => streak in months: 0 \(best: 1\)
            A: stats Bank => Rent 2 -1500 75% Food 1 -500 25%)");
        row("a statement does not double typed income", R"(
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-10,Shop,-45|2026-01-24,Work,3000
            A: tracker add Home --template budget
            A: add /3000 --tracker Home --at 2026-01-24
            A: import FOLDER/bank.csv --tracker Home --accept --invert => added: 2, changed: 0, duplicates: 1,)");
        row("a corrected salary stays income", R"(
            file 1.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>2000<FITID>7</STMTTRN></OFX>
            file 2.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>2100<FITID>7</STMTTRN></OFX>
            A: import FOLDER/1.ofx --received income
            A: import FOLDER/1.ofx => added: 0, changed: 0, duplicates: 1,
            A: import FOLDER/2.ofx --similar update
            A: list => ^\S+ 2026-02-14 /2100.00 \S+ Amount$)");
        row("a bank import replaces the first occurrence of an empty tracker", R"(
            today is 2026-01-31
            file bank.csv: Date,Payee,Amount|2026-01-30,Landlord,-900
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            A: import FOLDER/bank.csv --tracker Home --accept --similar update
            today is 2026-02-01
            A: list => ^\S+ 2026-01-30 900.00 \S+ Home Landlord$)");
        row("undoing an import restores the occurrence of each removed row", R"(
            today is 2026-02-05
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-15,Shop,-12|2026-02-02,Landlord,-900
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: import FOLDER/bank.csv --tracker Home --accept --similar update
            A: edit NEWEST --note Late
            A: import FOLDER/bank.csv --undo => Deleted 2 entries
            A: list => ^\S+ 2026-02-02 900.00 \S+ Home Late \S+ 2026-01-01 900.00 \S+ Home Rent$)");
        row("another day leaves one entry in each month", R"(
            today is 2026-01-26
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 25 --note Rent --from 2026-01-01
            A: recurring edit Rent --on 15 => next=2026-02-15
            today is 2026-03-10
            A: recurring edit Rent --on 5 => next=2026-04-05
            A: recurring edit Rent --on 20 --from 2026-03-10 => next=2026-04-20
            today is 2026-04-30
            A: list => ^\S+ 2026-04-20 900.00 \S+ Home Rent \S+ 2026-03-05 900.00 \S+ Home Rent \S+ 2026-02-15 900.00 \S+ Home Rent \S+ 2026-01-25 900.00 \S+ Home Rent$)");
        row("correcting the day of a new rule creates no past entry", R"(
            today is 2026-01-20
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 31 --note Rent
            A: recurring edit Rent --on 1
            today is 2026-02-01
            A: list => ^\S+ 2026-02-01 900.00 \S+ Home Rent$)");
        row("a later change keeps the entries until then", R"(
            sign in B
            today is 2026-01-20
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            A: recurring edit Rent 950 --from 2026-03-01
            A: recurring edit Rent --from 2026-04-01 => 900.00 € on=1 next=2026-02-01 Rent then 950.00 € on=1 from=2026-04-01 Rent$
            sync
            today is 2026-04-01
            AB: recurring catch-up
            sync
            AB: list => ^synced 2026-04-01 950.00 \S+ Home Rent synced 2026-03-01 900.00 \S+ Home Rent synced 2026-02-01 900.00 \S+ Home Rent$)");
        row("a change keeps the months of a quarterly entry", R"(
            today is 2026-01-15
            A: tracker add Home --template budget
            A: recurring add Home 60 --on 15/3 --note Fee
            A: recurring edit Fee 70 --from 2026-02-01 => 70.00 € on=15/3 next=2026-04-15
            A: recurring edit Fee --on 1/3 => 70.00 € on=1/3 next=2026-04-01)");
        row("offline edits of a new occurrence merge, unless they contradict", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            sync
            today is 2026-02-01
            A: edit NEWEST --value 850
            B: edit NEWEST --note Reduced
            sync
            AB: list => ^synced 2026-02-01 850.00 \S+ Home Reduced$
            today is 2026-03-01
            A: edit NEWEST --value 860
            B: edit NEWEST --value 870
            A: sync
            B: sync => conflicts: 1)");
        for (const auto &[side, amount] : {std::pair("mine", 980), std::pair("theirs", 950)}) {
            QTest::addRow("occurrences follow the kept rule: %s", side) << uR"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent
            sync
            A: recurring edit Rent 950
            B: recurring edit Rent 970
            B: recurring edit Rent 980
            today is 2026-02-01
            AB: list => 2026-02-01
            A: sync
            B: sync => conflicts: 1
            B: resolve --all --keep %1
            sync
            AB: list => ^synced 2026-02-01 %2.00 \S+ Home Rent$)"_s.arg(QLatin1StringView(side))
                                                                               .arg(amount);
        }
        for (const QChar device : {u'A', u'B'}) {
            QTest::addRow("the former schedule restores all but deleted entries: %c", device.toLatin1())
                << uR"(
            sign in B
            today is 2026-03-05
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01 --yes
            sync
            B: delete NEWEST
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            sync
            AB: list => ^synced 2026-01-01 900.00 \S+ Home Rent$
            %1: recurring edit Rent --on 1 --from 2026-01-01
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$
            A: delete NEWEST
            sync
            AB: list => ^synced 2026-01-01 900.00 \S+ Home Rent$)"_s.arg(device);
        }
        for (const auto &[name, resolution] :
             {std::pair("first", "A: sync\nB: sync => conflicts: 1\nB: resolve --all --keep mine"),
              std::pair("last",
                        "B: sync\nA: sync => conflicts: 1\nB: sync\nA: resolve --all --keep theirs")}) {
            QTest::addRow("a discarded schedule removes no entry if it is sent %s", name) << uR"(
            sign in B
            today is 2026-01-05
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            sync
            today is 2026-02-05
            A: sync
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            B: recurring edit Rent 950
            %1
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$
            B: delete NEWEST
            sync
            AB: list => ^synced 2026-01-01 900.00 \S+ Home Rent$)"_s.arg(QLatin1StringView(resolution));
        }
        row("another schedule keeps an offline edit", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            sync
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            B: edit NEWEST --value 850
            sync
            AB: list => ^synced 2026-02-01 850.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("the user can restore and delete an unscheduled occurrence", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: delete NEWEST
            A: undelete SAME
            sync
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            sync
            B: undelete SAME
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$
            B: delete SAME
            sync
            A: recurring edit Rent --on 1 --from 2026-01-01
            sync
            AB: list => ^synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("an occurrence can be restored after its period has left the schedule", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: delete NEWEST
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            A: undelete SAME
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        for (const auto &[name, steps, note] :
             {std::tuple("a restored occurrence", "B: delete NEWEST\nsync\nA: undelete SAME\nsync", "Rent"),
              std::tuple("an imported payment",
                         "B: import FOLDER/bank.csv --tracker Home --accept --similar update", "Landlord"),
              std::tuple("the occurrence of an undone import",
                         "B: import FOLDER/bank.csv --tracker Home --accept --similar update\nsync\n"
                         "B: import FOLDER/bank.csv --undo\nsync",
                         "Rent")}) {
            QTest::addRow("changing a schedule back keeps %s", name) << uR"(
            sign in B
            today is 2026-02-05
            file bank.csv: Date,Payee,Amount|2026-02-01,Landlord,-900
            A: tracker add Home --template budget
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            sync
            %1
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            sync
            A: recurring edit Rent --on 1 --from 2026-01-01
            sync
            AB: list => ^synced 2026-02-01 900.00 \S+ Home %2 synced 2026-01-01 900.00 \S+ Home Rent$)"_s.arg(
                QLatin1StringView(steps), QLatin1StringView(note));
        }
        row("a second weekday does not double an edited occurrence", R"(
            sign in B
            today is 2026-02-10
            A: tracker add Home --template budget
            A: recurring add Home 20 --on mon --note Lesson --from 2026-02-02
            A: edit NEWEST --value 25
            A: recurring edit Lesson --on mon,thu --from 2026-02-02
            sync
            AB: list => ^synced 2026-02-09 25.00 \S+ Home Lesson synced 2026-02-05 20.00 \S+ Home Lesson synced 2026-02-02 20.00 \S+ Home Lesson$
            B: recurring edit Lesson --on mon --from 2026-02-02
            sync
            AB: list => ^synced 2026-02-09 25.00 \S+ Home Lesson synced 2026-02-02 20.00 \S+ Home Lesson$)");
        row("deleting a Thursday does not remove the Monday of a later schedule", R"(
            today is 2026-02-06
            A: tracker add Home --template budget
            A: recurring add Home 20 --on mon,thu --note Lesson --from 2026-02-02
            A: delete NEWEST
            A: recurring edit Lesson --on mon --from 2026-02-02
            A: list => ^\S+ 2026-02-02 20.00 \S+ Home Lesson$)");
        for (const auto &[name, transfer] :
             {std::pair("an export", "B: export FOLDER/all.json\nA: import FOLDER/all.json"),
              std::pair("a backup", "B: backup FOLDER/all.daybook\nA: restore FOLDER/all.daybook"),
              std::pair("an account", "sign in B\nB: adopt\nsync")}) {
            QTest::addRow("an occurrence stays deleted in %s", name) << uR"(
            today is 2026-02-05
            B: tracker add Home --template budget
            B: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            B: delete NEWEST
            %1
            today is 2026-03-01
            AB: list => ^\S+ 2026-03-01 900.00 \S+ Home Rent \S+ 2026-01-01 900.00 \S+ Home Rent$)"_s.arg(
                QLatin1StringView(transfer));
        }
        row("the cost of electricity", R"(
            sign in B
            today is 2026-02-01
            A: tracker add Power --template electricity
            sync
            A: add 1000 --tracker Power --at 2026-01-01T00:00
            A: add 1310 --tracker Power --at 2026-02-01T00:00
            A: tracker price Power 0.30 --standing-charge 12 --currency EUR
            sync
            B: tracker price Power 0.40 --from 2026-01-16
            sync
            AB: stats Power --from 2026-01-01 --to 2026-01-31 => Cost \D*121\.00.* Estimate for 2026 ≈ \D*1,?589\b)");
        row("calculated fields", R"(
            sign in B
            A: tracker add Body --template bmi => Height
            A: tracker add Body --template bmi --formula Height=1.80
            A: add 72 --tracker Body
            A: tracker add Car --template fuel
            A: add 30/500 --tracker Car --at 2026-01-01
            A: add 10/100 --tracker Car --at 2026-01-02
            A: add 20/0 --tracker Car --at 2026-02-01
            sync
            AB: stats Body => BMI.* overall( \(partial\))? 1 22\.2 22\.2
            B: tracker edit Body --field Weight:lb
            B: stats Body => BMI.* overall( \(partial\))? 1 22\.2 22\.2
            AB: stats Car --to 2026-01-31 => Economy.* overall( \(partial\))? 2 6\.67 6\.00 10\.00
            AB: stats Car --from 2026-02-01 => Economy.* overall( \(partial\))? 0 -
            A: stats Car => Economy.* overall( \(partial\))? 2 10\.00
            A: tracker edit Car --formula Odd=Fuel/Speed => “Speed” is not a field
            A: tracker edit Car --formula Odd=Odd+1 => refers to itself
            A: tracker edit Car --formula Odd=(Fuel => parentheses)");
        // The coefficients are those of scipy.stats.spearmanr().
        row("sleep and mood", R"(
            file sleep.csv: Date,Hours|2026-03-01,7|2026-03-02,6|2026-03-03,8|2026-03-04,7|2026-03-05,5|2026-03-06,9|2026-03-07,6|2026-03-08,7|2026-03-09,8|2026-03-10,5|2026-03-11,6|2026-03-12,8|2026-03-13,7|2026-03-14,9|2026-03-15,4|2026-03-16,7|2026-03-20,3
            file mood.csv: Date,Score|2026-03-01,3|2026-03-02,2|2026-03-03,4|2026-03-04,4|2026-03-05,2|2026-03-06,5|2026-03-07,3|2026-03-08,3|2026-03-09,3|2026-03-10,1|2026-03-11,3|2026-03-12,5|2026-03-13,2|2026-03-14,4|2026-03-15,2|2026-03-16,4
            A: import FOLDER/sleep.csv --tracker Sleep --accept
            A: import FOLDER/mood.csv --tracker Mood --accept
            today is 2026-04-01
            A: stats Sleep --compare Mood --json => "days": 16, "spearman": 0\.802977260
            A: stats Sleep --compare Mood --next-day --json => "days": 15, "spearman": -0\.574398979
            A: stats Sleep --compare Mood --to 2026-03-14 => tended to be higher on the same day.* not show that one causes
            A: stats Sleep --compare Mood --to 2026-03-13 => ^Both values are known for 13 days?\S*\. A comparison needs at least 14 days\.$)");
        row("glucose by label", R"(
            sign in B
            A: tracker add Glucose --template glucose-mg
            A: add 95 --tracker Glucose --label fasting
            A: add 99 --tracker Glucose --label Fasting
            A: add 170 --tracker Glucose --label "after meal"
            A: add 160 --tracker Glucose --label "after meal"
            sync
            AB: stats Glucose --label fasting => overall( \(partial\))? 2 97 95 99
            AB: stats Glucose --label "after meal" => overall( \(partial\))? 2 165 160 170
            AB: list --search 170 => ^\S+ \S+ 170 [^0-9]*\S+ Glucose \S*after meal\S*$
            AB: list --search 17 --json => "entries": \[ ?\])");
    }

    void answersDailyQuestions() { runScript(); }

private:
    void runScript()
    {
        QFETCH(const QString, script);
        SystemFixture system;
        QVERIFY(system.isReady());
        Installation second(system.path(u"second"_s));
        system.client.setEnvironment(u"LC_ALL"_s, u"de_DE.UTF-8"_s);
        second.setEnvironment(u"LC_ALL"_s, u"en_US.UTF-8"_s);
        QString newest;
        for (const QString &untrimmed : script.split(u'\n', Qt::SkipEmptyParts)) {
            const QString line = untrimmed.trimmed();
            if (line == u"sign in B") {
                QVERIFY(system.signInOn(second));
                continue;
            }
            if (line.startsWith(u"file ")) {
                QVERIFY(overwriteFile(system.path(line.section(u':', 0, 0).section(u' ', 1)),
                                      line.section(u": "_s, 1).replace(u'|', u'\n').toUtf8()));
                continue;
            }
            if (line.startsWith(u"today is ")) {
                const QDateTime noon(QDate::fromString(line.section(u' ', -1), Qt::ISODate), QTime(12, 0));
                for (Installation *device : {&system.client, &second})
                    device->setClockOffset(std::chrono::seconds(QDateTime::currentDateTime().secsTo(noon)));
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
                const Installation &installation = device == u'A' ? system.client : second;
                if (command.contains(u"NEWEST")) {
                    const QJsonObject list = installation.runCli({u"list"_s, u"--json"_s}).json();
                    newest = stringField(list[u"entries"][0], "clientEntryId");
                }
                const ProcessResult result = installation.runCli(
                    QProcess::splitCommand(command)
                        .replaceInStrings(u"NEWEST"_s, newest)
                        .replaceInStrings(u"SAME"_s, newest)
                        .replaceInStrings(u"FOLDER"_s, system.path({}))
                        .replaceInStrings(u"SAMPLES"_s, QFINDTESTDATA("../models/exchange/samples")));
                // Qt has its own locale data, but newer versions print a notice if the C library lacks the
                // locale.
                static const QRegularExpression localeNotice(
                    u"^Detected locale .*? for more information. ?"_s);
                const QString output =
                    QString::fromUtf8(result.errorOutput + result.output).simplified().remove(localeNotice);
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

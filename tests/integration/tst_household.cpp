#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_household {

using namespace Qt::StringLiterals;

/// Tests the everyday use of two devices. See ScriptRunner for the language of the scripts.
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
            A: add Mom 150/95
            B: tracker add Pressure --template blood-pressure
            B: tracker rename Pressure Ana
            B: add Ana 110/70
            sync
            AB: list Mom --plain => ^synced \S+ 150/95 \S+ Mom$
            AB: list Ana --plain => ^synced \S+ 110/70 \S+ Ana$)");
        row("a renamed tracker does not attract its former name", R"x(
            A: tracker add Weight --template weight
            A: tracker rename Weight Baby
            A: tracker add Weight --template weight
            A: sync
            B: tracker add Weight
            B: add Weight 71
            sign in B
            B: adopt
            sync
            AB: list --plain => ^synced \S+ 71 \S+ Weight( \(2\))?$
            A exits 2: add "Weight (2)" 72 => Several trackers
            A exits 2: import FOLDER/any.csv --tracker Weight => Several trackers
            AB exits 2: add Weight 72 => Several trackers are named 'Weight'.* [-0-9a-f]{36} for Weight; [-0-9a-f]{36} for Weight \(2\))x");
        row("fields in another order", R"(
            sign in B
            A: tracker add Power --field Day:kWh --field Night:kWh
            A: add Power 1/2 --at 2026-01-01
            B: tracker add Strom --field Night:Wh --field Day:kWh
            B: add Strom 4000/3 --at 2026-01-02
            sync
            A: tracker merge Strom Power => Night \(Wh\) -> Night \(kWh\) Day \(kWh\) -> Day \(kWh\)
            sync
            AB: list --plain => 2026-01-02 3/4 kWh \S+ Power synced 2026-01-01 1/2)");
        row("the display unit changes while a device is offline", R"(
            sign in B
            A: tracker add Weight --field Weight:kg:1 --target ..80
            A: add Weight 80
            sync
            A: tracker edit Weight --field Weight:lb
            A: add Weight 176.4lb
            B: add Weight 80
            sync
            AB: list --plain => ^(synced \S+ 176.4 lb \S+ Weight ?){3}$
            AB: stats Weight => overall( \(partial\))? 3 176.4 176.4 176.4 target: 0 below, 2 within, 1 above
            AB: stats Weight --json => "mean": 176.38,)");
        row("a script names the unit after it has changed", R"(
            A: tracker add Weight --field Weight:kg:1
            A: add Weight 80
            A: tracker edit Weight --field Weight:lb
            A exits 2: add Weight 176 => must name the unit, as in '176 lb'
            A exits 2: tracker edit Weight --goal 170 => must name the unit
            A: add Weight 176.4lb
            A: add Weight 80 --unit kg
            A exits 2: add Weight 80 --unit cm => Check --unit
            A: list --plain => ^(\S+ \S+ 176.4 lb \S+ Weight ?){3}$)");
        row("currencies are never added", R"(
            A: tracker add Expenses --kind amount --field Amount:USD
            A: add Expenses 5
            B: tracker add Ausgaben --kind amount --field Amount:€
            B: add Ausgaben 7
            sign in B
            B: adopt
            sync
            B exits 2: tracker merge Ausgaben Expenses => cannot become
            B exits 2: tracker edit Expenses --field Amount:€ => cannot be converted
            AB: stats Expenses --json => "exactTotal": "5")");
        row("an export in another unit keeps its unit", R"(
            A: tracker add Weight --field Value:kg:1
            A: add Weight 70 --at 2026-01-01
            A: export FOLDER/before.json
            B: import FOLDER/before.json
            B: tracker edit Weight --field Value:lb
            B: add Weight 160lb --at 2026-01-02
            B: export FOLDER/pounds.json
            A: import FOLDER/pounds.json
            A: import FOLDER/pounds.json
            A: list --plain => ^\S+ 2026-01-02 72.6 \S+ Weight \S+ 2026-01-01 70.0 \S+ Weight$
            A: export - => ,70,kg,.*,160,lb,)");
        row("a CSV export keeps its unit", R"(
            A: tracker add Weight --field Weight:kg:1
            A: tracker add Height --field Height:cm
            B: tracker add Weight --field Weight:lb
            B: add Weight 160 --at 2026-01-02
            B: export FOLDER/pounds.csv
            A exits 2: import FOLDER/pounds.csv --tracker Height --json => "added": 0
            A: import FOLDER/pounds.csv --tracker Weight
            A: list --plain => ^\S+ 2026-01-02 72.6 \S+ Weight$)");
        row("both devices choose the first unit", R"(
            sign in B
            A: tracker add Body
            sync
            A: tracker edit Body --field Value:kg
            A: add Body 80 --at 2026-01-01
            B: tracker edit Body --field Value:lb
            B: add Body 176 --at 2026-01-02
            A: sync
            B exits 4: sync => conflicts: 1
            B: resolve --all --keep theirs
            sync
            AB: list --json => "number": 176, "unit": "lb".*"number": 80, "unit": "kg")");
        row("a mistyped name creates no tracker", R"(
            A: tracker add Weight --template weight
            A exits 1: add Wieght 72.4 => Did you mean 'Weight'.* tracker add
            A: add Weight 72.5
            A exits 1: edit NEWEST --tracker Wieght => Did you mean 'Weight'
            A: list --plain => ^\S+ \S+ 72.5 \S+ Weight$
            A: tracker list => ^(?!.*Wieght)Weight)");
        row("an unlikely value is saved, and an impossible one is not", R"(
            A: tracker add Weight --template weight
            A: tracker add Mood --template mood
            A exits 1: add Mood 7 => from 1 to 5
            A: add Weight 728 --json => ^(?!.*"confirmed").*warning.*728.0 kg is an unlikely value
            A: edit NEWEST --confirm --json => ^\{ "clientEntryId".*"confirmed": true
            A: edit SAME 729 --json => ^(?!.*"confirmed").*warning
            A: list --plain => ^\S+ \S+ 729.0 \S+ Weight$)");
        row("a unit that cannot be converted needs a choice", R"(
            A: tracker add Water --kind amount --target 8..
            A: add Water 2 --at 2026-01-01
            A exits 2: tracker edit Water --field Value:cups => 1 entry cannot be converted.* correct-unit.* --keep-entries
            A exits 2: tracker correct-unit Water cups => Nothing was corrected.* --targets correct
            A: tracker correct-unit Water cups --targets correct => ^Corrected 1 entry from '' to 'cups'
            A: tracker edit Water --field Value:glasses --keep-entries
            A: add Water 3glasses --at 2026-01-02
            A: list --plain => 3 glasses .* 2 cups
            A: stats Water --json => "exactTotal": "3"
            A exits 2: tracker correct-unit Water mugs => --old-unit 'cups' \(1 entry\), --old-unit 'glasses' \(1 entry\)
            A: tracker correct-unit Water glasses --targets keep
            A: stats Water --json => "exactTotal": "5"
            A: tracker list => target=8 cups)");
        row("a corrected currency applies to spending and income", R"(
            A: tracker add Money --template money --field Amount:USD
            A: add Money 45 --at 2026-01-01
            A: add Money /1200 --at 2026-01-02
            A: tracker correct-unit Money EUR => ^Corrected 2 entries from 'USD' to 'EUR'
            A: tracker list --json => ^(?!.*USD)
            A: stats Money --from 2026-01-01 --to 2026-01-31 --json => "balance": 1155)");
        row("a correction of listed entries asks about the sensor", R"(
            A: tracker add Weight --template weight
            A: add Weight 80 --at 2020-01-01
            A: sync
            sensor Weight: 176
            A: sync
            A exits 2: tracker correct-unit Weight lb --entry NEWEST => Nothing was corrected.* Scale.* --sensors correct
            A: tracker correct-unit Weight lb --entry SAME --sensors correct => Corrected 1 entry.* sensors: 1
            A: sync
            sensor Weight: 176
            A: sync
            A: list --plain => ^(synced \S+ 79.8 \S+ Weight ){2}synced 2020-01-01 80.0 \S+ Weight$)");
        row("a merge asks about contradicting settings", R"(
            A: tracker add Old --template weight --reminder 07:00 --goal 70
            A: tracker add New --template weight --reminder 08:00
            A exits 2: tracker merge Old New => Nothing was merged.* --keep reminder=target 08:00.* --keep reminder=source 07:00
            A exits 2: tracker merge Old New --keep reminder=both => Nothing was merged
            A: tracker merge Old New --keep reminder=source
            A: tracker list => ^New measurement \S+ reminder=07:00 .* goal=70.0$)");
        row("an offline device sets a reminder on a merged tracker", R"(
            sign in B
            A: tracker add Old --template weight --group Health
            A: tracker add New --template weight
            sync
            A: tracker merge Old New
            A: tracker edit New --group Body
            A: tracker list => ^(?!.*Old)
            B: tracker edit Old --reminder 07:00
            sync
            A: tracker list => Old
            A: tracker merge Old New
            sync
            AB: tracker list --json => ^(?!.*(Old|Health))(?=.*Body).*07:00)");
        row("both devices add the same field", R"x(
            sign in B
            A: tracker add Body --field Weight:kg
            sync
            AB: tracker edit Body --field Fat:%
            A: add Body /20 --at 2026-01-01
            B: add Body /22% --at 2026-01-02
            sync
            AB: stats Body --json => "Fat": \{ "count": 1,.* "Fat \(2\)": \{ "count": 1,
            B: tracker combine-fields Body "Fat (2)" Fat
            sync
            AB: tracker list => Weight \(kg\) Fat \(%\)$
            AB: stats Body --json => "Fat": \{ "count": 2, "max": 22, "mean": 21,)x");
        row("ratings keep their scale", R"(
            A: tracker add Mood --field Mood::rating=Bad,OK,Good --field Run::check --target Run=3.. --per week
            A: add Mood Good
            A exits 2: tracker edit Mood --field Mood::rating=Awful,Bad,OK,Good,Great => add a new field
            A: tracker edit Mood --field Mood::rating=Low,OK,High
            A: list --plain => 3 High)");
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
            A exits 4: sync => conflicts: 2
            A: resolve --all --keep mine
            sync
            AB: tracker list --json => "defaultValue": 2.*"min": 8.*"09:00")");
        row("both devices add a field", R"(
            sign in B
            A: tracker add Body --field Weight:kg
            sync
            A: tracker edit Body --field Fat:%
            A: add Body /20 --at 2026-01-01
            B: tracker edit Body --field Waist:cm --rename-field Weight=Mass
            B: add Body 80/90 --at 2026-01-02
            sync
            AB: tracker list => Mass \(kg\) Fat \(%\) Waist \(cm\)$
            AB: list --plain => 2026-01-02 80//90 .* 2026-01-01 /20 )");
        row("a merged name leads to the target", R"(
            sign in B
            A: tracker add Old --field Weight:lb
            A: tracker add New --field Weight:kg
            sync
            A: tracker merge Old New
            B: add Old 100 --at 2026-01-01
            sync
            AB: list --plain => ^synced 2026-01-01 100 \S+ Old$
            B: add Old 220.462 --at 2026-01-02
            B: tracker merge Old New
            sync
            AB: list --plain => 2026-01-02 100 kg \S+ New synced 2026-01-01 45.36 kg \S+ New$)");
        row("opposite merges", R"(
            sign in B
            A: tracker add Old
            A: tracker add New
            A: add Old 1
            A: add New 2
            sync
            A: tracker merge Old New
            B: tracker merge New Old
            sync
            AB: tracker list => New .*\[merged\].* Old .*\[merged\]
            B: add Old 3
            B: tracker merge Old New
            sync
            AB: tracker list => ^New measurement \S+ Value$
            AB: stats New => overall( \(partial\))? 3 2 1 3)");
        row("weeks start on one day", R"(
            sign in B
            A: tracker add Runs --kind amount
            A: add Runs 5 --at 2026-03-01
            A: add Runs 3 --at 2026-03-02
            B: tracker add Other
            sync
            AB: stats Runs --by week => 2026-02-23 \(partial\) 1 .* 2026-03-02 \(partial\) 1
            B: settings edit --week-start sunday
            sync
            AB: stats Runs --by week => total 2026-03-01 \(partial\) 2 )");
        row("fields of several kinds", R"(
            A: tracker add Fuel --field Odometer:km --field Volume:L --field Price:EUR --field-kind Odometer=meter --field-kind Volume=amount
            A: add Fuel 1000/40/1.5 --at 2026-01-01
            A: add Fuel 1500/30/1.7 --at 2026-01-11
            A: add Fuel --note Tires --at 2026-01-12
            A: stats Fuel => Odometer.* overall \(partial\) 2 500 .*Volume.* overall 2 35 30 40 70 .*Price.* overall 2 1.6 1.5 1.7 Latest 1.7 \S+ \([^)]*\)$)");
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
            A exits 2: import FOLDER/1.csv --accept => ambiguous.* --dates month-first
            A exits 2: import FOLDER/1.csv --dates month-first --tracker Mom => add --accept
            A: list --json => "entries": \[ \]
            A: import FOLDER/1.csv --dates month-first --tracker Mom --accept
            sync
            B: import FOLDER/2.csv --tracker Mom
            B exits 2: import FOLDER/3.csv --tracker Mom => does not describe .* --role 3=value
            B exits 2: import FOLDER/3.csv --tracker Mom --role 3=value => add --accept.* new field Pain
            B exits 2: import FOLDER/4.csv --tracker Mom => add --accept
            B exits 2: import FOLDER/2.csv --tracker Dad --accept => ambiguous
            B exits 2: import FOLDER/2.csv --tracker Dad --dates month-first => add --accept
            B: import FOLDER/2.csv --tracker Dad --dates month-first --accept
            B exits 2: import FOLDER/3.csv --accept => Several trackers have received .* --tracker Mom
            B: list Mom --plain => ^\S+ 2026-03-04 2 \S+ Mom \S+ 2026-03-02 1 \S+ Mom$)");
        row("a given profile needs no confirmation", R"(
            file 1.csv: Date,Mass|2026-02-14,160
            file 2.csv: Date,Mass,Waist|2026-02-15,161,90
            A: import FOLDER/1.csv --unit 2=lb --dry-run --save-profile FOLDER/profile.json
            B: import FOLDER/1.csv --profile FOLDER/profile.json
            B: tracker list => Mass \(lb\)
            B exits 2: import FOLDER/2.csv --profile FOLDER/profile.json --accept => does not describe.* --role 3=ignore
            B exits 2: import FOLDER/2.csv --profile FOLDER/1.csv => profile is invalid)");
        row("undo removes only what the file has added", R"(
            A: import SAMPLES/calf.csv --tracker Calf --accept
            A: import SAMPLES/neck.csv --tracker Neck --accept => added: 3,
            A: import SAMPLES/neck.csv --tracker Neck --undo => Deleted 3 entries
            A: list --plain => ^\S+ 2026-02-28 39 \S+ Calf \S+ 2026-02-21 37.5 \S+ Calf \S+ 2026-02-14 38 \S+ Calf$
            A: import SAMPLES/again-first.csv --accept --set currency=EUR
            A: import SAMPLES/again-longer.csv --accept => added: 1,
            A: import SAMPLES/again-longer.csv --undo => Deleted 1 entry
            A: import SAMPLES/again-longer.csv => added: 1,
            A exits 2: import SAMPLES/again-first.csv --tracker Other --accept --set currency=EUR => already has many)");
        row("longer exports", R"(
            A: import SAMPLES/sleep-first.csv --accept
            A: import SAMPLES/sleep-longer.csv --accept => added: 1, changed: 0, duplicates: 2,
            B: import SAMPLES/score-first.csv --accept
            B: import SAMPLES/score-longer.csv --accept => added: 1, changed: 0, duplicates: 2,
            B: import SAMPLES/card-february.csv
            B: import SAMPLES/card-march.csv
            B: list Amount --plain => 03-15 53.15 .* -6.20 .* -40.75 .* -12.40)");
        row("values without a unit", R"(
            A: import SAMPLES/weight-kg.csv --accept
            A exits 2: import SAMPLES/weight-no-unit.csv --accept => Nothing was imported. Add --unit 2=lb
            A: import SAMPLES/weight-no-unit.csv --accept --unit 2=lb --role 3=value
            A: list --plain => 2026-02-17 73.84/23.3 .* 2026-02-16 74.12/23.4 )");
        row("ratings of another scale", R"(
            file 1.csv: Date,Mood|2026-02-14,4|2026-02-15,7|2026-02-16,9
            AB: tracker add Mood --template mood
            A exits 2: import FOLDER/1.csv --tracker Mood --accept => rating 7,.* from 1 to 5.* Nothing was imported. Add --map 'Mood=Mood 2'
            A: list --json => "entries": \[ ?\]
            A: import FOLDER/1.csv --tracker Mood --accept --map "Mood=Mood 2" => added: 3,
            B exits 4: import FOLDER/1.csv --tracker Mood --accept --set allow=off-scale => added: 1, changed: 0, duplicates: 0, invalid: 2)");
        row("an ambiguous currency is asked about once", R"(
            file 1.csv: Date,Amount|2026-02-14,-$5
            file 2.csv: Date,Amount|2026-02-15,-$7
            file 3.csv: Date,Amount|2026-02-16,-9 USD
            A exits 2: import FOLDER/1.csv --accept => Add --unit 2=USD .* --unit 2=CAD
            A: import FOLDER/1.csv --accept --unit 2=CAD
            A: import FOLDER/2.csv
            A exits 2: import FOLDER/3.csv --tracker Amount --accept => do not match
            A: export - => ,-5,CAD,.*,-7,CAD,)");
        row("a saved profile does not repeat a corrected unit", R"(
            file 1.csv: Date,Mass|2026-02-14,176
            file 2.csv: Date,Mass|2026-02-15,175
            A: import FOLDER/1.csv --unit 2=kg --accept
            A: tracker correct-unit Mass lb
            A exits 2: import FOLDER/2.csv --accept => Add --unit 2=lb .* --unit 2=kg
            A: import FOLDER/2.csv --accept --unit 2=lb
            A: export - => ,176,lb,.*,175,lb,
            B: import FOLDER/1.csv --unit 2=USD --accept
            B: tracker correct-unit Mass EUR
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 1,
            B exits 2: import FOLDER/2.csv => add --accept
            B: import FOLDER/2.csv --accept
            B: export - => ,176,EUR,.*,175,EUR,)");
        row("signs", R"(
            file bank.csv: Date,Amount|2026-02-14,-5
            file card.csv: Day,Cost|2026-02-15,7
            A: tracker add Expenses --template money
            A: import FOLDER/bank.csv --tracker Expenses --accept
            A: list --plain => 2026-02-14 5.00
            B: import FOLDER/bank.csv --tracker Bank --accept --set currency=USD
            B exits 2: import FOLDER/card.csv --tracker Bank --accept => Nothing was imported. Add --set signs=reverse
            B: import FOLDER/card.csv --tracker Bank --accept --set signs=reverse
            B: list --plain => 2026-02-15 -7 )");
        row("typed entries and corrected rows", R"(
            file 1.csv: Date,Weight,Note|2026-02-14,70,|2026-02-15,71,|2026-02-16,72,
            file 2.csv: Date,Weight,Note|2026-02-14,70,|2026-02-15,71,party|2026-02-16,72.5,
            A: tracker add Weight
            A: add Weight 70 --at 2026-02-14T07:12
            A: import FOLDER/1.csv --accept => added: 2, changed: 0, duplicates: 1,
            A exits 2: import FOLDER/2.csv --accept => resemble an existing entry: 2
            A: import FOLDER/2.csv --similar update => added: 0, changed: 2, duplicates: 1,
            A: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 3,
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,
            B: import FOLDER/1.csv --accept
            B: import FOLDER/2.csv --similar keep-both => added: 2, changed: 0, duplicates: 1,
            B: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 3,)");
        row("a corrected payment among others", R"(
            file 1.csv: Date,Payee,Amount|2026-03-01,Bakery,-3|2026-03-01,Rent,-80|2026-03-02,Kiosk,-1
            file 2.csv: Date,Payee,Amount|2026-03-01,Bakery,-3|2026-03-01,Rent,-800|2026-03-02,Pharmacy,-17
            A: import FOLDER/1.csv --accept --set currency=EUR
            A exits 2: import FOLDER/2.csv => Rent.*resemble an existing entry: 1\.
            A: import FOLDER/2.csv --similar update => added: 1, changed: 1, duplicates: 1,)");
        row("one header for two banks or accounts", R"(
            file 1.csv: Account;DE11 1111||Date;Payee;Amount|2026-03-01;Fee;-5
            file 2.csv: Account;DE22 2222||Date;Payee;Amount|2026-03-01;Fee;-5
            file 3.csv: Account;DE11 1111||Date;Payee;Amount|2026-03-02;Tea;2|2026-03-03;Bus;3|2026-03-04;Cake;4
            A: import FOLDER/1.csv --accept --set currency=EUR
            A exits 2: import FOLDER/2.csv => resemble
            A exits 2: import FOLDER/3.csv => Add --set signs=reverse)");
        row("each sheet keeps its profile", R"x(
            A: import SAMPLES/sheets-with-one-header.ods --set scale=2.2=10 --accept --set currency=EUR => added: 4,
            A: import SAMPLES/sheets-with-one-header.ods => added: 0, changed: 0, duplicates: 4,
            A: list "Weight (Dog)" --plain => ^\S+ 2026-02-14 45 )x");
        row("a spreadsheet export has replaced meters and other zones", R"(
            A: tracker add Gas --template gas
            A: add Gas 900 --at 2026-01-01
            A: add Gas 5 --at 2026-02-01 --old-meter 950
            A: add Gas 25 --at 2026-03-01T09:00+09:00
            A: add General 7 --at 2026-03-02
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 4,
            B: import FOLDER/sheet.csv --accept => added: 4,
            AB: stats Gas --json => "exactTotal": "70"
            B: list --plain => ^\S+ 2026-03-02 7 \S+ General \S+ 2026-03-01T09:00:00\+09:00 25 )");
        row("a tracker is named like a direction or a unit", R"(
            file 1.csv: Date,Tracker,Count|2026-01-01,Steps,8000|2026-01-02,Steps,9000
            A: tracker add Expenses --template money
            A: add Expenses 11 --at 2026-01-01T09:00:01.250Z
            A: add Expenses 22 --at 2026-01-02T09:00:02.500Z
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 2,
            A exits 2: import FOLDER/sheet.csv --tracker Other --accept => already has many
            B: import FOLDER/sheet.csv --accept => added: 2,
            B: list Expenses --plain => ^\S+ \S+ 22.00 .* 11.00
            B: import FOLDER/1.csv --accept => new tracker 'Steps')");
        row("another tracker has the rows with another UTC offset", R"(
            file 1.csv: Time,Count|2026-01-01T09:00:00+01:00,11|2026-01-02T09:00:00+01:00,22
            A: tracker add Steps
            A: add Steps 11 --at 2026-01-01T17:00:00+09:00
            A: add Steps 22 --at 2026-01-02T17:00:00+09:00
            A exits 2: import FOLDER/1.csv --tracker Other --accept => already has many)");
        row("each tracker in a file keeps its signs", R"(
            file 1.csv: Date,Tracker,Amount,Income|2026-01-01,Bank,-1,|2026-01-02,Bank,-2,|2026-01-03,Cash,3,|2026-01-04,Cash,,900
            A: tracker add Cash --template money
            A: add Cash 3 --at 2026-01-03
            A: import FOLDER/1.csv --accept --set currency=EUR => added: 3, changed: 0, duplicates: 1,.*900,00 € in total
            A: list Bank --plain => 2026-01-02 -2 .* 2026-01-01 -1 )");
        row("a spreadsheet export has entries without values", R"(
            A: tracker add Weight --template weight
            A: tracker add Diary --field Value
            A: add Weight 80 --at 2026-01-01
            A: add Weight --note away --at 2026-01-02
            A: add Diary --note rain --at 2026-01-03
            A: add General --note idea --at 2026-01-04
            A: export FOLDER/sheet.csv --spreadsheet
            A: import FOLDER/sheet.csv --accept => added: 0, changed: 0, duplicates: 4,
            B: import FOLDER/sheet.csv --accept => added: 4,
            B: import FOLDER/sheet.csv => added: 0, changed: 0, duplicates: 4,
            AB: list --plain => 2026-01-04 .*idea.* 2026-01-03 .*Diary.*rain.* 2026-01-02 .*Weight.*away)");
        row("search and sorting use the names of trackers", R"(
            A: tracker add Apples --field Count
            A: tracker add Beans --field Count
            A: add Apples 1
            A: add Beans 2
            A: tracker rename Apples Pears
            A: list --search pear --plain => ^\S+ \S+ 1 \S+ Pears$
            A: list --search apples --json => "entries": \[ ?\]
            A: list --search - --json => "entries": \[ ?\]
            A: list --sort tracker --plain => Beans .* Pears$)");
        row("equal payments", R"(
            file 1.csv: Date,Account,Payee,Amount|2026-02-14,1000000001,Bus,-5|2026-02-14,1000000001,Bus,-5
            file 2.csv: Date,Account,Payee,Amount|2026-02-14,1000000002,Bus,-5
            file 3.csv: Date,Payee,Amount|2026-02-14,Tea,-5
            A: import FOLDER/1.csv --accept --set currency=EUR => added: 2,
            A exits 2: import FOLDER/2.csv --accept => resemble
            A exits 2: import FOLDER/3.csv --accept => resemble)");
        row("a source id identifies a corrected row", R"(
            file 1.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>-20<FITID>7</STMTTRN></OFX>
            file 2.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260216<TRNAMT>-23<FITID>7</STMTTRN></OFX>
            AB: import FOLDER/1.ofx
            AB exits 2: import FOLDER/2.ofx => resemble
            A: import FOLDER/2.ofx --similar update
            A: import FOLDER/1.ofx => added: 0, changed: 0, duplicates: 1,
            A: list --plain => ^\S+ 2026-02-16 -23.00 \S+ Amount$
            B: import FOLDER/2.ofx --similar keep-both => added: 1,
            B: import FOLDER/2.ofx => added: 0, changed: 0, duplicates: 1,)");
        row("opposite merges of two imports", R"(
            sign in B
            file part.csv: Date,"Heart rate",Systolic,Diastolic,Comments|2026-02-15 08:10:00,62,124,79,|2026-02-14 07:55:00,66,131,84,
            A: import SAMPLES/pressure-and-lone-pulse.csv --tracker One --accept
            B: import FOLDER/part.csv --tracker Two --accept
            sync
            A exits 2: tracker merge One Two => have 2 entries with the same content.* --duplicates remove
            A: tracker merge One Two --duplicates remove
            B: tracker merge Two One --duplicates remove
            sync
            AB: list --plain => ^synced \S+ //77 \S+ Two synced \S+ 124/79/62 \S+ (One|Two) synced \S+ 131/84/66 \S+ (One|Two)$
            AB: import SAMPLES/pressure-and-lone-pulse.csv --tracker Two --accept => added: 0, changed: 0, duplicates: 3,)");
        row("undo keeps the entries of another device", R"(
            sign in B
            AB: import SAMPLES/again-first.csv --accept --unit 4=EUR
            sync
            B: import SAMPLES/again-first.csv --undo => Deleted 0 entries
            sync
            AB: list --plain => Cinema.*Kiosk.*Bakery)");
        row("an import does not yield to a deletion", R"(
            sign in B
            A: tracker add Bank --kind amount
            sync
            AB: import SAMPLES/again-first.csv --tracker Bank --accept
            A: sync
            A: import SAMPLES/again-first.csv --undo => Deleted 3 entries
            A: sync
            B exits 4: sync => conflicts: 3
            B: resolve --all --keep mine
            sync
            AB: list --plain => Cinema.*Kiosk.*Bakery)");
    }

    void importsEachRowOnce() { runScript(); }

    void pairsRowsWithPayments_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const QString &script) {
            QTest::newRow(name) << uR"(
            today is 2026-02-20
            file rent.csv: Date,Payee,Amount|2026-02-03,Landlord,-900
            file cafe.csv: Date,Payee,Amount|2026-02-04,CAFE ROMA,-3|2026-02-04,CAFE ROMA,-3
            A: tracker add Home --template money)"_s +
                                       script;
        };
        for (const char *edit : {"--label Flat", "--note Flat", "500", "--at 2026-02-18"}) {
            row(edit, uR"(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-02-01
            A: due add --all
            A: edit NEWEST %1
            A exits 2: import FOLDER/rent.csv --tracker Home --accept => pair 1: .*Landlord.* Nothing was imported
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm => added: 0, changed: 1,
            A: stats Home --json => "spending": 900,
            A: due list => ^$)"_s.arg(QLatin1StringView(edit)));
        }
        row("the rent is typed, and due too", uR"(
            A: add Home 900 --at 2026-02-10
            A: recurring add Home 900 --on 1 --note Landlord --from 2026-02-01
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm => added: 0, changed: 1,)"_s);
        row("one device adds the rent while another imports it", uR"(
            sign in B
            A: recurring add Home 900 --on 1 --note Rent --from 2026-02-01
            sync
            A: due add --all
            A: sync
            B: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            sync
            AB: stats Home --json => "spending": 900,)"_s);
        row("one device types the rent while another imports it", uR"(
            sign in B
            sync
            A: add Home 900 --at 2026-02-01
            B: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse
            sync
            AB: stats Home => Entry of 2026-02-01: A payment of .* is already recorded)"_s);
        row("a rejected pair is not questioned again", uR"(
            A: add Home 900 --at 2026-02-01
            A: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse --pairs keep-both => added: 1,
            A: stats Home => ^(?!.*already recorded))"_s);
        row("a salary varies", uR"(
            file pay.csv: Date,Payee,Amount|2026-02-03,Acme,3100
            A: recurring add Home /3000 --on 1 --note Salary --from 2026-02-01
            A: import FOLDER/pay.csv --tracker Home --accept --set signs=reverse --pairs confirm
            A: list --plain => ^\S+ 2026-02-01 /3100.00 \S+ Home Salary$
            A: due list => ^$)"_s);
        row("two coffees remain two on every device and after a merge", uR"(
            sign in B
            file later.csv: Date,Payee,Amount|2026-02-04,CAFE ROMA,-3|2026-02-04,CAFE ROMA,-3|2026-02-05,CAFE ROMA,-3
            A: add Home 3 --at 2026-02-02 --note Coffee
            A: import FOLDER/cafe.csv --tracker Home --accept --pairs confirm => added: 1, changed: 1,
            A: list --plain => ^\S+ 2026-02-04 3.00 \S+ Home CAFE ROMA \S+ 2026-02-02 3.00 \S+ Home Coffee$
            A: tracker add Flat --template money
            sync
            AB: import FOLDER/cafe.csv --tracker Home => added: 0, changed: 0, duplicates: 2,
            B: tracker merge Home Flat
            B: import FOLDER/later.csv --tracker Flat --accept => added: 1, changed: 0, duplicates: 2,)"_s);
        row("two offline devices confirm the same pair", uR"(
            sign in B
            A: add Home 900 --at 2026-02-01 --note Rent
            sync
            AB: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            sync
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home Rent$
            A: delete NEWEST
            sync
            AB: import FOLDER/rent.csv --tracker Home => added: 0,.* that you have deleted)"_s);
        row("a rejected pair is not offered again", uR"(
            A: add Home 3 --at 2026-02-02
            A: add Home 3 --at 2026-02-03
            A: import FOLDER/cafe.csv --tracker Home --accept --pairs keep-both --dry-run => added: 2, changed: 0,
            A exits 2: import FOLDER/cafe.csv --tracker Home --accept --pairs confirm --set unpair=3 => has no pair 3
            A: import FOLDER/cafe.csv --tracker Home --accept --pairs confirm --set unpair=2 => added: 1, changed: 1,
            A: import FOLDER/cafe.csv --tracker Home => added: 0, changed: 0, duplicates: 2,)"_s);
        row("undo reverts a pair, and keeps a later edit", uR"(
            A: add Home 880 --at 2026-02-01 --note Landlord
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: edit NEWEST --note "My landlord"
            A: import FOLDER/rent.csv --undo => Deleted 0 entries. Reverted 1 entry.
            A: list --plain => ^\S+ 2026-02-01 880.00 \S+ Home My landlord$
            A exits 2: import FOLDER/rent.csv --tracker Home => Add --pairs confirm)"_s);
        row("the same statement arrives in another format", uR"(
            file rent.ofx: OFXHEADER:100|<OFX><CURDEF>EUR<ACCTID>1<STMTTRN><DTPOSTED>20260203<TRNAMT>-900<FITID>7</STMTTRN></OFX>
            A: add Home 900 --at 2026-01-30 --note Rent
            A: import FOLDER/rent.ofx --tracker Home --pairs confirm => added: 0, changed: 1,
            A exits 2: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse => already has .*Rent
            A: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse --similar update
            A: list --plain => ^\S+ 2026-01-30 900.00 \S+ Home Rent$)"_s);
        row("two offline devices import a row, and one pairs it", uR"(
            sign in B
            sync
            A: add Home 900 --at 2026-02-01 --note Rent
            AB: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse --pairs confirm
            sync
            AB: stats Home => Entry of 2026-02-03: A payment of .* is already recorded)"_s);
        row("the source corrects a paired row", uR"(
            file 1.ofx: OFXHEADER:100|<OFX><CURDEF>EUR<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>-20<FITID>7</STMTTRN></OFX>
            file 2.ofx: OFXHEADER:100|<OFX><CURDEF>EUR<ACCTID>1<STMTTRN><DTPOSTED>20260216<TRNAMT>-23<FITID>7</STMTTRN></OFX>
            A: add Home 20 --at 2026-02-12 --note Pizza
            A: import FOLDER/1.ofx --tracker Home --pairs confirm
            A: import FOLDER/1.ofx --tracker Home => added: 0, changed: 0, duplicates: 1,
            A: import FOLDER/2.ofx --tracker Home --similar update
            A: list --plain => ^\S+ 2026-02-12 23.00 \S+ Home Pizza$)"_s);
    }

    void pairsRowsWithPayments() { runScript(); }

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
            B: add Gym
            sync
            AB: stats Gym --json => "best": 11, "current": 11)");
        row("the way to a goal", R"(
            sign in B
            today is 2026-03-29
            A: tracker add Weight --template weight --goal 75,2026-03-01
            A: add Weight 82.0 --at 2026-03-01
            A: add Weight 79.8 --at 2026-03-29
            sync
            AB: stats Weight => 31% \(4\.8 kg to go\) Lost 2\.2 kg
            AB: stats Weight --json => "changePerWeek": -0\.55,
            AB: stats Weight --last 28 => overall( \(partial\))? 1 79\.8
            AB: stats Weight --last 29 => overall( \(partial\))? 2 80\.9)");
        row("a salary does not reduce spending, but a refund does", R"(
            sign in B
            A: tracker add Home --template money --month-start 25
            A: add Home /2000 --at 2026-01-25
            A: add Home 100 --at 2026-02-24
            A: add Home -30 --at 2026-02-24
            A: add Home 7 --at 2026-02-25
            sync
            AB: stats Home --by month --json => "balance": 1930, "end": "2026-02-24",.* "income": 2000,.* "spending": 70, "start": "2026-01-25")");
        row("two offline devices add the rent once", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 31 --note Rent
            sync
            today is 2026-03-01
            sync
            AB: list --plain => ^$
            AB: due add --all => ^Added 2 entries.$
            sync
            AB: due list => ^$
            AB: list --plain => ^synced 2026-02-28 900.00 \S+ Home Rent synced 2026-01-31 900.00 \S+ Home Rent$)");
        row("a skipped or edited item stays settled", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            sync
            today is 2026-03-01
            A exits 2: due add Rent => 2 items are due
            A: due add Rent --period 2026-02
            A: edit NEWEST 850 --at 2026-01-05 --note Flat
            B: due skip Rent --period 2026-03
            sync
            AB: due list => ^$
            AB: list --plain => ^synced 2026-01-05 850.00 \S+ Home Flat$)");
        row("a newer rule changes no entry", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            sync
            A: recurring edit Rent 950 --on 3
            today is 2026-02-02
            B: due add Rent
            today is 2026-02-03
            sync
            AB: due list => ^$
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home Rent$)");
        row("a wrong clock creates no entries", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            sync
            today is 2036-01-30
            sync
            A: list --plain => ^$
            today is 2026-02-01
            A: due add --all
            today is 2026-06-02
            A: due skip --all => Skipped items: 4
            today is 2026-07-01
            A: due add --all
            A: list --plain => ^\S+ 2026-07-01 900.00 \S+ Home Rent \S+ 2026-02-01 900.00 \S+ Home Rent$)");
        row("a short statement raises the question of its signs", R"(
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-10,Shop,-45|2026-01-12,Shop,10|2026-01-24,Work,3000
            A: tracker add Home --template money
            A exits 2: import FOLDER/bank.csv --tracker Home --accept => Which sign does spending have
            A: import FOLDER/bank.csv --tracker Home --accept --set signs=reverse --set received=income
            A: list --plain => 2026-01-02 900.00 \S+ Home Landlord$)");
        row("a bank import settles a period, even before it is due", R"(
            sign in B
            today is 2026-01-01
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-15,Shop,-12|2026-01-30,Landlord,-900
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            today is 2026-01-31
            A exits 2: import FOLDER/bank.csv --tracker Home --accept => pair 1: .* due item .* pair 3: .* Add --pairs confirm
            A: import FOLDER/bank.csv --tracker Home --accept --pairs confirm
            today is 2026-02-01
            sync
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-15 12.00 \S+ Home Shop synced 2026-01-01 900.00 \S+ Home Rent$
            AB: import FOLDER/bank.csv --tracker Home --accept => added: 0, changed: 0, duplicates: 3,
            AB: due list => ^$
            A: import FOLDER/bank.csv --undo => Deleted 3 entries
            A: due add --all
            sync
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("an imported salary does not reduce spending", R"(
            sign in B
            file 1.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-09,Shop,-20|2026-01-10,Shop,-25|2026-01-12,Workwear,10|2026-01-24,Work 01/26,3000
            file 2.csv: Date,Payee,Amount|2026-02-02,Landlord,-900|2026-02-10,Shop,-50|2026-02-24,Work 02/26,3100
            A: tracker add Home --template money
            sync
            AB exits 2: import FOLDER/1.csv --tracker Home --accept => Nothing was imported. Add --set income=work\b
            AB exits 2: import FOLDER/1.csv --tracker Home --accept --set income=work => --set refund=workwear
            A: import FOLDER/1.csv --tracker Home --accept --set income=work --set refund=workwear
            B: import FOLDER/1.csv --tracker Home --accept --set income=Work --set received=refund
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
            A: tracker add Home --template money
            A: add Home /3000 --at 2026-01-24
            A: import FOLDER/bank.csv --tracker Home --accept --set signs=reverse --pairs confirm => added: 2, changed: 1,
            A: list --plain => ^\S+ 2026-01-24 /3000.00 \S+ Home Work \S+ 2026-01-10 )");
        row("a corrected salary stays income", R"(
            file 1.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>2000<FITID>7</STMTTRN></OFX>
            file 2.ofx: OFXHEADER:100|<OFX><CURDEF>USD<ACCTID>1<STMTTRN><DTPOSTED>20260214<TRNAMT>2100<FITID>7</STMTTRN></OFX>
            A: import FOLDER/1.ofx --set received=income
            A: import FOLDER/1.ofx => added: 0, changed: 0, duplicates: 1,
            A: import FOLDER/2.ofx --similar update
            A: list --plain => ^\S+ 2026-02-14 /2100.00 \S+ Amount$)");
        row("a bank import settles the first period of an empty tracker", R"(
            today is 2026-01-31
            file bank.csv: Date,Payee,Amount|2026-01-30,Landlord,-900
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            A: import FOLDER/bank.csv --tracker Home --accept --pairs confirm
            today is 2026-02-01
            A: due list => ^$
            A: list --plain => ^\S+ 2026-02-01 900.00 \S+ Home Rent$)");
        row("undoing an import reopens the period of each removed row", R"(
            today is 2026-02-05
            file bank.csv: Date,Payee,Amount|2026-01-02,Landlord,-900|2026-01-15,Shop,-12|2026-02-02,Landlord,-900
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: import FOLDER/bank.csv --tracker Home --accept --pairs confirm
            A: edit NEWEST --note Late
            A: import FOLDER/bank.csv --undo => Deleted 2 entries
            A: due add --all
            A: list --plain => ^\S+ 2026-02-01 900.00 \S+ Home Late \S+ 2026-01-01 900.00 \S+ Home Rent$)");
        row("another day leaves one entry in each month", R"(
            today is 2026-01-26
            A: tracker add Home --template money
            A: recurring add Home 900 --on 25 --note Rent --from 2026-01-01
            A: recurring edit Rent --on 15 => next=2026-02-15
            today is 2026-03-10
            A: recurring edit Rent --on 5 => next=2026-04-05
            A: recurring edit Rent --on 20 --from 2026-03-10 => next=2026-04-20
            today is 2026-04-30
            A: due add --all
            A: list --plain => ^\S+ 2026-04-20 900.00 \S+ Home Rent \S+ 2026-03-05 900.00 \S+ Home Rent \S+ 2026-02-15 900.00 \S+ Home Rent \S+ 2026-01-25 900.00 \S+ Home Rent$)");
        row("correcting the day of a new rule creates no past entry", R"(
            today is 2026-01-20
            A: tracker add Home --template money
            A: recurring add Home 900 --on 31 --note Rent
            A: recurring edit Rent --on 1
            today is 2026-02-01
            A: due add --all
            A: list --plain => ^\S+ 2026-02-01 900.00 \S+ Home Rent$)");
        row("a later change keeps the entries until then", R"(
            sign in B
            today is 2026-01-20
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            A: recurring edit Rent 950 --from 2026-03-01
            A: recurring edit Rent --from 2026-04-01 => 900.00 € on=1 next=2026-02-01 Rent then 950.00 € on=1 from=2026-04-01 Rent$
            sync
            today is 2026-04-01
            AB: due add --all
            sync
            AB: list --plain => ^synced 2026-04-01 950.00 \S+ Home Rent synced 2026-03-01 900.00 \S+ Home Rent synced 2026-02-01 900.00 \S+ Home Rent$)");
        row("a change keeps the months of a quarterly entry", R"(
            today is 2026-01-15
            A: tracker add Home --template money
            A: recurring add Home 60 --on 15/3 --note Fee
            A: recurring edit Fee 70 --from 2026-02-01 => 70.00 € on=15/3 next=2026-04-15
            A: recurring edit Fee --on 1/3 => 70.00 € on=1/3 next=2026-04-01)");
        row("two offline devices add the rent with different amounts", R"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            sync
            today is 2026-02-01
            A: due add Rent
            B: due add Rent 870
            A: sync
            B exits 4: sync => conflicts: 1
            B: resolve --all --keep mine
            sync
            AB: list --plain => ^synced 2026-02-01 870.00 \S+ Home Rent$)");
        for (const auto &[side, amount] : {std::pair("mine", 980), std::pair("theirs", 950)}) {
            QTest::addRow("due items follow the kept rule: %s", side) << uR"(
            sign in B
            today is 2026-01-30
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent
            sync
            A: recurring edit Rent 950
            B: recurring edit Rent 970
            B: recurring edit Rent 980
            today is 2026-02-01
            A: sync
            B exits 4: sync => conflicts: 1
            B: resolve --all --keep %1
            sync
            AB: due add --all
            sync
            AB: list --plain => ^synced 2026-02-01 %2.00 \S+ Home Rent$)"_s.arg(QLatin1StringView(side))
                                                                             .arg(amount);
        }
        row("another schedule keeps an offline edit", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: due add --all
            sync
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            B: edit NEWEST 850
            sync
            B: recurring edit Rent --on 1 --from 2026-01-01
            sync
            AB: due list => ^$
            AB: list --plain => ^synced 2026-02-01 850.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("the period of a deleted entry is due again", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: due add --all
            sync
            A: delete NEWEST
            sync
            AB: due list => ^RULE DATE PERIOD TRACKER VALUE NOTE \S+ 2026-02-01 2026-02 Home 900.00 € Rent$
            B: due add Rent 880
            sync
            AB: list --plain => ^synced 2026-02-01 880.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        row("an occurrence can be restored after its period has left the schedule", R"(
            sign in B
            today is 2026-02-05
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: due add --all
            A: delete NEWEST
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            A: undelete SAME
            sync
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home Rent synced 2026-01-01 900.00 \S+ Home Rent$)");
        for (const auto &[name, steps, note] :
             {std::tuple("a restored occurrence", "B: delete NEWEST\nsync\nA: undelete SAME\nsync", "Rent"),
              std::tuple("an imported payment",
                         "B: import FOLDER/bank.csv --tracker Home --accept --pairs confirm", "Rent"),
              std::tuple("the occurrence of an undone import",
                         "B: import FOLDER/bank.csv --tracker Home --accept --pairs confirm\nsync\n"
                         "B: import FOLDER/bank.csv --undo\nsync",
                         "Rent")}) {
            QTest::addRow("changing a schedule back keeps %s", name)
                << uR"(
            sign in B
            today is 2026-02-05
            file bank.csv: Date,Payee,Amount|2026-02-01,Landlord,-900
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: due add --all
            sync
            %1
            A: recurring edit Rent --on 1/3 --from 2026-01-01
            sync
            A: recurring edit Rent --on 1 --from 2026-01-01
            sync
            AB: due list => ^$
            AB: list --plain => ^synced 2026-02-01 900.00 \S+ Home %2 synced 2026-01-01 900.00 \S+ Home Rent$)"_s
                       .arg(QLatin1StringView(steps), QLatin1StringView(note));
        }
        row("a second weekday reopens no past week", R"(
            today is 2026-02-10
            A: tracker add Home --template money
            A: recurring add Home 20 --on mon --note Lesson --from 2026-02-02
            A: due add --all
            A: edit NEWEST 25
            A: recurring edit Lesson --on mon,thu --from 2026-02-02
            A: due list => ^$
            A: recurring edit Lesson --on mon --from 2026-02-02
            A: due list => ^$
            A: list --plain => ^\S+ 2026-02-09 25.00 \S+ Home Lesson \S+ 2026-02-02 20.00 \S+ Home Lesson$)");
        row("a typed rent settles its period", R"(
            today is 2026-02-05
            A: tracker add Home --template money
            A: add Home 900 --at 2026-02-02 --label Housing
            A: recurring add Home 900 --on 1 --note Rent --from 2026-01-01
            A: due add --all => due use.* Added 1 entry: .* Left out: .* 2026-02-01 2026-02 .* similar entry: 900.00 € in Home on Mon 2026-02-02
            A exits 2: due add Rent --json => DUE_QUESTION.* "added": 0
            A: due use Rent
            A: due list => ^$
            A: stats Home --from 2026-02-01 --json => "spending": 900,)");
        row("nothing is due while a tracker is archived", R"(
            today is 2026-03-01
            A: tracker add Home --template money
            A: recurring add Home 3 --on daily --note Bus
            A: due add Bus
            A: tracker archive Home
            today is 2026-03-15
            A: due list => ^$
            A: tracker unarchive Home
            A: due list => ^RULE DATE PERIOD TRACKER VALUE NOTE \S+ 2026-03-15 2026-03-15 Home 3.00 € Bus$
            A: list --plain => ^\S+ 2026-03-01 3.00 \S+ Home Bus$)");
        row("a restored tracker lacks the entries that were deleted before it", R"(
            sign in B
            A: tracker add Home --template money
            A: add Home 5
            A: add Home 7
            sync
            A: delete NEWEST
            sync
            A: tracker delete Home --yes
            sync
            AB: tracker undelete Home --with-entries => Restored Home and 1 entry)");
        row("nothing is due while a tracker is deleted", R"(
            today is 2026-03-01
            A: tracker add Home --template money
            A: recurring add Home 3 --on daily --note Bus
            A: due add Bus
            A: tracker delete Home --yes
            today is 2026-03-15
            A: due list => ^$
            A: tracker undelete Home --with-entries
            A: due list => ^RULE DATE PERIOD TRACKER VALUE NOTE \S+ 2026-03-15 2026-03-15 Home 3.00 € Bus$
            A: list --plain => ^\S+ 2026-03-01 3.00 \S+ Home Bus$)");
        row("a goal starts today, and a budget with its period", R"(
            today is 2026-03-10
            A: tracker add Weight --template weight
            A: add Weight 70 --at 2024-01-01
            A: add Weight 85
            A: tracker edit Weight --goal 78
            A: tracker add Home --template money --month-start 25
            A: tracker edit Home --target ..800
            A: list Home --show unsynced --plain => target Home field="amount" from="2026-02-25"
            today is 2026-03-20
            A: add Weight 84
            A: stats Weight --json => "percent": 14, "start": 85,)");
        row("another price or height is a change or a correction", R"(
            A: tracker add Power --template electricity
            A: tracker price Power 0.30 => price=0.3 EUR/kWh .* from the beginning$
            A exits 2: tracker price Power 0.31 => --from DATE.* --correct
            A: tracker price Power 0.40 --from 2026-02-01
            A: tracker price Power 0.41 --correct
            A: tracker price Power 0.31 --correct --from 2026-01-10 => \) price=0.31 [^.]* beginning price=0.41 [^.]* 2026-02-01$
            A: tracker add Body --template weight --height 1.4
            A exits 2: tracker edit Body --formula Height=1.5 => --from DATE.* --correct
            A: tracker edit Body --formula Height=1.5 --correct
            A: tracker edit Body --formula Height=1.6 --from 2026-03-01 => = 160 150 cm from the beginning 160 cm from 2026-03-01)");
        row("the cost of electricity", R"(
            sign in B
            today is 2026-02-01
            A: tracker add Power --template electricity
            sync
            A: add Power 1000 --at 2026-01-01T00:00
            A: add Power 1310 --at 2026-02-01T00:00
            A: tracker price Power 0.30 --standing-charge 12 --currency EUR
            sync
            B: tracker price Power 0.40 --from 2026-01-16
            sync
            AB: stats Power --from 2026-01-01 --to 2026-01-31 => Cost \D*121\.00\D* \(for this period\)$)");
        row("calculated fields", R"(
            sign in B
            A exits 2: tracker add Body --template weight --height 17 => not a height
            A: tracker add Body --template weight --height 1.80
            A: add Body 72
            A: tracker add Car --kind amount --field Fuel:L --field Distance:km --formula Economy=Fuel/Distance*100
            A: add Car 30/500 --at 2026-01-01
            A: add Car 10/100 --at 2026-01-02
            A: add Car 20/0 --at 2026-02-01
            sync
            AB: stats Body => BMI.* overall( \(partial\))? 1 22\.2 22\.2
            B: tracker edit Body --field Weight:lb
            B: stats Body => BMI.* overall( \(partial\))? 1 22\.2 22\.2
            AB: stats Car --to 2026-01-31 => Economy.* overall( \(partial\))? 2 6\.67 6\.00 10\.00
            AB: stats Car --from 2026-02-01 => Economy.* overall( \(partial\))? 0 -
            A: stats Car => Economy.* overall( \(partial\))? 2 10\.00
            A exits 1: tracker edit Car --formula Odd=Fuel/Speed => “Speed” is not a field
            A exits 2: tracker edit Car --formula Odd=Odd+1 => refers to itself
            A exits 2: tracker edit Car --formula Odd=(Fuel => parentheses)");
        row("sleep and mood", R"(
            file sleep.csv: Date,Hours|2026-03-01,7|2026-03-02,6|2026-03-03,8|2026-03-04,7|2026-03-05,5|2026-03-06,9|2026-03-07,6|2026-03-08,7|2026-03-09,8|2026-03-10,5|2026-03-11,6|2026-03-12,8|2026-03-13,7|2026-03-14,9|2026-03-15,4|2026-03-16,7|2026-03-20,3
            file mood.csv: Date,Score|2026-03-01,3|2026-03-02,2|2026-03-03,4|2026-03-04,4|2026-03-05,2|2026-03-06,5|2026-03-07,3|2026-03-08,3|2026-03-09,3|2026-03-10,1|2026-03-11,3|2026-03-12,5|2026-03-13,2|2026-03-14,4|2026-03-15,2|2026-03-16,4
            A: import FOLDER/sleep.csv --tracker Sleep --accept
            A: import FOLDER/mood.csv --tracker Mood --accept
            today is 2026-04-01
            A: stats Sleep --compare Mood --json => "days": 16, "pairs": .*"day": "2026-03-01", "first": 7, "second": 3\b
            A: stats Sleep --compare Mood --next-day --json => "days": 15, "pairs": .*"day": "2026-03-01", "first": 7, "second": 2\b
            A: stats Sleep --compare Mood --to 2026-03-13 => 2026-03-13 7\S* 2\S* Both values are known for 13 days?\S*\. Other days are left out\.$
            A: stats Sleep --compare Mood --from 2026-03-17 => Mood.* has no values to compare)");
        row("budgets by label", R"x(
            sign in B
            today is 2026-03-10
            A: tracker add Home --template money --field Amount:EUR --month-start 25
            A: add Home 60 --at 2026-02-25 --label Food
            sync
            A: tracker edit Home --budget Food=100 => budget=100\S* per month label=Food .*2026-02-25
            B: tracker edit Home --budget Fun=40
            sync
            AB: stats Home --from 2026-02-25 --to 2026-03-24 => Food [^(]*60\.00[^(]* of [^(]*100\.00[^(]*\([^(]*40\.00[^(]* left\) Fun [^(]* of [^(]*40\.00
            A exits 2: tracker edit Home --budget Food=0 => not positive
            A exits 2: tracker edit Home --budget 300 => a label and an amount
            A exits 2: tracker add Steps --kind amount --budget Food=5 => Only a tracker for money
            A: tracker add Other --template money --field Amount:EUR --budget FOOD=150
            A exits 2: tracker merge Other Home => Budget for .FOOD. --keep budget:amount:food=target
            A: tracker merge Other Home --keep budget:amount:food=source
            sync
            AB: stats Home --from 2026-02-25 --to 2026-03-24 --json => "left": 90, "limit": 150, "spent": 60\s)x");
        row("glucose by label", R"(
            sign in B
            A: tracker add Glucose --template glucose --field Glucose:mg/dL
            A: add Glucose 95 --label fasting
            A: add Glucose 99 --label Fasting
            A: add Glucose 170 --label "after meal"
            A: add Glucose 160 --label "after meal"
            sync
            AB: stats Glucose --label fasting => overall( \(partial\))? 2 97 95 99
            AB: stats Glucose --label "after meal" => overall( \(partial\))? 2 165 160 170
            AB: list --search 170 --plain => ^\S+ \S+ 170 [^0-9]*\S+ Glucose \S*after meal\S*$
            AB: list --search 17 --json => "entries": \[ ?\])");
    }

    void answersDailyQuestions() { runScript(); }

private:
    static void runScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestHousehold)

} // namespace daybook::tst_household

#include "tst_household.moc"

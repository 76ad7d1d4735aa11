#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_offlinechanges {

using namespace Qt::StringLiterals;

/// Tests the changes of two offline devices that affect each other. See ScriptRunner for the language of the
/// scripts, each of which starts on April 2 with the synced tracker Home.
class TestOfflineChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asksAboutRepeatedRules_data()
    {
        QTest::addColumn<QString>("script");
        addRow("both devices add the rule", R"x(
            AB: recurring add Home 950 --on 1 --note Rent --from 2026-04-01
            sync
            AB: due add --all => Added 1 entry.* Left out: .* resembles
            sync
            AB: stats Home --json => "spending": 950,
            A exits 2: due add Rent => similar entry
            A: due use Rent => Stopped the rule
            today is 2026-05-02
            sync
            B: due add Rent
            sync
            AB: due list => ^$
            AB: stats Home --json => "spending": 1900,)x");
        addRow("both devices also confirm it", R"x(
            A: recurring add Home 950 --on 1 --note Rent --from 2026-04-01
            B: recurring add Home 950 --on 1 --note Landlord --from 2026-04-01
            AB: due add --all
            sync
            AB: stats Home => A payment of 950.00 € is already recorded)x");
        addRow("the rules differ a little", R"x(
            A: recurring add Home 950 --on 1 --note Rent --from 2026-04-01
            B: recurring add Home 960 --on 2 --note "Flat rent" --from 2026-04-01
            sync
            A: due add --all => Added 1 entry: 950.* Left out)x");
        addRow("two equal subscriptions need one answer", R"x(
            AB: recurring add Home 10 --on 1 --note Gym --from 2026-04-01
            sync
            A: due add --all => Added 1 entry
            A: due add Gym --confirm
            today is 2026-05-02
            sync
            B: due add --all => ^Added 2 entries.$
            sync
            AB: stats Home => ^(?!.*already recorded)
            AB: stats Home --json => "spending": 40,)x");
        addRow("different rules raise no question", R"x(
            A: recurring add Home 10 --on 1 --note Music --from 2026-04-01
            A: recurring add Home 10 --on 1 --note Films --from 2026-04-01
            A: recurring add Home 70 --on 1 --note Nanny --from 2026-04-01
            B: recurring add Home 70 --on 15 --note Nanny --from 2026-04-01
            today is 2026-04-20
            sync
            B: due add --all => ^Added 4 entries.$
            B: stats Home => ^(?!.*already recorded))x");
        addRow("one device replaces the rule that the other confirms", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-03-01
            A: due add Rent --period 2026-03
            sync
            A: recurring edit Rent --until 2026-03-31
            A: recurring add Home 1300 --on 15 --note Rent --from 2026-04-01
            B: due add Rent
            today is 2026-04-20
            sync
            A: due add --all => Added 0 entries.* similar entry: 900
            A: due use Rent => ^Used 1 entry.$
            today is 2026-05-20
            A: due add --all => ^Added 1 entry: 1.?300)x");
        addRow("a statement books one of two equal rules", R"x(
            AB: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: due add --all => Added 0 entries
            A: stats Home --json => "spending": 900,)x");
        addRow("a confirmed injection gets other days", R"x(
            A: tracker add Injection --kind amount
            A: recurring add Injection 1 --on mon --note Shot --from 2026-04-06
            sync
            today is 2026-04-07
            A: recurring edit Shot --on tue,fri --from 2026-04-06
            B: due add Shot
            sync
            AB: due add --all => Added 0 entries.* similar entry
            A: due use Shot
            today is 2026-04-10
            sync
            B: due add --all => ^Added 1 entry: .*2026-04-10)x");
        addRow("both devices confirm an injection that gets other days", R"x(
            A: tracker add Injection --kind amount
            A: recurring add Injection 1 --on mon --note Shot --from 2026-04-06
            sync
            today is 2026-04-06
            A: recurring edit Shot --on mon,thu --from 2026-04-06
            AB: due add Shot
            sync
            AB: stats Injection => already recorded)x");
    }

    void asksAboutRepeatedRules() { runScript(); }

    void keepsRulesOfMergedTracker_data()
    {
        QTest::addColumn<QString>("script");
        addRow("a new rule", R"x(
            A: tracker add Expenses --template money
            sync
            A: tracker merge Expenses Home
            B: recurring add Expenses 900 --on 1 --note Rent --from 2026-04-01
            sync
            AB: today => 1 item is due.* Home 900.00 € Rent
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            B: recurring edit Rent 950
            today is 2026-05-02
            sync
            AB: due add --all
            sync
            AB: tracker list => ^(?!.*Expenses)
            AB: stats Home --json => "spending": 1850,)x");
        addRow("a raised rule", R"x(
            A: tracker add Expenses --template money
            A: recurring add Expenses 900 --on 1 --note Rent --from 2026-05-01
            sync
            A: tracker merge Expenses Home
            B: recurring edit Rent 950
            today is 2026-05-02
            A: sync
            B exits 4: sync => conflicts: 1
            B: today => 1 item is due.* Home 950.00 € Rent
            B: resolve --all --keep mine
            sync
            AB: today => 1 item is due.* Home 950.00 € Rent)x");
    }

    void keepsRulesOfMergedTracker() { runScript(); }

    void undoKeepsEntriesOfOtherDevice_data()
    {
        QTest::addColumn<QString>("script");
        addRow("a confirmed rent", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            B: due add Rent
            sync
            A: import FOLDER/rent.csv --undo => Deleted 0 entries
            sync
            AB: stats Home --json => "spending": 900,)x");
        addRow("a rent that is confirmed during the undo", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: sync
            A: import FOLDER/rent.csv --undo
            B: due add Rent
            B: sync
            sync
            AB: stats Home --json => "spending": 900,)x");
        addRow("a rent whose confirmation arrives after the undo", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: sync
            A: import FOLDER/rent.csv --undo
            B: due add Rent
            sync
            AB: stats Home --json => "spending": 900,)x");
        addRow("a row that both devices import offline", R"x(
            A: import FOLDER/1.csv --tracker Home --accept
            B: import FOLDER/2.csv --tracker Home --accept
            sync
            A: import FOLDER/1.csv --undo => Deleted 1 entry.* another device has imported them too: 1 entry
            sync
            AB: stats Home --json => "spending": 60,)x");
        addRow("a row that the other device has skipped", R"x(
            A: import FOLDER/1.csv --tracker Home --accept
            sync
            B: import FOLDER/2.csv --tracker Home --accept => duplicates: 1,
            sync
            A: import FOLDER/1.csv --undo => Deleted 1 entry
            sync
            AB: stats Home --json => "spending": 60,
            B: import FOLDER/2.csv --undo => Deleted 1 entry
            sync
            A: import FOLDER/1.csv --undo => Deleted 1 entry
            sync
            AB: list --plain => ^$)x");
        addRow("a row of two files, the first of which is undone", R"x(
            file 3.csv: Date,Payee,Amount|2026-03-20,Butcher,-20|2026-03-28,Cinema,-7
            A: import FOLDER/1.csv --tracker Home --accept
            sync
            B: import FOLDER/2.csv --tracker Home --accept => duplicates: 1,
            B: import FOLDER/3.csv --tracker Home --accept => duplicates: 1,
            B: import FOLDER/2.csv --undo => Deleted 1 entry
            sync
            A: import FOLDER/1.csv --undo => Deleted 1 entry.* imported them too: 1 entry
            sync
            AB: stats Home --json => "spending": 27,
            B: import FOLDER/3.csv --undo => Deleted 1 entry
            sync
            A: import FOLDER/1.csv --undo => Deleted 1 entry
            sync
            AB: list --plain => ^$)x");
        addRow("a growing file, whose earlier versions are undone", R"x(
            file v1.csv: Date,Payee,Amount|2026-03-01,Baker,-1|2026-03-09,Grocer,-2
            file v2.csv: Date,Payee,Amount|2026-03-01,Baker,-1|2026-03-09,Grocer,-2|2026-03-17,Cinema,-4
            file v3.csv: Date,Payee,Amount|2026-03-01,Baker,-1|2026-03-09,Grocer,-2|2026-03-17,Cinema,-4|2026-03-25,Bus,-8
            A: import FOLDER/v1.csv --tracker Home --accept
            A: import FOLDER/v2.csv --tracker Home --accept
            sync
            B: import FOLDER/v3.csv --tracker Home --accept => added: 1,
            sync
            A: import FOLDER/v2.csv --undo => Deleted 0 entries
            A: import FOLDER/v1.csv --undo => Deleted 0 entries
            sync
            AB: stats Home --json => "spending": 15,
            B: import FOLDER/v3.csv --undo => Deleted 1 entry
            sync
            A: import FOLDER/v1.csv --undo => Deleted 2 entries
            sync
            AB: stats Home --json => "spending": 4,)x");
        addRow("a repeated import and an undone one keep nothing", R"x(
            A: import FOLDER/1.csv --tracker Home --accept
            sync
            file part.csv: Date,Payee,Amount|2026-03-10,Baker,-10
            B: import FOLDER/1.csv --tracker Home => added: 0,
            B: import FOLDER/part.csv --tracker Home => added: 0,
            B: import FOLDER/part.csv --undo --tracker Home => Deleted 0 entries
            B: sync
            A: sync
            A: import FOLDER/1.csv --undo => ^Deleted 2 entries.$)x");
        addRow("a row that is imported during the undo", R"x(
            A: import FOLDER/1.csv --tracker Home --accept
            sync
            A: import FOLDER/1.csv --undo => Deleted 2 entries
            B: import FOLDER/2.csv --tracker Home --accept
            sync
            B: sync
            AB: stats Home --json => "spending": 60,)x");
        addRow("a weight that both devices import offline", R"x(
            A: tracker add Weight --field Weight:kg
            sync
            A: import FOLDER/scale1.csv --tracker Weight --accept
            B: import FOLDER/scale2.csv --tracker Weight --accept
            sync
            A: import FOLDER/scale1.csv --undo => Deleted 1 entry.* imported them too: 1 entry
            sync
            AB: stats Weight --json => "count": 2, "max": 72, "mean": 71.5, "min": 71)x");
        addRow("a weight that the other device has skipped", R"x(
            A: tracker add Weight --field Weight:kg
            A: import FOLDER/scale1.csv --tracker Weight --accept
            sync
            B: import FOLDER/scale2.csv --tracker Weight --accept => duplicates: 1,
            sync
            A: import FOLDER/scale1.csv --undo => Deleted 1 entry
            sync
            AB: stats Weight --json => "count": 2, "max": 72, "mean": 71.5, "min": 71
            B: import FOLDER/scale2.csv --undo => Deleted 1 entry
            sync
            A: import FOLDER/scale1.csv --undo => Deleted 1 entry
            sync
            AB: list --plain => ^$)x");
        addRow("a weight that is imported during the undo", R"x(
            A: tracker add Weight --field Weight:kg
            A: import FOLDER/scale1.csv --tracker Weight --accept
            sync
            A: import FOLDER/scale1.csv --undo => Deleted 2 entries
            B: import FOLDER/scale2.csv --tracker Weight --accept
            sync
            sync
            AB: stats Weight --json => "count": 2, "max": 72, "mean": 71.5, "min": 71)x");
        addRow("a weight that is imported offline, and syncs after the undo", R"x(
            A: tracker add Weight --field Weight:kg
            sync
            A: import FOLDER/scale1.csv --tracker Weight --accept
            A: sync
            A: import FOLDER/scale1.csv --undo => Deleted 2 entries
            A: sync
            B: import FOLDER/scale2.csv --tracker Weight --accept
            B exits 4: sync => conflicts: 1
            sync
            AB: stats Weight --json => "count": 2, "max": 72, "mean": 71.5, "min": 71)x");
        addRow("a row that a user deletes stays deleted", R"x(
            A: import FOLDER/1.csv --tracker Home --accept
            sync
            A: delete NEWEST
            B: import FOLDER/2.csv --tracker Home --accept
            sync
            AB: stats Home --json => "spending": 50,)x");
        addRow("a deleted pair that the other device never had", R"x(
            A: add Home 900 --at 2026-03-31 --note Rent
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: delete NEWEST
            sync
            B: import FOLDER/rent.csv --tracker Home --accept => added: 0,
            B: import FOLDER/rent.csv --tracker Home --accept --set again=deleted => added: 1,)x");
        addRow("a deleted pair whose row is imported offline", R"x(
            A: add Home 900 --at 2026-03-31 --note Rent
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: delete NEWEST
            B: import FOLDER/rent.csv --tracker Home --accept --set signs=reverse
            sync
            AB: stats Home => this payment has been deleted
            B: edit NEWEST --confirm
            B: stats Home => ^(?!.*has been deleted))x");
    }

    void undoKeepsEntriesOfOtherDevice() { runScript(); }

    void mergesConfirmedItemWithRow_data()
    {
        QTest::addColumn<QString>("script");
        addRow("the import syncs first", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            B: due add Rent
            B: edit NEWEST --label Housing
            sync
            AB: list --plain => ^synced 2026-04-01 900.00 \S+ Home .*Housing.*$
            AB: import FOLDER/rent.csv --tracker Home --accept => added: 0, changed: 0, duplicates: 1,
            AB: verify)x");
        addRow("the confirmation syncs first, and the bank has another amount", R"x(
            A: recurring add Home 880 --on 1 --note Landlord --from 2026-04-01
            sync
            A: due add Landlord
            B: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            sync
            AB: list --plain => ^synced 2026-04-01 900.00 \S+ Home Landlord$
            AB: verify)x");
        addRow("different labels are a conflict", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-04-01
            sync
            A: import FOLDER/rent.csv --tracker Home --accept --pairs confirm
            A: edit NEWEST --label Flat
            B: due add Rent
            B: edit NEWEST --label Housing
            A: sync
            B exits 4: sync => conflicts: 1)x");
    }

    void mergesConfirmedItemWithRow() { runScript(); }

    void showsLateValueOfCombinedField_data()
    {
        QTest::addColumn<QString>("script");
        addRow("one value", R"x(
            A: tracker add Body --field Fat:% --field Other:%
            A: add Body 20 --at 2026-03-01
            sync
            A: tracker combine-fields Body Other Fat
            B: add Body /22 --at 2026-03-02
            sync
            AB: list Body --plain => ^synced 2026-03-02 22\b
            AB: stats Body --json => "Fat": \{ "count": 2, "max": 22, "mean": 21,)x");
        addRow("a value in each field", R"x(
            A: tracker add Body --field Fat:% --field Other:%
            sync
            A: tracker combine-fields Body Other Fat
            B: add Body 20/22 --at 2026-03-02
            sync
            AB: list Body --plain => ^synced 2026-03-02 20/22)x");
        addRow("a rule", R"x(
            A: tracker add Body --field Fat:% --field Other:%
            sync
            A: tracker combine-fields Body Other Fat
            B: recurring add Body /22 --on 1 --from 2026-04-01
            sync
            A: due add --all
            A: stats Body --json => "Fat": \{ "count": 1, "max": 22,)x");
    }

    void showsLateValueOfCombinedField() { runScript(); }

    void keepsLatestBudget_data()
    {
        QTest::addColumn<QString>("script");
        addRow("the tracker", R"x(
            today is 2026-04-26
            A: tracker edit Home --month-start 25 --target ..800
            today is 2026-04-27
            B: tracker edit Home --target ..700
            sync
            AB: tracker list --json => ^(?!.*"max": 800).*"max": 700
            A: tracker edit Home --target ..800
            sync
            AB: tracker list --json => "max": 800)x");
        addRow("a label", R"x(
            today is 2026-04-26
            A: tracker edit Home --month-start 25 --budget Food=800
            today is 2026-04-27
            B: tracker edit Home --budget Food=700
            sync
            AB: tracker list => ^(?!.*800).*700)x");
        addRow("the later choice also starts later", R"x(
            today is 2026-04-26
            B: tracker edit Home --target ..700
            today is 2026-04-27
            A: tracker edit Home --month-start 25 --target ..800
            sync
            AB: tracker list --json => "max": 800)x");
        addRow("equal budgets", R"x(
            A: tracker edit Home --target ..700
            today is 2026-04-03
            B: tracker edit Home --target ..700
            sync
            AB: tracker list --json => "max": 700)x");
    }

    void keepsLatestBudget() { runScript(); }

    void namesUnchangedEntries_data()
    {
        QTest::addColumn<QString>("script");
        addRow("the entries of a deleted tracker that a device never had", R"x(
            A: add Home 5
            sync
            A: add Home 7
            A: tracker delete Home --yes
            sync
            B: tracker undelete Home --with-entries => Restored Home and 1 entry.* on that device
            sync
            A: tracker undelete Home --with-entries => ^Restored Home and 1 entry.$
            sync
            AB: stats Home --json => "spending": 12,)x");
        addRow("the confirmed entries of a raised rule", R"x(
            A: recurring add Home 900 --on 1 --note Rent --from 2026-02-01
            A: due add --all
            sync
            B: recurring edit Rent 950 --from 2026-03-01 => ^(?!.*2026-02-01).*2026-03-01 keeps 900.* 2026-04-01 keeps 900
            B: recurring edit Rent 990 => ^(?!.*keeps))x");
    }

    void namesUnchangedEntries() { runScript(); }

    void leavesOutPauseOfHabitToAvoid_data()
    {
        QTest::addColumn<QString>("script");
        // April 2 and 3 precede the pause, and April 13 follows it.
        addRow("archived on both devices", R"x(
            A: tracker add Smoking --template avoid
            sync
            today is 2026-04-03
            A: tracker archive Smoking
            today is 2026-04-05
            B: tracker archive Smoking
            sync
            today is 2026-04-13
            B: tracker unarchive Smoking
            today is 2026-04-14
            sync
            AB: today => Smoking 3 days)x");
        addRow("deleted and restored", R"x(
            A: tracker add Smoking --template avoid
            today is 2026-04-03
            A: tracker delete Smoking
            sync
            today is 2026-04-13
            B: tracker undelete Smoking
            today is 2026-04-14
            sync
            AB: today => Smoking 3 days)x");
        addRow("restored with its entry", R"x(
            A: tracker add Smoking --template avoid
            A: add Smoking --at 2026-04-01
            today is 2026-04-03
            A: show NEWEST
            A: tracker delete Smoking --yes
            today is 2026-04-13
            A: undelete SAME
            today is 2026-04-14
            sync
            AB: today => Smoking 3 days)x");
        addRow("archived, and merged into its successor", R"x(
            A: tracker add Old --template avoid
            today is 2026-04-03
            A: tracker archive Old
            today is 2026-04-13
            A: tracker add Smoking --template avoid
            today is 2026-04-20
            A: tracker merge Old Smoking
            sync
            AB: today => Smoking 9 days)x");
        addRow("archived, and merged into a habit that went on", R"x(
            A: tracker add Old --template avoid
            A: tracker add Smoking --template avoid
            today is 2026-04-03
            A: tracker archive Old
            today is 2026-04-14
            A: tracker merge Old Smoking
            sync
            AB: today => Smoking 12 days)x");
        addRow("paused", R"x(
            A: tracker add Smoking --template avoid
            A: tracker pause Smoking --from 2026-04-04 --to 2026-04-12
            today is 2026-04-14
            sync
            AB: today => Smoking 3 days)x");
    }

    void leavesOutPauseOfHabitToAvoid() { runScript(); }

private:
    static void addRow(const char *name, const char *script)
    {
        QTest::newRow(name) << QString::fromUtf8(script);
    }

    static void runScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(uR"x(
            today is 2026-04-02
            sign in B
            file rent.csv: Date,Payee,Amount|2026-04-01,Landlord,-900
            file 1.csv: Date,Payee,Amount|2026-03-10,Baker,-10|2026-03-20,Butcher,-20
            file 2.csv: Date,Payee,Amount|2026-03-20,Butcher,-20|2026-03-30,Grocer,-40
            file scale1.csv: Date,Weight (kg)|2026-03-10,70|2026-03-20,71
            file scale2.csv: Date,Weight (kg)|2026-03-20,71|2026-03-30,72
            A: tracker add Home --template money
            sync)x"_s + script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestOfflineChanges)

} // namespace daybook::tst_offlinechanges

#include "tst_offlinechanges.moc"

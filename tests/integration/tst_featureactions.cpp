#include "app/profile/profilepaths.h"
#include "models/store/bulkeditor.h"
#include "models/store/entrystore.h"
#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

#include <DaybookSync/AccountManager>

namespace daybook::tst_featureactions {

using namespace Qt::StringLiterals;

/// A feature of trackers, with a tracker of its own. The scripts are for ScriptRunner.
struct Feature
{
    const char *name;       ///< of the tracker; replaces NAME
    const char *definition; ///< the options of `tracker add`; replaces DEFINITION
    const char *unit;       ///< replaces RIGHT and UNIT
    const char *wrongUnit;  ///< replaces UNIT if the action corrects the unit
    const char *setup;      ///< runs on 2026-03-10; replaces SETUP
    const char *check;      ///< runs on 2026-04-02, after the action and a sync
    bool needsAccount = false;
};

constexpr Feature features[] = {
    // (80 + 70) / 2 = 75
    {"Units", "--template weight --field Weight:UNIT", "kg", "lb", R"x(
        A: add NAME 80 --at 2026-01-01
        A: add NAME 70000g --at 2026-01-02)x",
     R"x(
        AB: stats NAME => Weight \(kg\) .* overall( \(partial\))? 2 75.0 70.0 80.0)x"},
    // The same value is within the first target, and above the second.
    {"Targets", "--template weight --field Weight:UNIT", "kg", "lb", R"x(
        A: tracker edit NAME --target ..80
        A: tracker edit NAME --target ..75 --target-from 2026-03-01
        A: add NAME 78 --at 2026-02-01
        A: add NAME 78 --at 2026-03-02)x",
     R"x(
        AB: stats NAME => target: 0 below, 1 within, 1 above)x"},
    // February has 100 - 120 = -20 left. March has 200 - (50 + 30) = 120 left, and no budget for Fun.
    {"Budgets", "--template money --field Amount:UNIT", "EUR", "USD", R"x(
        A: tracker edit NAME --budget Food=100 --budget Fun=40 --target-from 2026-02-01
        A: tracker edit NAME --budget food=200 --budget Fun=
        A: add NAME 120 --at 2026-02-10 --label Food
        A: add NAME 50 --at 2026-03-02 --label Food
        A: add NAME 30 --at 2026-03-03 --label FOOD)x",
     R"x(
        AB: stats NAME --from 2026-02-01 --to 2026-02-28 --json => "left": -20, "limit": 100, "spent": 120\s.*"left": 40, "limit": 40, "spent": 0\s
        AB: stats NAME --from 2026-03-01 --to 2026-03-31 --json => ^(?!.*Fun).*"left": 120, "limit": 200, "spent": 80\s)x"},
    // (85 - 84) / (85 - 78) = 14%. The reading before the goal does not count.
    {"Goals", "--template weight --field Weight:UNIT", "kg", "lb", R"x(
        A: tracker edit NAME --goal 78,2026-03-01
        A: add NAME 70 --at 2024-01-01
        A: add NAME 85 --at 2026-03-01
        A: add NAME 84 --at 2026-03-09)x",
     R"x(
        AB: stats NAME --json => "current": 84, "percent": 14, "start": 85, "value": 78)x"},
    // 150 kWh × 0.30 + 160 kWh × 0.40 + 12 = 121
    {"Prices", "--template electricity --field Reading:UNIT", "Wh", "kWh", R"x(
        A: tracker price NAME 0.30 --unit kWh --standing-charge 12 --currency EUR
        A: tracker price NAME 0.40 --unit kWh --from 2026-01-16
        A: add NAME 1000000 --at 2026-01-01T00:00
        A: add NAME 1310000 --at 2026-02-01T00:00)x",
     R"x(
        AB: stats NAME --from 2026-01-01 --to 2026-01-31 --json => "lacksPrice": false, "total": 121\s)x"},
    // 45 / 1.5² = 20, and 64 / 1.6² = 25.
    {"Formulas", "--template weight --height 1.5 --field Weight:UNIT", "kg", "lb", R"x(
        A: tracker edit NAME --formula Height=1.6 --from 2026-03-01
        A: tracker edit NAME --formula Half::1=BMI/2
        A: add NAME 45 --at 2026-01-01
        A: add NAME 64 --at 2026-03-02)x",
     R"x(
        AB: stats NAME => BMI .* 2 22.5 20.0 25.0 .* Half .* 2 11.3 10.0 12.5)x"},
    // January is added, and February is skipped.
    {"Rules", "--template money --field Amount:UNIT", "EUR", "USD", R"x(
        A: recurring add NAME 900 --on 1 --note Rent --from 2026-01-01
        A: due add Rent --period 2026-01
        A: due skip Rent --period 2026-02
        A: recurring edit Rent 950)x",
     R"x(
        AB: due list => ^RULE DATE PERIOD TRACKER VALUE NOTE \S+ 2026-03-01 2026-03 NAME 900.00 € Rent \S+ 2026-04-01 2026-04 NAME 950.00 € Rent$
        B: due add --all
        B: stats NAME --json => "exactTotal": "2750")x"},
    {"Reminders", "--template weight --field Weight:UNIT", "kg", "lb", R"x(
        A: tracker edit NAME --reminder 07:30,20:00,mon,thu)x",
     R"x(
        AB: tracker list => NAME measurement \S+ reminder=07:30,20:00,monday,thursday Weight)x"},
    // The skipped day neither counts nor ends the streak.
    {"Skips", "--template count --field Count:UNIT", "glasses", "cups", R"x(
        A: add NAME --at 2026-03-02
        A: tracker skip NAME 2026-03-03
        A: add NAME --at 2026-03-04)x",
     R"x(
        AB: stats NAME --json => "best": 2, "current": 0)x"},
    // (950 - 900) + (25 - 5) = 70
    {"Meters", "--template gas --field Reading:UNIT", "m³", "L", R"x(
        A: add NAME 900 --at 2026-01-01
        A: add NAME 5 --at 2026-02-01 --old-meter 950
        A: add NAME 25 --at 2026-03-01)x",
     R"x(
        AB: stats NAME --json => "exactTotal": "70")x"},
    // The first row is paired with a typed entry. 45 + 12 + 3 = 60
    {"Imports", "--template money --field Amount:UNIT", "EUR", "USD", R"x(
        file bank.csv: Date,Payee,Amount|2026-01-12,Shop,-45|2026-01-20,Cinema,-12|2026-01-25,Bakery,-3
        A: add NAME 45 --at 2026-01-10 --note Shop
        A: import FOLDER/bank.csv --tracker NAME --accept --set signs=reverse --pairs confirm)x",
     R"x(
        B: import FOLDER/bank.csv --tracker NAME --accept --set signs=reverse => added: 0, changed: 0, duplicates: 3,
        AB: stats NAME --json => "exactTotal": "60")x"},
    // The sensor keeps sending pounds while the tracker displays stones.
    {"Sensors", "--template weight --field Weight:UNIT", "lb", "kg", R"x(
        A: sync
        sensor NAME: 176
        A: sync
        A: tracker edit NAME --field Weight:st)x",
     R"x(
        sensor NAME: 175
        B: sync
        B: list NAME --json => "number": 175, "unit": "lb".*"number": 176, "unit": "lb")x",
     true},
};

/// An action that must keep the figures of every feature.
struct Action
{
    const char *name;
    const char *script; ///< a line with NAME or SETUP runs for each feature; UNDO calls changeAndUndo()
    const char *nameSuffix = ""; ///< follows the name of each tracker after the action
    bool startsWithWrongUnit = false;
    bool startsSignedOut = false;

    bool appliesTo(const Feature &feature) const { return !(startsSignedOut && feature.needsAccount); }
};

constexpr Action actions[] = {
    {.name = "rename",
     .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        A: tracker rename NAME NAME2)",
     .nameSuffix = "2"},
    // The template for the BMI needs a height, which is the only setting that contradicts the namesake.
    {.name = "merge with a namesake", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        B: tracker add NAME DEFINITION
        sync
        B: tracker merge NAME#2 NAME#1 --keep constant:height=target)"},
    {.name = "merge into a namesake", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        B: tracker add NAME DEFINITION
        sync
        B: tracker merge NAME#1 NAME#2 --keep constant:height=source)"},
    {.name = "archive and unarchive", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        A: tracker archive NAME
        sync
        B: tracker unarchive NAME)"},
    {.name = "delete and restore", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        A: tracker delete NAME --yes
        sync
        B: tracker undelete NAME --with-entries)"},
    {.name = "undo", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        UNDO)"},
    {.name = "restore a backup", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        A: backup FOLDER/all.daybook
        lose all data
        B: restore FOLDER/all.daybook --from-other-account)"},
    {.name = "restore an older backup", .script = R"(
        A: tracker add NAME DEFINITION
        A: backup FOLDER/old.daybook
        SETUP
        sync
        A: restore FOLDER/old.daybook)"},
    {.name = "export and import", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        A: export FOLDER/all.json
        lose all data
        B: import FOLDER/all.json)"},
    {.name = "correct the unit",
     .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        B: tracker correct-unit NAME RIGHT --old-unit UNIT --targets correct --sensors correct)",
     .startsWithWrongUnit = true},
    {.name = "adopt local data",
     .script = R"(
        A: sign-out
        A: tracker add NAME DEFINITION
        SETUP
        sign in A
        A: adopt)",
     .startsSignedOut = true},
    {.name = "adopt a lost account", .script = R"(
        A: tracker add NAME DEFINITION
        SETUP
        sync
        lose the server
        A: adopt --yes)"},
};

/// Runs every feature through every action, and compares the figures. To cover a new feature, add it to
/// `features`.
class TestFeatureActions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanupTestCase() { m_runner.reset(); }

    void keepsFigures_data()
    {
        QTest::addColumn<const Action *>("action");
        QTest::addColumn<const Feature *>("feature");
        for (const Action &action : actions) {
            for (const Feature &feature : features) {
                if (action.appliesTo(feature))
                    QTest::addRow("%s, %s", action.name, feature.name) << &action << &feature;
            }
        }
    }

    void keepsFigures()
    {
        QFETCH(const Action *, action);
        QFETCH(const Feature *, feature);
        if (m_action != action) // The rows of an action share one account, which saves most of the syncs.
            perform(*action);
        QByteArray failure = m_commonFailure + m_failures.value(feature);
        if (failure.isEmpty())
            failure = m_runner->run(expand(feature->check, *feature, action->nameSuffix));
        QVERIFY2(failure.isEmpty(), failure);
    }

private:
    QString expand(QByteArray script, const Feature &feature, const QByteArray &nameSuffix = {}) const
    {
        script.replace("SETUP", feature.setup).replace("DEFINITION", feature.definition);
        script.replace("UNIT", m_action->startsWithWrongUnit ? feature.wrongUnit : feature.unit);
        script.replace("RIGHT", feature.unit).replace("NAME", QByteArray(feature.name + nameSuffix));
        return QString::fromUtf8(script);
    }

    /// Runs \p action in a new account, and records the failures.
    void perform(const Action &action)
    {
        m_action = &action;
        m_runner = std::make_unique<ScriptRunner>();
        m_failures.clear();
        m_commonFailure = m_runner->run(u"sign in B\ntoday is 2026-03-10"_s);
        for (const QByteArrayList lines = QByteArray(action.script).split('\n');
             const QByteArray &line : lines) {
            if (line.contains("UNDO")) {
                if (const auto undone = changeAndUndo(); !undone)
                    m_commonFailure += "Cannot change and undo: " + undone.error().detail.toUtf8();
            } else if (line.contains("NAME") || line.contains("SETUP")) {
                for (const Feature &feature : features) {
                    if (action.appliesTo(feature))
                        m_failures[&feature] += m_runner->run(expand(line, feature));
                }
            } else {
                m_commonFailure += m_runner->run(QString::fromUtf8(line));
            }
        }
        m_commonFailure += m_runner->run(u"today is 2026-04-02\nsync"_s);
    }

    /// Makes each kind of change to all trackers, syncs, and undoes the changes. The CLI has no undo history.
    Result<void> changeAndUndo()
    {
        const ProfilePaths paths(m_runner->dataFolder());
        TRY_ASSIGN(const Account account, AccountManager(paths.database()).current());
        TRY_ASSIGN(const auto store, EntryStore::open(paths.database(account.id)));
        const std::function<Result<void>(const Tracker &)> changes[] = {
            [&](const Tracker &tracker) { return store->archiveTracker(tracker); },
            [&](const Tracker &tracker) { return BulkEditor(*store).deleteTracker(tracker); },
            [&](const Tracker &tracker) {
                return BulkEditor(*store).mergeTracker(
                    TrackerMapping::toNewTracker(tracker, "New"_L1 + tracker.name));
            },
            [&](Tracker tracker) {
                TrackerField &field = tracker.fields.first();
                const UnitCorrection correction{field.key, field.unit, u"pieces"_s};
                field.unit = correction.to;
                return BulkEditor(*store).correctUnits(tracker, {correction});
            }};
        for (const auto &change : changes) {
            TRY_ASSIGN(const TrackerList trackers, store->trackers());
            for (const Tracker &tracker : trackers.listed())
                TRY(change(tracker));
            m_commonFailure += m_runner->run(u"sync"_s);
            for (qsizetype i = 0; i < trackers.listed().size(); ++i)
                TRY(store->undo());
        }
        return {};
    }

    const Action *m_action = nullptr; ///< the action that `m_runner` has performed
    std::unique_ptr<ScriptRunner> m_runner;
    QByteArray m_commonFailure;
    QHash<const Feature *, QByteArray> m_failures;
};

DAYBOOK_TEST(TestFeatureActions)

} // namespace daybook::tst_featureactions

#include "tst_featureactions.moc"

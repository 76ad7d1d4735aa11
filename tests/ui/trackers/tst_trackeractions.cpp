#include "models/tracker/trackerrecord.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/trackers/trackeractions.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeWidget>

namespace daybook::tst_trackeractions {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

/// A window with the trackers Blood Pressure, Weight, Glucose, Expenses and Scale. The current tracker has
/// entries, and today is January 13, 2026.
struct Fixture
{
    explicit Fixture(const char *name = "Blood Pressure") : currentId(idOf(name))
    {
        for (const QString &id : {u"blood-pressure"_s, u"weight"_s, u"glucose"_s, u"expenses"_s}) {
            Tracker tracker = predefined(id, QLocale(QLocale::English, QLocale::Germany));
            tracker.id = idOf(qUtf8Printable(tracker.name));
            store(tracker);
        }
        store(simple("Scale"));
        actions->setCurrentTracker(currentId);
        QObject::connect(actions, &TrackerActions::saveRequested, actions,
                         [this](const Tracker &tracker, QDate start) {
                             saved.append(tracker);
                             targetStart = start;
                         });
    }

    void store(const Tracker &tracker)
    {
        trackers.insert(tracker.id, tracker);
        QList<Record> records;
        for (const Tracker &stored : std::as_const(trackers))
            records += encodeTrackerRecords(stored);
        state.setTrackers(TrackerList(records, {{currentId, QDate(2026, 1, 1)}}));
    }

    QAction *action(const char *name) const { return childNamed<QAction>(*actions, name); }

    QDialog *dialog() const
    {
        const QList<QDialog *> dialogs = visibleChildren<QDialog>(window);
        return dialogs.isEmpty() ? nullptr : dialogs.last();
    }

    template<typename T>
    T *control(const char *name, int index = 0) const
    {
        return dialog()->findChildren<T *>(QString::fromLatin1(name)).at(index);
    }

    void click(const char *name, int index = 0) const { control<QAbstractButton>(name, index)->click(); }

    void type(const char *name, const QString &text, int index = 0) const
    {
        auto *edit = control<QLineEdit>(name, index);
        edit->selectAll();
        QTest::keyClick(edit, Qt::Key_Delete);
        QTest::keyClicks(edit, text);
    }

    /// Saves the editor, stores the result and opens the editor again.
    void saveAndReopen()
    {
        click("acceptButton");
        store(saved.last());
        actions->requestSucceeded();
        action("editTrackerAction")->trigger();
        click("moreOptionsButton");
    }

    QStringList errorNames() const
    {
        QStringList names;
        for (const InlineMessage *message : visibleChildren<InlineMessage>(*dialog()))
            names << message->objectName();
        return names;
    }

    RecordId currentId;
    FakeClock clock;
    AccountState state;
    QWidget window;
    TrackerActions *actions = new TrackerActions(clock, state, &window);
    QMap<RecordId, Tracker> trackers;
    QDate targetStart;
    QList<Tracker> saved;
};

} // namespace

class TestTrackerActions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void createsCustomTracker()
    {
        Fixture f;
        const QSignalSpy shown(f.actions, &TrackerActions::showTrackerRequested);
        f.actions->newAction()->trigger();
        auto *list = f.control<QTreeWidget>("choiceList");
        list->setCurrentIndex(list->model()->match(list->currentIndex(), Qt::UserRole, u"custom"_s).first());
        f.click("acceptButton");
        f.type("nameEdit", u" Nights "_s);
        f.type("minimumEdit", u"7.5"_s);
        f.click("reminderCheckBox");
        f.control<QCheckBox>("reminderWeekday7")->setChecked(false);
        QVERIFY(f.actions->hasUnsavedChanges());
        f.click("acceptButton");

        QCOMPARE(f.saved.size(), 1);
        QCOMPARE(f.saved[0].name, u"Nights"_s);
        QCOMPARE(f.saved[0].fields[0].minimum, quantity("7.5"));
        QCOMPARE(f.saved[0].reminder->days.weekdays, 0x3f);
        f.actions->requestFailed({ErrorKind::DiskFull, {}});
        QCOMPARE(f.errorNames(), {u"errorMessage"_s});
        f.click("acceptButton");
        f.actions->requestSucceeded();
        QVERIFY(!f.dialog());
        QCOMPARE(shown.first().first().value<RecordId>(), f.saved.last().id);
    }

    void templateIsCreatedWithoutDialogUnderFreeName()
    {
        Fixture f;
        f.actions->createFromTemplate(u"weight"_s);
        QVERIFY(!f.dialog());
        QCOMPARE(f.saved.value(0).name, u"Weight 2"_s);
        QVERIFY(f.saved[0].isSetupPending);
    }

    void editorExplainsDuplicateName()
    {
        Fixture f;
        f.actions->createFromTemplate(u"custom"_s);
        f.type("nameEdit", u"Weight"_s);
        f.click("acceptButton");
        f.actions->requestFailed({ErrorKind::InvalidArgument, {}, duplicateTrackerName});
        QCOMPARE(f.errorNames(), {u"nameMessage"_s});
    }

    void keepsSizeOfRatingScaleInUse()
    {
        Fixture f("Scale");
        Tracker mood = simple("Scale");
        mood.fields[0].type = FieldType::Rating;
        mood.fields[0].ratingWords = QStringList{u"Bad"_s, u"OK"_s, u"Good"_s};
        f.store(mood);
        f.action("editTrackerAction")->trigger();
        f.type("ratingScaleEdit", u"5"_s);
        f.click("acceptButton");
        QCOMPARE(f.errorNames(), {u"fieldMessage"_s});
        QVERIFY(f.saved.isEmpty());

        f.type("ratingScaleEdit", u"Low, OK, High"_s);
        f.click("acceptButton");
        QCOMPARE(f.saved.size(), 1);
        QCOMPARE(f.saved[0].fields[0].ratingWords, (QStringList{u"Low"_s, u"OK"_s, u"High"_s}));
    }

    void asksForMeaningOfNewUnit_data()
    {
        for (const char *column : {"from", "to", "button", "effect", "outcome"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char *name, std::initializer_list<const char *> cells) {
            QTestData &data = QTest::newRow(name);
            for (const char *cell : cells)
                data << QString::fromUtf8(cell);
        };
        row("converts by default", {"kg", "lbs", "", "22.0 lb", "saved lb"});
        row("correct", {"kg", "lb", "correctButton", "10 lb", "corrected kg to lb"});
        row("incompatible", {"kg", "cm", "correctButton", "10 cm", "corrected kg to cm"});
        row("leaves another currency by default", {"USD", "EUR", "", "37", "saved EUR"});
        row("corrects first unit by default", {"", "kg", "", "37", "corrected  to kg"});
        row("corrects own unit by default",
            {"cups", "glasses", "", "10 glasses", "corrected cups to glasses"});
        row("leave", {"cups", "glasses", "keepButton", "37", "saved glasses"});
    }

    void asksForMeaningOfNewUnit()
    {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, button);
        QFETCH(QString, effect);
        Fixture f("Weight");
        Tracker weight = f.trackers.value(f.currentId);
        weight.fields[0].unit = from;
        f.store(weight);
        QString outcome;
        connect(f.actions, &TrackerActions::saveRequested, this,
                [&](const Tracker &tracker) { outcome = "saved "_L1 + tracker.fields[0].unit; });
        connect(f.actions, &TrackerActions::unitCorrectionRequested, this,
                [&](const Tracker &, const QList<UnitCorrection> &chosen) {
                    outcome = u"corrected %1 to %2"_s.arg(chosen[0].from, chosen[0].to);
                });
        f.actions->edit();
        f.type("unitEdit", to);
        QPushButton *saveButton = f.control<QPushButton>("acceptButton");
        const auto save = [&] {
            saveButton->click();
            f.actions->setUnitCounts({{u"weight"_s, {{from, 37}}}});
        };
        save();
        f.dialog()->reject();
        QVERIFY(outcome.isEmpty() && f.actions->hasUnsavedChanges());

        save();
        if (!button.isEmpty())
            f.click(qPrintable(button));
        VERIFY_CONTAINS(f.control<QLabel>("previewLabel")->text(), effect);
        QVERIFY(visibleChildren<QCheckBox>(*f.dialog()).isEmpty());
        f.click("acceptButton");
        QTEST(outcome, "outcome");
        if (outcome.startsWith(u"corrected")) // The progress dialog must not be a third dialog.
            QVERIFY(!qobject_cast<UnitCorrectionDialog *>(f.dialog()));
    }

    void correctionAsksAboutTargetsAndSensors()
    {
        Fixture f("Weight");
        Tracker weight = f.trackers.value(f.currentId);
        weight.fields[0].maximum = quantity("80", "kg");
        weight.fields[0].sensors = {{u"token"_s, {u"Bathroom"_s, u"kg"_s}}};
        f.store(weight);
        QList<UnitCorrection> corrections;
        connect(f.actions, &TrackerActions::unitCorrectionRequested, this,
                [&](const Tracker &, const QList<UnitCorrection> &chosen) { corrections = chosen; });
        f.actions->correctUnitsOf({{idOf("entry"), entryOf(weight, QDate(2026, 1, 1), {"176"})}});
        QVERIFY(!f.control<QPushButton>("acceptButton")->isEnabled());
        f.control<QComboBox>("unitComboBox")->setCurrentText(u"lb"_s);
        QCOMPARE(visibleChildren<QCheckBox>(*f.dialog()).size(), 2);
        VERIFY_CONTAINS(f.control<QCheckBox>("sensorsCheckBox")->text(), u"Bathroom");
        f.click("sensorsCheckBox");
        f.click("acceptButton");
        QCOMPARE(corrections, (QList<UnitCorrection>{{u"weight"_s, u"kg"_s, u"lb"_s, false, true}}));
    }

    void convertedLimitAndGoalKeepTheirUnit()
    {
        Fixture f("Weight");
        Tracker weight = f.trackers.value(f.currentId);
        weight.fields[0].maximum = quantity("80", "kg");
        weight.fields[0].setGoal(quantity("75", "kg"), {2025, 6, 1});
        f.store(weight);
        f.actions->edit();
        f.type("unitEdit", u"lb"_s);
        QCOMPARE(f.control<QLineEdit>("maximumEdit")->text(), u"176.4"_s);
        f.click("acceptButton");
        f.actions->setUnitCounts({});
        QCOMPARE(f.saved.size(), 1);
        QCOMPARE(f.saved[0].fields[0].maximum, quantity("80", "kg"));
        QCOMPARE(trackerChanges(f.saved[0], f.targetStart).size(), 1);
    }

    void gasPriceCanBePerKilowattHour()
    {
        Fixture f("Gas");
        Tracker gas = predefined(u"gas"_s, QLocale(QLocale::English, QLocale::Ireland));
        gas.id = f.currentId;
        f.store(gas);
        f.actions->editPrices();
        f.type("priceEdit", u"0.06"_s);
        f.type("energyContentEdit", u"-1"_s);
        f.click("acceptButton");
        QCOMPARE(f.errorNames(), {u"priceMessage"_s});
        f.type("energyContentEdit", u"11.2"_s);
        f.click("acceptButton");
        QCOMPARE(f.saved.value(0).fields.value(0).tariffs.value(0).kilowattHours, Rational(112, 10));
    }

    void asksOnceAboutAmbiguousCurrency()
    {
        Fixture f("Scale");
        f.actions->edit();
        f.type("unitEdit", u"$"_s);
        f.click("acceptButton");
        QCOMPARE(f.errorNames(), {u"fieldMessage"_s});
        Q_EMIT f.control<InlineMessage>("fieldMessage")->suggestionChosen(u"CAD"_s);
        connect(f.actions, &TrackerActions::unitCountsRequested, this,
                [&f] { f.actions->setUnitCounts({}); });
        f.saveAndReopen();
        f.type("unitEdit", u"$"_s);
        f.click("acceptButton");
        QCOMPARE(f.saved.size(), 2);
        QCOMPARE(f.saved[1].fields[0].unit, u"CAD"_s);
    }

    void goalStartsToday()
    {
        Fixture f("Weight");
        f.actions->edit();
        f.type("goalEdit", u"78"_s);
        f.saveAndReopen();
        QCOMPARE(f.saved.last().fields[0].goals, (QList<Goal>{{{2026, 1, 13}, quantity("78", "kg")}}));
        f.type("goalStartEdit", u"12/1/2025"_s);
        f.saveAndReopen();
        f.type("goalEdit", u"75"_s);
        f.saveAndReopen();
        QCOMPARE(f.saved.last().fields[0].goals,
                 (QList<Goal>{{{2025, 12, 1}, quantity("78", "kg")}, {{2026, 1, 13}, quantity("75", "kg")}}));
    }

    void budgetStartsWithCurrentPeriod()
    {
        Fixture f("Expenses");
        f.actions->edit();
        f.type("maximumEdit", u"500"_s);
        f.control<QWidget>("monthStartSpinBox")->setProperty("value", 25);
        f.click("acceptButton");
        QCOMPARE(f.targetStart, QDate(2025, 12, 25));
        f.click("pastTargetCheckBox");
        f.click("acceptButton");
        QCOMPARE(f.targetStart, QDate());
    }

    void editedSettingIsCorrectionOrChange_data()
    {
        QTest::addColumn<bool>("isPrice");
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<QStringList>("history");
        for (const bool isPrice : {true, false}) {
            const char *name = isPrice ? "price" : "constant";
            QTest::addRow("%s corrected", name) << isPrice << "correctionButton"_ba << QStringList{u"=1.3"_s};
            QTest::addRow("%s changed", name)
                << isPrice << "changeButton"_ba << QStringList{u"=1.2"_s, u"2026-01-13=1.3"_s};
        }
    }

    void editedSettingIsCorrectionOrChange()
    {
        QFETCH(bool, isPrice);
        QFETCH(QByteArray, button);
        Fixture f("Gas");
        Tracker gas = simple("Gas", TrackerKind::Meter);
        gas.calculatedFields = {{u"factor"_s, u"Factor"_s}};
        f.store(gas);
        const auto enter = [&](const QString &text) {
            isPrice ? f.actions->editPrices() : f.actions->edit();
            f.type(isPrice ? "priceEdit" : "formulaEdit", text);
            f.click("acceptButton");
        };
        enter(u"1.2"_s);
        QCOMPARE(f.saved.size(), 1);
        f.store(f.saved.takeLast());
        enter(u"1.3"_s);
        QVERIFY(f.saved.isEmpty());
        f.click(button);
        f.click("acceptButton");
        QCOMPARE(f.saved.size(), 1);
        QStringList history;
        for (const Tariff &tariff : f.saved.at(0).fields[0].tariffs)
            history += tariff.from.toString(Qt::ISODate) + u'=' + tariff.price.toString();
        for (const ConstantValue &value : f.saved.at(0).calculatedFields[0].constants)
            history += value.from.toString(Qt::ISODate) + u'=' + value.number.toString();
        QTEST(history, "history");
    }

    void savingUntouchedPricesChangesNothing()
    {
        Fixture f("Gas");
        Tracker gas = simple("Gas", TrackerKind::Meter);
        gas.fields[0].unit = u"Wh"_s;
        gas.fields[0].tariffs = {
            {.price = Rational(123'456, 1'000'000), .unit = u"m³"_s, .currency = u"EUR"_s},
            {.from = {2025, 1, 1}, .price = Rational(2), .unit = u"kWh"_s, .currency = u"$"_s}};
        f.store(gas);
        f.actions->editPrices();
        f.click("acceptButton");
        QCOMPARE(f.saved.size(), 1);
        QVERIFY(trackerChanges(f.saved[0]).isEmpty());
    }

    void invalidInputStaysAtField_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<int>("index");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        QTest::newRow("empty name") << "nameEdit"_ba << 0 << u" "_s << u"nameMessage"_s;
        QTest::newRow("long name") << "nameEdit"_ba << 0 << QString(65, u'x') << u"nameMessage"_s;
        QTest::newRow("duplicate field") << "fieldNameEdit"_ba << 2 << u"systolic"_s << u"fieldMessage"_s;
        QTest::newRow("long unit") << "unitEdit"_ba << 1 << QString(17, u'x') << u"fieldMessage"_s;
        QTest::newRow("invalid number") << "maximumEdit"_ba << 1 << u"8o"_s << u"fieldMessage"_s;
        QTest::newRow("minimum above maximum") << "minimumEdit"_ba << 0 << u"135.001"_s << u"fieldMessage"_s;
        QTest::newRow("invalid default") << "defaultValueEdit"_ba << 0 << u"x"_s << u"defaultValueMessage"_s;
    }

    void invalidInputStaysAtField()
    {
        QFETCH(QByteArray, name);
        QFETCH(int, index);
        QFETCH(QString, text);
        QFETCH(QString, message);
        Fixture f;
        f.action("editTrackerAction")->trigger();
        f.click("moreOptionsButton");
        f.type("maximumEdit", u"135"_s);
        f.type(name, text, index);
        f.click("acceptButton");

        QVERIFY(f.saved.isEmpty());
        QCOMPARE(f.errorNames(), {message});
        QCOMPARE(f.dialog()->focusWidget(), f.control<QLineEdit>(name, index));
        QCOMPARE(f.control<QLineEdit>(name, index)->text(), text);
    }

    void savingUntouchedEditorChangesNothing()
    {
        Fixture f("Naps");
        const Quantity inexactMinutes = quantity("3603.6", "s");
        Tracker naps = simple("Naps");
        naps.color = u"#123456"_s;
        naps.kind = TrackerKind::Amount;
        naps.fields = {{u"a"_s, u"A"_s, {}, 2, FieldType::Duration, inexactMinutes},
                       {.key = u"b"_s, .name = u"B"_s, .isHidden = true},
                       {.key = u"c"_s, .name = u"C"_s, .unit = u"lb"_s, .maximum = quantity("80", "kg")},
                       {.key = u"d"_s, .name = u"D"_s, .unit = u"$"_s, .maximum = quantity("8", "cups")}};
        naps.targetDays = {0x1f};
        naps.calculatedFields = {{.key = u"height"_s,
                                  .name = u"Height"_s,
                                  .unit = u"in"_s,
                                  .constants = {{{}, Rational(175), u"cm"_s}}}};
        naps.targetPeriod = PeriodUnit::Week;
        naps.defaultValue = inexactMinutes;
        naps.reminder = Reminder{{QTime(6, 5)}, {0x41}};
        naps.state = TrackerState::Archived;
        f.store(naps);
        f.action("editTrackerAction")->trigger();
        QVERIFY(!f.actions->hasUnsavedChanges());
        f.click("acceptButton");
        QCOMPARE(f.saved.size(), 1);
        QVERIFY(trackerChanges(f.saved[0], f.targetStart).isEmpty());
    }

    void removedFieldKeepsKeyAndCanBeRestored()
    {
        Fixture f;
        f.action("editTrackerAction")->trigger();
        f.click("moreOptionsButton");

        f.type("fieldNameEdit", u"Upper"_s);
        f.click("removeFieldButton", 2);
        VERIFY_CONTAINS(visibleChildren<QLabel>(*f.dialog(), "removedFieldLabel").first()->text(), u"Pulse");
        f.click("addFieldButton");
        f.click("removeFieldButton", 3);
        f.click("addFieldButton");
        f.type("fieldNameEdit", u"Pulse"_s, 4);
        f.saveAndReopen();
        const QList<TrackerField> fields = f.saved.last().fields;
        QCOMPARE(fields.size(), 4);
        QCOMPARE(fields[0].key, u"systolic"_s);
        QVERIFY(fields[2].isHidden);
        QVERIFY(fields[3].key != fields[2].key);

        f.click("restoreFieldButton", 2);
        f.type("fieldNameEdit", u"Resting pulse"_s, 2);
        f.saveAndReopen();
        QCOMPARE(f.saved.last().visibleFields().at(2).key, u"pulse"_s);

        for (int i = 0; i < maximumTrackerFields; ++i)
            f.click("addFieldButton");
        QCOMPARE(visibleChildren<QLineEdit>(*f.dialog(), "fieldNameEdit").size(), maximumTrackerFields);
    }

    void renameKeepsIdAndConcurrentChanges()
    {
        Fixture f("Scale");
        f.action("renameTrackerAction")->trigger();
        Tracker changed = simple("Scale");
        changed.fields[0].unit = u"lb"_s;
        f.store(changed);
        f.type("nameEdit", u"Bathroom"_s);
        f.click("acceptButton");
        changed.name = u"Bathroom"_s;
        QVERIFY(encodeTracker(f.saved.value(0)) == encodeTracker(changed));
    }

    void mergeOffersOnlyCompatibleTrackers()
    {
        Fixture f("Weight");
        Tracker scale = simple("Scale");
        scale.fields[0].unit = u"lb"_s;
        f.store(scale);
        QStringList names;
        connect(f.actions, &TrackerActions::mergeRequested, this, [&names](const TrackerMapping &mapping) {
            names << mapping.source.name << mapping.target.name;
        });
        f.action("mergeTrackerAction")->trigger();
        QCOMPARE(f.control<QTreeWidget>("choiceList")->topLevelItemCount(), 1);
        VERIFY_CONTAINS(f.control<QLabel>("noteLabel", 0)->text(), u"Expenses", u"Blood Pressure",
                        u"Glucose");
        f.click("acceptButton");
        QCOMPARE(names, QStringList({u"Weight"_s, u"Scale"_s}));

        f.trackers.remove(idOf("Scale"));
        f.state.setTrackers(listOf(f.trackers.values()));
        f.actions->setCurrentTracker(idOf("Expenses"));
        f.action("mergeTrackerAction")->trigger();
        QVERIFY(!f.control<QPushButton>("acceptButton")->isEnabled());
    }

    void mergeRestoresRemovedFieldOnlyOnRequest()
    {
        Fixture f("Weight");
        Tracker weight = f.trackers.value(f.currentId);
        weight.fields.append({u"waist"_s, u"Waist"_s, u"cm"_s});
        f.store(weight);
        Tracker scale = simple("Scale");
        scale.fields = weight.fields;
        scale.fields.last().isHidden = true;
        f.store(scale);
        QList<qsizetype> fieldCounts;
        connect(f.actions, &TrackerActions::mergeRequested, this, [&](const TrackerMapping &mapping) {
            fieldCounts += mapping.completed().target.visibleFields().size();
        });
        for (const bool restores : {false, true}) {
            f.actions->mergeInto(weight.id, scale.id);
            if (restores)
                QTest::keyClick(f.control<QComboBox>("targetFieldComboBox", 1), Qt::Key_Down);
            QCOMPARE(f.control<QLabel>("effectLabel", 1)->text().isEmpty(), restores);
            f.click("acceptButton");
            f.actions->requestSucceeded();
        }
        QCOMPARE(fieldCounts, (QList<qsizetype>{1, 2}));
    }

    void formulaNamesUnitThatItsFieldNoLongerShows()
    {
        Fixture f("Trips");
        Tracker trips = simple("Trips", TrackerKind::Amount);
        trips.fields.append({u"distance"_s, u"Distance"_s, u"km"_s});
        trips.calculatedFields = {{u"refund"_s, u"Refund"_s, {}, 2, u"{distance@km}*2"_s}};
        f.store(trips);
        f.actions->edit();
        f.type("unitEdit", u"mi"_s, 1);
        QCOMPARE(f.control<QLineEdit>("formulaEdit")->text(), u"Distance[km]*2"_s);
    }

    void archiveTogglesAndReportsFailure()
    {
        Fixture f;
        const QSignalSpy failed(f.actions, &TrackerActions::failed);
        const QSignalSpy archived(f.actions, &TrackerActions::archiveRequested);
        const QSignalSpy restored(f.actions, &TrackerActions::restoreRequested);
        f.action("archiveTrackerAction")->trigger();
        Tracker tracker = f.trackers.value(f.currentId);
        tracker.state = TrackerState::Archived;
        f.store(tracker);
        QCOMPARE(archived.size(), 1);
        f.action("archiveTrackerAction")->trigger();
        QCOMPARE(restored.size(), 1);
        f.actions->requestFailed({ErrorKind::DiskFull, {}});
        QCOMPARE(failed.size(), 1);
    }

    void deletesOnlyAfterConfirmation()
    {
        Fixture f;
        QStringList names;
        connect(f.actions, &TrackerActions::deleteRequested, this,
                [&names](const Tracker &tracker) { names << tracker.name; });
        f.action("deleteTrackerAction")->trigger();
        QTest::keyClick(f.dialog(), Qt::Key_Return);
        QVERIFY(!f.dialog());
        f.action("deleteTrackerAction")->trigger();
        f.actions->closeDialogs();
        QVERIFY(!f.dialog());
        QVERIFY(names.isEmpty());

        f.action("deleteTrackerAction")->trigger();
        f.actions->setCurrentTracker(std::nullopt);
        f.click("acceptButton");
        QCOMPARE(names, {u"Blood Pressure"_s});
        QVERIFY(!f.action("deleteTrackerAction")->isEnabled());
    }
};

DAYBOOK_TEST(TestTrackerActions)

} // namespace daybook::tst_trackeractions

#include "tst_trackeractions.moc"

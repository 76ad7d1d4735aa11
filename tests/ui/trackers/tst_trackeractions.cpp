#include "models/tracker/trackertemplates.h"
#include "sync/widgets/support/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/trackers/trackeractions.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeWidget>

namespace daybook::tst_trackeractions {

using namespace Qt::StringLiterals;

namespace {

/// A window with the trackers Blood Pressure, Weight, Glucose and Expenses, and the category Scale.
struct Fixture
{
    explicit Fixture(const QString &currentKey = u"Blood Pressure"_s)
    {
        for (TrackerTemplate &item : trackerTemplates(QLocale(QLocale::English, QLocale::Ireland))) {
            item.tracker.key = item.tracker.name;
            if (QStringList{u"blood-pressure"_s, u"weight"_s, u"glucose-mg"_s, u"expenses"_s}.contains(
                    item.id))
                store(item.tracker);
        }
        actions->setCurrentTracker(currentKey);
        QObject::connect(actions, &TrackerActions::saveRequested, actions,
                         [this](const Tracker &tracker) { saved.append(tracker); });
    }

    void store(const Tracker &tracker)
    {
        records.removeIf([&tracker](const Record &record) { return record.id == tracker.id(); });
        records.append({trackerCollection(), tracker.id(), tracker.toFields()});
        state.setTrackers(TrackerList(records, {{u"Scale"_s, Instant()}}));
    }

    QAction *action(const char *name) const { return childNamed<QAction>(*actions, name); }

    QDialog *dialog() const
    {
        const QList<QDialog *> dialogs = visibleChildren<QDialog>(window);
        return dialogs.isEmpty() ? nullptr : dialogs.first();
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

    AccountState state;
    QWidget window;
    TrackerActions *actions = new TrackerActions(systemClock(), state, &window);
    QList<Record> records;
    QList<Tracker> saved;
};

} // namespace

class TestTrackerActions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void createsAdjustedTemplate()
    {
        Fixture f;
        const QSignalSpy shown(f.actions, &TrackerActions::showTrackerRequested);
        f.actions->newAction()->trigger();
        auto *list = f.control<QTreeWidget>("choiceList");
        list->setCurrentIndex(list->model()->match(list->currentIndex(), Qt::UserRole, u"sleep"_s).first());
        f.click("acceptButton");
        f.type("nameEdit", u" Nights "_s);
        f.type("minimumEdit", u"7:30"_s);
        f.click("reminderCheckBox");
        f.control<QCheckBox>("reminderWeekday7")->setChecked(false);
        QVERIFY(f.actions->hasUnsavedChanges());
        f.click("acceptButton");

        QCOMPARE(f.saved.size(), 1);
        QVERIFY(f.saved[0].key.startsWith(u"Nights~"));
        QCOMPARE(f.saved[0].fields[0].minimum->number.thousandths(), 7500);
        QCOMPARE(f.saved[0].reminder->days.weekdays, 0x3f);
        f.actions->requestFailed({ErrorKind::DiskFull, {}});
        QCOMPARE(f.errorNames(), {u"errorMessage"_s});
        f.click("acceptButton");
        f.actions->requestSucceeded();
        QVERIFY(!f.dialog());
        QCOMPARE(shown.first().first().toString(), f.saved.last().key);
    }

    void templateShowsNameForEditing()
    {
        Fixture f;
        f.actions->createFromTemplate(u"weight"_s);
        QCOMPARE(f.control<QLineEdit>("nameEdit")->selectedText(),
                 QCoreApplication::translate("TrackerTemplates", "Weight"));
        QVERIFY(f.saved.isEmpty());
        f.click("acceptButton");
        f.actions->requestFailed({ErrorKind::InvalidArgument, {}, duplicateTrackerName});
        QCOMPARE(f.errorNames(), {u"nameMessage"_s});
    }

    void keepsSizeOfRatingScaleInUse()
    {
        Fixture f(u"Scale"_s);
        Tracker mood = Tracker::forKey(u"Scale"_s);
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

    void asksWhatNewUnitMeans_data()
    {
        QTest::addColumn<QString>("unit");
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<QString>("effect");
        QTest::addColumn<QString>("outcome");
        QTest::newRow("convert") << u"lb"_s << "convertButton"_ba << u"22.0 lb"_s << u"saved lb"_s;
        QTest::newRow("correct") << u"lb"_s << "correctButton"_ba << u"10.0 lb"_s << u"corrected lb"_s;
        QTest::newRow("incompatible") << u"cm"_s << "correctButton"_ba << u"10.0 cm"_s << u"corrected cm"_s;
        QTest::newRow("cancel") << u"lb"_s << QByteArray() << u"10.0 kg"_s << QString();
    }

    void asksWhatNewUnitMeans()
    {
        QFETCH(QString, unit);
        QFETCH(QByteArray, button);
        QFETCH(QString, effect);
        Fixture f(u"Weight"_s);
        f.state.setTrackers(TrackerList(f.records, {{u"Weight"_s, Instant()}}));
        QString outcome;
        connect(f.actions, &TrackerActions::saveRequested, this,
                [&](const Tracker &tracker) { outcome = "saved "_L1 + tracker.fields[0].unit; });
        connect(f.actions, &TrackerActions::unitCorrectionRequested, this,
                [&](const Tracker &tracker) { outcome = "corrected "_L1 + tracker.fields[0].unit; });
        f.action("editTrackerAction")->trigger();
        f.type("unitEdit", unit);
        f.click("acceptButton");
        auto *box = f.dialog()->findChild<QMessageBox *>();
        QVERIFY(box);
        VERIFY_CONTAINS(box->informativeText(), effect);
        QCOMPARE(box->findChild<QPushButton *>(u"convertButton"_s) != nullptr, unit == u"lb");
        (button.isEmpty() ? box->button(QMessageBox::Cancel) : childNamed<QPushButton>(*box, button))
            ->click();
        QTEST(outcome, "outcome");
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
        Fixture f(u"Naps"_s);
        const Decimal inexactMinutes = *Decimal::fromThousandths(1001);
        Tracker naps = Tracker::forKey(u"Naps"_s);
        naps.color = u"#123456"_s;
        naps.kind = TrackerKind::Amount;
        naps.fields = {{u"a"_s, u"A"_s, {}, 2, FieldType::Duration, inexactMinutes},
                       {.key = u"b"_s, .name = u"B"_s, .isHidden = true}};
        naps.targetPeriod = PeriodUnit::Week;
        naps.defaultValue = inexactMinutes;
        naps.reminder = Reminder{{QTime(6, 5)}, {0x41}};
        naps.isArchived = true;
        f.store(naps);
        f.action("editTrackerAction")->trigger();
        QVERIFY(!f.actions->hasUnsavedChanges());
        f.click("acceptButton");
        QVERIFY(f.saved.value(0).toFields() == naps.toFields());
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

    void renameKeepsKeyAndConcurrentChanges()
    {
        Fixture f(u"Scale"_s);
        f.action("renameTrackerAction")->trigger();
        Tracker changed = Tracker::forKey(u"Scale"_s);
        changed.fields[0].unit = u"lb"_s;
        f.store(changed);
        f.type("nameEdit", u"Bathroom"_s);
        f.click("acceptButton");
        changed.name = u"Bathroom"_s;
        QVERIFY(f.saved.value(0).toFields() == changed.toFields());
    }

    void mergeOffersOnlyCompatibleTrackers()
    {
        Fixture f(u"Weight"_s);
        QStringList keys;
        connect(f.actions, &TrackerActions::mergeRequested, this,
                [&keys](const TrackerMapping &mapping) { keys << mapping.source.key << mapping.target.key; });
        f.action("mergeTrackerAction")->trigger();
        QCOMPARE(f.control<QTreeWidget>("choiceList")->topLevelItemCount(), 1);
        VERIFY_CONTAINS(f.control<QLabel>("noteLabel", 0)->text(), u"Expenses", u"Blood Pressure",
                        u"Glucose");
        f.click("acceptButton");
        QCOMPARE(keys, QStringList({u"Weight"_s, u"Scale"_s}));

        f.state.setTrackers(TrackerList(f.records, {}));
        f.actions->setCurrentTracker(u"Expenses"_s);
        f.action("mergeTrackerAction")->trigger();
        QVERIFY(!f.control<QPushButton>("acceptButton")->isEnabled());
    }

    void archiveTogglesAndReportsFailure()
    {
        Fixture f;
        const QSignalSpy failed(f.actions, &TrackerActions::failed);
        f.action("archiveTrackerAction")->trigger();
        QVERIFY(f.saved.last().isArchived);
        f.store(f.saved.last());
        f.action("archiveTrackerAction")->trigger();
        QVERIFY(!f.saved.last().isArchived);
        f.actions->requestFailed({ErrorKind::DiskFull, {}});
        QCOMPARE(failed.size(), 1);
    }

    void deletesOnlyAfterConfirmation()
    {
        Fixture f;
        QStringList keys;
        connect(f.actions, &TrackerActions::deleteRequested, this,
                [&keys](const Tracker &tracker) { keys << tracker.key; });
        f.action("deleteTrackerAction")->trigger();
        QTest::keyClick(f.dialog(), Qt::Key_Return);
        QVERIFY(!f.dialog());
        f.action("deleteTrackerAction")->trigger();
        f.actions->closeDialogs();
        QVERIFY(!f.dialog());
        QVERIFY(keys.isEmpty());

        f.action("deleteTrackerAction")->trigger();
        f.actions->setCurrentTracker(std::nullopt);
        f.click("acceptButton");
        QCOMPARE(keys, {u"Blood Pressure"_s});
        QVERIFY(!f.action("deleteTrackerAction")->isEnabled());
    }
};

DAYBOOK_TEST(TestTrackerActions)

} // namespace daybook::tst_trackeractions

#include "tst_trackeractions.moc"

#include "models/entry/fieldtext.h"
#include "models/tracker/trackerrecord.h"
#include "ui/conflict/conflictdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "tests/ui/windowfixture.h"
#include "ui/conflict/wrappingradiobutton.h"
#include "ui/presentation/entrytext.h"

#include <QAccessible>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>

namespace daybook::tst_conflictdialog {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestConflictDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }
    void cleanup() { m_dialog.reset(); }

    void showsOnlyDifferingFields()
    {
        open(editConflict());
        QCOMPARE(optionTexts(), (QStringList{QStringLiteral("72.4"), QStringLiteral("73"),
                                             QStringLiteral("tired"), QStringLiteral("–")}));
        QVERIFY(labels().contains(QStringLiteral("72"))); // The merge base.
        QVERIFY(labels().contains(fieldTitle(u"values"_s)));
        QVERIFY(!labels().contains(fieldTitle(u"tracker"_s)));
    }

    void showsWhereLongNotesDiffer()
    {
        const QString text = u"It rains. "_s.repeated(2000);
        RecordConflict conflict = editConflict();
        conflict.base->set(u"note"_s, QString(text + text));
        conflict.local->set(u"note"_s, QString(text + u"Tea. "_s + text));
        conflict.remote->set(u"note"_s, QString(text + u"Coffee. "_s + text));
        open(conflict);
        const QStringList notes = optionTexts().last(2);
        QVERIFY(notes.first().contains(u"Tea") && notes.last().contains(u"Coffee"));
        QVERIFY(notes.first().size() < 300);
    }

    void showsDateOfEntry()
    {
        open(editConflict());
        QVERIFY(
            labels().join(u'\n').contains(recordedAtText(entryCollection(), *m_conflict.local, QLocale())));
    }

    void appliesOnlyKeepButtonToAllConflicts()
    {
        open(editConflict());
        auto *checkBox = childNamed<QAbstractButton>(*m_dialog, "applyToAllCheckBox");
        QVERIFY(!checkBox->isVisible());
        m_dialog->setConflictCount(29);
        QVERIFY(checkBox->isVisible());
        QTest::mouseClick(findOption("73"), Qt::LeftButton);
        QTest::mouseClick(visibleOptions().last(), Qt::LeftButton); // No Keep button drops the local note.
        checkBox->click();
        QVERIFY(!button("saveButton")->isEnabled());

        const QSignalSpy requests(m_dialog.get(), &ConflictDialog::resolveAllRequested);
        button("keepServerButton")->click();
        button("saveButton")->click();
        QCOMPARE(requests.size(), 1);
        QCOMPARE(requests.first().first().value<KeptVersion>(), KeptVersion::Remote);
        QVERIFY(!m_dialog->isVisible());
    }

    void explainsConflictRaisedByRepair()
    {
        RecordConflict conflict = editConflict();
        conflict.base.reset();
        open(conflict);
        const QString regularDescription = visibleText(*m_dialog, "descriptionLabel");
        conflict.isRaisedByRepair = true;
        open(conflict);
        QVERIFY(visibleText(*m_dialog, "descriptionLabel") != regularDescription);
        const auto *label = childNamed<QLabel>(*m_dialog, "descriptionLabel");
        WAIT_VERIFY(label->height() >= label->heightForWidth(label->width()));
    }

    void preselectsOneSidedChanges()
    {
        open(editConflict());
        QCOMPARE(checkedTexts(), QStringList{QStringLiteral("tired")});
        QVERIFY(!button("saveButton")->isEnabled());
        QTest::mouseClick(findOption("73"), Qt::LeftButton);
        QCOMPARE(checkedTexts(), (QStringList{QStringLiteral("73"), QStringLiteral("tired")}));
        const ConflictResolution resolution = save();
        QCOMPARE(resolution.id, m_conflict.id);
        QCOMPARE(resolution.serverVersion, std::optional<qint64>(4));
        QCOMPARE(resolution.fields, std::optional(fields(73'000, "tired")));
        QVERIFY(!resolution.duplicate);
    }

    void resolvesLabelAndKeepsUnknownServerField()
    {
        RecordConflict conflict = editConflict();
        conflict.local = Fields(*conflict.base).set(u"label"_s, u"fasting"_s);
        conflict.remote = Fields(*conflict.base).set(u"label"_s, u"evening"_s).set(u"unknown"_s, true);
        open(conflict);
        QCOMPARE(optionTexts(), (QStringList{u"fasting"_s, u"evening"_s}));
        QVERIFY(labels().contains(fieldTitle(u"label"_s)));
        QTest::mouseClick(findOption("fasting"), Qt::LeftButton);
        QCOMPARE(save().fields, std::optional(Fields(*conflict.local).set(u"unknown"_s, true)));
    }

    void selectsMergeGroupAsUnit()
    {
        RecordConflict conflict = editConflict();
        for (Field &field : conflict.collection.fields)
            field.mergeGroup = field.name == u"values" || field.name == u"note" ? 1 : 0;
        conflict.local = fields(72'000, "tired");
        open(conflict);
        QCOMPARE(optionTexts(), (QStringList{u"72\ntired"_s, u"73\n–"_s}));
        QVERIFY(checkedTexts().isEmpty()); // Each side changed one field of the group.
        QTest::mouseClick(findOption("72\ntired"), Qt::LeftButton);
        QCOMPARE(save().fields, conflict.local);
    }

    void selectsAllValuesOfEntryAsUnit()
    {
        const EntryFields base = entryOf(bloodPressure(), QDate(2026, 1, 13), {"120", "80"});
        EntryFields local = base;
        local.values[u"old"_s] = quantity("98");
        EntryFields remote = base;
        remote.values[u"systolic"_s] = quantity("125", "mmHg");
        open({SyntheticEntrySource::idAt(1), base, local, remote, 4, entryCollection()});
        VERIFY_CONTAINS(visibleText(*m_dialog, "headlineLabel"), "Blood Pressure");
        QCOMPARE(optionTexts(), (QStringList{u"120/80 mmHg\nOxygen: 98"_s, u"125/80 mmHg"_s}));
        QTest::mouseClick(visibleOptions().first(), Qt::LeftButton);
        QCOMPARE(save().fields, std::optional<Fields>(local));
    }

    void resolvesTrackerAndSettingWithoutDuplicate()
    {
        const Tracker base = bloodPressure();
        Tracker local = base;
        local.fields.first().unit = u"kPa"_s;
        Tracker remote = base;
        remote.fields.first().unit = u"bar"_s;
        open({base.id, encodeTracker(base), encodeTracker(local), encodeTracker(remote), 4,
              trackerCollection()});
        VERIFY_CONTAINS(visibleText(*m_dialog, "headlineLabel"), "Blood Pressure");
        QCOMPARE(optionTexts(), (QStringList{u"kPa"_s, u"bar"_s}));
        QVERIFY(labels().contains(u"Systolic: Unit"_s));
        QVERIFY(button("keepBothButton")->isHidden());
        QTest::mouseClick(visibleOptions().first(), Qt::LeftButton);
        QCOMPARE(save().fields, std::optional(encodeTracker(local)));

        const auto weekStart = [](const QString &day) {
            return Fields{{u"name"_s, u"weekStart"_s}, {u"value"_s, day}};
        };
        open({base.id, {}, weekStart(u"1"_s), weekStart(u"7"_s), 4, settingCollection()});
        QCOMPARE(optionTexts(), (QStringList{u"Monday"_s, u"Sunday"_s}));
        QVERIFY(button("keepBothButton")->isHidden());
    }

    void resolvesEachPropertyAndKeepsOtherChanges()
    {
        const Tracker base = bloodPressure();
        Tracker local = base;
        local.fields[0].name = u"Upper"_s;
        local.fields[3].name = u"Heart"_s;
        local.fields[1].decimals = 1;
        local.distinctFrom = {idOf("one")};
        Tracker remote = base;
        remote.fields[0].name = u"SYS"_s;
        remote.fields[3].name = u"Rate"_s;
        remote.fields[0].unit = u"kPa"_s;
        remote.addField({.key = {}, .name = u"Cuff"_s, .unit = u"cm"_s});
        remote.distinctFrom = {idOf("two")};
        open({base.id, encodeTracker(base), encodeTracker(local), encodeTracker(remote), 4,
              trackerCollection()});
        QVERIFY(checkedTexts().contains(u"kPa"_s) && checkedTexts().contains(u"Cuff (cm)"_s));
        findOption("Upper")->click();
        QVERIFY(!button("saveButton")->isEnabled());
        findOption("Rate")->click();

        Tracker expected = remote;
        expected.fields[0].name = u"Upper"_s;
        expected.fields[1].decimals = 1;
        expected.distinctFrom += local.distinctFrom;
        QCOMPARE(save().fields.value_or(Fields()), encodeTracker(expected));
    }

    void describesRecordsInWords_data()
    {
        QTest::addColumn<Record>("local");
        QTest::addColumn<Record>("remote");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QString>("localText");
        static const QDate day(2026, 3, 1);
        static const auto translated = [](const char *text) {
            return QCoreApplication::translate("TrackerRecord", text);
        };
        const QString maximum = QCoreApplication::translate("FigureText", "at most %1").arg(u"60 bpm");
        const QString price =
            translated("%1 per %2").arg(u"€0.1", u"kWh") + u", "_s + translated("%1 per month").arg(u"€9");
        // The side is 1 for this device, and 2 for the server.
        const auto add = [](const char *name, const char *title, const QString &text, const auto &edit) {
            const auto recordOf = [&edit](int side) {
                Tracker tracker = bloodPressure();
                tracker.fields[0].minimum = tracker.fields[0].maximum = std::nullopt;
                edit(tracker, side);
                return encodeTrackerRecords(tracker).constLast();
            };
            QTest::newRow(name) << recordOf(1) << recordOf(2) << translated(title) << text;
        };
        static const auto pulse = [](int side) { return quantity(side == 1 ? "60" : "70", "bpm"); };
        add("state", "Tracker", translated("Merged into “%1”").arg(defaultTracker().title()),
            [](Tracker &tracker, int side) {
                tracker.setState(side == 1 ? TrackerState::Merged : TrackerState::Archived, day);
                tracker.mergedInto = defaultTracker().id;
            });
        add("reminder", "Tracker", u"1:30"_s,
            [](Tracker &tracker, int side) { tracker.reminder = Reminder{{QTime(side, 30)}}; });
        add("default value", "Tracker", u"60 bpm"_s,
            [](Tracker &tracker, int side) { tracker.defaultValue = pulse(side); });
        add("target", "Target", u"Pulse: "_s + maximum,
            [](Tracker &tracker, int side) { tracker.fields[3].maximum = pulse(side); });
        add("target in another unit", "Target", u"Systolic: "_s + maximum,
            [](Tracker &tracker, int side) { tracker.fields[0].maximum = pulse(side); });
        add("goal", "Goal", u"Pulse: 60 bpm"_s,
            [](Tracker &tracker, int side) { tracker.fields[3].setGoal(pulse(side), day); });
        add("price", "Price", price, [](Tracker &tracker, int side) {
            tracker.fields[0].tariffs = {
                {day, Rational(side, 10), Rational(9), PeriodUnit::Month, u"kWh"_s, u"EUR"_s}};
        });
        add("constant", "Constant", u"171 cm"_s, [](Tracker &tracker, int side) {
            tracker.calculatedFields = {
                {.key = u"height"_s, .constants = {{day, Rational(170 + side), u"cm"_s}}}};
        });
        add("sensor", "Sensor", u"Systolic: Cuff, kPa"_s, [](Tracker &tracker, int side) {
            tracker.fields[0].sensors[idOf("token").toString()] = {u"Cuff"_s,
                                                                   side == 1 ? u"kPa"_s : u"bar"_s};
        });
        add("rule", "Recurring entry", u"60 bpm"_s, [](Tracker &tracker, int side) {
            const Recurrence::Term term{{.values = {{u"pulse"_s, pulse(side)}}}, {.dayOfMonth = 1}, day};
            tracker.recurrences += Recurrence{idOf("rule"), {term}};
        });
        const auto entryAt = [](const EntryTime &time) {
            return Entry{idOf("entry"), entryOf(bloodPressure(), time, {"120"})}.toRecord();
        };
        QTest::newRow("date and time")
            << entryAt(*EntryTime::fromString(u"2026-03-02T09:15:00Z"_s)) << entryAt(day) << "120 mmHg"
            << "3/2/2026 9:15";
    }

    void describesRecordsInWords()
    {
        QFETCH(Record, local);
        QFETCH(Record, remote);
        QFETCH(QString, title);
        QFETCH(QString, localText);
        open({local.id, {}, local.fields, remote.fields, 4, local.collection});
        VERIFY_CONTAINS(visibleText(*m_dialog, "headlineLabel"), "Blood Pressure", title);
        QCOMPARE(optionTexts().size(), 2);
        QVERIFY(areDistinct(optionTexts()));
        VERIFY_CONTAINS(optionTexts().first(), localText);
        button("keepLocalButton")->click();
        QCOMPARE(save().fields, local.fields);

        // The history and the details show this text.
        const QString text = recordText(local.collection, local.fields, listOf({bloodPressure()}), QLocale());
        VERIFY_CONTAINS(text, localText);
        static const QRegularExpression jsonOrId(uR"([{]|[0-9a-f]{8}-)"_s);
        QVERIFY2(!text.contains(jsonOrId), qPrintable(text));
    }

    void optionsPrecedeButtonsInTabOrder()
    {
        open(editConflict());
        QWidget *widget = findOption("72.4");
        while (widget != findOption("tired") && widget != button("keepLocalButton"))
            widget = widget->nextInFocusChain();
        QCOMPARE(widget, findOption("tired"));
        while (!qobject_cast<QPushButton *>(widget))
            widget = widget->nextInFocusChain();
        QCOMPARE(widget, button("keepLocalButton"));
    }

    void keepsLocalServerOrBothVersions()
    {
        open(editConflict());
        QTest::mouseClick(button("keepLocalButton"), Qt::LeftButton);
        QVERIFY(button("keepLocalButton")->isChecked());
        QCOMPARE(save(), (ConflictResolution{m_conflict.id, 4, m_conflict.local, {}}));
        QTest::mouseClick(button("keepServerButton"), Qt::LeftButton);
        QVERIFY(!button("keepLocalButton")->isChecked());
        // Only the local side has changed the note, so it is not a part of the conflict.
        QCOMPARE(save(), (ConflictResolution{m_conflict.id, 4, fields(73'000, "tired"), {}}));
        QTest::mouseClick(button("keepBothButton"), Qt::LeftButton);
        QCOMPARE(save(), (ConflictResolution{m_conflict.id, 4, m_conflict.remote, m_conflict.local}));
        QTest::mouseClick(findOption("72.4"), Qt::LeftButton);
        QVERIFY(!button("keepBothButton")->isChecked());
    }

    void resolvesDeleteConflict_data()
    {
        QTest::addColumn<bool>("isDeletedLocally");
        QTest::newRow("deleted on the server") << false;
        QTest::newRow("deleted locally") << true;
    }

    void resolvesDeleteConflict()
    {
        QFETCH(bool, isDeletedLocally);
        RecordConflict conflict = editConflict();
        (isDeletedLocally ? conflict.local : conflict.remote).reset();
        open(conflict);
        QVERIFY(!button("saveButton")->isEnabled());
        QVERIFY(button("keepBothButton")->isHidden());
        QCOMPARE(optionTexts().size(), 2);
        QCOMPARE(optionTexts()[isDeletedLocally ? 1 : 0],
                 recordText(conflict.collection, isDeletedLocally ? *conflict.remote : *conflict.local, {},
                            QLocale()));
        QVERIFY(areDistinct(optionTexts()));
        QCOMPARE(numbersIn(optionTexts()[isDeletedLocally ? 0 : 1]),
                 QString()); // The deleted side has no value.
        QTest::mouseClick(button("keepLocalButton"), Qt::LeftButton);
        QCOMPARE(save().fields, conflict.local);
        QTest::mouseClick(button("keepServerButton"), Qt::LeftButton);
        QCOMPARE(save().fields, conflict.remote);
    }

    void buttonTextsDependOnDeletedSide()
    {
        RecordConflict deletedLocally = editConflict();
        deletedLocally.local.reset();
        RecordConflict deletedOnServer = editConflict();
        deletedOnServer.remote.reset();
        QStringList localTexts;
        QStringList serverTexts;
        for (const RecordConflict &conflict : {editConflict(), deletedLocally, deletedOnServer}) {
            const ConflictDialog dialog(conflict);
            localTexts << childNamed<QPushButton>(dialog, "keepLocalButton")->text();
            serverTexts << childNamed<QPushButton>(dialog, "keepServerButton")->text();
        }
        QVERIFY(areDistinct(localTexts));
        QVERIFY(areDistinct(serverTexts));
    }

    void keepsSelectionWhenConflictChanges()
    {
        open(editConflict());
        QTest::mouseClick(findOption("72.4"), Qt::LeftButton);
        RecordConflict updated = m_conflict;
        updated.remote = fields(74'000, "");
        updated.remote->set(u"label"_s, u"fasting"_s);
        updated.serverVersion = 5;
        m_dialog->setConflict(updated);
        const auto *message = m_dialog->findChild<InlineMessage *>();
        QVERIFY(message->isVisible());
        const QString changedMessage = message->text();
        QVERIFY(optionTexts().contains(QStringLiteral("74")));
        QCOMPARE(checkedTexts(),
                 (QStringList{QStringLiteral("72.4"), QStringLiteral("tired"), QStringLiteral("fasting")}));
        Fields expected = *updated.local;
        expected.set(u"label"_s, u"fasting"_s);
        QCOMPARE(save(), (ConflictResolution{m_conflict.id, 5, expected, {}}));
        m_dialog->setConflict({});
        QVERIFY(areDistinct({changedMessage, message->text()}));
    }

    void disablesSaveWhenAlreadyResolved()
    {
        open(editConflict());
        QTest::mouseClick(button("keepLocalButton"), Qt::LeftButton);
        m_dialog->setConflict({});
        QVERIFY(!button("saveButton")->isEnabled());
        QVERIFY(m_dialog->isVisible()); // Closing could send a click to the window behind the dialog.
        QVERIFY(!m_dialog->findChild<InlineMessage *>()->text().isEmpty());
    }

    /// During a large import, the list can briefly drop the entry or select another entry.
    void resumesWhenConflictReappears()
    {
        open(editConflict());
        QTest::mouseClick(button("keepLocalButton"), Qt::LeftButton);
        m_dialog->setConflict({});
        RecordConflict other = editConflict();
        other.id = SyntheticEntrySource::entry(2).id;
        m_dialog->setConflict(other);
        QVERIFY(!button("saveButton")->isEnabled());
        m_dialog->setConflict(m_conflict);
        QVERIFY(m_dialog->findChild<InlineMessage *>()->text().isEmpty());
        QCOMPARE(save(), (ConflictResolution{m_conflict.id, 4, m_conflict.local, {}}));
    }

    void supportsKeyboard()
    {
        open(editConflict());
        QSignalSpy requests(m_dialog.get(), &ConflictDialog::resolveRequested);
        QTest::keySequence(m_dialog.get(), QKeySequence::mnemonic(button("keepLocalButton")->text()));
        WAIT_VERIFY(button("keepLocalButton")->isChecked());
        QTest::keyClick(m_dialog.get(), Qt::Key_Return);
        QCOMPARE(requests.size(), 1);
        findOption("72.4")->setFocus();
        QTest::keyClick(findOption("72.4"), Qt::Key_Right);
        QVERIFY(findOption("73")->isChecked());
        QTest::keyClick(m_dialog.get(), Qt::Key_Escape);
        QVERIFY(!m_dialog->isVisible());
    }

    void optionsHaveAccessibleNames()
    {
        open(editConflict());
        for (WrappingRadioButton *option : m_dialog->findChildren<WrappingRadioButton *>()) {
            if (option->isHidden())
                continue;
            const auto *accessible = QAccessible::queryAccessibleInterface(option);
            QCOMPARE(accessible->role(), QAccessible::RadioButton);
            QVERIFY(accessible->text(QAccessible::Name).contains(option->plainText()));
            QVERIFY(accessible->text(QAccessible::Name).size() > option->plainText().size());
        }
    }

    void showsShortConflictWithoutScrolling()
    {
        RecordConflict conflict = editConflict();
        conflict.local = fields(72'000, "After the run, left arm");
        conflict.remote = fields(72'000, "After the run, seated");
        open(conflict);
        const QScrollBar *scrollBar = m_dialog->findChild<QScrollArea *>()->verticalScrollBar();
        for (const int width : {600, 900}) {
            m_dialog->resize(width, 0);
            QTRY_COMPARE(m_dialog->width(), width);
            QTRY_COMPARE(scrollBar->maximum(), 0);
        }
    }

    void fitsSmallScreen()
    {
        RecordConflict conflict = editConflict();
        conflict.local->set(u"note"_s, u"long & windy\n"_s.repeated(150));
        open(conflict);
        const QSize minimum = m_dialog->minimumSizeHint();
        QVERIFY2(minimum.width() <= 640 && minimum.height() <= 460,
                 qPrintable(QStringLiteral("%1x%2").arg(minimum.width()).arg(minimum.height())));
        QVERIFY2(m_dialog->height() <= 460, qPrintable(QString::number(m_dialog->height())));
    }

private:
    static Fields fields(qint64 thousandths, const char *note)
    {
        return EntryFields{defaultTracker().id,
                           withLocalOffset(fromEpochMilliseconds(0)),
                           {{u"value"_s, Quantity(*Decimal::fromThousandths(thousandths), {})}},
                           QString::fromLatin1(note)};
    }

    /// Returns a conflict in which both sides changed the value and only the local side changed the note.
    static RecordConflict editConflict()
    {
        return {SyntheticEntrySource::entry(1).id,
                fields(72'000, ""),
                fields(72'400, "tired"),
                fields(73'000, ""),
                4,
                entryCollection()};
    }

    void open(const RecordConflict &conflict)
    {
        m_conflict = conflict;
        m_dialog = std::make_unique<ConflictDialog>(conflict, listOf({bloodPressure()}));
        m_dialog->show();
        m_dialog->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_dialog.get()));
    }

    ConflictResolution save()
    {
        QSignalSpy requests(m_dialog.get(), &ConflictDialog::resolveRequested);
        QTest::mouseClick(button("saveButton"), Qt::LeftButton);
        return requests.isEmpty() ? ConflictResolution()
                                  : requests.first().first().value<ConflictResolution>();
    }

    QList<WrappingRadioButton *> visibleOptions() const
    {
        QList<WrappingRadioButton *> options = m_dialog->findChildren<WrappingRadioButton *>();
        options.removeIf([](const WrappingRadioButton *option) { return option->isHidden(); });
        return options;
    }
    QStringList optionTexts() const
    {
        QStringList texts;
        for (const WrappingRadioButton *option : visibleOptions())
            texts << option->plainText();
        return texts;
    }
    QStringList checkedTexts() const
    {
        QStringList texts;
        for (const WrappingRadioButton *option : visibleOptions())
            if (option->isChecked())
                texts << option->plainText();
        return texts;
    }
    WrappingRadioButton *findOption(const char *text) const
    {
        for (WrappingRadioButton *option : visibleOptions())
            if (option->plainText() == QString::fromUtf8(text))
                return option;
        qFatal("no option with the text %s", text);
    }
    QStringList labels() const
    {
        QStringList texts;
        for (const QLabel *label : m_dialog->findChildren<QLabel *>())
            if (label->isVisible())
                texts << label->text();
        return texts;
    }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_dialog, name); }

    RecordConflict m_conflict;
    std::unique_ptr<ConflictDialog> m_dialog;
};

DAYBOOK_TEST(TestConflictDialog)

} // namespace daybook::tst_conflictdialog

#include "tst_conflictdialog.moc"

#include "models/entry/fieldtext.h"
#include "models/tracker/trackerrecord.h"
#include "ui/editor/entryeditdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/timestampedit.h"
#include "ui/editor/valueedit.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>

namespace daybook::tst_entryeditdialog {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestEntryEditDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "Europe/London");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void init()
    {
        m_entry = {};
        m_entry.id = RecordId(QUuid::createUuid());
        m_entry.fields.setValue(u"value"_s, Quantity(*Decimal::fromThousandths(1234), {}));
        m_entry.fields.recordedAt = *OffsetDateTime::fromRfc3339("2026-06-15T09:00:30.250+01:00");
        m_entry.fields.trackerId = idOf("Weight (kg)");
        m_entry.fields.note = QStringLiteral("no-break\u00a0space\r\nand a line");
        m_entry.server = ServerState{3, m_entry.fields, false};
        open();
    }

    void cleanup()
    {
        m_saved.clear();
        m_editor.reset();
    }

    void asksBeforeDiscardingLongText()
    {
        m_editor->findChild<QPlainTextEdit *>()->appendPlainText(u"A new paragraph. "_s.repeated(10));
        QTest::keyClick(m_editor.get(), Qt::Key_Escape);
        QVERIFY(m_editor->isVisible() && m_editor->hasUnsavedChanges());
        const auto *prompt = m_editor->findChild<QMessageBox *>();
        QVERIFY(prompt);
        for (const auto buttons = prompt->buttons(); QAbstractButton * button : buttons) {
            if (button->text() == u"&Discard")
                button->click();
        }
        WAIT_VERIFY(!m_editor->isVisible());
    }

    void savesUnchangedEntry()
    {
        save();
        QCOMPARE(savedFields(), m_entry.fields);
    }

    void editingNoteKeepsTimestamp_data()
    {
        QTest::addColumn<QByteArray>("recordedAt");
        QTest::newRow("local summer time") << QByteArray("2026-06-15T09:00:30.250+01:00");
        QTest::newRow("local winter time") << QByteArray("2026-01-15T09:00:00Z");
        QTest::newRow("other time zone") << QByteArray("2026-01-15T09:00:00.001+09:00");
        QTest::newRow("no time") << QByteArray("2026-01-15");
        QTest::newRow("year 1600") << QByteArray("1600-02-29T12:00:00Z");
        QTest::newRow("first year") << QByteArray("0001-01-01T00:00:00Z");
    }

    void editingNoteKeepsTimestamp()
    {
        QFETCH(QByteArray, recordedAt);
        m_entry.fields.recordedAt = *EntryTime::fromString(QString::fromLatin1(recordedAt));
        open();
        m_editor->findChild<QPlainTextEdit *>()->setPlainText(QStringLiteral("changed"));
        m_editor->findChild<QPlainTextEdit *>()->document()->setModified(true);
        save();
        QVERIFY(savedFields().recordedAt == m_entry.fields.recordedAt);
        QCOMPARE(savedFields().note, QStringLiteral("changed"));
    }

    void editedTimeKeepsForeignOffset()
    {
        m_entry.fields.recordedAt = *OffsetDateTime::fromRfc3339("2026-01-15T09:00:00+09:00");
        open();
        setTime(QDate(2026, 1, 15), QTime(10, 30));
        save();
        QCOMPARE(savedFields().recordedAt.toString(), QStringLiteral("2026-01-15T10:30:00+09:00"));
    }

    void editedLocalTimeUsesOffsetOfNewDate()
    {
        setTime(QDate(2026, 1, 15), QTime(9, 0));
        save();
        QCOMPARE(savedFields().recordedAt.toString(), QStringLiteral("2026-01-15T09:00:00Z"));
    }

    void rejectsTimeInDstGap()
    {
        setTime(QDate(2026, 3, 29), QTime(1, 30));
        // The warning appears before saving.
        QVERIFY(m_editor->findChild<TimestampEdit *>()->findChild<QLabel *>()->isVisible());
        save();
        QCOMPARE(m_saved.size(), 0);
        QVERIFY(error()->isVisible());
        QVERIFY(m_editor->findChild<DateTimeEdit *>()->hasFocus());
    }

    void selectsAmbiguousDstHour()
    {
        setTime(QDate(2026, 10, 25), QTime(1, 30));
        QVERIFY(occurrenceCombo()->isVisible());
        save();
        QCOMPARE(savedFields().recordedAt.toString(), QStringLiteral("2026-10-25T01:30:00+01:00"));
        QTest::keyClick(occurrenceCombo(), Qt::Key_Down);
        setTime(QDate(2026, 10, 25), QTime(1, 45)); // The selected occurrence is kept.
        save();
        QCOMPARE(savedFields().recordedAt.toString(), QStringLiteral("2026-10-25T01:45:00Z"));
        setTime(QDate(2026, 10, 25), QTime(2, 0));
        QVERIFY(!occurrenceCombo()->isVisible());
    }

    void showsAndChangesStoredDstOccurrence()
    {
        m_entry.fields.recordedAt = *OffsetDateTime::fromRfc3339("2026-10-25T01:30:20.500Z");
        open();
        QCOMPARE(occurrenceCombo()->currentIndex(), 1);
        VERIFY_CONTAINS(occurrenceCombo()->itemText(0), "UTC+01:00");
        VERIFY_CONTAINS(occurrenceCombo()->itemText(1), "UTC");
        QCOMPARE(numbersIn(occurrenceCombo()->itemText(1)), QString());
        save();
        QVERIFY(savedFields().recordedAt == m_entry.fields.recordedAt);
        QTest::keyClick(occurrenceCombo(), Qt::Key_Up);
        save();
        QCOMPARE(savedFields().recordedAt.toString(), QStringLiteral("2026-10-25T01:30:20.500+01:00"));
    }

    void keepsInputAfterError()
    {
        auto *value = childNamed<QLineEdit>(*m_editor, "editorValue");
        value->setText(QStringLiteral("1.23456"));
        save();
        QCOMPARE(m_saved.size(), 0);
        QVERIFY(error()->isVisible());
        QVERIFY(value->hasFocus());
        QCOMPARE(value->text(), QStringLiteral("1.23456"));

        value->setText(QStringLiteral("2"));
        save();
        QCOMPARE(m_saved.size(), 1);
        m_editor->showError(QStringLiteral("The disk is full."));
        QVERIFY(m_editor->isVisible());
        QCOMPARE(value->text(), QStringLiteral("2"));
    }

    void editsLabel_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("saved");
        QTest::newRow("trimmed") << QStringLiteral(" evening ") << QStringLiteral("evening");
        QTest::newRow("cleared") << QString() << QString();
        QTest::newRow("longest") << QStringLiteral("😀").repeated(64) << QStringLiteral("😀").repeated(64);
    }

    void editsLabel()
    {
        QFETCH(QString, input);
        m_entry.fields.label = QStringLiteral("fasting");
        open();
        auto *label = childNamed<QLineEdit>(*m_editor, "editorLabel");
        QCOMPARE(label->text(), m_entry.fields.label);
        label->setText(input);
        QVERIFY(m_editor->hasUnsavedChanges());
        save();
        QTEST(savedFields().label, "saved");
    }

    void rejectsLongLabel()
    {
        auto *label = childNamed<QLineEdit>(*m_editor, "editorLabel");
        label->setText(QString(65, u'x'));
        save();
        QCOMPARE(m_saved.size(), 0);
        VERIFY_CONTAINS(error()->text(), fieldTitle(QStringLiteral("label")), "65", "64");
        QVERIFY(label->hasFocus());
    }

    void labelFollowsValueInTabOrder()
    {
        auto *value = childNamed<QLineEdit>(*m_editor, "editorValue");
        QVERIFY(value->hasFocus());
        QTest::keyClick(value, Qt::Key_Tab);
        QVERIFY(childNamed<QLineEdit>(*m_editor, "editorLabel")->hasFocus());
    }

    void keepsUntouchedValuesAndLinks()
    {
        m_entry.fields.trackerId = idOf("bp");
        m_entry.fields.values = {{u"systolic"_s, quantity("4442.4", "s")},
                                 {u"diastolic"_s, quantity("80", "mmHg")},
                                 {u"pulse"_s, quantity("64", "bpm")},
                                 {u"old"_s, quantity("98", "%")},
                                 {u"unknown"_s, quantity("7", "cups")}};
        m_entry.fields.occurrence = Occurrence{idOf("rule"), u"2026-06"_s};
        m_entry.fields.importedRow = idOf("row");
        Tracker tracker = bloodPressure();
        tracker.fields.first().type = FieldType::Duration; // The input shows whole seconds.
        open({tracker});
        QCOMPARE(childNamed<QLineEdit>(*m_editor, "editorTracker")->text(), tracker.name);
        childNamed<QLineEdit>(*m_editor, "editorValue2")->setText(u"85"_s);
        childNamed<QLineEdit>(*m_editor, "editorValue3")->clear();
        save();
        EntryFields expected = m_entry.fields;
        expected.values[u"diastolic"_s] = quantity("85", "mmHg");
        expected.values.remove(u"pulse"_s);
        QCOMPARE(savedFields(), expected);
    }

    void editsValueInShownUnit_data()
    {
        QTest::addColumn<QByteArray>("definition"); // empty if the tracker has not arrived
        QTest::addColumn<Quantity>("stored");
        QTest::addColumn<QString>("shown");
        QTest::addColumn<Quantity>("edited");
        const QByteArray kilograms = R"({"mass":{"unit":"kg"}})";
        QTest::newRow("converted") << kilograms << quantity("176", "lb") << "79.83" << quantity("4", "kg");
        QTest::newRow("unknown unit") << kilograms << quantity("3", "sacks") << "3" << quantity("4", "sacks");
        QTest::newRow("no unit") << kilograms << quantity("3") << "3" << quantity("4");
        QTest::newRow("off the scale")
            << R"({"mass":{"format":"rating5"}})"_ba << quantity("7") << "7" << quantity("4");
        QTest::newRow("unknown field")
            << R"({"other":{}})"_ba << quantity("3", "lb") << "3" << quantity("4", "lb");
        QTest::newRow("malformed field")
            << R"({"mass":[1]})"_ba << quantity("3", "lb") << "3" << quantity("4", "lb");
        QTest::newRow("unknown tracker") << QByteArray() << quantity("3", "lb") << "3" << quantity("4", "lb");
    }

    void editsValueInShownUnit()
    {
        QFETCH(QByteArray, definition);
        QFETCH(Quantity, stored);
        m_entry.fields.values = {{u"mass"_s, stored}};
        m_entry.fields.isConfirmed = true;
        const Record record{
            trackerCollection(), m_entry.fields.trackerId, {{u"fields"_s, JsonText{definition}}}};
        openWith(definition.isEmpty() ? TrackerList() : TrackerList(QList{record}));
        save();
        QCOMPARE(savedFields(), m_entry.fields);

        ValueEdit *input = visibleChildren<ValueEdit>(*m_editor).constLast();
        QTEST(input->text(), "shown");
        input->setText(u"4"_s);
        save();
        QTEST(savedFields().values.value(u"mass"_s), "edited");
        QVERIFY(!savedFields().isConfirmed);
        QVERIFY(!m_editor->inputs().trackerToSave());
    }

    void editedDateStaysWithoutTime()
    {
        m_entry.fields.recordedAt = QDate(2026, 1, 15);
        open();
        m_editor->findChild<DateTimeEdit *>()->setText(u"6/20/2026"_s);
        save();
        QCOMPARE(savedFields().recordedAt.toString(), u"2026-06-20"_s);
    }

    void editedDateKeepsRecordedTime()
    {
        m_editor->findChild<DateTimeEdit *>()->setText(u"6/20/2026"_s);
        save();
        QCOMPARE(savedFields().recordedAt.toString(), u"2026-06-20T09:00:00+01:00"_s);
        childNamed<QCheckBox>(*m_editor, "noTimeCheckBox")->click();
        save();
        QCOMPARE(savedFields().recordedAt.toString(), u"2026-06-20"_s);
    }

    void switchesBetweenSpendingAndIncome()
    {
        Tracker money = *templateTracker(u"money"_s);
        money.id = idOf("money");
        m_entry.fields = entryOf(money, m_entry.fields.recordedAt, {nullptr, "900"});
        open({money});
        QCOMPARE(visibleChildren<ValueEdit>(*m_editor).size(), 1);
        QVERIFY(childNamed<QLineEdit>(*m_editor, "editorValue2")->hasFocus());
        childNamed<QWidget>(*m_editor, "editorAmountSwitch")->findChild<QPushButton *>()->click();
        QVERIFY(m_editor->hasUnsavedChanges());
        save();
        QCOMPARE(savedFields(), entryOf(money, m_entry.fields.recordedAt, {"900"}));
    }

    void keepsSpendingAndIncomeOfOneEntry()
    {
        Tracker money = *templateTracker(u"money"_s);
        money.id = idOf("money");
        m_entry.fields = entryOf(money, m_entry.fields.recordedAt, {"10", "900"});
        open({money});
        QCOMPARE(visibleChildren<ValueEdit>(*m_editor).size(), 2);
        QVERIFY(!childNamed<QWidget>(*m_editor, "editorAmountSwitch")->isVisible());
        childNamed<QLineEdit>(*m_editor, "editorValue")->setText(u"84/2"_s);
        save();
        QCOMPARE(savedFields(), entryOf(money, m_entry.fields.recordedAt, {"42", "900"}));
    }

    void movesValuesToAnotherTracker()
    {
        m_entry.fields = entryOf(bloodPressure(), m_entry.fields.recordedAt, {"120", "80", "64"});
        Tracker other = simple("Other");
        other.addField({.key = {}, .name = u"Second"_s});
        Tracker reversed = bloodPressure();
        reversed.id = idOf("Reversed");
        reversed.name = u"Reversed"_s;
        std::swap(reversed.fields[0].key, reversed.fields[3].key);
        std::ranges::reverse(reversed.fields);
        open({bloodPressure(), other, reversed});
        childNamed<QLineEdit>(*m_editor, "editorTracker")->setText(u"other"_s);
        save();
        VERIFY_CONTAINS(m_editor->findChild<InlineMessage *>()->text(), u"Other"_s);
        childNamed<QLineEdit>(*m_editor, "editorTracker")->setText(u"reversed"_s);
        save();
        QCOMPARE(savedFields(), entryOf(reversed, m_entry.fields.recordedAt, {"64", "80", "120"}));
    }

    void completesTrackerOnlyWhenSelected()
    {
        open({simple("Weight (kg)"), simple("Glucose")});
        auto *chooser = childNamed<QLineEdit>(*m_editor, "editorTracker");
        QWidget *popup = chooser->completer()->popup();
        const auto typePrefix = [chooser, popup] {
            chooser->setFocus();
            chooser->clear();
            QTest::keyClicks(chooser, u"gluc"_s);
            WAIT_VERIFY(popup->isVisible());
        };
        typePrefix();
        QTest::keyClick(popup, Qt::Key_Return); // No completion is selected, so the name is unknown.
        WAIT_VERIFY(error()->isVisible());
        QCOMPARE(chooser->text(), u"gluc"_s);

        typePrefix();
        QTest::keyClick(popup, Qt::Key_Down);
        QTest::keyClick(popup, Qt::Key_Return); // Accepts the completion.
        QCOMPARE(chooser->text(), u"Glucose"_s);
        save();
        QCOMPARE(savedFields().trackerId, idOf("Glucose"));
    }

    void removesMeterReplacement()
    {
        m_entry.fields.replacedReadings = {{u"value"_s, quantity("5550")}};
        open({simple("Weight (kg)", TrackerKind::Meter)});
        QCOMPARE(childNamed<QLineEdit>(*m_editor, "editorReplacedValue")->text(), u"5550"_s);
        childNamed<QAbstractButton>(*m_editor, "editorReplaced")->click();
        QVERIFY(m_editor->hasUnsavedChanges());
        save();
        QVERIFY(savedFields().replacedReadings.isEmpty());
    }

    void ctrlEnterSavesFromNote()
    {
        auto *note = m_editor->findChild<QPlainTextEdit *>();
        note->setFocus();
        QTest::keyClick(note, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(m_saved.size(), 1);
    }

    void keepsLineBreaksInNote()
    {
        auto *note = m_editor->findChild<QPlainTextEdit *>();
        note->clear();
        QTest::keyClicks(note, QStringLiteral("one"));
        QTest::keyClick(note, Qt::Key_Return);
        QTest::keyClicks(note, QStringLiteral("two"));
        save();
        QCOMPARE(savedFields().note, QStringLiteral("one\ntwo"));
    }

private:
    void open(const QList<Tracker> &trackers = {}) { openWith(listOf(trackers)); }
    void openWith(const TrackerList &trackers)
    {
        m_editor = std::make_unique<EntryEditDialog>(m_entry, trackers, nullptr, m_clock);
        connect(m_editor.get(), &EntryEditDialog::saveRequested, this,
                [this](const CheckedEntry &entry) { m_saved += entry.fields(); });
        m_editor->open();
        QVERIFY(QTest::qWaitForWindowActive(m_editor.get()));
    }
    void save() { m_editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save)->click(); }
    void setTime(QDate date, QTime time) { m_editor->findChild<DateTimeEdit *>()->setValue({date, time}); }
    QComboBox *occurrenceCombo() const { return childNamed<QComboBox>(*m_editor, "occurrenceComboBox"); }
    EntryFields savedFields() const { return m_saved.value(m_saved.size() - 1); }
    InlineMessage *error() const { return m_editor->findChild<InlineMessage *>(); }

    FakeClock m_clock;
    Entry m_entry;
    std::unique_ptr<EntryEditDialog> m_editor;
    QList<EntryFields> m_saved;
};

DAYBOOK_TEST(TestEntryEditDialog)

} // namespace daybook::tst_entryeditdialog

#include "tst_entryeditdialog.moc"

#include "ui/editor/entryform.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/timestampedit.h"

#include <QAbstractItemView>
#include <QCalendarWidget>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QCompleter>
#include <QLineEdit>
#include <QPushButton>

namespace daybook::tst_entryform {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Provides one label, and one preceding entry for each of `values`.
struct FixedLookup final : EntryLookup
{
    QStringList labels(const RecordId &trackerId) const override
    {
        return {trackerId == idOf("bp") ? u"bp label"_s : u"other"_s};
    }
    AdjacentEntries adjacentEntries(const Tracker &, const EntryTime &, const RecordId &) const override
    {
        QList<Entry> entries = others;
        for (const QByteArray &value : values)
            entries.emplaceBack().fields.setValue(u"value"_s, Quantity(number(value), {}));
        return {entries, {}, now};
    }

    QByteArrayList values;
    QList<Entry> others;
    std::optional<Instant> now;
};

class TestEntryForm : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void init()
    {
        m_form = std::make_unique<EntryForm>(m_clock);
        m_lookup = {};
        m_form->setLookup(&m_lookup);
        m_form->setTrackers(listOf({simple("Glucose"), bloodPressure()}));
        m_form->setTracker(simple("Glucose"));
        connect(m_form.get(), &EntryForm::saveRequested, this,
                [this](const CheckedEntry &entry) { m_saved += entry.fields(); });
        m_form->show();
        QVERIFY(QTest::qWaitForWindowActive(m_form.get()));
        value()->setFocus();
    }

    void cleanup()
    {
        m_saved.clear();
        m_form.reset();
    }

    void supportsKeyboard()
    {
        type("72.5\t calm \t  after breakfast \t"); // Only the note keeps surrounding spaces.
        QVERIFY(timePresets()->hasFocus());
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        const EntryFields fields = saved();
        QCOMPARE(storedValue(fields).thousandths(), 72'500);
        QCOMPARE(fields.trackerId, idOf("Glucose"));
        QCOMPARE(fields.label, u"calm"_s);
        QCOMPARE(fields.note, QStringLiteral("  after breakfast "));
        QVERIFY(fields.recordedAt == withLocalOffset(m_clock.now()));
    }

    void enterSavesFromEveryField()
    {
        value()->setText(QStringLiteral("1"));
        const QList<QWidget *> fields{value(), lineEdit("Label"), timePresets(),
                                      m_form->findChild<DateTimeEdit *>(), note()};
        for (QWidget *field : fields)
            QTest::keyClick(field, Qt::Key_Enter);
        QCOMPARE(m_saved.size(), fields.size());
    }

    void keepsInputUntilCleared()
    {
        value()->setText(QStringLiteral("5"));
        note()->setText(QStringLiteral("fasting"));
        note()->setFocus();
        press(Qt::Key_Return);
        m_form->showError(QStringLiteral("The disk is full."));
        QVERIFY(error()->isVisible());
        QCOMPARE(error()->text(), QStringLiteral("The disk is full."));
        QCOMPARE(value()->text() + note()->text(), QStringLiteral("5fasting"));
        QVERIFY(note()->hasFocus());

        m_form->clear();
        QVERIFY(!error()->isVisible());
        QCOMPARE(value()->text() + note()->text(), QString());
        QVERIFY(value()->hasFocus());
    }

    void reportsInvalidInput_data()
    {
        QTest::addColumn<QString>("typedValue");
        QTest::addColumn<QString>("typedNote");
        QTest::addColumn<QString>("focusedField");
        QTest::addColumn<QStringList>("parts");
        const QString one = QStringLiteral("1");
        QTest::newRow("empty") << QString() << QString() << QStringLiteral("quickEntryValue")
                               << QStringList{};
        QTest::newRow("not a number")
            << QStringLiteral("abc") << QString() << QStringLiteral("quickEntryValue")
            << QStringList{QStringLiteral("abc")};
        QTest::newRow("four decimals")
            << QStringLiteral("1.2345") << QString() << QStringLiteral("quickEntryValue")
            << QStringList{QStringLiteral("1.2345"), QStringLiteral("3")};
        QTest::newRow("too large") << QStringLiteral("1000000000000") << QString()
                                   << QStringLiteral("quickEntryValue")
                                   << QStringList{QStringLiteral("999,999,999,999.999")};
        QTest::newRow("long note") << one << QString(2001, u'n') << QStringLiteral("quickEntryNote")
                                   << QStringList{QStringLiteral("2001"), QStringLiteral("2000")};
    }

    void reportsInvalidInput()
    {
        QFETCH(QString, typedValue);
        QFETCH(QString, typedNote);
        QFETCH(QStringList, parts);
        value()->setText(typedValue);
        note()->setText(typedNote);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0);
        QVERIFY(error()->isVisible());
        QTEST(focused()->objectName(), "focusedField");
        QVERIFY(!error()->text().isEmpty());
        for (const QString &part : parts)
            VERIFY_CONTAINS(error()->text(), part);
        if (typedValue == QLatin1StringView("abc")) // The message gives an example, but no limit.
            QCOMPARE(numbersIn(error()->text()), QStringLiteral("72.5"));
        if (typedValue.isEmpty()) // No limit was exceeded.
            QCOMPARE(numbersIn(error()->text()), QString());
        QCOMPARE(value()->text(), typedValue);
        QCOMPARE(note()->text(), typedNote);
    }

    void limitsAreInCodePoints()
    {
        value()->setText(QStringLiteral("1"));
        lineEdit("Label")->setText(QStringLiteral("😀").repeated(64)); // 128 UTF-16 units
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
    }

    void removesInvalidCharacters()
    {
        value()->setText(QStringLiteral(" 1 "));
        QString pasted = QStringLiteral("a");
        pasted += QChar(0);
        pasted += QChar(0xD800);
        pasted += QStringLiteral("b😀");
        note()->setText(pasted);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QCOMPARE(saved().note, QStringLiteral("ab😀"));
    }

    void timeFollowsClockUntilEdited()
    {
        value()->setText(QStringLiteral("1"));
        m_clock.advance(90s);
        press(Qt::Key_Return);
        QVERIFY(saved().recordedAt == withLocalOffset(m_clock.now()));

        auto *time = m_form->findChild<DateTimeEdit *>();
        time->setText(u"12/31/2025 11:59 PM"_s);
        m_clock.advance(1h);
        press(Qt::Key_Return);
        QCOMPARE(saved().recordedAt.toString(), QStringLiteral("2025-12-31T23:59:00Z"));

        m_form->clear();
        value()->setText(QStringLiteral("1"));
        press(Qt::Key_Return);
        QVERIFY(saved().recordedAt == withLocalOffset(m_clock.now()));
    }

    void presetOpensTimeEditor()
    {
        value()->setText(u"1"_s);
        for (const QLabel *caption : m_form->findChildren<QLabel *>()) {
            if (caption->buddy() == timePresets()->parentWidget())
                QTest::keySequence(m_form.get(), QKeySequence::mnemonic(caption->text()));
        }
        type("y");
        QVERIFY(m_form->findChild<DateTimeEdit *>()->hasFocus());
        const Instant expected = std::chrono::floor<std::chrono::minutes>(m_clock.now()) - 24h;
        m_clock.advance(5min);
        press(Qt::Key_Return);
        QVERIFY(saved().recordedAt.time()->instant == expected);
    }

    void typedTimeKeepsItsFirstLetter_data()
    {
        QTest::addColumn<QDate>("day");
        QTest::newRow("yesterday 7:30") << QDate(2026, 1, 12);
        QTest::newRow("Yesterday 7:30") << QDate(2026, 1, 12);
        QTest::newRow("y7:30") << QDate(2026, 1, 12);
        QTest::newRow("y 7:30") << QDate(2026, 1, 12);
        QTest::newRow("e7:30") << QDate(2026, 1, 13);
        QTest::newRow("Oct 5 7:30") << QDate(2025, 10, 5);
    }

    void typedTimeKeepsItsFirstLetter()
    {
        QFETCH(const QDate, day);
        value()->setText(u"1"_s);
        timePresets()->setFocus();
        type(QTest::currentDataTag());
        const auto time = m_form->findChild<TimestampEdit *>()->recordedAt();
        QVERIFY(time);
        QCOMPARE(time->date(), day);
        QCOMPARE(time->time()->wallClock().time(), QTime(7, 30));
    }

    void fillsSeveralFields_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isPasted");
        QTest::addColumn<bool>("hasDiastolic");
        for (const bool isPasted : {false, true}) {
            for (const char *text : {"120/80 64", "120 / 80; 64", "120//64"})
                QTest::addRow("%s %s", isPasted ? "paste" : "type", text)
                    << QByteArray(text) << isPasted << QByteArray(text).contains("80");
        }
    }

    void fillsSeveralFields()
    {
        QFETCH(QByteArray, text);
        QFETCH(bool, isPasted);
        QFETCH(bool, hasDiastolic);
        m_form->setTracker(bloodPressure());
        if (isPasted)
            value()->insert(QString::fromLatin1(text));
        else
            type(text);
        QVERIFY(lineEdit("Value3")->hasFocus());
        press(Qt::Key_Return);
        QCOMPARE(saved(),
                 entryOf(bloodPressure(), saved().recordedAt, {"120", hasDiastolic ? "80" : nullptr, "64"}));
    }

    void reportsErrorAtFurtherField()
    {
        m_form->setTracker(bloodPressure());
        m_form->submit(u"120/8x0/64"_s);
        QVERIFY(lineEdit("Value2")->hasFocus());
        VERIFY_CONTAINS(error()->text(), "8x0");
        m_form->submit(u"1/2/3/4"_s);
        QCOMPARE(value()->text(), u"1/2/3/4"_s);
        QCOMPARE(m_saved.size(), 0);
    }

    void acceptsDurationAndDefaultValue()
    {
        Tracker sleep = simple("Sleep");
        sleep.fields.first().type = FieldType::Duration;
        sleep.defaultValue = quantity("8", "h");
        m_form->setTracker(sleep);
        press(Qt::Key_Return);
        QCOMPARE(saved().value(u"value"_s), quantity("28800", "s"));
        m_form->submit(u"1:30"_s);
        QCOMPARE(saved().value(u"value"_s), quantity("5400", "s"));
        m_form->submit(u"45 min"_s);
        QCOMPARE(saved().value(u"value"_s), quantity("2700", "s"));
        m_form->submit(u"90 kg"_s);
        QCOMPARE(m_saved.size(), 3);
        QCOMPARE(suggestions(), QStringList());
    }

    void asksOnceAboutImplausibleValue_data()
    {
        QTest::addColumn<TrackerKind>("kind");
        QTest::addColumn<QByteArray>("preceding");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<bool>("asks");
        const auto addRow = [](const char *name, TrackerKind kind, const char *preceding, const char *typed,
                               bool asks) {
            QTest::newRow(name) << kind << QByteArray(preceding) << QString::fromLatin1(typed) << asks;
        };
        using enum TrackerKind;
        addRow("missing point", Measurement, "72.4", "724", true);
        addRow("misplaced point", Measurement, "72.4", "7.24", true);
        addRow("ordinary change", Measurement, "72.4", "95", false);
        addRow("varying values", Measurement, "4 250 12", "300", false);
        addRow("rating scale", Measurement, "1", "9", false);
        addRow("amount", Amount, "3.5", "900", false);
        addRow("extra digit on a meter", Meter, "5400", "54100", true);
        addRow("new meter", Meter, "3", "163", false);
        addRow("falling meter", Meter, "5400", "5399", true);
    }

    void asksOnceAboutImplausibleValue()
    {
        QFETCH(TrackerKind, kind);
        QFETCH(QByteArray, preceding);
        QFETCH(QString, typed);
        QFETCH(bool, asks);
        m_lookup.values = preceding.split(' ');
        m_form->setTracker(simple("Test", kind));
        m_form->submit(typed);
        QCOMPARE(m_saved.isEmpty(), asks);
        if (!asks)
            return;
        VERIFY_CONTAINS(error()->text(), typed, QString::fromLatin1(preceding));
        if (suggestions().size() > 1) // Skip the button for a replacement, which has the focus.
            press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QVERIFY(saved().isConfirmed);
    }

    void questionAboutDateFocusesDate()
    {
        m_lookup.now = m_clock.now();
        auto *time = m_form->findChild<DateTimeEdit *>();
        for (const QString &date : {u"1/4/1026"_s, u"1/4/2126"_s}) {
            m_saved.clear();
            m_form->clear();
            value()->setFocus();
            value()->setText(u"1"_s);
            time->setText(date);
            press(Qt::Key_Return);
            QVERIFY(m_saved.isEmpty() && time->hasFocus());
            press(Qt::Key_Return);
            QCOMPARE(saved().recordedAt.date(), QDate::fromString(date, u"M/d/yyyy"_s));
        }
    }

    void asksAboutPaymentThatIsRecorded()
    {
        Tracker expenses = simple("Expenses", TrackerKind::Amount);
        expenses.fields.first().unit = u"EUR"_s;
        Entry rent{RecordId(QUuid::createUuid()), entryOf(expenses, withLocalOffset(m_clock.now()), {"900"})};
        rent.fields.occurrence = Occurrence{idOf("rule"), u"2026-01"_s};
        m_lookup.others = {rent};
        m_form->setTracker(expenses);
        m_form->submit(u"900"_s);
        QVERIFY(m_saved.isEmpty());
        VERIFY_CONTAINS(error()->text(), "€900");
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QVERIFY(!saved().occurrence);
    }

    void entersMeterReplacement()
    {
        m_lookup.values = {"5400"};
        m_form->setTracker(simple("Gas", TrackerKind::Meter));
        type("3\r\r"); // Chooses the first answer to the question.
        QVERIFY(childNamed<QCheckBox>(*m_form, "quickEntryReplaced")->isChecked());
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0); // The old meter's reading is required.
        type("5550\r");
        QCOMPARE(saved().value(u"value"_s), quantity("3"));
        QCOMPARE(saved().replacedReading(u"value"_s), quantity("5550"));
        m_form->clear();
        QVERIFY(!lineEdit("ReplacedValue")->isVisible());
    }

    void downOpensTimePresets()
    {
        QTest::keyClick(timePresets(), Qt::Key_Down);
        QVERIFY(timePresets()->isVisible());
        QVERIFY(timePresets()->view()->isVisible());
        timePresets()->hidePopup();
    }

    void keepsInputWhenTrackerChanges()
    {
        Tracker tracker = bloodPressure();
        m_form->setTracker(tracker);
        type("120/80 64");
        tracker.fields[1].isHidden = true; // Another device removes a field that has text.
        m_form->setTrackers(listOf({tracker}));
        m_form->setTracker(tracker);
        press(Qt::Key_Return);
        QCOMPARE(saved(), entryOf(bloodPressure(), saved().recordedAt, {"120", "80", "64"}));
        m_form->clear();
        QVERIFY(!lineEdit("Value3")->isVisible());
    }

    void keepsDraftOfEachPage()
    {
        m_form->setTracker(bloodPressure());
        type("120/80\t\tleft\tdizzy");
        m_form->findChild<DateTimeEdit *>()->setDate(QDate(2025, 12, 31));
        m_form->setTracker({});
        QCOMPARE(value()->text() + lineEdit("Label")->text() + note()->text(), QString());
        QVERIFY(timePresets()->isVisible());
        QVERIFY(m_form->hasUnsavedChanges());
        m_form->setTracker(bloodPressure());
        QTest::keyClick(note(), Qt::Key_Return);
        QCOMPARE(saved().values.value(u"diastolic"_s), quantity("80", "mmHg"));
        QCOMPARE(saved().label + saved().note, u"leftdizzy"_s);
        QCOMPARE(saved().recordedAt.date(), QDate(2025, 12, 31));
        m_form->setTracker({});
        m_form->reset();
        QVERIFY(!m_form->hasUnsavedChanges());
    }

    void suggestsLabelsOfTracker()
    {
        m_form->setTracker(bloodPressure());
        lineEdit("Label")->setFocus();
        press(Qt::Key_Down);
        QWidget *popup = lineEdit("Label")->completer()->popup();
        QTest::keyClick(popup, Qt::Key_Down);
        QTest::keyClick(popup, Qt::Key_Return);
        QCOMPARE(lineEdit("Label")->text(), u"bp label"_s);
    }

    void wrapsSixteenFields()
    {
        Tracker tracker = simple("Blood Test");
        while (tracker.fields.size() < maximumTrackerFields)
            tracker.addField({.key = {}, .name = u"Field"_s, .unit = u"mmol/L"_s});
        m_form->setTracker(tracker);
        m_form->resize(600, m_form->heightForWidth(600));
        QCoreApplication::processEvents();
        const QList<QLineEdit *> edits = visibleChildren<QLineEdit>(*m_form);
        QCOMPARE(edits.size(), maximumTrackerFields + 2);
        QCOMPARE(m_form->width(), 600);
        for (const QLineEdit *edit : edits)
            QCOMPARE(edit->visibleRegion().boundingRect(), edit->rect());
    }

    void acceptsMaximumTimeInAnyZone()
    {
        qputenv("TZ", "Asia/Seoul");
        type("1\t\t\t12/31/9999 11:59 PM\r");
        qputenv("TZ", "UTC");
        QCOMPARE(saved().recordedAt.toString(), u"9999-12-31T23:59:00+09:00"_s);
    }

    void invalidTimeIsReportedAndKept()
    {
        type("1\t\t\t2/30/2026\t");
        m_form->setTracker(bloodPressure());
        m_form->setTracker(simple("Glucose"));
        QTest::keyClick(note(), Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0);
        VERIFY_CONTAINS(error()->text(), "2/30/2026");
        QVERIFY(m_form->findChild<DateTimeEdit *>()->hasFocus());
    }

    void calendarChangesOnlyDay()
    {
        type("1\t\t\t3/5/2025 7:15 PM");
        press(Qt::Key_Down);
        QWidget *days = m_form->findChild<QCalendarWidget *>()->focusWidget();
        QTest::keyClick(days, Qt::Key_Left);
        QTest::keyClick(days, Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0);
        QTest::keyClick(note(), Qt::Key_Return);
        QCOMPARE(saved().recordedAt.toString(), u"2025-03-04T19:15:00Z"_s);
    }

    void offersBothValuesForAmbiguousNumber_data()
    {
        QTest::addColumn<int>("tabs");
        QTest::addColumn<qint64>("thousandths");
        QTest::newRow("grouped") << 1 << qint64(1'234'000);
        QTest::newRow("decimals") << 2 << qint64(1234);
    }

    void offersBothValuesForAmbiguousNumber()
    {
        QFETCH(int, tabs);
        QFETCH(qint64, thousandths);
        m_form->setLocale(QLocale(QLocale::German, QLocale::Germany));
        QTest::keyClicks(value(), QStringLiteral("1.234"));
        press(Qt::Key_Return);
        press(Qt::Key_Return); // A second Enter must not pick a suggestion.
        QCOMPARE(m_saved.size(), 0);
        VERIFY_CONTAINS(error()->text(), "1.234", "1234", "1,234");
        QCOMPARE(suggestions(), (QStringList{QStringLiteral("1234"), QStringLiteral("1,234")}));
        QVERIFY(value()->hasFocus());
        for (int i = 0; i < tabs; ++i)
            press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QCOMPARE(storedValue(saved()).thousandths(), thousandths);
        QVERIFY(!error()->isVisible());
    }

    void suggestsDecimalPointForComma()
    {
        QTest::keyClicks(value(), QStringLiteral("72,4"));
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0);
        VERIFY_CONTAINS(error()->text(), "72.4");
        QCOMPARE(suggestions(), QStringList{QStringLiteral("72.4")});
        press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QCOMPARE(storedValue(saved()).thousandths(), 72'400);
    }

    void suggestsValueWithoutUnit_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("suggestion");
        QTest::newRow("trailing unit") << QStringLiteral("72.4 kg") << QStringLiteral("72.4");
        QTest::newRow("currency") << QStringLiteral("€ -12.30") << QStringLiteral("-12.3");
        QTest::newRow("sign before the currency") << QStringLiteral("-$5") << QString();
        QTest::newRow("two numbers") << QStringLiteral("5 ft 11") << QString();
        QTest::newRow("only a unit") << QStringLiteral("kg") << QString();
    }

    void suggestsValueWithoutUnit()
    {
        QFETCH(QString, typed);
        QFETCH(QString, suggestion);
        value()->setText(typed);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 0);
        if (suggestion.isEmpty()) {
            VERIFY_CONTAINS(error()->text(), typed);
            QCOMPARE(suggestions(), QStringList());
            return;
        }
        VERIFY_CONTAINS(error()->text(), suggestion);
        QCOMPARE(suggestions(), QStringList{suggestion});
        press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved.size(), 1);
        QCOMPARE(storedValue(saved()).toUserText(QLocale::c()), suggestion);
    }

    void escapeHidesError()
    {
        press(Qt::Key_Return);
        QVERIFY(error()->isVisible());
        press(Qt::Key_Escape);
        QVERIFY(!error()->isVisible());
    }

    void keepsLineBreaksInPastedNote()
    {
        value()->setText(QStringLiteral("1"));
        QGuiApplication::clipboard()->setText(QStringLiteral("one\ntwo"));
        note()->setFocus();
        note()->paste();
        press(Qt::Key_Return);
        QCOMPARE(saved().note, QStringLiteral("one\ntwo"));
    }

    void usesLocaleDecimalSeparator()
    {
        m_form->setLocale(QLocale(QLocale::German, QLocale::Germany));
        value()->setText(QStringLiteral("93,5"));
        press(Qt::Key_Return);
        QCOMPARE(storedValue(saved()).thousandths(), 93'500);
    }

private:
    QLineEdit *lineEdit(const char *name) const
    {
        return m_form->findChild<QLineEdit *>(QStringLiteral("quickEntry") + QLatin1StringView(name));
    }
    /// Sends each character of \p text to the widget that has the focus at that moment.
    void type(QByteArrayView text)
    {
        for (const char character : text)
            QTest::keyClick(focused(), character);
    }
    QComboBox *timePresets() const { return childNamed<QComboBox>(*m_form, "timePresetComboBox"); }
    QLineEdit *value() const { return lineEdit("Value"); }
    QLineEdit *note() const { return lineEdit("Note"); }
    InlineMessage *error() const { return m_form->findChild<InlineMessage *>(); }
    QStringList suggestions() const
    {
        QStringList values;
        for (const QPushButton *button : visibleChildren<QPushButton>(*error()))
            values << button->text();
        return values;
    }
    QWidget *focused() const { return m_form->window()->focusWidget(); }
    void press(Qt::Key key) { QTest::keyClick(focused(), key); }
    EntryFields saved() const { return m_saved.last(); }

    FakeClock m_clock;
    FixedLookup m_lookup;
    std::unique_ptr<EntryForm> m_form;
    QList<EntryFields> m_saved;
};

DAYBOOK_TEST(TestEntryForm)

} // namespace daybook::tst_entryform

#include "tst_entryform.moc"

#include "ui/editor/quickentrybar.h"

#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/editor/timestampedit.h"
#include "ui/widgets/inlinemessage.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QCompleter>
#include <QDateTimeEdit>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

namespace daybook::tst_quickentrybar {

using namespace std::chrono_literals;

class TestQuickEntryBar : public QObject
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
        m_bar = std::make_unique<QuickEntryBar>(m_clock);
        m_bar->setCategories({QStringLiteral("Weight (kg)"), QStringLiteral("Glucose")});
        m_saved = std::make_unique<QSignalSpy>(m_bar.get(), &QuickEntryBar::saveRequested);
        m_bar->show();
        QVERIFY(QTest::qWaitForWindowActive(m_bar.get()));
        value()->setFocus();
    }

    void cleanup()
    {
        m_saved.reset();
        m_bar.reset();
    }

    void supportsKeyboard()
    {
        QTest::keyClicks(value(), QStringLiteral("72.5"));
        press(Qt::Key_Tab);
        QTest::keyClicks(focused(), QStringLiteral("Mood ")); // The trailing space must be trimmed.
        press(Qt::Key_Tab);
        QVERIFY(m_bar->findChild<QDateTimeEdit *>()->hasFocus());
        note()->setFocus();
        QTest::keyClicks(note(), QStringLiteral("  after breakfast "));
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 1);
        const EntryFields fields = saved();
        QCOMPARE(fields.value.thousandths(), 72'500);
        QCOMPARE(fields.category, QStringLiteral("Mood"));
        QCOMPARE(fields.note, QStringLiteral("  after breakfast "));
        QVERIFY(fields.recordedAt == withLocalOffset(m_clock.now()));
    }

    void enterSavesFromEveryField()
    {
        value()->setText(QStringLiteral("1"));
        const QList<QWidget *> fields{value(), category(), m_bar->findChild<QDateTimeEdit *>(), note()};
        for (QWidget *field : fields)
            QTest::keyClick(field, Qt::Key_Enter);
        QCOMPARE(m_saved->size(), fields.size());
    }

    void keepsInputUntilCleared()
    {
        value()->setText(QStringLiteral("5"));
        category()->setText(QStringLiteral("Glucose"));
        note()->setText(QStringLiteral("fasting"));
        note()->setFocus();
        press(Qt::Key_Return);
        m_bar->showError(QStringLiteral("The disk is full."));
        QVERIFY(error()->isVisible());
        QCOMPARE(error()->text(), QStringLiteral("The disk is full."));
        QCOMPARE(value()->text() + category()->text() + note()->text(), QStringLiteral("5Glucosefasting"));
        QVERIFY(note()->hasFocus());

        m_bar->clear();
        QVERIFY(!error()->isVisible());
        QCOMPARE(value()->text() + category()->text() + note()->text(), QString());
        QVERIFY(value()->hasFocus());
    }

    void reportsInvalidInput_data()
    {
        QTest::addColumn<QString>("typedValue");
        QTest::addColumn<QString>("typedCategory");
        QTest::addColumn<QString>("typedNote");
        QTest::addColumn<QString>("focusedField");
        QTest::addColumn<QStringList>("parts");
        const QString one = QStringLiteral("1");
        QTest::newRow("empty") << QString() << QString() << QString() << QStringLiteral("quickEntryValue")
                               << QStringList{};
        QTest::newRow("not a number")
            << QStringLiteral("abc") << QString() << QString() << QStringLiteral("quickEntryValue")
            << QStringList{QStringLiteral("abc")};
        QTest::newRow("four decimals")
            << QStringLiteral("1.2345") << QString() << QString() << QStringLiteral("quickEntryValue")
            << QStringList{QStringLiteral("1.2345"), QStringLiteral("3")};
        QTest::newRow("too large") << QStringLiteral("1000000000000") << QString() << QString()
                                   << QStringLiteral("quickEntryValue")
                                   << QStringList{QStringLiteral("999,999,999,999.999")};
        QTest::newRow("long category")
            << one << QString(65, u'c') << QString() << QStringLiteral("quickEntryCategory")
            << QStringList{QStringLiteral("65"), QStringLiteral("64")};
        QTest::newRow("long note") << one << QString() << QString(2001, u'n')
                                   << QStringLiteral("quickEntryNote")
                                   << QStringList{QStringLiteral("2001"), QStringLiteral("2000")};
    }

    void reportsInvalidInput()
    {
        QFETCH(QString, typedValue);
        QFETCH(QString, typedCategory);
        QFETCH(QString, typedNote);
        QFETCH(QStringList, parts);
        value()->setText(typedValue);
        category()->setText(typedCategory);
        note()->setText(typedNote);
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 0);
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
        QCOMPARE(category()->text(), typedCategory);
        QCOMPARE(note()->text(), typedNote);
    }

    void limitsAreInCodePoints()
    {
        value()->setText(QStringLiteral("1"));
        category()->setText(QStringLiteral("😀").repeated(64)); // 128 UTF-16 units
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 1);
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
        QCOMPARE(m_saved->size(), 1);
        QCOMPARE(saved().note, QStringLiteral("ab😀"));
    }

    void completesCategoryOnlyWhenSelected()
    {
        value()->setText(QStringLiteral("1"));
        category()->setFocus();
        QTest::keyClicks(category(), QStringLiteral("weig"));
        QWidget *popup = category()->completer()->popup();
        WAIT_VERIFY(popup->isVisible());
        QTest::keyClick(popup, Qt::Key_Return); // No completion is selected.
        WAIT_COMPARE(m_saved->size(), 1);
        QCOMPARE(saved().category, QStringLiteral("weig"));

        category()->clear();
        QTest::keyClicks(category(), QStringLiteral("weig"));
        WAIT_VERIFY(popup->isVisible());
        QTest::keyClick(popup, Qt::Key_Down);
        QTest::keyClick(popup, Qt::Key_Return); // Accepts the completion.
        QCOMPARE(category()->text(), QStringLiteral("Weight (kg)"));
        QCOMPARE(m_saved->size(), 1);
        QTest::keyClick(category(), Qt::Key_Return);
        QCOMPARE(saved().category, QStringLiteral("Weight (kg)"));
    }

    void timeFollowsClockUntilEdited()
    {
        value()->setText(QStringLiteral("1"));
        m_clock.advance(90s);
        press(Qt::Key_Return);
        QVERIFY(saved().recordedAt == withLocalOffset(m_clock.now()));

        auto *time = m_bar->findChild<QDateTimeEdit *>();
        time->setDateTime(QDateTime(QDate(2025, 12, 31), QTime(23, 59), utcZone));
        m_clock.advance(1h);
        press(Qt::Key_Return);
        QCOMPARE(saved().recordedAt.toRfc3339(), QStringLiteral("2025-12-31T23:59:00Z"));

        m_bar->clear();
        value()->setText(QStringLiteral("1"));
        press(Qt::Key_Return);
        QVERIFY(saved().recordedAt == withLocalOffset(m_clock.now()));
    }

    void clockDoesNotOverwritePartialInput()
    {
        const auto text = [](const TimestampEdit &edit) { return edit.findChild<QDateTimeEdit *>()->text(); };
        m_clock.advance(std::chrono::ceil<std::chrono::minutes>(m_clock.now() + 1ms) - m_clock.now() - 50ms);
        TimestampEdit edited;
        TimestampEdit untouched;
        edited.setClock(m_clock);
        untouched.setClock(m_clock);
        edited.followClock();
        untouched.followClock(); // This widget's timer fires after the first widget's timer.
        auto *field = edited.findChild<QLineEdit *>();
        QTest::keyClick(field, Qt::Key_End);
        QTest::keyClick(field, Qt::Key_Backspace);
        const QString partial = text(edited);
        const QString before = text(untouched);
        QVERIFY(partial != before);
        m_clock.advance(1s);
        WAIT_VERIFY(text(untouched) != before);
        QCOMPARE(text(edited), partial);
    }

    void acceptsMaximumTimeInAnyZone() // The maximum also determines the field's width.
    {
        qputenv("TZ", "Asia/Seoul");
        const TimestampEdit time;
        qputenv("TZ", "UTC");
        auto *edit = time.findChild<QDateTimeEdit *>();
        edit->setDateTime(QDateTime(QDate(9999, 12, 31), QTime(23, 59), utcZone));
        QCOMPARE(edit->time(), QTime(23, 59));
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
        m_bar->setLocale(QLocale(QLocale::German, QLocale::Germany));
        QTest::keyClicks(value(), QStringLiteral("1.234"));
        press(Qt::Key_Return);
        press(Qt::Key_Return); // A second Enter must not pick a suggestion.
        QCOMPARE(m_saved->size(), 0);
        VERIFY_CONTAINS(error()->text(), "1.234", "1234", "1,234");
        QCOMPARE(suggestions(), (QStringList{QStringLiteral("1234"), QStringLiteral("1,234")}));
        QVERIFY(value()->hasFocus());
        for (int i = 0; i < tabs; ++i)
            press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 1);
        QCOMPARE(saved().value.thousandths(), thousandths);
        QVERIFY(!error()->isVisible());
    }

    void suggestsDecimalPointForComma()
    {
        QTest::keyClicks(value(), QStringLiteral("72,4"));
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 0);
        VERIFY_CONTAINS(error()->text(), "72.4");
        QCOMPARE(suggestions(), QStringList{QStringLiteral("72.4")});
        press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 1);
        QCOMPARE(saved().value.thousandths(), 72'400);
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
        QCOMPARE(m_saved->size(), 0);
        if (suggestion.isEmpty()) {
            VERIFY_CONTAINS(error()->text(), typed);
            QCOMPARE(suggestions(), QStringList());
            return;
        }
        VERIFY_CONTAINS(error()->text(), suggestion);
        QCOMPARE(suggestions(), QStringList{suggestion});
        press(Qt::Key_Tab);
        press(Qt::Key_Return);
        QCOMPARE(m_saved->size(), 1);
        QCOMPARE(saved().value.toUserText(QLocale::c()), suggestion);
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
        m_bar->setLocale(QLocale(QLocale::German, QLocale::Germany));
        value()->setText(QStringLiteral("93,5"));
        press(Qt::Key_Return);
        QCOMPARE(saved().value.thousandths(), 93'500);
    }

private:
    QLineEdit *lineEdit(const char *name) const
    {
        return m_bar->findChild<QLineEdit *>(QStringLiteral("quickEntry") + QLatin1StringView(name));
    }
    QLineEdit *value() const { return lineEdit("Value"); }
    QLineEdit *category() const { return lineEdit("Category"); }
    QLineEdit *note() const { return lineEdit("Note"); }
    InlineMessage *error() const { return m_bar->findChild<InlineMessage *>(); }
    QStringList suggestions() const
    {
        QStringList values;
        for (const QPushButton *button : visibleChildren<QPushButton>(*error()))
            values << button->text();
        return values;
    }
    QWidget *focused() const { return m_bar->window()->focusWidget(); }
    void press(Qt::Key key) { QTest::keyClick(focused(), key); }
    EntryFields saved() const { return m_saved->last().first().value<EntryFields>(); }

    FakeClock m_clock;
    std::unique_ptr<QuickEntryBar> m_bar;
    std::unique_ptr<QSignalSpy> m_saved;
};

DAYBOOK_TEST(TestQuickEntryBar)

} // namespace daybook::tst_quickentrybar

#include "tst_quickentrybar.moc"

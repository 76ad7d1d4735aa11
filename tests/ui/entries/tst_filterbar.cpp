#include "ui/entries/filterbar.h"

#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/entries/datefilter.h"
#include "ui/widgets/chip.h"

#include <QAccessible>
#include <QComboBox>
#include <QDateEdit>
#include <QInputMethodEvent>
#include <QLayout>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTimer>

namespace daybook::tst_filterbar {

class TestFilterBar : public QObject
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
        m_bar = std::make_unique<FilterBar>(m_clock);
        m_bar->setCategories({QStringLiteral("Weight"), QStringLiteral("Steps")});
        m_bar->resize(1000, m_bar->sizeHint().height());
        m_bar->show();
        m_bar->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_bar.get()));
        m_filterSpy = std::make_unique<QSignalSpy>(m_bar.get(), &FilterBar::filterChanged);
    }

    void chipsAreExclusiveAndShowCounts()
    {
        QVERIFY(areDistinct({chip("allChip")->text(), chip("notSyncedChip")->text(),
                             chip("needsAttentionChip")->text(), chip("conflictsChip")->text()}));
        m_bar->setCounts({1234, 2, 0});
        QCOMPARE(numbersIn(chip("allChip")->text()), QString());
        QCOMPARE(numbersIn(chip("notSyncedChip")->text()), QStringLiteral("1,234"));
        QCOMPARE(numbersIn(chip("needsAttentionChip")->text()), QStringLiteral("2"));
        QCOMPARE(numbersIn(chip("conflictsChip")->text()), QStringLiteral("0"));
        QTest::mouseClick(chip("notSyncedChip"), Qt::LeftButton);
        QCOMPARE(m_filterSpy->size(), 1);
        QVERIFY(m_bar->filter().sync == EntryFilter::Sync::NotSynced);
        QVERIFY(chip("notSyncedChip")->isChecked() && !chip("allChip")->isChecked());
        QTest::mouseClick(chip("notSyncedChip"), Qt::LeftButton); // The checked chip cannot be unchecked.
        QVERIFY(chip("notSyncedChip")->isChecked());
        QCOMPARE(m_filterSpy->size(), 1);
    }

    void arrowKeysSelectChips()
    {
        chip("allChip")->setFocus();
        QTest::keyClick(chip("allChip"), Qt::Key_Right);
        QVERIFY(chip("notSyncedChip")->hasFocus());
        QVERIFY(m_bar->filter().sync == EntryFilter::Sync::NotSynced);
        QTest::keyClick(chip("notSyncedChip"), Qt::Key_Left);
        QVERIFY(m_bar->filter().sync == EntryFilter::Sync::All);
    }

    void chipsDoNotShrinkWhenCountsDrop()
    {
        m_bar->setCounts({10'000, 10'000, 10'000});
        WAIT_VERIFY(chip("conflictsChip")->width() >= chip("conflictsChip")->sizeHint().width());
        const int position = chip("conflictsChip")->x();
        m_bar->setCounts({});
        QCoreApplication::sendPostedEvents();
        QCOMPARE(chip("conflictsChip")->x(), position);
    }

    /// A Korean input method keeps the last syllable as preedit text until the next syllable starts.
    void searchIncludesPreeditText()
    {
        m_bar->focusSearch();
        const QString syllable = QStringLiteral("물");
        QInputMethodEvent preeditEvent(syllable, {});
        QCoreApplication::sendEvent(searchEdit(), &preeditEvent);
        WAIT_COMPARE(m_bar->filter().search, syllable);
        QInputMethodEvent commitEvent;
        commitEvent.setCommitString(syllable);
        QCoreApplication::sendEvent(searchEdit(), &commitEvent);
        QTest::keyClick(searchEdit(), Qt::Key_Return);
        QCOMPARE(m_bar->filter().search, syllable);
        QCOMPARE(m_filterSpy->size(), 1);
    }

    void debouncesSearch()
    {
        m_bar->focusSearch();
        QTest::keyClicks(searchEdit(), QStringLiteral("wei"));
        QCOMPARE(m_filterSpy->size(), 0); // The search has not run yet.
        const auto *debounce = m_bar->findChild<QTimer *>(QString(), Qt::FindDirectChildrenOnly);
        QVERIFY(debounce && debounce->isActive() && debounce->interval() < 1000);
        WAIT_COMPARE(m_bar->filter().search, QStringLiteral("wei"));
        QCOMPARE(m_filterSpy->size(), 1);
        QTest::keyClick(searchEdit(), Qt::Key_Space);
        // Enter applies the search text. Adding trailing spaces afterward does not change the filter.
        QTest::keyClick(searchEdit(), Qt::Key_Return);
        QCOMPARE(m_filterSpy->size(), 1);
        QTest::keyClick(searchEdit(), Qt::Key_A);
        QTest::keyClick(searchEdit(), Qt::Key_Return);
        QCOMPARE(m_bar->filter().search, QStringLiteral("wei a"));
        QTest::keyClick(searchEdit(), Qt::Key_Escape);
        QCOMPARE(searchEdit()->text(), QString());
        WAIT_COMPARE(m_bar->filter().search, QString());
    }

    void focusSearchSelectsText()
    {
        QVERIFY(searchEdit()->isClearButtonEnabled());
        searchEdit()->setText(QStringLiteral("x"));
        WAIT_COMPARE(m_bar->filter().search, QStringLiteral("x"));
        m_bar->focusSearch();
        QVERIFY(searchEdit()->hasFocus());
        QCOMPARE(searchEdit()->selectedText(), QStringLiteral("x"));
    }

    void keepsSelectedCategoryWhenListChanges()
    {
        categoryCombo()->setCurrentIndex(2);
        QCOMPARE(m_bar->filter().category, std::optional(QStringLiteral("Steps")));
        m_bar->setCategories({QStringLiteral("Glucose"), QStringLiteral("Steps"), QStringLiteral("Weight")});
        QCOMPARE(categoryCombo()->currentText(), QStringLiteral("Steps"));
        m_bar->setCategories({QStringLiteral("Glucose")}); // Undo may bring the selected category back.
        QCOMPARE(categoryCombo()->currentText(), QStringLiteral("Steps"));
        QCOMPARE(m_filterSpy->size(), 1);
        categoryCombo()->showPopup();
        m_bar->setCategories({QStringLiteral("Weight")}); // Ignored while the popup is open.
        QVERIFY(categoryCombo()->findText(QStringLiteral("Glucose")) > 0);
        categoryCombo()->hidePopup();
        categoryCombo()->setCurrentIndex(0);
        QVERIFY(!m_bar->filter().category);
    }

    /// Today is January 13, 2026.
    void periodSetsDates_data()
    {
        QTest::addColumn<int>("period");
        QTest::addColumn<QDate>("from");
        QTest::addColumn<QDate>("to");
        const auto row = [](const char *name, int period, QDate from, QDate to) {
            QTest::newRow(name) << period << from << to;
        };
        row("all dates", DateFilter::AllDates, {}, {});
        row("today", DateFilter::Today, {2026, 1, 13}, {2026, 1, 13});
        row("last 7 days", DateFilter::Last7Days, {2026, 1, 7}, {2026, 1, 13});
        row("last 30 days", DateFilter::Last30Days, {2025, 12, 15}, {2026, 1, 13});
        row("this month", DateFilter::ThisMonth, {2026, 1, 1}, {2026, 1, 31});
        row("last month", DateFilter::LastMonth, {2025, 12, 1}, {2025, 12, 31});
        row("this year", DateFilter::ThisYear, {2026, 1, 1}, {2026, 12, 31});
    }

    void periodSetsDates()
    {
        QFETCH(int, period);
        periodCombo()->setCurrentIndex(period);
        QTEST(m_bar->filter().from, "from");
        QTEST(m_bar->filter().to, "to");
        QVERIFY(!m_bar->findChild<QDateEdit *>()->isVisible());
    }

    void periodFollowsMidnight()
    {
        using namespace std::chrono_literals;
        FakeClock clock;
        clock.setNow(fromEpochMilliseconds(QDate(2026, 1, 14).startOfDay().toMSecsSinceEpoch()) - 20ms);
        const FilterBar bar(clock);
        childNamed<QComboBox>(bar, "periodCombo")->setCurrentIndex(DateFilter::Today);
        QCOMPARE(bar.filter().from, QDate(2026, 1, 13));
        clock.advance(20ms);
        WAIT_COMPARE(bar.filter().from, QDate(2026, 1, 14));
    }

    void editsCustomRangeByKeyboard()
    {
        const auto press = [](Qt::Key key) { QTest::keyClick(QApplication::focusWidget(), key); };
        m_bar->focusSearch();
        press(Qt::Key_Tab);
        press(Qt::Key_Down); // Today
        press(Qt::Key_End);
        press(Qt::Key_Tab);
        press(Qt::Key_Up); // the next month
        QVERIFY(childNamed<QDateEdit>(*m_bar, "fromDateEdit")->hasFocus());
        childNamed<QDateEdit>(*m_bar, "toDateEdit")->setDate({2025, 6, 1});
        // The dates are in reverse order.
        QCOMPARE(m_bar->filter().from, QDate(2025, 6, 1));
        QCOMPARE(m_bar->filter().to, QDate(2026, 2, 13));
        QVERIFY(m_bar->minimumSizeHint().width() <= 620);
    }

    void causeAppliesOnlyToNeedsAttention()
    {
        m_bar->setCause(QStringLiteral("VALIDATION_FAILED"));
        QVERIFY(!m_bar->filter().errorCode);
        m_bar->setSyncFilter(EntryFilter::Sync::NeedsAttention);
        QCOMPARE(m_bar->filter().errorCode, std::optional(QStringLiteral("VALIDATION_FAILED")));
        m_bar->setSyncFilter(EntryFilter::Sync::All);
        QVERIFY(!m_bar->filter().errorCode);
    }

    void resetEmitsOneChange()
    {
        m_bar->setSyncFilter(EntryFilter::Sync::NeedsAttention);
        m_bar->setCause(QString());
        categoryCombo()->setCurrentIndex(1);
        periodCombo()->setCurrentIndex(DateFilter::CustomRange);
        searchEdit()->setText(QStringLiteral("x"));
        WAIT_COMPARE(m_bar->filter().search, QStringLiteral("x"));
        m_filterSpy->clear();
        m_bar->reset();
        QVERIFY(m_bar->filter() == EntryFilter());
        QCOMPARE(m_filterSpy->size(), 1);
        m_bar->reset();
        QCOMPARE(m_filterSpy->size(), 1);
    }

    void hidesChipsWithoutAccount()
    {
        m_bar->setSyncFilter(EntryFilter::Sync::NotSynced);
        m_bar->setSyncFiltersVisible(false);
        QVERIFY(!chip("allChip")->isVisible());
        QVERIFY(m_bar->filter() == EntryFilter());
    }

    void wrapsToTwoRowsWhenNarrow()
    {
        m_bar->layout()->setSizeConstraint(QLayout::SetNoConstraint); // As if the bar were inside a window.
        m_bar->setMinimumSize(0, 0);
        m_bar->setCounts({9999, 9999, 9999});
        QVERIFY(m_bar->minimumSizeHint().width() <= 620);
        QVERIFY(!hasTwoRows());
        m_bar->resize(m_bar->minimumSizeHint().width(), 200);
        WAIT_VERIFY(hasTwoRows());
        QVERIFY(chip("conflictsChip")->geometry().right() <= m_bar->width());
    }

    void wrapsWhenChipsAppearOrGrow()
    {
        m_bar->layout()->setSizeConstraint(QLayout::SetNoConstraint); // As if the bar were inside a window.
        m_bar->setMinimumSize(0, 0);
        const int oneRowWidth = m_bar->layout()->minimumSize().width();
        m_bar->setSyncFiltersVisible(false);
        m_bar->resize(oneRowWidth - 1, 200);
        m_bar->setSyncFiltersVisible(true); // Signing in shows the chips without a resize.
        WAIT_VERIFY(hasTwoRows());
        QVERIFY(chip("conflictsChip")->geometry().right() <= m_bar->width());
        m_bar->resize(oneRowWidth, 200);
        WAIT_VERIFY(!hasTwoRows());
        m_bar->setCounts({10'000, 10'000, 10'000});
        WAIT_VERIFY(hasTwoRows());
    }

    void chipsHaveRadioButtonRole()
    {
        m_bar->setCounts({3, 0, 0});
        auto *accessible = QAccessible::queryAccessibleInterface(chip("notSyncedChip"));
        QCOMPARE(accessible->role(), QAccessible::RadioButton);
        QCOMPARE(accessible->text(QAccessible::Name), chip("notSyncedChip")->text());
        VERIFY_CONTAINS(accessible->text(QAccessible::Name), "3");
        QVERIFY(!accessible->state().checked);
        chip("notSyncedChip")->click();
        QVERIFY(accessible->state().checked);
    }

private:
    Chip *chip(const char *name) const { return childNamed<Chip>(*m_bar, name); }
    QLineEdit *searchEdit() const { return m_bar->findChild<QLineEdit *>(); }
    QComboBox *categoryCombo() const { return m_bar->findChild<QComboBox *>(); }
    QComboBox *periodCombo() const { return childNamed<QComboBox>(*m_bar, "periodCombo"); }
    bool hasTwoRows() const
    {
        return searchEdit()->mapTo(m_bar.get(), QPoint()).y() >=
               chip("allChip")->mapTo(m_bar.get(), chip("allChip")->rect().bottomLeft()).y();
    }

    FakeClock m_clock;
    std::unique_ptr<FilterBar> m_bar;
    std::unique_ptr<QSignalSpy> m_filterSpy;
};

DAYBOOK_TEST(TestFilterBar)

} // namespace daybook::tst_filterbar

#include "tst_filterbar.moc"

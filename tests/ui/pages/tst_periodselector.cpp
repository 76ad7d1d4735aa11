#include "ui/pages/periodselector.h"

#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"

#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QSignalSpy>

namespace daybook::tst_periodselector {

using namespace std::chrono_literals;

/// Today is Tuesday, January 13, 2026.
class TestPeriodSelector : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void selectsAndShiftsPeriod_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<DateRange>("current");
        QTest::addColumn<DateRange>("previous");
        const auto row = [](const char *name, int length, DateRange current, DateRange previous) {
            QTest::newRow(name) << length << current << previous;
        };
        row("week", PeriodSelector::Week, {{2026, 1, 11}, {2026, 1, 17}}, {{2026, 1, 4}, {2026, 1, 10}});
        row("month", PeriodSelector::Month, {{2026, 1, 1}, {2026, 1, 31}}, {{2025, 12, 1}, {2025, 12, 31}});
        row("year", PeriodSelector::Year, {{2026, 1, 1}, {2026, 12, 31}}, {{2025, 1, 1}, {2025, 12, 31}});
        row("30 days", PeriodSelector::Last30Days, {{2025, 12, 15}, {2026, 1, 13}},
            {{2025, 11, 15}, {2025, 12, 14}});
        row("all time", PeriodSelector::AllTime, {}, {});
    }

    void selectsAndShiftsPeriod()
    {
        QFETCH(int, length);
        PeriodSelector selector(m_clock);
        setLength(selector, length);
        QTEST(selector.period().range, "current");
        childNamed<QAbstractButton>(selector, "previousPeriodButton")->click();
        QTEST(selector.period().range, "previous");
        selector.showToday();
        QTEST(selector.period().range, "current");
    }

    void keepsWidthWhileShifting()
    {
        using enum PeriodSelector::Length;
        for (const int length : {Week, Month, Year, Last30Days, Last90Days, Last365Days}) {
            PeriodSelector selector(m_clock);
            setLength(selector, length);
            const int width = selector.sizeHint().width();
            for (int i = 0; i < 55; ++i) { // Passes a new year.
                selector.shift(-1);
                QCOMPARE(selector.sizeHint().width(), width);
            }
        }
    }

    void showsDaysWithoutChangingPreferredLength_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<DateRange>("days");
        QTest::addColumn<DateRange>("shown");
        const auto row = [](const char *name, int length, DateRange days, DateRange shown) {
            QTest::newRow(name) << length << days << shown;
        };
        const int rolling = PeriodSelector::Last30Days;
        row("in view", rolling, {{2025, 12, 15}, {2026, 1, 2}}, {{2025, 12, 15}, {2026, 1, 13}});
        row("older", rolling, {{2025, 6, 20}, {2025, 6, 30}}, {{2025, 6, 1}, {2025, 6, 30}});
        row("tomorrow", rolling, {{2026, 1, 14}, {2026, 1, 14}}, {{2025, 12, 16}, {2026, 1, 14}});
        row("31 days", rolling, {{2025, 12, 14}, {2026, 1, 13}}, {{2025, 10, 16}, {2026, 1, 13}});
        row("years", rolling, {{2020, 1, 1}, {2025, 1, 1}}, {});
        row("other month", PeriodSelector::Month, {{2024, 2, 3}, {2024, 2, 5}},
            {{2024, 2, 1}, {2024, 2, 29}});
        row("two months", PeriodSelector::Month, {{2025, 12, 31}, {2026, 1, 13}},
            {{2025, 12, 15}, {2026, 1, 13}});
    }

    void showsDaysWithoutChangingPreferredLength()
    {
        QFETCH(int, length);
        QFETCH(DateRange, days);
        PeriodSelector selector(m_clock);
        setLength(selector, length);
        selector.showDays(days);
        selector.setCalendar(Calendar()); // The page does this after each change of an entry.
        QTEST(selector.period().range, "shown");
        QCOMPARE(int(selector.preferredLength()), length);
    }

    void menuReachesLastMarch()
    {
        PeriodSelector selector(m_clock);
        selector.showMonthMenu();
        const auto actions = childNamed<QMenu>(selector, "monthMenu")->actions();
        const auto march = std::ranges::find(actions, QVariant(QDate(2025, 3, 1)), &QAction::data);
        QVERIFY(march != actions.end());
        (*march)->trigger();
        QCOMPARE(selector.period(), Calendar().period(PeriodUnit::Month, {2025, 3, 1}));
        setLength(selector, PeriodSelector::Year);
        QCOMPARE(selector.period().range.from, QDate(2025, 1, 1));
    }

    void customRangeIsNeverReversed()
    {
        PeriodSelector selector(m_clock);
        setLength(selector, PeriodSelector::Month);
        setLength(selector, PeriodSelector::Custom);
        QCOMPARE(selector.period(), (Period{{{2026, 1, 1}, {2026, 1, 31}}}));
        const auto enter = [&selector](const char *name, const char *text) {
            auto *edit = childNamed<QLineEdit>(selector, name);
            edit->selectAll();
            QTest::keyClicks(edit, QString::fromLatin1(text) + u'\r');
        };
        enter("toDateEdit", "2025-06-01");
        QCOMPARE(selector.period(), (Period{{{2025, 6, 1}, {2025, 6, 1}}}));
        enter("fromDateEdit", "2025-05-03");
        const QSignalSpy errors(&selector, &PeriodSelector::inputErrorChanged);
        enter("fromDateEdit", "2025-04-31");
        QVERIFY(errors.last().first().toString().contains(u"2025-04-31"));
        QCOMPARE(selector.period(), (Period{{{2025, 5, 3}, {2025, 6, 1}}}));
    }

    void currentPeriodFollowsMidnightAndWeekStart()
    {
        FakeClock clock;
        clock.setNow(Calendar().startOf({2026, 2, 1}) - 20ms);
        PeriodSelector past(clock);
        PeriodSelector current(clock);
        setLength(current, PeriodSelector::Month);
        setLength(past, PeriodSelector::Month);
        past.shift(-1);
        clock.advance(20ms);
        WAIT_COMPARE(current.period().range.from, QDate(2026, 2, 1));
        QCOMPARE(past.period().range.from, QDate(2025, 12, 1));
        setLength(current, PeriodSelector::Week);
        current.setCalendar(Calendar({.weekStart = Qt::Monday}));
        QCOMPARE(current.period().range.from, QDate(2026, 1, 26));
    }

private:
    static void setLength(const PeriodSelector &selector, int length)
    {
        childNamed<QComboBox>(selector, "periodCombo")->setCurrentIndex(length);
    }

    FakeClock m_clock;
};

DAYBOOK_TEST(TestPeriodSelector)

} // namespace daybook::tst_periodselector

#include "tst_periodselector.moc"

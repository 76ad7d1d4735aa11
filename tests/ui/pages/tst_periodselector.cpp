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

#include "models/subjects/money/cumulativespending.h"

#include "tests/support/readinglist.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_cumulativespending {

using namespace Qt::StringLiterals;
using namespace testtrackers;

Tracker moneyWithBudget(const char *budget)
{
    Tracker tracker = *templateTracker(u"money"_s, QLocale(QLocale::German, QLocale::Germany));
    if (budget)
        tracker.fields.first().maximum = quantity(budget, "EUR");
    return tracker;
}

/// Returns the spending in the \p unit that contains \p day. \p amounts has the entries for the days from
/// March 1, 2026, and null for a day without an entry. Today is March 4.
std::optional<CumulativeSpending> spendingOf(const Tracker &tracker, const QList<const char *> &amounts,
                                             PeriodUnit unit = PeriodUnit::Month, QDate day = {2026, 3, 4})
{
    QList<Entry> entries{Entry{{}, entryOf(tracker, QDate(2026, 3, 1), {nullptr, "2500"})}}; // A salary.
    for (int index = 0; index < amounts.size(); ++index) {
        if (amounts[index])
            entries.append(Entry{{}, entryOf(tracker, QDate(2026, 3, index + 1), {amounts[index]})});
    }
    const TrackerView view(tracker);
    ReadingList source(view, entries);
    const Calendar calendar;
    const Instant now = OffsetDateTime::fromRfc3339("2026-03-04T11:00:00Z")->instant;
    return cumulativeSpendingOf(*computeStatistics(source, view, calendar.period(unit, day), calendar, now));
}

/// Returns `SPENT/TOTAL` for each day, followed by the budget.
QString textOf(const std::optional<CumulativeSpending> &spending)
{
    if (!spending)
        return {};
    QStringList parts;
    for (const CumulativeSpending::Day &day : spending->days)
        parts += day.spent.toString() + u'/' + day.total.toString();
    if (spending->budget)
        parts += u"of "_s + spending->budget->toString();
    return parts.join(u' ');
}

class TestCumulativeSpending : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void addsUpDaysUntilToday()
    {
        const QList<const char *> amounts{"42", nullptr, "100.5", "-20", "999"};
        QCOMPARE(textOf(spendingOf(moneyWithBudget("800"), amounts)),
                 u"42/42 0/42 100.5/142.5 -20/122.5 of 800"_s);
        QCOMPARE(textOf(spendingOf(moneyWithBudget(nullptr), amounts)),
                 u"42/42 0/42 100.5/142.5 -20/122.5"_s);
    }

    void reversesNegativeSpending()
    {
        const QList<const char *> amounts{"-42", nullptr, "-100.5", "20"};
        const QString expected = u"42/42 0/42 100.5/142.5 -20/122.5 of 800"_s;
        Tracker statement = moneyWithBudget("800");
        statement.fields.first().spendingSign = -1;
        QCOMPARE(textOf(spendingOf(statement, amounts)), expected);
        statement.fields.first().maximum.reset();
        statement.fields.first().minimum = quantity("-800", "EUR");
        QCOMPARE(textOf(spendingOf(statement, amounts)), expected);
    }

    void appliesOnlyToPeriodOfBudget()
    {
        Tracker tracker = moneyWithBudget("800");
        QVERIFY(!spendingOf(tracker, {"1"}, PeriodUnit::Week));
        QVERIFY(!spendingOf(tracker, {"1"}, PeriodUnit::Year));
        QVERIFY(!spendingOf(tracker, {"1"}, PeriodUnit::Month, {2026, 4, 1}));
        QCOMPARE(spendingOf(tracker, {"1"}, PeriodUnit::Month, {2026, 2, 1}).value().days.size(), 28);
        tracker.targetPeriod = PeriodUnit::Week;
        QVERIFY(spendingOf(tracker, {"1"}, PeriodUnit::Week));
        QVERIFY(!spendingOf(tracker, {"1"}));
        tracker.targetPeriod = PeriodUnit::Day;
        QVERIFY(!spendingOf(tracker, {"1"}));
    }
};

DAYBOOK_TEST(TestCumulativeSpending)

} // namespace daybook::tst_cumulativespending

#include "tst_cumulativespending.moc"

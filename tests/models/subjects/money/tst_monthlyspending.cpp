#include "models/store/readingquery.h"
#include "models/subjects/money/cashflow.h"
#include "models/subjects/money/monthlyspending.h"
#include "models/subjects/money/payment.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_monthlyspending {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestMonthlySpending : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_money = predefined(u"money"_s, QLocale(QLocale::German));
        m_money.id = idOf("Money");
    }

    void countsOnlySpending_data()
    {
        QTest::addColumn<int>("sign");
        QTest::newRow("spending is positive") << 1;
        QTest::newRow("spending is negative") << -1;
    }

    void countsOnlySpending()
    {
        QFETCH(const int, sign);
        m_money.fields.first().spendingSign = sign;
        add({2025, 3, 10}, "7", u"Food"_s);
        add({2025, 3, 11}, "1000", u"Food"_s); // After the same span of last year.
        add({2025, 2, 1}, "99", u"Ski"_s);
        add({2026, 1, 1}, "10.01", u"food"_s);
        add({2026, 1, 31}, "900", u"Rent"_s);
        add({2026, 3, 2}, "2.90", {});
        add({2026, 3, 3}, "85", {}, PaymentKind::Spending,
            {{u"Food"_s, number("61.1")}, {u"Home"_s, number("22.5")}});
        add({2026, 3, 4}, "30", u"Home"_s, PaymentKind::Refund);
        add({2026, 3, 5}, "3000", u"Salary"_s, PaymentKind::Income);
        add({2026, 3, 6}, "500", u"Savings"_s, PaymentKind::Transfer);

        const TrackerStatistics statistics = read(Calendar().period(PeriodUnit::Year, {2026, 1, 1}));

        QCOMPARE(linesOf(statistics),
                 (QStringList{u"260101-260310 250101-250310 260101-260131 260201-260228 260301-260331"_s,
                              u"Rent: 900 - 900 - -"_s, u"Food: 71.11 7 10.01 - 61.1"_s,
                              u"Home: -7.5 - - - -7.5"_s, u"Ski: - 99 - - -"_s, u": 4.3 - - - 4.3"_s,
                              u": 967.91 106 910.01 - 57.9"_s}));
        QCOMPARE(cashFlowOf(statistics.tracker, statistics.overall).value().spending.toString(), u"967.91"_s);
        QCOMPARE(linesOf(read({}, u"HOME"_s)).mid(1),
                 (QStringList{u"Home: -7.5 - -7.5"_s, u": -7.5 - -7.5"_s}));
    }

    void followsFirstDayOfMonth_data()
    {
        QTest::addColumn<int>("monthStartDay");
        QTest::addColumn<int>("unit");
        QTest::addColumn<QDate>("day");
        QTest::addColumn<QString>("columns");
        QTest::addColumn<QString>("total");
        const int month = int(PeriodUnit::Month);
        QTest::newRow("the month of New Year is whole")
            << 25 << month << QDate(2026, 1, 3) << "251225-260124 241225-250124 251225-260124"
            << ": 6 16 6";
        QTest::newRow("a running month")
            << 25 << month << QDate(2026, 3, 3)
            << "251225-260310 241225-250310 251225-260124 260125-260224 260225-260324"
            << ": 14 16 6 8 -";
        QTest::newRow("a year is a calendar year")
            << 25 << int(PeriodUnit::Year) << QDate(2026, 3, 3)
            << "260101-260310 250101-250310 260101-260124 260125-260224 260225-260324"
            << ": 12 - 4 8 -";
        QTest::newRow("a month that is mostly in January")
            << 5 << month << QDate(2026, 1, 5) << "260105-260204 250105-250204 260105-260204"
            << ": 12 - 12";
    }

    void followsFirstDayOfMonth()
    {
        QFETCH(const int, monthStartDay);
        QFETCH(const int, unit);
        QFETCH(const QDate, day);
        m_money.monthStartDay = monthStartDay;
        add({2024, 12, 25}, "16", u"Food"_s);
        add({2025, 12, 24}, "1", u"Food"_s);
        add({2025, 12, 25}, "2", u"Food"_s);
        add({2026, 1, 24}, "4", u"Food"_s);
        add({2026, 1, 25}, "8", u"Food"_s);

        const QStringList lines =
            linesOf(read(Calendar().withMonthStart(monthStartDay).period(PeriodUnit(unit), day)));

        QTEST(lines.first(), "columns");
        QTEST(lines.last(), "total");
    }

    void includesLeapDayOfLastYear()
    {
        add({2024, 2, 29}, "5", u"Food"_s);
        QCOMPARE(linesOf(read(Calendar().period(PeriodUnit::Month, {2025, 2, 1}))).last(), u": - 5 - -"_s);
    }

    void includesFuturePaymentLikeSpendingFigure()
    {
        add({2026, 3, 1}, "900", u"Rent"_s);
        add({2026, 4, 1}, "950", u"Rent"_s);
        const QStringList lines = linesOf(read(Calendar().period(PeriodUnit::Year, {2026, 1, 1})));
        QCOMPARE(lines.first(), u"260101-260401 250101-250310 260301-260331 260401-260430"_s);
        QCOMPARE(lines.last(), u": 1850 - 900 950"_s);
    }

    void nightBelongsToPreviousMonth()
    {
        unwrap(m_fixture->store->saveSettings({Qt::Monday, 4, "UTC"}));
        m_fixture->add(entryOf(m_money, EntryTime::fromString(u"2026-03-01T02:00:00Z"_s).value(), {"5"}));
        QCOMPARE(linesOf(read(Calendar().period(PeriodUnit::Month, {2026, 3, 1}))).last(), u": 5 - 5 -"_s);
    }

private:
    void add(QDate day, const char *amount, const QString &label, PaymentKind kind = PaymentKind::Spending,
             const PaymentParts &parts = {})
    {
        const bool isReceived = kind == PaymentKind::Refund || kind == PaymentKind::Income;
        EntryFields entry =
            withPayment(m_money, {m_money.id, day}, {kind, number(amount), u"EUR"_s, isReceived});
        entry.label = label;
        entry.parts = parts;
        m_fixture->add(entry);
    }

    /// Returns the statistics of March 10, 2026.
    TrackerStatistics read(const Period &period, const std::optional<QString> &label = {}) const
    {
        EntryStore &store = *m_fixture->store;
        if (!unwrap(store.trackers()).forId(m_money.id).stored.record)
            unwrap(store.saveTracker(m_money));
        const Instant now = Calendar().startOf({2026, 3, 10}) + std::chrono::hours(12);
        return unwrap(ReadingQuery(store).statistics({m_money.id, period, {}, {}, label}, now));
    }

    /// Returns the days of the columns, the labels and the total.
    static QStringList linesOf(const TrackerStatistics &statistics)
    {
        const MonthlySpending spending = monthlySpendingOf(statistics).value();
        QStringList columns;
        for (const DateRange &days : spending.columns)
            columns += days.from.toString(u"yyMMdd-") + days.to.toString(u"yyMMdd");
        QStringList lines{columns.join(u' ')};
        for (const MonthlySpending::Row &row : spending.labels + QList{spending.total}) {
            lines += row.label + u':';
            for (const std::optional<Rational> &amount : row.amounts)
                lines.last() += u' ' + (amount ? amount->toString() : u"-"_s);
        }
        return lines;
    }

    std::unique_ptr<StoreFixture> m_fixture;
    Tracker m_money;
};

DAYBOOK_TEST(TestMonthlySpending)

} // namespace daybook::tst_monthlyspending

#include "tst_monthlyspending.moc"

#include "ui/chart/trendchart.h"

#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/windowfixture.h"
#include "ui/chart/trendpanel.h"
#include "ui/entries/filterbar.h"

#include <QAccessible>
#include <QSignalSpy>

namespace daybook::tst_trendchart {

using namespace std::chrono_literals;

class TestTrendChart : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }
    void cleanup() { m_fixture.reset(); }

    void valueTicksAreRoundNumbers_data()
    {
        QTest::addColumn<qint64>("lowest");
        QTest::addColumn<qint64>("highest");
        QTest::addColumn<int>("maxTicks");
        QTest::addColumn<QString>("ticks");
        const auto row = [](const char *name, qint64 lowest, qint64 highest, int maxTicks,
                            const char *ticks) {
            QTest::newRow(name) << lowest << highest << maxTicks << QString::fromLatin1(ticks);
        };
        row("weight", 70'200, 74'900, 6, "70 71 72 73 74 75");
        row("fewer ticks", 70'200, 74'900, 5, "70 72 74");
        row("decimals", 1, 9, 6, "0.002 0.004 0.006 0.008");
        row("across zero", -3000, 12'000, 5, "0 5 10");
        row("below zero", -12'000, -3000, 5, "-12 -10 -8 -6 -4");
        row("one value", 72'400, 72'400, 5, "70 72 74 76");
        row("zero", 0, 0, 3, "-0.001 0 0.001");
        row("full range", -Decimal::maximumThousandths, Decimal::maximumThousandths, 5,
            "-500000000000 0 500000000000");
    }

    void valueTicksAreRoundNumbers()
    {
        QFETCH(qint64, lowest);
        QFETCH(qint64, highest);
        QFETCH(int, maxTicks);
        QFETCH(QString, ticks);
        QStringList actual;
        for (const Decimal tick : valueTicks(valueRange(value(lowest), value(highest)), maxTicks))
            actual += tick.toString();
        QCOMPARE(actual.join(u' '), ticks);
    }

    void timeTicksFollowCalendar_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("until");
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QString>("ticks");
        const auto row = [](const char *name, const char *from, const char *until, const char *locale,
                            const char *ticks) {
            QTest::newRow(name) << QString::fromLatin1(from) << QString::fromLatin1(until)
                                << QString::fromLatin1(locale) << QString::fromUtf8(ticks);
        };
        row("a day", "2026-01-13", "2026-01-14", "de_DE", "13.01.|06:00|12:00|18:00");
        row("a week", "2026-01-07", "2026-01-14", "en_US", "1/7|1/9|1/11|1/13");
        row("a month", "2025-12-14", "2026-01-14", "ko_KR", "12. 15.|12. 22.|12. 29.|1. 5.|1. 12.");
        row("a year", "2025-01-14", "2026-01-14", "de_DE", "Apr|Jul|Okt|2026");
        row("ten years", "2016-02-01", "2026-01-14", "en_US", "2018|2020|2022|2024|2026");
    }

    void timeTicksFollowCalendar()
    {
        QFETCH(QString, from);
        QFETCH(QString, until);
        QFETCH(QString, locale);
        QFETCH(QString, ticks);
        QStringList actual;
        for (const TimeTick &tick : timeTicks(startOfDay(from), startOfDay(until), 5, QLocale(locale)))
            actual += tick.text;
        QCOMPARE(actual.join(u'|'), ticks);
    }

    void computesMaxConnectedGap_data()
    {
        QTest::addColumn<QList<int>>("days");
        QTest::addColumn<int>("maxGapDays");
        QTest::newRow("nothing") << QList<int>{} << 0;
        QTest::newRow("two") << QList<int>{0, 40} << 120;
        QTest::newRow("daily with a long gap") << QList<int>{0, 1, 2, 3, 4, 5, 20, 21} << 3;
        QTest::newRow("without times of day") << QList<int>{0, 0, 0, 1, 1, 1, 2, 2, 2} << 3;
        QTest::newRow("weekdays") << QList<int>{0, 1, 2, 3, 4, 7, 8, 9, 10, 11, 14} << 3;
        QTest::newRow("a few days each month") << QList<int>{0, 1, 2, 3, 4, 30, 31, 32, 33, 34} << 3;
    }

    void computesMaxConnectedGap()
    {
        QFETCH(QList<int>, days);
        QFETCH(int, maxGapDays);
        QList<TrendPoint> points;
        for (const int day : days)
            points.append(point(day, 1000));
        QCOMPARE(maxConnectedGap(points), Milliseconds(24h * maxGapDays));
    }

    void rangesEndWithToday()
    {
        const QDate today(2026, 3, 31);
        const auto range = [&](TrendSpan span) { return trendRange(QStringLiteral("W"), span, today); };
        const std::optional<Instant> tomorrow = startOfDay(QStringLiteral("2026-04-01"));
        QCOMPARE(range(TrendSpan::Week).from, std::optional(startOfDay(QStringLiteral("2026-03-25"))));
        QCOMPARE(range(TrendSpan::Month).from, std::optional(startOfDay(QStringLiteral("2026-03-01"))));
        QCOMPARE(range(TrendSpan::Year).from, std::optional(startOfDay(QStringLiteral("2025-04-01"))));
        QCOMPARE(range(TrendSpan::Year).until, tomorrow);
        QCOMPARE(range(TrendSpan::All), TrendRange{QStringLiteral("W")});
    }

    void summarizesData()
    {
        TrendChart chart;
        QCOMPARE(chart.accessibleDescription(), QString());
        chart.setTrend({}, {});
        QVERIFY(!chart.summary().isEmpty());
        QCOMPARE(numbersIn(chart.summary()), QString());
        chart.setTrend({}, {1, {point(0, 70'200)}});
        VERIFY_CONTAINS(chart.summary().simplified(), "70.2", "1/13/2026 8:00 AM");
        chart.setTrend({}, {14, {point(0, 71'000), point(1, 70'200), point(2, 74'900)}});
        VERIFY_CONTAINS(chart.accessibleDescription(), "14", "70.2", "74.9");
        QCOMPARE(QAccessible::queryAccessibleInterface(&chart)->role(), QAccessible::Chart);
        chart.setCurrentEntry(SyntheticEntrySource::idAt(1));
        VERIFY_CONTAINS(chart.accessibleDescription().simplified(), "70.2", "1/14/2026 8:00 AM");
    }

    void keysMoveCurrentPoint()
    {
        TrendChart chart;
        QSignalSpy activated(&chart, &TrendChart::entryActivated);
        QTest::keyClick(&chart, Qt::Key_Left);
        QTest::keyClick(&chart, Qt::Key_Return);
        QCOMPARE(activated.size(), 0);
        chart.setTrend({}, {4, {point(0, 1), point(1, 2), point(2, 3), point(3, 4)}});
        const auto activateAfter = [&](const QList<Qt::Key> &keys) {
            for (const Qt::Key key : keys)
                QTest::keyClick(&chart, key);
            QTest::keyClick(&chart, Qt::Key_Return);
            return activated.last().first().value<RecordId>();
        };
        QCOMPARE(activateAfter({Qt::Key_Left}), SyntheticEntrySource::idAt(3)); // Starts at the newest point.
        QCOMPARE(activateAfter({Qt::Key_Left, Qt::Key_Left}), SyntheticEntrySource::idAt(1));
        QCOMPARE(activateAfter({Qt::Key_Home, Qt::Key_Left}), SyntheticEntrySource::idAt(0));
        QCOMPARE(activateAfter({Qt::Key_Right}), SyntheticEntrySource::idAt(1));
        QCOMPARE(activateAfter({Qt::Key_End, Qt::Key_Right}), SyntheticEntrySource::idAt(3));
        // The current entry survives an update.
        chart.setTrend({}, {3, {point(0, 1), point(3, 4), point(5, 4)}});
        QCOMPARE(activateAfter({}), SyntheticEntrySource::idAt(3));
    }

    void clickActivatesNearestPoint()
    {
        TrendChart chart;
        chart.resize(600, 300);
        chart.setTrend({}, {2, {point(0, 70'000), point(9, 75'000)}});
        QSignalSpy activated(&chart, &TrendChart::entryActivated);
        QTest::mouseClick(&chart, Qt::LeftButton, {}, QPoint(300, 20));
        QCOMPARE(activated.size(), 0);
        // The newest point has the highest value, so it is near the top right corner.
        for (int x = 599; x > 0 && activated.isEmpty(); x -= 5)
            QTest::mouseClick(&chart, Qt::LeftButton, {}, QPoint(x, chart.fontMetrics().height()));
        QCOMPARE(activated.size(), 1);
        QCOMPARE(activated.first().first().value<RecordId>(), SyntheticEntrySource::idAt(9));
    }

    void requestsVisibleRange()
    {
        open();
        QSignalSpy requests(&window(), &MainWindow::trendRequested);
        QSignalSpy settings(&window(), &MainWindow::chartSettingsChanged);
        const auto last = [&] { return requests.last().first().value<std::optional<TrendRange>>(); };
        QTest::keyClick(&window(), Qt::Key_F6);
        QVERIFY(panel().isVisible());
        QCOMPARE(requests.size(), 1);
        QCOMPARE(last()->category, QStringLiteral("Weight (kg)"));
        chart().setFocus();
        QTest::keyClick(&chart(), Qt::Key_Minus);
        QTest::keyClick(&chart(), Qt::Key_Minus);
        QTest::keyClick(&chart(), Qt::Key_Minus);
        QCOMPARE(last(), std::optional(TrendRange{QStringLiteral("Weight (kg)")}));
        QTest::keyClick(&chart(), Qt::Key_Plus);
        QVERIFY(last()->from);
        QCOMPARE(settings.last(), (QVariantList{true, QVariant::fromValue(TrendSpan::Year)}));
        window().findChild<FilterBar *>()->reset(QStringLiteral("Steps"));
        QCOMPARE(last()->category, QStringLiteral("Steps"));
        QTest::keyClick(&window(), Qt::Key_F6);
        QVERIFY(!last());
        QCOMPARE(settings.last(), (QVariantList{false, QVariant::fromValue(TrendSpan::Year)}));
    }

    /// Includes rows that the model has not loaded yet.
    void activatingPointSelectsEntry_data()
    {
        QTest::addColumn<int>("row");
        QTest::newRow("visible row") << 3;
        QTest::newRow("unloaded row") << 1000;
        QTest::newRow("last") << 1999;
    }

    void activatingPointSelectsEntry()
    {
        QFETCH(int, row);
        open();
        Q_EMIT panel().entryActivated(SyntheticEntrySource::idAt(row));
        WAIT_COMPARE(m_fixture->table().selectedCount(), 1);
        QCOMPARE(m_fixture->table().selectedEntries().first().id, SyntheticEntrySource::idAt(row));
        const QRect rowRect = m_fixture->table().visualRect(m_fixture->table().currentIndex());
        QVERIFY(m_fixture->table().viewport()->rect().contains(rowRect.center()));
    }

    void activatingFilteredEntryClearsFilter()
    {
        auto listed = std::make_unique<ListEntrySource>();
        constexpr int count = 300; // More than one page.
        for (int number = 0; number < count; ++number)
            listed->put(SyntheticEntrySource::entry(number));
        open(std::move(listed));
        auto *search = window().findChild<FilterBar *>()->findChild<QLineEdit *>();
        search->setText(QStringLiteral("note 177"));
        WAIT_COMPARE(m_fixture->model.rowCount(), 1);
        Q_EMIT panel().entryActivated(SyntheticEntrySource::idAt(177));
        WAIT_COMPARE(m_fixture->table().selectedCount(), 1);
        QCOMPARE(m_fixture->model.rowCount(), 1); // The entry matches the filter, so the filter stays.
        Q_EMIT panel().entryActivated(SyntheticEntrySource::idAt(212));
        WAIT_COMPARE(m_fixture->model.rowCount(), count);
        const auto selected = [this] {
            const QList<Entry> entries = m_fixture->table().selectedEntries();
            return entries.size() == 1 ? entries.first().id : RecordId();
        };
        WAIT_COMPARE(selected(), SyntheticEntrySource::idAt(212));
        QVERIFY(search->text().isEmpty());
    }

    void highlightsSelectedEntry()
    {
        open();
        window().setChart(true, TrendSpan::All);
        const Entry entry = SyntheticEntrySource::entry(4);
        window().setTrend({QStringLiteral("Weight (kg)")},
                          {1, {{entry.id, entry.fields.recordedAt, entry.fields.value}}});
        const QString overview = chart().summary();
        m_fixture->select(4);
        VERIFY_CONTAINS(chart().summary(), "4");
        QVERIFY(chart().summary() != overview);
        m_fixture->select(5);
        QCOMPARE(chart().summary(), overview);
    }

private:
    static Decimal value(qint64 thousandths) { return *Decimal::fromThousandths(thousandths); }
    static Instant startOfDay(const QString &day)
    {
        return fromEpochMilliseconds(QDate::fromString(day, Qt::ISODate).startOfDay().toMSecsSinceEpoch());
    }
    static TrendPoint point(int day, qint64 thousandths)
    {
        return {SyntheticEntrySource::idAt(day),
                {SyntheticEntrySource::newest() + 24h * day, {}},
                value(thousandths)};
    }

    void open(std::unique_ptr<EntrySource> entries = std::make_unique<SyntheticEntrySource>(2000))
    {
        m_fixture = std::make_unique<WindowFixture>(std::move(entries));
        window().setCategories({QStringLiteral("Weight (kg)"), QStringLiteral("Steps")});
    }
    MainWindow &window() const { return m_fixture->window; }
    TrendPanel &panel() const { return *window().findChild<TrendPanel *>(); }
    TrendChart &chart() const { return *window().findChild<TrendChart *>(); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestTrendChart)

} // namespace daybook::tst_trendchart

#include "tst_trendchart.moc"

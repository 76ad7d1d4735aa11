#include "ui/chart/trackerchart.h"

#include "tests/support/readinglist.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/windowfixture.h"
#include "ui/chart/chartrenderer.h"
#include "ui/chart/chartview.h"
#include "ui/chart/labelbreakdown.h"
#include "ui/entries/entrydelegate.h"
#include "ui/entries/searchfield.h"
#include "ui/widgets/painting.h"

#include <QAccessible>
#include <QCheckBox>
#include <QSignalSpy>

namespace daybook::tst_trackerchart {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestTrackerChart : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void valueTicksAreRoundAndCoverRange_data()
    {
        QTest::addColumn<double>("lowest");
        QTest::addColumn<double>("highest");
        QTest::addColumn<AxisScale>("scale");
        QTest::addColumn<QString>("ticks");
        QTest::newRow("weight") << 70.2 << 74.9 << AxisScale::Decimal << "70 72 74 76";
        QTest::newRow("decimals") << 0.001 << 0.007 << AxisScale::Decimal << "0.000 0.002 0.004 0.006 0.008";
        QTest::newRow("across zero") << -3.0 << 12.0 << AxisScale::Decimal << "-5 0 5 10 15";
        QTest::newRow("below zero") << -12.0 << -3.0 << AxisScale::Decimal << "-15 -10 -5 0";
        QTest::newRow("one value") << 72.4 << 72.4 << AxisScale::Decimal << "65 70 75 80";
        QTest::newRow("zero") << 0.0 << 0.0 << AxisScale::Integer << "0 1";
        QTest::newRow("count") << 0.0 << 2.0 << AxisScale::Integer << "0 1 2";
        QTest::newRow("duration") << 6.6 << 7.9 << AxisScale::Duration << "6:30 7:00 7:30 8:00";
        QTest::newRow("beyond 64 bits") << 0.0 << 2e19 << AxisScale::Integer << "0 5e+18 1e+19 1.5e+19 2e+19";
    }

    void valueTicksAreRoundAndCoverRange()
    {
        QFETCH(double, lowest);
        QFETCH(double, highest);
        QFETCH(AxisScale, scale);
        QTEST(textOf(valueAxisTicks(lowest, highest, scale, 5, QLocale::c()), u' '), "ticks");
    }

    void timeTicksFollowCalendar()
    {
        const auto ticks = [](QDate from, QDate to) {
            const auto result = statistics(tracker(TrackerKind::Amount), {}, {{from, to}});
            return textOf(timeAxisTicks(result, 5, QLocale()), u'|');
        };
        QCOMPARE(ticks({2026, 1, 1}, {2026, 1, 31}), u"Jan 1|Jan 8|Jan 15|Jan 22|Jan 29"_s);
        QCOMPARE(ticks({2025, 2, 14}, {2026, 2, 13}), u"Apr|Jul|Oct|2026"_s);
    }

    void itemsStayInsideChart_data()
    {
        constexpr qint64 limit = Decimal::maximumThousandths;
        QTest::addColumn<QList<qint64>>("values");
        QTest::newRow("empty") << QList<qint64>{};
        QTest::newRow("single") << QList<qint64>{72'400};
        QTest::newRow("zeros") << QList<qint64>{0, 0};
        QTest::newRow("negative") << QList<qint64>{-5000, -1000, 2000};
        QTest::newRow("extreme") << QList<qint64>{-limit, 1, limit};
        QTest::newRow("nearly equal") << QList<qint64>{limit - 1, limit};
    }

    void itemsStayInsideChart()
    {
        QFETCH(QList<qint64>, values);
        for (const auto kind : {TrackerKind::Measurement, TrackerKind::Amount, TrackerKind::Meter}) {
            Tracker definition = tracker(kind);
            definition.fields[0].type = kind == TrackerKind::Amount ? FieldType::Duration : FieldType::Number;
            definition.fields[0].maximum = definition.fields[0].displayed(*Decimal::fromThousandths(1000));
            ChartView view;
            view.resize(400, 150);
            view.setChartData(
                ChartData(statistics(definition, entries(values, definition.fields[0].displayUnit()))));
            view.grab(); // Invalid coordinates would cause warnings.
            QVERIFY(!view.accessibleDescription().isEmpty());
            const ChartRenderer renderer(view.chartData(), view.rect(), {}, {}, {});
            for (qsizetype i = 0; i < view.chartData().items().size(); ++i) {
                QVERIFY(QRectF(view.rect()).contains(renderer.positionOf(i)));
                QCOMPARE(renderer.itemAt(renderer.positionOf(i)), i);
            }
        }
    }

    void fuelEconomyHasNoMovingAverage()
    {
        const Tracker definition = tracker(TrackerKind::Measurement);
        TrackerStatistics economy = statistics(definition, entries({6000, 7000, 6500}));
        QVERIFY(ChartData(economy).hasAverages());
        economy.relatedTotals.append({definition.fields.first(), Rational(120)});
        const ChartData data(economy);
        QVERIFY(data.connectsPoints() && !data.hasAverages());
        QCOMPARE(data.caption(), QString());
    }

    void ratingAxisSpansWholeScale()
    {
        Tracker mood = tracker(TrackerKind::Measurement);
        mood.fields[0].type = FieldType::Rating;
        mood.fields[0].ratingWords.resize(5);
        const auto heightOfFirst = [&](const QList<qint64> &values) {
            const ChartData data(statistics(mood, entries(values)));
            return ChartRenderer(data, {0, 0, 400, 200}, {}, {}, {}).positionOf(0).y();
        };
        QCOMPARE(heightOfFirst({4000, 5000}), heightOfFirst({4000, 1000}));
    }

    void keysAndClicksActivateEntries()
    {
        TrackerChart chart;
        auto *view = childNamed<ChartView>(chart, "chartView");
        QCOMPARE(QAccessible::queryAccessibleInterface(view)->role(), QAccessible::Chart);
        QSignalSpy activated(&chart.view(), &ChartView::entryActivated);
        const auto activateAfter = [&](const QList<Qt::Key> &keys) {
            for (const Qt::Key key : keys + QList{Qt::Key_Return})
                QTest::keyClick(view, key);
            return activated.isEmpty() ? RecordId() : activated.takeLast().first().value<RecordId>();
        };
        QCOMPARE(activateAfter({Qt::Key_Left}), RecordId());
        const QList<Entry> all = entries({71'000, 70'200, 74'900, 73'000});
        chart.setStatistics(statistics(tracker(TrackerKind::Measurement), all));
        VERIFY_CONTAINS(view->accessibleDescription(), "4", "70.2", "74.9");
        QCOMPARE(activateAfter({Qt::Key_Left}), all[3].id); // Starts at the newest point.
        QCOMPARE(activateAfter({Qt::Key_Left, Qt::Key_Left}), all[1].id);
        VERIFY_CONTAINS(view->accessibleDescription(), "1/2/2026", "70.2", all[1].fields.note);
        QCOMPARE(activateAfter({Qt::Key_Home, Qt::Key_Left}), all[0].id);
        QCOMPARE(activateAfter({Qt::Key_End, Qt::Key_Right}), all[3].id);
        chart.setStatistics(statistics(tracker(TrackerKind::Measurement), all.mid(2)));
        QCOMPARE(activateAfter({}), all[3].id); // The current entry survives an update.

        view->resize(600, 200);
        QTest::mouseClick(view, Qt::LeftButton, {}, {500, 100});
        QVERIFY(activated.isEmpty());
        const ChartRenderer renderer(view->chartData(), view->rect(), view->font(), {}, {});
        QTest::mouseClick(view, Qt::LeftButton, {}, renderer.positionOf(0).toPoint());
        QCOMPARE(activated.size(), 1);
        QCOMPARE(activated.takeLast().first().value<RecordId>(), all[2].id);

        chart.setStatistics(statistics(tracker(TrackerKind::Amount), all));
        QCOMPARE(activateAfter({Qt::Key_Home, Qt::Key_Right}), all[1].id);
        QCOMPARE(activateAfter({Qt::Key_End}), RecordId()); // Today has no entry.
    }

    void legendTogglesFields()
    {
        Tracker pressure = tracker(TrackerKind::Measurement);
        pressure.fields = {{.key = u"value"_s, .unit = u"mmHg"_s},
                           {.key = u"b"_s, .unit = u"mmHg"_s},
                           {.key = u"c"_s, .unit = u"bpm"_s}};
        TrackerChart chart;
        const ChartData &shown = childNamed<ChartView>(chart, "chartView")->chartData();
        chart.setStatistics(statistics(pressure, entries({120'000}, u"mmHg"_s)));
        QCOMPARE(shown.fields(), (QList<qsizetype>{0, 1}));
        const auto buttons = chart.findChildren<QCheckBox *>();
        QCOMPARE(buttons.size(), 3);
        buttons[0]->click();
        buttons[2]->click();
        QVERIFY(shown.items().isEmpty());
        chart.setStatistics({});
        chart.setStatistics(statistics(pressure, {}));
        QCOMPARE(shown.fields(), (QList<qsizetype>{1, 2}));
    }

    void amountShowsLabelsAndMatchingTarget()
    {
        Tracker expenses = tracker(TrackerKind::Amount);
        expenses.fields[0].decimals = 2;
        expenses.fields[0].maximum = expenses.fields[0].displayed(*Decimal::fromThousandths(100'000));
        expenses.targetPeriod = PeriodUnit::Month;
        QList<Entry> all = entries({12'500, 37'500});
        TrackerChart chart;
        const ChartData &shown = childNamed<ChartView>(chart, "chartView")->chartData();
        chart.setStatistics(statistics(expenses, all));
        QVERIFY(visibleChildren<LabelBreakdown>(chart).isEmpty());
        QVERIFY(!shown.hasTarget(0)); // A monthly budget does not apply to daily bars.

        all[0].fields.label = u"Food"_s;
        chart.setStatistics(statistics(expenses, all, Calendar().period(PeriodUnit::Year, {2026, 1, 1})));
        QVERIFY(shown.hasTarget(0));
        const auto labels = visibleChildren<LabelBreakdown>(chart);
        QCOMPARE(labels.size(), 1);
        VERIFY_CONTAINS(labels[0]->item(1)->data(Qt::AccessibleTextRole).toString(), "Food", "12.50", "25");
    }

    void moneyShowsCumulativeSpending()
    {
        Tracker money = tracker(TrackerKind::Amount);
        money.fields = {{.key = u"value"_s, .unit = u"USD"_s, .decimals = 2},
                        {.key = u"income"_s, .unit = u"USD"_s, .isIncome = true}};
        money.fields[0].maximum = testtrackers::quantity("800", "USD");
        money.targetPeriod = PeriodUnit::Month;
        QList<Entry> all = entries({12'500, 37'500, -10'000}, u"USD"_s);
        TrackerChart chart;
        auto *view = childNamed<ChartView>(chart, "chartView");
        const ChartData &shown = view->chartData();
        chart.setStatistics(statistics(money, all));
        view->grab(); // Invalid coordinates would cause warnings.
        QCOMPARE(shown.budget(0).value_or(0), 800.0);
        QCOMPARE(shown.items().last().values.first().value_or(0), 40.0);
        VERIFY_CONTAINS(shown.itemText(1, QLocale()).join(u' '), "37.50", "50.00");
        QVERIFY(visibleChildren<QCheckBox>(chart).isEmpty());

        all[0].fields.setValue(u"income"_s, testtrackers::quantity("2500", "USD"));
        chart.setStatistics(statistics(money, all, Calendar().period(PeriodUnit::Year, {2026, 1, 1})));
        QVERIFY(!shown.isCumulative(0));
        QCOMPARE(visibleChildren<QCheckBox>(chart).size(), 2);
    }

    void clickOnLabelFiltersPage()
    {
        WindowFixture fixture(std::make_unique<SyntheticEntrySource>(3), {1200, 900});
        Entry entry = SyntheticEntrySource::entry(1);
        entry.fields.label = u"Food"_s;
        fixture.putEntry(static_cast<ListEntrySource &>(*fixture.source), entry);
        fixture.setTrackers({SyntheticEntrySource::tracker().name});
        fixture.window.pages().activatePage(Destination::forTracker(entry.fields.trackerId));
        EntryPage &page = fixture.window.pages().entryPage();
        Tracker amount = SyntheticEntrySource::tracker();
        amount.kind = TrackerKind::Amount;
        page.setStatistics(statistics(amount, {entry}, page.period()));
        fixture.waitUntilLoaded();

        EntryTableView &table = fixture.table();
        const QRect cell = table.visualRect(table.model()->index(1, EntryTableModel::FirstExtraColumn));
        const QPoint text(cell.left() + cellPadding(table.fontMetrics()) + 3, cell.center().y());
        QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, {cell.right() - 2, text.y()});
        QTest::mouseClick(table.viewport(), Qt::LeftButton, Qt::ControlModifier, text);
        QVERIFY(!page.labelFilter());
        QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, text);
        QCOMPARE(page.labelFilter().value_or(QString()), u"Food"_s);
        WAIT_COMPARE(fixture.model.rowCount(), 1);

        auto *showAll = childNamed<QAbstractButton>(page, "allLabelsButton");
        QVERIFY(showAll->isVisible());
        showAll->click();
        QVERIFY(!page.labelFilter() && !showAll->isVisible());

        auto *breakdown = childNamed<LabelBreakdown>(page, "labelBreakdown");
        breakdown->setCurrentRow(0);
        QTest::keyClick(breakdown, Qt::Key_Return);
        QCOMPARE(page.labelFilter().value_or(QString()), u"Food"_s);
    }

    void chartAndTableShareSelection()
    {
        constexpr int count = 1200; // The model has not loaded most rows.
        WindowFixture fixture(std::make_unique<SyntheticEntrySource>(count), {1200, 900});
        const Entry entry = SyntheticEntrySource::entry(4);
        fixture.setTrackers({SyntheticEntrySource::tracker().name});
        QSignalSpy requests(&fixture.window.pages().entryPage(), &EntryPage::statisticsRequested);
        fixture.window.pages().activatePage(Destination::forTracker(entry.fields.trackerId));
        const auto request = requests.last().first().value<std::optional<StatisticsRequest>>();
        QVERIFY(request);
        fixture.window.pages().entryPage().setStatistics(
            statistics(SyntheticEntrySource::tracker(), {entry}, request->period));
        WAIT_COMPARE(fixture.model.rowCount(), count);

        auto *view = childNamed<ChartView>(fixture.window, "chartView");
        const QString summary = view->accessibleDescription();
        fixture.select(4);
        VERIFY_CONTAINS(view->accessibleDescription(), entry.fields.note);
        fixture.select(5);
        QCOMPARE(view->accessibleDescription(), summary);

        auto *search = fixture.window.findChild<SearchField *>();
        search->setText(u"note 1177"_s);
        WAIT_COMPARE(fixture.model.rowCount(), 1);
        for (const int row : {1177, 3, count - 1}) {
            Q_EMIT view->entryActivated(SyntheticEntrySource::idAt(row));
            WAIT_COMPARE(fixture.table().selectedEntries().value(0).id, SyntheticEntrySource::idAt(row));
            QCOMPARE(search->text().isEmpty(), row != 1177); // The search stays while the entry matches it.
            const QRect rowRect = fixture.table().visualRect(fixture.table().currentIndex());
            QVERIFY(fixture.table().viewport()->rect().contains(rowRect.center()));
        }
    }

private:
    static QString textOf(const QList<AxisTick> &ticks, QChar separator)
    {
        QStringList texts;
        for (const AxisTick &tick : ticks)
            texts += tick.text;
        return texts.join(separator);
    }

    static Tracker tracker(TrackerKind kind) { return testtrackers::simple("Test", kind); }

    /// Returns one entry per day from January 1, 2026.
    static QList<Entry> entries(const QList<qint64> &thousandths, const QString &unit = {})
    {
        QList<Entry> result;
        for (int day = 0; day < thousandths.size(); ++day) {
            result += SyntheticEntrySource::entry(day);
            result.last().fields.setValue(u"value"_s,
                                          Quantity(*Decimal::fromThousandths(thousandths[day]), unit));
            result.last().fields.recordedAt =
                OffsetDateTime{SyntheticEntrySource::newest() + 24h * (day - 12), {}};
        }
        return result;
    }

    static TrackerStatistics statistics(const Tracker &tracker, const QList<Entry> &entries,
                                        const Period &period = {{{2026, 1, 1}, {2026, 1, 31}},
                                                                PeriodUnit::Month})
    {
        const TrackerView view(tracker);
        ReadingList source(view, entries);
        return *computeStatistics(source, view, period, Calendar(), SyntheticEntrySource::newest());
    }
};

DAYBOOK_TEST(TestTrackerChart)

} // namespace daybook::tst_trackerchart

#include "tst_trackerchart.moc"

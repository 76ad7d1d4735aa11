#include "models/figures/numbertext.h"
#include "models/figures/omissiontext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/money/cashflow.h"
#include "models/tracker/valuetext.h"
#include "tests/support/readinglist.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_statistics {

using namespace Qt::StringLiterals;
using testtrackers::quantity;

const QLocale english(QLocale::English, QLocale::UnitedStates);

Decimal decimal(const char *text) { return *Decimal::fromJsonNumber(text); }

/// Parses `MM-dd` as a day of 2026, or a complete date.
QDate day(const QString &text)
{
    return QDate::fromString(text.size() == 5 ? u"2026-"_s + text : text, Qt::ISODate);
}
QDate day(const char *text) { return day(QString::fromLatin1(text)); }

/// Parses a day() that can be followed by `Thh:mm` and an offset. The defaults are midnight and Berlin.
OffsetDateTime timeOf(const QString &text)
{
    const QDate date = day(text.section(u'T', 0, 0));
    const QString time = text.contains(u'T') ? text.section(u'T', 1) : u"00:00"_s;
    if (time.size() > 5) { // QDateTime rejects the largest offsets.
        const QString full = date.toString(Qt::ISODate) + u'T' + time.left(5) + ":00"_L1 + time.mid(5);
        return OffsetDateTime::fromRfc3339(full.toStdString()).value();
    }
    const QDateTime parsed(date, QTime::fromString(time), QTimeZone("Europe/Berlin"));
    return {fromEpochMilliseconds(parsed.toMSecsSinceEpoch()),
            std::chrono::minutes(parsed.offsetFromUtc() / 60)};
}

QString text(const std::optional<Rational> &number) { return number ? number->toString() : u"-"_s; }

/// A tracker from a template, with its entries.
struct Scenario
{
    explicit Scenario(const QString &templateId, const QString &entryList = {})
        : tracker(testtrackers::predefined(templateId, english))
    {
        for (const QString &entry : entryList.split(u", "_s, Qt::SkipEmptyParts))
            add(entry);
    }

    /// Adds `TIME VALUES [LABEL]`. `OLD>NEW` is a meter replacement. A day that ends in `*` has no time.
    void add(const QString &entry)
    {
        const QString values = entry.section(u' ', 1, 1);
        const QString time = entry.section(u' ', 0, 0);
        EntryFields fields{.recordedAt = time.endsWith(u'*') ? EntryTime(day(time.chopped(1)))
                                                             : EntryTime(timeOf(time)),
                           .label = entry.section(u' ', 2)};
        QVERIFY(parseValues(tracker, values.section(u'>', -1), fields, QLocale::c()));
        if (values.contains(u'>'))
            fields.setReplacedReading(tracker.fields[0].key, shown(qPrintable(values.section(u'>', 0, 0))));
        entries.append({{}, fields, false, {}, {}});
    }

    /// Returns \p number in the unit of the first field.
    Quantity shown(const char *number) const { return tracker.fields[0].displayed(decimal(number)); }

    Result<TrackerStatistics> compute(const Period &period, std::optional<PeriodUnit> unit = {}) const
    {
        const TrackerView view(tracker);
        ReadingList source(view, entries);
        return computeStatistics(source, view, period, calendar, timeOf(now).instant, unit);
    }
    TrackerStatistics month(int month) const
    {
        return *compute(calendar.period(PeriodUnit::Month, QDate(2026, month, 1)));
    }
    TrackerSummary summary() const
    {
        const TrackerView view(tracker);
        ReadingList source(view, entries);
        return *computeSummary(source, view, calendar, timeOf(now).instant);
    }

    Tracker tracker;
    QList<Entry> entries;
    Calendar calendar{{Qt::Monday, 0, "Europe/Berlin"}};
    QString now = u"2027-06-01T12:00"_s;
};

/// Returns the totals of the primary field. A partial bucket is marked with `*`.
QString totals(const TrackerStatistics &statistics)
{
    QStringList parts;
    for (const Bucket &bucket : statistics.buckets)
        parts.append(text(bucket.fields[0].total) + (bucket.isPartial ? u"*"_s : QString()));
    return parts.join(u' ');
}

QString averageOn(const TrackerStatistics &statistics, const char *date)
{
    for (const MovingAverage &average : statistics.averages[0]) {
        if (average.day == day(date))
            return text(average.value);
    }
    return text({});
}

/// Returns the ids and values of the summary figures.
QString figures(const TrackerStatistics &statistics)
{
    QStringList parts;
    for (const Figure &figure : summaryFigures(statistics, english))
        parts.append(figure.id + u'=' + figure.value + (figure.isWarning ? u"!"_s : QString()));
    // The plural forms depend on a translator.
    return parts.join(u", "_s).remove(u"(s)"_s);
}

class TestStatistics : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void roundsHalfAwayFromZero()
    {
        QCOMPARE(Rational(5, 2).toString(0), u"3");
        QCOMPARE(Rational(-5, 2).toString(0), u"-3");
        QCOMPARE(Rational(-5, 2).rounded(), Rational(-3));
        QCOMPARE(Rational(1005, 1000).toString(2), u"1.01");
        QCOMPARE(Rational(-1, 3000).toString(), u"0");
        QCOMPARE(Rational(25, 2).toString(3, 2), u"12.50");
        QCOMPARE((Rational(1) / Rational(-8)).toString(), u"-0.125");
        QCOMPARE(Rational(14'449, 10'000).toString(2), u"1.44"); // Rounding twice would give 1.45.
    }

    void averagesDailyMeans()
    {
        Scenario weight(u"weight"_s,
                        u"03-01 82, 03-02 80, 03-04T07:00 79.6, 03-04T20:00 80.8, 03-07 79.4, 03-08 79"_s);
        const TrackerStatistics march = weight.month(3);
        QCOMPARE(text(march.overall.fields[0].mean), u"80.133");
        QCOMPARE(march.overall.count, 6);
        QCOMPARE(averageOn(march, "03-07"), u"80.4");
        QCOMPARE(averageOn(march, "03-08"), u"79.65");
        QCOMPARE(averageOn(march, "03-14"), u"79");
        QCOMPARE(averageOn(march, "03-15"), u"-");
        QCOMPARE(text(march.buckets[2].fields[0].mean), u"-");

        const TrackerStatistics oneDay = *weight.compute({{day("03-07"), day("03-07")}});
        QCOMPARE(averageOn(oneDay, "03-07"), u"80.4");
        QCOMPARE(oneDay.points.size(), 1);
        weight.now = u"03-09"_s;
        QCOMPARE(weight.month(3).averages[0].last().day, day("03-09"));
    }

    void targetIncludesBothLimits()
    {
        Scenario glucose(u"glucose"_s, u"03-01 3.8, 03-02 3.9, 03-03 5.5, 03-04 7.2, 03-05 10, 03-06 10.1"_s);
        glucose.tracker.fields[0].minimum = glucose.shown("3.9");
        glucose.tracker.fields[0].maximum = glucose.shown("10");
        const TargetCounts counts = glucose.month(3).overall.fields[0].target;
        QCOMPARE(counts, (TargetCounts{1, 4, 1}));
        QCOMPARE(counts.percentages(), QList({17, 67, 16}));
    }

    void percentagesAddUpTo100()
    {
        QCOMPARE((TargetCounts{1, 1, 1}.percentages()), QList({34, 33, 33}));
        QCOMPARE((TargetCounts{1, 1, 198}.percentages()), QList({1, 0, 99}));
        QCOMPARE(TargetCounts().percentages(), QList({0, 0, 0}));
        QCOMPARE(percentagesOf({Rational(3), Rational(-5), Rational(1)}), QList({75, 0, 25}));
    }

    void dayPartsUseTheEntrysClock()
    {
        Scenario pressure(u"blood-pressure"_s,
                          u"03-02T07:00 140/90/70, 03-02T07:02 136/86, 03-02T21:00 128/82/66, "
                          "03-03T00:30 125/79/63, 03-05T07:00+09:00 131/85/73"_s);
        const auto means = [&](DayPart part) {
            QStringList parts;
            const Bucket bucket = pressure.month(3).dayPart(part);
            for (const FieldStatistics &field : bucket.fields)
                parts.append(field.mean ? field.mean->toString(1, 1) : QString());
            return parts.join(u'/');
        };
        QCOMPARE(means(DayPart::Morning), u"135.7/87.0/71.5");
        QCOMPARE(means(DayPart::Evening), u"126.5/80.5/64.5");

        pressure =
            Scenario(u"blood-pressure"_s, u"03-02T03:59 1, 03-02T04:00 10, 03-02T11:59 20, 03-02T12:00 100, "
                                          "03-02T17:59 200, 03-02T18:00 3"_s);
        QCOMPARE(means(DayPart::Morning), u"15.0//");
        QCOMPARE(means(DayPart::Afternoon), u"150.0//");
        QCOMPARE(means(DayPart::Evening), u"2.0//");
    }

    void computesTotals_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("entries");
        QTest::addColumn<QString>("query"); // The first and last day, the unit, and the day start hour.
        QTest::addColumn<QString>("expected");
        const auto add = [](const char *name, const char *templateId, const char *entries, const char *query,
                            const char *expected) {
            QTest::newRow(name) << QString::fromLatin1(templateId) << QString::fromLatin1(entries)
                                << QString::fromLatin1(query) << QString::fromLatin1(expected);
        };
        const char *irregular = "01-20 1000, 02-10 1210, 03-12 1450";
        add("irregular readings", "gas", irregular, "01-01 04-30 month", "120* 242 88* -*");
        add("neighbors outside the period", "gas", irregular, "02-15 02-16 day", "8 8");
        add("unbounded", "gas", irregular, "- - month", "120* 242 88*");
        add("replacement", "gas", "01-01 5400, 01-16 5550>3, 02-01 163", "01-01 01-31 month", "310");
        add("falling reading", "gas", "01-01 5400, 01-16 3, 02-01 163", "01-01 01-31 month", "160*");
        add("single reading", "gas", "01-10 5", "01-01 01-31 month", "-*");
        add("same instant", "gas", "01-01 0, 01-02 5, 01-02 7, 01-03 8", "01-01 01-02 day", "5 3");
        add("parts add up", "gas", "01-01 0, 01-04 100", "01-01 01-03 day", "33.333 33.334 33.333");
        add("day of 23 hours", "gas", "03-28 0, 03-31 71", "03-28 03-30 day", "24 23 24");
        add("day of 25 hours", "gas", "10-24 0, 10-27 73", "10-24 10-26 day", "24 25 24");
        add("meter uses account zone", "gas", "01-01T08:00+09:00 0, 01-02T19:00-04:00 48", "01-01 01-02 day",
            "24 24");
        add("meter with day start", "gas", "01-01 0, 01-03 48", "2025-12-31 01-02 day 4", "4* 24 20*");
        add("meter across years", "gas", "2025-12-30 0, 01-04 50", "2025-01-01 12-31 year", "20* 30*");
        add("empty day is zero", "expenses", "03-01 1.5, 03-03 2, 03-03 -0.25", "03-01 03-03 day",
            "1.5 0 1.75");
        add("future is unknown", "expenses", "2027-05-31 1", "2027-05-31 2027-06-02 day", "1 0* -*");
        add("clipped month", "expenses", "03-01 1, 03-20 2, 04-30 4", "03-10 04-30 month", "2* 4");
        add("week across years", "expenses", "2025-12-28 1, 2025-12-29 2, 01-04T23:59 4, 01-05 8",
            "2025-12-22 01-11 week", "1 6 8");
        add("daylight saving", "expenses", "03-29T23:30 1, 03-30T00:30 2", "03-29 03-30 day", "1 2");
        const char *traveler = "01-01T00:30+14:00 1, 2025-12-31T23:30-12:00 2";
        add("other zones", "expenses", traveler, "2025-01-01 12-31 year", "2 1");
        add("other zones, unbounded", "expenses", traveler, "- - day", "2 1");
        add("day start", "expenses", "03-02T03:59 1, 03-02T04:00 2", "03-01 03-02 day 4", "1 2");
        add("latest day start", "expenses", "03-02T22:59-23:00 1", "03-01 03-01 day 23", "1");
        add("only a start, after the entries", "expenses", "03-01 1", "03-05 - day", "0");
        add("only an end", "expenses", "03-01 1, 03-09 2", "- 03-02 day", "1 0");
    }

    void computesTotals()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, entries);
        QFETCH(QString, query);
        const QStringList words = query.split(u' ');
        Scenario scenario(templateId, entries);
        scenario.calendar = Calendar({Qt::Monday, words.value(3).toInt(), "Europe/Berlin"});
        const auto statistics =
            *scenario.compute({{day(words[0]), day(words[1])}}, periodUnitFromName(words[2]));
        QTEST(totals(statistics), "expected");
        Rational sum;
        for (const Bucket &bucket : statistics.buckets)
            sum = sum + bucket.fields[0].total.value_or(Rational());
        QCOMPARE(statistics.overall.fields[0].total.value_or(Rational()), sum);
    }

    void reportsFallingReadingInAffectedPeriods()
    {
        const Scenario meter(u"gas"_s, u"01-01 10, 02-10 50, 03-10 5, 05-01 9"_s);
        QCOMPARE(meter.month(1).irregularReadings.size(), 0);
        QCOMPARE(meter.month(2).irregularReadings.value(0).reading.recordedAt, EntryTime(timeOf(u"03-10"_s)));
        QCOMPARE(meter.month(3).irregularReadings.size(), 1);
        QCOMPARE(meter.month(4).irregularReadings.size(), 0);
    }

    void leavesOutSuspectReadings_data()
    {
        QTest::addColumn<QString>("readings"); // one per day
        QTest::addColumn<QString>("consumption");
        QTest::addColumn<QString>("irregular"); // a reading that is not suspect has a question mark
        const auto row = [](const char *readings, const char *consumption, const char *irregular) {
            QTest::newRow(readings) << QString::fromLatin1(readings) << QString::fromLatin1(consumption)
                                    << QString::fromLatin1(irregular);
        };
        row("1000 1100 120 1300", "300", "120");
        row("1000 1100 0 0 0 1300", "300", "0 0 0");
        row("1000 9100 1200 1300", "300", "9100");
        row("1000 1100 120", "100*", "120");
        row("1000 9100 1200", "-*", "9100 1200");
        row("1100 1422 14260 1800", "700", "14260");
        row("14100 14220 41260 14300", "200", "41260");
        row("1100 1422 1800 1500", "322*", "1800 1500");
        row("5300 5400 3 163 320", "417*", "3?");
        row("18000 18100 0 18120 18300", "300", "0");
        row("1000 1100 1090 1200", "200", "1100 1090");
        row("1100 0 1200 0 1300", "200", "0 0");
        row("0 1000 1100 0 0 0 1300", "1300", "0 0 0");
        row("18000 18100 1815 1820 18300", "300", "1815 1820");
        row("100 200 3 110 220", "317*", "3?");
        row("5400 3 163 9163 320 480", "477*", "3? 9163");
        row("5300 5400>3 163", "260", "");
        row("5300 5400 5350>3 163", "160*", "5400 3?");
    }

    void leavesOutSuspectReadings()
    {
        QFETCH(QString, readings);
        Scenario meter(u"electricity"_s);
        for (const QString &reading : readings.split(u' '))
            meter.add(u"03-%1 %2"_s.arg(10 + meter.entries.size()).arg(reading));
        const QDate last = day("03-08").addDays(meter.entries.size());
        const TrackerStatistics all = *meter.compute({{day("03-10"), last}});
        QTEST(text(all.overall.fields[0].total) + (all.overall.isPartial ? u"*"_s : QString()),
              "consumption");
        QStringList irregular;
        for (const auto &[reading, field, verdict] : meter.month(3).irregularReadings)
            irregular += text(fromSteps(meter.tracker.fields[0], *reading.values[field])) +
                         (verdict == MeterVerdict::Suspect ? QString() : u"?"_s);
        QTEST(irregular.join(u' '), "irregular");
        for (const Bucket &bucket : all.buckets) // The selected period has no influence.
            QCOMPARE(meter.compute({bucket.range})->overall.fields[0].total, bucket.fields[0].total);
    }

    void meterCanRunBackward()
    {
        Scenario solar(u"electricity"_s, u"03-01 5000, 03-02 4900, 03-03 4950, 03-04 4800"_s);
        solar.tracker.fields[0].canRunBackward = true;
        QCOMPARE(text(solar.month(3).overall.fields[0].total), u"-200");
        QVERIFY(solar.month(3).irregularReadings.isEmpty());
    }

    void ordersMeterReadingsOfEqualTimeByValue()
    {
        const Scenario meter(u"gas"_s, u"03-01 10, 03-02 30, 03-02 20, 03-03 40"_s);
        QCOMPARE(text(meter.month(3).overall.fields[0].total), u"30");
        QVERIFY(meter.month(3).irregularReadings.isEmpty());
    }

    void meterReadingWithoutTimeFitsByValue_data()
    {
        QTest::addColumn<QString>("readings"); // after 100 at the start of March
        QTest::addColumn<QString>("consumption");
        QTest::addColumn<int>("irregularCount");
        const auto row = [](const char *readings, const char *consumption, int irregularCount = 0) {
            QTest::newRow(readings) << QString::fromLatin1(readings) << QString::fromLatin1(consumption)
                                    << irregularCount;
        };
        row("03-02T08:00 1100, 03-02* 1105", "1005");
        row("03-02* 200, 03-02T18:00 205", "105");
        row("03-02* 205, 03-02T18:00 205", "105");
        row("03-02T08:00 110, 03-02T09:00 110, 03-02T18:00 130, 03-02* 140, 03-02* 120, 03-02* 105", "40");
        row("03-31T23:59 110, 03-31* 120", "20");
        row("03-02T12:00 150>3, 03-02* 140, 03-02* 5", "52");
        row("03-02* 150>3, 03-02T18:00 5", "52");
        row("03-02* 150>3, 03-02T08:00 140, 03-02T18:00 5", "52");
        row("03-02* 900, 03-03T08:00 120, 03-04 130", "30", 1);
    }

    void meterReadingWithoutTimeFitsByValue()
    {
        QFETCH(QString, readings);
        const TrackerStatistics march = Scenario(u"gas"_s, u"03-01 100, "_s + readings).month(3);
        QTEST(text(march.overall.fields[0].total), "consumption");
        QTEST(int(march.irregularReadings.size()), "irregularCount");
    }

    void convertsUnitsExactly()
    {
        using enum Dimension;
        for (const Dimension dimension : {Mass, Length, Volume, Temperature, Energy, Glucose, Time}) {
            for (const QString &to : unitsOf(dimension)) {
                const FieldScale scale({.key = u"glucose"_s, .unit = to});
                for (const QString &from : unitsOf(dimension)) {
                    for (const char *number :
                         {"0", "0.001", "-0.5", "32", "50", "176.4", "999999999999.999"}) {
                        const Quantity value(decimal(number), from);
                        const Rational exact =
                            *scale.field().toDisplay(value) * Rational(scale.stepsPerUnit());
                        const qint64 steps = scale.steps(value).value();
                        QCOMPARE(FieldScale::fits(steps), exact < Rational(1'000'000'000'000'000'000));
                        if (FieldScale::fits(steps))
                            QCOMPARE(QString::number(steps), exact.toString(0));
                    }
                }
            }
        }
    }

    void reportsInconvertibleValues()
    {
        using enum TrackerKind;
        for (const TrackerKind kind : {Measurement, Amount, Meter, DailyTotal}) {
            Scenario scenario(u"expenses"_s, u"02-01 1, 03-02 1, 03-02 1, 03-03 1, 03-01 10, 03-09 30"_s);
            scenario.tracker.kind = kind;
            for (int index = 0; index < 4; ++index)
                scenario.entries[index].fields.setValue(u"amount"_s, quantity("500", index < 3 ? "EUR" : ""));
            const TrackerStatistics march = scenario.month(3);
            const FieldStatistics &field = march.overall.fields[0];
            QCOMPARE(text(kind == Meter ? field.total : field.mean), u"20");
            QCOMPARE(march.omissions, (QList<Omission>{{Omission::Kind::Values, u"amount"_s, u"EUR"_s, 2},
                                                       {Omission::Kind::Values, u"amount"_s, {}, 1}}));
            const QString sentence = omissionText(march.tracker, march.omissions[0], english);
            QVERIFY2(sentence.contains(u"2") && sentence.contains(u"Amount") && sentence.contains(u"€"),
                     qPrintable(sentence));
        }
    }

    void summaryNamesLeftOutValues()
    {
        Scenario expenses(u"expenses"_s, u"01-01 7, 03-01 10"_s);
        expenses.tracker.fields[0].unit = u"EUR"_s;
        expenses.add(u"03-02 20"_s);
        expenses.now = u"03-02T22:00"_s;
        const SummaryText shown = summaryText(expenses.tracker, expenses.summary(), english);
        QCOMPARE(shown.value, u"€20.00"_s);
        QVERIFY(shown.when.contains(u"without 1 value") && shown.line.contains(shown.when));
    }

    void reportsBudgetAndIncomeInAnotherCurrency()
    {
        Scenario money(u"money"_s);
        money.tracker.fields[0].maximum = quantity("5", "GBP");
        money.tracker.fields[1].unit = u"EUR"_s;
        money.add(u"03-01 10;900"_s);
        TrackerStatistics march = money.month(3);
        addIncomeOmissions(march);
        QVERIFY(figures(march).startsWith(u"total=$10.00, dailyAverage="));
        QCOMPARE(march.omissions, (QList<Omission>{{Omission::Kind::Target, u"amount"_s, u"GBP"_s},
                                                   {Omission::Kind::Income, u"income"_s, u"EUR"_s}}));
    }

    void priceKeepsItsUnit()
    {
        Scenario meter(u"electricity"_s);
        TrackerField &field = meter.tracker.fields[0];
        field.unit = u"Wh"_s;
        meter.add(u"01-01 0"_s);
        meter.add(u"02-01 310000"_s);
        field.tariffs = {{.price = Rational(3, 10), .unit = u"kWh"_s, .currency = u"EUR"_s}};
        QCOMPARE(meter.month(1).overall.cost, (Cost{Rational(93), u"EUR"_s}));
        QVERIFY(meter.month(1).omissions.isEmpty());

        field.tariffs +=
            Tariff{.from = day("01-11"), .price = Rational(2), .unit = u"m³"_s, .currency = u"USD"_s};
        field.tariffs +=
            Tariff{.from = day("01-31"), .price = Rational(1), .unit = u"kWh"_s, .currency = u"USD"_s};
        QCOMPARE(meter.month(1).overall.cost, (Cost{Rational(10), u"USD"_s, true}));
        QCOMPARE(meter.month(1).omissions, (QList<Omission>{{Omission::Kind::Currency, field.key, u"EUR"_s},
                                                            {Omission::Kind::Price, field.key, u"m³"_s}}));
        QVERIFY(meter.month(2).omissions.isEmpty());
    }

    void pastPeriodsKeepTheirGoal()
    {
        Scenario weight(u"weight"_s, u"01-10 70, 03-01 85, 03-20 84, 04-01 84, 04-20 82"_s);
        weight.tracker.fields[0].goals = {
            {day("03-01"), weight.shown("78")}, {day("04-01"), weight.shown("80")}, {day("05-01"), {}}};
        QVERIFY(!weight.month(1).goal);
        QCOMPARE(weight.month(3).goal.value().percentage(), 14);
        QCOMPARE(weight.month(3).tracker.fields[0].goal().value().from, day("03-01"));
        QCOMPARE(weight.month(4).goal.value().percentage(), 50);
        QVERIFY(!weight.month(5).goal && !weight.compute({})->goal && !weight.summary().goal);
    }

    void dateWithoutTimeHasNoTimeOfDay()
    {
        for (const QString &id : {u"gas"_s, u"weight"_s}) {
            Scenario scenario(id, u"03-01* 100, 04-01* 131"_s);
            scenario.calendar = Calendar({Qt::Monday, 4, "America/New_York"});

            const TrackerStatistics march = scenario.month(3);
            QCOMPARE(text(id == u"gas" ? march.overall.fields[0].total : march.overall.fields[0].mean),
                     id == u"gas" ? u"31" : u"100");
            QVERIFY(std::ranges::all_of(march.dayParts, [](const Bucket &part) { return part.count == 0; }));
        }
    }

    void averagesDailyTotals()
    {
        Scenario sleep(u"sleep"_s, u"03-01 7:30, 03-02 8:00, 03-04T07:00 6:30, 03-04T15:00 1:30"_s);
        sleep.tracker.fields[0].minimum = sleep.shown("7.75");
        const TrackerStatistics march = sleep.month(3);
        QVERIFY(figures(march).contains(u"average=7:50"));
        QCOMPARE(march.readingsInTarget, (TargetCounts{1, 2, 0}));
        QCOMPARE(summaryText(sleep.tracker, sleep.summary(), english).value, u"8:00");
    }

    void summarySkipsEntriesWithoutFirstValue()
    {
        const Scenario pressure(u"blood-pressure"_s, u"03-01 120/80/60, 03-02 //70"_s);
        QCOMPARE(pressure.summary().latestDay, day("03-01"));
    }

    void summarySkipsEntriesAfterToday_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("entries");
        QTest::addColumn<QDate>("latestDay");
        QTest::addColumn<int>("sparklineSize");
        QTest::newRow("next weeks") << "weight"
                                    << "05-30 80, 05-31 79, 06-20 70" << day("05-31") << 2;
        QTest::newRow("tomorrow") << "weight"
                                  << "06-01* 80, 06-02* 79" << day("06-01") << 1;
        QTest::newRow("later today") << "weight"
                                     << "05-31 80, 06-01T20:00 79" << day("06-01") << 2;
        QTest::newRow("daily total") << "sleep"
                                     << "06-01 7:30, 06-02 6:00" << day("06-01") << 1;
        QTest::newRow("nothing earlier") << "weight"
                                         << "06-10 80, 06-20 79" << day("06-10") << 0;
    }

    void summarySkipsEntriesAfterToday()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, entries);
        Scenario scenario(templateId, entries);
        scenario.now = u"06-01T12:00"_s;
        const TrackerSummary summary = scenario.summary();
        QTEST(summary.latestDay, "latestDay");
        QTEST(int(summary.sparkline.size()), "sparklineSize");
    }

    void dailyAverageCoversDaysFromFirstEntryToToday()
    {
        Scenario expenses(u"expenses"_s, u"12-31 500"_s);
        for (int date = 20; date <= 29; ++date)
            expenses.add(u"12-%1 30"_s.arg(date));
        expenses.now = u"12-29T12:00"_s;
        QCOMPARE(text(expenses.month(12).overall.fields[0].dailyMean), u"30");
        QCOMPARE(text(expenses.compute({{day("01-01"), day("12-31")}})->overall.fields[0].dailyMean), u"30");
    }

    void pastPeriodsKeepTheirTarget()
    {
        Scenario habit(u"count"_s);
        for (int date = 10; date < 20; ++date)
            habit.add(u"03-%1 5"_s.arg(date));
        TrackerField &field = habit.tracker.fields[0];
        field.minimum = quantity("10");
        field.targetHistory = {{{}, quantity("5")}, {day("03-20"), field.minimum}};
        habit.now = u"03-20T12:00"_s;
        QCOMPARE(habit.month(3).streak, (Streak{10, 10}));
        habit.now = u"03-21T12:00"_s;
        QCOMPARE(habit.month(3).streak, (Streak{0, 10}));
    }

    void exceededMaximumEndsStreakAtOnce()
    {
        Scenario habit(u"count"_s, u"03-01 1, 03-02 2, 03-03 3"_s);
        habit.tracker.fields[0].maximum = habit.shown("2");
        habit.now = u"03-03T12:00"_s;
        QCOMPARE(habit.month(3).streak, (Streak{0, 2}));
        QCOMPARE(habit.summary().streak, 0);
    }

    void checkMarkCountsOncePerDay()
    {
        Scenario habit(u"count"_s, u"03-01 1, 03-01 1, 03-02 0, 03-03 1, 03-03 0"_s);
        habit.tracker.fields[0].type = FieldType::CheckMark;
        QCOMPARE(text(habit.month(3).overall.fields[0].total), u"2");
    }

    void displayUnitChangesNoResult()
    {
        Scenario water(u"count"_s);
        water.tracker.fields[0].unit = u"mL"_s;
        for (int glass = 0; glass < 8; ++glass)
            water.add(u"03-01 250"_s);
        for (const QString &unit : unitsOf(Dimension::Volume)) {
            water.tracker.fields[0] = {.key = u"count"_s,
                                       .unit = unit,
                                       .minimum = quantity("2000", "mL"),
                                       .maximum = quantity("2000", "mL")};
            QCOMPARE(water.month(3).streak->best, 1);
        }
    }

    void meterFieldsHaveTheirOwnNeighbors()
    {
        Scenario meter(u"electricity"_s);
        meter.tracker.addField({.key = {}, .name = u"Night"_s});
        for (const char *entry : {"01-01 0/0", "01-20 19", "03-10 68", "03-20 78/156"})
            meter.add(QString::fromLatin1(entry));
        const Bucket february = meter.month(2).overall;
        QCOMPARE(text(february.fields[0].total), u"28");
        QCOMPARE(text(february.fields[1].total), u"56");
        QVERIFY(!february.isPartial);
    }

    void sumsExceed64Bits()
    {
        Scenario expenses(u"expenses"_s, u"03-01 999999999999.999"_s);
        expenses.entries.fill(expenses.entries.first(), 10'001);
        const FieldStatistics field = expenses.month(3).overall.fields[0];
        QCOMPARE(text(field.total), u"10000999999999989.999");
        QCOMPARE(text(field.mean), u"999999999999.999");
        QCOMPARE(formatExact(expenses.tracker.fields[0], *field.total, english),
                 u"10,000,999,999,999,989.999");
    }

    void sumsDurationsInWholeMinutes()
    {
        Scenario practice(u"sleep"_s, u"03-01 0:20, 03-01 0:20, 03-01 0:20"_s);
        practice.tracker.kind = TrackerKind::Amount;
        practice.tracker.fields[0].minimum = practice.shown("1");
        const TrackerStatistics march = practice.month(3);
        QCOMPARE(text(march.overall.fields[0].total), u"1");
        QCOMPARE(march.streak->best, 1);
    }

    void groupsTotalsByLabel()
    {
        const Scenario expenses(
            u"expenses"_s,
            u"02-28 99 rent, 03-01 10 Food, 03-02 10 food, 03-03 10, 03-04 30 rent, 03-05 -5 refund"_s);
        QStringList parts;
        for (const LabelTotal &label : expenses.month(3).labels)
            parts.append(u"%1:%2:%3"_s.arg(label.label, text(label.total)).arg(label.percentage));
        QCOMPARE(parts.join(u' '), u"rent:30:50 Food:20:33 :10:17 refund:-5:0");
    }

    void runningPeriodCannotBreakStreak_data()
    {
        QTest::addColumn<QString>("now");
        QTest::addColumn<int>("current");
        QTest::newRow("done today") << u"03-30T20:00"_s << 3;
        QTest::newRow("still open") << u"03-31T23:59"_s << 3;
        QTest::newRow("missed") << u"04-01"_s << 0;
    }

    void runningPeriodCannotBreakStreak()
    {
        QFETCH(QString, now);
        QFETCH(int, current);
        Scenario habit(u"count"_s, u"03-22 1, 03-23 1, 03-24 1, 03-25 1, 03-28 1, 03-29 1, 03-30 1"_s);
        habit.now = now;
        QCOMPARE(habit.month(3).streak, (Streak{current, 4}));
        QCOMPARE(habit.month(4).streak, (Streak{current, 4}));
        QCOMPARE(habit.summary().streak, current);
        QCOMPARE(habit.summary().targetComparison == 0, now.startsWith(u"03-30"));
    }

    void travelersEntryCountsForToday_data()
    {
        QTest::addColumn<QString>("entry");
        QTest::addColumn<QString>("now");
        QTest::addColumn<bool>("isDone");
        QTest::newRow("east") << u"03-10T06:00+09:00 1"_s << u"03-10T06:01+09:00"_s << true;
        QTest::newRow("west") << u"03-10T20:00-08:00 1"_s << u"03-10T20:01-08:00"_s << true;
        QTest::newRow("next day") << u"03-10T20:00-08:00 1"_s << u"03-11T00:01-08:00"_s << false;
    }

    void travelersEntryCountsForToday()
    {
        QFETCH(QString, entry);
        QFETCH(QString, now);
        Scenario habit(u"count"_s, entry);
        habit.now = now;
        QTEST(habit.summary().targetComparison == 0, "isDone");
        QCOMPARE(habit.summary().streak, 1);
        QCOMPARE(habit.month(3).today, habit.summary().today);
    }

    void summaryFindsLongStreak()
    {
        Scenario habit(u"count"_s, u"2025-01-01 1"_s);
        for (int age = 0; age < 200; ++age)
            habit.add(day("2027-06-01").addDays(-age).toString(Qt::ISODate) + u" 1"_s);
        QCOMPARE(habit.summary().streak, 200);
    }

    void budgetCountsOnlyDecidedPeriods()
    {
        Scenario expenses(u"expenses"_s, u"02-10 101, 03-10 100, 05-10 1"_s);
        expenses.tracker.fields[0].maximum = expenses.shown("100");
        expenses.now = u"05-20"_s;
        const auto year = *expenses.compute(expenses.calendar.period(PeriodUnit::Year, day("01-01")));
        QCOMPARE(year.periodsInTarget, (TargetCounts{0, 2, 1}));
        QCOMPARE(year.streak, (Streak{2, 2}));
    }

    void extremeRangeHasBoundedSize()
    {
        for (const QString &templateId : {u"weight"_s, u"count"_s, u"gas"_s}) {
            Scenario scenario(templateId, u"0001-01-01T12:00Z 1, 9999-12-31T12:00Z 2"_s);
            scenario.calendar = Calendar({Qt::Monday, 0, "UTC"});
            const TrackerStatistics all = *scenario.compute({{day("0001-01-01"), day("9999-12-31")}});
            QCOMPARE(all.buckets.size(), 9999);
            QCOMPARE(all.overall.count, 2);
            QCOMPARE(scenario.compute({}, PeriodUnit::Day).error().kind, ErrorKind::InvalidArgument);
        }
    }

    void downsamplesOnlyThePoints()
    {
        constexpr int count = 5000;
        const OffsetDateTime start = timeOf(u"03-01"_s);
        for (const Milliseconds interval : {Milliseconds(60'000), Milliseconds(0)}) {
            Scenario pressure(u"blood-pressure"_s, u"03-01 100/50"_s);
            pressure.entries.fill(pressure.entries.first(), count);
            for (int index = 0; index < count; ++index)
                pressure.entries[index].fields.recordedAt =
                    OffsetDateTime{start.instant + index * interval, start.utcOffset};
            pressure.entries[1111].fields.values[u"systolic"_s] = pressure.shown("5100");
            pressure.entries[3333].fields.values[u"diastolic"_s] = pressure.shown("-5");
            const TrackerStatistics march = pressure.month(3);
            QCOMPARE(text(march.overall.fields[0].mean), u"101");
            QList<qint64> keys;
            for (const Reading &point : march.points)
                keys.append(point.key);
            QVERIFY(keys.size() < count / 5);
            QVERIFY(std::is_sorted(keys.begin(), keys.end()));
            for (const qint64 key : {0, 1111, 3333, count - 1})
                QVERIFY(keys.contains(key));
        }
    }

    void figuresSuitTheTracker_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("entries");
        QTest::addColumn<QByteArray>("maximum");
        QTest::addColumn<QString>("expectedFigures");
        QTest::addColumn<QString>("expectedLine");
        const auto add = [](const char *templateId, const char *entries, const char *maximum,
                            const char *expectedFigures, const char *expectedLine) {
            QTest::addRow("%s %s", templateId, maximum)
                << QString::fromUtf8(templateId) << QString::fromUtf8(entries) << QByteArray(maximum)
                << QString::fromUtf8(expectedFigures) << QString::fromUtf8(expectedLine);
        };
        add("blood-pressure", "02-10 130/84, 03-09T07:00 130/85/70, 03-10T21:00 124/79/64", "125",
            "latest=124/79 mmHg, trend=127/82, average=127/82, morning=130/85, evening=124/79, inTarget=50%, "
            "change=−3/−2",
            "124/79 mmHg · today");
        add("weight", "02-10 70, 03-01T07:00 73, 03-09T21:00 72", "70",
            "latest=72.0 lb, trend=72.0 lb, average=72.5 lb, inTarget=0%, range=72.0 lb, change=+2.5 lb",
            "72.0 lb · yesterday");
        add("weight", "03-03T07:00 74, 03-09T21:00 72", "",
            "latest=72.0 lb, trend=73.0 lb, average=73.0 lb, range=72.0 lb", "72.0 lb · yesterday");
        add("sleep", "03-08 6:55, 03-09 7:20", "", "latest=7:20, trend=7:08, average=7:08, range=6:55",
            "7:20 · yesterday");
        add("expenses", "01-20 5, 02-10 20, 02-11 1000, 03-01 12.5", "10",
            "target=$2.50!, total=$12.50, change=−$7.50, dailyAverage=$1.25, previous=$1,020.00",
            "$2.50 over this month");
        add("electricity", "02-01 0, 03-01 280, 03-05 328", "",
            "total=48 kWh, change=+2 kWh, dailyAverage=12 kWh, previous=280 kWh", "48 kWh · this month");
        add("gas", "03-01 50, 03-09 4", "", "fallingReading=Mar 9!", "4 m³ · yesterday");
        add("count", "03-06 1, 03-08 1, 03-09 1", "", "streak=2 day, total=3, inTarget=75%", "0 of 1 today");
        add("custom", "", "", "", "No entries yet");
    }

    void figuresSuitTheTracker()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, entries);
        QFETCH(QByteArray, maximum);
        Scenario scenario(templateId, entries);
        scenario.now = u"03-10T22:00"_s;
        if (!maximum.isEmpty())
            scenario.tracker.fields[0].maximum = scenario.shown(maximum.constData());
        QTEST(figures(scenario.month(3)), "expectedFigures");
        QTEST(summaryText(scenario.tracker, scenario.summary(), english).line, "expectedLine");
    }

    void rollingPeriodIsComparedWithPrecedingDays()
    {
        Scenario expenses(u"expenses"_s, u"01-01 500, 01-02 10, 01-31 20, 02-01 40, 03-02 50"_s);
        expenses.now = u"03-02T22:00"_s;
        QCOMPARE(figures(*expenses.compute(Period::lastDays(30, day("03-02")))),
                 u"total=$90.00, change=+$60.00, dailyAverage=$3.00, previous=$30.00"_s);
        QCOMPARE(summaryText(expenses.tracker, expenses.summary(), english).value, u"$90.00"_s);
    }

    void meterChangeNamesPartlyCoveredPeriod()
    {
        const Scenario meter(u"gas"_s, u"01-05 0, 04-01 860"_s);
        QCOMPARE(summaryFigures(meter.month(2), english).at(1).detail, u"vs. part of January 2026"_s);
        QCOMPARE(summaryFigures(meter.month(3), english).at(1).detail, u"vs. February 2026"_s);
    }

    void formatsNumbersAndPeriods()
    {
        const TrackerField money{.key = {}, .decimals = 2};
        QCOMPARE(formatExact(money, Rational(-2469, 2), QLocale(QLocale::German)), u"-1.234,50");
        QCOMPARE(formatRounded({.key = {}, .decimals = 0}, Rational(2, 3), english), u"0.67");
        QCOMPARE(formatRounded({}, Rational(407, 3), english), u"135.7");
        const TrackerField duration{.key = {}, .type = FieldType::Duration};
        QCOMPARE(formatExact(duration, Rational(-1, 2), english), u"-0:30");
        QCOMPARE(formatExact(duration, Rational(19999, 10000), english), u"2:00");
        QCOMPARE(formatExact(duration, Rational(1935, 3600), english), u"0:32:15");
        QCOMPARE(formatExact(duration, Rational(), english), u"0:00");
        const TrackerField weight{.key = {}, .unit = u"kg"_s, .decimals = 1};
        QCOMPARE(formatExact(weight, *weight.toDisplay(quantity("151.1", "lb")), english), u"68.5");

        const Calendar calendar({Qt::Monday});
        QCOMPARE(periodText(calendar.period(PeriodUnit::Month, day("12-27")), english), u"December 2026");
        QCOMPARE(periodText(calendar.period(PeriodUnit::Week, day("12-27")), english),
                 u"Dec 21 – Dec 27, 2026");
        QCOMPARE(periodText(calendar.period(PeriodUnit::Week, day("12-28")), english),
                 u"Dec 28, 2026 – Jan 3, 2027");
    }
};

DAYBOOK_TEST(TestStatistics)

} // namespace daybook::tst_statistics

#include "tst_statistics.moc"

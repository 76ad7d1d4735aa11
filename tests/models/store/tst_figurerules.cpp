#include "models/store/bulkeditor.h"
#include "models/store/readingquery.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_figurerules {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

/// An account with one tracker, whose entries start on January 1, 2024.
struct Fixture : StoreFixture
{
    explicit Fixture(const Tracker &definition) : tracker(newTracker(definition))
    {
        unwrap(store->saveTracker(tracker));
    }

    /// Adds an entry for each word of \p text, on consecutive days. `!` follows a confirmed entry, and the
    /// word `pause` skips a year.
    void addEntries(const QString &text)
    {
        QDate day(2024, 1, 1);
        for (const QString &word : text.split(u' ')) {
            day = day.addDays(word == u"pause" ? 365 : 1);
            if (word == u"pause")
                continue;
            EntryFields entry{.trackerId = tracker.id, .recordedAt = day, .isConfirmed = word.endsWith(u'!')};
            unwrap(parseValues(tracker, word.section(u'!', 0, 0), entry, QLocale::c()));
            ids += unwrap(store->addEntry(checked(entry)));
        }
    }

    TrackerStatistics statistics(const QString &fieldKey = {}, const Period &period = {}) const
    {
        return unwrap(ReadingQuery(*store).statistics({tracker.id, period, {}, fieldKey}, now()));
    }
    static Instant now() { return fieldsWith(0).recordedAt.time()->instant; }

    Tracker tracker;
    QList<RecordId> ids;
};

/// Returns the template \p definition, or a tracker with one field such as `Load:kg`.
Tracker trackerFor(const QString &definition)
{
    if (!definition.contains(u':'))
        return predefined(definition, QLocale::c());
    Tracker tracker{.name = u"Log"_s};
    tracker.addField(
        {.key = {}, .name = definition.section(u':', 0, 0), .unit = definition.section(u':', 1)});
    return tracker;
}

/// Returns a tracker with the amounts A, B and C, the measurement Rate, and the calculated field `result`.
Tracker withFormula(const QString &formula)
{
    Tracker tracker = simple("Work", TrackerKind::Amount);
    tracker.fields = {{u"a"_s, u"A"_s, u"km"_s},
                      {u"b"_s, u"B"_s},
                      {u"c"_s, u"C"_s},
                      {.key = u"rate"_s, .name = u"Rate"_s, .aggregation = TrackerKind::Measurement}};
    tracker.calculatedFields = {{u"result"_s, u"Result"_s}, {u"both"_s, u"Both"_s, {}, 2, u"{a@km}+{b@}"_s}};
    unwrap(Calculator::setFormula(tracker, u"result"_s, formula, QLocale::c()));
    return tracker;
}

} // namespace

/// Tests which values count, and how formulas combine them.
class TestFigureRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesIncomeThatBalanceLeavesOut()
    {
        Tracker money = predefined(u"money"_s, QLocale(QLocale::English, QLocale::UnitedStates));
        money.fields[1].unit = u"EUR"_s;
        Fixture fixture(money);
        fixture.addEntries(u"10;900"_s);
        QCOMPARE(fixture.statistics().omissions,
                 (QList<Omission>{{Omission::Kind::Income, u"income"_s, u"EUR"_s}}));
    }

    void leavesOutOnlyImpossibleValues_data()
    {
        QTest::addColumn<QString>("definition");
        QTest::addColumn<QString>("values"); // `?` follows the entries with a value that is left out
        const auto row = [](const char *definition, const char *values) {
            QTest::addRow("%s %s", definition, values)
                << QString::fromUtf8(definition) << QString::fromUtf8(values);
        };
        row("weight", "72 72.4 724?");
        row("weight", "724? 72 72.4");
        row("weight", "72 72400? 72300? 72500? 0? 72.1");
        row("weight", "72 1596lb? 900lb");
        row("weight", "72 72.4 724!");
        row("weight", "72 pause 724? 72 72.4");
        row("weight", "72 72.4 pause 724?");
        row("weight", "724? 725? 72 72 72 72 72");
        row("weight", "72 72.4 pause 724? 731? 73");
        row("weight", "72 724?");
        row("Gewicht:lb", "160 161 1610?");
        row("weight", "40 90 210 380 560 724 760"); // a calf
        row("weight", "40 45 60 90 150 200 pause 700 724");
        row("weight", "40 90 210 680 68 690 7000? 710");
        row("weight", "40 42 pause 700! 724");
        row("weight", "7500 120 12000 0 11800");
        row("Weight:kg", "7500 12000 120 11800"); // a truck
        row("Load:kg", "80 0 8000");
        row("glucose", "95 12 1400 9500? 0?");
        row("glucose", "5.5mmol/L 45mmol/L 550mmol/L?");
        row("blood-pressure", "1200/80/60? 300/190/280 50/20/18 120/80/720?");
        row("Air:mmHg", "760 755");
        row("Temperature:°C", "36.8 44 28 41");
        row("Temperature:°C", "36.8 37 370?");
        row("Fever:°C", "370? 395? 98.6? 40.2");
        row("Körpertemperatur:°C", "36.8 98.6?");
        row("Temp:°C", "40 42 95 100");
        row("Temp:°C", "36 38 95 100");
        row("Tempo:bpm", "120 0 700");
        row("Heart rate:bpm", "60 0? 700? 240");
        row("Temperature:°F", "98.6 986? 108");
        row("Oven:°C", "20 40 250 -999?");
        row("sleep", "7:30 730? 20:00");
        row("medication", "1 1 500");
    }

    void leavesOutOnlyImpossibleValues()
    {
        QFETCH(const QString, definition);
        QFETCH(const QString, values);
        Fixture f(trackerFor(definition));
        f.addEntries(QString(values).remove(u'?'));
        QList<RecordId> expected;
        qsizetype index = 0;
        for (const QString &word : values.split(u' ')) {
            if (word.endsWith(u'?'))
                expected += f.ids.at(index);
            index += word == u"pause" ? 0 : 1;
        }
        const TrackerStatistics statistics = f.statistics();
        QList<RecordId> named;
        for (const IrregularReading &irregular : statistics.irregularReadings)
            named += irregular.reading.id;
        QCOMPARE(named, expected);
        const auto leftOutOfFirst =
            std::ranges::count(statistics.irregularReadings, 0, &IrregularReading::field);
        QCOMPARE(statistics.overall.fields[0].count, f.ids.size() - leftOutOfFirst);
    }

    void allFiguresAgreeUntilImpossibleValueIsConfirmed()
    {
        Tracker body = trackerFor(u"bmi"_s);
        body.calculatedFields[0].constants = {{{}, Rational(2), u"m"_s}};
        Fixture f(body);
        f.addEntries(u"72 72.4 724"_s);
        const TrackerStatistics statistics = f.statistics();
        QCOMPARE(statistics.overall.fields[0].mean, Rational(722, 10));
        QCOMPARE(statistics.overall.fields[0].maximum, Rational(724, 10));
        QCOMPARE(statistics.points.size(), 2);
        QCOMPARE(statistics.calculated, Rational(181, 10));
        const QList<Omission> omissions{{Omission::Kind::Impossible, u"weight"_s}};
        QCOMPARE(statistics.omissions, omissions);
        QCOMPARE(f.statistics(u"bmi"_s).omissions, omissions);
        const QDate lastDay(2024, 1, 4);
        QCOMPARE(f.statistics({}, {{lastDay, lastDay}}).overall.count, 0);
        const TrackerSummary summary =
            unwrap(ReadingQuery(*f.store).overview(Fixture::now())).summaries.value(f.tracker.id);
        QCOMPARE(summaryText(f.tracker, summary, QLocale::c()).value, u"72.4 kg"_s);
        QCOMPARE(summary.sparkline, (QList<double>{72, 72.4}));
        QCOMPARE(summary.omittedCount, 1);

        unwrap(BulkEditor(*f.store).confirmEntries({f.ids.last()}));
        QCOMPARE(f.statistics().overall.fields[0].maximum, Rational(724));
        QVERIFY(f.statistics().omissions.isEmpty());
    }

    void alarmingValueCountsAndIsMarked_data()
    {
        QTest::addColumn<QString>("definition");
        QTest::addColumn<QString>("values");
        QTest::newRow("glucose") << "glucose"
                                 << "95 100 1100";
        QTest::newRow("pressure") << "blood-pressure"
                                  << "120/80 125/80 360/200";
        QTest::newRow("pulse") << "blood-pressure"
                               << "120/80/60 125/80/62 120/80/240";
        QTest::newRow("temperature") << u"Temperature:°F"_s << "98.6 99 107";
        QTest::newRow("dose") << "medication"
                              << "50 50 500";
    }

    void alarmingValueCountsAndIsMarked()
    {
        QFETCH(const QString, definition);
        QFETCH(const QString, values);
        Fixture f(trackerFor(definition));
        f.addEntries(values);
        for (const FieldStatistics &field : f.statistics().overall.fields)
            QVERIFY(field.count == 3 || field.count == 0);
        const auto unlikely = unwrap(ReadingQuery(*f.store).unlikelyEntries(f.tracker.id));
        QCOMPARE(unlikely.size(), 1);
        QCOMPARE(unlikely.first().entry.id, f.ids.last());
    }

    void combinesResultsOfFormula_data()
    {
        QTest::addColumn<QString>("formula");
        QTest::addColumn<QString>("entries"); // A/B/C/Rate
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *formula, const char *entries, const char *expected) {
            QTest::addRow("%s for %s", formula, entries) << formula << entries << expected;
        };
        row("max(0; A-8)", "12 4", "total 4");
        row("max(0; A-40) * Rate", "45///10 30///10", "total 50");
        row("max(0; B-A)", "5/1 1/4", "total 3");
        row("max(0; A-B)", "5/1 1/4", "total 4");
        row("min(A; 1)", "0.5 3", "total 1.5");
        row("max(A; 10)", "4 12", "total 22");
        row("min(2; max(0; A-8))", "12 9 4", "total 3");
        row("max(0; Rate-18) * A", "2///20 3///10", "total 4");
        row("A * Rate", "2///10 3///20", "total 80");
        row("A / B * 100", "30/400 10/100", "mean 8");
        row("A / max(1; B)", "30/4 10/1", "mean 8");
        row("max(0; A/B - 5)", "30/4 10/1", "mean 3");
        row("ln(A) - ln(B)", "1/3 3/1", "mean 0");
        row("A + B", "10/2 20 /3 //7", "total 35");
        row("A + (B + C)", "10 20/1/2", "total 33");
        row("Both + C", "10 /1/2", "total 13");
        row("A + B + 1", "10 ///5", "total 11");
        row("B - A", "8/16 9", "total 8, 1 left out");
        row("A - B", "10/2 /1", "total 8, 1 left out");
        row("A + B*2", "10/1 20", "total 12, 1 left out");
        row("(A + B) / 2", "10/2 20", "total 6, 1 left out");
        row("B / (A + B) * 100", "8/2 20 /1", "mean 20");
        row("Both / C", "10/2/1 20//3", "mean 12");
        row("abs(A + B)", "10/2 20", "total 12, 1 left out");
        row("A * B", "2/3 4", "total 6, 1 left out");
        row("A * -B", "2/3 4", "total -6, 1 left out");
        row("min(A; B)", "2/3 4", "total 2, 1 left out");
        row("(A + 2) * B", "1/1 /5", "total 3, 1 left out");
        row("A + Rate", "1///2 4", "total 3, 1 left out");
        row("8 - A", "6 /1", "total 2");
    }

    void combinesResultsOfFormula()
    {
        QFETCH(const QString, formula);
        QFETCH(const QString, entries);
        Fixture f(withFormula(formula));
        f.addEntries(entries);
        const TrackerStatistics statistics = f.statistics(u"result"_s);
        const FieldStatistics &values = statistics.overall.fields[0];
        QString text = values.total ? u"total "_s + values.total->toString()
                                    : u"mean "_s + values.mean.value_or(Rational(-1)).toString();
        for (const Omission &omission : statistics.omissions)
            text += u", %1 left out"_s.arg(omission.count);
        QTEST(text, "expected");
    }

    void inconvertibleAmountIsNotEmpty()
    {
        Fixture f(withFormula(u"A + B"_s));
        EntryFields entry = entryOf(f.tracker, QDate(2024, 1, 1), {nullptr, "3"});
        const Calculator calculator(f.tracker, u"result"_s);
        QCOMPARE(calculator.valueOf(entry), Rational(3));
        entry.setValue(u"a"_s, quantity("5", "laps"));
        QVERIFY(!calculator.valueOf(entry));
        unwrap(f.store->addEntry(checked(entry)));
        QCOMPARE(f.statistics(u"result"_s).overall.count, 0);
    }

    void formulaMeansWhatItsTextShows()
    {
        Tracker tracker = withFormula(u"A * 2"_s);
        const EntryFields entry = entryOf(tracker, QDate(2024, 1, 1), {"160.934"}); // 100 mi
        const auto result = [&] { return Calculator(tracker, u"result"_s).valueOf(entry); };
        const auto edit = [&tracker](const QString &text) {
            return Calculator::setFormula(tracker, u"result"_s, text, QLocale::c()).has_value();
        };
        tracker.fields[0].unit = u"mi"_s;
        QCOMPARE(result(), Rational(32'187, 100));
        QCOMPARE(Calculator::formulaText(tracker, tracker.calculatedFields[0], QLocale::c()), u"A[km] * 2"_s);
        QVERIFY(edit(u"A[km] * 3"_s));
        QCOMPARE(result(), Rational(4828, 10));
        QVERIFY(edit(u"A * 3"_s));
        QCOMPARE(result(), Rational(300));
        QVERIFY(!edit(u"A[kg] * 3"_s));
        QCOMPARE(result(), Rational(300));
    }
};

DAYBOOK_TEST(TestFigureRules)

} // namespace daybook::tst_figurerules

#include "tst_figurerules.moc"

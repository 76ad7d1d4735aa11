#include "models/figures/targettext.h"
#include "models/store/readingquery.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/inspectedreader.h"
#include "tests/support/readinglist.h"
#include "tests/support/testing.h"

namespace daybook::tst_readingquery {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace testtrackers;

class TestReadingQuery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }

    void matchesEntriesInMemory_data()
    {
        QTest::addColumn<QString>("kind");
        for (const char *kind : {"measurement", "amount", "meter"})
            QTest::newRow(kind) << QString::fromLatin1(kind);
    }

    void matchesEntriesInMemory()
    {
        QFETCH(QString, kind);
        EntryStore &store = *m_fixture->store;
        Tracker tracker = simple("Café");
        tracker.kind = *trackerKindFromName(kind);
        tracker.fields << TrackerField{.key = u"hidden"_s, .name = u"Hidden"_s, .isHidden = true}
                       << TrackerField{u"b"_s, u"B"_s, u"kg"_s} << TrackerField{u"맥박"_s, u"Pulse"_s};
        unwrap(store.saveTracker(tracker));
        unwrap(store.saveSettings({Qt::Sunday, 4, "Asia/Seoul"}));
        const QList<qint64> thousandths{-1, 50, 12'500, 999'999'999'999'999, -7'000, 0};
        for (int index = 0; index < 12; ++index) {
            EntryFields fields = fieldsWith(index, u"note"_s, tracker.id, index * 100h);
            if (index == 1) // Before the epoch, and west of UTC.
                fields.recordedAt = OffsetDateTime{fromEpochMilliseconds(-1), -1439min};
            if (index == 6)
                fields.recordedAt = fields.recordedAt.date();
            fields.label = QString::number(index % 2);
            const Quantity value(*Decimal::fromThousandths(thousandths[index % 6]), {});
            const QStringList units{u"kg"_s, u"lb"_s, u"g"_s, u"\"cups\""_s, {}};
            fields.setValue(u"b"_s, Quantity(value.number, units[index % 5]));
            fields.setValue(u"hidden"_s, value);
            fields.setValue(index % 4 == 0 ? u"a\\\":1,\"b"_s : u"맥박"_s, value);
            if (index == 5)
                fields.setReplacedReading(u"value"_s, value);
            m_fixture->add(fields);
        }
        const QList<Entry> entries = allEntries(store);
        m_fixture->add(1);
        unwrap(store.remove({m_fixture->add(fieldsWith(1, {}, tracker.id))}));

        const Calendar calendar(unwrap(store.settings()));
        for (const Period &period : {Period(), calendar.period(PeriodUnit::Month, QDate(2026, 2, 1))}) {
            TrackerStatistics stored = unwrap(query().statistics({tracker.id, period}, now()));
            // Only the query reads the notes and the labels.
            QCOMPARE(std::exchange(stored.notes, {}).size(), stored.overall.count);
            QCOMPARE(std::exchange(stored.usedLabels, {}).size(), tracker.kind == TrackerKind::Meter ? 0 : 2);
            QCOMPARE(stored.tracker.kind, tracker.kind);
            ReadingList source(TrackerView(tracker), entries);
            QCOMPARE(withoutKeys(stored),
                     withoutKeys(unwrap(computeStatistics(source, stored.tracker, period, calendar, now()))));
        }
        const TrackerOverview overview = unwrap(query().overview(now()));
        QCOMPARE(overview.summaries.value(tracker.id).latest.value().id, entries.first().id);
        QCOMPARE(overview.settings, calendar.settings());
        QCOMPARE(overview.unsyncedRecords.size(), 4);
    }

    void formulaUsesDatedConstantsAndReportsOmissions()
    {
        Tracker child = simple("Child");
        child.fields[0].unit = u"kg"_s;
        child.calculatedFields = {
            {.key = u"height"_s,
             .name = u"Height"_s,
             .unit = u"m"_s,
             .constants = {{{}, Rational(1), u"m"_s}, {QDate(2026, 2, 1), Rational(2), u"m"_s}}},
            {u"bmi"_s, u"BMI"_s, {}, 1, u"{value@kg} / {height@m}^2"_s}};
        unwrap(m_fixture->store->saveTracker(child));
        m_fixture->add(entryOf(child, QDate(2026, 1, 31), {"16"}));
        m_fixture->add(entryOf(child, QDate(2026, 2, 1), {"80"}));
        m_fixture->add(fieldsWith(500, {}, child.id));
        QCOMPARE(unwrap(query().statistics({child.id}, now())).calculated, Rational(20));
        QCOMPARE(unwrap(query().statistics({.trackerId = child.id, .fieldKey = u"bmi"_s}, now()))
                     .overall.fields[0]
                     .mean,
                 Rational(18));
        for (const QString &key : {u"value"_s, u"bmi"_s})
            QCOMPARE(unwrap(query().statistics({.trackerId = child.id, .fieldKey = key}, now())).omissions,
                     (QList<Omission>{{Omission::Kind::Values, u"value"_s}}));

        child = unwrap(m_fixture->store->trackers()).forId(child.id);
        child.fields[0].unit = u"bags"_s;
        unwrap(m_fixture->records().apply(MutationKind::Edit, trackerChanges(child)));
        QVERIFY(unwrap(query().statistics({child.id}, now()))
                    .omissions.contains({Omission::Kind::Formula, u"bmi"_s}));
    }

    void distinguishesFieldsWithOneName()
    {
        Tracker body = simple("Body");
        body.fields = {{u"fat~a"_s, u"Fat"_s}, {u"fat~b"_s, u"Fat"_s}};
        unwrap(m_fixture->records().apply(MutationKind::Edit, trackerChanges(body)));
        const auto second = unwrap(query().statistics({.trackerId = body.id, .fieldKey = u"fat~b"_s}, now()));
        QCOMPARE(second.tracker.visibleFields().constFirst().name, u"Fat (2)"_s);
    }

    void budgetCountsDueItemsOfItsPeriod()
    {
        Tracker money = simple("Money", TrackerKind::Amount);
        money.fields[0].unit = u"EUR"_s;
        money.fields[0].maximum = quantity("1000", "EUR");
        money.targetPeriod = PeriodUnit::Month;
        for (const auto &[amount, start] :
             {std::pair("900", QDate(2026, 3, 1)), std::pair("30", QDate(2026, 4, 20))})
            money.recurrences.append(
                {idOf(amount), {{entryOf(money, start, {amount}), {.dayOfMonth = start.day()}, start}}});
        unwrap(m_fixture->store->saveTracker(money));
        const Period april = Calendar().period(PeriodUnit::Month, QDate(2026, 4, 6)); // contains now()
        // The second entry is similar to the due rent, so the rent counts once.
        for (const char *amount : {"50", "900"}) {
            m_fixture->add(entryOf(money, april.range.from, {amount}));
            const TrackerOverview overview = unwrap(query().overview(now()));
            QCOMPARE(overview.dueItems.size(), 2);
            const QLocale english(QLocale::English);
            QCOMPARE(summaryText(money, overview.summaries[money.id], english).value, u"€20 left"_s);
            QCOMPARE(
                summaryFigures(unwrap(query().statistics({money.id, april}, now())), english).first().value,
                u"€20"_s);
        }
    }

    void comparesLabelsWithBudgets_data()
    {
        QTest::addColumn<int>("sign");
        QTest::addColumn<QDate>("from");
        QTest::addColumn<QDate>("to");
        QTest::addColumn<QString>("filter");
        QTest::addColumn<QString>("expected");
        for (const int sign : {1, -1}) {
            const auto row = [sign](const char *name, QDate from, QDate to, const QString &expected,
                                    const QString &filter = {}) {
                QTest::addRow("%s, sign %d", name, sign) << sign << from << to << filter << expected;
            };
            row("before the budgets", {2025, 12, 25}, {2026, 1, 24}, {});
            row("exceeded", {2026, 1, 25}, {2026, 2, 24},
                u"Food: €120 of €100, €20 over, 100; Fun: €0 of €40, €40 left, 0"_s);
            // 70 + 50 - 20 = 100. The income does not count.
            row("exactly spent", {2026, 2, 25}, {2026, 3, 24},
                u"Food: €100 of €100, €0 left, 100; Fun: €10 of €40, €30 left, 25"_s);
            row("filtered", {2026, 2, 25}, {2026, 3, 24}, u"Fun: €10 of €40, €30 left, 25"_s, u"FUN"_s);
            // 200 - 50 - 30 = 120
            row("changed, removed and due", {2026, 3, 25}, {2026, 4, 24},
                u"Food: €50 of €200, €120 left after due items, 25"_s);
            row("calendar month", {2026, 3, 1}, {2026, 3, 31}, {});
            // The running month is still open.
            row("year", {2026, 1, 1}, {2026, 12, 31}, u"Food: 1 within, 1 above; Fun: 2 within, 0 above"_s);
            row("all time", {}, {}, u"Food: 1 within, 1 above; Fun: 2 within, 0 above"_s);
        }
    }

    void comparesLabelsWithBudgets()
    {
        QFETCH(const int, sign);
        QFETCH(const QDate, from);
        QFETCH(const QDate, to);
        QFETCH(const QString, filter);
        QFETCH(const QString, expected);
        Tracker money = simple("Money", TrackerKind::Amount);
        money.fields = {{.key = u"value"_s, .name = u"Amount"_s, .unit = u"EUR"_s, .spendingSign = sign},
                        {.key = u"income"_s, .name = u"Income"_s, .unit = u"EUR"_s, .isIncome = true}};
        money.monthStartDay = 25;
        const auto payment = [&](QDate day, int spent, const QString &label) {
            EntryFields entry = entryOf(money, day, {QByteArray::number(spent * sign).constData()});
            entry.label = label;
            return entry;
        };
        const auto setBudget = [&](const QString &label, const std::optional<Quantity> &limit, QDate today) {
            unwrap(setLabelBudget(money, label, limit, labelBudgetStart(money, Calendar(), today)));
        };
        setBudget(u"Food"_s, quantity("100", "EUR"), {2026, 2, 1});
        setBudget(u"Fun"_s, quantity("40", "EUR"), {2026, 2, 1});
        setBudget(u"FOOD"_s, quantity("200", "EUR"), {2026, 4, 6});
        setBudget(u"Fun"_s, std::nullopt, {2026, 4, 6});
        const QDate dueDay(2026, 4, 20);
        money.recurrences.append(
            {idOf("box"), {{payment(dueDay, 30, u"food"_s), {.dayOfMonth = 20}, dueDay}}});
        unwrap(m_fixture->store->saveTracker(money));
        EntryFields income = entryOf(money, QDate(2026, 3, 5), {nullptr, "500"});
        income.label = u"Food"_s;
        for (const EntryFields &entry :
             {payment({2026, 1, 24}, 999, u"Food"_s), payment({2026, 1, 25}, 120, u"Food"_s),
              payment({2026, 2, 25}, 70, u"Food"_s), payment({2026, 3, 2}, 50, u"food"_s),
              payment({2026, 3, 3}, -20, u"Food"_s), payment({2026, 3, 24}, 10, u"Fun"_s),
              payment({2026, 3, 4}, 800, u"Rent"_s), payment({2026, 3, 25}, 50, u"Food"_s), income})
            m_fixture->add(entry);

        StatisticsRequest request{money.id, Period{DateRange{from, to}}};
        if (!filter.isEmpty())
            request.label = filter;
        const TrackerStatistics statistics = unwrap(query().statistics(request, now())); // on April 6
        const TrackerField &field = statistics.tracker.fields.first();
        const QLocale english(QLocale::English);
        QStringList texts;
        for (const LabelTotal &label : statistics.labels) {
            if (label.budget)
                texts += u"%1: %2, %3, %4"_s.arg(label.label, labelAmountText(field, label, english),
                                                 labelBudgetText(field, label, english),
                                                 QString::number(label.budget->percentage()));
            else if (label.hasBudget())
                texts += u"%1: %2 within, %3 above"_s.arg(label.label)
                             .arg(label.periodsInBudget.within)
                             .arg(label.periodsInBudget.above);
        }
        QCOMPARE(texts.join(u"; "_s), expected);
    }

    void findsUnlikelyEntryInEarlierPeriod()
    {
        const Tracker body = simple("Body");
        unwrap(m_fixture->store->saveTracker(body));
        const QDate start(2019, 1, 1);
        QList<CheckedEntry> entries;
        for (int day = 0; day < ReadingQuery::maxExaminedEntries + 20; ++day)
            entries += unwrap(checkEntry(entryOf(body, start.addDays(day), {day == 9 ? "728" : "72"}), body));
        unwrap(m_fixture->store->addEntries(entries));
        const auto unlikely = unwrap(query().unlikelyEntries(body.id, {start, QDate(2019, 1, 31)}));
        QCOMPARE(unlikely.size(), 1);
        QCOMPARE(unlikely.first().entry.fields.recordedAt.date(), QDate(2019, 1, 10));
    }

    void excludesOtherAccounts()
    {
        m_fixture->add(1);
        const auto reader = unwrap(
            RecordReader::open(m_fixture->store->handle().withAccount(m_fixture->signIn(u"a-2"_s).id)));
        const ReadingQuery other(*reader);
        QCOMPARE(unwrap(other.statistics({defaultTracker().id}, now())).overall.count, 0);
        QVERIFY(unwrap(other.overview(now())).summaries.isEmpty());
    }

    void canBeCanceled()
    {
        m_fixture->add(1);
        const ReadingQuery canceled(*m_fixture->store, {.shouldCancel = [] { return true; }});
        QCOMPARE(canceled.statistics({defaultTracker().id}, now()).error().kind, ErrorKind::Canceled);
        QCOMPARE(canceled.overview(now()).error().kind, ErrorKind::Canceled);
    }

    void limitsSummaries()
    {
        constexpr int count = TrackerOverview::maxSummaries + 5;
        const auto idAt = [](int index) { return idOf(QByteArray::number(index).constData()); };
        for (int index = 0; index < count; ++index)
            m_fixture->add(fieldsWith(1, {}, idAt(index), index * 1h));
        Tracker reminded = simple("0");
        reminded.reminder = Reminder{{QTime(8, 0)}};
        unwrap(m_fixture->store->saveTracker(reminded));
        const TrackerOverview overview = unwrap(query().overview(now()));
        QCOMPARE(overview.trackers.listed().size(), count);
        QCOMPARE(overview.summaries.size(), TrackerOverview::maxSummaries);
        QVERIFY(overview.summaries.contains(idAt(0)));
        QVERIFY(!overview.summaries.contains(idAt(1)));
        QVERIFY(overview.summaries.contains(idAt(count - 1)));
    }

    void readsEntriesThroughIndexes()
    {
        m_fixture->add(1);
        const InspectedReader reader(m_fixture->store->handle());
        unwrap(ReadingQuery(reader).statistics({defaultTracker().id}, now()));
        QMap<QString, QString> plans = reader.queryPlans();
        plans.removeIf([](const auto &plan) { return !plan.key().startsWith(u"SELECT record_key"); });
        QVERIFY(plans.size() >= 2);
        for (const QString &plan : std::as_const(plans)) {
            QVERIFY2(plan.contains(u"by:tracker:sortKey") || plan.contains(u"INTEGER PRIMARY KEY"),
                     qPrintable(plan));
            QVERIFY2(!plan.contains(u"TEMP B-TREE"), qPrintable(plan));
        }
    }

private:
    ReadingQuery query() const { return ReadingQuery(*m_fixture->store); }
    static Instant now() { return fieldsWith(0).recordedAt.time()->instant + 2000h; }
    static TrackerStatistics withoutKeys(TrackerStatistics statistics)
    {
        for (Reading &reading : statistics.points)
            reading.key = 0;
        for (IrregularReading &irregular : statistics.irregularReadings)
            irregular.reading.key = 0;
        return statistics;
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestReadingQuery)

} // namespace daybook::tst_readingquery

#include "tst_readingquery.moc"

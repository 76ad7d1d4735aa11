#include "models/store/readingquery.h"
#include "tests/support/inspectedreader.h"
#include "tests/support/readinglist.h"
#include "tests/support/testing.h"

namespace daybook::tst_readingquery {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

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
        Tracker tracker = Tracker::forKey(u"Café"_s);
        tracker.kind = *trackerKindFromName(kind);
        tracker.fields << TrackerField{.key = u"hidden"_s, .name = u"Hidden"_s, .isHidden = true}
                       << TrackerField{u"b"_s, u"B"_s} << TrackerField{u"맥박"_s, u"Pulse"_s};
        unwrap(store.saveTracker(tracker));
        unwrap(store.saveSettings({Qt::Sunday, 4, "Asia/Seoul"}));
        const QList<qint64> thousandths{-1, 50, 12'500, 999'999'999'999'999, -7'000, 0};
        for (int index = 0; index < 12; ++index) {
            EntryFields fields =
                fieldsWith(index, u"note"_s, index % 3 == 0 ? u"CAFÉ"_s : u"café"_s, index * 100h);
            if (index == 1) // Before the epoch, and west of UTC.
                fields.recordedAt = {fromEpochMilliseconds(-1), -1439min};
            fields.label = QString::number(index % 2);
            const Decimal value = *Decimal::fromThousandths(thousandths[index % 6]);
            fields.values = {{u"a\\\":1,\"b"_s, value},
                             {u"hidden"_s, value},
                             {index % 4 == 0 ? u"b"_s : u"맥박"_s, value}};
            if (index == 5)
                fields.values.insert(tracker.fields[0].replacedMeterKey(), value);
            unwrap(store.addEntry(fields));
        }
        const QList<Entry> entries = allEntries(store);
        unwrap(store.addEntry(fieldsWith(1, {}, u"other"_s)));
        unwrap(store.remove({unwrap(store.addEntry(fieldsWith(1, {}, u"café"_s)))}));

        const Calendar calendar(unwrap(store.settings()));
        for (const Period &period : {Period(), calendar.period(PeriodUnit::Month, QDate(2026, 2, 1))}) {
            TrackerStatistics stored = unwrap(query().statistics({u"café"_s, period}, now()));
            // Only the query reads the notes and the labels.
            QCOMPARE(std::exchange(stored.notes, {}).size(), stored.overall.count);
            QCOMPARE(std::exchange(stored.usedLabels, {}).size(), tracker.kind == TrackerKind::Meter ? 0 : 2);
            QCOMPARE(stored.tracker.kind, tracker.kind);
            ReadingList source(tracker, entries);
            QCOMPARE(withoutKeys(stored),
                     withoutKeys(unwrap(computeStatistics(source, stored.tracker, period, calendar, now()))));
        }
        const TrackerOverview overview = unwrap(query().overview(now()));
        QCOMPARE(overview.summaries.value(tracker.key).latest.value().id, entries.first().id);
        QCOMPARE(overview.settings, calendar.settings());
        QCOMPARE(overview.unsyncedRecords.size(), 4);
    }

    void excludesOtherAccounts()
    {
        m_fixture->add(1);
        const auto reader = unwrap(
            RecordReader::open(m_fixture->store->handle().withAccount(m_fixture->signIn(u"a-2"_s).id)));
        const ReadingQuery other(*reader);
        QCOMPARE(unwrap(other.statistics({}, now())).overall.count, 0);
        QVERIFY(unwrap(other.overview(now())).summaries.isEmpty());
    }

    void canBeCanceled()
    {
        m_fixture->add(1);
        const ReadingQuery canceled(*m_fixture->store, {.shouldCancel = [] { return true; }});
        QCOMPARE(canceled.statistics({}, now()).error().kind, ErrorKind::Canceled);
        QCOMPARE(canceled.overview(now()).error().kind, ErrorKind::Canceled);
    }

    void limitsSummaries()
    {
        constexpr int count = TrackerOverview::maxSummaries + 5;
        for (int index = 0; index < count; ++index)
            unwrap(m_fixture->store->addEntry(fieldsWith(1, {}, QString::number(index), index * 1h)));
        Tracker reminded = Tracker::forKey(u"0"_s);
        reminded.reminder = Reminder{{QTime(8, 0)}};
        unwrap(m_fixture->store->saveTracker(reminded));
        const TrackerOverview overview = unwrap(query().overview(now()));
        QCOMPARE(overview.trackers.listed().size(), count);
        QCOMPARE(overview.summaries.size(), TrackerOverview::maxSummaries);
        QVERIFY(overview.summaries.contains(u"0"_s));
        QVERIFY(!overview.summaries.contains(u"1"_s));
        QVERIFY(overview.summaries.contains(QString::number(count - 1)));
    }

    void readsEntriesThroughIndexes()
    {
        m_fixture->add(1);
        const InspectedReader reader(m_fixture->store->handle());
        unwrap(ReadingQuery(reader).statistics({}, now()));
        QMap<QString, QString> plans = reader.queryPlans();
        plans.removeIf([](const auto &plan) { return !plan.key().startsWith(u"SELECT record_key"); });
        QVERIFY(plans.size() >= 2);
        for (const QString &plan : std::as_const(plans)) {
            QVERIFY2(plan.contains(u"by:category:recordedAt") || plan.contains(u"INTEGER PRIMARY KEY"),
                     qPrintable(plan));
            QVERIFY2(!plan.contains(u"TEMP B-TREE"), qPrintable(plan));
        }
    }

private:
    ReadingQuery query() const { return ReadingQuery(*m_fixture->store); }
    static Instant now() { return fieldsWith(0).recordedAt.instant + 2000h; }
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

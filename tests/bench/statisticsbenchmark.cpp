#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "models/store/readingquery.h"
#include "sync/schema/opendatabase.h"
#include "sync/sql/statement.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/storesetup.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 entriesPerYear = 100'000;
constexpr int statisticsRuns = 7;

/// Compares the statistics of the year 2025 with one SQL scan of the same rows, as in measureSearch().
Result<ReportRow> measureYear(EntryStore &store, Connection &connection, const QString &description,
                              TrackerKind kind, const QStringList &furtherFields)
{
    const QString key = u"benchmark"_s;
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    Tracker tracker = trackers.forKey(key);
    tracker.kind = kind;
    for (const QString &field : furtherFields)
        tracker.fields.append({field, field});
    TRY(store.saveTracker(tracker));

    const AccountId account = store.account().id;
    const StatisticsRequest request{key, Calendar().period(PeriodUnit::Year, QDate(2025, 1, 1))};
    TRY_ASSIGN(const auto reader, RecordReader::open(store.handle()));
    Durations scans;
    Durations statistics;
    QElapsedTimer timer;
    for (int run = 0; run < statisticsRuns; ++run) {
        timer.start();
        TRY(selectOne(connection,
                      u"SELECT count(*) FROM entries WHERE account_id = ? AND deleted = 0 "
                      "AND (category LIKE '%absent%' OR note LIKE '%absent%' OR label LIKE '%absent%')"_s,
                      readNumber, account));
        scans.add(elapsedMs(timer));
        timer.start();
        TRY_ASSIGN(const auto result, ReadingQuery(*reader).statistics(request, SystemClock().now()));
        statistics.add(elapsedMs(timer));
        if (result.overall.count != entriesPerYear)
            return Error{ErrorKind::Internal, u"the statistics cover %1 entries"_s.arg(result.overall.count)};
    }
    return comparisonRow("P12", u"statistics of %L1 entries, %2"_s.arg(entriesPerYear).arg(description), "ms",
                         statistics, scans.median(), 3);
}

} // namespace

Result<QList<ReportRow>> measureStatistics(const QDir &folder, const Scale &)
{
    const QString path = folder.filePath(u"statistics.sqlite"_s);
    TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
    TRY_ASSIGN(const Account account, benchmarkAccount(*connection));
    TRY(fillEntries(*connection, account.id, entriesPerYear));
    // One entry every five minutes from January 5, 2025. The values rise, so they are valid meter readings.
    TRY(execute(*connection,
                u"UPDATE entries SET category = 'benchmark', value = record_key * 10, "
                "recorded_at = 1736035200000 + record_key * 300000, label = 'label ' || (record_key % 7)"_s));
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto store, EntryStore::open({path, daybookSchema(), account.id, &clock, &random}));
    using enum TrackerKind;
    TRY_ASSIGN(const auto measurement, measureYear(*store, *connection, u"measurement"_s, Measurement, {}));
    TRY_ASSIGN(const auto amount, measureYear(*store, *connection, u"amount with labels"_s, Amount, {}));
    TRY_ASSIGN(const auto meter, measureYear(*store, *connection, u"meter"_s, Meter, {}));
    TRY(execute(
        *connection,
        uR"(UPDATE entries SET "values" = json_object('diastolic', 70 + record_key % 23, 'pulse', 60 + record_key % 31))"_s));
    TRY_ASSIGN(const auto threeFields, measureYear(*store, *connection, u"three fields"_s, Measurement,
                                                   {u"diastolic"_s, u"pulse"_s}));
    return QList{measurement, amount, meter, threeFields};
}

} // namespace daybook

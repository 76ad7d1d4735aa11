#include "models/store/daybookschema.h"
#include "models/store/readingquery.h"
#include "sync/storage/recordreader.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 entriesPerYear = 100'000;
constexpr int statisticsRuns = 7;

struct StatisticsCase
{
    QString description;
    TrackerKind kind = TrackerKind::Measurement;
    QStringList furtherFields = {};
    QStringList units = {QString()}; ///< the entries use them in turn; the first is displayed
};

/// Adds one entry every five minutes from January 5, 2025. The values rise, so they are valid meter readings.
Result<RecordId> fillYear(Connection &connection, AccountId account, const StatisticsCase &measured)
{
    Tracker tracker = testtrackers::simple("benchmark", measured.kind);
    tracker.fields.first().unit = measured.units.first();
    for (const QString &field : measured.furtherFields)
        tracker.fields.append({field, field});
    TRY(fillEntries(connection, account, entriesPerYear, {tracker}, [&](qint64 number) {
        EntryFields entry =
            sampleFields(int(number), fromEpochMilliseconds(1'736'035'200'000 + number * 300'000));
        entry.trackerId = tracker.id;
        entry.label = u"label %1"_s.arg(number % 7);
        entry.setValue(u"value"_s, Quantity(*Decimal::fromThousandths(number * 10),
                                            measured.units.at(number % measured.units.size())));
        for (const QString &field : measured.furtherFields)
            entry.setValue(field, Quantity(*Decimal::fromThousandths((60 + number % 31) * 1000), {}));
        return entry;
    }));
    return tracker.id;
}

/// Compares the statistics of the year 2025 with one SQL scan of the same rows, as in measureSearch().
Result<ReportRow> measureYear(const QString &path, const StatisticsCase &measured)
{
    TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
    TRY_ASSIGN(const Account account, benchmarkAccount(*connection));
    TRY_ASSIGN(const RecordId trackerId, fillYear(*connection, account.id, measured));
    const StatisticsRequest request{trackerId, Calendar().period(PeriodUnit::Year, QDate(2025, 1, 1))};
    TRY_ASSIGN(const auto reader, RecordReader::open({path, daybookSchema(), account.id}));
    Durations scans;
    Durations statistics;
    QElapsedTimer timer;
    for (int run = 0; run < statisticsRuns; ++run) {
        timer.start();
        TRY(selectOne(*connection,
                      u"SELECT count(*) FROM entries WHERE account_id = ? AND deleted = 0 "
                      "AND (tracker LIKE '%absent%' OR note LIKE '%absent%' OR label LIKE '%absent%')"_s,
                      readNumber, account.id));
        scans.add(elapsedMs(timer));
        timer.start();
        TRY_ASSIGN(const auto result, ReadingQuery(*reader).statistics(request, SystemClock().now()));
        statistics.add(elapsedMs(timer));
        if (result.overall.count != entriesPerYear)
            return Error{ErrorKind::Internal, u"the statistics cover %1 entries"_s.arg(result.overall.count)};
    }
    return comparisonRow("P12",
                         u"statistics of %L1 entries, %2"_s.arg(entriesPerYear).arg(measured.description),
                         "ms", statistics, scans.median(), 3);
}

} // namespace

Result<QList<ReportRow>> measureStatistics(const QDir &folder, const Scale &)
{
    const QList<StatisticsCase> cases{
        {u"measurement"_s},
        {u"amount with labels"_s, TrackerKind::Amount},
        {u"meter"_s, TrackerKind::Meter},
        {.description = u"three fields"_s, .furtherFields = {u"diastolic"_s, u"pulse"_s}},
        {.description = u"mixed units"_s, .units = {u"kg"_s, u"lb"_s}}};
    QList<ReportRow> rows;
    for (const StatisticsCase &measured : cases) {
        TRY_ASSIGN(const ReportRow row,
                   measureYear(folder.filePath(measured.description + ".sqlite"_L1), measured));
        rows += row;
    }
    return rows;
}

} // namespace daybook

#include "models/query/entryfilter.h"
#include "models/store/daybookschema.h"
#include "sync/storage/recordreader.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 searchedEntries = 100'000;
constexpr int searchRuns = 7;

Result<ReportRow> measureOneSearch(Connection &connection, const DatabaseHandle &database,
                                   const QString &description, const QString &search,
                                   const QList<Tracker> &trackers = sampleTrackers())
{
    TRY_ASSIGN(const auto reader, RecordReader::open(database));
    const TrackerList list = testtrackers::listOf(trackers);
    Durations scans;
    Durations searches;
    QElapsedTimer timer;
    for (int run = 0; run < searchRuns; ++run) {
        timer.start();
        TRY(selectOne(connection,
                      u"SELECT count(*) FROM entries WHERE account_id = ? AND deleted = 0 "
                      "AND (tracker LIKE '%absent%' OR note LIKE '%absent%' OR label LIKE '%absent%')"_s,
                      readNumber, database.account));
        scans.add(elapsedMs(timer));
        timer.start();
        TRY(reader->ids(EntryFilter{.search = search, .trackers = list}.toQuery()));
        searches.add(elapsedMs(timer));
    }
    return comparisonRow("P12", u"search %L1 entries, %2"_s.arg(searchedEntries).arg(description), "ms",
                         searches, scans.median(), 3);
}

} // namespace

Result<QList<ReportRow>> measureSearch(const QDir &folder, const Scale &)
{
    const QString path = folder.filePath(u"search.sqlite"_s);
    TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
    TRY_ASSIGN(const Account account, benchmarkAccount(*connection));
    TRY(fillEntries(*connection, account.id, searchedEntries));
    const DatabaseHandle database{path, daybookSchema(), account.id};
    TRY_ASSIGN(const auto rare, measureOneSearch(*connection, database, u"one match"_s, u"number 77777"_s));
    TRY_ASSIGN(const auto common, measureOneSearch(*connection, database, u"all match"_s, u"morning"_s));
    TRY(execute(*connection, u"UPDATE entries SET note = 'Café ' || note"_s));
    QList<Tracker> renamed = sampleTrackers();
    for (Tracker &tracker : renamed)
        tracker.name = u"공복혈당"_s;
    TRY_ASSIGN(const auto accented,
               measureOneSearch(*connection, database, u"Hangul and accents"_s, u"혈당 77777"_s, renamed));
    return QList{rare, common, accented};
}

} // namespace daybook

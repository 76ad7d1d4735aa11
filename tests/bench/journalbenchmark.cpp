#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerlist.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/programrun.h"
#include "tests/bench/storesetup.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Fills the data folder \p path with one entry of \p length characters per day.
Result<void> fillJournal(const QString &path, const Tracker &journal, qint64 count, int length)
{
    const QString paragraph =
        u"We walked along the river until the rain began, and then we read. "_s.repeated(6) +
        u"It\u2019s late.\n"_s;
    const QString text = paragraph.repeated(length / paragraph.size() + 1);
    const auto entryFor = [&](int number) {
        return EntryFields{.trackerId = journal.id,
                           .recordedAt = QDate::currentDate().addDays(number - count),
                           .note = QString(u"Day %1. "_s.arg(number) + text).left(length)};
    };
    TRY_ASSIGN(const auto connection, openDatabase(ProfilePaths(path).databasePath(), daybookSchema()));
    TRY_ASSIGN(const Account account, benchmarkAccount(*connection));
    TRY(fillEntries(*connection, account.id, count, {journal}, entryFor));
    return {};
}

} // namespace

// The two journals are interleaved, so that a change in background load affects both.
Result<QList<ReportRow>> measureLongEntries(const QDir &folder, const Scale &scale)
{
    constexpr qint64 entryCount = 1'000;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    SystemRandom random;
    const Tracker journal = newTracker(*templateTracker(u"journal"_s), SystemClock().now(), random);
    const QString longPath = folder.filePath(u"long-entries"_s);
    const QString shortPath = folder.filePath(u"short-entries"_s);
    TRY(fillJournal(longPath, journal, entryCount, maximumJournalCodePoints));
    TRY(fillJournal(shortPath, journal, entryCount, maximumNoteCodePoints));

    const QString cli = programPath("daybook-cli");
    const QString window = programPath("daybook-bench-window");
    const std::pair<QString, QStringList> commands[] = {
        {u"first paint of the journal"_s, {window, journal.id.toString()}},
        {u"first paint of all entries"_s, {window}},
        {u"CLI list of 50"_s, {cli, u"list"_s, u"--limit"_s, u"50"_s, u"--data"_s}},
        {u"CLI search without a match"_s, {cli, u"list"_s, u"--search"_s, u"absent"_s, u"--data"_s}}};
    QList<ReportRow> rows;
    for (const auto &[name, command] : commands) {
        RunMeasurements longRuns;
        RunMeasurements shortRuns;
        for (int run = 0; run < scale.startupRuns; ++run) {
            TRY(runOnce(command + QStringList{longPath}, longRuns));
            TRY(runOnce(command + QStringList{shortPath}, shortRuns));
        }
        rows += comparisonRow("P16", name + ", 50,000 characters vs. 2,000"_L1, "ms", longRuns.milliseconds,
                              shortRuns.milliseconds.median(), std::nullopt);
    }
    return rows;
}

} // namespace daybook

#include "sync/database.h"
#include "tests/bench/benchmarks.h"
#include "tests/support/serverprocess.h"
#include "tests/support/sitecollections.h"

#include <QEventLoop>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int relatedRounds = 3;
constexpr int inspectionsPerSite = 20;

/// The milliseconds of each step, in the order of the steps.
using StepTimes = QList<std::pair<QString, double>>;

/// Returns siteSchema() with texts in place of the references, which is the baseline.
Schema schemaWithIdTexts()
{
    Schema schema = siteSchema();
    for (Collection &collection : schema.collections) {
        for (Field &field : collection.fields)
            field = {.name = field.name, .isRequired = field.isRequired};
    }
    return schema;
}

/// The sync starts with the commit of the preceding step.
Result<void> syncUntilIdle(Database &database)
{
    QEventLoop loop;
    QObject::connect(&database, &Database::idle, &loop, &QEventLoop::quit);
    while (database.unsyncedCount() > 0 && database.needsAttentionCount() == 0 &&
           database.syncError().isEmpty())
        loop.exec();
    return database.unsyncedCount() == 0
               ? Result<void>()
               : Error{ErrorKind::Internal, u"the sync has failed: "_s + database.syncError()};
}

/// Creates the sites, each with its inspections, and lets each site name its newest inspection.
Result<void> createSites(Database &database, qint64 count)
{
    for (qint64 i = 0; i < count; ++i) {
        TRY_ASSIGN(const RecordId site, database.create(u"sites"_s, {{u"name"_s, u"Site %1"_s.arg(i)}}));
        RecordId newest;
        for (int j = 0; j < inspectionsPerSite; ++j) {
            TRY_ASSIGN(newest, database.create(u"inspections"_s,
                                               {{u"name"_s, u"Roof"_s}, {u"site"_s, site.toString()}}));
        }
        TRY_ASSIGN(const Record stored, database.record(site));
        TRY(database.update(stored, {{u"newest"_s, newest.toString()}}));
    }
    return {};
}

Result<void> removeAllRecords(Database &database)
{
    for (const QString &collection : {u"inspections"_s, u"sites"_s}) {
        TRY_ASSIGN(const auto records, database.records(Query(collection)));
        for (const Record &record : records)
            TRY(database.remove(record));
    }
    return {};
}

Result<StepTimes> runRelatedSteps(const QDir &folder, const Schema &schema, qint64 siteCount)
{
    const QTemporaryDir run(folder.absoluteFilePath(u"related-XXXXXX"_s));
    ServerProcess server(run.filePath(u"server.sqlite"_s), {u"--registration"_s, u"open"_s});
    if (!server.start())
        return Error{ErrorKind::Internal, u"cannot start the server"_s};
    Database database;
    TRY(database.open(run.filePath(u"sites.sqlite"_s), schema));
    QEventLoop loop;
    QObject::connect(&database, &Database::idle, &loop, &QEventLoop::quit);
    QObject::connect(&database, &Database::accountActionFailed, &loop, &QEventLoop::quit);
    database.signUp(server.url().toString(), u"bench"_s, u"a long secret"_s);
    loop.exec();

    const Query inspections(u"inspections"_s);
    const auto read = [&](const Query &query) -> Result<void> {
        TRY(database.records(query));
        return {};
    };
    const QList<std::pair<QString, std::function<Result<void>()>>> steps{
        {u"saving"_s, [&] { return database.transaction([&] { return createSites(database, siteCount); }); }},
        {u"syncing"_s, [&] { return syncUntilIdle(database); }},
        {u"reading in the order of the site"_s, [&] { return read(inspections.orderBy(u"site"_s)); }},
        {u"finding orphans"_s, [&] { return read(inspections.whereOrphaned()); }},
        {u"deleting"_s, [&] { return database.transaction([&] { return removeAllRecords(database); }); }},
        {u"syncing the deletions"_s, [&] { return syncUntilIdle(database); }}};
    StepTimes times;
    for (const auto &[name, step] : steps) {
        QElapsedTimer timer;
        timer.start();
        TRY(step());
        times.append({name, elapsedMs(timer)});
    }
    return times;
}

} // namespace

Result<QList<ReportRow>> measureRelatedRecords(const QDir &folder, const Scale &scale)
{
    QList<ReportRow> rows;
    for (const qint64 siteCount : {qint64(10), scale.pushedOperations / 5}) {
        StepTimes related;
        QMap<QString, Durations> measured;
        QMap<QString, Durations> baselines;
        for (int round = 0; round < relatedRounds; ++round) {
            TRY_ASSIGN(related, runRelatedSteps(folder, siteSchema(), siteCount));
            TRY_ASSIGN(const StepTimes plain, runRelatedSteps(folder, schemaWithIdTexts(), siteCount));
            for (qsizetype i = 0; i < related.size(); ++i) {
                measured[related[i].first].add(related[i].second);
                baselines[plain[i].first].add(plain[i].second);
            }
        }
        for (const auto &[name, milliseconds] : std::as_const(related)) {
            const QString title = u"%L1 inspections of %L2 sites: %3"_s.arg(siteCount * inspectionsPerSite)
                                      .arg(siteCount)
                                      .arg(name);
            rows += comparisonRow("P15", title, "ms", measured[name], baselines[name].median(), {});
        }
    }
    return rows;
}

} // namespace daybook

#include "models/store/readingquery.h"

#include "models/store/entryquery.h"
#include "models/store/readingscanner.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/collectiontable.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the trackers that get a summary. Trackers that the user has set up precede imported categories.
QList<Tracker> trackersToSummarize(const TrackerList &list)
{
    const QList<Tracker> listed = list.listed();
    std::vector<const Tracker *> ranking;
    for (const Tracker &tracker : listed)
        ranking.push_back(&tracker);
    const auto rank = [](const Tracker *tracker) {
        return std::tuple(!tracker->isArchived, tracker->record.has_value(), tracker->latestEntryAt);
    };
    std::stable_sort(ranking.begin(), ranking.end(),
                     [&rank](const Tracker *a, const Tracker *b) { return rank(a) > rank(b); });
    QList<Tracker> selected;
    for (const Tracker *tracker : ranking) {
        if (selected.size() < TrackerOverview::maxSummaries || tracker->reminder)
            selected.append(*tracker);
    }
    return selected;
}

} // namespace

ReadingQuery::ReadingQuery(Connection &connection, AccountId account, Progress progress)
    : m_connection(connection),
      m_account(account),
      m_progress(std::move(progress))
{
}

Result<TrackerStatistics> ReadingQuery::statistics(const StatisticsRequest &request, Instant now) const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
    TRY_ASSIGN(const auto trackerRecords, records(trackerCollection()));
    TRY_ASSIGN(const auto settingRecords, records(settingCollection()));
    TRY_ASSIGN(const auto spellings, EntryQuery(m_connection, m_account).spellingsOf(request.trackerKey));
    const Tracker tracker = TrackerList(trackerRecords, {}).forCategory(request.trackerKey);
    ReadingScanner source(m_connection, m_account, tracker, spellings, m_progress);
    return computeStatistics(source, tracker, request.period, Calendar(AccountSettings::from(settingRecords)),
                             now, request.bucketUnit);
}

Result<TrackerOverview> ReadingQuery::overview(Instant now) const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
    TRY_ASSIGN(const auto trackerRecords, records(trackerCollection()));
    TRY_ASSIGN(const auto settingRecords, records(settingCollection()));
    TRY_ASSIGN(const auto categories, EntryQuery(m_connection, m_account).categoriesInUse());
    TrackerOverview overview{TrackerList(trackerRecords, categories), AccountSettings::from(settingRecords)};
    for (const Record &record : trackerRecords + settingRecords) {
        if (isUnsynced(record.sync.state))
            overview.unsyncedRecords.append(record);
    }

    QHash<QString, QStringList> spellings;
    for (auto category = categories.keyBegin(); category != categories.keyEnd(); ++category)
        spellings[foldCategory(*category)].append(*category);
    const Calendar calendar(overview.settings);
    for (const Tracker &tracker : trackersToSummarize(overview.trackers)) {
        ReadingScanner source(m_connection, m_account, tracker, spellings.value(foldCategory(tracker.key)),
                              m_progress);
        TRY_ASSIGN(overview.summaries[tracker.key], computeSummary(source, tracker, calendar, now));
    }
    return overview;
}

Result<QList<Record>> ReadingQuery::records(const Collection &collection) const
{
    const CollectionTable table(collection);
    return selectAll(
        m_connection,
        u"SELECT %1 FROM %2 WHERE account_id = ? ORDER BY local_id"_s.arg(table.recordColumns(),
                                                                          table.name()),
        [&table](const Statement &row) { return table.readRecord(row); }, m_account);
}

} // namespace daybook

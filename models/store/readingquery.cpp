#include "models/store/readingquery.h"

#include "models/store/entrystore.h"
#include "models/store/readingscanner.h"

#include <algorithm>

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

/// Groups \p categories by the result of foldCategory().
QHash<QString, QStringList> spellingsByTracker(const QMap<QString, Instant> &categories)
{
    QHash<QString, QStringList> spellings;
    for (auto category = categories.keyBegin(); category != categories.keyEnd(); ++category)
        spellings[foldCategory(*category)].append(*category);
    return spellings;
}

} // namespace

ReadingQuery::ReadingQuery(const RecordReader &reader, Progress progress)
    : m_reader(reader),
      m_progress(std::move(progress))
{
}

Result<TrackerStatistics> ReadingQuery::statistics(const StatisticsRequest &request, Instant now) const
{
    TRY_ASSIGN(const auto trackerRecords, m_reader.records(trackerCollection().name));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto categories, categoriesInUse(m_reader));
    const QStringList spellings = spellingsByTracker(categories).value(foldCategory(request.trackerKey));
    const Tracker tracker = TrackerList(trackerRecords, {}).forCategory(request.trackerKey);
    ReadingScanner source(m_reader, tracker, spellings, m_progress);
    return computeStatistics(source, tracker, request.period, Calendar(AccountSettings::from(settingRecords)),
                             now, request.bucketUnit);
}

Result<TrackerOverview> ReadingQuery::overview(Instant now) const
{
    TRY_ASSIGN(const auto trackerRecords, m_reader.records(trackerCollection().name));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto categories, categoriesInUse(m_reader));
    TrackerOverview overview{TrackerList(trackerRecords, categories), AccountSettings::from(settingRecords)};
    for (const Record &record : trackerRecords + settingRecords) {
        if (isUnsynced(record.sync.state))
            overview.unsyncedRecords.append(record);
    }

    const QHash<QString, QStringList> spellings = spellingsByTracker(categories);
    const Calendar calendar(overview.settings);
    for (const Tracker &tracker : trackersToSummarize(overview.trackers)) {
        ReadingScanner source(m_reader, tracker, spellings.value(foldCategory(tracker.key)), m_progress);
        TRY_ASSIGN(overview.summaries[tracker.key], computeSummary(source, tracker, calendar, now));
    }
    return overview;
}

} // namespace daybook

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

/// Groups \p trackerKeys by the result of foldTrackerKey().
QHash<QString, QStringList> spellingsByTracker(const QMap<QString, Instant> &trackerKeys)
{
    QHash<QString, QStringList> spellings;
    for (auto trackerKey = trackerKeys.keyBegin(); trackerKey != trackerKeys.keyEnd(); ++trackerKey)
        spellings[foldTrackerKey(*trackerKey)].append(*trackerKey);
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
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(m_reader));
    const QStringList spellings = spellingsByTracker(trackerKeys).value(foldTrackerKey(request.trackerKey));
    Tracker tracker =
        TrackerList(definitions, trackerKeys).forKey(request.trackerKey).focusedOn(request.fieldKey);
    for (TrackerField &field : tracker.fields)
        field.unit = request.usesStoredUnits ? field.storedUnit : field.unit;
    ReadingScanner source(m_reader, tracker, spellings, m_progress);
    return computeStatistics(source, tracker, request.period, Calendar(AccountSettings::from(settingRecords)),
                             now, request.bucketUnit);
}

Result<TrackerOverview> ReadingQuery::overview(Instant now) const
{
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(m_reader));
    TrackerOverview overview{TrackerList(definitions, trackerKeys), AccountSettings::from(settingRecords)};
    for (const Record &record : definitions + settingRecords) {
        if (isUnsynced(record.sync.state))
            overview.unsyncedRecords.append(record);
    }

    const QHash<QString, QStringList> spellings = spellingsByTracker(trackerKeys);
    const Calendar calendar(overview.settings);
    for (const Tracker &tracker : trackersToSummarize(overview.trackers)) {
        const Tracker view = tracker.focusedOn();
        ReadingScanner source(m_reader, view, spellings.value(foldTrackerKey(tracker.key)), m_progress);
        const auto summary = computeSummary(source, view, calendar, now);
        if (summary)
            overview.summaries[tracker.key] = *summary;
        else if (summary.error().kind !=
                 ErrorKind::InvalidValue) // The tracker's own page explains that error.
            return summary.error();
    }
    return overview;
}

} // namespace daybook

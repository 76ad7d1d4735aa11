#pragma once

#include "models/figures/searchtotals.h"
#include "models/query/entryfilter.h"
#include "models/recurring/rule/dueitem.h"
#include "models/statistics/fieldcomparison.h"
#include "models/statistics/summary.h"
#include "models/store/deviceentries.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

class RecordReader;

/// The trackers and settings of an account at one point in time.
struct TrackerOverview
{
    /// Limits the cost for accounts with thousands of trackers.
    static constexpr int maxSummaries = 100;

    TrackerList trackers = {};
    AccountSettings settings = {};
    QList<Record> unsyncedRecords = {}; ///< the tracker and setting records that have unfinished operations
    /// Covers up to maxSummaries trackers, preferring those with a record and then the most recently used.
    /// Also covers all trackers that have a reminder.
    TrackerSummaries summaries = {};
    QList<DueItem> dueItems = {}; ///< of all trackers up to today, oldest first

    bool operator==(const TrackerOverview &) const = default;
};

/// Computes statistics from the entries of one account. Use it only in the thread of its reader.
///
/// The functions take about a second per million readings, so call them in a worker thread. They fail with
/// Canceled if `progress` cancels them.
class ReadingQuery
{
public:
    /// \p reader must be a snapshot, unless nothing writes to the database; see RecordReader::open().
    explicit ReadingQuery(const RecordReader &reader, Progress progress = {});

    /// Uses the stored tracker and account settings. See computeStatistics() for further errors.
    Result<TrackerStatistics> statistics(const StatisticsRequest &request, Instant now) const;
    Result<TrackerOverview> overview(Instant now) const;
    /// Returns the values of the rowFigureFields() of the tracker \p trackerId, at least for its entries in
    /// \p range. Reads all entries of a tracker that has such fields.
    Result<RowFigures> rowFigures(const RecordId &trackerId, const DateRange &range) const;
    Result<FieldComparison> comparison(const FieldComparisonRequest &request, Instant now) const;
    Result<SearchTotals> searchTotals(const EntryFilter &filter) const;

    /// Applies findUnlikelyEntries() to the newest maxExaminedEntries of the tracker \p trackerId. If \p days
    /// starts before them, examines as many entries up to its end instead.
    Result<QList<UnlikelyEntry>> unlikelyEntries(const RecordId &trackerId, const DateRange &days = {}) const;
    static constexpr int maxExaminedEntries = 2000;

private:
    const RecordReader &m_reader;
    DeviceEntries m_entries;
    Progress m_progress;
};

} // namespace daybook

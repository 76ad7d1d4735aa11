#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The current state of a tracker, for the sidebar, the Today page and reminders.
struct TrackerSummary
{
    QDate today = {};
    std::optional<Reading> latest = {}; ///< up to `today`, or else the first reading after it
    QDate latestDay = {};               ///< the day of `latest`
    /// The times of the entries that can settle a reminder, oldest first. A tracker with a reminder has
    /// them for the last two months.
    QList<EntryTime> recentEntries = {};
    std::optional<EntryTime> lastEntry = {}; ///< the last of `recentEntries`, or else the time of `latest`

    /// The latest primary values of a measurement, or else recent daily or weekly totals. Oldest first.
    QList<double> sparkline = {};
    /// The mean of a measurement, or else the total, on each of the requested days up to `today`. An element
    /// is empty if it is unknown.
    QList<std::optional<Rational>> dailyValues = {};
    std::optional<GoalProgress> goal = {};
    /// The values that `total` leaves out because of their unit, or the impossible values after `latest`.
    qint64 omittedCount = 0;

    // Amounts and meters only. The members refer to the field targetFieldIndex(), or else to the primary
    // field.
    Period period = {}; ///< the running target period; a week or a month without a target is rolling
    std::optional<Rational> total = {};  ///< of `period`; empty if no meter readings cover it
    std::optional<double> progress = {}; ///< `total` divided by targetLimit(); can exceed 1
    int targetComparison = 0;            ///< compareWithTarget() for `total`
    Rational dueTotal = {};              ///< the sum of the due items of `period`, for a budget
    int streak = 0;                      ///< Streak::current of a target with a minimum, otherwise 0
    QList<QDate> uncheckedDays = {}; ///< the recent days that the user can still check; set by the subject
    DateRange history = {};          ///< from the first entry or the start of the tracker to today
    std::optional<Bucket> latestMonth = {}; ///< see MeterSeries::latestMonth()

    QVariant details = {}; ///< belongs to the subject of the tracker

    bool operator==(const TrackerSummary &) const = default;
};

/// Summaries by Tracker::id.
using TrackerSummaries = QHash<RecordId, TrackerSummary>;

/// Computes the summary of the view \p tracker. Except for a meter, scans only recent readings and those of
/// the current streak. \p dayCount is the size of TrackerSummary::dailyValues.
Result<TrackerSummary> computeSummary(ReadingSource &source, const TrackerView &tracker,
                                      const Calendar &calendar, Instant now, int dayCount = 0);

/// Returns the times of up to \p limit of the newest entries of \p dates that can settle a reminder, oldest
/// first. These are the entries with a value, unless the tracker has none of its own.
Result<QList<EntryTime>> settlingEntries(ReadingSource &entries, const TrackerView &tracker,
                                         const DateRange &dates, qsizetype limit);
/// Sets TrackerSummary::recentEntries, and updates TrackerSummary::lastEntry.
Result<void> addRecentEntries(TrackerSummary &summary, ReadingSource &entries, const TrackerView &tracker);

} // namespace daybook

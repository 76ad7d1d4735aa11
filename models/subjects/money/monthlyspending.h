#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The spending of one year by label and month, in TrackerStatistics::details. See "Labels by month" in
/// statistics.md.
struct MonthlySpending
{
    // The indexes in `columns`:
    static constexpr qsizetype yearColumn = 0;
    static constexpr qsizetype previousYearColumn = 1;
    static constexpr qsizetype firstMonthColumn = 2;

    struct Row
    {
        QString label = {}; ///< empty for the spending without a label
        /// By column, less the refunds. An element is empty if its days have no payment.
        QList<std::optional<Rational>> amounts = {};

        bool operator==(const Row &) const = default;
    };

    int year = 0;
    QList<DateRange> columns = {}; ///< the days of each column
    QList<Row> labels = {};        ///< the largest total of the year first, and no label last
    Row total = {};

    bool hasLabels() const { return !labels.isEmpty() && !labels.first().label.isEmpty(); }
    /// Divides the indexes of `columns` evenly into groups that fit on a page.
    QList<QList<qsizetype>> columnGroups() const;

    bool operator==(const MonthlySpending &) const = default;
};

/// Reads the year in which the period of \p statistics ends from \p source, which has provided \p statistics.
/// The first visible field must be spending.
Result<MonthlySpending> readMonthlySpending(const TrackerStatistics &statistics, ReadingSource &source);
/// Returns no value for other subjects than money.
std::optional<MonthlySpending> monthlySpendingOf(const TrackerStatistics &statistics);

} // namespace daybook

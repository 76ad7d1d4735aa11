#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The forecast for the end of a billing year.
struct AdvanceOutlook
{
    Rational cost;                 ///< of the whole year
    Rational payments;             ///< of the whole year, including the planned changes of the advance
    Rational coveringAdvance = {}; ///< a whole amount
    QDate coveringFrom = {};       ///< the next billing month with a payment; null if the year has none left
    /// The basis, unless that is last year's readings.
    std::optional<Quantity> billedUse = {};
    Rational useSoFar = {};   ///< in the unit of `billedUse`
    bool lacksFeedIn = false; ///< `cost` has no credit for the rest of the year

    bool operator==(const AdvanceOutlook &) const = default;
};

/// Compares the advances of one billing year with the cost. See "The advance" in statistics.md.
struct AdvanceBalance
{
    /// The reason for a missing result. With the first three, the other members are not set.
    enum class Lack { Readings, Prices, Continuity, Basis, UsableTotal, EarlierAdvance };

    DateRange year = {};
    DateRange days = {}; ///< those of `year` for which the readings and the advance are known
    Cost cost = {};      ///< of `days`
    Rational paid = {};  ///< the share of the advances that belongs to `days`
    std::optional<AdvanceOutlook> outlook = {};
    std::optional<Lack> lack = {};

    bool hasComparison() const { return !lack || *lack > Lack::Continuity; }

    bool operator==(const AdvanceBalance &) const = default;
};

/// Stores the balance at the end of the period in TrackerStatistics::details, if the meter has an advance.
Result<void> addAdvanceBalance(TrackerStatistics &statistics, ReadingSource &source);
/// Returns the result of addAdvanceBalance(), if there is one.
std::optional<AdvanceBalance> advanceBalanceOf(const TrackerStatistics &statistics);

} // namespace daybook

#pragma once

#include "models/subjects/medication/doses.h"

namespace daybook {

/// The tablets that a user has counted.
struct StockCount
{
    OffsetDateTime at;
    Decimal tablets = {};
    std::optional<Quantity> tablet = {}; ///< the dose that one tablet gives; one display unit if empty
    QString unit = {};                   ///< the display unit at the time of the count

    /// Returns false if the doses of \p field have a unit that does not say how many tablets they take.
    bool fits(const TrackerField &field) const
    {
        return tablet ? field.toDisplay(tablet).has_value() : field.unit == unit;
    }

    /// Returns no value if \p setting is not a count.
    static std::optional<StockCount> decode(const SubjectSetting &setting);

    bool operator==(const StockCount &) const = default;
};

std::optional<StockCount> stockCountOf(const Tracker &drug); ///< the latest count
void setStockCount(Tracker &drug, const std::optional<StockCount> &count);
/// Returns true if the dose of \p drug is an amount of a substance, such as 50 mg, and not a number of
/// pieces.
bool hasTabletStrength(const Tracker &drug);

/// The tablets that are left of a StockCount. See "Stock" in trackers.md.
struct Stock
{
    static constexpr int warningDays = 7;
    static constexpr int maxDays = 365;  ///< `daysLeft` is empty if the stock lasts longer
    static constexpr int usageDays = 28; ///< the recent days whose use predicts that of a drug as needed

    StockCount count;
    Rational left = {};
    std::optional<int> daysLeft = {}; ///< from today to the first dose that the stock does not cover
    bool isEstimate = false;

    /// \p recorded has the doses since the day of \p count, and those of the last usageDays. \p upcoming
    /// covers today and the following maxDays.
    static Stock of(const Tracker &drug, const StockCount &count, const QList<Dose> &recorded,
                    const Doses &upcoming);

    bool isLow() const { return daysLeft && *daysLeft <= warningDays; }

    bool operator==(const Stock &) const = default;
};

} // namespace daybook

#pragma once

#include "models/statistics/series.h"

namespace daybook {

/// Applies the tariffs of its fields to the consumption of a Series. See "Costs" in statistics.md.
class Pricing
{
public:
    using UsageFunction = std::function<Series::Usage(size_t field, const DateRange &days)>;

    /// \p series must have been read, and must outlive this object.
    explicit Pricing(const Series &series) : m_series(series) {}

    /// Returns the cost of the known consumption in \p days, or no value if none of it has a price.
    std::optional<Cost> cost(const DateRange &days) const;
    /// Works like cost() for the consumption that \p usageOf returns. It is called for parts of \p days.
    std::optional<Cost> cost(const DateRange &days, const UsageFunction &usageOf) const;
    /// Estimates the cost of \p days, of which the unknown ones are like the same days a year earlier.
    /// Returns no value if the readings of that year do not show the seasons.
    std::optional<Cost> forecast(const DateRange &days) const;

    /// Returns the tariffs of \p days that a Cost leaves out.
    QList<Omission> omittedTariffs(const DateRange &days) const;

private:
    QString currency() const;

    const Series &m_series;
};

} // namespace daybook

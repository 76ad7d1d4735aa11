#pragma once

#include "models/statistics/tally.h"

#include <vector>

namespace daybook {

/// The instants from `from` to just before `until`.
struct TimeWindow
{
    Instant from = Instant::min();
    Instant until = Instant::max();
};

/// Aggregates the readings of one tracker in a single pass, so that the statistics of any range of days can
/// be computed without reading them again.
class Series
{
public:
    using Observer = std::function<void(const Reading &)>;

    /// \p history lasts from the first entry of \p tracker to today.
    Series(const TrackerView &tracker, const Calendar &calendar, const DateRange &history)
        : m_kind(tracker.kind),
          m_calendar(calendar),
          m_history(history),
          m_scales(FieldScale::forView(tracker))
    {
    }
    virtual ~Series() = default;

    /// Reads the readings that are needed for \p days. Call it only once.
    ///
    /// If \p observe is set, it receives the readings that belong to \p observedDays, oldest first.
    /// \p observedDays is the displayed period, whereas \p days also covers the days needed for comparisons.
    virtual Result<void> read(ReadingSource &source, const DateRange &days,
                              const DateRange &observedDays = {}, const Observer &observe = {}) = 0;
    /// Returns the statistics of the bounded range \p days. Bucket::period is not set.
    virtual Bucket bucket(const DateRange &days) const = 0;

    const std::vector<FieldScale> &scales() const { return m_scales; } ///< by field

protected:
    TrackerKind m_kind;
    Calendar m_calendar;
    DateRange m_history;
    std::vector<FieldScale> m_scales;
};

} // namespace daybook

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
    /// The consumption of one field in a range of days.
    struct Usage
    {
        Rational total;
        Rational coverage; ///< the share of the time for which the consumption is known
    };

    /// \p history lasts from the first entry of \p tracker to today.
    Series(const TrackerView &tracker, const Calendar &calendar, const DateRange &history)
        : m_kind(tracker.kind),
          m_calendar(calendar),
          m_history(history),
          m_scales(FieldScale::forView(tracker)),
          m_unbilledKeys(tracker.unbilledKeys)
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
    virtual Usage usage(size_t field, const DateRange &days) const = 0;
    /// Returns true if the values of \p field around \p days are near enough to each other to show the
    /// season.
    virtual bool showsSeason(size_t field, const DateRange &days) const = 0;
    /// Returns the days of the first and the last value of \p field that were read, or null dates.
    virtual DateRange recordedRange(size_t field) const = 0;

    /// Returns false for a field in TrackerView::unbilledKeys.
    bool isBilled(size_t field) const { return !m_unbilledKeys.contains(m_scales[field].field().key); }
    const std::vector<FieldScale> &scales() const { return m_scales; } ///< by field

protected:
    TrackerKind m_kind;
    Calendar m_calendar;
    DateRange m_history;
    std::vector<FieldScale> m_scales;
    QStringList m_unbilledKeys;
};

} // namespace daybook

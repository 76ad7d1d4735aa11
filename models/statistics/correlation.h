#pragma once

#include "models/statistics/statistics.h"

#include <QCoreApplication>

namespace daybook {

/// Selects two fields to compare.
struct CorrelationRequest
{
    struct Side
    {
        RecordId trackerId;
        QString fieldKey = {}; ///< see TrackerView

        bool operator==(const Side &) const = default;
    };

    Side first;
    Side second;
    DateRange range = {};   ///< the days of `first`
    bool isNextDay = false; ///< pairs each day of `first` with the following day of `second`

    bool operator==(const CorrelationRequest &) const = default;
};

/// The mean or total of one field for each day on which it is known.
struct DayValues
{
    QString title; ///< the tracker, and the field if the tracker has several

    TrackerField field;
    QMap<QDate, Rational> values = {}; ///< in the display unit

    /// Uses the first field of \p statistics, whose buckets must be days. Omits the total of a partial day.
    static DayValues from(const Tracker &tracker, const TrackerStatistics &statistics);
    /// Returns the `title` for \p field of \p tracker.
    static QString titleOf(const Tracker &tracker, const TrackerField &field);
};

/// Describes how two fields vary together. See "Comparing two fields" in statistics.md.
struct Correlation
{
    Q_DECLARE_TR_FUNCTIONS(Correlation)

public:
    static constexpr int minDays = 14;
    static constexpr int maxDays = 3660; ///< a longer range is cut at its start

    DayValues first;
    DayValues second;
    bool isNextDay = false;

    /// Returns the values of the days that have both, oldest first.
    QList<std::pair<Rational, Rational>> pairs() const;
    /// Returns Spearman's rank correlation coefficient, with average ranks for ties. Returns no value for
    /// fewer than minDays pairs, or if a field is constant.
    std::optional<double> coefficient() const;
    /// States the result in plain, translated words.
    QString sentence(const QLocale &locale = {}) const;
};

} // namespace daybook

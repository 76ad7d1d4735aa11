#pragma once

#include "models/statistics/statistics.h"

#include <QCoreApplication>

namespace daybook {

/// Selects two fields to compare.
struct FieldComparisonRequest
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

    bool operator==(const FieldComparisonRequest &) const = default;
};

/// The mean or total of one field for each day on which its tracker was in use.
struct DayValues
{
    /// If an amount has no entry for more days than this, these days are a pause instead of zeros.
    static constexpr int maxDaysWithoutEntry = 14;

    QString title; ///< the tracker, and the field if that is unclear

    TrackerField field;
    QMap<QDate, Rational> values = {}; ///< in the display unit
    bool isMeter = false;              ///< a meter has no values, because its days are interpolated
    bool isMeasurement = false;        ///< also true for a daily total, such as sleep
    /// Only for a habit: the days of `values` on which it was done, or avoided.
    std::optional<QSet<QDate>> doneDays = {};

    /// Returns \p days of the first field of \p statistics. Omits the total of a partial day.
    ///
    /// The buckets must be days, and must cover maxDaysWithoutEntry further days before and after \p days.
    static DayValues from(const Tracker &tracker, const TrackerStatistics &statistics, const DateRange &days);
    /// Returns the `title` for \p field of \p tracker.
    static QString titleOf(const Tracker &tracker, const TrackerField &field);
};

/// The values of two fields by day. See "Comparing two fields" in statistics.md.
struct FieldComparison
{
    Q_DECLARE_TR_FUNCTIONS(FieldComparison)

public:
    /// The values of a day that has both.
    struct Pair
    {
        QDate day; ///< of `first`
        Rational first;
        Rational second;
    };

    static constexpr int maxDays = 3660; ///< a longer range is cut at its start

    DayValues first;
    DayValues second;
    bool isNextDay = false;

    QList<Pair> pairs() const; ///< oldest first
    /// Returns this comparison without the values that belong to no pair.
    FieldComparison withoutUnpairedDays() const;
    /// Returns the number of pairs as a translated sentence, or explains why there are none.
    QString sentence() const;
};

} // namespace daybook

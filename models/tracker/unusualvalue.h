#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Some entries of one tracker around a point in time. Both lists start with the nearest entry.
struct AdjacentEntries
{
    QList<Entry> earlier;            ///< includes entries with the same time
    QList<Entry> later;              ///< needed only for a meter
    std::optional<Instant> now = {}; ///< if set, a time in the distant future is unusual
};

/// A value that the user should confirm. Only the user knows whether the cause is a typing error, a replaced
/// meter, or a meter that runs backward.
struct UnusualValue
{
    enum class Reason {
        BelowPreviousReading,
        AboveNextReading,
        FarFromPreviousValues,
        HighConsumption,
        Swapped,
        InFuture
    };

    Reason reason;
    TrackerField field;
    bool isOldMeter; ///< `value` is the last reading of a replaced meter
    Quantity value;
    /// The next reading for AboveNextReading, the second value for Swapped, and otherwise the previous value.
    Quantity adjacentValue;

    bool isOutOfOrder() const { return reason <= Reason::AboveNextReading; }
    /// Returns the translated question with which the window, the command line and the import ask the user.
    QString question(const QLocale &locale) const;
};

/// Returns the first meter reading of \p entry that is out of order, or else its first value that is probably
/// a typing error. \p adjacent must not contain \p entry itself.
std::optional<UnusualValue> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent);

} // namespace daybook

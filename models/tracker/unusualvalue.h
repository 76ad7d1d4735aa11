#pragma once

#include "models/tracker/tracker.h"

#include <limits>

namespace daybook {

/// Some entries of one tracker around a point in time. Both lists start with the nearest entry.
struct AdjacentEntries
{
    QList<Entry> earlier = {};       ///< includes entries with the same time
    QList<Entry> later = {};         ///< needed only for a meter and for money
    std::optional<Instant> now = {}; ///< if set, a time in the distant future or past is unusual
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
        Implausible, ///< no person has this weight, or sleeps this long
        InFuture,
        InDistantPast,
        SamePayment, ///< a bank row or a recurring entry has this payment already
        ImportedCopy ///< the entry was imported before its original had synced
    };

    Reason reason;
    TrackerField field;
    bool isOldMeter = false; ///< `value` is the last reading of a replaced meter
    Quantity value = {};
    /// The next reading for AboveNextReading, the second value for Swapped, and otherwise the previous value.
    Quantity adjacentValue = {};
    QDate adjacentDate = {}; ///< of the other entry, for SamePayment

    bool isOutOfOrder() const { return reason <= Reason::AboveNextReading; }
    bool isAboutDuplicate() const { return reason == Reason::SamePayment || reason == Reason::ImportedCopy; }
    bool isAboutDate() const { return reason == Reason::InFuture || reason == Reason::InDistantPast; }
    /// Returns the translated question with which the window, the command line and the import ask the user.
    QString question(const QLocale &locale) const;

    bool operator==(const UnusualValue &) const = default;
};

/// Returns the first meter reading of \p entry that is out of order, or else its first value that is probably
/// a typing error. \p adjacent must not contain \p entry itself. See checkEntry().
std::optional<UnusualValue> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent);

/// The numbers that are not unusual for one field, in its display unit. Both limits are included.
struct UsualRange
{
    double minimum = -std::numeric_limits<double>::infinity();
    double maximum = std::numeric_limits<double>::infinity();

    bool contains(double number) const { return minimum <= number && number <= maximum; }
};

/// Returns the numbers of \p field that findUnusualValue() accepts for a new entry at \p time. \p earlier
/// starts with the nearest entry, and there is no later entry.
UsualRange usualRange(const Tracker &tracker, const TrackerField &field, const QList<Entry> &earlier = {},
                      const EntryTime &time = {});

/// Returns true if findUnusualValue() expects the first visible field of \p tracker to exceed the second,
/// even without earlier entries.
bool hasDescendingPair(const Tracker &tracker);

/// A stored entry whose unusual value no user has confirmed.
struct UnlikelyEntry
{
    Entry entry;
    UnusualValue value;

    bool operator==(const UnlikelyEntry &) const = default;
};

/// Compares each of \p entries, which are the consecutive entries of \p tracker from the oldest on, with the
/// earlier ones that are not unlikely.
QList<UnlikelyEntry> findUnlikelyEntries(const Tracker &tracker, const QList<Entry> &entries);

} // namespace daybook

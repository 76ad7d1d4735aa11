#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Some entries of one tracker around a point in time. Both lists start with the nearest entry.
struct AdjacentEntries
{
    QList<Entry> earlier = {};       ///< includes entries with the same time
    QList<Entry> later = {};         ///< needed only for a meter, for money and for portions
    std::optional<Instant> now = {}; ///< if set, a time in the distant future or past is unusual
    int dayStartHour = 0;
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
        TransferWithAmount, ///< Daybook 3.0 has added `value` to a transfer
        TransferSide,       ///< a transfer at `adjacentTime` has the amount `value` in the other direction
        UnusualPortion,     ///< `adjacentValue` is the usual one
        SamePortion,        ///< an entry at `adjacentTime` records this portion already
        SamePayment,        ///< a bank row or a recurring entry has this payment already
        SameFillUp,         ///< an entry at `adjacentTime` has this fuel at this odometer already
        SameOccurrence,     ///< another recurring entry records this event, which is no payment
        DeletedPayment,     ///< the row was imported although its paired entry had been deleted
        ImportedCopy        ///< the entry was imported before its original had synced
    };

    Reason reason;
    TrackerField field;
    bool isOldMeter = false; ///< `value` is the last reading of a replaced meter
    Quantity value = {};
    /// The next reading for AboveNextReading, the second value for Swapped, and otherwise the previous value.
    Quantity adjacentValue = {};
    EntryTime adjacentTime = {}; ///< of the other entry, if the reason is a repetition

    bool isOutOfOrder() const { return reason <= Reason::AboveNextReading; }
    bool isAboutDuplicate() const { return reason >= Reason::SamePayment; }
    bool isAboutDate() const { return reason == Reason::InFuture || reason == Reason::InDistantPast; }
    /// Returns the translated question with which the window, the command line and the import ask the user.
    QString question(const QLocale &locale) const;

    bool operator==(const UnusualValue &) const = default;
};

/// A stored entry whose unusual value no user has confirmed.
struct UnlikelyEntry
{
    Entry entry;
    UnusualValue value;

    bool operator==(const UnlikelyEntry &) const = default;
};

} // namespace daybook

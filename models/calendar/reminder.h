#pragma once

#include "models/calendar/calendar.h"
#include "models/calendar/schedule.h"

#include <DaybookSync/Record>

#include <QSet>
#include <QTime>

namespace daybook {

/// One time of a Reminder on one day.
struct ReminderTime
{
    QDate day; ///< a time before the day start hour belongs to the end of its day
    QTime time;
    /// The times below are clock times, as in clockOf(). An entry from `opens` to just before `closes` can
    /// settle this time. `closes` is the `opens` of the next time.
    Instant at = {};
    Instant opens = {};
    Instant closes = {};
    std::optional<EntryTime> settledBy = {};

    bool operator==(const ReminderTime &) const = default;
};

/// Assigns entries to the times of a reminder. See "Reminders" in trackers.md.
struct Settlement
{
    QList<ReminderTime> times = {}; ///< oldest first
    QList<EntryTime> others = {};   ///< the entries that settle no time, oldest first

    qsizetype settledCount() const;                      ///< of `times`
    Settlement onDay(QDate day, int dayStartHour) const; ///< the part that belongs to \p day

    bool operator==(const Settlement &) const = default;
};

/// The times at which the user wants to be reminded of a tracker.
struct Reminder
{
    /// The most days from one time to the next, with a margin.
    static constexpr int maxGapDays = 33;

    QList<QTime> times; ///< at least one, in ascending order; on the device's clock, in whole minutes
    Schedule days = {}; ///< without an interval
    QDate from = {};    ///< the first day of these times, or null if it is unknown; set by EntryStore

    /// Returns the times of the bounded \p range, and the other \p entries of these days. \p entries is
    /// sorted, and should include those of the maxGapDays around \p range. Without `times`, all entries are
    /// Settlement::others.
    Settlement settle(const DateRange &range, const QList<EntryTime> &entries, int dayStartHour,
                      const QSet<QDate> &skippedDays = {}) const;

    bool hasTimesOf(const Reminder &other) const { return times == other.times && days == other.days; }
    bool operator==(const Reminder &) const = default;
};

/// A time of a reminder that has passed, and that nothing has settled.
struct DueReminder
{
    RecordId trackerId;
    ReminderTime time;
    std::optional<EntryTime> lastEntry = {};
    std::optional<EntryTime> extraEntry = {}; ///< settles no time, but may have been meant for this one

    bool operator==(const DueReminder &) const = default;
};

} // namespace daybook

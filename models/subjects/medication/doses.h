#pragma once

#include "models/subjects/medication/doseschedule.h"

namespace daybook {

/// An entry that records a dose.
struct Dose
{
    EntryTime at;
    std::optional<Rational> amount = {}; ///< in the display unit; empty if it cannot be converted
    RecordId id = {};                    ///< null in TrackerStatistics
    bool isConfirmed = false;            ///< see EntryFields::isConfirmed; false in TrackerStatistics

    bool operator==(const Dose &) const = default;
};

/// Names one scheduled dose.
struct DoseTime
{
    QDate day; ///< a time before the day start hour belongs to the end of its day
    QTime time;

    bool operator==(const DoseTime &) const = default;
};

struct ScheduledDose
{
    DoseTime when;
    Instant at = {};  ///< a clock time, as in clockOf()
    Instant end = {}; ///< the clock time of the next dose, or of a pause; no later dose belongs to this one
    std::optional<Quantity> amount = {};
    std::optional<Dose> taken = {};
    bool isSkipped = false;         ///< false if the dose is `taken`
    Instant opens = Instant::min(); ///< no earlier dose belongs to this one, which a change has scheduled

    bool isSettled() const { return taken || isSkipped; }
    /// Returns the first clock time at which a dose belongs to this time, and not to \p previous, which may
    /// be null.
    Instant earliestClock(const ScheduledDose *previous) const;
    /// Returns true if the dose was taken far to the east, and the device's clock reaches its time once more.
    bool recursAfterTrip() const;
    OffsetDateTime localTime() const; ///< the instant at which the device's clock reaches `at`

    bool operator==(const ScheduledDose &) const = default;
};

/// A dose that settles no scheduled time.
struct OtherDose
{
    Dose dose;
    QDate day;
    bool isExtra = false; ///< false if the drug was taken as needed, or had no known schedule
    /// The settled time to which the dose is nearest. It is empty if a user has called the dose extra.
    std::optional<DoseTime> nearest = {};

    bool operator==(const OtherDose &) const = default;
};

struct DoseCounts
{
    int taken = 0;
    int skipped = 0;
    int notRecorded = 0; ///< on the days before today
    int extra = 0;
    int unscheduled = 0; ///< the other doses that are not extra

    int scheduled() const { return taken + skipped + notRecorded; }
};

/// The scheduled and the recorded doses of a medication on a range of days. See "Medication" in trackers.md.
struct Doses
{
    DateRange days = {};
    QDate today = {};
    QList<DoseSchedule> schedules = {};  ///< the whole history, oldest first
    QList<ScheduledDose> scheduled = {}; ///< oldest first
    QList<OtherDose> others = {};        ///< oldest first

    /// Returns the days whose entries assign() needs for \p days.
    static DateRange neededDays(const Tracker &drug, const DateRange &days, QDate today);
    /// Assigns the \p recorded doses of \p drug, oldest first, to its scheduled times on the bounded \p days.
    static Doses assign(const Tracker &drug, const QList<Dose> &recorded, const DateRange &days, QDate today,
                        int dayStartHour);

    Doses on(const DateRange &part) const; ///< the doses of these days
    DoseCounts counts() const;
    /// Returns the days on which a dose is scheduled or recorded, or on which a schedule starts, oldest
    /// first.
    QList<QDate> listedDays() const;
    const ScheduledDose *find(const DoseTime &when) const;       ///< null if \p when is not scheduled
    const ScheduledDose *settledBy(const EntryTime &dose) const; ///< null if that dose settles no time
    const OtherDose *other(const EntryTime &dose) const;         ///< null unless that dose is in `others`

    bool operator==(const Doses &) const = default;
};

/// Returns the doses among \p entries, which belong to \p drug, oldest first. A note or 0 is no dose.
QList<Dose> dosesIn(const Tracker &drug, const QList<Entry> &entries);

/// Returns the setting that makes the entry at \p dose belong to \p when, although another time is nearer.
/// Unlike assignDose(), it is safe without knowing the other doses: if \p when is taken, the entry repeats
/// it.
SubjectSetting confirmedDoseSetting(const EntryTime &dose, const DoseTime &when);

// These functions store the corrections of a user in the settings of a drug.

void setDoseSkipped(Tracker &drug, const DoseTime &when);
void clearScheduledDose(Tracker &drug, const DoseTime &when); ///< removes a skip or an assignment
/// Makes the entry at \p dose the dose for \p when, or an extra dose if \p when is empty.
void assignDose(Tracker &drug, const EntryTime &dose, const std::optional<DoseTime> &when);

} // namespace daybook

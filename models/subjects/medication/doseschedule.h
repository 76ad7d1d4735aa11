#pragma once

#include "models/tracker/tracker.h"

// The schedule of a medication and its history. See "Medication" in trackers.md.

namespace daybook {

/// The values of SubjectSetting::kind for a medication.
namespace dosekind {
inline constexpr QLatin1StringView schedule("dose-schedule");
inline constexpr QLatin1StringView scheduledDose("dose"); ///< a skip, or the entry that a user has assigned
inline constexpr QLatin1StringView extraDose("extra-dose");
inline constexpr QLatin1StringView stock("stock");
} // namespace dosekind

/// The dose, the times and the days of a medication from a certain day.
struct DoseSchedule
{
    static constexpr int maxDayInterval = 99;

    enum class Pause { None, ByUser, Archived };

    QDate from = {}; ///< null for the first schedule if it has no times
    std::optional<Quantity> dose = {};
    QList<QTime> times = {}; ///< ascending, on the device's clock; empty for a drug that is taken as needed
    Schedule days = {};
    int dayInterval = 1; ///< for every N days; then `days` has all weekdays
    QDate firstDay = {}; ///< the day from which an interval counts; null without an interval
    Pause pause = Pause::None;
    /// The time at which the user made the change, if that was on the day `from`. The doses that were settled
    /// by then keep the previous schedule.
    QTime changedAt = {};

    bool repeats(DoseSchedule other) const; ///< differs at most in its start
    bool isPaused() const { return pause != Pause::None; }
    bool isAsNeeded() const { return times.isEmpty() && !isPaused(); }
    bool hasTimes() const { return !times.isEmpty() && !isPaused(); }
    bool hasTimesOn(QDate day) const;
    int maxGapDays() const; ///< the most days from one scheduled day to the next

    /// Returns `as-needed`, `paused`, an interval such as `3d`, or a Schedule::toString(), as on the command
    /// line.
    QString daysName() const;
    /// Reverses daysName(). A new interval starts on `from`. Returns false if \p name is invalid.
    bool setDays(const QString &name);

    /// Returns no value if \p setting is not a valid schedule.
    static std::optional<DoseSchedule> decode(const SubjectSetting &setting);

    bool operator==(const DoseSchedule &) const = default;
};

/// Returns the schedules of \p drug, oldest first. The list is not empty, and only a pause can repeat.
///
/// An edit of Tracker::reminder or Tracker::defaultValue, as Daybook 3.0 makes it, is a further schedule. So
/// is the archiving of the drug. Such a schedule starts \p today unless its day is known.
QList<DoseSchedule> doseSchedulesOf(const Tracker &drug, QDate today);
/// Returns the element of \p schedules for \p day, or the first one for an earlier day.
const DoseSchedule &doseScheduleOn(const QList<DoseSchedule> &schedules, QDate day);
/// Adds \p changed, which continues \p previous, to \p schedules. Later schedules follow the change in the
/// dose, the times, the days or the pause, unless they change that part themselves.
void addDoseSchedule(QList<DoseSchedule> &schedules, const DoseSchedule &previous,
                     const DoseSchedule &changed);
/// Stores \p schedules in \p drug. Also derives its reminder and its default value, which Daybook 3.0 reads.
void setDoseSchedules(Tracker &drug, const QList<DoseSchedule> &schedules, QDate today);
/// Stores the result of doseSchedulesOf(), so that its days no longer depend on \p today.
void dateDoseSchedules(Tracker &drug, QDate today);

/// Returns the dose of \p day, or the first known dose for an earlier day.
std::optional<Quantity> doseOn(const QList<DoseSchedule> &schedules, QDate day);

} // namespace daybook

#pragma once

#include "models/tracker/tracker.h"

// A pause is a range of Tracker::skippedDays, which all versions of Daybook understand.

namespace daybook {

/// Limits the length of one pause, because each skipped day is a record.
constexpr int maxPauseDays = 366;

/// Skips the \p days of \p habit. Fails with InvalidArgument and a translated detail if the range is empty
/// or too long, or if the tracker is no habit.
Result<void> pauseHabit(Tracker &habit, const DateRange &days);
/// Counts the skipped \p days of \p habit again. Fails like pauseHabit() if none of them is skipped.
Result<void> resumeHabit(Tracker &habit, const DateRange &days);
/// Returns the first consecutive skipped days of \p habit from \p day on, if there are any.
std::optional<DateRange> nextPause(const Tracker &habit, QDate day);

/// Records in the settings of \p habit that it is archived or deleted from \p today, or no longer is.
void dateArchiving(Tracker &habit, QDate today);
bool isArchiving(const SubjectSetting &setting); ///< true if \p setting starts a time in the archive
/// Gives \p target the times in which neither habit was in use, and removes those of \p source.
void mergeArchiving(Tracker &source, Tracker &target);
/// Returns the whole days before \p today on which \p habit was archived or deleted. They count like a pause.
QSet<QDate> archivedDays(const Tracker &habit, QDate today);

} // namespace daybook

#pragma once

#include "models/entry/entry.h"
#include "models/tracker/calendar.h"
#include "models/tracker/schedule.h"

namespace daybook {

/// A rule that creates an entry on each scheduled day. See "Recurring entries" in trackers.md.
///
/// An entry that the rule creates is an *occurrence*. It is *untouched* until a user changes it.
struct Recurrence
{
    QString key;            ///< unique; it never changes
    EntryFields entry = {}; ///< the content of each occurrence; its time is ignored
    Schedule schedule = {};
    QDate from = {};  ///< the first day for this revision; earlier occurrences stay as they are
    QDate until = {}; ///< the last day, or null
    int revision = 0; ///< increases with each change
    /// No occurrence before this day is created. It has no effect on earlier days, so that skipping with a
    /// wrong clock does no harm.
    QDate skippedBefore = {};

    /// Returns the first day on or after \p day that has an occurrence, or a null date.
    QDate next(QDate day) const;
    /// Returns the unit of the periods that have at most one occurrence each.
    PeriodUnit periodUnit() const;
    /// Returns the id for the \p unit that contains \p day. Weeks start on Monday, and months on the first.
    RecordId occurrenceId(PeriodUnit unit, QDate day) const;

    bool operator==(const Recurrence &) const = default;
};

/// The member of EntryFields::values that marks an occurrence.
inline constexpr QLatin1StringView occurrenceMember("@recurring");

/// Returns \p entry as an untouched occurrence of the revision \p revision of a rule.
EntryFields asUntouched(EntryFields entry, int revision);

/// Returns the revision of the rule that has created \p entry, or no value unless the entry is untouched.
std::optional<int> untouchedRevision(const EntryFields &entry);

} // namespace daybook

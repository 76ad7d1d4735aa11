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
    /// The content and the days of the occurrences, until the next term starts.
    struct Term
    {
        EntryFields entry = {}; ///< its time is ignored
        Schedule schedule = {};
        QDate from = {};

        /// Returns the first scheduled day on or after \p day, as if the term never ended.
        QDate next(QDate day) const { return schedule.next(std::max(day, from), from); }
        /// Returns the unit of the periods that have at most one occurrence each.
        PeriodUnit periodUnit() const;

        bool operator==(const Term &) const = default;
    };

    QString key;            ///< unique; it never changes
    QList<Term> terms = {}; ///< at least one, oldest first; their entries belong to one tracker
    QDate until = {};       ///< the last day, or null
    int revision = 0;       ///< increases with each change
    /// No occurrence before this day is created. It has no effect on earlier days, so that skipping with a
    /// wrong clock does no harm.
    QDate skippedBefore = {};
    /// The occurrences that a user has deleted, because exports and backups have no tombstones. Each has its
    /// day in ISO 8601 and the unit of its period, as in `2026-02-01 month`.
    QStringList deletedDays = {};

    RecordId id() const; ///< of its record in trackerSettingCollection()
    const QString &trackerKey() const { return terms.last().entry.trackerKey; }
    QDate start() const { return terms.first().from; }
    /// Returns the term that applies on \p day, or the first term for an earlier day.
    const Term &termOn(QDate day) const;
    /// Returns the first day on or after \p day that has an occurrence, or a null date.
    QDate next(QDate day) const;
    /// Returns the terms that have an occurrence after \p today, each starting with its first such day.
    QList<Term> upcomingTerms(QDate today) const;
    /// Returns the id for the \p unit that contains \p day. Weeks start on Monday, and months on the first.
    RecordId occurrenceId(PeriodUnit unit, QDate day) const;
    RecordId occurrenceId(QDate day) const { return occurrenceId(termOn(day).periodUnit(), day); }

    /// Returns the last term from its first day after \p today, as the default for an edit.
    Term editableTerm(QDate today) const;
    /// Applies \p term to the occurrences from its first day, and keeps the earlier ones. Also works without
    /// terms.
    ///
    /// An occurrence moves within its period, so no period loses or gains one. If the last term starts after
    /// \p today, and \p term differs only in its start, that term is moved instead.
    void setTerm(Term term, QDate today);

    bool operator==(const Recurrence &) const = default;
};

/// The member of EntryFields::values that marks an occurrence.
inline constexpr QLatin1StringView occurrenceMember("@recurring");

/// Returns \p entry as an untouched occurrence of the revision \p revision of a rule.
EntryFields asUntouched(EntryFields entry, int revision);

/// Returns the revision of the rule that has created \p entry, or no value unless the entry is untouched.
std::optional<int> untouchedRevision(const EntryFields &entry);

} // namespace daybook

#pragma once

#include "models/calendar/calendar.h"
#include "models/calendar/schedule.h"
#include "models/entry/entry.h"

namespace daybook {

/// Returns the descriptor of the collection `recurrences`. See trackers.md.
const Collection &recurrenceCollection();

/// A rule that makes an entry due on each scheduled day. It never writes an entry; see dueItems().
struct Recurrence
{
    /// The content and the days of the occurrences, until the next term starts.
    struct Term
    {
        EntryFields entry = {}; ///< only its values, label and note are used
        Schedule schedule = {};
        QDate from = {};

        /// Returns the first scheduled day on or after \p day, as if the term never ended.
        QDate next(QDate day) const { return schedule.next(std::max(day, from), from); }
        /// Returns the unit of the periods that have at most one occurrence each.
        PeriodUnit periodUnit() const;

        bool operator==(const Term &) const = default;
    };

    RecordId id;                       ///< see EntryStore::newId()
    QList<Term> terms = {};            ///< at least one, oldest first
    QDate until = {};                  ///< the last day, or null
    QList<DateRange> skipped = {};     ///< bounded ranges in which nothing is due; see skip()
    QList<RecordId> distinctFrom = {}; ///< the similar rules that a user keeps in addition to this one

    /// Converts \p record of recurrenceCollection(). Returns no value if it is invalid.
    static std::optional<Recurrence> from(const Record &record);
    Fields toFields(const RecordId &trackerId) const;

    QDate start() const { return terms.first().from; }
    /// Returns the term that applies on \p day, or the first term for an earlier day.
    const Term &termOn(QDate day) const;
    /// Returns the first day on or after \p day that has an occurrence, or a null date.
    QDate next(QDate day) const;
    bool isRunning(QDate today) const { return next(today.addDays(1)).isValid(); } ///< after \p today
    /// Returns the terms that have an occurrence after \p today, each starting with its first such day.
    QList<Term> upcomingTerms(QDate today) const;
    /// Returns the period that contains \p day. Weeks start on Monday, and months on the first.
    Occurrence occurrenceOn(QDate day) const;

    /// Adds \p days to `skipped`, and joins it with the ranges that no scheduled day separates from it.
    void skip(DateRange days);
    bool isSkipped(QDate day) const;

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

/// Returns the days of the period of \p occurrence, or an unbounded range if the period is invalid.
DateRange daysOf(const Occurrence &occurrence);
/// Returns true if a user has probably created both rules for the same purpose.
bool areSimilarRules(const Recurrence &a, const Recurrence &b);
/// Returns the changes that turn the \p stored records of the tracker \p trackerId into \p rules.
QList<RecordChange> recurrenceChanges(const RecordId &trackerId, const QList<Recurrence> &rules,
                                      QMap<RecordId, Fields> stored);

} // namespace daybook

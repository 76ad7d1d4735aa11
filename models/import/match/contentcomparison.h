#pragma once

#include "models/tracker/tracker.h"

// Compares the contents of a row and an entry. See "Identity" in import.md.

namespace daybook {

/// Describes how the values of a row relate to those of an entry.
struct ValueComparison
{
    bool hasEqual = false; ///< without any values, the notes are compared
    bool hasDifferent = false;
    bool hasAdditional = false; ///< the row has a value other than 0 that the entry lacks

    ValueComparison(const Tracker &tracker, const EntryFields &row, const EntryFields &entry);
    bool agree() const { return hasEqual && !hasDifferent; }
};

struct ComparedRow
{
    const EntryFields &fields;
    bool hasSource = false;     ///< its file names an account, or gives each row an id
    bool namesTracker = false;  ///< as in Daybook's export for spreadsheets
    bool isAloneAtTime = false; ///< the file and the tracker each have only one entry at its time
};

/// An entry with the minute or the day of the row.
struct ComparedEntry
{
    const EntryFields &fields;
    bool isImported = false;
    bool isRevision = false;      ///< `fields` are an earlier state of the entry
    bool isPairCandidate = false; ///< it may be the same payment as a row of another day
};

/// The result of compareContents(). An entry goes to the row with the earliest verdict.
enum class Verdict {
    // The row is skipped.
    Repeated, ///< the entry has all values of the row, and its note
    // The user is asked.
    SameValues,      ///< but the row has another note or a further value
    SameTimeAndText, ///< but other values
    SameTime,        ///< and no other row or entry has that time
    // The row is new.
    LeftToPairs, ///< the matcher for payments compares the two
    OutdatedRevision,
    OtherEvent,
};

Verdict compareContents(const Tracker &tracker, const ComparedRow &row, const ComparedEntry &entry);

/// Describes how a row relates to the entry that has its id.
struct KnownRow
{
    bool isChanged = false;     ///< no state of the entry has the date and the values of the row
    bool isDistant = false;     ///< the dates are further apart than the source would move a row
    bool differsWholly = false; ///< in the date, the note and all values
};

/// Compares \p row with \p states: the entry, followed by its revisions. Dates that are at most
/// \p toleratedDays apart are equal.
KnownRow compareKnownRow(const Tracker &tracker, const EntryFields &row, const QList<Fields> &states,
                         int toleratedDays);

/// Returns true if \p a and \p b have the same second, or the same date and no time.
bool isSameTime(const EntryTime &a, const EntryTime &b);
/// Returns true if \p entry, which has the date of \p row, may record the same event at another time.
bool isSameEvent(const Tracker &tracker, const EntryFields &row, const EntryFields &entry);
/// Returns \p row as a transfer or as income if \p entry is one. A statement does not show the difference.
EntryFields countedLike(const Tracker &tracker, const EntryFields &row, const EntryFields &entry);

} // namespace daybook

#pragma once

#include "app/cli/commandline.h"
#include "app/cli/console.h"
#include "app/cli/dateargument.h"
#include "app/profile/accountselector.h"
#include "models/query/entryfilter.h"
#include "models/tracker/tracker.h"

// Options and value parsers that commands in several files use.

namespace daybook {

/// Returns true if \p text has only digits, signs and separators, and so names no unit.
bool isBareNumber(const QString &text);
/// Returns true if a bare number for \p field is ambiguous: the field has had another unit, for which a
/// script may have been written. Always false if standard input is a terminal.
bool needsExplicitUnit(const TrackerField &field);
/// Returns \p tracker for parsing: bare numbers are in that element of \p units which their field accepts.
/// Fails if no field accepts an element. Never save the result.
Result<Tracker> withInputUnits(Tracker tracker, const QStringList &units);

/// Parses a value of \p field. Fails with InvalidArgument.
///
/// If standard input is a terminal and the locale has a decimal comma, accepts `1,5` and `1.5`, and rejects
/// the ambiguous `1.500`. Otherwise, rejects commas, so that a script has the same effect on every system. A
/// bare number is in the display unit. It is rejected if the field needsExplicitUnit().
Result<Quantity> parseValueArgument(const TrackerField &field, const QString &text);
/// Assigns the splitValues() of \p text to the visible fields. An omitted value is kept, and `-` removes it.
///
/// An amount of money replaces the previous amount, and has the sign that a user types; see withTypedSign().
/// `/12` is income, `12/` is spending, and `12` keeps the kind of the previous amount.
Result<void> assignValues(const Tracker &tracker, const QString &text, EntryValues &values);
/// Works like assignValues() for the \p words of the argument VALUE. Fails if a word is empty, as an unset
/// shell variable is.
Result<void> assignValueWords(const Tracker &tracker, const QStringList &words, EntryValues &values);

/// Returns the canonicalUnit() of \p text. Fails and lists the codes if several currencies share that symbol.
Result<QString> parseUnit(const QString &text);
Result<Schedule> parseSchedule(const QString &text); ///< see Schedule::toString()
Result<QString> parseServerOrigin(const QString &text);

/// Adds `--tracker`.
template<typename Target>
void addTrackerOption(Command command, const char *help, Target &name)
{
    command.addOption("--tracker", "TRACKER", help, name, parseNonEmpty);
}

/// Adds the required argument TRACKER.
inline void addTrackerArgument(Command command, QString &name)
{
    command.addArgument("TRACKER", "The name of the tracker", name);
}

/// Adds `--map`; see confirmMapping().
inline void addMapOption(Command command, QStringList &assignments)
{
    command.addListOption("--map", "FROM=TO", "Assign a field to one of the other tracker", assignments,
                          parseText);
}

/// Adds `--unit`; see withInputUnits().
void addUnitOption(Command command, QStringList &units);
/// Adds `--note` and `--note-file`.
void addNoteOptions(Command command, std::optional<QString> &note);
/// Adds an option whose value is a DATE.
Option addDateOption(Command command, const char *name, const std::string &help, DateArgument &date);

/// The days that `--from`, `--to` and `--period` select.
struct RangeArguments
{
    DateArgument from;
    DateArgument to;
    DateArgument period;

    bool isEmpty() const { return from.isNull() && to.isNull() && period.isNull(); }
    /// Fails with InvalidArgument if `--from` is after `--to`. An omitted limit is null.
    Result<DateRange> days(const Present &present) const;
    /// Returns a filter for the entries of days().
    Result<EntryFilter> toFilter(const Present &present) const;
};

void addRangeOptions(Command command, RangeArguments &range);
/// Adds `--timeout` to a command that syncs.
void addTimeoutOption(Command command, std::optional<int> &seconds);
/// Adds `--username`, `--server` and `--account-id`.
void addAccountSelection(Command command, AccountSelector &account);

} // namespace daybook

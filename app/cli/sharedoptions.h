#pragma once

#include "app/cli/commandline.h"
#include "app/cli/console.h"
#include "app/profile/accountselector.h"
#include "models/entry/entryfilter.h"
#include "models/tracker/tracker.h"

// Options and value parsers that commands in several files use.

namespace daybook {

/// Parses a value of \p field. Fails with InvalidArgument.
///
/// Ignores the locale and rejects commas, so that a script has the same effect on every system.
/// A number without a unit is in the stored unit, so that the display unit does not affect scripts.
Result<Quantity> parseValueArgument(TrackerField field, const QString &text);
/// Warns if \p text is a bare number, and the display unit of \p field is not its stored unit.
void warnAboutStoredUnit(Console &console, const TrackerField &field, const QString &text);
/// Assigns \p texts to the visible fields by position. If \p isOldMeter is true, they are the last readings
/// of a replaced meter.
Result<void> assignValues(Console &console, const Tracker &tracker, const QStringList &texts, bool isOldMeter,
                          EntryFields &entry);

Result<QDate> parseDate(const QString &text);
Result<Schedule> parseSchedule(const QString &text); ///< see Schedule::toString()
Result<QString> parseServerOrigin(const QString &text);

/// Adds `--tracker` and its former name, `--category`.
template<typename Target>
void addTrackerOption(Command command, const char *help, Target &name)
{
    const Option tracker = command.addOption("--tracker", "NAME", help, name);
    command.addOption("--category", "NAME", "The same as --tracker", name).excludes(tracker);
}

/// Adds `--map`; see confirmMapping().
inline void addMapOption(Command command, QStringList &assignments)
{
    command.addListOption("--map", "FROM=TO", "Assign a field to one of the other tracker", assignments,
                          parseText);
}

/// Adds `--from` and `--to`.
void addRangeOptions(Command command, EntryFilter &filter);
/// Fails with InvalidArgument if `--from` is after `--to`.
Result<void> checkDateRange(const EntryFilter &filter);
/// Adds `--timeout` to a command that syncs.
void addTimeoutOption(Command command, std::optional<int> &seconds);
/// Adds `--username`, `--server` and `--account-id`.
void addAccountSelection(Command command, AccountSelector &account);

} // namespace daybook

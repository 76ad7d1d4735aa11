#pragma once

#include "models/import/types/importtypes.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

/// Imports a file into \p database, or previews the import. Can be called in any thread. See import.md.
///
/// Nothing is written while the report has a question or lacks a confirmation. Entries are added in small
/// transactions, so that other writers are not blocked. An interrupted import keeps the entries that were
/// added, and importing the file again adds the rest. \p progress receives the number of added entries.
ImportReport importFile(const DatabaseHandle &database, const ImportRequest &request,
                        const Progress &progress);

/// The numbers of entries that undoImport() affects.
struct UndoneImport
{
    qint64 removed = 0;
    qint64 reverted = 0;    ///< entries that a row has updated or was paired with
    qint64 overlapping = 0; ///< removed or reverted entries that another imported file contains too
    qint64 shared = 0;      ///< entries that stay because another device has imported them too
};

/// Deletes the entries that this device has added from the file of \p request, and reverts the entries that
/// it has updated or paired with rows. Hides the fields that only these entries have used.
/// Only counts them unless ImportRequest::writeEntries is true.
/// ImportOptions::tracker restricts them to a tracker.
///
/// Keeps an entry that has been edited, or that another device has uploaded first or has claimed. Fails with
/// an importFileError() if this device has no record of the import.
Result<UndoneImport> undoImport(const DatabaseHandle &database, const ImportRequest &request,
                                const Progress &progress);

} // namespace daybook

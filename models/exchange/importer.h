#pragma once

#include "models/io/importtypes.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Result>

#include <functional>

namespace daybook {

/// Imports a CSV or JSON file into \p database, or previews the import.
///
/// Entries are added in small transactions, so that other writers are not blocked. An interrupted import
/// keeps the entries that were added, and importing the file again adds the rest.
///
/// The tracker definitions in a JSON export are restored, unless the account has a definition with that key.
/// A complete CSV import saves its options for the next file with the same header.
ImportReport importFile(const DatabaseHandle &database, const ImportRequest &request,
                        const Progress &progress);

} // namespace daybook

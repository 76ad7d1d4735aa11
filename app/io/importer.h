#pragma once

#include "models/io/importtypes.h"

#include <functional>

namespace daybook {

class ProfilePaths;

/// Called regularly with the report so far and the completed fraction of the import, from 0 to 1.
/// Returns false to cancel the import.
using ImportProgress = std::function<bool(const ImportReport &, double)>;

/// Imports a CSV or JSON file into \p account, or previews the import.
///
/// Entries are added in small transactions, so that other writers are not blocked. An interrupted import
/// keeps the entries that were added, and importing the file again adds the rest.
///
/// The tracker definitions in a JSON export are restored, unless the account has a definition with that key.
/// A complete CSV import saves its options for the next file with the same header.
ImportReport importFile(const ProfilePaths &paths, AccountId account, const ImportRequest &request,
                        const ImportProgress &shouldContinue);

} // namespace daybook

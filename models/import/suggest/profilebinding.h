#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/read/table.h"

namespace daybook {

/// Returns \p profile with the column of each rule in \p table, and without the rules for absent columns. A
/// unit in the name of a column replaces that of its rule. Returns no value if the profile does not suit the
/// table.
std::optional<ImportProfile> bindProfile(ImportProfile profile, const Table &table);

} // namespace daybook

#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/read/table.h"

namespace daybook {

class EntryStore;

/// Returns true if ImportProfile::spendingSign gives the rows of \p table the direction that earlier payments
/// of \p tracker with the same descriptions have. \p amounts is the rule of the signed column.
bool hasKnownSigns(const EntryStore &store, const Tracker &tracker, const Table &table,
                   const ImportProfile &profile, const ColumnRule &amounts);

} // namespace daybook

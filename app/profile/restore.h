#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/RestoreReport>

namespace daybook {

/// Works like restoreBackup(), but a selected record keeps the newer data on which other records depend.
///
/// A tracker keeps its later fields and formulas, a rule its skipped days, and an entry its period and
/// imported row. If a tracker becomes active again, nothing is due for the time in which it was not.
Result<RestoreReport> restoreAccount(const DatabaseHandle &database, RestoreRequest request,
                                     const Progress &progress);

} // namespace daybook

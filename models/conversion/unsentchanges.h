#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Result>

namespace daybook {

/// Converts the unsent entries of an upgraded account again, now that it has the trackers and rules of the
/// server; see KnownDefinitions and Schema::reviseCarriedChanges. Also calls
/// removeCopiesOfConvertedEntries().
Result<QList<RecordId>> reviseUnsentEntries(const DatabaseHandle &database);

} // namespace daybook

#pragma once

#include "models/query/entryfilter.h"
#include "models/query/entryorder.h"

namespace daybook {

/// Selects the entries of an export. The default is everything, oldest first.
///
/// Entries whose deletion is pending are never exported.
struct ExportScope
{
    std::optional<EntryFilter> filter = {}; ///< selects the matching entries
    EntryOrder order = {};                  ///< applies only to `filter`
    QList<RecordId> ids = {};               ///< selects these entries in this order if there is no filter

    bool isEverything() const { return !filter && ids.isEmpty(); }

    bool operator==(const ExportScope &) const = default;
};

} // namespace daybook

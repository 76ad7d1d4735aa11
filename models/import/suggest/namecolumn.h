#pragma once

#include "models/import/suggest/tablemapper.h"

namespace daybook {

/// Gives each name in a column of \p columns a series of its own, if the destination of \p mapping has
/// ImportRules::nameHeaders, and sets TableMapping::hasTrackerPerName. The identity of the profile must be
/// set.
///
/// Returns a question if a column may have such names. \p index is the position of \p table in its file.
std::optional<ImportQuestion> applyNameColumn(TableMapping &mapping, const Table &table, int index,
                                              const QList<ColumnSummary> &columns,
                                              const TrackerList &trackers, const ImportOptions &options);

/// Gives each name in a Tracker column that the user has selected a series such as `Dose (Aspirin)`, unless
/// applyNameColumn() has separated the names.
void separateByChosenColumn(TableMapping &mapping);

} // namespace daybook

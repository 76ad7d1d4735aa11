#pragma once

#include "models/import/read/table.h"

#include <DaybookSync/Result>

namespace daybook {

/// Returns a table for a top-level array of objects, or for each array in a top-level object.
///
/// The members of a nested object become columns such as `value bpm`. The line of a row is its position.

Result<QList<Table>> readJsonTables(const QString &text);

} // namespace daybook

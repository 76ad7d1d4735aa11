#pragma once

#include "models/import/parsers/table.h"

#include <DaybookSync/Result>

namespace daybook {

/// Returns a table for a top-level array of objects, or for each array in a top-level object.
///
/// The members of a nested object become columns such as `value bpm`. The line of a row is its position.
/// A table can have no rows.
Result<QList<Table>> readJsonTables(const QByteArray &bytes);

} // namespace daybook

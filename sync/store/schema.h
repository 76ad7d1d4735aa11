#pragma once

#include <span>

namespace daybook {

/// Returns the statements that migrate the schema from \p version - 1 to \p version. Released statements must
/// never change.
std::span<const char *const> schemaChanges(int version);

} // namespace daybook

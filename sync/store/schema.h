#pragma once

#include <span>

namespace daybook {

/// The statements that lead from the version of the schema before \p version (1 and up) to it. Released ones
/// never change.
std::span<const char *const> schemaChanges(int version);

} // namespace daybook

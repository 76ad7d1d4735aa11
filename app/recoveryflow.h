#pragma once

#include "sync/core/result.h"

namespace daybook {

class ProfilePaths;

// For a person whose data file cannot be used, while there is no window and nobody has the store open. Each
// says whether to open it now.

/// Tells why, and does what the person chooses.
bool handleDatabaseError(const Error &error, const ProfilePaths &paths);
/// Rescues what is readable and tells what that is.
bool runRecovery(const ProfilePaths &paths);

} // namespace daybook

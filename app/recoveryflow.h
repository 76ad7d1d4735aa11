#pragma once

#include "sync/core/result.h"

namespace daybook {

class DataFolder;

// For a person whose data file cannot be used, while there is no window and nobody has the store open. Each
// says whether to open it now.

/// Tells why, and does what the person chooses.
bool helpWithStore(const Error &error, const DataFolder &folder);
/// Rescues what is readable and tells what that is.
bool rescueStore(const DataFolder &folder);

} // namespace daybook

#pragma once

#include "sync/record/collection.h"

namespace daybook {

/// Returns the collections that the Daybook programs store and sync.
const Schema &daybookSchema();

} // namespace daybook

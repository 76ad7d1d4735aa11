#pragma once

#include <DaybookSync/Collection>

namespace daybook {

/// Returns the collections that the Daybook programs store and sync.
const Schema &daybookSchema();

} // namespace daybook

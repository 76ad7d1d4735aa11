#pragma once

#include <DaybookSync/Collection>
#include <DaybookSync/Schema>

namespace daybook {

/// Returns the descriptor of the collection `profiles`, which holds the import profiles that the user has
/// confirmed. See "Confirmed profiles" in import.md.
const Collection &profileCollection();

/// Returns the collections that the Daybook programs store and sync.
const Schema &daybookSchema();

} // namespace daybook

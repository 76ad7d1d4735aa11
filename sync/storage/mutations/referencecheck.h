#pragma once

#include "sync/record/recordchange.h"

namespace daybook {

struct StoreContext;

/// Checks the references that the user has saved with \p changes. Call it at the end of their transaction, so
/// that the order of the changes does not matter. Only RecordChange::id and RecordChange::before are used.
///
/// Fails with InvalidArgument and names the field if a new reference refers to a missing record, or if
/// records that the server lacks require each other.
Result<void> checkSavedReferences(const StoreContext &context, const QList<RecordChange> &changes);

} // namespace daybook

#pragma once

#include "sync/record/collection.h"

/// \file
/// Decides which changes to the descriptor of an existing collection are allowed.

namespace daybook {

class Connection;

/// Returns true if \p collection has a field with the name, type and scale of \p field, and thus the same
/// columns.
bool hasColumnsOf(const Collection &collection, const Field &field);

/// Fails with InvalidArgument and names the field if replacing the layout \p stored with \p descriptor would
/// hide values or records, on this device or on another. Allows any change while the table is empty.
/// \p removed has the last descriptions of fields that earlier layouts had.
Result<void> checkDescriptorChanges(Connection &connection, const Collection &stored,
                                    const QList<Field> &removed, const Collection &descriptor);

} // namespace daybook

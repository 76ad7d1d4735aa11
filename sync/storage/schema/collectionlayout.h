#pragma once

#include "sync/record/collection.h"
#include "sync/record/schema.h"

/// \file
/// Keeps the table of each collection in step with its descriptor.
///
/// A *layout* is the part of a descriptor that the table `collections` stores: the indexes, the names of the
/// derived fields, and the fields with their types and limits, in the order of their columns.

namespace daybook {

class Connection;
class Transaction;

/// Returns the layouts in the attached \p database, oldest table first.
Result<QList<Collection>> readLayouts(Connection &connection,
                                      const QString &database = QStringLiteral("main"));
/// Records that the table of \p layout has been created or changed.
Result<void> storeLayout(Connection &connection, Transaction &, const Collection &layout);

/// Returns true if adaptLayouts() has nothing to change. Fails with StoreTooNew if the database has a
/// collection that \p schema lacks, and like checkDescriptorChanges().
Result<bool> hasCurrentLayouts(Connection &connection, const Schema &schema);

/// Creates the missing tables of \p schema, and adapts the columns and indexes of the other tables.
///
/// The values of a field that gains or loses its column move from or to `extra_fields`. Accounts with invalid
/// records in an adapted collection read the change feed again. Fails like hasCurrentLayouts().
Result<void> adaptLayouts(Connection &connection, Transaction &, const Schema &schema);

} // namespace daybook

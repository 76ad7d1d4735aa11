#pragma once

#include "app/server/storage/database.h"

#include <DaybookSync/Schema>

#include <QStringList>

namespace daybook::server {

/// Checks that records, idempotency records and change numbers are consistent. Never writes.
///
/// \returns one message per violation. Fails if the database at \p location cannot be read or does not have
/// the current schema, or if \p isCanceled interrupts the check.
Result<QStringList> checkIntegrity(const QString &location, const Schema &schema,
                                   const CancelCheck &isCanceled = {});

} // namespace daybook::server

#pragma once

#include <DaybookSync/Schema>

#include <QStringList>

namespace daybook::server {

/// Checks that records, idempotency records and change numbers are consistent. Never writes.
///
/// \returns one message per violation. Fails if the database at \p location cannot be read or does not have
/// the current schema.
Result<QStringList> checkIntegrity(const QString &location, const Schema &schema);

} // namespace daybook::server

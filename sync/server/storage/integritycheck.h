#pragma once

#include "sync/core/result.h"

#include <QStringList>

namespace daybook::server {

/// What is wrong with the database, a sentence each; empty where all is well. Records and entries must agree,
/// and every change of an account must have its number.
///
/// Never writes. Fails if the database at \p where cannot be read or does not have the current schema.
Result<QStringList> checkIntegrity(const QString &location);

} // namespace daybook::server

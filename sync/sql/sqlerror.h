#pragma once

#include "sync/core/result.h"

#include <QSqlError>

namespace daybook {

/// Maps an SQLite error to an ErrorKind and a message. No other code interprets SQLite result codes.
Error fromSqlError(const QSqlError &error);

/// Returns a Stale error: the data has changed since the caller read it.
Error staleError(const QString &detail);

/// Returns a StoreCorrupt error for a row with invalid content.
Error corruptRowError(const QString &detail);

} // namespace daybook

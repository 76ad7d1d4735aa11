#pragma once

#include "sync/core/result.h"

#include <QSqlError>

namespace daybook {

/// What an error of SQLite means to the program. The only place that knows SQLite's numbers.
Error fromSqlError(const QSqlError &error);

/// Things are not as they were when the caller decided.
Error staleError(const QString &detail);

/// A row that holds what this program never writes.
Error corruptRowError(const QString &detail);

} // namespace daybook

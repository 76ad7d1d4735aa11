#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/schema.h"

#include <QList>

/// \file
/// Reads an Operation from a row of `offline_operations` or `finished_operations`.

namespace daybook {

class Statement;

/// The values of the column `yields_to_server`.
enum class Yielding {
    None,
    Adopts, ///< Operation::yieldsToServer
    Merges, ///< Operation::isShared
};

/// Returns the comma-separated columns of `offline_operations` that readOperation() expects.
QString operationColumns();
/// Reads an unfinished operation and decodes its payload. An operation of a collection that \p schema lacks
/// is unreadable.
Result<Operation> readOperation(const Schema &schema, const Statement &row);

/// Returns the comma-separated columns of `finished_operations` that readFinishedOperation() expects.
QString finishedOperationColumns();
Result<Operation> readFinishedOperation(const Schema &schema, const Statement &row); ///< see readOperation()

/// Returns the sequence numbers of \p operations for `seq IN (SELECT value FROM json_each(?))`, which is much
/// faster than one statement per operation.
QList<qint64> sequenceNumbers(const QList<Operation> &operations);

} // namespace daybook

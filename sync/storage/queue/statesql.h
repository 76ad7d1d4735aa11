#pragma once

#include "sync/record/operation.h"

/// \file
/// SQL predicates for the column `state` of an operation, for use as `"WHERE state " SQL_IS_PENDING`.
///
/// SQLite uses a partial index only if the statement repeats the index's condition literally, so these values
/// cannot be bound as parameters. They are macros because QStringLiteral() accepts only string literals.

#define SQL_IS_PENDING "= 0"
#define SQL_IS_SENDING "= 1"
#define SQL_IS_RETRY_WAITING "= 2"
#define SQL_IS_REJECTED "= 3"
#define SQL_IS_CONFLICT "= 4"
#define SQL_IS_QUARANTINED "= 5"
#define SQL_IS_DONE "= 6"
#define SQL_IS_PENDING_OR_RETRY_WAITING "IN (0, 2)"
#define SQL_IS_FAILED "BETWEEN 3 AND 5" ///< rejected, in conflict or quarantined
#define SQL_IS_ABANDONED "> 6"          ///< superseded or discarded

/// A condition on the whole row: the last attempt of the operation exceeded the account's quota.
#define SQL_HAS_QUOTA_ERROR "last_error_code = 'QUOTA_EXCEEDED'"

namespace daybook {

static_assert(int(OperationState::Pending) == 0 && int(OperationState::Sending) == 1 &&
              int(OperationState::RetryWaiting) == 2 && int(OperationState::PermanentFailed) == 3 &&
              int(OperationState::Conflict) == 4 && int(OperationState::Quarantined) == 5 &&
              int(OperationState::Done) == 6);

} // namespace daybook

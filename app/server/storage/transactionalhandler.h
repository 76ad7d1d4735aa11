#pragma once

#include "app/server/common/request.h"
#include "app/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Handles a request within a transaction.
using TransactionalHandler = std::function<ServerResponse(Transaction &)>;

/// Returns a task that runs \p handler and passes its response to \p respond after the commit. If the
/// transaction fails, passes storageErrorResponse() instead.
TransactionExecutor::Task makeTask(TransactionalHandler handler, ResponseCallback respond);

/// Returns the error response for a transaction that did not commit.
ServerResponse storageErrorResponse(TransactionExecutor::Outcome outcome);
/// Returns a StoreUnavailable error unless \p outcome is Committed.
Result<void> toResult(TransactionExecutor::Outcome outcome);

} // namespace daybook::server

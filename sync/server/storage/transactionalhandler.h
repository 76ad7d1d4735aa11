#pragma once

#include "sync/server/common/request.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Answers a request within one transaction.
using TransactionalHandler = std::function<ServerResponse(Transaction &)>;

/// The work whose reply goes to \p done when the transaction has ended.
TransactionExecutor::Task makeTask(TransactionalHandler handler, ResponseCallback respond);

/// The reply where the storage did not do what was asked of it.
ServerResponse storageErrorResponse(TransactionExecutor::Outcome outcome);

} // namespace daybook::server

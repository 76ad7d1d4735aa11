#pragma once

#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Deletes the account \p username and all of its data.
Result<void> removeAccount(TransactionExecutor &executor, const QString &username);

} // namespace daybook::server

#pragma once

#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Takes an account away with all that is its own. Its sessions end first; the rest goes in steps so short
/// that no writer waits for them. Where that is cut short nobody can sign in to what is left, and the next
/// time removes it.
Result<void> removeAccount(TransactionExecutor &executor, const QString &username);

} // namespace daybook::server

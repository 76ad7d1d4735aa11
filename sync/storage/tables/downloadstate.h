#pragma once

#include "sync/core/ids.h"
#include "sync/core/result.h"

/// \file
/// Tracks whether an account has all records of its server. The cursor alone does not show this, because it
/// is stored after each page of the change feed, and outlasts a sign-out.

namespace daybook {

class Connection;
class Transaction;

/// Returns true if the last stored page ended the change feed of \p account, unless the account has signed in
/// or its cursor was reset since.
Result<bool> isDownloadComplete(Connection &connection, AccountId account);
QString isDownloadCompleteSql(AccountId account); ///< selects isDownloadComplete()
/// Records whether the cursor of \p account is known to be at the end of the change feed.
Result<void> setDownloadComplete(Connection &connection, Transaction &, AccountId account, bool isComplete);

} // namespace daybook

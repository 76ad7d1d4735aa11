#pragma once

#include "app/server/storage/transaction.h"

// Distinguishes an account that the database has lost from an account that was removed on purpose. Another
// user can take the username of a removed account, and must not get the entries that a phone keeps for it.

namespace daybook::server {

/// Followed by a hash of the public ID, names the row in `meta` that recordAccountRemoval() adds.
inline constexpr QLatin1StringView removedIdPrefix("removed_id ");

/// Records that the account with the public ID \p accountId is being removed. Stores only a hash of the ID.
void recordAccountRemoval(Transaction &transaction, const QString &accountId);

/// Returns true if the database has neither the account \p accountId nor a record of its removal.
bool isAccountLost(Transaction &transaction, const QString &accountId);

} // namespace daybook::server

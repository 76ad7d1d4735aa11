#pragma once

#include "app/server/storage/transaction.h"

namespace daybook::server {

/// The bytes that a record counts toward the quota in addition to its fields. A tombstone counts nothing, but
/// the idempotency record of its deletion does. Changing either overhead requires a migration.
inline constexpr qint64 recordOverheadBytes = 250;
/// The bytes that an idempotency record counts toward the quota in addition to its response body.
inline constexpr qint64 operationOverheadBytes = 50;

/// A row of the table `account_state`: the counters that change together with the records of an account.
///
/// With Citus, the row is on the same worker as the records, so that a failover cannot separate them.
struct AccountState
{
    enum class Locking { None, ForUpdate };

    qint64 lastChange = 0;    ///< the latest change number, which orders the change feed
    qint64 lowestVersion = 1; ///< the lowest version that a write may assign; a restore raises it
    qint64 storedBytes = 0;   ///< the usage that the quota limits

    /// Returns the state of \p actorId. Returns nothing if the row is missing and create() returns false.
    static std::optional<AccountState> read(Transaction &transaction, qint64 actorId,
                                            Locking locking = Locking::None);
    /// Inserts the row for a new account, or for an account that is newer than a promoted replica of its
    /// worker. Returns false if the account is being removed, or if the transaction must restart as a write.
    static bool create(Transaction &transaction, qint64 actorId);
};

} // namespace daybook::server

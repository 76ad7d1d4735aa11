#pragma once

#include "app/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Followed by an actor ID, names the row in `meta` that records the removal of an account from an SQLite
/// database. The value is `pending` until eraseRemovedAccounts() has succeeded. The row then stays, because
/// it distinguishes a removal from a loss of data.
inline constexpr QLatin1StringView removalMarkerPrefix("removed_account ");

/// Records that all rows of \p actorId are deleted. Does nothing for PostgreSQL.
void addRemovalMarker(Transaction &transaction, qint64 actorId);

/// Rewrites an SQLite database and empties its write-ahead log, if a removal is pending. Both files keep the
/// bytes of deleted rows until then. Other writers must wait for the rewrite. Does nothing for PostgreSQL.
///
/// Fails if the disk is full, if another connection reads for several seconds, or if a stop is requested. The
/// removals then stay pending. Must not be called on an executor thread.
TransactionExecutor::Outcome eraseRemovedAccounts(TransactionExecutor &executor,
                                                  const std::stop_token &stopToken = {});

} // namespace daybook::server

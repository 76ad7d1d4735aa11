#pragma once

#include "app/server/storage/transactionexecutor.h"

#include <QSet>

namespace daybook::server {

/// Followed by an actor ID, names the row in `meta` that records the removal of an account from an SQLite
/// database. The value is `pending` until eraseRemovedAccounts() has succeeded. The row then stays, because
/// it distinguishes a removal from a loss of data.
inline constexpr QLatin1StringView removalMarkerPrefix("removed_account ");

/// Followed by an actor ID, names the temporary account with which rows without an account are deleted. Their
/// account may have been lost through damage, so it does not count as removed, and the copies keep it.
inline constexpr QLatin1StringView orphanAccountPrefix("orphan ");

/// Records that all rows of \p actorId are deleted. Call it before deleting the row in `accounts`. Does
/// nothing for PostgreSQL.
void addRemovalMarker(Transaction &transaction, qint64 actorId);

/// Rewrites an SQLite database and empties its write-ahead log, if a removal is pending. Both files keep the
/// bytes of deleted rows until then. Other writers must wait for the rewrite. Does nothing for PostgreSQL.
///
/// Fails if the disk is full, if another connection reads for several seconds, or if a stop is requested. The
/// removals then stay pending. Must not be called on an executor thread.
TransactionExecutor::Outcome eraseRemovedAccounts(TransactionExecutor &executor,
                                                  const std::stop_token &stopToken = {});

/// The accounts of an SQLite database, by actor ID.
struct AccountInventory
{
    qint64 epochStart = 0;             ///< the Unix time of the last restore, or else of the oldest account
    QHash<qint64, qint64> lastChanges; ///< AccountState::lastChange of the accounts that are not removed
    QSet<qint64> removed;              ///< includes the accounts whose removal has only begun
    QSet<qint64> erased;               ///< the removed accounts of which the files contain no data

    QSet<qint64> present() const { return {lastChanges.keyBegin(), lastChanges.keyEnd()}; }
};

/// Reads the SQLite database \p path, which may have an older schema, without modifying it.
Result<AccountInventory> readAccountInventory(const QString &path);

/// Deletes the accounts \p actorIds from the SQLite database \p path, records their removal, and rewrites the
/// file. Changes nothing if they are already erased, or if the file is empty or has an unreleased schema.
///
/// \returns false if the file is damaged or not writable, or for a reason of eraseRemovedAccounts(). After a
/// failure or a crash, the other accounts are intact, and the call can be repeated.
bool eraseAccounts(const QString &path, const QSet<qint64> &actorIds, const std::stop_token &stopToken = {});

} // namespace daybook::server

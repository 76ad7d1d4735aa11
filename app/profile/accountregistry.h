#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/core/progress.h"
#include "sync/core/result.h"

#include <QList>

#include <functional>

namespace daybook {

class ProfilePaths;
enum class ExistingFile;

// Account operations on a data folder. Each function opens its own database connection, so it can run on any
// thread and sees changes made by other processes.

/// Returns the signed-in account, or the local-only account if no user is signed in.
Result<Account> currentAccount(const ProfilePaths &paths);
/// Returns the accounts that have ever signed in, most recent first.
Result<QList<Account>> serverAccounts(const ProfilePaths &paths);
/// Marks \p account as signed in and makes it the current account. Returns the account with its local id.
Result<Account> setCurrentAccount(const ProfilePaths &paths, const Account &account);
/// Returns the account that \p remote appears to be, but that has another address. See
/// AccountRepository::atOtherAddress().
Result<std::optional<Account>> accountAtOtherAddress(const ProfilePaths &paths, const Account &remote);
/// Returns true if \p remote has signed in at its address before, and has not been moved since.
Result<bool> isKnownAccount(const ProfilePaths &paths, const Account &remote);

/// The result of changeServerAddress().
struct ServerChange
{
    Account account;
    /// A second account that existed for the new address. The caller passes it to moveLocalEntries().
    std::optional<AccountId> duplicate;
};
/// Moves account \p id to the address of \p remote, and signs it in like setCurrentAccount().
///
/// Remove the tokens for the previous address first, because nothing refers to that address afterward.
Result<ServerChange> changeServerAddress(const ProfilePaths &paths, AccountId id, const Account &remote);
/// Allows moveLocalEntries() to move the entries of \p source into \p target. See
/// AccountRepository::markReplaced().
Result<void> markReplaced(const ProfilePaths &paths, AccountId source, AccountId target);
/// Marks account \p id as signed out and returns the new current account.
///
/// The entries and the queue of the account are kept, but are no longer synced. The caller must end the
/// session with SignOutJob.
Result<Account> markSignedOut(const ProfilePaths &paths, AccountId id);
/// Records that the tokens of the signed-out account \p id have been removed.
Result<void> clearPendingRevocation(const ProfilePaths &paths, AccountId id);
/// Returns the signed-out accounts whose tokens have not been removed yet.
Result<QList<Account>> accountsWithPendingSignOut(const ProfilePaths &paths);

/// Marks account \p id as signed out and schedules the removal of its data. The caller must end the session
/// with SignOutJob, and call finishRemovals(). See AccountRepository::scheduleRemoval().
Result<void> scheduleRemoval(const ProfilePaths &paths, AccountId id, bool isLossConfirmed);
/// Erases the scheduled accounts from all files of the data folder. See finishPendingRemovals().
Result<void> finishRemovals(const ProfilePaths &paths);
/// Completes the erasure of removed accounts and discarded changes that an earlier process left unfinished.
///
/// Fails only if a removal is incomplete. The caller sees other errors when it uses the database.
Result<void> resumeRemovals(const ProfilePaths &paths);

/// Describes the data in a folder that does not belong to the current account.
struct ProfileSummary
{
    QList<SignedOutAccountSummary> signedOutAccounts; ///< signed-out accounts that have data
    qint64 localEntryCount = 0;                       ///< number of entries that moveLocalEntries() can move
    Account lastAccount;                              ///< the account that signed in most recently
    bool hasReplacedEntries = false; ///< localEntryCount includes entries of a replaced account
};
Result<ProfileSummary> profileSummary(const ProfilePaths &paths);

/// Returns the unsynced records of account \p id. If \p exportPath is not empty, returns only the entries and
/// writes them to that file.
Result<QList<Record>> exportUnsynced(const ProfilePaths &paths, AccountId id, const QString &exportPath,
                                     ExistingFile existing);
/// Discards the changes to the records in \p unsynced.
///
/// If \p isExported is true, operations that may have reached the server stay queued until the account signs
/// in again.
Result<void> discardUnsynced(const ProfilePaths &paths, AccountId id, const QList<Record> &unsynced,
                             bool isExported);
/// Moves the entries of the local-only account, and of any deleted account that account \p id replaces, into
/// account \p id. Works in batches until \p progress cancels it. If \p onlySource is set, moves only
/// the entries of that account.
/// \returns the number of moved records, including trackers and settings.
Result<qint64> moveLocalEntries(const ProfilePaths &paths, AccountId id, const Progress &progress,
                                std::optional<AccountId> onlySource = {});
/// Returns the number of records in the collections of \p schema that moveLocalEntries() has not moved into
/// the current account yet.
Result<qint64> remainingRecordCount(const ProfilePaths &paths, const Schema &schema,
                                    std::optional<AccountId> onlySource);

} // namespace daybook

#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QList>

#include <functional>

namespace daybook {

class ProfilePaths;
enum class ExistingFile;

// Whose entries are recorded on a data folder. Each opens the store for itself, so that any program on the
// folder sees what another one decided.

Result<Account> currentAccount(const ProfilePaths &folder);
/// The account of a fresh sign-in becomes the current one; gives it with its local id.
Result<Account> setCurrentAccount(const ProfilePaths &folder, const Account &account);
/// Nothing of the account is sent any more and everything of it is kept; gives the account that is current
/// now. Its session is to be ended: SignOutJob.
Result<Account> markSignedOut(const ProfilePaths &folder, AccountId id);
Result<void> markSessionEnded(const ProfilePaths &folder, AccountId id);
/// Accounts that were left, and whose session nobody has ended yet.
Result<QList<Account>> accountsWithPendingSignOut(const ProfilePaths &folder);

/// Who left what behind.
struct ProfileSummary
{
    QList<UnsyncedAccountSummary> unsyncedAccounts; ///< what waits for accounts to sign in again
    qint64 localEntryCount = 0;                     ///< that belong to no account
    Account lastAccount;                            ///< who signed in last
};
Result<ProfileSummary> profileSummary(const ProfilePaths &folder);

/// All that is unsynced, once it is written to \p exportPath (nowhere where that is empty).
Result<QList<Entry>> exportUnsynced(const ProfilePaths &folder, AccountId id, const QString &exportPath,
                                    ExistingFile existing);
/// Gives just these up. What was exported and may have reached the server
/// waits here for the account instead.
Result<void> discardUnsynced(const ProfilePaths &folder, AccountId id, const QList<Entry> &unsynced,
                             bool isExported);
/// Takes the words of what was given up out of the search index, also where a program was ended before it had
/// done so; for as long as \p goesOn says.
Result<void> purgeSearchIndex(const ProfilePaths &folder, const std::function<bool()> &shouldContinue);
/// Moves the entries that belong to no account into one, for as long as \p goesOn says after each piece;
/// gives how many.
Result<qint64> adoptLocalEntries(const ProfilePaths &folder, AccountId id,
                                 const std::function<bool()> &shouldContinue);

} // namespace daybook

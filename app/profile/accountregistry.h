#pragma once

#include "models/entry/signedoutaccount.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/Progress>
#include <DaybookSync/RecordDifference>

namespace daybook {

class ProfilePaths;
enum class ExistingFile;

// Daybook's additions to AccountManager: the other files of a data folder, exports and command lines. Each
// function opens its own database connection, so it can run on any thread.

/// Returns the options that the desktop application and `daybook-cli` share, so that both find the session.
AccountOptions accountOptions(const ProfilePaths &paths);

/// The reason why removing an account from this computer could lose data.
enum class RemovalRisk { None, FailedComparison, UnconfirmedRecords, JournalDraft };

/// Decides whether account \p id can be removed without the user's consent to a loss, which requires None.
/// Call it after AccountManager::compareWithServer(), because the user can write a draft in the meantime.
RemovalRisk removalRisk(const ProfilePaths &paths, AccountId id, const Result<ServerComparison> &comparison);
/// Calls AccountManager::finishRemovals(), and also erases the accounts from the other files of the folder.
/// \returns the damagedDatabaseFiles() if an account was removed. They may still contain its data.
Result<QStringList> finishRemovals(const ProfilePaths &paths);
/// Works like finishRemovals(), but calls AccountManager::resumeRemovals().
Result<QStringList> resumeRemovals(const ProfilePaths &paths);
/// Deletes the \p files that finishRemovals() has returned. The user must have confirmed that other accounts
/// can lose entries.
Result<void> deleteDamagedFiles(const QStringList &files);

/// Describes the data in a folder that does not belong to the current account.
struct ProfileSummary
{
    QList<SignedOutAccount> signedOutAccounts; ///< signed-out accounts that have data
    qint64 localEntryCount = 0;                ///< number of entries that moveLocalEntries() can move
    qint64 localRecordCount = 0;               ///< like localEntryCount, but with trackers and settings
    Account lastAccount;                       ///< the account that signed in most recently
    bool hasReplacedEntries = false;           ///< localRecordCount includes records of a replaced account
    QList<AccountId> sources = {}; ///< the local-only account, and the replaced accounts that have records
};
Result<ProfileSummary> profileSummary(const ProfilePaths &paths);
/// Works like profileSummary(), but does not count the records that moveLocalEntries() can move.
Result<ProfileSummary> summarizeAccounts(const ProfilePaths &paths);

/// Returns the unsynced records of account \p id. If \p exportPath is not empty, returns only the entries and
/// writes them to that file.
Result<QList<Record>> exportUnsynced(const ProfilePaths &paths, AccountId id, const QString &exportPath,
                                     ExistingFile existing, const Progress &progress = {});

/// The result of moveLocalEntries().
struct LocalMove
{
    qint64 recordCount = 0; ///< includes trackers and settings
    qint64 copyCount = 0;   ///< see removeImportedCopies()
};

/// Moves the records, the import history and the drafts of \p sources into account \p id, and renews the
/// daily snapshot. See AccountManager::transferRecords(). Download the account first, so that imported copies
/// of its entries can be removed.
Result<LocalMove> moveLocalEntries(const ProfilePaths &paths, AccountId id, const QList<AccountId> &sources,
                                   const Progress &progress = {});

} // namespace daybook

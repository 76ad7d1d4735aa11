#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QList>

#include <functional>

namespace daybook {

class DataFolder;
enum class ExistingFile;

// Whose entries are recorded on a data folder. Each opens the store for itself, so that any program on the
// folder sees what another one decided.

Result<Account> currentAccount(const DataFolder &folder);
/// The account of a fresh sign-in becomes the current one; gives it with its local id.
Result<Account> makeCurrent(const DataFolder &folder, const Account &account);
/// Nothing of the account is sent any more and everything of it is kept; gives the account that is current
/// now. Its session is to be ended: SessionEnd.
Result<Account> leaveAccount(const DataFolder &folder, AccountId id);
Result<void> sessionEnded(const DataFolder &folder, AccountId id);
/// Accounts that were left, and whose session nobody has ended yet.
Result<QList<Account>> sessionsToEnd(const DataFolder &folder);

/// Who left what behind.
struct LeftHere
{
    QList<KeptWork> kept;    ///< what waits for accounts to sign in again
    qint64 localEntries = 0; ///< that belong to no account
    Account latest;          ///< who signed in last
};
Result<LeftHere> leftHere(const DataFolder &folder);

/// All that is unsynced, once it is written to \p exportPath (nowhere where that is empty).
Result<QList<Entry>> exportUnsynced(const DataFolder &folder, AccountId id, const QString &exportPath,
                                    ExistingFile existing);
/// Gives just these up. What was exported and may have reached the server
/// waits here for the account instead.
Result<void> giveUp(const DataFolder &folder, AccountId id, const QList<Entry> &unsynced, bool isExported);
/// Takes the words of what was given up out of the search index, also where a program was ended before it had
/// done so; for as long as \p goesOn says.
Result<void> forgetWords(const DataFolder &folder, const std::function<bool()> &goesOn);
/// Moves the entries that belong to no account into one, for as long as \p goesOn says after each piece;
/// gives how many.
Result<qint64> adoptLocalEntries(const DataFolder &folder, AccountId id, const std::function<bool()> &goesOn);

} // namespace daybook

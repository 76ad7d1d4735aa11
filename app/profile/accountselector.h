#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QList>

namespace daybook {

class ProfilePaths;

/// What singles out one of the accounts that ever signed in on a data folder; what is empty fits all.
struct AccountSelector
{
    QString username;
    QString serverOrigin;
    QString accountId; ///< the server's; where that had several accounts of one name, one after the other

    bool isEmpty() const { return username.isEmpty() && serverOrigin.isEmpty() && accountId.isEmpty(); }
    bool matches(const Account &account) const;
    /// In the words of `daybook-cli`, as a shell takes them.
    QString toOptions() const;
};

/// The shortest that of \p all accounts only this one fits.
AccountSelector selectorFor(const Account &account, const QList<Account> &knownAccounts);

/// The account that \p choice is about; the current one where nothing is chosen. The error tells what there
/// is to choose from.
Result<Account> selectAccount(const ProfilePaths &folder, const AccountSelector &selector);

/// \p command of `daybook-cli` on this folder, to be pasted into a terminal.
QString cliCommandLine(const ProfilePaths &folder, const QString &command, const AccountSelector &selector);

} // namespace daybook

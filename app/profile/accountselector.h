#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/Credential>
#include <DaybookSync/Invitation>
#include <DaybookSync/Result>

#include <QStringList>

namespace daybook {

class AccountManager;

class ProfilePaths;

/// Selects one of the accounts that have signed in on a data folder. An empty field matches every account.
struct AccountSelector
{
    QString username;
    QString serverOrigin;
    QString accountId; ///< server-assigned id; distinguishes accounts that reused a user name

    bool isEmpty() const { return username.isEmpty() && serverOrigin.isEmpty() && accountId.isEmpty(); }
    bool matches(const Account &account) const;
    /// Returns the equivalent `daybook-cli` options, quoted for a POSIX shell.
    QString toOptions() const;
};

/// Returns the shortest selector that matches only \p account among \p knownAccounts.
AccountSelector selectorFor(const Account &account, const QList<Account> &knownAccounts);

/// Returns the account that matches \p selector, or the current account if \p selector is empty.
///
/// Fails unless exactly one account matches. The error lists the candidates.
Result<Account> selectAccount(const ProfilePaths &paths, const AccountSelector &selector);

/// Quotes \p word for a POSIX shell, or for PowerShell on Windows. Names can come from the server.
QString shellQuoted(QString word);
/// Returns a shell command that runs the `daybook-cli` \p command for this folder and account.
QString cliCommandLine(const ProfilePaths &paths, const QString &command, const AccountSelector &selector);
/// Returns the shell command that removes the data of the signed-out \p account from this folder, without a
/// comparison with the server.
Result<QString> removalCommandLine(const ProfilePaths &paths, const Account &account);
/// Returns the `set-server` command that moves the account with the id of \p remote to its address and \p
/// key.
QString serverChangeCommandLine(const ProfilePaths &paths, const Account &remote, const QByteArray &key = {});
/// Returns the link with which another computer signs in to \p account.
Invitation computerLink(const AccountManager &accounts, const Account &account);

enum class CommandLayout { OneLine, Wrapped };
/// Returns a shell command that uses an API token with \p scope.
/// If \p secret is empty, the command reads the token from the variable `TOKEN`.
QString exampleTokenCommand(const Invitation &server, AccessScope scope, const QString &secret,
                            CommandLayout layout);

} // namespace daybook

#include "app/profile/accountselector.h"

#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "sync/store/accountrepository.h"

#include <QRegularExpression>

#include <algorithm>

namespace daybook {

namespace {

/// Names come from servers, and may hold what means something to a shell.
QString quoted(const QString &word)
{
    static const QRegularExpression plain(QStringLiteral("^[\\w.:/@][\\w.:/@-]*$"));
    return plain.match(word).hasMatch()
               ? word
               : QLatin1Char('\'') + QString(word).replace(QLatin1Char('\''), QLatin1String("'\\''")) +
                     QLatin1Char('\'');
}

bool isSameName(const QString &one, const QString &other)
{
    return one.compare(other, Qt::CaseInsensitive) == 0; // as servers see it
}

QString listed(const QList<Account> &accounts, const QList<Account> &all)
{
    QStringList texts;
    for (const Account &account : accounts)
        texts += choiceOf(account, all).toOptions() +
                 (account.signedIn ? QStringLiteral(" (signed in)") : QStringLiteral(" (signed out)"));
    return texts.join(QStringLiteral(", "));
}

} // namespace

bool AccountChoice::fits(const Account &account) const
{
    return (username.isEmpty() || isSameName(username, account.username)) &&
           (serverOrigin.isEmpty() || serverOrigin == account.serverOrigin) &&
           (accountId.isEmpty() || accountId == account.serverAccountId);
}

QString AccountChoice::toOptions() const
{
    QStringList words;
    for (const auto &[option, value] :
         {std::pair("--username", username), {"--server", serverOrigin}, {"--account-id", accountId}})
        if (!value.isEmpty())
            words << QString::fromLatin1(option) << quoted(value);
    return words.join(QLatin1Char(' '));
}

AccountChoice choiceOf(const Account &account, const QList<Account> &all)
{
    for (const AccountChoice &choice :
         {AccountChoice{account.username, {}, {}}, {account.username, account.serverOrigin, {}}})
        if (std::count_if(all.begin(), all.end(),
                          [&choice](const Account &other) { return choice.fits(other); }) == 1)
            return choice;
    return {account.username, {}, account.serverAccountId};
}

Result<Account> chosenAccount(const DataFolder &folder, const AccountChoice &choice)
{
    if (choice.isEmpty())
        return currentAccount(folder);
    const auto connection = Connection::open(folder.databasePath());
    const auto all =
        connection ? AccountRepository(**connection).known() : Result<QList<Account>>(connection.error());
    if (!all)
        return all.error();
    QList<Account> fitting;
    for (const Account &account : *all)
        if (choice.fits(account))
            fitting.append(account);
    if (fitting.size() == 1)
        return fitting.first();
    if (all->isEmpty())
        return Error{ErrorKind::NotFound, QStringLiteral("nobody ever signed in here")};
    return Error{ErrorKind::InvalidArgument,
                 fitting.isEmpty()
                     ? QStringLiteral("no such account signed in here; there is %1").arg(listed(*all, *all))
                     : QStringLiteral("several accounts fit; choose one: %1").arg(listed(fitting, *all))};
}

QString commandLine(const DataFolder &folder, const QString &command, const AccountChoice &choice)
{
    QString text = QStringLiteral("daybook-cli ");
    if (folder.path() != DataFolder({}).path())
        text += QStringLiteral("--data %1 ").arg(quoted(folder.path()));
    return text + command + QLatin1Char(' ') + choice.toOptions();
}

} // namespace daybook

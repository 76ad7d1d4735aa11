#include "app/profile/accountselector.h"

#include "app/profile/profilepaths.h"
#include "sync/internal/filesystem.h"

#include <DaybookSync/AccountManager>

#include <QDate>
#include <QRegularExpression>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool isSameUsername(const QString &left, const QString &right)
{
    return left.compare(right, Qt::CaseInsensitive) == 0; // The server also ignores case.
}

QString describeAccounts(const QList<Account> &accounts, const QList<Account> &knownAccounts)
{
    QStringList descriptions;
    for (const Account &account : accounts) {
        const QString state = account.signedIn ? u" (signed in)"_s : u" (signed out)"_s;
        descriptions += selectorFor(account, knownAccounts).toOptions() + state;
    }
    return descriptions.join(u", "_s);
}

} // namespace

QString shellQuoted(QString word)
{
    static const QRegularExpression safePattern(u"^[\\w.:/][\\w.:/@-]*$"_s);
    static const QRegularExpression specialInDoubleQuotes(u"[\"“”„$`%\\\\]"_s);
    static const QRegularExpression singleQuote(u"(['‘’‚‛])"_s);
    if (word.contains(safePattern))
        return word;
    if (!isWindows)
        return u'\'' + word.replace(u'\'', "'\\''"_L1) + u'\'';
    if (!word.contains(specialInDoubleQuotes)) // This form also works in the Command Prompt.
        return u'"' + word + u'"';
    return u'\'' + word.replace(singleQuote, uR"(\1\1)"_s) + u'\'';
}

bool AccountSelector::matches(const Account &account) const
{
    return (username.isEmpty() || isSameUsername(username, account.username)) &&
           (serverOrigin.isEmpty() || serverOrigin == account.serverOrigin) &&
           (accountId.isEmpty() || accountId == account.serverAccountId);
}

QString AccountSelector::toOptions() const
{
    QStringList words;
    for (const auto &[option, value] :
         {std::pair("--username", username), {"--server", serverOrigin}, {"--account-id", accountId}})
        if (!value.isEmpty())
            words << QString::fromLatin1(option) << shellQuoted(value);
    return words.join(QLatin1Char(' '));
}

AccountSelector selectorFor(const Account &account, const QList<Account> &knownAccounts)
{
    for (const AccountSelector &selector :
         {AccountSelector{account.username, {}, {}}, {account.username, account.serverOrigin, {}}})
        if (std::count_if(knownAccounts.begin(), knownAccounts.end(),
                          [&selector](const Account &other) { return selector.matches(other); }) == 1)
            return selector;
    return {account.username, {}, account.serverAccountId};
}

Result<Account> selectAccount(const ProfilePaths &paths, const AccountSelector &selector)
{
    if (selector.isEmpty())
        return AccountManager(paths.database()).current();
    TRY_ASSIGN(const auto knownAccounts, AccountManager(paths.database()).serverAccounts());
    QList<Account> matchingAccounts;
    for (const Account &account : knownAccounts)
        if (selector.matches(account))
            matchingAccounts.append(account);
    if (matchingAccounts.size() == 1)
        return matchingAccounts.first();
    if (knownAccounts.isEmpty())
        return Error{ErrorKind::NotFound, u"No account has been used with this data folder. Omit --username, "
                                          "--server and --account-id to use the local entries."_s};
    if (matchingAccounts.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"No account matches. Select one of these accounts: %1."_s.arg(
                         describeAccounts(knownAccounts, knownAccounts))};
    return Error{ErrorKind::InvalidArgument, u"Several accounts match. Select one of them: %1."_s.arg(
                                                 describeAccounts(matchingAccounts, knownAccounts))};
}

QString cliCommandLine(const ProfilePaths &paths, const QString &command, const AccountSelector &selector)
{
    QString text = u"daybook-cli "_s;
    if (paths.path() != ProfilePaths({}).path())
        text += u"--data %1 "_s.arg(shellQuoted(paths.path()));
    return text + command + QLatin1Char(' ') + selector.toOptions();
}

QString serverChangeCommandLine(const ProfilePaths &paths, const Account &remote, const QByteArray &key)
{
    const QString target =
        key.isEmpty() ? remote.serverOrigin : Invitation{.server = remote.serverOrigin, .key = key}.link();
    return cliCommandLine(paths, u"set-server "_s + shellQuoted(target), {{}, {}, remote.serverAccountId});
}

Invitation computerLink(const AccountManager &accounts, const Account &account)
{
    return {.server = account.serverOrigin,
            .username = account.username,
            .key = accounts.trustedKey(account.serverOrigin)};
}

Result<QString> removalCommandLine(const ProfilePaths &paths, const Account &account)
{
    TRY_ASSIGN(const auto knownAccounts, AccountManager(paths.database()).serverAccounts());
    return cliCommandLine(paths, u"sign-out --remove-data --force"_s, selectorFor(account, knownAccounts));
}

QString exampleTokenCommand(const Invitation &server, AccessScope scope, const QString &secret,
                            CommandLayout layout)
{
    const bool isWrapped = layout == CommandLayout::Wrapped;
    const bool isReading = scope == AccessScope::ReadOnly;
    const QLatin1StringView path = isReading ? "/v1/changes"_L1 : "/v1/readings"_L1;
    const QString url = shellQuoted(server.server + path);
    const QString bearer = isWindows ? u"Bearer "_s : u"Authorization: Bearer "_s;
    const QString authorization =
        secret.isEmpty() ? uR"("%1$TOKEN")"_s.arg(bearer) : shellQuoted(bearer + secret);
    const QString key = "weight-"_L1 + QDate::currentDate().toString(Qt::ISODate);
    const QString body = uR"('{"tracker": "Weight", "value": 72.4}')"_s;
    // With a pinned key, --insecure only skips the checks of the authority and the name.
    const QString pin = "--insecure --pinnedpubkey "_L1 +
                        shellQuoted("sha256//"_L1 + QString::fromLatin1(server.key.toBase64()));
    if (isWindows && !server.key.isEmpty()) { // Invoke-RestMethod cannot pin a key.
        const QString header = secret.isEmpty() ? uR"("Authorization: Bearer $TOKEN")"_s
                                                : shellQuoted("Authorization: Bearer "_L1 + secret);
        const QString command = u"curl.exe %1 %2 -H %3"_s.arg(url, pin, header);
        return isReading ? command
                         : u"%1 | %2 -H 'Idempotency-Key: %3' --json '@-'"_s.arg(body, command, key);
    }
    if (isWindows) { // Windows PowerShell removes the quotes from a JSON argument of curl.
        const QString keyHeader = isReading ? QString() : u"; 'Idempotency-Key'='%1'"_s.arg(key);
        QStringList parts{"Invoke-RestMethod "_L1 + url,
                          u"-Headers @{Authorization=%1%2}"_s.arg(authorization, keyHeader)};
        if (!isReading)
            parts << u"-Method Post -ContentType application/json"_s << "-Body "_L1 + body;
        return parts.join(isWrapped ? " `\n  "_L1 : " "_L1);
    }
    QStringList parts{"curl "_L1 + url, "-H "_L1 + authorization};
    if (!server.key.isEmpty())
        parts << pin;
    if (!isReading)
        parts << u"-H 'Idempotency-Key: %1'"_s.arg(key) << "--json "_L1 + body;
    return parts.join(isWrapped ? " \\\n  "_L1 : " "_L1);
}

} // namespace daybook

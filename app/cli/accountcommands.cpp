#include "app/cli/accountformat.h"
#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/waitfor.h"
#include "app/platform/terminal.h"
#include "app/profile/accountselector.h"
#include "models/tracker/trackerlist.h"
#include "sync/internal/text.h"

#include <DaybookSync/Revocation>
#include <DaybookSync/ServerAddress>

#include <QJsonArray>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Waits for the result of \p request, and replaces an error with its message for the user.
template<typename T>
Result<T> responseOf(const AccountFuture<T> &request)
{
    const AccountResult<T> result = waitFor(request);
    if (!result)
        return toCommandError(result.error());
    return result;
}

ExitCode printCredentials(Console &console, const QString &jsonKey, const QList<Credential> &credentials)
{
    QString text;
    for (const Credential &credential : credentials)
        text += toLine(credential);
    return console.printResult({{jsonKey, toJsonArray(credentials)}}, text);
}

/// Returns the devices, phones and API tokens of the account.
Result<QList<Credential>> requestCredentials(const CommandContext &context)
{
    TRY_ASSIGN(const auto devices, responseOf(context.management.devices()));
    TRY_ASSIGN(const auto tokens, responseOf(context.management.apiTokens()));
    return devices + tokens;
}

/// Returns a line about a phone or an API token that a sign-out or a password change has affected.
QString affectedCredentialLine(const Credential &credential, bool isValid)
{
    const QString name = toSingleLine(credential.name);
    const QString id = toSingleLine(credential.id);
    if (credential.isApiToken() && isValid)
        return u"The API token '%1' is still valid. To revoke it, run 'daybook-cli token revoke %2'.\n"_s.arg(
            name, id);
    if (credential.isApiToken())
        return u"Revoked the API token '%1'.\n"_s.arg(name);
    if (isValid)
        return u"The phone '%1' is still signed in. Run 'daybook-cli device sign-out %2'.\n"_s.arg(name, id);
    return u"Signed out the phone '%1'. It keeps its unsent entries until you add it again.\n"_s.arg(name);
}

/// Prints the result of a sign-out or a password change, followed by the state of the \p affected phones and
/// tokens. Lists the credentials again, because the server decides which of them it revokes.
ExitCode printWithAffectedCredentials(const CommandContext &context, QJsonObject json, QString text,
                                      const AffectedCredentials &affected)
{
    Console &console = context.console;
    const auto valid = requestCredentials(context);
    if (!valid) {
        console.printWarning(u"Cannot check which phones and API tokens are still valid. Run "
                             "'daybook-cli device list' and 'daybook-cli token list'."_s);
        return console.printResult(json, text);
    }
    QJsonArray revokedTokens;
    QJsonArray keptTokens;
    QJsonArray revokedPhones;
    for (const QList<Credential> all = affected.revoked + affected.exposed;
         const Credential &credential : all) {
        const bool isValid = std::ranges::find(*valid, credential.id, &Credential::id) != valid->end();
        text += affectedCredentialLine(credential, isValid);
        if (credential.isApiToken())
            (isValid ? keptTokens : revokedTokens).append(toJson(credential));
        else if (!isValid)
            revokedPhones.append(toJson(credential));
    }
    json[u"revokedTokens"_s] = revokedTokens;
    json[u"keptTokens"_s] = keptTokens;
    json[u"revokedPhones"_s] = revokedPhones;
    return console.printResult(json, text);
}

Result<ExitCode> runPassword(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    TRY_ASSIGN(const QString currentPassword,
               readPassword(escapeControlCharacters(u"Current password for %1 at %2: "_s.arg(
                   toSingleLine(account.username), account.serverOrigin))));
    const Result<QString> newPassword = readConfirmedPassword(u"New password: "_s);
    if (!newPassword && newPassword.error().kind == ErrorKind::InvalidArgument && !isTerminal(stdin))
        return Error{ErrorKind::InvalidArgument,
                     u"No new password was given. Write it to standard input as the second line."_s};
    TRY(newPassword);
    TRY_ASSIGN(const auto credentials, requestCredentials(context));
    const auto changed = responseOf(context.management.changePassword(currentPassword, *newPassword));
    if (!changed && changed.error().code == "INVALID_CREDENTIALS"_L1) // The session is still valid.
        return Error{ErrorKind::Rejected,
                     u"The current password is incorrect. If you have forgotten it, ask the server "
                     "administrator to reset it."_s,
                     changed.error().code};
    TRY(changed);
    return printWithAffectedCredentials(context, {{u"username"_s, account.username}},
                                        u"Changed the password. All other devices were signed out.\n"_s,
                                        affectedByPasswordChange(credentials));
}

Result<ExitCode> runDeviceList(const CommandContext &context)
{
    TRY(context.signedInAccount());
    TRY_ASSIGN(const auto devices, responseOf(context.management.devices()));
    return printCredentials(context.console, u"devices"_s, devices);
}

Result<ExitCode> runDeviceSignOut(const CommandContext &context, const QString &id)
{
    TRY(context.signedInAccount());
    TRY_ASSIGN(const auto devices, responseOf(context.management.devices()));
    const auto device = std::ranges::find(devices, id, &Credential::id);
    if (device == devices.end())
        return Error{ErrorKind::NotFound,
                     u"No device has the id '%1'. Run 'daybook-cli device list' to see the ids."_s.arg(id)};
    if (device->isCurrent)
        return Error{ErrorKind::InvalidArgument,
                     u"That id belongs to this device. Run 'daybook-cli sign-out' instead."_s};
    TRY_ASSIGN(const auto tokens, responseOf(context.management.apiTokens()));
    TRY(responseOf(context.management.signOutDevice(id)));
    const QString deviceName = device->name.isEmpty() ? id : u"'%1'"_s.arg(toSingleLine(device->name));
    return printWithAffectedCredentials(
        context, toJson(*device),
        u"Signed out the device %1. Its entries stay on that device.\n"_s.arg(deviceName),
        affectedBySignOut(devices + tokens, id));
}

void addDeviceSignOutCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-out", "Sign out another device", {"5d1c0e7a9b3f2468"},
                          "The device stops syncing, but keeps its entries. The phones that it has added\n"
                          "are signed out too, and keep their unsent entries. Its read-only API tokens are\n"
                          "revoked. Add-only tokens stay valid.");
    command.addArgument("ID", "An id from 'device list'", command.setHandler(runDeviceSignOut));
}

Result<ExitCode> runAddComputer(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    const QString link = computerLink(context.accounts, account).link();
    context.console.printResult({{u"link"_s, link}}, link + u'\n');
    if (hasLoopbackHost(QUrl(account.serverOrigin)))
        context.console.printWarning(
            u"Other computers cannot reach this address. Start the server with --home, and sign in with its link."_s);
    return ExitCode::Success;
}

struct PhoneArguments
{
    QString name = u"Phone"_s;
    QStringList trackers;
    bool canRead = false;
    bool showsFigures = false;

    PhoneReading reading() const
    {
        if (showsFigures)
            return PhoneReading::Figures;
        return canRead ? PhoneReading::RecentEntries : PhoneReading::None;
    }
};

Result<ExitCode> runAddPhone(const CommandContext &context, const PhoneArguments &arguments)
{
    TRY(context.signedInAccount());
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const bool includesAll = arguments.trackers.isEmpty();
    QList<Tracker> chosen = includesAll ? trackers.listed() : QList<Tracker>();
    for (const QString &name : arguments.trackers) {
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
        if (!isAvailableOnPhone(tracker))
            return Error{ErrorKind::InvalidArgument,
                         u"The tracker '%1' is archived or deleted. Choose another tracker."_s.arg(name)};
        chosen += tracker;
    }
    const auto pairing = responseOf(context.management.createPairing(
        arguments.name, phoneGrants(chosen, includesAll, arguments.reading())));
    TRY(pairing);
    const bool hasAuthority = !pairing->authorityFingerprint.isEmpty();
    const QString fingerprint = QString::fromLatin1(pairing->authorityFingerprint.toHex(':').toUpper());
    Console &console = context.console;
    console.printResult({{u"id"_s, pairing->credentialId},
                         {u"link"_s, pairing->link()},
                         {u"code"_s, pairing->code},
                         {u"authority"_s, hasAuthority ? pairing->authorityLink() : QJsonValue()},
                         {u"authorityFingerprint"_s, hasAuthority ? fingerprint : QJsonValue()},
                         {u"expiresIn"_s, qint64(pairing->expiresIn.count())}},
                        toSingleLine(pairing->link()) + u'\n');
    if (console.isJson())
        return ExitCode::Success;
    if (hasAuthority)
        console.printDiagnostic(
            u"First install the server's authority on the phone; see \"Phones\" in the server guide:\n  %1\n"
            "Its SHA-256 fingerprint is:\n  %2\n"_s.arg(toSingleLine(pairing->authorityLink()), fingerprint));
    console.printDiagnostic(
        u"Open this link on the phone within %1 minutes. It works once. In an installed web app, "
        "type the code after the '#'.\n"_s.arg(pairing->expiresIn.count() / 60));
    if (const QUrl url(pairing->pageAddress); hasLoopbackHost(url))
        console.printWarning(
            u"A phone cannot reach this address. Start the server with --home, or give it a public-url."_s);
    else if (!hasAuthority && !context.accounts.trustedKey(pairing->pageAddress).isEmpty())
        console.printWarning(
            u"A phone does not trust the certificate of this address. See \"Phones\" in the server guide."_s);
    else if (requiresPlainHttpConsent(url))
        console.printWarning(
            u"Without HTTPS, the page cannot start offline, and entries are sent unencrypted."_s);
    if (std::ranges::any_of(chosen, [](const Tracker &tracker) {
            return tracker.stored.record && !tracker.stored.record->server;
        }))
        console.printWarning(u"The phone shows only synced trackers. Run 'daybook-cli sync'."_s);
    return ExitCode::Success;
}

void addPhoneCommand(Command parent)
{
    const Command command = parent.addCommand(
        "add-phone", "Print a link that connects a phone", {"--name Kitchen --tracker Weight"},
        "The phone can add entries in its browser, also offline. It never reads notes.\n"
        "Without --tracker, it can use all trackers, including future ones.");
    PhoneArguments &arguments = command.setHandler(runAddPhone);
    command.addOption("--name", "NAME", "The name in the device list", arguments.name, parseNonEmpty);
    command.addListOption("--tracker", "TRACKER", "A tracker that the phone can use", arguments.trackers,
                          parseNonEmpty);
    command.addFlag("--figures", "Show the cards of Today and the last 30 days", arguments.showsFigures);
    command.addFlag("--read", "Show only the last and today's entries", arguments.canRead);
}

struct TokenArguments
{
    QString name;
    AccessScope scope = AccessScope::AddOnly;
};

Result<ExitCode> runTokenCreate(const CommandContext &context, const TokenArguments &arguments)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    const AccessScope scope = arguments.scope;
    TRY_ASSIGN(const NewApiToken token, responseOf(context.management.createApiToken(arguments.name, scope)));
    QJsonObject json = toJson(token.credential);
    json[u"token"_s] = token.secret;
    context.console.printResult(json, toSingleLine(token.secret) + u'\n');
    if (context.console.isJson())
        return ExitCode::Success;
    // Redirected standard error often goes to a log, which must not contain the secret.
    const QString secret = isTerminal(stderr) ? token.secret : QString();
    QString purpose = u"To add a reading (with a new key each time)"_s;
    if (scope == AccessScope::ReadOnly)
        purpose = u"To read the records"_s;
    const QString example =
        exampleTokenCommand(computerLink(context.accounts, account), scope, secret, CommandLayout::OneLine);
    context.console.printDiagnostic(
        u"Store this token now. It is shown only once. %1:\n  %2\n"_s.arg(purpose, toSingleLine(example)));
    return ExitCode::Success;
}

void addTokenCreateCommand(Command parent)
{
    const Command command =
        parent.addCommand("create", "Create an API token and print it",
                          {"Scale --scope add", "Dashboard --scope read > token.txt"},
                          "The token is shown only once, and is valid until you revoke it. With the scope\n"
                          "'add', it can only add readings. With 'read', it can only read records.");
    TokenArguments &arguments = command.setHandler(runTokenCreate);
    command.addArgument("NAME", "A unique name, up to 64 characters", arguments.name);
    command
        .addChoiceOption("--scope", "SCOPE", "Scope", arguments.scope,
                         Choices<AccessScope>{{"add", AccessScope::AddOnly}, {"read", AccessScope::ReadOnly}})
        .required();
}

Result<ExitCode> runTokenList(const CommandContext &context)
{
    TRY(context.signedInAccount());
    TRY_ASSIGN(const auto tokens, responseOf(context.management.apiTokens()));
    printCredentials(context.console, u"tokens"_s, tokens);
    if (tokens.isEmpty() && !context.console.isJson())
        context.console.printDiagnostic(
            u"The account has no API tokens. Run 'daybook-cli token create' to create one.\n"_s);
    return ExitCode::Success;
}

Result<ExitCode> runTokenRevoke(const CommandContext &context, const QString &nameOrId)
{
    TRY(context.signedInAccount());
    TRY_ASSIGN(const auto tokens, responseOf(context.management.apiTokens()));
    auto token = std::ranges::find(tokens, nameOrId, &Credential::id);
    if (token == tokens.end())
        token = std::ranges::find(tokens, nameOrId.trimmed(), &Credential::name);
    if (token == tokens.end())
        return Error{ErrorKind::NotFound,
                     u"No API token has the name or id '%1'. Run 'daybook-cli token list' to see them."_s.arg(
                         nameOrId)};
    TRY(responseOf(context.management.revokeApiToken(token->id)));
    return context.console.printResult(toJson(*token),
                                       u"Revoked the API token '%1'.\n"_s.arg(toSingleLine(token->name)));
}

} // namespace

void addAccountCommands(Command parent)
{
    parent
        .addCommand("change-password", "Change the password", {"< passwords.txt"},
                    "On a terminal, the command prompts for the passwords. Otherwise, it reads the\n"
                    "current and the new password from standard input, one per line. All other\n"
                    "devices and all phones are signed out, and read-only API tokens from other\n"
                    "devices are revoked. Add-only tokens stay valid.")
        .setHandler(runPassword);

    const Command device = parent.addCommand("device", "List, add or sign out devices",
                                             {"list", "add-phone", "sign-out 5d1c0e7a9b3f2468"});
    device.addCommand("list", "List the signed-in devices and their last activity", {"--json"})
        .setHandler(runDeviceList);
    device
        .addCommand("add-computer", "Print a link that signs in another computer", {"--json"},
                    "Pass the link to 'sign-in --server', or paste it into Account > Sign In. It is\n"
                    "not secret, because the other computer also needs the password.")
        .setHandler(runAddComputer);
    addPhoneCommand(device);
    addDeviceSignOutCommand(device);

    const Command token = parent.addCommand(
        "token", "Create, list and revoke API tokens", {"create Scale --scope add", "list", "revoke Scale"},
        "An API token lets a script or sensor use the account without its password.");
    addTokenCreateCommand(token);
    token.addCommand("list", "List the API tokens and their last use", {"--json"}).setHandler(runTokenList);
    const Command revoke = token.addCommand("revoke", "Revoke an API token", {"Scale"});
    revoke.addArgument("TOKEN", "The name or id of the token", revoke.setHandler(runTokenRevoke));
}

} // namespace daybook

#include "app/cli/awaiter.h"
#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/io/exporter.h"
#include "app/platform/passwordprompt.h"
#include "app/profile/accountregistry.h"
#include "app/profile/signoutjob.h"
#include "models/store/daybookschema.h"
#include "sync/client/auth/authclient.h"
#include "sync/client/servercomparison.h"
#include "sync/core/serveraddress.h"
#include "sync/core/text.h"

#include <QTextStream>
#include <QUrl>

#include <cstdio>
#include <tuple>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr const char *serverHelp =
    R"(Daybook has no central service. Use the address from your server administrator,
or set up a server as described in daybook-server(8).)";

constexpr const char *signInExample = "--server https://daybook.example.org --username ana";

enum class AuthMode { SignUp, SignIn };

/// The arguments of `sign-up`, `sign-in` and `set-server`.
struct SignInArguments
{
    AccountSelector account;
    QString displayName;
    QByteArray trustedFingerprint; ///< SHA-256 of the server certificate
    bool keepSessionInFile = false;
    bool allowPlainHttp = false;
};

struct SignOutArguments
{
    AccountSelector account;
    bool syncFirst = false;
    int timeoutSeconds = defaultSyncTimeoutSeconds;
    QString exportPath;
    bool discard = false;
    bool skipConfirmation = false;
    bool removeData = false;
    bool forceRemoval = false;
};

/// Completes a missing server or username in \p login from the most recent sign-in that matches it.
///
/// The defaults grant no access. The server verifies the password, and its response identifies the account.
Result<AccountSelector> withPreviousSignIn(const ProfilePaths &paths, AccountSelector login)
{
    if (!login.serverOrigin.isEmpty() && !login.username.isEmpty())
        return login;
    TRY_ASSIGN(const auto accounts, serverAccounts(paths));
    for (const Account &account : accounts) {
        if (login.matches(account))
            return AccountSelector{account.username, account.serverOrigin, {}};
    }
    if (login.serverOrigin.isEmpty() && !accounts.isEmpty()) // A new user joins the most recent server.
        login.serverOrigin = accounts.first().serverOrigin;
    return login;
}

Result<void> checkLogin(const AccountSelector &login, bool allowPlainHttp)
{
    if (login.serverOrigin.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"Specify the server with --server. Daybook has no central service: use the address from "
            "your server administrator, or set up a server as described in daybook-server(8)."_s};
    if (login.username.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify the username with --username."_s};
    if (requiresPlainHttpConsent(QUrl(login.serverOrigin)) && !allowPlainHttp)
        return Error{ErrorKind::InvalidArgument,
                     u"%1 would receive the password and entries unencrypted. Use https://, or add "
                     "--allow-plain-http if you trust the network."_s.arg(login.serverOrigin)};
    return {};
}

/// Requests a session from the server. Retries if the server presents the certificate that `--trust` names.
Result<AuthClient::SignInResult> requestSession(const CommandContext &context,
                                                const SignInArguments &arguments, AuthMode mode,
                                                const AccountSelector &login, const QString &password)
{
    Awaiter<Result<AuthClient::SignInResult>> awaiter;
    std::optional<ServerCertificate> untrustedCertificate;
    TrustedCertificates certificates(context.paths.certificatesPath());
    AuthClient client(certificates);
    const auto signIn = [&] { client.signIn(login.serverOrigin, login.username, password); };
    const auto start = [&] {
        if (mode == AuthMode::SignUp)
            client.signUp(login.serverOrigin, login.username, password, arguments.displayName);
        else
            signIn();
    };
    QObject::connect(&client, &AuthClient::signedUp, &client, signIn);
    QObject::connect(&client, &AuthClient::signedIn, &client, awaiter.callback());
    QObject::connect(&client, &AuthClient::certificateUntrusted, &client,
                     [&](const ServerCertificate &certificate) { untrustedCertificate = certificate; });
    QObject::connect(&client, &AuthClient::failed, &client, [&](const AccountError &failure) {
        Error error = toCommandError(failure);
        if (const auto certificate = std::exchange(untrustedCertificate, std::nullopt)) {
            if (certificate->fingerprint == arguments.trustedFingerprint && certificates.trust(*certificate))
                return start();
            error.detail += u". The password was not sent. If the server administrator confirms this "
                            "fingerprint, add --trust %1 to the command."_s.arg(
                                QLatin1StringView(certificate->fingerprint.toHex(':').toUpper()));
        }
        if (error.code == "NOT_FOUND"_L1)
            error.detail = u"No Daybook server responds at %1. Check the address, including its path."_s.arg(
                login.serverOrigin);
        awaiter.callback()(error);
    });
    start();
    return awaiter.wait();
}

/// Ends a new session that will not be stored. A failure is harmless, because the tokens are then lost.
void revokeSession(const CommandContext &context, const AuthClient::SignInResult &session)
{
    QEventLoop loop;
    AuthClient client(TrustedCertificates(context.paths.certificatesPath()));
    QObject::connect(&client, &AuthClient::signedOut, &loop, &QEventLoop::quit);
    QObject::connect(&client, &AuthClient::failed, &loop, &QEventLoop::quit);
    client.signOut(session.account.serverOrigin, session.tokens);
    loop.exec();
}

Result<void> storeSession(const CredentialScope &scope, const TokenPair &tokens)
{
    Awaiter<Result<void>> awaiter;
    CredentialStore credentials(scope);
    credentials.store(tokens, awaiter.callback());
    TRY(awaiter.wait());
    if (!credentials.isPersistent())
        return Error{ErrorKind::Credentials,
                     u"No keychain is available to store the session. Unlock the keychain, or add "
                     "--keep-session-in-file to store the session in a file that only you can read."_s};
    return {};
}

SignOutJob::Outcome endSession(const CommandContext &context, const Account &account)
{
    Awaiter<SignOutJob::Outcome> awaiter;
    SignOutJob job(context.paths, account, context.credentialScope(account));
    QObject::connect(&job, &SignOutJob::finished, &job, awaiter.callback());
    job.start();
    return awaiter.wait();
}

void warnIfNotRevoked(Console &console, const Account &account, const SignOutJob::Outcome &outcome)
{
    // The caller reports tokens that could be neither read nor removed.
    if (outcome.isRevoked || (!outcome.hadTokens && !outcome.removal))
        return;
    console.printWarning(u"The session of %1 may still be valid, because %2. To end it, run "
                         "'daybook-cli device sign-out' on a signed-in device."_s.arg(
                             account.username, outcome.hadTokens
                                                   ? u"the server did not confirm the sign-out"_s
                                                   : u"its tokens were not found"_s));
}

/// Stores \p session and makes its account current. Fails if the account is known only at another address.
Result<Account> startSession(const CommandContext &context, const SignInArguments &arguments,
                             const AuthClient::SignInResult &session)
{
    TRY_ASSIGN(const auto previous, accountAtOtherAddress(context.paths, session.account));
    TRY_ASSIGN(const bool isKnown, isKnownAccount(context.paths, session.account));
    if (previous && !isKnown) {
        revokeSession(context, session);
        return Error{
            ErrorKind::InvalidArgument,
            u"The server reports the same account as %1 at %2. Nothing was changed. If the server has "
            "moved, and you trust the new address with the entries of that account, run '%3'."_s.arg(
                toSingleLine(previous->username), previous->serverOrigin,
                toSingleLine(serverChangeCommandLine(context.paths, session.account)))};
    }
    TRY(storeSession(context.credentialScope(session.account, arguments.keepSessionInFile), session.tokens));
    return setCurrentAccount(context.paths, session.account);
}

/// Moves the \p expected account to the address of \p session, and replaces its tokens.
Result<Account> startSessionAtNewAddress(const CommandContext &context, const SignInArguments &arguments,
                                         const AuthClient::SignInResult &session, const Account &expected)
{
    if (session.account.serverAccountId != expected.serverAccountId) {
        revokeSession(context, session);
        return Error{
            ErrorKind::Rejected,
            u"The account at %1 is not the account that this computer uses at %2. Nothing was changed. "
            "Check the address. If the server lost its database and the account was created again, "
            "run 'daybook-cli sign-in' with the new address. It shows how to upload the entries."_s.arg(
                session.account.serverOrigin, expected.serverOrigin)};
    }
    TRY_ASSIGN(const auto previous, accountAtOtherAddress(context.paths, session.account));
    if (!previous)
        return startSession(context, arguments, session);

    CredentialStore previousCredentials(context.credentialScope(*previous));
    CredentialScope scope = context.credentialScope(session.account, arguments.keepSessionInFile);
    scope.isFileAllowed = scope.isFileAllowed || previousCredentials.usesFile();
    TRY(storeSession(scope, session.tokens));
    // The previous tokens are not revoked, because someone else may now control the previous address.
    Awaiter<Result<void>> awaiter;
    previousCredentials.clear(awaiter.callback());
    if (!awaiter.wait())
        context.console.printWarning(
            u"The session for %1 could not be removed from this computer. Daybook no longer uses it."_s.arg(
                previous->serverOrigin));
    TRY_ASSIGN(const ServerChange change, changeServerAddress(context.paths, previous->id, session.account));
    if (change.duplicate) {
        // After a failure, the result of the command refers to 'adopt'.
        const auto moved = moveLocalEntries(context.paths, change.account.id, {}, change.duplicate);
        if (!moved)
            context.console.printWarning(moved.error().detail);
    }
    return change.account;
}

/// Obtains and stores a session, makes its account current, and ends the sessions of previous accounts. If
/// \p movedAccount is set, the session must belong to that account, whose address is then changed.
Result<ExitCode> authenticate(const CommandContext &context, const SignInArguments &arguments, AuthMode mode,
                              const AccountSelector &login, const std::optional<Account> &movedAccount = {})
{
    Console &console = context.console;
    TRY(checkLogin(login, arguments.allowPlainHttp));
    const QString prompt = escapeControlCharacters(
        u"Password for %1 at %2: "_s.arg(toSingleLine(login.username), login.serverOrigin));
    const auto password = mode == AuthMode::SignUp ? readConfirmedPassword(prompt) : readPassword(prompt);
    if (!password)
        return console.printError(password.error(), ExitCode::SignInRequired);
    TRY_ASSIGN(const auto session, requestSession(context, arguments, mode, login, *password));
    TRY_ASSIGN(const Account account,
               movedAccount ? startSessionAtNewAddress(context, arguments, session, *movedAccount)
                            : startSession(context, arguments, session));
    context.notifyDataChanged();

    // The user is now signed in, so the remaining steps must not fail the command.
    const auto profile = profileSummary(context.paths);
    const qint64 localEntryCount = profile ? profile->localEntryCount : 0;
    QString hints = adoptionHint(localEntryCount);
    if (profile) {
        for (const SignedOutAccountSummary &summary : profile->signedOutAccounts) {
            if (!summary.transferCommand.isEmpty())
                hints += toText(summary);
        }
    }
    if (const auto previousAccounts = accountsWithPendingSignOut(context.paths)) {
        for (const Account &previous : *previousAccounts) {
            const SignOutJob::Outcome outcome = endSession(context, previous);
            if (!outcome.removal)
                console.printWarning(outcome.removal.error().detail);
            warnIfNotRevoked(console, previous, outcome);
        }
    }
    QString text = u"Signed in as %1 at %2.\n"_s.arg(toSingleLine(account.username), account.serverOrigin);
    if (movedAccount && movedAccount->serverOrigin != account.serverOrigin)
        text +=
            u"Changed the server address from %1 to %2. All entries and unsynced changes were kept.\n"_s.arg(
                movedAccount->serverOrigin, account.serverOrigin);
    console.printResult({{u"username"_s, account.username},
                         {u"accountId"_s, account.serverAccountId},
                         {u"server"_s, account.serverOrigin},
                         {u"localEntries"_s, localEntryCount}},
                        text + hints);
    return ExitCode::Success;
}

Result<QueueSummary> loadQueueSummary(const CommandContext &context, const Account &account)
{
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    return store->queueSummary();
}

/// Asks the user to confirm the permanent loss of the unsynced changes of \p account, if there are any.
Result<void> confirmDiscard(const CommandContext &context, const Account &account)
{
    TRY_ASSIGN(const QueueSummary queue, loadQueueSummary(context, account));
    if (queue.unfinished() == 0)
        return {};
    context.console.printDiagnostic(
        u"This permanently discards the unsynced changes of %1: %2 pending, %3 rejected, "
        "%4 in conflict.\nType the username to confirm:\n"_s.arg(
            toSingleLine(account.username), QString::number(queue.queued()),
            QString::number(queue.needAttention()), QString::number(queue.conflict)));
    if (QTextStream(stdin).readLine().trimmed() == account.username)
        return {};
    return Error{ErrorKind::InvalidArgument,
                 u"The sign-out was canceled and nothing was discarded. Use --yes to confirm in a script."_s};
}

/// Signs \p account out and prints the result. If \p shouldDiscard is true, also discards its unsynced
/// changes, after exporting them if `--export` was given.
Result<ExitCode> signOutAccount(const CommandContext &context, const SignOutArguments &arguments,
                                const Account &account, bool shouldDiscard)
{
    const QString &exportPath = arguments.exportPath;
    QList<Record> unsynced;
    if (shouldDiscard) {
        TRY_ASSIGN(unsynced, exportUnsynced(context.paths, account.id, exportPath, ExistingFile::Fail));
    }
    // Sign out first, so that no change is sent even if discarding it fails.
    TRY(markSignedOut(context.paths, account.id));
    const auto discarded = shouldDiscard
                               ? discardUnsynced(context.paths, account.id, unsynced, !exportPath.isEmpty())
                               : Result<void>();
    context.notifyDataChanged(); // Makes the desktop application stop syncing before the session ends.
    const SignOutJob::Outcome outcome = endSession(context, account);
    if (account.signedIn || outcome.hadTokens)
        warnIfNotRevoked(context.console, account, outcome);
    TRY(discarded);
    TRY(outcome.removal);

    TRY_ASSIGN(const QueueSummary queue, loadQueueSummary(context, account));
    QString text = u"Signed out %1. Kept %2 %3 on this computer.\n"_s.arg(
        toSingleLine(account.username), QString::number(queue.unfinished()),
        queue.unfinished() == 1 ? u"unsynced change"_s : u"unsynced changes"_s);
    if (const qint64 failed = queue.needAttention() + queue.conflict; failed > 0)
        text += u"After the next sign-in, %1 will need attention because of a rejection or conflict.\n"_s.arg(
            formatChangeCount(failed));
    TRY_ASSIGN(const QString removal, removalCommandLine(context.paths, account));
    text += u"The entries stay on this computer, where anyone who uses the same operating system account\n"
            "can read them.\n"_s +
            removalHint(removal);
    context.console.printResult({{u"username"_s, account.username},
                                 {u"sessionRevoked"_s, outcome.isRevoked},
                                 {u"unsynced"_s, queue.unfinished()},
                                 {u"dataRemoved"_s, false}},
                                text);
    return ExitCode::Success;
}

/// Syncs, and returns Success if the server then has all records of \p account. Otherwise prints why the data
/// is not removed.
ExitCode checkServerHasAllData(const CommandContext &context, const SignOutArguments &arguments,
                               const Account &account)
{
    Console &console = context.console;
    const auto refuse = [&console](Error error, const QString &advice, std::optional<ExitCode> code = {}) {
        error.detail += u". Nothing was removed. %1 To remove the data anyway and lose any entries that only "
                        "this computer has, add --force."_s.arg(advice);
        return console.printError(error, code);
    };
    if (!account.signedIn)
        return refuse({ErrorKind::Credentials, u"Cannot check that the server has all entries, because %1 is "
                                               "signed out"_s.arg(toSingleLine(account.username))},
                      u"Sign in first, or export the entries."_s);
    // A failed sync needs no handling, because the comparison decides whether the removal is safe.
    if (!arguments.syncFirst)
        std::ignore = syncWithoutSummary(context, arguments.timeoutSeconds);
    const auto comparison = compareWithServer(
        context.paths.database(account.id), context.credentialScope(account),
        TrustedCertificates(context.paths.certificatesPath()), {[&console](const Progress::Value &value) {
            console.showProgress(u"Comparing with the server: %1"_s.arg(formatEntryCount(value.count)));
        }});
    if (!comparison) {
        Error error = comparison.error();
        if (error.detail.endsWith(u'.'))
            error.detail.chop(1);
        error.detail.prepend("Cannot check that the server has all entries: "_L1);
        return refuse(error, u"Try again later, or export the entries."_s);
    }
    const qint64 count = comparison->unconfirmedCount();
    if (count == 0)
        return ExitCode::Success;
    const Error mismatch{ErrorKind::Rejected, u"%1 did not match the server"_s.arg(formatEntryCount(count))};
    if (count > comparison->unsyncedCount)
        return refuse(mismatch, u"Run 'daybook-cli verify --remote' to see the differences."_s,
                      ExitCode::NeedsAttention);
    if (const auto queue = loadQueueSummary(context, account); queue && queue->queued() < queue->unfinished())
        return refuse(
            mismatch,
            u"Run 'daybook-cli list --show unsynced', then use 'resolve' for each conflict, and 'retry' "
            "or 'discard' for each rejected change."_s,
            ExitCode::NeedsAttention);
    return refuse(mismatch, u"Some changes could not be sent yet, so try again later."_s,
                  ExitCode::ChangesPending);
}

/// Signs \p account out if necessary, erases it from the data folder, and prints the result.
Result<ExitCode> removeAccountData(const CommandContext &context, const SignOutArguments &arguments,
                                   const Account &account)
{
    const bool isForced = arguments.forceRemoval;
    if (const auto code = isForced ? ExitCode::Success : checkServerHasAllData(context, arguments, account);
        code != ExitCode::Success)
        return code;
    TRY(scheduleRemoval(context.paths, account.id, isForced));
    context.notifyDataChanged(); // Makes the desktop application close the account.
    context.console.showProgress(u"Removing the data..."_s);
    const auto removed = finishRemovals(context.paths);
    context.notifyDataChanged();
    const SignOutJob::Outcome outcome = endSession(context, account);
    if (account.signedIn || outcome.hadTokens)
        warnIfNotRevoked(context.console, account, outcome);
    if (!removed)
        return incompleteRemovalError(removed.error());
    TRY(outcome.removal);
    QString text = u"Signed out %1 and removed the account's data from this computer.\n"
                   "Exports and backups, including automatic backups, were not changed.\n"_s.arg(
                       toSingleLine(account.username));
    TRY_ASSIGN(const ProfileSummary profile, profileSummary(context.paths));
    for (const SignedOutAccountSummary &other : profile.signedOutAccounts) {
        if (!AccountSelector{account.username, {}, {}}.matches(other.account))
            continue;
        TRY_ASSIGN(const QString removal, removalCommandLine(context.paths, other.account));
        text += u"Data of another account with the same username remains "_s + toText(other) +
                removalHint(removal);
    }
    context.console.printResult({{u"username"_s, account.username},
                                 {u"sessionRevoked"_s, outcome.isRevoked},
                                 {u"unsynced"_s, 0},
                                 {u"dataRemoved"_s, true}},
                                text);
    return ExitCode::Success;
}

Result<QByteArray> parseFingerprint(const QString &text) { return QByteArray::fromHex(text.toLatin1()); }

void addConnectionOptions(Command command, SignInArguments &arguments)
{
    command.addFlag("--keep-session-in-file", "Use a private file if there is no keychain",
                    arguments.keepSessionInFile);
    command.addOption("--trust", "FINGERPRINT", "Trust the certificate with this SHA-256 hash",
                      arguments.trustedFingerprint, parseFingerprint);
    command.addFlag("--allow-plain-http", "Allow unencrypted HTTP to another computer",
                    arguments.allowPlainHttp);
}

void addSessionOptions(Command command, SignInArguments &arguments, bool isAccountRequired)
{
    command
        .addOption("--server", "URL", "The server address", arguments.account.serverOrigin, parseServerOrigin)
        .required(isAccountRequired);
    command.addOption("--username", "NAME", "The username", arguments.account.username, parseNonEmpty)
        .required(isAccountRequired);
    addConnectionOptions(command, arguments);
}

Result<ExitCode> runSignUp(const CommandContext &context, const SignInArguments &arguments)
{
    return authenticate(context, arguments, AuthMode::SignUp, arguments.account);
}

void addSignUpCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-up", "Create an account and sign in", {signInExample},
                          "The password is read from standard input. On a terminal, you type it twice.\n" +
                              std::string(serverHelp));
    SignInArguments &arguments = command.setHandler(runSignUp);
    addSessionOptions(command, arguments, true);
    command.addOption("--display-name", "TEXT", "The name to display for the account", arguments.displayName);
}

Result<ExitCode> runSignIn(const CommandContext &context, const SignInArguments &arguments)
{
    TRY_ASSIGN(const auto login, withPreviousSignIn(context.paths, arguments.account));
    return authenticate(context, arguments, AuthMode::SignIn, login);
}

void addSignInCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-in", "Sign in to an account", {signInExample, "< password.txt"},
                          "The password is read from standard input. The server and username default to\n"
                          "those of the previous sign-in. If you have forgotten the password, ask the\n"
                          "server administrator to reset it.\n" +
                              std::string(serverHelp));
    SignInArguments &arguments = command.setHandler(runSignIn);
    addSessionOptions(command, arguments, false);
}

Result<ExitCode> runSignOut(const CommandContext &context, const SignOutArguments &arguments)
{
    if (arguments.exportPath == "-"_L1) // Output to a pipe could be lost after the changes are discarded.
        return Error{ErrorKind::InvalidArgument,
                     u"The --export option requires a file, not standard output."_s};
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    if (account.isLocalOnly())
        return notSignedInError();
    const bool shouldDiscard = arguments.discard || !arguments.exportPath.isEmpty();
    if (!account.signedIn && ((!shouldDiscard && !arguments.removeData) || arguments.syncFirst))
        return Error{
            ErrorKind::InvalidArgument,
            u"The account %1 is already signed out. To remove its unsynced changes, use --export "
            u"FILE or --discard. "
            "To remove all of its data, including entries that only this computer has, use --remove-data --force."_s
                .arg(account.username)};
    if (shouldDiscard && arguments.exportPath.isEmpty() && !arguments.skipConfirmation)
        TRY(confirmDiscard(context, account));
    if (arguments.syncFirst) {
        if (const auto code = syncWithoutSummary(context, arguments.timeoutSeconds);
            !code || *code != ExitCode::Success) {
            context.console.printWarning(
                u"Not all changes are synced, so %1 stays signed in."_s.arg(account.username));
            return code;
        }
    }
    return arguments.removeData ? removeAccountData(context, arguments, account)
                                : signOutAccount(context, arguments, account, shouldDiscard);
}

void addSignOutCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-out", "Sign out", {"--sync-first", "--export unsynced.csv", "--remove-data"},
                          "By default, all entries and unsynced changes stay on this computer, where anyone\n"
                          "who uses the same operating system account can read them. --remove-data first\n"
                          "syncs and checks that the server has all entries.");
    SignOutArguments &arguments = command.setHandler(runSignOut);
    command.addFlag("--sync-first", "Sign out only if all changes can be synced", arguments.syncFirst);
    addTimeoutOption(command, arguments.timeoutSeconds);
    const Option exportPath =
        command.addOption("--export", "FILE", "Export unsynced changes, then discard them",
                          arguments.exportPath, parseNonEmpty);
    const Option discard = command.addFlag("--discard", "Discard unsynced changes", arguments.discard);
    command.addFlag("--yes", "Do not ask for confirmation", arguments.skipConfirmation);
    const Option removeData = command.addFlag("--remove-data", "Remove the account's data from this computer",
                                              arguments.removeData);
    removeData.excludes(exportPath).excludes(discard);
    command.addFlag("--force", "Remove it even if entries may be lost", arguments.forceRemoval)
        .needs(removeData);
    addAccountSelection(command, arguments.account);
}

Result<ExitCode> runSetServer(const CommandContext &context, const SignInArguments &arguments)
{
    const AccountSelector &login = arguments.account;
    const AccountSelector selector{login.username, {}, login.accountId};
    TRY_ASSIGN(const auto accounts, serverAccounts(context.paths));
    for (const Account &account : accounts) {
        if (selector.matches(account))
            return authenticate(context, arguments, AuthMode::SignIn,
                                {account.username, login.serverOrigin, {}}, account);
    }
    return Error{ErrorKind::Credentials,
                 u"No matching account has been used with this data folder. Run 'daybook-cli sign-in'."_s};
}

void addSetServerCommand(Command parent)
{
    const Command command = parent.addCommand(
        "set-server", "Change the address of the account's server", {"https://example.org/daybook"},
        "Signs in at the new address, which must have the same account. Entries and\n"
        "unsynced changes are kept. The password is read from standard input.");
    SignInArguments &arguments = command.setHandler(runSetServer);
    command.addOption("URL", "", "The new address", arguments.account.serverOrigin, parseServerOrigin)
        .required();
    command.addOption("--username", "NAME", "Select an account by username", arguments.account.username,
                      parseNonEmpty);
    command.addOption("--account-id", "ID", "Select an account by the id from 'status'",
                      arguments.account.accountId, parseNonEmpty);
    addConnectionOptions(command, arguments);
}

Result<ExitCode> runAdopt(const CommandContext &context, const AccountSelector &selector)
{
    TRY_ASSIGN(const Account account, currentAccount(context.paths));
    if (account.isLocalOnly())
        return notSignedInError();
    std::optional<AccountId> onlySource;
    if (!selector.isEmpty()) {
        TRY_ASSIGN(const Account source, selectAccount(context.paths, selector));
        TRY(markReplaced(context.paths, source.id, account.id));
        onlySource = source.id;
    }
    context.console.showProgress(u"Moving entries..."_s);
    const Schema otherCollections{{trackerCollection(), settingCollection()}};
    TRY_ASSIGN(const qint64 othersBefore, remainingRecordCount(context.paths, otherCollections, onlySource));
    TRY_ASSIGN(const qint64 recordCount, moveLocalEntries(context.paths, account.id, {}, onlySource));
    context.notifyDataChanged();
    TRY_ASSIGN(const qint64 othersAfter, remainingRecordCount(context.paths, otherCollections, onlySource));
    const qint64 otherCount = othersBefore - othersAfter;
    const qint64 count = recordCount - otherCount;
    QString text = u"Moved %1 into the account.\n"_s.arg(formatEntryCount(count));
    if (otherCount > 0)
        text += u"Trackers and settings moved: %1\n"_s.arg(otherCount);
    TRY_ASSIGN(const qint64 postponed, remainingRecordCount(context.paths, daybookSchema(), onlySource));
    if (postponed > 0)
        text += u"Postponed %1 with unsynced changes in this account. Sync, resolve any conflicts, and run "
                "the command again.\n"_s.arg(formatEntryCount(postponed));
    context.console.printResult({{u"adopted"_s, count}, {u"postponed"_s, postponed}}, text);
    return ExitCode::Success;
}

void addAdoptCommand(Command parent)
{
    const Command command =
        parent.addCommand("adopt", "Move local entries into the current account",
                          {"--json", "--server https://old.example.org"},
                          "The options select a signed-out account with the same username as the source.\n"
                          "Use them if that account was lost and the current account replaces it.");
    AccountSelector &selector = command.setHandler(runAdopt);
    addAccountSelection(command, selector);
}

} // namespace

void addAuthCommands(Command parent)
{
    addSignUpCommand(parent);
    addSignInCommand(parent);
    addSignOutCommand(parent);
    addSetServerCommand(parent);
    addAdoptCommand(parent);
}

} // namespace daybook

#include "app/cli/accountformat.h"
#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/waitfor.h"
#include "app/platform/terminal.h"
#include "app/platform/terminationsignals.h"
#include "app/profile/accountregistry.h"
#include "app/profile/journaldrafts.h"
#include "models/export/exporter.h"
#include "models/store/daybookschema.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/text.h"

#include <DaybookSync/Account>
#include <DaybookSync/Invitation>
#include <DaybookSync/ServerAddress>

#include <QCoreApplication>
#include <QUrl>

#include <cstdio>
#include <tuple>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr const char *serverHelp =
    R"(Daybook has no central service. Use the link or address from your server
administrator, or start a server with 'daybook-server serve --home'.)";

constexpr const char *signInExample = "--server https://daybook.example.org --username ana";

enum class AuthMode { SignUp, SignIn };

/// The arguments of `sign-up`, `sign-in` and `set-server`.
struct SignInArguments
{
    AccountSelector account;
    Invitation invitation;
    QString displayName;
    QByteArray trustedFingerprint; ///< see ServerCertificate::fingerprint
    QString authorityPath;
    bool keepSessionInFile = false;
    bool allowPlainHttp = false;
};

struct SignOutArguments
{
    AccountSelector account;
    bool syncFirst = false;
    std::optional<int> timeoutSeconds;
    QString exportPath;
    bool discard = false;
    bool skipConfirmation = false;
    bool removeData = false;
    bool forceRemoval = false;
    bool deletesDamagedFiles = false;

    bool shouldDiscard() const { return discard || !exportPath.isEmpty(); }
};

/// Completes a missing server or username in \p login from the most recent sign-in that matches it or has \p
/// key.
///
/// The defaults grant no access. The server verifies the password, and its response identifies the account.
Result<AccountSelector> withPreviousSignIn(const AccountManager &manager, AccountSelector login,
                                           const QByteArray &key)
{
    if (!login.serverOrigin.isEmpty() && !login.username.isEmpty())
        return login;
    TRY_ASSIGN(const auto accounts, manager.serverAccounts());
    for (const Account &account : accounts) {
        if (login.matches(account))
            return AccountSelector{account.username, account.serverOrigin, {}};
        if (!key.isEmpty() && key == manager.trustedKey(account.serverOrigin))
            return AccountSelector{account.username, login.serverOrigin, {}};
    }
    if (login.serverOrigin.isEmpty() && !accounts.isEmpty()) // A new user joins the most recent server.
        login.serverOrigin = accounts.first().serverOrigin;
    return login;
}

Result<void> checkLogin(const AccountSelector &login, bool allowPlainHttp)
{
    if (login.serverOrigin.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"Specify the server with --server. Daybook has no central service: use the link from "
                     "your server administrator, or start a server with 'daybook-server serve --home'."_s};
    if (login.username.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify the username with --username."_s};
    if (requiresPlainHttpConsent(QUrl(login.serverOrigin)) && !allowPlainHttp)
        return Error{ErrorKind::InvalidArgument,
                     u"%1 would receive the password and entries unencrypted. Use https://, or add "
                     "--allow-plain-http if you trust the network."_s.arg(login.serverOrigin)};
    return {};
}

/// Signs up, signs in or changes the server of \p movedAccount. Retries if the server presents the
/// certificate that `--trust` names.
Result<SignInResult> requestSession(const CommandContext &context, const SignInArguments &arguments,
                                    AuthMode mode, const SignInInput &request,
                                    const std::optional<Account> &movedAccount)
{
    AccountManager &accounts = context.accounts;
    const auto attempt = [&] {
        if (mode == AuthMode::SignUp)
            return waitFor(accounts.signUp(request, arguments.displayName, arguments.invitation.code));
        if (movedAccount)
            return waitFor(accounts.changeServer(request, movedAccount->serverAccountId));
        return waitFor(accounts.signIn(request));
    };
    if (!arguments.authorityPath.isEmpty())
        TRY(accounts.trustAuthority(QUrl(request.server).authority(), arguments.authorityPath));
    auto result = attempt();
    if (const auto certificate = result ? std::nullopt : result.error().untrustedCertificate;
        certificate && certificate->fingerprint == arguments.trustedFingerprint &&
        accounts.trustCertificate(*certificate))
        result = attempt();
    if (result)
        return *result;
    Error error = toCommandError(result.error());
    if (const auto certificate = result.error().untrustedCertificate)
        error.detail = u"The password was not sent. "_s + certificateAdvice(*certificate);
    if (error.code == "INVITATION_INVALID"_L1 && arguments.invitation.isPasswordReset() &&
        request.username != arguments.invitation.username)
        error.detail =
            u"This link resets the password of %1. Run the command again without --username."_s.arg(
                toSingleLine(arguments.invitation.username));
    if (error.code == "NOT_FOUND"_L1)
        error.detail =
            u"No Daybook server responds at %1. Check the address, including its path."_s.arg(request.server);
    return error;
}

void warnIfNotRevoked(Console &console, const Account &account, const EndedSession &outcome)
{
    // The caller reports tokens that could be neither read nor removed.
    if (outcome.isRevoked || (!outcome.hadTokens && !outcome.removal))
        return;
    const QString reason =
        outcome.hadTokens ? u"the server did not confirm the sign-out"_s : u"its tokens were not found"_s;
    console.printWarning(
        u"The session of %1 may still be valid, because %2. To end it, run "
        "'daybook-cli device sign-out' on a signed-in device."_s.arg(account.username, reason));
}

/// Fails if \p session has not signed in. After a server change, merges a duplicate of the account.
Result<void> handleOutcome(const CommandContext &context, const SignInResult &session, const QByteArray &key,
                           const std::optional<Account> &movedAccount)
{
    if (session.outcome == SignInResult::Outcome::ServerMoved && !key.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"The server reports the same account as %1 at %2, but has another key. Nothing was "
                     u"changed. If you "
                     "trust the link with the entries of that account, run '%3'."_s.arg(
                         toSingleLine(session.previous.username), session.previous.serverOrigin,
                         toSingleLine(serverChangeCommandLine(context.paths, session.account, key)))};
    if (session.outcome == SignInResult::Outcome::ServerMoved)
        return Error{
            ErrorKind::InvalidArgument,
            u"The server reports the same account as %1 at %2. Nothing was changed. If the server has "
            "moved, and you trust the new address with the entries of that account, run '%3'."_s.arg(
                toSingleLine(session.previous.username), session.previous.serverOrigin,
                toSingleLine(serverChangeCommandLine(context.paths, session.account)))};
    if (movedAccount && session.outcome == SignInResult::Outcome::DifferentAccount)
        return Error{
            ErrorKind::Rejected,
            u"The account at %1 is not the account that this computer uses at %2. Nothing was changed. "
            "Check the address. If the server lost its database and the account was created again, "
            "run 'daybook-cli sign-in' with the new address. It shows how to upload the entries."_s.arg(
                session.account.serverOrigin, movedAccount->serverOrigin)};
    if (!session.arePreviousTokensRemoved)
        context.console.printWarning(
            u"The session for %1 could not be removed from this computer. Daybook no longer uses it."_s.arg(
                session.previous.serverOrigin));
    return {};
}

/// Finishes an interrupted `adopt` before the user leaves the account. The remaining entries then count as
/// unsynced changes, and their import history moves with them.
Result<void> finishAdoption(const CommandContext &context)
{
    TRY_ASSIGN(const bool isUnfinished, context.accounts.hasUnfinishedTransfer());
    if (!isUnfinished)
        return {};
    TRY_ASSIGN(const Account account, context.signedInAccount());
    TRY_ASSIGN(const Account localOnly, context.accounts.localOnly());
    context.console.printDiagnostic(
        u"Finishing the move of local entries into the account %1.\n"_s.arg(toSingleLine(account.username)));
    TRY(moveLocalEntries(context.paths, account.id, {localOnly.id}));
    context.notifyDataChanged();
    return {};
}

/// Obtains and stores a session, makes its account current, and ends the sessions of previous accounts. If
/// \p movedAccount is set, the session must belong to that account, whose address is then changed.
Result<ExitCode> authenticate(const CommandContext &context, const SignInArguments &arguments, AuthMode mode,
                              const AccountSelector &login, const std::optional<Account> &movedAccount = {})
{
    Console &console = context.console;
    TRY(checkLogin(login, arguments.allowPlainHttp));
    const QString subject = arguments.invitation.isPasswordReset() ? u"New password"_s : u"Password"_s;
    const QString prompt = escapeControlCharacters(
        u"%1 for %2 at %3: "_s.arg(subject, toSingleLine(login.username), login.serverOrigin));
    const auto password = mode == AuthMode::SignUp ? readConfirmedPassword(prompt) : readPassword(prompt);
    if (!password)
        return console.printError(password.error(), ExitCode::SignInRequired);
    TRY(finishAdoption(context));
    const SignInInput request{login.serverOrigin, login.username, *password, arguments.keepSessionInFile,
                              arguments.invitation.key};
    TRY_ASSIGN(const SignInResult session, requestSession(context, arguments, mode, request, movedAccount));
    TRY(handleOutcome(context, session, request.key, movedAccount));
    const Account &account = session.account;
    context.notifyDataChanged();

    // The user is now signed in, so the remaining steps must not fail the command.
    const auto profile = profileSummary(context.paths);
    const qint64 localEntryCount = profile ? profile->localEntryCount : 0;
    QString hints;
    if (profile) {
        hints = adoptionHint(localEntryCount, profile->localRecordCount, profile->hasReplacedEntries);
        for (const SignedOutAccount &summary : profile->signedOutAccounts) {
            if (!summary.transferCommand.isEmpty())
                hints += toText(summary);
        }
    }
    if (const auto previousAccounts = context.accounts.pendingSignOuts()) {
        for (const Account &previous : *previousAccounts) {
            const EndedSession outcome = waitFor(context.accounts.endSession(previous));
            if (!outcome.removal)
                console.printWarning(outcome.removal.error().detail);
            warnIfNotRevoked(console, previous, outcome);
        }
    }
    QString text = u"Signed in as %1 at %2.\n"_s.arg(toSingleLine(account.username), account.serverOrigin);
    if (session.outcome == SignInResult::Outcome::ServerChanged)
        text +=
            u"Changed the server address from %1 to %2. All entries and unsynced changes were kept.\n"_s.arg(
                session.previous.serverOrigin, account.serverOrigin);
    console.printResult({{u"username"_s, account.username},
                         {u"accountId"_s, account.serverAccountId},
                         {u"server"_s, account.serverOrigin},
                         {u"localEntries"_s, localEntryCount}},
                        text + hints);
    console.printHint(u"To exchange entries with the server, run 'daybook-cli sync'."_s);
    return ExitCode::Success;
}

Result<QueueSummary> loadQueueSummary(const CommandContext &context, const Account &account)
{
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    return store->queueSummary();
}

/// Prints \p warning, and returns whether the user then types the username of \p account.
bool confirmWithUsername(Console &console, const Account &account, const QString &warning)
{
    console.printDiagnostic(warning + u"\nType the username to confirm:\n"_s);
    return readAnswer() == account.username;
}

/// Asks the user to confirm the permanent loss of the unsynced changes of \p account, if there are any.
Result<void> confirmDiscard(const CommandContext &context, const Account &account)
{
    TRY_ASSIGN(const QueueSummary queue, loadQueueSummary(context, account));
    if (queue.unfinished() == 0)
        return {};
    const QString warning =
        u"This permanently discards the unsynced changes of %1: %2 pending, %3 rejected, "
        "%4 in conflict."_s.arg(toSingleLine(account.username), QString::number(queue.queued()),
                                QString::number(queue.needAttention()), QString::number(queue.conflict));
    if (confirmWithUsername(context.console, account, warning))
        return {};
    return Error{ErrorKind::InvalidArgument,
                 u"The sign-out was canceled and nothing was discarded. Use --yes to confirm in a script."_s};
}

/// Signs \p account out and prints the result. Exports the unsynced changes before it discards them if
/// `--export` was given.
Result<ExitCode> signOutAccount(const CommandContext &context, const SignOutArguments &arguments,
                                const Account &account)
{
    const bool shouldDiscard = arguments.shouldDiscard();
    const QString &exportPath = arguments.exportPath;
    QList<Record> unsynced;
    if (shouldDiscard) {
        TRY_ASSIGN(unsynced, exportUnsynced(context.paths, account.id, exportPath, ExistingFile::Fail));
    }
    // Sign out first, so that no change is sent even if discarding it fails.
    TRY(context.accounts.signOut(account.id));
    Result<void> discarded;
    if (shouldDiscard) {
        const InFlightPolicy policy = exportPath.isEmpty() ? InFlightPolicy::Cancel : InFlightPolicy::Keep;
        discarded = AccountManager::discardUnsynced(context.paths.database(account.id), unsynced, policy);
    }
    context.notifyDataChanged(); // Makes the desktop application stop syncing before the session ends.
    const EndedSession outcome = waitFor(context.accounts.endSession(account));
    if (account.signedIn || outcome.hadTokens)
        warnIfNotRevoked(context.console, account, outcome);
    TRY(discarded);
    TRY(outcome.removal);

    TRY_ASSIGN(const QueueSummary queue, loadQueueSummary(context, account));
    // A discarded change that may have reached the server stays in the queue until it is canceled there.
    bool isCanceling = false;
    if (shouldDiscard && exportPath.isEmpty() && queue.unfinished() > 0) {
        TRY_ASSIGN(const auto kept, AccountManager::unsyncedRecords(context.paths.database(account.id)));
        isCanceling = kept.isEmpty();
    }
    const QString noun = queue.unfinished() == 1 ? u"change"_s : u"changes"_s;
    QString text = u"Signed out %1. "_s.arg(toSingleLine(account.username));
    if (isCanceling)
        text +=
            u"%1 discarded %2 may have reached the server, and will be canceled after the next sign-in.\n"_s
                .arg(QString::number(queue.unfinished()), noun);
    else
        text += u"Kept %1 unsynced %2 on this computer.\n"_s.arg(QString::number(queue.unfinished()), noun);
    if (const qint64 failed = queue.needAttention() + queue.conflict; failed > 0)
        text += u"After the next sign-in, %1 will need attention because of a rejection or conflict.\n"_s.arg(
            formatChangeCount(failed));
    TRY_ASSIGN(const QString removal, removalCommandLine(context.paths, account));
    text += u"The entries stay on this computer, where any user of the same operating system account\n"
            "can read them.\n"_s +
            removalHint(removal);
    return context.console.printResult({{u"username"_s, account.username},
                                        {u"sessionRevoked"_s, outcome.isRevoked},
                                        {u"unsynced"_s, queue.unfinished()},
                                        {u"dataRemoved"_s, false}},
                                       text);
}

/// Syncs, and returns Success if \p account then has no removalRisk(). Otherwise prints why the data is not
/// removed.
ExitCode checkRemovalIsSafe(const CommandContext &context, const SignOutArguments &arguments,
                            const Account &account)
{
    Console &console = context.console;
    const auto refuse = [&console](Error error, const QString &advice, std::optional<ExitCode> code = {}) {
        error.detail += u". Nothing was removed. %1 To remove the data anyway and lose any entries that only "
                        "this computer has, add --force."_s.arg(advice);
        return console.printError(error, code);
    };
    const Error draftError{ErrorKind::Rejected,
                           u"Nothing was removed, because the draft of a journal entry is not "
                           "synced. Save it in the window, or add --force to lose it."_s};
    if (!JournalDrafts(context.paths, account.id)
             .isEmpty()) // Saves the user from waiting for the comparison.
        return console.printError(draftError);
    if (!account.signedIn)
        return refuse({ErrorKind::Credentials, u"Cannot check that the server has all entries, because %1 is "
                                               "signed out"_s.arg(toSingleLine(account.username))},
                      u"Sign in first, or export the entries."_s);
    // A failed sync needs no handling, because the comparison decides whether the removal is safe.
    if (!arguments.syncFirst)
        std::ignore = syncWithoutSummary(context, arguments.timeoutSeconds);
    const auto comparison = context.accounts.compareWithServer(
        account.id, {[&console](const Progress::Value &value) {
            console.showProgress(u"Comparing with the server: %1"_s.arg(formatEntryCount(value.count)));
        }});
    const RemovalRisk risk = removalRisk(context.paths, account.id, comparison);
    if (risk == RemovalRisk::None)
        return ExitCode::Success;
    if (risk == RemovalRisk::JournalDraft)
        return console.printError(draftError);
    if (risk == RemovalRisk::FailedComparison) {
        Error error = comparison.error();
        if (error.detail.endsWith(u'.'))
            error.detail.chop(1);
        error.detail.prepend("Cannot check that the server has all entries: "_L1);
        return refuse(error, u"Try again later, or export the entries."_s);
    }
    const qint64 count = comparison->unconfirmedCount();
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
    if (!isForced) {
        if (const auto code = checkRemovalIsSafe(context, arguments, account); code != ExitCode::Success)
            return code;
    }
    TRY(context.accounts.scheduleRemoval(account.id, isForced));
    context.notifyDataChanged(); // Makes the desktop application close the account.
    context.console.showProgress(u"Removing the data..."_s);
    const auto removed = finishRemovals(context.paths);
    context.notifyDataChanged();
    const EndedSession outcome = waitFor(context.accounts.endSession(account));
    if (account.signedIn || outcome.hadTokens)
        warnIfNotRevoked(context.console, account, outcome);
    if (!removed)
        return incompleteRemovalError(removed.error());
    QStringList damagedFiles = *removed;
    if (!damagedFiles.isEmpty() && !arguments.deletesDamagedFiles)
        context.console.printWarning(damagedFilesWarning(damagedFiles));
    const bool asks = !damagedFiles.isEmpty() && context.console.canAsk();
    if (arguments.deletesDamagedFiles || (asks && context.console.confirm(u"Delete the damaged files?"_s)))
        TRY(deleteDamagedFiles(std::exchange(damagedFiles, {})));
    TRY(outcome.removal);
    QString text = u"Signed out %1 and removed the account's data from this computer.\n"
                   "Exports and backups, including automatic backups, were not changed.\n"_s.arg(
                       toSingleLine(account.username));
    TRY_ASSIGN(const ProfileSummary profile, profileSummary(context.paths));
    for (const SignedOutAccount &other : profile.signedOutAccounts) {
        if (!AccountSelector{account.username, {}, {}}.matches(other.account))
            continue;
        TRY_ASSIGN(const QString removal, removalCommandLine(context.paths, other.account));
        text += u"Data of another account with the same username remains "_s + toText(other) +
                removalHint(removal);
    }
    context.console.printResult({{u"username"_s, account.username},
                                 {u"sessionRevoked"_s, outcome.isRevoked},
                                 {u"unsynced"_s, 0},
                                 {u"dataRemoved"_s, true},
                                 {u"damagedFiles"_s, QJsonArray::fromStringList(damagedFiles)}},
                                text);
    return damagedFiles.isEmpty() || asks ? ExitCode::Success : ExitCode::NeedsAttention;
}

Result<QByteArray> parseFingerprint(const QString &text) { return QByteArray::fromHex(text.toLatin1()); }

void addConnectionOptions(Command command, SignInArguments &arguments)
{
    command.addFlag("--keep-session-in-file", "Use a private file if there is no keychain",
                    arguments.keepSessionInFile);
    command.addOption("--trust", "FINGERPRINT", "Trust the server's key with this SHA-256 hash",
                      arguments.trustedFingerprint, parseFingerprint);
    command.addOption("--trust-authority", "FILE", "Trust this root certificate for this server",
                      arguments.authorityPath, parseNonEmpty);
    command.addFlag("--allow-plain-http", "Allow unencrypted HTTP to another computer",
                    arguments.allowPlainHttp);
}

void addSessionOptions(Command command, SignInArguments &arguments)
{
    command.addOption("--server", "URL", "The server address, or a link in quotes", arguments.invitation,
                      Invitation::fromLinkOrAddress);
    command.addOption("--username", "NAME", "The username", arguments.account.username, parseNonEmpty);
    addConnectionOptions(command, arguments);
}

AccountSelector loginOf(const SignInArguments &arguments)
{
    const QString &username = arguments.account.username;
    return {username.isEmpty() ? arguments.invitation.username : username, arguments.invitation.server, {}};
}

Result<ExitCode> runSignUp(const CommandContext &context, const SignInArguments &arguments)
{
    return authenticate(context, arguments, AuthMode::SignUp, loginOf(arguments));
}

void addSignUpCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-up", "Create an account and sign in", {signInExample},
                          "The password is read from standard input. On a terminal, you type it twice.\n" +
                              std::string(serverHelp));
    SignInArguments &arguments = command.setHandler(runSignUp);
    addSessionOptions(command, arguments);
    command.addOption("--display-name", "TEXT", "The name to display for the account", arguments.displayName);
}

Result<ExitCode> runSignIn(const CommandContext &context, const SignInArguments &arguments)
{
    if (!arguments.invitation.code.isEmpty()) {
        if (!arguments.invitation.isPasswordReset())
            context.console.printWarning(
                u"This link does not reset a password. It creates a new account if the username is free."_s);
        return runSignUp(context, arguments);
    }
    TRY_ASSIGN(const auto login,
               withPreviousSignIn(context.accounts, loginOf(arguments), arguments.invitation.key));
    return authenticate(context, arguments, AuthMode::SignIn, login);
}

void addSignInCommand(Command parent)
{
    const Command command =
        parent.addCommand("sign-in", "Sign in to an account", {signInExample, "< password.txt"},
                          "The password is read from standard input. The server and username default to\n"
                          "those of the previous sign-in. If you have forgotten the password, ask the\n"
                          "server administrator for a link, and pass it to --server.\n" +
                              std::string(serverHelp));
    addSessionOptions(command, command.setHandler(runSignIn));
}

Result<ExitCode> runSignOut(const CommandContext &context, const SignOutArguments &arguments)
{
    if (arguments.exportPath == "-"_L1) // Output to a pipe could be lost after the changes are discarded.
        return Error{ErrorKind::InvalidArgument,
                     u"The --export option requires a file, not standard output."_s};
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    if (account.isLocalOnly())
        return notSignedInError();
    const bool shouldDiscard = arguments.shouldDiscard();
    if (!account.signedIn && ((!shouldDiscard && !arguments.removeData) || arguments.syncFirst))
        return Error{
            ErrorKind::InvalidArgument,
            u"The account %1 is already signed out. To remove its unsynced changes, use --export "
            u"FILE or --discard. "
            "To remove all of its data, including entries that only this computer has, use --remove-data --force."_s
                .arg(account.username)};
    TRY(finishAdoption(context));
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
    if (arguments.removeData)
        return removeAccountData(context, arguments, account);
    return signOutAccount(context, arguments, account);
}

void addSignOutCommand(Command parent)
{
    const Command command = parent.addCommand(
        "sign-out", "Sign out", {"--sync-first", "--export unsynced.csv", "--remove-data"},
        "By default, all entries and unsynced changes stay on this computer, where any user\n"
        "of the same operating system account can read them. --remove-data first\n"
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
    command
        .addFlag("--delete-damaged", "Also delete damaged files, with other accounts' data",
                 arguments.deletesDamagedFiles)
        .needs(removeData);
    addAccountSelection(command, arguments.account);
}

Result<ExitCode> runDeleteAccount(const CommandContext &context, const bool &isConfirmed)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    TRY(finishAdoption(context));
    const QString name = u"%1 at %2"_s.arg(toSingleLine(account.username), account.serverOrigin);
    TRY_ASSIGN(const QString password,
               readPassword(escapeControlCharacters(u"Password for %1: "_s.arg(name))));
    if (!isConfirmed &&
        !confirmWithUsername(
            context.console, account,
            u"This permanently deletes the account %1 and all of its entries on the server."_s.arg(name)))
        return Error{ErrorKind::InvalidArgument,
                     u"The account was not deleted. Use --yes to confirm in a script."_s};
    // Another process may have switched accounts during the prompts.
    TRY_ASSIGN(const Account current, context.signedInAccount());
    if (current != account)
        return Error{ErrorKind::Stale, u"Another account has signed in, so nothing was deleted."_s};
    if (const auto deleted = waitFor(context.management.deleteAccount(password)); !deleted) {
        Error error = toCommandError(deleted.error());
        if (deleted.error().reason == AccountError::Reason::WrongPassword)
            error = {ErrorKind::Rejected, u"The password is incorrect. Nothing was deleted."_s, error.code};
        else if (deleted.error().reason == AccountError::Reason::SessionEnded ||
                 error.code == clientcode::noReply)
            error.detail =
                u"The server did not confirm the deletion. Run 'daybook-cli sign-in' and try again. If your password is no longer accepted, the account may already be deleted."_s;
        return error;
    }
    if (!context.console.isJson())
        context.console.print(u"Deleted the account %1.\n"_s.arg(name));
    return signOutAccount(context, {}, account);
}

void addDeleteAccountCommand(Command parent)
{
    const Command command = parent.addCommand(
        "delete-account", "Permanently delete the account on the server", {"--yes < password.txt"},
        "The password is read from standard input. All devices are signed out. Each\n"
        "computer keeps its copy, including unsynced changes, until you remove it.");
    bool &isConfirmed = command.setHandler(runDeleteAccount);
    command.addFlag("--yes", "Do not ask for confirmation", isConfirmed);
}

Result<ExitCode> runSetServer(const CommandContext &context, const SignInArguments &arguments)
{
    const AccountSelector &login = arguments.account;
    const AccountSelector selector{login.username, {}, login.accountId};
    TRY_ASSIGN(const auto accounts, context.accounts.serverAccounts());
    for (const Account &account : accounts) {
        if (selector.matches(account))
            return authenticate(context, arguments, AuthMode::SignIn,
                                {account.username, arguments.invitation.server, {}}, account);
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
    command.addArgument("URL", "The new address, or a link in quotes", arguments.invitation,
                        Invitation::fromLinkOrAddress);
    command.addOption("--username", "NAME", "Select an account by username", arguments.account.username,
                      parseNonEmpty);
    command.addOption("--account-id", "ID", "Select an account by the id from 'status'",
                      arguments.account.accountId, parseNonEmpty);
    addConnectionOptions(command, arguments);
}

struct AdoptArguments
{
    AccountSelector source;
    bool skipConfirmation = false;
    bool skipsSync = false;
};

/// Returns whether the user claims the data of an earlier account, because a username does not prove
/// identity.
Result<bool> askAboutEarlierAccount(Console &console)
{
    console.printDiagnostic(
        u"This computer has data of an earlier account with the same username. Is it yours?\n"
        "Type yes to move it into this account, or no to move only the local entries:\n"_s);
    const QString answer = readAnswer().toLower();
    if (answer != "yes"_L1 && answer != "no"_L1)
        return Error{ErrorKind::InvalidArgument,
                     u"Nothing was moved. Type yes or no, or use --yes in a script."_s};
    return answer == "yes"_L1;
}

Result<ExitCode> runAdopt(const CommandContext &context, const AdoptArguments &arguments)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    TRY_ASSIGN(const ProfileSummary profile, profileSummary(context.paths));
    QList<AccountId> sources = profile.sources;
    if (!arguments.source.isEmpty()) {
        TRY_ASSIGN(const Account source, selectAccount(context.paths, arguments.source));
        TRY(context.accounts.markReplaced(source.id, account.id));
        sources = {source.id};
    } else if (arguments.skipConfirmation) {
        TRY_ASSIGN(sources, context.accounts.transferSources(account.id));
    } else if (profile.hasReplacedEntries) {
        TRY_ASSIGN(const bool isOwner, askAboutEarlierAccount(context.console));
        TRY_ASSIGN(const Account localOnly, context.accounts.localOnly());
        if (!isOwner)
            sources = {localOnly.id};
    }
    TRY_ASSIGN(const bool hasBegun, context.accounts.hasUnfinishedTransfer());
    if (profile.localEntryCount > 0 && !hasBegun && !arguments.skipsSync)
        TRY(ensureDownloaded(context));
    context.console.showProgress(u"Moving entries..."_s);
    const auto remainingCount = [&](const QStringList &collections) -> Result<qint64> {
        qint64 total = 0;
        for (const AccountId source : std::as_const(sources)) {
            TRY_ASSIGN(const qint64 remaining, context.accounts.recordCount(source, collections));
            total += remaining;
        }
        return total;
    };
    const QStringList otherCollections{trackerCollection().name, trackerSettingCollection().name,
                                       recurrenceCollection().name, settingCollection().name,
                                       profileCollection().name};
    TRY_ASSIGN(const qint64 othersBefore, remainingCount(otherCollections));
    // Ctrl+C must end the move in order, so that the desktop application is notified.
    bool isInterrupted = false;
    const TerminationSignals termination;
    QObject::connect(&termination, &TerminationSignals::received, &termination,
                     [&isInterrupted] { isInterrupted = true; });
    const Progress progress{[](const Progress::Value &) { QCoreApplication::processEvents(); },
                            [&isInterrupted] { return isInterrupted; }};
    const Result<LocalMove> move = moveLocalEntries(context.paths, account.id, sources, progress);
    context.notifyDataChanged();
    if (move && isInterrupted)
        return Error{ErrorKind::Canceled,
                     u"the move was paused; it continues when you run the command again or sign out"_s};
    TRY(move);
    TRY_ASSIGN(const qint64 othersAfter, remainingCount(otherCollections));
    const qint64 otherCount = othersBefore - othersAfter;
    const qint64 count = move->recordCount - otherCount;
    QString text = u"Moved %1 into the account.\n"_s.arg(formatEntryCount(count));
    if (move->copyCount > 0)
        text += u"Imported duplicates removed: %1\n"_s.arg(move->copyCount);
    if (otherCount > 0)
        text += u"Trackers and settings moved: %1\n"_s.arg(otherCount);
    TRY_ASSIGN(const qint64 postponed, remainingCount({}));
    if (postponed > 0)
        text += u"Postponed %1 with unsynced changes in this account. Sync, resolve any conflicts, and run "
                "the command again.\n"_s.arg(formatEntryCount(postponed));
    return context.console.printResult(
        {{u"adopted"_s, count}, {u"duplicates"_s, move->copyCount}, {u"postponed"_s, postponed}}, text);
}

void addAdoptCommand(Command parent)
{
    const Command command =
        parent.addCommand("adopt", "Move local entries into the current account",
                          {"--json", "--server https://old.example.org"},
                          "The options select a signed-out account with the same username as the source.\n"
                          "Use them if that account was lost and the current account replaces it.");
    AdoptArguments &arguments = command.setHandler(runAdopt);
    addAccountSelection(command, arguments.source);
    command.addFlag("--yes", "Also move an earlier account's data without asking",
                    arguments.skipConfirmation);
    addNoSyncOption(command, arguments.skipsSync);
}

} // namespace

void addAuthCommands(Command parent)
{
    addSignUpCommand(parent);
    addSignInCommand(parent);
    addSignOutCommand(parent);
    addDeleteAccountCommand(parent);
    addSetServerCommand(parent);
    addAdoptCommand(parent);
}

} // namespace daybook

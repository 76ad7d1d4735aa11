#include "app/cli/awaiter.h"
#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/io/exporter.h"
#include "app/platform/passwordprompt.h"
#include "app/profile/accountregistry.h"
#include "app/profile/signoutjob.h"
#include "sync/client/auth/authclient.h"
#include "sync/core/serveraddress.h"
#include "sync/core/text.h"

#include <QTextStream>
#include <QUrl>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum class AuthMode { SignUp, SignIn };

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
        return Error{ErrorKind::InvalidArgument, u"Specify the server with --server."_s};
    if (login.username.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify the username with --username."_s};
    if (requiresPlainHttpConsent(QUrl(login.serverOrigin)) && !allowPlainHttp)
        return Error{ErrorKind::InvalidArgument,
                     u"%1 would receive the password and entries unencrypted. Use https://, or add "
                     "--allow-plain-http if you trust the network."_s.arg(login.serverOrigin)};
    return {};
}

/// Requests a session from the server. Retries if the server presents the certificate that `--trust` names.
Result<AuthClient::SignInResult> requestSession(const CommandContext &context, AuthMode mode,
                                                const AccountSelector &login, const QString &password)
{
    Awaiter<Result<AuthClient::SignInResult>> awaiter;
    std::optional<ServerCertificate> untrustedCertificate;
    TrustedCertificates certificates(context.paths.certificatesPath());
    AuthClient client(certificates);
    const auto signIn = [&] { client.signIn(login.serverOrigin, login.username, password); };
    const auto start = [&] {
        if (mode == AuthMode::SignUp)
            client.signUp(login.serverOrigin, login.username, password, context.arguments.displayName);
        else
            signIn();
    };
    QObject::connect(&client, &AuthClient::signedUp, &client, signIn);
    QObject::connect(&client, &AuthClient::signedIn, &client, awaiter.callback());
    QObject::connect(&client, &AuthClient::certificateUntrusted, &client,
                     [&](const ServerCertificate &certificate) { untrustedCertificate = certificate; });
    QObject::connect(&client, &AuthClient::failed, &client, [&](Error error) {
        if (const auto certificate = std::exchange(untrustedCertificate, std::nullopt)) {
            if (certificate->fingerprint == context.arguments.trustedFingerprint &&
                certificates.trust(*certificate))
                return start();
            error.detail += u". The password was not sent. If the server administrator confirms this "
                            "fingerprint, add --trust %1 to the command."_s.arg(
                                QLatin1StringView(certificate->fingerprint.toHex(':').toUpper()));
        }
        awaiter.callback()(error);
    });
    start();
    return awaiter.wait();
}

Result<void> storeSession(const CommandContext &context, const AuthClient::SignInResult &session)
{
    Awaiter<Result<void>> awaiter;
    CredentialStore credentials(context.credentialScope(session.account));
    credentials.store(session.tokens, awaiter.callback());
    TRY(awaiter.wait());
    if (!credentials.isPersistent())
        return Error{ErrorKind::Credentials,
                     u"No keychain is available to store the session. Add --keep-session-in-file to store it "
                     "in a file that only you can read."_s};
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
    console.printWarning(u"The session of %1 may still be valid, because %2. To end all sessions, ask the "
                         "server administrator to reset the password."_s.arg(
                             account.username, outcome.hadTokens
                                                   ? u"the server did not confirm the sign-out"_s
                                                   : u"its tokens were not found"_s));
}

/// Obtains and stores a session, makes its account current, and ends the sessions of previous accounts.
Result<ExitCode> authenticate(const CommandContext &context, AuthMode mode, const AccountSelector &login)
{
    Console &console = context.console;
    TRY(checkLogin(login, context.arguments.allowPlainHttp));
    const auto password = readPassword(escapeControlCharacters(
        u"Password for %1 at %2: "_s.arg(toSingleLine(login.username), login.serverOrigin)));
    if (!password)
        return console.printError(password.error(), ExitCode::SignInRequired);
    TRY_ASSIGN(const auto session, requestSession(context, mode, login, *password));
    TRY(storeSession(context, session));
    TRY_ASSIGN(const Account account, setCurrentAccount(context.paths, session.account));
    context.notifyDataChanged();

    // The user is now signed in, so the remaining steps must not fail the command.
    const auto profile = profileSummary(context.paths);
    const qint64 localEntryCount = profile ? profile->localEntryCount : 0;
    if (const auto previousAccounts = accountsWithPendingSignOut(context.paths)) {
        for (const Account &previous : *previousAccounts) {
            const SignOutJob::Outcome outcome = endSession(context, previous);
            if (!outcome.removal)
                console.printWarning(outcome.removal.error().detail);
            warnIfNotRevoked(console, previous, outcome);
        }
    }
    console.printResult(
        {{u"username"_s, account.username},
         {u"accountId"_s, account.serverAccountId},
         {u"server"_s, account.serverOrigin},
         {u"localEntries"_s, localEntryCount}},
        u"Signed in as %1 at %2.\n"_s.arg(toSingleLine(account.username), account.serverOrigin) +
            adoptionHint(localEntryCount));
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
Result<ExitCode> signOutAccount(const CommandContext &context, const Account &account, bool shouldDiscard)
{
    const QString &exportPath = context.arguments.path;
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
    context.console.printResult({{u"username"_s, account.username},
                                 {u"sessionRevoked"_s, outcome.isRevoked},
                                 {u"unsynced"_s, queue.unfinished()}},
                                text);
    return ExitCode::Success;
}

} // namespace

Result<ExitCode> runSignUp(const CommandContext &context)
{
    return authenticate(context, AuthMode::SignUp, context.arguments.account);
}

Result<ExitCode> runSignIn(const CommandContext &context)
{
    TRY_ASSIGN(const auto login, withPreviousSignIn(context.paths, context.arguments.account));
    return authenticate(context, AuthMode::SignIn, login);
}

Result<ExitCode> runSignOut(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    if (arguments.path == "-"_L1) // Output to a pipe could be lost after the changes are discarded.
        return Error{ErrorKind::InvalidArgument,
                     u"The --export option requires a file, not standard output."_s};
    TRY_ASSIGN(const Account account, selectAccount(context.paths, arguments.account));
    if (account.isLocalOnly())
        return notSignedInError();
    const bool shouldDiscard = arguments.discard || !arguments.path.isEmpty();
    if (!account.signedIn && (!shouldDiscard || arguments.syncFirst))
        return Error{
            ErrorKind::InvalidArgument,
            u"The account %1 is already signed out. To remove its unsynced changes, use --export FILE or --discard."_s
                .arg(account.username)};
    if (shouldDiscard && arguments.path.isEmpty() && !arguments.skipConfirmation)
        TRY(confirmDiscard(context, account));
    if (arguments.syncFirst) {
        if (const auto code = syncBeforeSignOut(context); !code || *code != ExitCode::Success) {
            context.console.printWarning(
                u"Not all changes are synced, so %1 stays signed in."_s.arg(account.username));
            return code;
        }
    }
    return signOutAccount(context, account, shouldDiscard);
}

Result<ExitCode> runAdopt(const CommandContext &context)
{
    TRY_ASSIGN(const Account account, currentAccount(context.paths));
    if (account.isLocalOnly())
        return notSignedInError();
    context.console.showProgress(u"Moving entries..."_s);
    TRY_ASSIGN(const qint64 count, moveLocalEntries(context.paths, account.id, [] { return true; }));
    context.notifyDataChanged();
    context.console.printResult(
        {{u"adopted"_s, count}},
        account.signedIn
            ? u"Moved %1 into the account.\n"_s.arg(formatEntryCount(count))
            : u"No entries were moved because you are signed out. Run 'daybook-cli sign-in' first.\n"_s);
    return ExitCode::Success;
}

} // namespace daybook

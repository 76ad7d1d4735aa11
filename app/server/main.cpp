#include "app/platform/terminal.h"
#include "app/server/accounttables.h"
#include "app/server/api/requestlog.h"
#include "app/server/api/service.h"
#include "app/server/backup.h"
#include "app/server/common/timerthread.h"
#include "app/server/homeserver.h"
#include "app/server/http/httpserver.h"
#include "app/server/maintenance/databasecopy.h"
#include "app/server/maintenance/distribution.h"
#include "app/server/maintenance/integritycheck.h"
#include "app/server/serveroptions.h"
#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/upgrade/oldtables.h"
#include "sync/internal/logging.h"
#include "sync/internal/outputcheck.h"
#include "sync/internal/text.h"

#include <DaybookSync/ServerAddress>

#include <QCoreApplication>
#include <QDir>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <pthread.h>
#include <sys/resource.h>

using namespace daybook;

using namespace Qt::StringLiterals;

using namespace daybook::server;

namespace {

enum ExitCode { Success = 0, GeneralFailure = 1, UsageError = 2 };

constexpr std::chrono::seconds drainTimeout(30);
/// Bounds the shutdown if a thread is in a call without a deadline, such as a disk write or a DNS lookup.
constexpr std::chrono::seconds shutdownTimeout(45);

int fail(ExitCode status, const Error &error)
{
    std::fprintf(stderr, "daybook-server: %s\n", qPrintable(escapeControlCharacters(error.detail)));
    return status;
}

Error withDatabaseName(const Error &error, const QString &location)
{
    return {error.kind, error.detail + u" (Database: %1. Use --database to select another.)"_s.arg(
                                           withoutPassword(location))};
}

/// Opens the service.
///
/// Only `serve` and `account add` create a missing database; for other commands, the path is probably
/// mistyped. Only `serve` and `restored` upgrade the schema, because an older server may still be using the
/// database.
Result<std::unique_ptr<Service>> openService(const ServerOptions &options, const Clock &clock)
{
    using enum ServerOptions::Command;
    const QString &path = options.service.databaseLocation;
    ServiceOptions serviceOptions = options.service;
    if (options.command != Serve) {
        serviceOptions.databaseTimeLimit = TimeLimit::None;
        const RequiredSchema required =
            options.command == BeginEpoch ? RequiredSchema::CurrentOrOlder : RequiredSchema::Current;
        const auto existing = openReadOnly(path, required);
        if (!existing && (options.command != AddAccount || existing.error().kind != ErrorKind::NotFound))
            return withDatabaseName(existing.error(), path);
    }
    if (const auto upgraded = upgradeOldDatabase(path); !upgraded)
        return withDatabaseName(upgraded.error(), path);
    auto service = Service::open(serviceOptions, clock);
    if (!service)
        return withDatabaseName(service.error(), path);
    if (const auto usable = checkCopyMarkers(path); !usable && options.command != BeginEpoch)
        return withDatabaseName(usable.error(), path);
    return service;
}

/// Raises the soft limit on open files, typically 1024, because each connection needs a file descriptor.
void raiseFileDescriptorLimit()
{
    rlimit files = {};
    if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
}

/// Blocks SIGTERM and SIGINT and returns them as a set for sigwait(). Also ignores SIGPIPE and SIGXFSZ. Must
/// be called before any thread starts, so that all threads inherit the signal mask.
sigset_t blockTerminationSignals()
{
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN); // Treat a file size limit like a full disk instead of terminating.
    sigset_t terminationSignals;
    sigemptyset(&terminationSignals);
    sigaddset(&terminationSignals, SIGTERM);
    sigaddset(&terminationSignals, SIGINT);
    pthread_sigmask(SIG_BLOCK, &terminationSignals, nullptr);
    return terminationSignals;
}

HttpOptions withMonitoring(HttpOptions options, Metrics &metrics)
{
    options.requestRejected = [&metrics](const Problem &problem, const QString &peer) {
        logRejectedRequest(problem, peer, metrics);
    };
    options.connectionsChanged = [&metrics](std::size_t count) { metrics.setConnectionCount(count); };
    return options;
}

/// Blocks SIGHUP and returns it as a set for sigwait(), together with \p otherSignals.
sigset_t blockReloadSignal(sigset_t otherSignals)
{
    sigaddset(&otherSignals, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &otherSignals, nullptr);
    return otherSignals;
}

/// Starts the listener for metrics and health checks. Returns null if none is configured.
Result<std::unique_ptr<HttpServer>> listenForAdmin(const ServerOptions &options, Service &service)
{
    if (!options.adminHttp)
        return std::unique_ptr<HttpServer>();
    return HttpServer::listen(
        *options.adminHttp, [&](const ServerRequest &request, ResponseCallback respond) {
            service.handleAdmin(request, withAccessLog(options.service.schema, request, service.metrics(),
                                                       std::move(respond)));
        });
}

/// Returns a thread that exits the process with the result of \p onSignal if one of the blocked
/// \p terminationSignals arrives.
std::jthread exitOnSignal(const sigset_t &terminationSignals, int (*onSignal)())
{
    return std::jthread([terminationSignals, onSignal](const std::stop_token &stopToken) {
        constexpr timespec interval{0, 10'000'000};
        while (!stopToken.stop_requested())
            if (sigtimedwait(&terminationSignals, nullptr, &interval) > 0)
                std::_Exit(onSignal());
    });
}

/// Calls openService(), but exits if one of the blocked \p terminationSignals arrives while it waits for
/// PostgreSQL, which then rolls back the migration.
Result<std::unique_ptr<Service>> openServiceOrExit(const ServerOptions &options, const Clock &clock,
                                                   const sigset_t &terminationSignals)
{
    if (!isPostgres(options.service.databaseLocation))
        return openService(options, clock);
    const std::jthread watcher = exitOnSignal(terminationSignals, [] { return int(Success); });
    return openService(options, clock);
}

bool isWildcard(const QString &host) { return host == "0.0.0.0"_L1 || host == "::"_L1; }

/// Returns the address and the key for the links to a server that listens on \p port.
Result<Invitation> serverLink(const ServerOptions &options, int port)
{
    if (!options.isHome && !options.service.publicUrl.isEmpty())
        return Invitation{options.service.publicUrl};
    QUrl url;
    url.setScheme(options.http.tlsKey.isEmpty() ? u"http"_s : u"https"_s);
    url.setHost(options.http.host);
    url.setPort(port);
    if (!options.isHome)
        return Invitation{url.toString()};
    if (isWildcard(url.host()))
        url.setHost(networkAddresses().value(0, u"127.0.0.1"_s));
    TRY_ASSIGN(const QByteArray key, readKeyFingerprint(options.http.tlsCertificate));
    return Invitation{.server = url.toString(), .key = key};
}

/// Writes a note to \p output if other computers may be unable to use the address in \p link.
void printAddressNote(const Invitation &link, const ServerOptions &options, std::FILE *output)
{
    const QUrl url(link.server);
    if (options.isHome && isWildcard(options.http.host)) {
        const QStringList addresses = networkAddresses();
        if (addresses.isEmpty())
            std::fputs(
                "This computer has no network address. Connect it, and run \"daybook-server link --home\".\n",
                output);
        else if (addresses.size() > 1)
            std::fprintf(output, "If other computers cannot reach %s, replace it in the link with: %s\n",
                         qPrintable(url.host()), qPrintable(addresses.sliced(1).join(" or "_L1)));
    } else if (link.server != options.service.publicUrl && (hasLoopbackHost(url) || isWildcard(url.host()))) {
        std::fprintf(output, "Other computers cannot reach this address. Use --home without --listen%s.\n",
                     options.isHome ? "" : ", or set public-url");
    }
}

/// Returns \p invitation with the address and the key of \p server.
QString completeLink(Invitation invitation, const Invitation &server)
{
    invitation.server = server.server;
    invitation.key = server.key;
    return invitation.link();
}

/// Runs `invite` or `link`.
int printLink(const ServerOptions &options, const Clock &clock)
{
    const auto server = serverLink(options, options.http.port);
    if (!server)
        return fail(GeneralFailure, server.error());
    Result<Invitation> invitation = *server;
    if (options.command == ServerOptions::Command::Invite) {
        const auto service = openService(options, clock);
        invitation = service ? (*service)->accounts().invite(options.invitationLifetime, options.username)
                             : service.error();
    }
    if (!invitation)
        return fail(GeneralFailure, invitation.error());
    std::puts(qPrintable(completeLink(*invitation, *server)));
    printAddressNote(*server, options, stderr);
    return Success;
}

int serve(const ServerOptions &options, const Clock &clock)
{
    installJsonLogger(options.logLevel);
    const sigset_t terminationSignals = blockTerminationSignals();
    const sigset_t handledSignals = blockReloadSignal(terminationSignals);
    raiseFileDescriptorLimit();
    TimerThread watchdog; // Outlives the service.
    const auto service = openServiceOrExit(options, clock, terminationSignals);
    if (!service)
        return fail(GeneralFailure, service.error());
    // The service connects on demand. This connection keeps SQLite's file locks, which `restore` checks.
    const QString &location = options.service.databaseLocation;
    const auto lockHolder = isPostgres(location) ? std::unique_ptr<Database>() : Database::open(location);
    if (!lockHolder)
        return fail(GeneralFailure, withDatabaseName(lockHolder.error(), location));

    if (const auto created = options.isHome ? createHomeCertificate(options.http.tlsKey) : Result<void>();
        !created)
        return fail(GeneralFailure, created.error());

    Metrics &metrics = (*service)->metrics();
    const auto handle = [&](const ServerRequest &request, ResponseCallback respond) {
        (*service)->handle(request,
                           withAccessLog(options.service.schema, request, metrics, std::move(respond)));
    };
    const auto server = HttpServer::listen(withMonitoring(options.http, metrics), handle);
    if (!server)
        return fail(GeneralFailure, server.error());
    // This listener stays open while the main listener drains, so that /readyz can report the shutdown.
    const auto adminServer = listenForAdmin(options, **service);
    if (!adminServer)
        return fail(GeneralFailure, adminServer.error());
    (*service)->startWebhookDelivery();
    const auto invitation = (*service)->accounts().inviteFirstAccount(options.invitationLifetime);
    if (!invitation)
        qCWarning(lcServer, "Cannot check for a first account. %s",
                  qUtf8Printable(invitation.error().detail));
    std::printf("listening on %s\n", qPrintable((*server)->url()));
    if (*adminServer)
        std::printf("serving metrics on %s\n", qPrintable((*adminServer)->url()));
    DailySnapshots snapshots(options.service, options.snapshots, clock, metrics);
    if (const QString hint = snapshots.restoreHint(); !hint.isEmpty())
        std::puts(qPrintable(hint));
    const auto link = serverLink(options, QUrl((*server)->url()).port());
    if (!link)
        return fail(GeneralFailure, link.error());
    const bool needsAccount = invitation && *invitation;
    if (options.isHome && !needsAccount)
        std::printf("If the address has changed, paste this link into Account > Change Server Address:\n%s\n",
                    qPrintable(link->link()));
    if (needsAccount)
        std::printf("To create the first account, paste this link into Account > Sign In in Daybook:\n%s\n",
                    qPrintable(completeLink(**invitation, *link)));
    if (options.isHome || needsAccount)
        printAddressNote(*link, options, stdout);
    (*service)->resumeRemovals();
    snapshots.start();
    std::fflush(stdout);

    int signal = 0;
    while (sigwait(&handledSignals, &signal) == 0 && signal == SIGHUP) {
        if (const auto reloaded = (*server)->reloadCertificate(); !reloaded)
            qCWarning(lcServer, "%s The previous certificate stays in use.",
                      qUtf8Printable(reloaded.error().detail));
    }
    pthread_sigmask(SIG_UNBLOCK, &terminationSignals, nullptr); // A second signal terminates immediately.
    watchdog.schedule(shutdownTimeout, [] {
        qCWarning(lcServer, "The shutdown timed out. Check the database and its disk.");
        std::_Exit(GeneralFailure);
    });
    (*service)->beginShutdown();
    (*server)->drain(drainTimeout);
    return Success;
}

int report(const Result<QStringList> &lines)
{
    if (!lines)
        return fail(GeneralFailure, lines.error());
    for (const QString &line : *lines)
        std::puts(qPrintable(line));
    return Success;
}

int addAccountOrChangePassword(const ServerOptions &options, const Clock &clock)
{
    const auto password = readPassword(u"Password: "_s);
    if (!password)
        return fail(GeneralFailure, password.error());
    const QString &location = options.service.databaseLocation;
    const bool isNewDatabase = !isPostgres(location) && !QFile::exists(location);
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    if (options.command == ServerOptions::Command::AddAccount) {
        if (const auto added = (*service)->addAccount(options.username, *password, options.displayName);
            !added)
            return fail(GeneralFailure, added.error());
        std::printf("Added the account %s.\n", qPrintable(options.username));
    } else {
        const auto revocation = (*service)->changePassword(options.username, *password);
        if (!revocation)
            return fail(GeneralFailure, revocation.error());
        std::printf("Changed the password of %s.\n", qPrintable(options.username));
        report(revocationLines(*revocation));
    }
    const QString shownLocation = withoutPassword(location);
    if (isNewDatabase)
        std::printf("Created the new database %s. If your server uses another database, repeat the "
                    "command with --config or --database.\n",
                    qPrintable(shownLocation));
    else
        std::printf("Database: %s\n", qPrintable(shownLocation));
    return Success;
}

/// Asks the operator to type \p username, and returns whether the input matches.
bool confirmRemoval(const QString &username)
{
    std::printf("This permanently deletes all entries of %s. Type the username to confirm: ",
                qPrintable(username));
    std::fflush(stdout);
    std::string line;
    std::getline(std::cin, line);
    return QString::fromStdString(line).trimmed() == username;
}

int report(const Result<void> &outcome, const char *successMessage)
{
    if (!outcome)
        return fail(GeneralFailure, outcome.error());
    std::puts(successMessage);
    return Success;
}

int removeAccount(const ServerOptions &options, const Clock &clock)
{
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    if (!options.isConfirmed && !confirmRemoval(options.username))
        return fail(GeneralFailure,
                    {ErrorKind::Rejected, u"The username does not match. Nothing was removed."_s});
    return report((*service)->removeAccount(options.username), "Removed the account.");
}

int manageAccounts(const ServerOptions &options, const Clock &clock)
{
    using enum ServerOptions::Command;
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    AccountService &accounts = (*service)->accounts();
    if (options.command == SetQuota)
        return report(accounts.setQuota(options.username, options.quotaBytes), "Set the quota.");
    if (options.command == DisableAccount)
        return report(accounts.setDisabled(options.username, true),
                      "Disabled the account. Its devices keep their unsent changes.");
    if (options.command == EnableAccount)
        return report(accounts.setDisabled(options.username, false), "Enabled the account.");
    if (options.command == ListSessions) {
        const auto credentials = accounts.credentials(options.username);
        return credentials ? report(credentialTable(*credentials))
                           : fail(GeneralFailure, credentials.error());
    }
    const auto summaries = accounts.summaries(options.username);
    if (!summaries)
        return fail(GeneralFailure, summaries.error());
    return report(accountTable(*summaries));
}

int revokeSessions(const ServerOptions &options, const Clock &clock)
{
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    AccountService &accounts = (*service)->accounts();
    if (!options.sessionId.isEmpty()) {
        const auto revocation = accounts.revokeCredential(options.sessionId);
        return revocation ? report(revocationLines(*revocation)) : fail(GeneralFailure, revocation.error());
    }
    const auto count = accounts.revokeAllCredentials(options.username);
    if (!count)
        return fail(GeneralFailure, count.error());
    std::printf("Revoked %d %s.\n", *count, *count == 1 ? "credential" : "credentials");
    return Success;
}

int manageWebhooks(const ServerOptions &options, const Clock &clock)
{
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    if (options.command == ServerOptions::Command::ListWebhooks)
        return report((*service)->webhookSummaries());
    if (options.command == ServerOptions::Command::RemoveWebhook)
        return report((*service)->removeWebhook(options.webhook.toLongLong()), "Removed the webhook.");
    if (options.command == ServerOptions::Command::ResumeWebhook)
        return report((*service)->resumeWebhook(options.webhook.toLongLong()), "Resumed the webhook.");
    const auto secret = (*service)->addWebhook(options.webhook, options.username);
    return secret ? report(QStringList(*secret)) : fail(GeneralFailure, secret.error());
}

/// Runs `purge` or `restored`. Both are safe while a server is running.
int runMaintenance(const ServerOptions &options, const Clock &clock)
{
    const auto service = openService(options, clock);
    if (!service)
        return fail(GeneralFailure, service.error());
    if (options.command == ServerOptions::Command::Purge)
        return report(
            (*service)->purge(PurgeScope::WithOrphanedRows),
            "Purged the idle sessions, expired responses, idempotency records and rows without an account.");
    const auto result = recordExternalRestore(**service, options.service);
    if (!result)
        return fail(GeneralFailure, result.error());
    return report(QStringList(u"Recorded the restore. Clients will download all entries again."_s) +
                  restoreLines(*result));
}

int distribute(const QString &location)
{
    const std::jthread watcher = exitOnSignal(blockTerminationSignals(), [] {
        return fail(GeneralFailure,
                    {ErrorKind::Rejected, u"Interrupted. No data was lost. Run the command again."_s});
    });
    const auto printProgress = [](const QString &line) {
        std::puts(qPrintable(line));
        std::fflush(stdout);
    };
    return report(distributeDatabase(location, printProgress), "The database is distributed.");
}

int checkDatabase(const ServiceOptions &options)
{
    const QString &location = options.databaseLocation;
    const auto violations = checkIntegrity(location, options.schema);
    if (!violations)
        return fail(GeneralFailure, withDatabaseName(violations.error(), location));
    for (const QString &violation : *violations)
        std::puts(qPrintable(violation));
    return violations->isEmpty() ? report({}, "No problems were found.") : GeneralFailure;
}

bool isTerminationPending()
{
    sigset_t pending;
    sigpending(&pending);
    return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

int copyToTarget(const ServerOptions &options)
{
    blockTerminationSignals();
    const auto print = [](const QString &line) {
        std::puts(qPrintable(line));
        std::fflush(stdout);
    };
    return report(copyServerDatabase(options.service.databaseLocation, options.copyTarget,
                                     {print, isTerminationPending}),
                  "Copied the database. Set \"database\" to the target before you start the server.");
}

void printWarnings(const QStringList &warnings)
{
    for (const QString &warning : warnings)
        std::fprintf(stderr, "daybook-server: Warning: %s\n", qPrintable(warning));
}

int backUp(const ServerOptions &options)
{
    blockTerminationSignals(); // Cancel the operation instead, so that the temporary files are removed.
    const auto result = backUpDatabase(options.service, options.backupPath, isTerminationPending);
    if (!result)
        return fail(GeneralFailure, result.error());
    printWarnings(result->violations);
    const QString database = QDir::cleanPath(options.service.databaseLocation);
    return report(QStringList(u"Backed up %1 to %2."_s.arg(database, options.backupPath)));
}

int restore(const ServerOptions &options, const Clock &clock)
{
    blockTerminationSignals();
    const auto result = restoreDatabase(options.service, options.backupPath, clock, isTerminationPending);
    if (!result)
        return fail(GeneralFailure, result.error());
    printWarnings(result->warnings);
    const QString database = QDir::cleanPath(options.service.databaseLocation);
    return report(QStringList(u"Restored %1 from %2."_s.arg(database, options.backupPath)) +
                  restoreLines(*result));
}

} // namespace

int main(int argc, char *argv[])
{
    checkStandardOutputAtExit("daybook-server");
    const QCoreApplication application(argc, argv);
    const auto options =
        parseServerOptions(QCoreApplication::arguments(), QProcessEnvironment::systemEnvironment());
    if (!options)
        return fail(UsageError,
                    {options.error().kind, options.error().detail + u" Run with --help for usage."_s});
    const SystemClock clock;
    switch (options->command) {
    case ServerOptions::Command::Serve: return serve(*options, clock);
    case ServerOptions::Command::Invite:
    case ServerOptions::Command::PrintLink: return printLink(*options, clock);
    case ServerOptions::Command::AddAccount:
    case ServerOptions::Command::ChangePassword: return addAccountOrChangePassword(*options, clock);
    case ServerOptions::Command::RemoveAccount: return removeAccount(*options, clock);
    case ServerOptions::Command::ListAccounts:
    case ServerOptions::Command::SetQuota:
    case ServerOptions::Command::DisableAccount:
    case ServerOptions::Command::EnableAccount:
    case ServerOptions::Command::ListSessions: return manageAccounts(*options, clock);
    case ServerOptions::Command::RevokeSessions: return revokeSessions(*options, clock);
    case ServerOptions::Command::AddWebhook:
    case ServerOptions::Command::ListWebhooks:
    case ServerOptions::Command::ResumeWebhook:
    case ServerOptions::Command::RemoveWebhook: return manageWebhooks(*options, clock);
    case ServerOptions::Command::Check: return checkDatabase(options->service);
    case ServerOptions::Command::Copy: return copyToTarget(*options);
    case ServerOptions::Command::BackUp: return backUp(*options);
    case ServerOptions::Command::Restore: return restore(*options, clock);
    case ServerOptions::Command::Distribute: return distribute(options->service.databaseLocation);
    case ServerOptions::Command::Purge:
    case ServerOptions::Command::BeginEpoch: return runMaintenance(*options, clock);
    case ServerOptions::Command::ShowHelp: std::fputs(qPrintable(options->helpText), stdout); return Success;
    case ServerOptions::Command::ShowVersion: std::puts("daybook-server " DAYBOOK_VERSION); return Success;
    }
    return GeneralFailure;
}

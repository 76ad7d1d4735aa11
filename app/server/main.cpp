#include "app/platform/terminal.h"
#include "app/server/accounttables.h"
#include "app/server/api/requestlog.h"
#include "app/server/api/service.h"
#include "app/server/backup.h"
#include "app/server/common/timerthread.h"
#include "app/server/home/homeserver.h"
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

#include "app/server/home/homeauthority.h"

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

/// Prints the result of a command, and returns Success.
ExitCode printLines(const QStringList &lines)
{
    for (const QString &line : lines)
        std::puts(qPrintable(line));
    return Success;
}

void printProgress(const QString &line)
{
    std::puts(qPrintable(line));
    std::fflush(stdout);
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

/// Creates the keys of a home server, and adds its authority to \p options unless phones connect through a
/// proxy.
Result<void> prepareHome(ServerOptions &options, const Clock &clock)
{
    TRY(createHomeCertificate(options.http.tlsKey));
    if (!options.service.publicUrl.isEmpty() || !options.http.trustedProxies.isEmpty())
        return {};
    TRY_ASSIGN(
        const auto authority,
        HomeAuthority::open(options.http.tlsKey, std::bind_front(homeHosts, options.http.host), clock));
    options.http.selectCertificate = std::bind_front(&HomeAuthority::serverCertificate, authority);
    options.service.phoneAuthority = std::bind_front(&HomeAuthority::current, authority);
    return {};
}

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
Result<ExitCode> printLink(const ServerOptions &options, const Clock &clock)
{
    TRY_ASSIGN(const Invitation server, serverLink(options, options.http.port));
    Invitation invitation = server;
    if (options.command == ServerOptions::Command::Invite) {
        TRY_ASSIGN(const auto service, openService(options, clock));
        TRY_ASSIGN(invitation, service->accounts().invite(options.invitationLifetime, options.username));
    }
    std::puts(qPrintable(completeLink(invitation, server)));
    printAddressNote(server, options, stderr);
    return Success;
}

Result<ExitCode> serve(ServerOptions options, const Clock &clock)
{
    installJsonLogger(options.logLevel);
    const sigset_t terminationSignals = blockTerminationSignals();
    const sigset_t handledSignals = blockReloadSignal(terminationSignals);
    raiseFileDescriptorLimit();
    if (options.isHome)
        TRY(prepareHome(options, clock));
    TimerThread watchdog; // Outlives the service.
    TRY_ASSIGN(const auto service, openServiceOrExit(options, clock, terminationSignals));
    // The service connects on demand. This connection keeps SQLite's file locks, which `restore` checks.
    const QString &location = options.service.databaseLocation;
    const auto lockHolder = isPostgres(location) ? std::unique_ptr<Database>() : Database::open(location);
    if (!lockHolder)
        return withDatabaseName(lockHolder.error(), location);

    Metrics &metrics = service->metrics();
    const auto handle = [&](const ServerRequest &request, ResponseCallback respond) {
        service->handle(request, withAccessLog(options.service.schema, request, metrics, std::move(respond)));
    };
    TRY_ASSIGN(const auto server, HttpServer::listen(withMonitoring(options.http, metrics), handle));
    // This listener stays open while the main listener drains, so that /readyz can report the shutdown.
    TRY_ASSIGN(const auto adminServer, listenForAdmin(options, *service));
    service->startWebhookDelivery();
    const auto invitation = service->accounts().inviteFirstAccount(options.invitationLifetime);
    if (!invitation)
        qCWarning(lcServer, "Cannot check for a first account. %s",
                  qUtf8Printable(invitation.error().detail));
    std::printf("listening on %s\n", qPrintable(server->url()));
    if (adminServer)
        std::printf("serving metrics on %s\n", qPrintable(adminServer->url()));
    DailySnapshots snapshots(options.service, options.snapshots, clock, metrics);
    if (const QString hint = snapshots.restoreHint(); !hint.isEmpty())
        std::puts(qPrintable(hint));
    TRY_ASSIGN(const auto link, serverLink(options, QUrl(server->url()).port()));
    const bool needsAccount = invitation && *invitation;
    if (options.isHome && !needsAccount)
        std::printf("If the address has changed, paste this link into Account > Change Server Address:\n%s\n",
                    qPrintable(link.link()));
    if (needsAccount)
        std::printf("To create the first account, paste this link into Account > Sign In in Daybook:\n%s\n",
                    qPrintable(completeLink(**invitation, link)));
    if (options.isHome || needsAccount)
        printAddressNote(link, options, stdout);
    service->resumeRemovals();
    snapshots.start();
    std::fflush(stdout);

    int signal = 0;
    while (sigwait(&handledSignals, &signal) == 0 && signal == SIGHUP) {
        if (const auto reloaded = server->reloadCertificate(); !reloaded)
            qCWarning(lcServer, "%s The previous certificate stays in use.",
                      qUtf8Printable(reloaded.error().detail));
    }
    pthread_sigmask(SIG_UNBLOCK, &terminationSignals, nullptr); // A second signal terminates immediately.
    watchdog.schedule(shutdownTimeout, [] {
        qCWarning(lcServer, "The shutdown timed out. Check the database and its disk.");
        std::_Exit(GeneralFailure);
    });
    service->beginShutdown();
    server->drain(drainTimeout);
    return Success;
}

Result<ExitCode> addAccountOrChangePassword(const ServerOptions &options, const Clock &clock)
{
    TRY_ASSIGN(const auto password, readPassword(u"Password: "_s));
    const QString &location = options.service.databaseLocation;
    const bool isNewDatabase = !isPostgres(location) && !QFile::exists(location);
    TRY_ASSIGN(const auto service, openService(options, clock));
    if (options.command == ServerOptions::Command::AddAccount) {
        TRY(service->addAccount(options.username, password, options.displayName));
        std::printf("Added the account %s.\n", qPrintable(options.username));
    } else {
        TRY_ASSIGN(const auto revocation, service->changePassword(options.username, password));
        std::printf("Changed the password of %s.\n", qPrintable(options.username));
        printLines(revocationLines(revocation));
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

/// Prints \p successMessage, or returns the error of \p outcome.
Result<ExitCode> report(const Result<void> &outcome, const char *successMessage)
{
    TRY(outcome);
    std::puts(successMessage);
    return Success;
}

Result<ExitCode> revokeSessions(const ServerOptions &options, AccountService &accounts)
{
    if (!options.sessionId.isEmpty()) {
        TRY_ASSIGN(const auto revocation, accounts.revokeCredential(options.sessionId));
        return printLines(revocationLines(revocation));
    }
    TRY_ASSIGN(const int count, accounts.revokeAllCredentials(options.username));
    std::printf("Revoked %d %s.\n", count, count == 1 ? "credential" : "credentials");
    return Success;
}

/// Runs a command that needs only the service. These commands are safe while a server is running.
Result<ExitCode> administer(const ServerOptions &options, const Clock &clock)
{
    using enum ServerOptions::Command;
    TRY_ASSIGN(const auto service, openService(options, clock));
    AccountService &accounts = service->accounts();
    switch (options.command) {
    case RemoveAccount:
        if (!options.isConfirmed && !confirmRemoval(options.username))
            return Error{ErrorKind::Rejected, u"The username does not match. Nothing was removed."_s};
        return report(service->removeAccount(options.username), "Removed the account.");
    case ListAccounts: {
        TRY_ASSIGN(const auto summaries, accounts.summaries(options.username));
        return printLines(accountTable(summaries));
    }
    case SetQuota: return report(accounts.setQuota(options.username, options.quotaBytes), "Set the quota.");
    case DisableAccount:
        return report(accounts.setDisabled(options.username, true),
                      "Disabled the account. Its devices keep their unsent changes.");
    case EnableAccount: return report(accounts.setDisabled(options.username, false), "Enabled the account.");
    case ListSessions: {
        TRY_ASSIGN(const auto credentials, accounts.credentials(options.username));
        return printLines(credentialTable(credentials));
    }
    case RevokeSessions: return revokeSessions(options, accounts);
    case AddWebhook: {
        TRY_ASSIGN(const QString secret, service->addWebhook(options.webhook, options.username));
        return printLines({secret});
    }
    case ListWebhooks: {
        TRY_ASSIGN(const QStringList summaries, service->webhookSummaries());
        return printLines(summaries);
    }
    case ResumeWebhook:
        return report(service->resumeWebhook(options.webhook.toLongLong()), "Resumed the webhook.");
    case RemoveWebhook:
        return report(service->removeWebhook(options.webhook.toLongLong()), "Removed the webhook.");
    case Purge:
        return report(
            service->purge(PurgeScope::WithOrphanedRows),
            "Purged the idle sessions, expired responses, idempotency records and rows without an account.");
    case BeginEpoch: {
        TRY_ASSIGN(const RestoreReport result, recordExternalRestore(*service, options.service));
        std::puts("Recorded the restore. Clients will download all entries again.");
        return printLines(restoreLines(result));
    }
    default: return GeneralFailure;
    }
}

Result<ExitCode> distribute(const QString &location)
{
    const std::jthread watcher = exitOnSignal(blockTerminationSignals(), [] {
        return fail(GeneralFailure,
                    {ErrorKind::Rejected, u"Interrupted. No data was lost. Run the command again."_s});
    });
    return report(distributeDatabase(location, printProgress), "The database is distributed.");
}

Result<ExitCode> checkDatabase(const ServiceOptions &options)
{
    const QString &location = options.databaseLocation;
    const auto violations = checkIntegrity(location, options.schema);
    if (!violations)
        return withDatabaseName(violations.error(), location);
    printLines(*violations);
    return violations->isEmpty() ? report({}, "No problems were found.") : GeneralFailure;
}

bool isTerminationPending()
{
    sigset_t pending;
    sigpending(&pending);
    return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

Result<ExitCode> copyToTarget(const ServerOptions &options)
{
    blockTerminationSignals();
    return report(copyServerDatabase(options.service.databaseLocation, options.copyTarget,
                                     {printProgress, isTerminationPending}),
                  "Copied the database. Set \"database\" to the target before you start the server.");
}

void printWarnings(const QStringList &warnings)
{
    for (const QString &warning : warnings)
        std::fprintf(stderr, "daybook-server: Warning: %s\n", qPrintable(warning));
}

Result<ExitCode> backUp(const ServerOptions &options)
{
    blockTerminationSignals(); // Cancel the operation instead, so that the temporary files are removed.
    TRY_ASSIGN(const auto result, backUpDatabase(options.service, options.backupPath, isTerminationPending));
    printWarnings(result.violations);
    const QString database = QDir::cleanPath(options.service.databaseLocation);
    return printLines(QStringList(u"Backed up %1 to %2."_s.arg(database, options.backupPath)));
}

Result<ExitCode> restore(const ServerOptions &options, const Clock &clock)
{
    blockTerminationSignals();
    TRY_ASSIGN(const auto result,
               restoreDatabase(options.service, options.backupPath, clock, isTerminationPending));
    printWarnings(result.warnings);
    const QString database = QDir::cleanPath(options.service.databaseLocation);
    return printLines(QStringList(u"Restored %1 from %2."_s.arg(database, options.backupPath)) +
                      restoreLines(result));
}

Result<ExitCode> runCommand(const ServerOptions &options, const Clock &clock)
{
    using enum ServerOptions::Command;
    switch (options.command) {
    case Serve: return serve(options, clock);
    case Invite:
    case PrintLink: return printLink(options, clock);
    case AddAccount:
    case ChangePassword: return addAccountOrChangePassword(options, clock);
    case Check: return checkDatabase(options.service);
    case Copy: return copyToTarget(options);
    case BackUp: return backUp(options);
    case Restore: return restore(options, clock);
    case Distribute: return distribute(options.service.databaseLocation);
    case ShowHelp: std::fputs(qPrintable(options.helpText), stdout); return Success;
    case ShowVersion: std::puts("daybook-server " DAYBOOK_VERSION); return Success;
    default: return administer(options, clock);
    }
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
    const Result<ExitCode> status = runCommand(*options, SystemClock());
    return status ? *status : fail(GeneralFailure, status.error());
}

#include "app/server/api/service.h"

#include "app/server/api/accountcontroller.h"
#include "app/server/api/readinessprobe.h"
#include "app/server/api/recordcontroller.h"
#include "app/server/api/router.h"
#include "app/server/common/crypto.h"
#include "app/server/common/response.h"
#include "app/server/maintenance/integritycheck.h"
#include "app/server/maintenance/retentionjob.h"
#include "app/server/webhooks/webhookdispatcher.h"
#include "app/server/webhooks/webhookrepository.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/configmessages.h"
#include "sync/internal/protocol/endpoints.h"

#include <QCryptographicHash>
#include <QFile>
#include <QUrl>
#include <QUuid>

#include <atomic>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

ServerResponse livenessResponse() { return jsonResponse(200, R"({"status":"live"})"); }

ServerResponse openApiResponse()
{
    QFile file(u":/openapi.json"_s);
    return file.open(QIODevice::ReadOnly) ? jsonResponse(200, file.readAll()) : problemResponse({});
}

/// Returns the members of a Pairing that lead a phone to the web app. They are empty if only the sender of
/// \p request knows the address.
Pairing phonePageFor(const ServiceOptions &options, const ServerRequest &request)
{
    const QString page = QLatin1StringView(path::webApp) + u'/';
    if (!options.publicUrl.isEmpty())
        return {.credentialId = {}, .code = {}, .pageAddress = options.publicUrl + page};
    const PhoneAuthority authority = options.phoneAuthority ? options.phoneAuthority() : PhoneAuthority();
    if (authority.hosts.isEmpty())
        return {};
    // The computer may use a name that the authority does not permit, such as localhost.
    QUrl server(u"https://"_s + QString::fromLatin1(request.headerValues("Host").value(0)));
    if (!authority.hosts.contains(server.host()))
        server.setHost(authority.hosts.first());
    return {.credentialId = {},
            .code = {},
            .pageAddress = server.toString() + page,
            .authorityFingerprint =
                QCryptographicHash::hash(authority.certificate, QCryptographicHash::Sha256)};
}

/// Returns the detail of the first invalid member, or the detail of \p problem if it has no members.
QString firstErrorDetail(const Problem &problem)
{
    return problem.errors.isEmpty() ? problem.detail : problem.errors.first().detail;
}

Result<void> toResult(const ServerResponse &response)
{
    if (response.status < 300)
        return {};
    const auto problem = decodeProblem(response.body, response.status);
    return Error{ErrorKind::Rejected, problem ? firstErrorDetail(*problem) : u"The request was rejected."_s};
}

} // namespace

struct Service::Private
{
    Private(const ServiceOptions &serviceOptions, const Clock &serviceClock,
            std::unique_ptr<TransactionExecutor> opened);
    ~Private();

    void deleteAccount(const ServerRequest &request, ResponseCallback respond);
    void handleReadiness(ResponseCallback respond);
    ServerResponse metricsResponse() const;
    ServerResponse configResponse() const;

    const ServiceOptions options;
    const QByteArray recordLimits = encodeRecordLimits(options.schema);
    const Clock &clock;
    Metrics metrics;
    Authenticator authenticator;
    std::unique_ptr<TransactionExecutor> executor;
    ReadinessProbe readinessProbe{*executor, clock};
    TimerThread timer;
    ChangeFeed changes;
    RecordController recordController;
    AccountService accounts;
    std::atomic<bool> draining = false;
    AccountController accountController;
    const ManagedCopies copies{options.databaseLocation, options.snapshotFolder};
    std::optional<RetentionJob> retentionJob;
    std::optional<WebhookDispatcher> webhookDispatcher;
};

Service::Private::Private(const ServiceOptions &serviceOptions, const Clock &serviceClock,
                          std::unique_ptr<TransactionExecutor> opened)
    : options(serviceOptions),
      clock(serviceClock),
      authenticator(clock, {options.accessTokenLifetime, options.sessionIdleTimeout},
                    options.requestsPerMinute),
      executor(std::move(opened)),
      changes(*executor, options.schema, authenticator, timer),
      recordController(*executor, options.schema, authenticator, clock,
                       {options.responseRetention, options.tombstoneRetention}, options.quotaBytes,
                       options.checkOperation, metrics, timer, changes),
      accounts(*executor, authenticator, clock),
      accountController(*executor, authenticator, accounts, clock, options.registrationOpen,
                        options.signUpsPerHour)
{
    retentionJob.emplace(*executor, options.schema, authenticator, accounts, copies, clock,
                         options.purgeInterval);
}

// The order matters: stop everything that submits tasks, then the executor. Its remaining callbacks still use
// the controllers.
Service::Private::~Private()
{
    webhookDispatcher.reset();
    accountController.stop(); // An account deletion uses the retention job.
    retentionJob.reset();
    timer.stop();
    changes.stopLongPolls();
    executor.reset();
}

void Service::Private::deleteAccount(const ServerRequest &request, ResponseCallback respond)
{
    accountController.deleteAccount(request, [this, respond = std::move(respond)](ServerResponse response) {
        if (response.status == 204)
            retentionJob->requestRemovals();
        respond(std::move(response));
    });
}

void Service::Private::handleReadiness(ResponseCallback respond)
{
    if (draining)
        return respond(shuttingDownResponse());
    readinessProbe.check(std::move(respond));
}

ServerResponse Service::Private::metricsResponse() const
{
    return {200,
            "text/plain; version=0.0.4",
            {},
            metrics.serialize({executor->pendingWrites(), executor->lastGroupSize()})};
}

ServerResponse Service::Private::configResponse() const
{
    ServerConfig config;
    config.responseRetention = options.responseRetention;
    config.tombstoneRetention = options.tombstoneRetention;
    config.maximumBodyBytes = maxRequestBodyBytes;
    config.maximumBatch = maximumBatchOperations;
    config.collectionLimit = maximumCollections;
    config.schemaVersions = {recordSchemaVersion};
    if (options.decodeEntry)
        config.schemaVersions.prepend(entryRequestSchemaVersion);
    config.serverTime = clock.now();
    config.registrationOpen = options.registrationOpen;
    return jsonResponse(200, encodeConfig(config));
}

Result<std::unique_ptr<Service>> Service::open(const ServiceOptions &options, const Clock &clock)
{
    if (!initCrypto())
        return Error{ErrorKind::Internal, u"Cannot initialize libsodium."_s};
    TRY(options.schema.check());
    TRY_ASSIGN(auto executor, TransactionExecutor::open(options.databaseLocation, options.databaseTimeLimit));
    return std::unique_ptr<Service>(
        new Service(std::make_unique<Private>(options, clock, std::move(executor))));
}

Service::Service(std::unique_ptr<Private> opened) : d(std::move(opened)) {}

Service::~Service() = default;

void Service::handle(const ServerRequest &request, ResponseCallback respond)
{
    const auto routed = route(d->options.schema, request);
    if (!routed)
        return respond(routed.error());
    const Route &matched = *routed;
    if (!d->recordLimits.isEmpty()) {
        respond = [limits = d->recordLimits, next = std::move(respond)](ServerResponse response) {
            response.headers.emplaceBack(header::recordLimits, limits);
            next(std::move(response));
        };
    }
    switch (matched.endpoint) {
    case Endpoint::SignUp: return d->accountController.signUp(request, std::move(respond));
    case Endpoint::DeleteAccount: return d->deleteAccount(request, std::move(respond));
    case Endpoint::ChangePassword: return d->accountController.changePassword(request, std::move(respond));
    case Endpoint::SignIn: return d->accountController.signIn(request, std::move(respond));
    case Endpoint::Refresh: return d->accountController.refresh(request, std::move(respond));
    case Endpoint::SignOut:
        return d->accountController.signOut(AccessScope::Device, request, std::move(respond));
    case Endpoint::ListDevices:
        return d->accountController.listCredentials(CredentialGroup::Devices, request, std::move(respond));
    case Endpoint::RevokeDevice:
        return d->accountController.revokeCredential(CredentialGroup::Devices, matched.lastSegment, request,
                                                     std::move(respond));
    case Endpoint::ListApiTokens:
        return d->accountController.listCredentials(CredentialGroup::ApiTokens, request, std::move(respond));
    case Endpoint::CreateApiToken: return d->accountController.createApiToken(request, std::move(respond));
    case Endpoint::RevokeApiToken:
        return d->accountController.revokeCredential(CredentialGroup::ApiTokens, matched.lastSegment, request,
                                                     std::move(respond));
    case Endpoint::AddEntry:
        return d->recordController.handleDraft(d->options.decodeEntry, {AccountHeader::Optional}, request,
                                               std::move(respond));
    case Endpoint::AddReading:
        return d->recordController.handleDraft(d->options.decodeReading,
                                               {AccountHeader::Optional, AccessScope::AddOnly}, request,
                                               std::move(respond));
    case Endpoint::CreatePairing:
        return d->accountController.createPairing(phonePageFor(d->options, request), request,
                                                  std::move(respond));
    case Endpoint::PairPhone: return d->accountController.pairPhone(request, std::move(respond));
    case Endpoint::SignOutPhone:
        return d->accountController.signOut(AccessScope::Phone, request, std::move(respond));
    case Endpoint::ReadPhoneAccount:
        return d->accountController.readPhoneAccount(matched.recordId.toString(), request,
                                                     std::move(respond));
    case Endpoint::ReadPhoneDefinitions:
        return d->recordController.handlePhoneRead(d->options.listPhoneDefinitions, request,
                                                   std::move(respond));
    case Endpoint::ReadPhoneOverview:
        return d->recordController.handlePhoneRead(d->options.readPhoneOverview, request, std::move(respond));
    case Endpoint::ReadPhoneFigures:
        return d->recordController.handlePhoneRead(d->options.readPhoneFigures, request, std::move(respond));
    case Endpoint::EditPhoneEntry:
        return d->recordController.handleDraft(d->options.decodePhoneEntry, phoneAccess, request,
                                               std::move(respond), matched.recordId);
    case Endpoint::AddPhoneEntry:
        return d->recordController.handleDraft(d->options.decodePhoneEntry, phoneAccess, request,
                                               std::move(respond));
    case Endpoint::DeletePhoneEntry:
        return d->recordController.handlePhoneDeletion(matched.recordId, request, std::move(respond));
    case Endpoint::ReadStartPage: return respond(d->options.startPage.value_or(unknownPathResponse()));
    case Endpoint::RedirectToWebApp: // A relative location also works under a path prefix.
        return respond({308, {}, {{"Location", "phone/"}}, {}});
    case Endpoint::ReadWebAppFile:
        if (matched.lastSegment == u"authority.crt" && d->options.phoneAuthority)
            return respond({200, "application/x-x509-ca-cert", {}, d->options.phoneAuthority().certificate});
        return respond(d->options.webApp.value(matched.lastSegment, unknownPathResponse()));
    case Endpoint::CreateRecord:
        return d->recordController.handleOperation(OperationType::Create, matched, request,
                                                   std::move(respond));
    case Endpoint::UpdateRecord:
        return d->recordController.handleOperation(OperationType::Update, matched, request,
                                                   std::move(respond));
    case Endpoint::DeleteRecord:
        return d->recordController.handleOperation(OperationType::Delete, matched, request,
                                                   std::move(respond));
    case Endpoint::Batch: return d->recordController.handleBatch(request, std::move(respond));
    case Endpoint::ReadRecord: return d->recordController.handleRead(matched, request, std::move(respond));
    case Endpoint::ReadChanges: return d->changes.handle(request, std::move(respond));
    case Endpoint::ReadReceipt: return d->recordController.handleReceipt(request, std::move(respond));
    case Endpoint::WithdrawOperation: return d->recordController.handleWithdraw(request, std::move(respond));
    case Endpoint::ReadConfig: return respond(d->configResponse());
    case Endpoint::Live: return respond(livenessResponse());
    case Endpoint::Ready: return d->handleReadiness(std::move(respond));
    case Endpoint::ReadMetrics:
        return respond(d->options.hasLocalMetrics && request.isLocal ? d->metricsResponse()
                                                                     : unknownPathResponse());
    case Endpoint::ReadOpenApi: return respond(openApiResponse());
    }
}

void Service::handleAdmin(const ServerRequest &request, ResponseCallback respond)
{
    const auto routed = route(d->options.schema, request);
    if (!routed)
        return respond(routed.error());
    switch (routed->endpoint) {
    case Endpoint::Live: return respond(livenessResponse());
    case Endpoint::Ready: return d->handleReadiness(std::move(respond));
    case Endpoint::ReadMetrics: return respond(d->metricsResponse());
    default: return respond(unknownPathResponse());
    }
}

Result<void> Service::addAccount(const QString &username, const QString &password, const QString &displayName)
{
    // Use the protocol decoder, so that the same validation applies as for a sign-up request.
    const Decoded<SignUpRequest> decoded = decodeSignUp(encodeSignUp({username, password, displayName}));
    if (!decoded)
        return Error{ErrorKind::InvalidArgument, firstErrorDetail(decoded.error())};
    return toResult(d->accounts.signUp(*decoded));
}

Result<RevocationReport> Service::changePassword(const QString &username, const QString &newPassword)
{
    TRY(checkNewPassword(newPassword));
    return d->accounts.changePassword(username, newPassword);
}

Result<void> Service::removeAccount(const QString &username)
{
    TRY(d->accounts.removeAccount(username));
    if (const Result<void> erased = d->copies.eraseRemovedAccounts(); !erased)
        return Error{erased.error().kind, "The account is removed. "_L1 + erased.error().detail};
    return {};
}

void Service::resumeRemovals() { d->retentionJob->requestRemovals(); }

AccountService &Service::accounts() { return d->accounts; }

Result<void> Service::purge(PurgeScope scope)
{
    using Outcome = TransactionExecutor::Outcome;
    const Outcome outcome =
        scope == PurgeScope::WithOrphanedRows ? d->retentionJob->beginOrphanRemovals() : Outcome::Committed;
    return toResult(std::max(outcome, d->retentionJob->run())); // Committed is the lowest value.
}

Result<QStringList> Service::checkIntegrity()
{
    return server::checkIntegrity(d->executor->location(), d->options.schema);
}

Result<RestoredAccess> Service::recordRestore()
{
    TRY_ASSIGN(const RevocationReport report, d->accounts.revokeRestoredCredentials());
    RestoredAccess access{report.exposed, {}};
    TRY(toResult(d->executor->writeBlocking([&access](Transaction &transaction) {
        WebhookRepository webhooks(transaction);
        access.webhooks = webhooks.pauseAll() ? webhooks.list() : QStringList();
    })));
    TRY(beginEpoch());
    return access;
}

Result<void> Service::beginEpoch()
{
    return toResult(d->executor->writeBlocking([this](Transaction &transaction) {
        transaction.execute("UPDATE meta SET value = ? WHERE name = 'epoch'",
                            {QString::fromLatin1(QUuid::createUuid().toRfc4122().toHex())});
        transaction.execute("DELETE FROM meta WHERE name = 'moved_to'"); // See checkCopyMarkers().
        // Use the current time, because a counter would repeat if the same backup were restored twice.
        transaction.execute("UPDATE account_state SET lowest_version = ?",
                            {toEpochMilliseconds(d->clock.now()) / 1000});
    }));
}

Result<QString> Service::addWebhook(const QString &url, const QString &username)
{
    TRY(checkWebhookUrl(url, d->options.webhooks.allowPrivate));
    const QString secret = newSigningSecret();
    bool added = false;
    TRY(toResult(d->executor->writeBlocking([&](Transaction &transaction) {
        added = WebhookRepository(transaction).add(url, secret, username, d->clock.now());
    })));
    if (!added)
        return Error{ErrorKind::NotFound, u"No account with this username exists."_s};
    return secret;
}

Result<QStringList> Service::webhookSummaries()
{
    QStringList lines;
    TRY(toResult(d->executor->readBlocking(
        [&lines](Transaction &transaction) { lines = WebhookRepository(transaction).list(); })));
    return lines;
}

Result<void> Service::removeWebhook(qint64 number)
{
    bool removed = false;
    TRY(toResult(d->executor->writeBlocking(
        [&](Transaction &transaction) { removed = WebhookRepository(transaction).remove(number); })));
    if (removed)
        return {};
    return Error{ErrorKind::NotFound, u"No webhook with this number exists. See \"webhook list\"."_s};
}

Result<void> Service::resumeWebhook(qint64 number)
{
    bool isResumed = false;
    TRY(toResult(d->executor->writeBlocking(
        [&](Transaction &transaction) { isResumed = WebhookRepository(transaction).resume(number); })));
    if (isResumed)
        return {};
    return Error{ErrorKind::NotFound, u"No paused webhook has this number. See \"webhook list\"."_s};
}

void Service::startWebhookDelivery()
{
    d->webhookDispatcher.emplace(*d->executor, d->clock, d->metrics, d->options.webhooks);
}

Metrics &Service::metrics() { return d->metrics; }

void Service::beginShutdown()
{
    d->draining = true;
    d->changes.stopLongPolls();
}

} // namespace daybook::server

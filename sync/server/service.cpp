#include "sync/server/service.h"

#include "sync/protocol/batchmessages.h"
#include "sync/server/api/accountcontroller.h"
#include "sync/server/api/entrycontroller.h"
#include "sync/server/api/router.h"
#include "sync/server/auth/accountremoval.h"
#include "sync/server/common/crypto.h"
#include "sync/server/common/response.h"
#include "sync/server/records/retentionjob.h"
#include "sync/server/storage/integritycheck.h"
#include "sync/server/webhooks/webhookdispatcher.h"
#include "sync/server/webhooks/webhookrepository.h"

#include <QFile>
#include <QUuid>

#include <atomic>

namespace daybook {
namespace {

ServerReply stateReply(const char *state)
{
    return jsonReply(200, QByteArray("{\"status\":\"") + state + "\"}");
}

ServerReply readDescription()
{
    QFile file(QStringLiteral(":/openapi.json"));
    return file.open(QIODevice::ReadOnly) ? jsonReply(200, file.readAll()) : problemReply({});
}

/// The first member that is at fault, or the problem as a whole.
QString sentence(const Problem &problem)
{
    return problem.members.isEmpty() ? problem.detail : problem.members.first().detail;
}

Result<void> outcomeOf(const ServerReply &reply)
{
    if (reply.status < 300)
        return {};
    const auto problem = decodeProblem(reply.body, reply.status);
    return Error{ErrorKind::Refused, problem ? problem->detail : QStringLiteral("The server refused it.")};
}

Result<void> outcomeOf(Storage::Outcome outcome)
{
    if (outcome == Storage::Outcome::Durable)
        return {};
    return Error{ErrorKind::StoreUnavailable, QStringLiteral("The database is not available.")};
}

} // namespace

struct Service::Private
{
    Private(const ServiceOptions &serviceOptions, const Clock &serviceClock, std::unique_ptr<Storage> opened);
    ~Private();

    void signUp(const ServerRequest &request, ReplyHandler done);
    void answerReady(ReplyHandler done);
    ServerReply readMetrics() const;
    ServerReply readConfig() const;

    const ServiceOptions options;
    const Clock &clock;
    Metrics metrics;
    Entrance entrance;
    std::unique_ptr<Storage> storage;
    Timer timer;
    ChangeFeed changes;
    EntryRequests entries;
    Accounts accounts;
    std::atomic<bool> draining = false;
    AccountRequests people;
    std::optional<Purge> purge;
    std::optional<WebhookDelivery> delivery;
};

Service::Private::Private(const ServiceOptions &serviceOptions, const Clock &serviceClock,
                          std::unique_ptr<Storage> opened)
    : options(serviceOptions),
      clock(serviceClock),
      entrance(clock, options.accessTokenLifetime, options.requestsPerMinute),
      storage(std::move(opened)),
      changes(*storage, entrance, clock, timer),
      entries(*storage, entrance, clock, {options.responseRetention, options.tombstoneRetention}, metrics,
              timer, changes),
      accounts(*storage, clock, options.accessTokenLifetime),
      people(*storage, entrance, accounts, clock, options.accessTokenLifetime)
{
    purge.emplace(*storage, clock, options.purgeInterval);
}

/// First those who use the storage by themselves, then the storage, whose last answers the others pass on.
Service::Private::~Private()
{
    delivery.reset();
    purge.reset();
    people.stop();
    timer.stop();
    changes.stopWaiting();
    storage.reset();
}

void Service::Private::signUp(const ServerRequest &request, ReplyHandler done)
{
    if (options.registrationOpen)
        return people.signUp(request, std::move(done));
    done(problemReply({ProblemCode::RegistrationClosed,
                       QStringLiteral("The operator of this server makes the accounts.")}));
}

/// Through the writer: ready means that it lives and that the database lets it write.
void Service::Private::answerReady(ReplyHandler done)
{
    if (draining)
        return done(shuttingDown());
    // Where the last writes failed, as much as the largest of them: a disk may have room for little.
    const QString content(storage->hasFailed() ? 64 * 1024 : 0, QLatin1Char('x'));
    const auto ask = [content](StorageTransaction &transaction) {
        // A row of its own: one that all processes write would make them wait for one that hangs.
        const QString name = QUuid::createUuid().toString();
        transaction.execute("INSERT INTO meta VALUES (?, ?)", {name, content});
        transaction.execute("DELETE FROM meta WHERE name = ?", {name});
        return stateReply("ready");
    };
    storage->write(workFor(ask, std::move(done)));
}

ServerReply Service::Private::readMetrics() const
{
    return {
        200, "text/plain; version=0.0.4", {}, metrics.text({storage->writesWaiting(), storage->lastGroup()})};
}

ServerReply Service::Private::readConfig() const
{
    ServerConfig config;
    config.responseRetention = options.responseRetention;
    config.tombstoneRetention = options.tombstoneRetention;
    config.maximumBodyBytes = maximumBodyBytes;
    config.maximumBatch = maximumBatchOperations;
    config.schemaVersions = {currentPayloadVersion};
    config.serverTime = clock.now();
    config.registrationOpen = options.registrationOpen;
    return jsonReply(200, encodeConfig(config));
}

Result<std::unique_ptr<Service>> Service::open(const ServiceOptions &options, const Clock &clock)
{
    if (!startCryptography())
        return Error{ErrorKind::Internal, QStringLiteral("libsodium cannot be started.")};
    auto storage = Storage::open(options.databasePath);
    if (!storage)
        return storage.error();
    return std::unique_ptr<Service>(
        new Service(std::make_unique<Private>(options, clock, std::move(storage).value())));
}

Service::Service(std::unique_ptr<Private> opened) : d(std::move(opened)) {}

Service::~Service() = default;

void Service::handle(const ServerRequest &request, ReplyHandler done)
{
    const auto routed = route(request);
    if (const auto *refused = std::get_if<ServerReply>(&routed))
        return done(*refused);
    const auto &[endpoint, entryId] = std::get<Route>(routed);
    switch (endpoint) {
    case Endpoint::SignUp: return d->signUp(request, std::move(done));
    case Endpoint::ChangePassword: return d->people.changePassword(request, std::move(done));
    case Endpoint::SignIn: return d->people.signIn(request, std::move(done));
    case Endpoint::Refresh: return d->people.refresh(request, std::move(done));
    case Endpoint::SignOut: return d->people.signOut(request, std::move(done));
    case Endpoint::CreateEntry:
        return d->entries.operate(OperationType::CreateEntry, {}, request, std::move(done));
    case Endpoint::UpdateEntry:
        return d->entries.operate(OperationType::UpdateEntry, entryId, request, std::move(done));
    case Endpoint::DeleteEntry:
        return d->entries.operate(OperationType::DeleteEntry, entryId, request, std::move(done));
    case Endpoint::Batch: return d->entries.operateMany(request, std::move(done));
    case Endpoint::ReadEntry: return d->entries.read(entryId, request, std::move(done));
    case Endpoint::ReadChanges: return d->changes.read(request, std::move(done));
    case Endpoint::ReadReceipt: return d->entries.readReceipt(request, std::move(done));
    case Endpoint::WithdrawOperation: return d->entries.withdraw(request, std::move(done));
    case Endpoint::ReadConfig: return done(d->readConfig());
    case Endpoint::Live: return done(stateReply("live"));
    case Endpoint::Ready: return d->answerReady(std::move(done));
    case Endpoint::ReadMetrics: return done(d->readMetrics());
    case Endpoint::ReadDescription: return done(readDescription());
    }
}

Result<void> Service::addAccount(const QString &username, const QString &password, const QString &displayName)
{
    // Through the decoder: an operator's account keeps to the same rules as any other.
    const Decoded<SignUpRequest> read = decodeSignUp(encodeSignUp({username, password, displayName}));
    if (const auto *problem = std::get_if<Problem>(&read))
        return Error{ErrorKind::InvalidArgument, sentence(*problem)};
    return outcomeOf(d->accounts.signUp(std::get<SignUpRequest>(read)));
}

Result<void> Service::changePassword(const QString &username, const QString &newPassword)
{
    const Decoded<SignUpRequest> read = decodeSignUp(encodeSignUp({username, newPassword, {}}));
    if (const auto *problem = std::get_if<Problem>(&read))
        return Error{ErrorKind::InvalidArgument, sentence(*problem)};
    return d->accounts.changePassword(username, newPassword);
}

Result<void> Service::removeAccount(const QString &username)
{
    return daybook::removeAccount(*d->storage, username);
}

Result<void> Service::purge() { return outcomeOf(d->purge->run()); }

Result<QStringList> Service::check() { return findDamage(d->storage->where()); }

Result<void> Service::beginEpoch()
{
    return outcomeOf(d->storage->writeNow([this](StorageTransaction &transaction) {
        transaction.execute("UPDATE meta SET value = ? WHERE name = 'epoch'",
                            {QString::fromLatin1(QUuid::createUuid().toRfc4122().toHex())});
        // The time, since the same backup may be restored again, and knows nothing of what was given before.
        transaction.execute("UPDATE accounts SET lowest_version = ?",
                            {toEpochMilliseconds(d->clock.now()) / 1000});
    }));
}

Result<QString> Service::addWebhook(const QString &url, const QString &username)
{
    if (const auto checked = checkReceiver(url, d->options.webhooks.allowPrivate); !checked)
        return checked.error();
    const QString secret = newSigningSecret();
    bool added = false;
    const auto written = outcomeOf(d->storage->writeNow([&](StorageTransaction &transaction) {
        added = Webhooks(transaction).add(url, secret, username, d->clock.now());
    }));
    if (!written)
        return written.error();
    return added ? Result<QString>(secret)
                 : Error{ErrorKind::NotFound, QStringLiteral("There is no account with this user name.")};
}

Result<QStringList> Service::webhooks()
{
    QStringList lines;
    const auto read = outcomeOf(d->storage->readNow(
        [&lines](StorageTransaction &transaction) { lines = Webhooks(transaction).list(); }));
    return read ? Result<QStringList>(lines) : read.error();
}

Result<void> Service::removeWebhook(qint64 number)
{
    bool removed = false;
    const auto written = outcomeOf(d->storage->writeNow(
        [&](StorageTransaction &transaction) { removed = Webhooks(transaction).remove(number); }));
    if (!written || removed)
        return written;
    return Error{ErrorKind::NotFound,
                 QStringLiteral("There is no webhook of this number; see webhook list.")};
}

void Service::deliverEvents() { d->delivery.emplace(*d->storage, d->clock, d->metrics, d->options.webhooks); }

Metrics &Service::metrics() { return d->metrics; }

void Service::setNotReady()
{
    d->draining = true;
    d->changes.stopWaiting();
}

} // namespace daybook

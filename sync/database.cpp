#include "sync/database.h"

#include "sync/account/accountmanager_p.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/network/faultinjector.h"
#include "sync/worker/syncservice.h"

#include <QNetworkInformation>
#include <QPromise>

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Short enough that proxies and NAT gateways do not close the idle connection.
constexpr std::chrono::seconds changesLongPollTimeout(30);

/// Retries immediately when the network changes. A Disconnected report is ignored, because it can be wrong.
void wakeOnNetworkChange(SyncService &service)
{
    using Network = QNetworkInformation;
    if (!Network::loadBackendByFeatures(Network::Feature::Reachability))
        return; // The service still retries on its own timer.
    QObject::connect(Network::instance(), &Network::reachabilityChanged, &service,
                     [&service](Network::Reachability reachability) {
                         if (reachability != Network::Reachability::Disconnected)
                             service.wake(AttemptTrigger::Reconnected);
                     });
}

} // namespace

class Database::Private
{
public:
    /// Selects the treatment of the session of the previous account.
    enum class PreviousSession { Keep, End };

    explicit Private(Database &database) : q(database) {}

    AccountManagerPrivate &manager() const { return AccountManagerPrivate::get(accounts); }
    Result<void> openCurrent(PreviousSession previousSession);
    Result<void> switchTo(const Account &account, PreviousSession previousSession);
    void startService();
    Result<void> handleSignIn(const SignInResult &result);
    void finishInterruptedSignOuts();
    void reloadRecords(AttemptTrigger trigger);

    Database &q;
    DatabaseOptions options;
    bool isWorkingOffline = false;
    bool isSingleStepping = false;
    // Members are destroyed in reverse order. The service uses the manager, and both use the injector.
    FaultInjector injector{systemClock()};
    AccountManager accounts{DatabaseHandle()};
    std::unique_ptr<RecordStore> store;   ///< null until the database is open
    std::unique_ptr<SyncService> service; ///< null for the local-only account
};

Result<void> Database::Private::openCurrent(PreviousSession previousSession)
{
    TRY_ASSIGN(const Account account, accounts.current());
    return switchTo(account, previousSession);
}

Result<void> Database::Private::switchTo(const Account &account, PreviousSession previousSession)
{
    const DatabaseHandle handle = manager().database.withAccount(account.id);
    TRY_ASSIGN(auto nextStore,
               options.storeFactory ? options.storeFactory(handle) : RecordStore::open(handle));
    Q_EMIT q.accountAboutToChange();
    const Account previous = q.account();
    // Stop the previous service before the next one sends a request, and before its tokens are removed.
    service.reset();
    manager().cancelAccountRequests();
    const auto previousStore = std::exchange(store, std::move(nextStore));
    if (previousStore)
        previousStore->disconnect(&q);
    connect(store.get(), &RecordStore::recordsChanged, &q, &Database::recordsChanged);

    if (!previous.isLocalOnly()) {
        // After a merge, the previous account refers to the new tokens.
        const bool sharesTokens = previous.serverOrigin == account.serverOrigin &&
                                  previous.serverAccountId == account.serverAccountId;
        if (previous.id == account.id && !sharesTokens)
            manager().removeTokens(previous); // The service may have refreshed them during the server change.
        else if (previousSession == PreviousSession::End && !sharesTokens)
            manager().endSession(previous, injector.faults());
        isSingleStepping = false;
        injector.setFaults({});
        injector.log().clear();
    }
    if (!account.isLocalOnly())
        startService();
    Q_EMIT q.accountChanged();
    Q_EMIT q.statusChanged();
    return {};
}

void Database::Private::startService()
{
    const bool isContinuous = options.syncMode == DatabaseOptions::SyncMode::Continuous;
    service = std::make_unique<SyncService>(SyncService::Configuration{
        .database = q.handle(),
        .tokenStoreFactory = [scope = manager().credentialScope(
                                  store->account())] { return std::make_unique<CredentialStore>(scope); },
        .longPollTimeout = isContinuous ? changesLongPollTimeout : std::chrono::seconds(),
        .transportFactory = [this] { return manager().createTransport(); },
    });
    connect(service.get(), &SyncService::recordsChanged, &q, &Database::recordsChanged);
    connect(service.get(), &SyncService::statusChanged, &q, &Database::statusChanged);
    connect(service.get(), &SyncService::idle, &q, &Database::idle);
    connect(service.get(), &SyncService::storeFailed, &q, &Database::failed);
    connect(store.get(), &RecordStore::operationQueued, service.get(),
            [this] { service->wake(AttemptTrigger::NewOperation); });
    if (isWorkingOffline)
        service->setWorkingOffline(true);
    if (isContinuous)
        wakeOnNetworkChange(*service);
    else
        service->syncNow(); // Queue this first, or the service could report idle during a backoff.
    service->start();
}

Result<void> Database::Private::handleSignIn(const SignInResult &result)
{
    const Account previous = q.account();
    if (service && previous.id == result.account.id && previous.serverOrigin == result.account.serverOrigin)
        service->resumeAfterSignIn();
    else
        TRY(switchTo(result.account, PreviousSession::End));
    if (result.outcome == SignInResult::Outcome::ServerChanged)
        q.syncNow(); // Ends the backoffs that the previous address caused.
    return {};
}

/// Ends the sessions that a killed process or a failed token removal left behind. Revoking a session sends
/// requests, so this is deferred while working offline.
void Database::Private::finishInterruptedSignOuts()
{
    if (isWorkingOffline || !store || options.syncMode == DatabaseOptions::SyncMode::Once)
        return;
    if (const auto pending = accounts.pendingSignOuts()) {
        for (const Account &account : *pending)
            accounts.endSession(account);
    }
}

void Database::Private::reloadRecords(AttemptTrigger trigger)
{
    if (service && service->status().connection == ServiceStatus::Connection::SignInNeeded)
        service->resumeAfterSignIn(); // Another process may have signed in.
    else if (service)
        service->wake(trigger);
    Q_EMIT q.reloaded();
}

Database::Database(QObject *parent) : QObject(parent), d(std::make_unique<Private>(*this))
{
    connect(&d->injector, &FaultInjector::faultHit, this, &Database::faultHit);
    connect(&d->injector.log(), &TrafficLog::changed, this, &Database::trafficChanged, Qt::QueuedConnection);
    AccountManagerPrivate &manager = d->manager();
    manager.transportDecorator = d->injector.decorator();
    manager.shownAccount = [this] { return account(); };
    manager.onSignedIn = [this](const SignInResult &result) { return d->handleSignIn(result); };
    manager.onCertificateTrusted = [this] { syncNow(); };
    manager.onTransferFinished = [this] { reloadRecords(); };
    manager.onSignedOut = [this](AccountId id) -> Result<void> {
        const Account previous = account();
        if (id != previous.id)
            return {};
        auto opened = d->openCurrent(Private::PreviousSession::End);
        if (!opened) { // The sign-out is committed, so the session must end anyway.
            d->service.reset();
            d->accounts.endSession(previous);
        }
        return opened;
    };
}

Database::~Database() = default;

Result<void> Database::open(const QString &path, const Schema &schema, const DatabaseOptions &options)
{
    if (isOpen())
        return Error{ErrorKind::InvalidArgument, u"the database is already open"_s};
    d->options = options;
    d->manager().configure({path, schema}, options.accounts);
    const Database *owner = options.sessionOwner;
    auto opened = owner ? d->manager().shareSession(owner->accounts(), owner->account()) : Result<void>();
    if (opened)
        opened = d->openCurrent(Private::PreviousSession::Keep);
    if (opened)
        d->finishInterruptedSignOuts();
    else
        d->manager().configure({}, {});
    return opened;
}

bool Database::isOpen() const { return d->store != nullptr; }

RecordStore &Database::store() const
{
    if (!d->store)
        qFatal("Database::store() was called before open() succeeded");
    return *d->store;
}

Error Database::notOpenError() { return {ErrorKind::StoreUnavailable, u"the database is not open"_s}; }

Result<RecordId> Database::create(const QString &collection, const QVariantMap &values)
{
    return isOpen() ? store().create(collection, values) : notOpenError();
}

Result<InsertOutcome> Database::create(const QString &collection, const RecordId &id,
                                       const QVariantMap &values, const InsertPolicy &policy)
{
    return isOpen() ? store().create(collection, id, values, policy) : notOpenError();
}

Result<void> Database::update(const Record &record, const QVariantMap &changes)
{
    return isOpen() ? store().update(record, changes) : notOpenError();
}

Result<void> Database::remove(const Record &record)
{
    return isOpen() ? store().remove(record) : notOpenError();
}

Result<Record> Database::record(const RecordId &id) const
{
    return isOpen() ? store().record(id) : notOpenError();
}

Result<QList<Record>> Database::records(const Query &query) const
{
    return isOpen() ? store().records(query) : notOpenError();
}

Result<qint64> Database::count(const Query &query) const
{
    return isOpen() ? store().count(query) : notOpenError();
}

Result<void> Database::undo() { return isOpen() ? store().undo() : notOpenError(); }

Result<void> Database::redo() { return isOpen() ? store().redo() : notOpenError(); }

Result<void> Database::resolve(const Record &record, KeptVersion kept)
{
    return isOpen() ? store().resolve(record, kept) : notOpenError();
}

DatabaseHandle Database::handle() const { return d->manager().database.withAccount(account().id); }

Result<void> Database::reload()
{
    const auto current = d->accounts.current();
    if (current && *current != account())
        return d->switchTo(*current, Private::PreviousSession::Keep);
    d->reloadRecords(AttemptTrigger::ExternalChange);
    return current ? Result<void>() : current.error();
}

void Database::reloadRecords() { d->reloadRecords(AttemptTrigger::NewOperation); }

AccountManager &Database::accounts() const { return d->accounts; }

Account Database::account() const { return d->store ? d->store->account() : Account(); }

bool Database::needsSignIn() const
{
    return !d->service || status().connection == ServiceStatus::Connection::SignInNeeded;
}

AccountFuture<SignInResult> Database::signIn(const QString &server, const QString &username,
                                             const QString &password)
{
    return d->accounts.signIn({server, username, password});
}

AccountFuture<SignInResult> Database::signUp(const QString &server, const QString &username,
                                             const QString &password)
{
    // The server checks the same rules, but its error message is written for developers.
    for (const Result<void> &checked : {checkUsername(username), checkNewPassword(password)}) {
        if (!checked) {
            // Qt 6.4 lacks makeReadyValueFuture(), and Qt 6.8 warns about makeReadyFuture().
            QPromise<AccountResult<SignInResult>> promise;
            promise.start();
            promise.addResult(AccountResult<SignInResult>(checked.error()));
            promise.finish();
            return promise.future();
        }
    }
    return d->accounts.signUp({server, username, password});
}

Result<void> Database::signOut() { return d->accounts.signOut(account().id); }

ServiceStatus Database::status() const { return d->service ? d->service->status() : ServiceStatus(); }

void Database::syncNow()
{
    if (d->service)
        d->service->syncNow();
}

Result<void> Database::retry(const RecordId &id)
{
    if (!isOpen())
        return notOpenError();
    const auto record = store().record(id);
    const bool isQueued =
        record && isUnsynced(record->sync.state) && record->sync.state != SyncState::NeedsAttention;
    auto retried = isQueued ? Result<void>() : store().retryChange(id);
    syncNow();
    return retried;
}

bool Database::isWorkingOffline() const { return d->isWorkingOffline; }

void Database::setWorkingOffline(bool offline)
{
    if (std::exchange(d->isWorkingOffline, offline) == offline)
        return;
    if (d->service)
        d->service->setWorkingOffline(offline);
    d->finishInterruptedSignOuts();
    Q_EMIT workingOfflineChanged(offline);
}

bool Database::isSingleStepping() const { return d->isSingleStepping; }

void Database::setSingleStepping(bool enabled)
{
    if (!d->service || std::exchange(d->isSingleStepping, enabled) == enabled)
        return;
    d->service->setSingleStepping(enabled);
    Q_EMIT inspectionChanged();
}

void Database::step()
{
    if (d->service)
        d->service->step();
}

QList<Fault> Database::faults() const { return d->injector.faults(); }

void Database::setFaults(const QList<Fault> &faults)
{
    if (isOpen() && !d->service)
        return;
    const bool isRemoval = faults.size() < d->injector.faults().size();
    d->injector.setFaults(faults);
    if (isRemoval)
        syncNow();
    else if (d->service && !faults.isEmpty() && faults.first().appliesTo({RequestPurpose::Kind::Pull}))
        d->service->wake(AttemptTrigger::Reconnected); // Replaces the long poll, which the fault has missed.
    Q_EMIT inspectionChanged();
}

QList<HttpExchange> Database::traffic() const { return d->injector.log().exchanges(); }

void Database::clearTraffic() { d->injector.log().clear(); }

} // namespace daybook

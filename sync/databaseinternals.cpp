#include "sync/databaseinternals.h"

#include "sync/account/accountmanager_p.h"
#include "sync/network/faultinjector.h"
#include "sync/worker/syncservice.h"

#include <QNetworkInformation>

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Short enough that proxies and NAT gateways do not close the idle connection.
constexpr std::chrono::seconds changesLongPollTimeout(30);

Error alreadyOpenError() { return {ErrorKind::InvalidArgument, u"the database is already open"_s}; }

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

class DatabaseInternals::Private
{
public:
    /// Selects the treatment of the session of the previous account.
    enum class PreviousSession { Keep, End };

    explicit Private(Database &database) : q(database) {}

    AccountManagerPrivate &manager() const { return AccountManagerPrivate::get(accounts); }
    Account shownAccount() const { return store ? store->account() : Account(); }
    Result<void> openCurrent(PreviousSession previousSession);
    Result<void> switchTo(const Account &account, PreviousSession previousSession);
    void startService();
    Result<void> handleSignIn(const SignInResult &result);
    void finishInterruptedSignOuts();
    void reloadRecords(AttemptTrigger trigger);
    /// Emits Database::recordsChanged() for the signal of the same name of \p source.
    template<typename Source>
    void forwardChanges(const Source *source);

    Database &q;
    Options options;
    bool isWorkingOffline = false;
    bool isSingleStepping = false;
    QHash<const QObject *, Record> editedRecords; ///< by editor
    // Members are destroyed in reverse order. The service uses the manager, and both use the injector.
    FaultInjector injector{systemClock()};
    AccountManager accounts{DatabaseHandle()};
    std::unique_ptr<RecordStore> store;   ///< null until the database is open
    std::unique_ptr<SyncService> service; ///< null for the local-only account
};

template<typename Source>
void DatabaseInternals::Private::forwardChanges(const Source *source)
{
    connect(source, &Source::recordsChanged, &q, [this](const QList<RecordId> &ids) {
        const auto affected = store->withReferrers(ids);
        Q_EMIT q.recordsChanged(affected ? *affected : ids);
        if (!affected)
            Q_EMIT q.reloaded();
    });
}

Result<void> DatabaseInternals::Private::openCurrent(PreviousSession previousSession)
{
    TRY_ASSIGN(const Account account, accounts.current());
    return switchTo(account, previousSession);
}

Result<void> DatabaseInternals::Private::switchTo(const Account &account, PreviousSession previousSession)
{
    const DatabaseHandle handle = manager().database.withAccount(account.id);
    TRY_ASSIGN(auto nextStore,
               options.storeFactory ? options.storeFactory(handle) : RecordStore::open(handle));
    Q_EMIT q.accountAboutToChange();
    const Account previous = shownAccount();
    // Stop the previous service before the next one sends a request, and before its tokens are removed.
    service.reset();
    manager().cancelAccountRequests();
    const auto previousStore = std::exchange(store, std::move(nextStore));
    if (previousStore)
        previousStore->disconnect(&q);
    forwardChanges(store.get());
    connect(store.get(), &RecordStore::undoStateChanged, &q, &Database::undoChanged);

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

void DatabaseInternals::Private::startService()
{
    const bool isContinuous = options.syncMode == DatabaseOptions::SyncMode::Continuous;
    service = std::make_unique<SyncService>(SyncService::Configuration{
        .database = store->handle(),
        .tokenStoreFactory = [scope = manager().credentialScope(
                                  store->account())] { return std::make_unique<CredentialStore>(scope); },
        .longPollTimeout = isContinuous ? changesLongPollTimeout : std::chrono::seconds(),
        .transportFactory = [this] { return manager().createTransport(); },
        .usesOwnTokens = manager().options.usesOwnTokens,
    });
    forwardChanges(service.get());
    connect(service.get(), &SyncService::statusChanged, &q, &Database::statusChanged);
    connect(service.get(), &SyncService::tokenRequested, &q, &Database::tokenRequested);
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

Result<void> DatabaseInternals::Private::handleSignIn(const SignInResult &result)
{
    const Account previous = shownAccount();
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
void DatabaseInternals::Private::finishInterruptedSignOuts()
{
    if (isWorkingOffline || !store || options.syncMode == DatabaseOptions::SyncMode::Once)
        return;
    if (const auto pending = accounts.pendingSignOuts()) {
        for (const Account &account : *pending)
            accounts.endSession(account);
    }
}

void DatabaseInternals::Private::reloadRecords(AttemptTrigger trigger)
{
    if (service && service->status().connection == ServiceStatus::Connection::SignInNeeded)
        service->resumeAfterSignIn(); // Another process may have signed in.
    else if (service)
        service->wake(trigger);
    Q_EMIT q.reloaded();
}

DatabaseInternals::DatabaseInternals(Database &database) : d(std::make_unique<Private>(database))
{
    connect(&d->injector, &FaultInjector::faultHit, this, &DatabaseInternals::faultHit);
    connect(&d->injector.log(), &TrafficLog::changed, this, &DatabaseInternals::trafficChanged,
            Qt::QueuedConnection);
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

DatabaseInternals::~DatabaseInternals() = default;

Result<void> DatabaseInternals::open(const QString &path, const Schema &schema, const Options &options)
{
    if (isOpen())
        return alreadyOpenError();
    d->options = options;
    d->manager().configure({path, schema}, options.accounts);
    const Database *owner = options.sessionOwner;
    auto opened = owner
                      ? d->manager().shareSession(owner->internals().accounts(), owner->internals().account())
                      : Result<void>();
    if (opened)
        opened = d->openCurrent(Private::PreviousSession::Keep);
    if (opened)
        d->finishInterruptedSignOuts();
    else
        d->manager().configure({}, {});
    return opened;
}

Result<void> DatabaseInternals::openStore(const DatabaseHandle &handle)
{
    if (isOpen())
        return alreadyOpenError();
    TRY_ASSIGN(d->store, RecordStore::open(handle));
    d->forwardChanges(d->store.get());
    connect(d->store.get(), &RecordStore::undoStateChanged, &d->q, &Database::undoChanged);
    Q_EMIT d->q.accountChanged();
    return {};
}

bool DatabaseInternals::isOpen() const { return d->store != nullptr; }

RecordStore &DatabaseInternals::store() const
{
    if (!d->store)
        qFatal("DatabaseInternals::store() was called before open() succeeded");
    return *d->store;
}

Result<void> DatabaseInternals::reload()
{
    const auto current = d->accounts.current();
    if (current && *current != account())
        return d->switchTo(*current, Private::PreviousSession::Keep);
    d->reloadRecords(AttemptTrigger::ExternalChange);
    return current ? Result<void>() : current.error();
}

void DatabaseInternals::reloadRecords() { d->reloadRecords(AttemptTrigger::NewOperation); }

AccountManager &DatabaseInternals::accounts() const { return d->accounts; }

Account DatabaseInternals::account() const { return d->shownAccount(); }

Result<void> DatabaseInternals::signOut() { return d->accounts.signOut(account().id); }

ServiceStatus DatabaseInternals::status() const
{
    return d->service ? d->service->status() : ServiceStatus();
}

void DatabaseInternals::syncNow()
{
    if (d->service)
        d->service->syncNow();
}

bool DatabaseInternals::isWorkingOffline() const { return d->isWorkingOffline; }

void DatabaseInternals::setWorkingOffline(bool offline)
{
    if (std::exchange(d->isWorkingOffline, offline) == offline)
        return;
    if (d->service)
        d->service->setWorkingOffline(offline);
    d->finishInterruptedSignOuts();
    Q_EMIT d->q.workingOfflineChanged(offline);
}

QList<Record> DatabaseInternals::editedRecords() const { return d->editedRecords.values(); }

void DatabaseInternals::setEditedRecord(const QObject *editor, const std::optional<Record> &record)
{
    if (record)
        d->editedRecords.insert(editor, *record);
    else if (d->editedRecords.remove(editor))
        Q_EMIT editEnded();
}

bool DatabaseInternals::isSingleStepping() const { return d->isSingleStepping; }

void DatabaseInternals::setSingleStepping(bool enabled)
{
    if (!d->service || std::exchange(d->isSingleStepping, enabled) == enabled)
        return;
    d->service->setSingleStepping(enabled);
    Q_EMIT inspectionChanged();
}

void DatabaseInternals::step()
{
    if (d->service)
        d->service->step();
}

QList<Fault> DatabaseInternals::faults() const { return d->injector.faults(); }

void DatabaseInternals::setFaults(const QList<Fault> &faults)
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

QList<HttpExchange> DatabaseInternals::traffic() const { return d->injector.log().exchanges(); }

void DatabaseInternals::clearTraffic() { d->injector.log().clear(); }

} // namespace daybook

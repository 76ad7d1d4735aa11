#include "app/accountsession.h"

#include "models/store/daybookschema.h"
#include "sync/core/logging.h"

#include <QNetworkInformation>

namespace daybook {

namespace {

constexpr Milliseconds viewStateInterval(100);
/// Short enough that proxies and NAT gateways do not close the idle connection.
constexpr std::chrono::seconds changesLongPollTimeout(30);

ViewState::Connection toViewConnection(ServiceStatus::Connection connection)
{
    switch (connection) {
    case ServiceStatus::Connection::Unknown: return ViewState::Connection::Unknown;
    case ServiceStatus::Connection::Online: return ViewState::Connection::Online;
    case ServiceStatus::Connection::NotReachable: return ViewState::Connection::Offline;
    case ServiceStatus::Connection::NotResponding: return ViewState::Connection::ServerNotResponding;
    case ServiceStatus::Connection::SignInNeeded: return ViewState::Connection::SignInNeeded;
    case ServiceStatus::Connection::Paused: return ViewState::Connection::Paused;
    case ServiceStatus::Connection::WorkingOffline: return ViewState::Connection::WorkingOffline;
    }
    return ViewState::Connection::Unknown;
}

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

/// Reads the parts of the view state that are in the database. The time grows with the length of the queue.
ViewState readStoreState(const RecordStore &store)
{
    ViewState state;
    if (const auto summary = store.queueSummary())
        state.queue = *summary;
    else
        state.lastErrorCode = QStringLiteral("STORE_FAILED");
    state.isQueueKnown = state.lastErrorCode.isEmpty();
    if (const auto counts = store.recordCounts())
        state.entryCounts = *counts;
    if (state.entryCounts.needAttention > 0) {
        if (const auto causes = store.failureGroups())
            state.failureGroups = *causes;
    }
    if (const auto hasPulled = store.hasPulled())
        state.hasPulled = *hasPulled;
    if (const auto invalidRecords = store.invalidRecords())
        state.invalidRecordCount = invalidRecords->size();
    return state;
}

} // namespace

Result<std::unique_ptr<AccountSession>> AccountSession::open(const ProfilePaths &paths,
                                                             const Account &account,
                                                             const CredentialScope &credentials, Clock &clock,
                                                             Random &)
{
    TRY_ASSIGN(auto store, EntryStore::open(paths.database(account.id)));
    return std::unique_ptr<AccountSession>(
        new AccountSession(paths.database(), std::move(store), credentials, clock));
}

AccountSession::AccountSession(DatabaseHandle database, std::unique_ptr<EntryStore> store,
                               CredentialScope credentials, const Clock &clock)
    : m_database(std::move(database)),
      m_credentials(std::move(credentials)),
      m_store(std::move(store)),
      m_model(std::make_unique<EntryTableModel>(*m_store, clock))
{
    m_viewStateTimer.setSingleShot(true);
    m_viewStateTimer.setInterval(viewStateInterval);
    connect(&m_viewStateTimer, &QTimer::timeout, this, &AccountSession::updateViewStateInBackground);
    connect(m_store.get(), &EntryStore::recordsChanged, this, &AccountSession::recordsChanged);
    connect(this, &AccountSession::recordsChanged, m_model.get(), &EntryTableModel::recordsChanged);
    connect(this, &AccountSession::recordsChanged, this, &AccountSession::scheduleViewStateUpdate);
    connect(m_store.get(), &EntryStore::undoStateChanged, this, &AccountSession::updateViewState);
}

AccountSession::~AccountSession() = default;

void AccountSession::startService(const ProfilePaths &paths, bool workingOffline, FaultInjector &injector)
{
    if (account().isLocalOnly())
        return;
    SyncService::Configuration configuration{
        m_store->handle(),
        [scope = m_credentials] { return std::make_unique<CredentialStore>(scope); },
    };
    configuration.longPollTimeout = changesLongPollTimeout;
    configuration.trustedCertificates = TrustedCertificates(paths.certificatesPath());
    m_faultInjector = &injector;
    configuration.transportDecorator = transportDecorator();
    m_service = std::make_unique<SyncService>(configuration);
    connect(m_service.get(), &SyncService::recordsChanged, this, &AccountSession::recordsChanged);
    connect(m_service.get(), &SyncService::statusChanged, this, &AccountSession::scheduleViewStateUpdate);
    connect(m_service.get(), &SyncService::storeFailed, this, &AccountSession::storeFailed);
    connect(&injector, &FaultInjector::faultHit, this, &AccountSession::scheduleViewStateUpdate);
    connect(m_store.get(), &EntryStore::operationQueued, m_service.get(),
            [service = m_service.get()] { service->wake(AttemptTrigger::NewOperation); });
    wakeOnNetworkChange(*m_service);
    if (workingOffline)
        m_service->setWorkingOffline(true);
    m_service->start();
}

ViewState AccountSession::viewState() const { return withSessionState(readStoreState(*m_store)); }

/// Adds the state of the undo stack and the sync service to \p state.
ViewState AccountSession::withSessionState(ViewState state) const
{
    state.account = m_store->account();
    state.connection = ViewState::Connection::NoAccount;
    state.undo = m_store->undoState();
    state.nextAttemptAt = state.queue.nextAttemptAt;
    if (!m_service)
        return state;
    state.faults = m_faultInjector->faults();
    state.isSingleStepping = m_isSingleStepping;
    const ServiceStatus &status = m_service->status();
    state.connection = toViewConnection(status.connection);
    state.untrustedCertificate = status.untrustedCertificate;
    state.isKeychainLocked = status.isKeychainLocked;
    state.isAccountDisabled = status.isAccountDisabled &&
                              state.connection != ViewState::Connection::WorkingOffline &&
                              state.connection != ViewState::Connection::SignInNeeded;
    state.isBusy = status.isBusy;
    state.receivedCount = status.receivedCount;
    state.isRepairing = status.isRepairing;
    state.repairCount = status.repairCount;
    state.reuploadedCount = status.reuploadedCount;
    state.lastSyncedAt = status.lastSyncedAt ? status.lastSyncedAt : state.queue.lastAcknowledgedAt;
    state.nextAttemptAt = status.nextAttemptAt;
    if (!status.lastErrorCode.isEmpty())
        state.lastErrorCode = status.lastErrorCode;
    return state;
}

void AccountSession::setFaults(const QList<Fault> &faults)
{
    if (!m_service)
        return;
    const bool isRemoval = faults.size() < m_faultInjector->faults().size();
    m_faultInjector->setFaults(faults);
    if (isRemoval)
        m_service->syncNow();
    else if (!faults.isEmpty() && faults.first().appliesTo(RequestPurpose{RequestPurpose::Kind::Pull}))
        m_service->wake(
            AttemptTrigger::Reconnected); // Replaces the long poll, which the new fault has missed.
    updateViewState();
}

void AccountSession::setSingleStepping(bool enabled)
{
    if (!m_service || std::exchange(m_isSingleStepping, enabled) == enabled)
        return;
    m_service->setSingleStepping(enabled);
    updateViewState();
}

TransportDecorator AccountSession::transportDecorator() const
{
    return m_faultInjector ? m_faultInjector->decorator() : TransportDecorator();
}

void AccountSession::updateViewState()
{
    m_viewStateReader.abandonAll(); // Its result would be older.
    Q_EMIT viewStateChanged(viewState());
}

void AccountSession::updateViewStateInBackground()
{
    if (m_viewStateReader.isBusy())
        return m_viewStateTimer.start();
    m_viewStateReader.run(
        [database = m_database, id = account().id](const Progress &) -> Result<ViewState> {
            TRY_ASSIGN(const auto store, EntryStore::open(database.withAccount(id)));
            return readStoreState(*store);
        },
        [this](const Result<ViewState> &state, bool) {
            // The open connection may still work if a new one cannot be opened.
            Q_EMIT viewStateChanged(state ? withSessionState(*state) : viewState());
        });
}

void AccountSession::scheduleViewStateUpdate()
{
    if (!m_viewStateTimer.isActive())
        m_viewStateTimer.start();
}

std::function<Result<ServerComparison>(const Progress &)>
AccountSession::comparisonJob(const ProfilePaths &paths) const
{
    return [paths, id = account().id, credentials = m_credentials,
            decorator = transportDecorator()](const Progress &progress) {
        return compareWithServer(paths.database(id), credentials,
                                 TrustedCertificates(paths.certificatesPath()), progress, decorator);
    };
}

void AccountSession::reload(AttemptTrigger trigger)
{
    m_model->refresh();
    if (m_service && m_service->status().connection == ServiceStatus::Connection::SignInNeeded)
        m_service->resumeAfterSignIn(); // Another process may have signed in.
    else if (m_service)
        m_service->wake(trigger);
    scheduleViewStateUpdate();
}

} // namespace daybook

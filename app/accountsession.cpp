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

} // namespace

Result<std::unique_ptr<AccountSession>> AccountSession::open(const ProfilePaths &paths,
                                                             const Account &account,
                                                             const CredentialScope &credentials, Clock &clock,
                                                             Random &random)
{
    TRY_ASSIGN(auto store, EntryStore::open(paths.databasePath(), account.id, clock, random));
    return std::unique_ptr<AccountSession>(new AccountSession(std::move(store), credentials, clock));
}

AccountSession::AccountSession(std::unique_ptr<EntryStore> store, CredentialScope credentials,
                               const Clock &clock)
    : m_credentials(std::move(credentials)),
      m_store(std::move(store)),
      m_model(std::make_unique<EntryTableModel>(*m_store, clock))
{
    m_viewStateTimer.setSingleShot(true);
    m_viewStateTimer.setInterval(viewStateInterval);
    connect(&m_viewStateTimer, &QTimer::timeout, this, &AccountSession::viewStateChanged);
    connect(m_store.get(), &EntryStore::recordsChanged, this, &AccountSession::recordsChanged);
    connect(this, &AccountSession::recordsChanged, m_model.get(), &EntryTableModel::recordsChanged);
    connect(this, &AccountSession::recordsChanged, this, &AccountSession::scheduleViewStateChanged);
    connect(m_store.get(), &EntryStore::undoStateChanged, this, &AccountSession::viewStateChanged);
}

AccountSession::~AccountSession() = default;

void AccountSession::startService(const ProfilePaths &paths, bool workingOffline, FaultInjector &injector)
{
    if (account().isLocalOnly())
        return;
    SyncService::Configuration configuration{
        paths.databasePath(),
        daybookSchema(),
        account().id,
        [scope = m_credentials] { return std::make_unique<CredentialStore>(scope); },
    };
    configuration.longPollTimeout = changesLongPollTimeout;
    configuration.trustedCertificates = TrustedCertificates(paths.certificatesPath());
    m_faultInjector = &injector;
    configuration.transportDecorator = transportDecorator();
    m_service = std::make_unique<SyncService>(configuration);
    connect(m_service.get(), &SyncService::recordsChanged, this, &AccountSession::recordsChanged);
    connect(m_service.get(), &SyncService::statusChanged, this, &AccountSession::scheduleViewStateChanged);
    connect(m_service.get(), &SyncService::storeFailed, this, &AccountSession::storeFailed);
    connect(&injector, &FaultInjector::faultHit, this, &AccountSession::scheduleViewStateChanged);
    connect(m_store.get(), &EntryStore::operationQueued, m_service.get(),
            [service = m_service.get()] { service->wake(AttemptTrigger::NewOperation); });
    wakeOnNetworkChange(*m_service);
    if (workingOffline)
        m_service->setWorkingOffline(true);
    m_service->start();
}

ViewState AccountSession::viewState() const
{
    ViewState state;
    state.account = m_store->account();
    state.connection = ViewState::Connection::NoAccount;
    if (const auto summary = m_store->queueSummary())
        state.queue = *summary;
    else
        state.lastErrorCode = QStringLiteral("STORE_FAILED");
    state.isQueueKnown = state.lastErrorCode.isEmpty();
    if (const auto counts = m_store->recordCounts())
        state.entryCounts = *counts;
    if (state.entryCounts.needAttention > 0) {
        if (const auto causes = m_store->failureGroups())
            state.failureGroups = *causes;
    }
    if (const auto hasPulled = m_store->hasPulled())
        state.hasPulled = *hasPulled;
    if (const auto invalidRecords = m_store->invalidRecords())
        state.invalidRecordCount = invalidRecords->size();
    state.undo = m_store->undoState();
    state.nextAttemptAt = state.queue.nextAttemptAt;
    if (!m_service)
        return state;
    state.faults = m_faultInjector->faults();
    state.isSingleStepping = m_isSingleStepping;
    const ServiceStatus &status = m_service->status();
    state.connection = toViewConnection(status.connection);
    state.untrustedCertificate = status.untrustedCertificate;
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
    Q_EMIT viewStateChanged();
}

void AccountSession::setSingleStepping(bool enabled)
{
    if (!m_service || std::exchange(m_isSingleStepping, enabled) == enabled)
        return;
    m_service->setSingleStepping(enabled);
    Q_EMIT viewStateChanged();
}

TransportDecorator AccountSession::transportDecorator() const
{
    return m_faultInjector ? m_faultInjector->decorator() : TransportDecorator();
}

void AccountSession::scheduleViewStateChanged()
{
    if (!m_viewStateTimer.isActive())
        m_viewStateTimer.start();
}

void AccountSession::reload(AttemptTrigger trigger)
{
    m_model->refresh();
    if (m_service && m_service->status().connection == ServiceStatus::Connection::SignInNeeded)
        m_service->resumeAfterSignIn(); // Another process may have signed in.
    else if (m_service)
        m_service->wake(trigger);
    scheduleViewStateChanged();
}

} // namespace daybook

#include "app/accountsession.h"

#include "sync/core/logging.h"

#include <QNetworkInformation>

namespace daybook {

namespace {

constexpr Milliseconds factsInterval(100);
/// Other computers' entries arrive as soon as they are there; short enough for whatever cuts quiet
/// connections.
constexpr std::chrono::seconds holdOfChanges(30);

WindowFacts::Connection toWindow(SyncFacts::Connection connection)
{
    switch (connection) {
    case SyncFacts::Connection::Unknown: return WindowFacts::Connection::Unknown;
    case SyncFacts::Connection::Online: return WindowFacts::Connection::Online;
    case SyncFacts::Connection::NotReachable: return WindowFacts::Connection::Offline;
    case SyncFacts::Connection::NotResponding: return WindowFacts::Connection::ServerNotResponding;
    case SyncFacts::Connection::SignInNeeded: return WindowFacts::Connection::SignInAgain;
    case SyncFacts::Connection::Paused: return WindowFacts::Connection::Paused;
    case SyncFacts::Connection::WorkingOffline: return WindowFacts::Connection::WorkingOffline;
    }
    return WindowFacts::Connection::Unknown;
}

/// Another network is worth a try at once. That there is none is not believed: the system may be wrong.
void wakeOnNetworkChange(SyncService &service)
{
    using Network = QNetworkInformation;
    if (!Network::loadBackendByFeatures(Network::Feature::Reachability))
        return; // the service looks again by itself
    QObject::connect(Network::instance(), &Network::reachabilityChanged, &service,
                     [&service](Network::Reachability reachability) {
                         if (reachability != Network::Reachability::Disconnected)
                             service.wake(AttemptTrigger::Reconnected);
                     });
}

} // namespace

Result<std::unique_ptr<AccountSession>> AccountSession::open(const DataFolder &folder, const Account &account,
                                                             const CredentialPlace &credentials, Clock &clock,
                                                             Random &random)
{
    auto store = AccountStore::open(folder.databasePath(), account.id, clock, random);
    if (!store)
        return store.error();
    return std::unique_ptr<AccountSession>(new AccountSession(std::move(*store), credentials, clock));
}

AccountSession::AccountSession(std::unique_ptr<AccountStore> store, CredentialPlace credentials,
                               const Clock &clock)
    : m_credentials(std::move(credentials)),
      m_store(std::move(store)),
      m_model(std::make_unique<EntryTableModel>(*m_store, clock))
{
    m_factsTimer.setSingleShot(true);
    m_factsTimer.setInterval(factsInterval);
    connect(&m_factsTimer, &QTimer::timeout, this, &AccountSession::factsChanged);
    connect(m_store.get(), &AccountStore::entriesChanged, this, &AccountSession::entriesChanged);
    connect(this, &AccountSession::entriesChanged, m_model.get(), &EntryTableModel::entriesChanged);
    connect(this, &AccountSession::entriesChanged, this, &AccountSession::tellFactsSoon);
    connect(m_store.get(), &AccountStore::undoStateChanged, this, &AccountSession::factsChanged);
}

AccountSession::~AccountSession() = default;

void AccountSession::startService(const DataFolder &folder, bool workingOffline)
{
    if (account().isLocalOnly())
        return;
    SyncService::Configuration configuration{
        folder.databasePath(),
        account().id,
        [place = m_credentials] { return std::make_unique<CredentialStore>(place); },
        {},
    };
    configuration.hold = holdOfChanges;
    configuration.trusted = TrustedCertificates(folder.certificatesPath());
    m_service = std::make_unique<SyncService>(configuration);
    connect(m_service.get(), &SyncService::entriesChanged, this, &AccountSession::entriesChanged);
    connect(m_service.get(), &SyncService::factsChanged, this, &AccountSession::tellFactsSoon);
    connect(m_service.get(), &SyncService::storeFailed, this, &AccountSession::storeFailed);
    connect(m_service.get(), &SyncService::faultHit, this, [this](const FaultHit &hit) {
        Q_EMIT faultHit(hit);
        tellFactsSoon();
    });
    connect(m_store.get(), &AccountStore::operationQueued, m_service.get(),
            [service = m_service.get()] { service->wake(AttemptTrigger::NewOperation); });
    wakeOnNetworkChange(*m_service);
    if (workingOffline)
        m_service->setWorkingOffline(true);
    m_service->start();
}

WindowFacts AccountSession::facts() const
{
    WindowFacts facts;
    facts.account = m_store->account();
    facts.connection = WindowFacts::Connection::NoAccount;
    if (const auto summary = m_store->queueSummary())
        facts.queue = *summary;
    else
        facts.problem = QStringLiteral("STORE_FAILED");
    facts.isQueueKnown = facts.problem.isEmpty();
    if (const auto counts = m_store->entryCounts())
        facts.entries = *counts;
    if (facts.entries.needAttention > 0) {
        if (const auto causes = m_store->attentionCauses())
            facts.causes = *causes;
    }
    if (const auto hasRead = m_store->hasReadServer())
        facts.hasReadServer = *hasRead;
    facts.undo = m_store->undoState();
    facts.nextAttemptAt = facts.queue.nextAttemptAt;
    if (!m_service)
        return facts;
    for (const Fault &fault : m_service->faults())
        facts.faults.append(fault.toText());
    const SyncFacts &sync = m_service->facts();
    facts.connection = toWindow(sync.connection);
    facts.untrusted = sync.untrusted;
    facts.busy = sync.busy;
    facts.received = sync.received;
    facts.lastSyncedAt = sync.lastSyncedAt ? sync.lastSyncedAt : facts.queue.lastConfirmedAt;
    facts.nextAttemptAt = sync.nextAttemptAt;
    if (!sync.lastErrorCode.isEmpty())
        facts.problem = sync.lastErrorCode;
    return facts;
}

void AccountSession::setFaults(const QList<Fault> &faults)
{
    if (!m_service)
        return;
    m_service->setFaults(faults);
    Q_EMIT factsChanged();
}

void AccountSession::tellFactsSoon()
{
    if (!m_factsTimer.isActive())
        m_factsTimer.start();
}

void AccountSession::nudge(AttemptTrigger trigger)
{
    m_model->refresh();
    if (m_service && m_service->facts().connection == SyncFacts::Connection::SignInNeeded)
        m_service->sessionRenewed(); // the other program may have signed in
    else if (m_service)
        m_service->wake(trigger);
    tellFactsSoon();
}

} // namespace daybook

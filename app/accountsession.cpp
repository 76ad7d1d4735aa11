#include "app/accountsession.h"

namespace daybook {

namespace {

constexpr Milliseconds viewStateInterval(100);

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

Result<std::unique_ptr<RecordStore>> AccountSession::openStore(const DatabaseHandle &handle)
{
    TRY_ASSIGN(std::unique_ptr<RecordStore> store, EntryStore::open(handle));
    return store;
}

AccountSession::AccountSession(Database &database, const Clock &clock)
    : m_database(database),
      m_store(static_cast<EntryStore &>(database.store())),
      m_model(m_store, clock)
{
    m_viewStateTimer.setSingleShot(true);
    m_viewStateTimer.setInterval(viewStateInterval);
    connect(&m_viewStateTimer, &QTimer::timeout, this, &AccountSession::updateViewStateInBackground);
    connect(&database, &Database::recordsChanged, this, &AccountSession::recordsChanged);
    connect(this, &AccountSession::recordsChanged, &m_model, &EntryTableModel::recordsChanged);
    connect(this, &AccountSession::recordsChanged, this, &AccountSession::scheduleViewStateUpdate);
    connect(&database, &Database::reloaded, &m_model, &EntryTableModel::refresh);
    connect(&database, &Database::reloaded, this, &AccountSession::scheduleViewStateUpdate);
    connect(&database, &Database::statusChanged, this, &AccountSession::scheduleViewStateUpdate);
    connect(&database, &Database::faultHit, this, &AccountSession::scheduleViewStateUpdate);
    connect(&database, &Database::inspectionChanged, this, &AccountSession::updateViewState);
    connect(&m_store, &EntryStore::undoStateChanged, this, &AccountSession::updateViewState);
}

ViewState AccountSession::viewState() const { return withSessionState(readStoreState(m_store)); }

/// Adds the state of the undo stack and the sync service to \p state.
ViewState AccountSession::withSessionState(ViewState state) const
{
    state.account = m_store.account();
    state.connection = ViewState::Connection::NoAccount;
    state.undo = m_store.undoState();
    state.nextAttemptAt = state.queue.nextAttemptAt;
    if (state.account.isLocalOnly())
        return state;
    state.faults = m_database.faults();
    state.isSingleStepping = m_database.isSingleStepping();
    const ServiceStatus status = m_database.status();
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
        [handle = m_store.handle()](const Progress &) -> Result<ViewState> {
            TRY_ASSIGN(const auto store, EntryStore::open(handle));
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

} // namespace daybook

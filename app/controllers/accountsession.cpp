#include "app/controllers/accountsession.h"

#include <DaybookSync/DatabaseInternals>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype minBulkChangeSize = 500;
constexpr Milliseconds bulkRefreshInterval(250);
constexpr Milliseconds viewStateInterval(100);
/// Counting a queue of this length takes a few milliseconds.
constexpr int minLongQueueLength = 10'000;

/// Reads the parts of the view state that are in the database. The time grows with the length of the queue.
ViewState readStoreState(const RecordStore &store)
{
    ViewState state;
    if (const auto summary = store.queueSummary())
        state.queue = *summary;
    else
        state.service.lastErrorCode = u"STORE_FAILED"_s;
    state.isQueueKnown = state.service.lastErrorCode.isEmpty();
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
      m_store(static_cast<EntryStore &>(database.internals().store())),
      m_model(m_store, clock),
      m_viewStateRefresh({.delay = viewStateInterval})
{
    connect(&m_viewStateRefresh, &RefreshScheduler::due, this, &AccountSession::updateViewStateInBackground);
    connect(&database, &Database::recordsChanged, this, &AccountSession::recordsChanged);
    // Repainting the table for every page of a long download would keep the GUI thread busy.
    auto *bulkRefresh = new RefreshScheduler({.delay = bulkRefreshInterval}, this);
    connect(bulkRefresh, &RefreshScheduler::due, &m_model, &EntryTableModel::refresh);
    connect(this, &AccountSession::recordsChanged, &m_model, [this, bulkRefresh](const QList<RecordId> &ids) {
        if (ids.size() >= minBulkChangeSize)
            bulkRefresh->schedule();
        else
            m_model.recordsChanged(ids);
    });
    connect(this, &AccountSession::recordsChanged, &m_viewStateRefresh, &RefreshScheduler::schedule);
    connect(&database, &Database::reloaded, &m_model, &EntryTableModel::refresh);
    connect(&database, &Database::reloaded, &m_viewStateRefresh, &RefreshScheduler::schedule);
    connect(&database, &Database::statusChanged, &m_viewStateRefresh, &RefreshScheduler::schedule);
    connect(&database.internals(), &DatabaseInternals::faultHit, &m_viewStateRefresh,
            &RefreshScheduler::schedule);
    connect(&database.internals(), &DatabaseInternals::inspectionChanged, this,
            &AccountSession::updateViewState);
    connect(&m_store, &EntryStore::undoStateChanged, this, &AccountSession::updateViewState);
}

ViewState AccountSession::viewState() const { return withSessionState(readStoreState(m_store)); }

/// Adds the state of the undo stack and the sync service to \p state.
ViewState AccountSession::withSessionState(ViewState state) const
{
    using enum ServiceStatus::Connection;
    state.account = m_store.account();
    state.undo = m_store.undoState();
    if (state.account.isLocalOnly())
        return state;
    state.faults = m_database.internals().faults();
    state.isSingleStepping = m_database.internals().isSingleStepping();
    ServiceStatus &service = state.service;
    const QString readErrorCode = std::exchange(service, m_database.internals().status()).lastErrorCode;
    if (service.lastErrorCode.isEmpty())
        service.lastErrorCode = readErrorCode;
    if (service.connection == WorkingOffline || service.connection == SignInNeeded)
        service.isAccountDisabled = false; // The user must resolve these conditions first.
    if (!service.lastSyncedAt)
        service.lastSyncedAt = state.queue.lastAcknowledgedAt;
    return state;
}

bool AccountSession::hasLongQueue() const
{
    const auto length = m_store.queueLength(minLongQueueLength);
    return length && *length == minLongQueueLength;
}

ViewState AccountSession::recentViewState() const
{
    if (m_storeState.queue.unfinished() >= minLongQueueLength && hasLongQueue())
        return withSessionState(m_storeState);
    return viewState();
}

void AccountSession::updateViewState()
{
    if (hasLongQueue()) {
        m_storeState.isQueueKnown = m_storeState.queue.unfinished() > 0;
        m_viewStateRefresh.schedule();
    } else {
        m_viewStateRefresh.cancel(); // Its result would be older.
        m_storeState = readStoreState(m_store);
    }
    Q_EMIT viewStateChanged(withSessionState(m_storeState));
}

void AccountSession::updateViewStateInBackground()
{
    m_viewStateRefresh.run(
        [handle = m_store.handle()](const Progress &) -> Result<ViewState> {
            TRY_ASSIGN(const auto store, EntryStore::open(handle));
            return readStoreState(*store);
        },
        [this](const Result<ViewState> &state) {
            // The open connection may still work if a new one cannot be opened.
            m_storeState = state ? *state : readStoreState(m_store);
            Q_EMIT viewStateChanged(withSessionState(m_storeState));
        });
}

} // namespace daybook

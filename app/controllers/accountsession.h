#pragma once

#include "models/items/entrytablemodel.h"
#include "models/store/entrystore.h"
#include "sync/internal/widgets/refreshscheduler.h"
#include "ui/presentation/viewstate.h"

#include <DaybookSync/DatabaseInternals>

#include <QObject>

namespace daybook {

/// Provides the entries, the table model and the view state of the current account of a Database.
///
/// Create a new session for each Database::accountChanged(). Lives on the GUI thread.
class AccountSession final : public QObject
{
    Q_OBJECT

public:
    /// The DatabaseInternals::Options::storeFactory that this class requires.
    static Result<std::unique_ptr<RecordStore>> openStore(const DatabaseHandle &handle);

    /// \p database and \p clock must outlive the session.
    AccountSession(Database &database, const Clock &clock);

    Database &database() const { return m_database; }
    const Account &account() const { return m_store.account(); }
    EntryStore &store() { return m_store; }
    EntryTableModel &model() { return m_model; }
    /// Reads the current account, queue and connection status for the main window.
    ViewState viewState() const;
    /// Works like viewState(), but reuses the last counts of a long queue, because counting it is slow.
    ViewState recentViewState() const;
    /// Emits viewStateChanged() before it returns. If the queue is long, that signal has the previous counts,
    /// and another signal follows.
    void updateViewState();
    void reportFailure(const Error &error) { Q_EMIT storeFailed(error); } ///< See storeFailed().

Q_SIGNALS:
    /// Emitted for changes by the user and by the sync service.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Emitted immediately after a user action. Changes by the sync service are read in the background and
    /// reported at most ten times per second.
    void viewStateChanged(const daybook::ViewState &state);
    /// Emitted after the user has been shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    bool hasLongQueue() const;
    ViewState withSessionState(ViewState state) const;
    void updateViewStateInBackground();

    Database &m_database;
    EntryStore &m_store;
    EntryTableModel m_model;
    ViewState m_storeState; ///< The parts of the view state that were last read from the database.
    RefreshScheduler m_viewStateRefresh; ///< Limits the rate of viewStateChanged() while the queue drains.
};

} // namespace daybook

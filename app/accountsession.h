#pragma once

#include "app/jobs/jobqueue.h"
#include "app/profile/profilepaths.h"
#include "models/items/entrytablemodel.h"
#include "models/store/entrystore.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/client/inspection/faultinjector.h"
#include "sync/client/servercomparison.h"
#include "sync/client/syncservice.h"
#include "sync/core/progress.h"
#include "sync/store/databasehandle.h"
#include "ui/presentation/viewstate.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace daybook {

/// Owns the store, the table model and the sync service of the current account.
///
/// The local-only account has no sync service. The destructor stops the service without waiting for the
/// network, then destroys the model and the store. Lives on the GUI thread.
class AccountSession final : public QObject
{
    Q_OBJECT

public:
    /// Opens the store of \p account. No request is sent before startService() is called.
    ///
    /// \p clock and \p random must outlive the session.
    static Result<std::unique_ptr<AccountSession>> open(const ProfilePaths &paths, const Account &account,
                                                        const CredentialScope &credentials, Clock &clock,
                                                        Random &random);
    ~AccountSession() override;

    /// Starts syncing. Call this once, after the previous session is destroyed. Does nothing for the
    /// local-only account. \p injector must outlive the session.
    void startService(const ProfilePaths &paths, bool workingOffline, FaultInjector &injector);

    const Account &account() const { return m_store->account(); }
    EntryStore &store() { return *m_store; }
    EntryTableModel &model() { return *m_model; }
    SyncService *service() { return m_service.get(); } ///< Null for the local-only account.
    /// Returns the location of the tokens that the sync service uses.
    const CredentialScope &credentials() const { return m_credentials; }
    /// Reads the current account, queue and connection status for the main window.
    ViewState viewState() const;
    /// Replaces the injected network faults. Removing a fault ends all backoffs.
    void setFaults(const QList<Fault> &faults);
    /// See SyncService::setSingleStepping().
    void setSingleStepping(bool enabled);
    /// Returns a decorator that applies the injected faults and records the traffic. Other threads may use
    /// it.
    TransportDecorator transportDecorator() const;
    /// Returns a job for a JobQueue that compares the local records with the server and reports its progress.
    std::function<Result<ServerComparison>(const Progress &)> comparisonJob(const ProfilePaths &paths) const;

    /// Reloads the model and wakes the sync service after another connection has changed the database.
    void reload(AttemptTrigger trigger = AttemptTrigger::ExternalChange);

Q_SIGNALS:
    /// Emitted for changes by the user and by the sync service.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Emitted immediately after a user action. Changes by the sync service are read in the background and
    /// reported at most ten times per second.
    void viewStateChanged(const daybook::ViewState &state);
    void storeFailed(const daybook::Error &error); ///< Emitted if the sync service cannot use the database.

private:
    AccountSession(DatabaseHandle database, std::unique_ptr<EntryStore> store, CredentialScope credentials,
                   const Clock &clock);
    ViewState withSessionState(ViewState state) const;
    void updateViewState();
    void updateViewStateInBackground();
    void scheduleViewStateUpdate();

    DatabaseHandle m_database;
    CredentialScope m_credentials;
    std::unique_ptr<EntryStore> m_store;
    std::unique_ptr<EntryTableModel> m_model;
    FaultInjector *m_faultInjector = nullptr; ///< Set together with the service.
    bool m_isSingleStepping = false;
    std::unique_ptr<SyncService> m_service;
    QTimer m_viewStateTimer; ///< Limits the rate of viewStateChanged() while the queue drains.
    JobQueue m_viewStateReader;
};

} // namespace daybook

#pragma once

#include "sync/account/tokenrequest.h"
#include "sync/account/tokenstore.h"
#include "sync/core/account/servicestatus.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/network/abstracttimer.h"
#include "sync/network/transport.h"
#include "sync/record/databasehandle.h"
#include "sync/record/operation.h"

#include <QObject>
#include <QThread>

#include <memory>

namespace daybook {

/// Synchronizes one account in a background thread. Database runs one service at a time.
///
/// Call all functions from the thread that created the service; signals are emitted in that thread too. The
/// functions only post work to the sync thread and return immediately. The destructor stops and joins the
/// thread without waiting for the network.
class SyncService final : public QObject
{
    Q_OBJECT

public:
    /// The settings of the service. The constructor copies them.
    struct Configuration
    {
        DatabaseHandle database; ///< the account and the collections to sync
        TokenStoreFactory tokenStoreFactory;
        Milliseconds reopenDelay = storeRetryInterval; ///< delay before retrying to open the database
        std::chrono::seconds longPollTimeout{};        ///< zero disables long polling
        /// Called in the sync thread for the pushes, the pulls and the token refreshes. The default creates a
        /// NetworkTransport.
        TransportFactory transportFactory{};
        bool usesOwnTokens = false; ///< tokenRequested() replaces the token store
    };

    explicit SyncService(const Configuration &configuration, QObject *parent = nullptr);
    ~SyncService() override;

    /// Starts the sync thread, which opens the database and begins to sync.
    void start();
    /// Aborts the requests in flight, releases their leases and ends the thread. Emits stopped() afterward.
    void stop();

    /// Makes the worker check the queue now, for example after a save or a network change.
    void wake(AttemptTrigger trigger);
    /// Clears all backoffs and syncs immediately.
    void syncNow();
    /// Suspends or resumes syncing. Going offline aborts the requests in flight.
    void setWorkingOffline(bool offline);
    /// Pauses or resumes syncing for a test. While \p enabled is true, only step() starts a request. Requests
    /// in flight continue, except for a long poll.
    void setSingleStepping(bool enabled);
    /// Works like syncNow(), but starts only one request while single-stepping: a token refresh if one is
    /// needed, otherwise the next operation, otherwise a pull.
    void step();
    /// Reloads the tokens and resumes syncing after the user has signed in again.
    void resumeAfterSignIn();

    const ServiceStatus &status() const { return m_status; }

Q_SIGNALS:
    /// Emitted after the worker has committed changes to the records \p ids or to their sync status.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    void statusChanged(const daybook::ServiceStatus &status);
    /// Emitted when no operation is ready or in flight and the pull has paused. Remaining operations wait for
    /// a backoff or for user action.
    void idle();
    /// Emitted if the database or the token store fails. The service retries automatically.
    void storeFailed(const daybook::Error &error);
    void tokenRequested(const daybook::TokenRequest &request);
    void stopped();

private:
    class WorkerHost;

    template<typename Task>
    void post(Task task);
    void setStatus(const ServiceStatus &status);

    ServiceStatus m_status;
    QThread m_thread;
    std::unique_ptr<WorkerHost> m_host; ///< lives in m_thread
    bool m_isStopping = false;
};

} // namespace daybook

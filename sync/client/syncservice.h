#pragma once

#include "sync/client/auth/tokenstore.h"
#include "sync/client/network/faultinjection.h"
#include "sync/client/network/trustedcertificates.h"
#include "sync/client/retry/abstracttimer.h"
#include "sync/client/servicestatus.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"

#include <QObject>
#include <QThread>

#include <memory>

namespace daybook {

/// Sends the queue of one account, on a thread of its own. The only class of this room that others talk to.
/// **Thread:** all public methods and signals in the thread that made it. **Owner:** AccountSession or the
/// CLI.
/// **Ends:** stop(), then stopped(); the destructor stops and joins, never waiting for the network.
class SyncService final : public QObject
{
    Q_OBJECT

public:
    struct Configuration
    {
        QString databasePath;
        AccountId account;
        TokenStoreFactory tokenStoreFactory;
        QList<Fault> faults;                           ///< active from the start
        Milliseconds reopenDelay = storeRetryInterval; ///< a store that could not be opened
        std::chrono::seconds
            longPollTimeout{}; ///< how long the server may wait for changes; zero where nobody watches
        TrustedCertificates trustedCertificates{};
    };

    explicit SyncService(const Configuration &configuration, QObject *parent = nullptr);
    ~SyncService() override;

    void start();
    /// Aborts what is in flight (it becomes unknown), gives leases back, ends the thread; stopped() follows.
    void stop();

    void wake(AttemptTrigger trigger); ///< new work, a nudge, a network change: look at the queue now
    void syncNow();                    ///< ends every wait and really tries
    void setWorkingOffline(bool offline);
    void setFaults(const QList<Fault> &faults); ///< replaces all; empty for none
    /// A new session after signing in again.
    void resumeAfterSignIn();

    const ServiceStatus &status() const { return m_status; }
    const QList<Fault> &faults() const { return m_faults; } ///< that are still on

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void statusChanged(const daybook::ServiceStatus &status);
    /// Nothing is ready or under way any more (the CLI's `sync` ends here). What is left waits for a time, a
    /// person or a session.
    void idle();
    void storeFailed(const daybook::Error &error);
    /// A request met a fault; \p left are those that are still on, with what is left of their times.
    void faultHit(const daybook::FaultHit &hit, const QList<daybook::Fault> &remaining);
    void stopped();

private:
    class WorkerHost;

    template<typename Step>
    void post(Step task);
    void setStatus(const ServiceStatus &status);
    void handleFaultHit(const FaultHit &hit, const QList<Fault> &remaining, int faultGeneration);

    ServiceStatus m_status;
    QList<Fault> m_faults;
    int m_faultGeneration = 0; ///< counts setFaults()
    QThread m_thread;
    std::unique_ptr<WorkerHost> m_host; ///< lives in the thread; empty of all but settings when that ends
    bool m_isStopping = false;
};

} // namespace daybook

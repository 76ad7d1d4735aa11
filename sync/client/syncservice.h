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
        TokenStoreFactory tokenStore;
        QList<Fault> faults;                  ///< active from the start
        Milliseconds reopenAfter = storeWait; ///< a store that could not be opened
        std::chrono::seconds hold{}; ///< how long the server may wait for changes; zero where nobody watches
        TrustedCertificates trusted{};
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
    void sessionRenewed();

    const SyncFacts &facts() const { return m_facts; }
    const QList<Fault> &faults() const { return m_faults; } ///< that are still on

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void factsChanged(const daybook::SyncFacts &facts);
    /// Nothing is ready or under way any more (the CLI's `sync` ends here). What is left waits for a time, a
    /// person or a session.
    void idle();
    void storeFailed(const daybook::Error &error);
    /// A request met a fault; \p left are those that are still on, with what is left of their times.
    void faultHit(const daybook::FaultHit &hit, const QList<daybook::Fault> &left);
    void stopped();

private:
    class Room;

    template<typename Step>
    void post(Step step);
    void takeFacts(const SyncFacts &facts);
    void takeHit(const FaultHit &hit, const QList<Fault> &left, int faultsNumber);

    SyncFacts m_facts;
    QList<Fault> m_faults;
    int m_faultsNumber = 0; ///< counts setFaults()
    QThread m_thread;
    std::unique_ptr<Room> m_room; ///< lives in the thread; empty of all but settings when that ends
    bool m_stopping = false;
};

} // namespace daybook

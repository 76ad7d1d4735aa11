#pragma once

#include "tests/simulation/trafficchecker.h"

namespace daybook {

/// Backs up the server and rolls it back, while the clients keep running and their requests are in flight.
///
/// Any backup can be restored any number of times, even if an earlier rollback has abandoned its timeline.
/// Most rollbacks are unannounced; after the others, the operator runs `daybook-server restored`.
class RollbackInjector
{
public:
    RollbackInjector(Scheduler &scheduler, Random &random, SimulatedServer &server, SimulatedNetwork &network,
                     TrafficChecker &checker, Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(RollbackInjector)

    /// Called after each rollback with the records that the server had before it. The second argument is true
    /// if the server has returned to an abandoned timeline.
    std::function<void(const ServerContent &, bool)> onRolledBack;

    void backUp();
    void restoreRandomBackup();
    /// Restores a backup shortly after the next operation is sent.
    void restoreOnNextSend() { m_restoresOnSend = true; }
    /// Stops replicating, and fails over to the replica after a few more commits.
    void stallReplication();
    /// Cancels all planned rollbacks.
    void stop() { m_isStopped = true; }

    void handleSend();
    void handleCommit();
    void handleDelivery(const Delivery &delivery);

private:
    struct Backup
    {
        SimulatedServer::Backup server;
        TrafficChecker::Executions executions;
        QList<int> timeline; ///< The backups that precede this one in its history, and its own index.
    };

    void restore(qsizetype index);
    void postWithin(int maxDelayMs, const Scheduler::Event &event);
    int randomInt(qsizetype bound)
    {
        return static_cast<int>(m_random.next64() % static_cast<quint64>(bound));
    }

    Scheduler &m_scheduler;
    Random &m_random;
    SimulatedServer &m_server;
    SimulatedNetwork &m_network;
    TrafficChecker &m_checker;
    Coverage &m_coverage;
    Trace &m_trace;
    QList<Backup> m_backups;
    QList<int> m_timeline;   ///< The backups in the history of the running server.
    qsizetype m_replica = 0; ///< The backup that the next failover restores.
    int m_commitsUntilFailover = 0;
    bool m_restoresOnSend = false;
    bool m_interruptsRepair = false;
    bool m_isStopped = false;
};

} // namespace daybook

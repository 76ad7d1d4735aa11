#pragma once

#include "tests/simulation/accountlifecycle.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/simulation/simulateduser.h"
#include "tests/simulation/trafficchecker.h"

namespace daybook {

/// One run from one seed: two computers of Ann's and one of Bob's, the first of which Bob uses as well, one
/// server, and whatever may go wrong between them. At the end everything works again, and all that was meant
/// has to be on the server, once.
class Simulation
{
public:
    /// \p withLifecycle: people also record before they sign in, and leave nothing behind; backups of their
    /// computers and of the server are restored.
    Simulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage, bool withLifecycle = false);
    ~Simulation();
    Q_DISABLE_COPY_MOVE(Simulation)

    void run();
    const Trace &trace() const { return m_trace; }

private:
    struct Node
    {
        std::unique_ptr<Device> device;
        std::unique_ptr<SimulatedUser> user;
        std::unique_ptr<AccountLifecycle> lifecycle; ///< null where that does not happen
        bool isRestartScheduled = false;
    };

    void addDevice(const char *name, const Device::Sessions &sessions, quint64 seed);
    void registerEvents();
    void handleSent(const std::shared_ptr<SimulatedProcess> &process, const TransportRequest &request);
    void runRandomSteps();
    void advance(Milliseconds duration);
    void restartCrashedClients();
    void recordCrash(const QString &location, Failpoint point);
    void startApp(Node &node);

    bool disconnectTemporarily(bool &isAvailable);
    bool workOffline(Device &device);
    void suspendFor(const std::shared_ptr<SimulatedProcess> &process, Milliseconds duration);
    bool suspendApp(Device &device);
    bool suspendOnNextSend(Device &device);
    void syncFromOtherClient(Device &device);
    bool switchUser(Device &device);
    bool jumpClock(Device &device);
    bool toggleCli(Device &device);
    Failpoint randomFailpoint(FailpointTarget target);
    bool signInIfRequired(Device &device);
    bool simulateLongAbsence();
    void quitAllClients();
    void startAllApps();
    bool restoreDataFolder(Device &device);
    bool backUpOrRestoreServer();
    void dropUnrecoverableVersions();
    bool randomizeFaultRates();
    bool writeFromExternalDevice();

    void converge();
    void drainAllQueues();
    void drainQueue(Node &node, UserName user);
    void catchUp(Node &node, UserName user);
    void verifyFinalState();
    ServerSideEntries readServerEntries(UserName user) const;
    QStringList recoverableValues(UserName user, const ClientEntryId &id,
                                  const ServerSideEntries &serverEntries) const;
    void verifyServerState(UserName user, const ServerSideEntries &serverEntries);
    void verifyDeviceState(const Device &device, UserName user, const ServerSideEntries &serverEntries);
    void verifyNoDataLoss(UserName user, const ServerSideEntries &serverEntries);
    void verifyStore(const Device &device);

    Node &randomNode() { return m_nodes[static_cast<size_t>(randomInt(static_cast<int>(m_nodes.size())))]; }
    int randomInt(int bound) { return static_cast<int>(m_random.next64() % static_cast<quint64>(bound)); }

    const ServerSnapshot &m_snapshot;
    Coverage &m_coverage;
    const bool m_withLifecycle;
    SeededRandom m_random;
    Scheduler m_scheduler;
    Trace m_trace{m_scheduler};
    SimulatedServer m_server;
    SimulatedNetwork m_network;
    ExpectedState m_expectedState;
    TrafficChecker m_checker;
    std::vector<Node> m_nodes;
    WeightedChoice<Device &> m_events;
    bool m_isAway = false;
    bool m_isServerRestored = false;
    Device *m_deviceToSuspend = nullptr;
    std::optional<Failpoint> m_crashAt;
};

} // namespace daybook

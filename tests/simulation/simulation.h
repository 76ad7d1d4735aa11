#pragma once

#include "tests/simulation/accountlifecycle.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/simulation/rollbackinjector.h"
#include "tests/simulation/simulateduser.h"
#include "tests/simulation/trafficchecker.h"

namespace daybook {

/// One deterministic simulation run with two users, three devices and one server.
///
/// Each user has a private device, and both share the third. The two devices of a user start with different
/// releases. The run performs random user actions and injects faults, then stops injecting faults and
/// verifies that the server and all devices converge to the expected state.
///
/// If the seed is even, the first user works on all three devices, and the server is rolled back repeatedly.
class Simulation
{
public:
    /// If \p withLifecycle is true, the run also includes the AccountLifecycle actions and restores of the
    /// devices.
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
        std::unique_ptr<AccountLifecycle> lifecycle; ///< Null unless lifecycle actions are enabled.
        bool isRestartScheduled = false;
    };

    void addDevice(const char *name, Release release, const Device::Sessions &sessions, quint64 seed);
    void registerEvents();
    void handleSent(const std::shared_ptr<SimulatedProcess> &process, const TransportRequest &request);
    void handleDelivery(const SimulatedProcess &process, const Delivery &delivery,
                        const std::function<void()> &handle);
    void handleRollback(const ServerContent &before, bool isAbandonedTimeline);
    void runRandomSteps();
    void advance(Milliseconds duration);
    void restartCrashedClients();
    void recordCrash(const QString &location, Failpoint point);
    void startApp(Node &node);

    // Random events. A function that returns bool returns false if its event does not apply.
    bool disconnectTemporarily(bool &isAvailable);
    bool workOffline(Device &device);
    void suspendFor(const std::shared_ptr<SimulatedProcess> &process, Milliseconds duration);
    bool suspendApp(Device &device);
    bool suspendOnNextSend(Device &device);
    void syncFromOtherClient(Device &device);
    bool upgrade(Device &device);
    bool switchUser(Device &device);
    bool jumpClock(Device &device);
    bool toggleCli(Device &device);
    Failpoint randomFailpoint(FailpointTarget target);
    bool signInIfRequired(Device &device);
    bool simulateLongAbsence();
    void quitAllClients();
    void startAllApps();
    bool restoreDataFolder(Device &device);
    void dropUnrecoverableVersions();
    bool randomizeFaultRates();
    bool editConcurrently(Node &node);
    bool writeFromExternalDevice();
    bool writeFromExternalDevice(UserName user, const ServerSideRecord &record);

    // Convergence and final checks.
    void converge();
    void drainQueue(Node &node, UserName user);
    void catchUp(Node &node, UserName user);
    void waitForSync(Device &device);
    void verifyFinalState();
    void verifyGainedCollections();
    ServerSideRecords readServerRecords(UserName user) const;
    QStringList recoverableValues(UserName user, const RecordId &id,
                                  const ServerSideRecords &serverRecords) const;
    void verifyServerState(UserName user, const ServerSideRecords &serverRecords);
    void verifyDeviceState(const Device &device, UserName user, const ServerSideRecords &serverRecords);
    void verifyRevisions(UserName user, const ServerSideRecords &serverRecords);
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
    FieldGenerator m_generator{m_random};
    FieldChecker m_fieldChecker;
    TrafficChecker m_checker;
    RecoveryChecker m_recoveryChecker{m_expectedState, m_trace, m_scheduler};
    std::optional<RollbackInjector> m_rollbacks;
    std::vector<Node> m_nodes;
    WeightedChoice<Device &> m_events;
    bool m_areAllClientsOff = false;
    Device *m_deviceToSuspend = nullptr;
    std::optional<Failpoint> m_crashAt;
};

} // namespace daybook

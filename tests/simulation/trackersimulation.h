#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/trackeruser.h"

namespace daybook {

/// One deterministic run in which the three devices of a household use Daybook's trackers for some weeks.
///
/// Whereas Simulation checks records, this run checks their meaning; see MeaningOracle. The devices work
/// offline, start without an account, and have an unreliable network. If the seed is even, the server is
/// rolled back repeatedly.
class TrackerSimulation
{
public:
    TrackerSimulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage);
    Q_DISABLE_COPY_MOVE(TrackerSimulation)

    void run();
    const Trace &trace() const { return m_trace; }

private:
    struct Node
    {
        std::unique_ptr<Device> device;
        std::unique_ptr<TrackerUser> user;
        std::unique_ptr<TrackerUser> localUser; ///< works without an account
    };

    bool passDays();
    bool adopt(Node &node);
    void advance(Milliseconds duration);
    bool syncAll();
    int randomInt(size_t bound) { return static_cast<int>(m_random.next64() % bound); }

    SeededRandom m_random;
    Scheduler m_scheduler;
    Trace m_trace{m_scheduler};
    SimulatedServer m_server;
    SimulatedNetwork m_network;
    MeaningOracle m_oracle;
    QTemporaryDir m_sharedFolder; ///< for backups and exports
    std::vector<SimulatedServer::Backup> m_backups;
    std::vector<Node> m_nodes;
    WeightedChoice<Node &> m_events;
};

} // namespace daybook

#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/foreignkeybackend.h"
#include "tests/simulation/siteuser.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// One deterministic run in which three devices sync related records with a backend that enforces foreign
/// keys. The network has faults, and processes are killed.
///
/// | Seed modulo 3 | Users | Allowed rejections |
/// | --- | --- | --- |
/// | 1 | Each changes only its own records | None. No record ever needs attention, and all changes arrive. |
/// | 2 | All change all records | After another device's change, or for an orphan |
/// | 0 | The same, and the server is rolled back | The same |
class ReferenceSimulation
{
public:
    ReferenceSimulation(const ServerSnapshot &snapshot, quint64 seed, Coverage &coverage);
    ~ReferenceSimulation();
    Q_DISABLE_COPY_MOVE(ReferenceSimulation)

    void run();
    const Trace &trace() const { return m_trace; }

private:
    struct Node
    {
        std::unique_ptr<Device> device;
        std::unique_ptr<SiteUser> user;
        std::unique_ptr<RecordStore> localStore; ///< the local-only account
        QSet<RecordId> orphans = {};             ///< the records that have ever been orphans on this device
        QList<RecordId> visibleIds = {};
        QSet<RecordId> deletedIds = {}; ///< the records that this device has shown, and no longer shows
    };

    void addEvents(bool hasRollbacks);
    bool transfer(Node &node);
    void noteOrphans(Node &node);
    void handleSent(const SimulatedProcess &process, const TransportRequest &request);
    void judge(const ForeignKeyBackend::Violation &violation);
    void advance(Milliseconds duration);
    bool syncAll();
    void checkFinalState(const QList<Record> &expected);
    int randomInt(size_t bound) { return static_cast<int>(m_random.next64() % bound); }

    const bool m_hasSeparateRecords;
    SeededRandom m_random;
    Scheduler m_scheduler;
    Trace m_trace{m_scheduler};
    Coverage &m_coverage;
    SimulatedServer m_server;
    ForeignKeyBackend m_backend{m_server};
    SimulatedNetwork m_network;
    std::vector<SimulatedServer::Backup> m_backups;
    std::vector<Node> m_nodes;
    WeightedChoice<Node &> m_events;
    QHash<QByteArray, const Node *> m_senders; ///< by idempotency key
    std::optional<Failpoint> m_crashAt;
};

} // namespace daybook

#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Sees everything that goes between the computers and the server, and knows what must never happen there.
class TrafficChecker
{
public:
    TrafficChecker(Trace &trace, ExpectedState &expectedState, Coverage &coverage);

    /// \p computer must outlive the last thing that happens.
    void addDevice(Device &device) { m_devices.push_back(&device); }

    /// A device that is not watched changed an entry from \p before to \p after; empty: deleted it.
    void recordExternalWrite(UserName user, const ClientEntryId &id, const EntryFields &before,
                             const std::optional<EntryFields> &after);
    /// What is on the server by now, as \p after, is not what an editor still shows, \p before.
    /// Who wrote it has seen it; null: a device that is not watched.
    void recordRemoteValues(const ClientEntryId &id, const EntryFields &before,
                            const std::optional<EntryFields> &after, const Device *writer = nullptr);
    /// Nothing newer than \p fields is known to be on the server.
    bool isLatest(const ClientEntryId &id, const EntryFields &fields) const;
    /// The computer has an older data folder: what it wrote since is foreign to it.
    void recordDeviceRestore(const Device &device);
    /// The server has an older database, without what was last done to the entry.
    void recordServerLoss(const ClientEntryId &id);
    void checkExecution(UserName user, const QByteArray &key);
    /// \p underWay: how many wait for an answer to the operation.
    void checkSent(const SimulatedProcess &process, const TransportRequest &operation, int inFlightCount);
    /// \p handle: what the process makes of it.
    void checkDelivery(const SimulatedProcess &process, const Delivery &delivery,
                       const std::function<void()> &handle);

    QString processName(const SimulatedProcess &process) const;

private:
    struct TrackedOperation
    {
        Device &device;
        UserName user;
        Operation operation;
    };

    std::optional<TrackedOperation> find(const QByteArray &key) const;
    void checkNoLostUpdate(const TrackedOperation &tracked);

    Trace &m_trace;
    ExpectedState &m_expectedState;
    Coverage &m_coverage;
    std::vector<Device *> m_devices;
    std::map<QByteArray, int> m_executions;             ///< how often each operation was executed
    std::map<ClientEntryId, QByteArray> m_lastExecuted; ///< operation of an entry that was executed
    /// What not everybody has seen of an entry, see partsOf(); null where there is nothing.
    struct RemoteValue
    {
        QString value;
        const Device *writer = nullptr;
    };
    std::map<ClientEntryId, QList<RemoteValue>> m_remoteValues;
};

} // namespace daybook

#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/fieldchecker.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Observes all traffic and checks the protocol invariants.
///
/// Each operation must execute at most once, in queue order and for the right account, and must not overwrite
/// a value that its device has not seen. Clients must not trust foreign responses, and must respect the
/// leases of other processes.
class TrafficChecker
{
public:
    TrafficChecker(Trace &trace, ExpectedState &expectedState, FieldChecker &fieldChecker,
                   Coverage &coverage);

    /// Adds \p device to the observed devices. The device must outlive the last event.
    void addDevice(Device &device) { m_devices.push_back(&device); }

    /// Records that the external device changed a record from \p before to \p after. An empty \p after is a
    /// deletion.
    void recordExternalWrite(UserName user, const RecordId &id, const Fields &before,
                             const std::optional<Fields> &after);
    /// Records the values that differ between \p before and \p after as unseen by all devices except \p
    /// writer. A null \p writer means the external device.
    void recordRemoteValues(const RecordId &id, const Fields &before, const std::optional<Fields> &after,
                            const Device *writer = nullptr);
    /// Returns true if the server is not known to have values newer than \p fields.
    bool isLatest(const RecordId &id, const Fields &fields) const;
    /// Records that \p device was restored from a backup, so it no longer knows its own later writes.
    void recordDeviceRestore(const Device &device);
    /// Records that a server restore has undone the latest operations on record \p id.
    void recordServerLoss(const RecordId &id);
    void checkExecution(UserName user, const QByteArray &key);
    /// Checks an outgoing operation. \p inFlightCount is the number of in-flight requests that contain it.
    void checkSent(const SimulatedProcess &process, const TransportRequest &operation, int inFlightCount);
    /// Calls \p handle to pass the response to the client, and checks the resulting operation states.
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
    FieldChecker &m_fieldChecker;
    Coverage &m_coverage;
    std::vector<Device *> m_devices;
    std::map<QByteArray, int> m_executions;        ///< Execution count by operation ID.
    std::map<RecordId, QByteArray> m_lastExecuted; ///< Last executed operation by record.
    /// A field value that some devices may not have seen. The value is null if there is no such value. See
    /// fieldValues().
    struct RemoteValue
    {
        QString value;
        const Device *writer = nullptr;
    };
    std::map<RecordId, QList<RemoteValue>> m_remoteValues;
};

} // namespace daybook

#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/fieldchecker.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Observes all traffic and checks the protocol invariants.
///
/// Each operation must execute at most once in the server's history, in queue order and for the right
/// account. Clients must not trust foreign responses, and must respect the leases of other processes.
class TrafficChecker
{
public:
    /// The operations that the server has executed in its current history.
    struct Executions
    {
        QSet<QByteArray> keys;
        QHash<RecordId, QByteArray> lastKeyByRecord;
    };

    TrafficChecker(Trace &trace, ExpectedState &expectedState, FieldChecker &fieldChecker,
                   Coverage &coverage);

    /// Adds \p device to the observed devices. The device must outlive the last event.
    void addDevice(Device &device) { m_devices.push_back(&device); }

    const Executions &executions() const { return m_executions; }
    /// Records that the server has returned to the time of \p executions.
    void recordRollback(const Executions &executions);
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

    Trace &m_trace;
    ExpectedState &m_expectedState;
    FieldChecker &m_fieldChecker;
    Coverage &m_coverage;
    std::vector<Device *> m_devices;
    Executions m_executions;
    std::map<QByteArray, TrackedOperation> m_sent; ///< Each operation as it was first sent.
    QSet<QByteArray> m_sentBeforeRollback;
};

} // namespace daybook

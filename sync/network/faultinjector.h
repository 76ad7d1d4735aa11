#pragma once

#include "sync/network/trafficlog.h"

#include <QSet>

#include <random>
#include <vector>

namespace daybook {

/// Simulates network faults in the transports that decorator() wraps, and records their traffic.
///
/// If an `offline` fault triggers, no other fault applies. Otherwise, a request receives all triggered
/// latency faults and the first other fault that triggers.
///
/// All functions are thread-safe.
class FaultInjector final : public QObject
{
    Q_OBJECT

public:
    /// \p clock must be thread-safe and must outlive the injector.
    explicit FaultInjector(const Clock &clock) : m_clock(clock), m_log(clock) {}

    /// Returns a function that wraps a transport. The injector must outlive the transports.
    TransportDecorator decorator();
    /// Returns the log of all requests of the decorated transports, with or without faults.
    TrafficLog &log() { return m_log; }

    /// Returns the faults that are still active.
    QList<Fault> faults() const;
    /// Replaces the active faults for subsequent requests and reseeds their random generators.
    void setFaults(const QList<Fault> &faults);

Q_SIGNALS:
    /// Emitted in the injector's thread for each fault that is applied to a request.
    void faultHit(const daybook::FaultHit &hit);

private:
    class FaultyCall;
    class FaultyTransport;
    struct ActiveFault
    {
        Fault fault; ///< remainingHits decreases with each hit
        std::mt19937_64 generator;
        QSet<QUuid> affectedIds = {}; ///< see tryTrigger()
    };

    QList<Fault> consumeFaults(TransportRequest &request);
    static bool tryTrigger(ActiveFault &active, TransportRequest &request);
    bool isDisconnected(const RequestPurpose &purpose) const;
    void reportHit(const TransportRequest &request, const Fault &fault);

    const Clock &m_clock;
    TrafficLog m_log;
    mutable QMutex m_mutex; ///< protects m_activeFaults
    std::vector<ActiveFault> m_activeFaults;
};

} // namespace daybook

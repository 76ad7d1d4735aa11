#pragma once

#include "sync/client/network/fault.h"
#include "sync/client/network/transport.h"
#include "sync/core/clock.h"

#include <QMetaType>
#include <QSet>

#include <functional>
#include <memory>
#include <random>
#include <vector>

namespace daybook {

/// One request that met a fault.
struct FaultHit
{
    Instant at;
    QString fault;       ///< Fault::toText() of what was done to it, without how often
    QString request;     ///< method and path
    QString operationId; ///< its Idempotency-Key; empty where it has none

    bool operator==(const FaultHit &) const = default;
};

/// A transport that breaks what goes through it as told. Only requests on entries are hit, so that signing in
/// works while faults are on. A request meets every `latency` and the first of the other faults that is left
/// and whose dice say so.
/// **Thread:** as the transport it decorates.
class FaultInjectingTransport final : public Transport
{
public:
    /// Called inside send() for each fault that a request meets, with the faults that are left then.
    using HitHandler = std::function<void(const FaultHit &hit, const QList<Fault> &remaining)>;

    /// \p clock must outlive it.
    FaultInjectingTransport(std::unique_ptr<Transport> transport, const QList<Fault> &faults,
                            const Clock &clock, HitHandler hitHandler);

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override;
    /// A fault is to hit the operation it meets, and no others.
    bool supportsBatches() const override { return m_activeFaults.empty() && m_transport->supportsBatches(); }
    /// Replaces all, for requests from now on; empty for none. Their dice begin anew.
    void setFaults(const QList<Fault> &faults);

private:
    struct ActiveFault
    {
        Fault fault; ///< with what is left of its times
        std::mt19937_64 generator;
    };

    QList<Fault> consumeFaults(const TransportRequest &request);
    bool tryTrigger(ActiveFault &active, const TransportRequest &request);
    void reportHits(const TransportRequest &request, const QList<Fault> &triggered) const;

    std::unique_ptr<Transport> m_transport;
    const Clock &m_clock;
    HitHandler m_hitHandler;
    std::vector<ActiveFault> m_activeFaults;
    QSet<QString> m_corruptedPaths; ///< paths whose If-Match was spoilt once
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::FaultHit)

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

/// Records that a fault was applied to a request.
struct FaultHit
{
    Instant at;
    QString fault;       ///< Fault::toText() without `times`, `percent` and `seed`
    QString request;     ///< method and path
    QString operationId; ///< the Idempotency-Key, if any

    bool operator==(const FaultHit &) const = default;
};

/// A Transport decorator that simulates network faults.
///
/// Only requests to `/v1/entries` are affected, so that signing in still works. A request receives all
/// triggered latency faults and the first other fault that triggers. Use it only in the thread of the wrapped
/// transport.
class FaultInjectingTransport final : public Transport
{
public:
    /// Called from send() for each applied fault. \p remaining lists the faults that are still active.
    using HitHandler = std::function<void(const FaultHit &hit, const QList<Fault> &remaining)>;

    /// \p clock must outlive this object.
    FaultInjectingTransport(std::unique_ptr<Transport> transport, const QList<Fault> &faults,
                            const Clock &clock, HitHandler hitHandler);

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override;
    /// Disables batches while faults are active, so that each fault affects exactly one operation.
    bool supportsBatches() const override { return m_activeFaults.empty() && m_transport->supportsBatches(); }
    /// Replaces the active faults for subsequent requests and reseeds their random generators.
    void setFaults(const QList<Fault> &faults);

private:
    struct ActiveFault
    {
        Fault fault; ///< remainingHits decreases with each hit
        std::mt19937_64 generator;
    };

    QList<Fault> consumeFaults(const TransportRequest &request);
    bool tryTrigger(ActiveFault &active, const TransportRequest &request);
    void reportHits(const TransportRequest &request, const QList<Fault> &triggered) const;

    std::unique_ptr<Transport> m_transport;
    const Clock &m_clock;
    HitHandler m_hitHandler;
    std::vector<ActiveFault> m_activeFaults;
    QSet<QString> m_corruptedPaths; ///< paths whose If-Match has already been corrupted
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::FaultHit)

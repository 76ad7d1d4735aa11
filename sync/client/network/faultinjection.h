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
class FaultyTransport final : public Transport
{
public:
    /// Called inside send() for each fault that a request meets, with the faults that are left then.
    using HitHandler = std::function<void(const FaultHit &hit, const QList<Fault> &left)>;

    /// \p clock must outlive it.
    FaultyTransport(std::unique_ptr<Transport> transport, const QList<Fault> &faults, const Clock &clock,
                    HitHandler hit);

    [[nodiscard]] std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                      Handler handler) override;
    /// A fault is to hit the operation it meets, and no others.
    bool takesBatches() const override { return m_active.empty() && m_transport->takesBatches(); }
    /// Replaces all, for requests from now on; empty for none. Their dice begin anew.
    void setFaults(const QList<Fault> &faults);

private:
    struct Active
    {
        Fault fault; ///< with what is left of its times
        std::mt19937_64 dice;
    };

    QList<Fault> take(const TransportRequest &request);
    bool hits(Active &active, const TransportRequest &request);
    void tell(const TransportRequest &request, const QList<Fault> &met) const;

    std::unique_ptr<Transport> m_transport;
    const Clock &m_clock;
    HitHandler m_hit;
    std::vector<Active> m_active;
    QSet<QString> m_spoilt; ///< paths whose If-Match was spoilt once
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::FaultHit)

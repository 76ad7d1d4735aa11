#pragma once

#include "sync/client/network/fault.h"
#include "sync/client/network/transport.h"
#include "sync/core/clock.h"

#include <QMutex>
#include <QObject>
#include <QSet>

#include <random>
#include <vector>

namespace daybook {

/// Records that a fault was applied to a request.
struct FaultHit
{
    Instant at;
    QString fault;       ///< Fault::toText() without `times`, `percent` and `seed`
    QString request;     ///< method and path
    QString operationId; ///< the Idempotency-Key

    bool operator==(const FaultHit &) const = default;
};

/// Simulates network faults in the transports that decorator() wraps.
///
/// Only requests that create, update or delete a record are affected. A request receives all triggered
/// latency faults and the first other fault that triggers. Batches are disabled while faults are active, so
/// that each fault affects exactly one operation.
///
/// All functions are thread-safe.
class FaultInjector final : public QObject
{
    Q_OBJECT

public:
    /// \p clock must outlive the injector, and is read only in the injector's thread.
    explicit FaultInjector(const Clock &clock) : m_clock(clock) {}

    /// Returns a value for SyncService::Configuration::pushDecorator. The injector must outlive the service.
    TransportDecorator decorator();

    /// Returns the faults that are still active.
    QList<Fault> faults() const;
    /// Replaces the active faults for subsequent requests and reseeds their random generators.
    void setFaults(const QList<Fault> &faults);

Q_SIGNALS:
    /// Emitted in the injector's thread for each fault that is applied to a request.
    void faultHit(const daybook::FaultHit &hit);

private:
    class FaultyTransport;
    struct ActiveFault
    {
        Fault fault; ///< remainingHits decreases with each hit
        std::mt19937_64 generator;
    };

    QList<Fault> consumeFaults(const TransportRequest &request);
    bool tryTrigger(ActiveFault &active, const TransportRequest &request);
    void reportHit(const TransportRequest &request, const Fault &fault);

    const Clock &m_clock;
    mutable QMutex m_mutex; ///< protects the members below
    std::vector<ActiveFault> m_activeFaults;
    QSet<QString> m_corruptedPaths; ///< paths whose If-Match has already been corrupted
};

} // namespace daybook

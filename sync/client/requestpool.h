#pragma once

#include "sync/client/network/transport.h"
#include "sync/core/ids.h"

#include <map>

namespace daybook {

/// Tracks the push requests in flight. Each request occupies one slot until it completes.
///
/// Use it only in the thread of the transport. The destructor aborts all requests without calling their
/// handlers.
class RequestPool
{
public:
    explicit RequestPool(Transport &transport) : m_transport(transport) {}
    Q_DISABLE_COPY_MOVE(RequestPool)

    /// Sends \p request, which carries \p operations, and calls \p handler after freeing its slot.
    ///
    /// Aborts any earlier request that carries one of the \p operations. That happens if a lease expires in
    /// flight, for example while the system is suspended. The handler of an aborted request is not called.
    void send(const QList<OperationId> &operations, const TransportRequest &request,
              Transport::Handler handler);
    /// Returns how many more requests may start if at most \p maxInFlight are allowed.
    int freeSlots(int maxInFlight) const;
    bool isEmpty() const { return m_slots.empty(); }
    void abortAll() { m_slots.clear(); }

private:
    struct Slot
    {
        QList<OperationId> operations;
        std::unique_ptr<TransportCall> call;
    };

    Transport &m_transport;
    std::map<quint64, Slot> m_slots;
    quint64 m_lastSlotId = 0;
};

} // namespace daybook

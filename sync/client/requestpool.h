#pragma once

#include "sync/client/network/transport.h"
#include "sync/core/ids.h"

#include <map>

namespace daybook {

/// The lanes to the server: each carries one exchange at a time, from the hand-over to its one end.
/// **Thread:** that of its transport. **Ends:** what is still under way is aborted without a word.
class RequestPool
{
public:
    explicit RequestPool(Transport &transport) : m_transport(transport) {}
    Q_DISABLE_COPY_MOVE(RequestPool)

    /// \p handler is called once, its lane already free, unless the exchange is aborted before. An earlier
    /// exchange of one of the operations that is still under way (its lease ran out, as in a long sleep) is.
    void send(const QList<OperationId> &operations, const TransportRequest &request,
              Transport::Handler handler);
    /// How many more exchanges may start where \p open lanes are open.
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
    quint64 m_lastSlotId = 0; ///< names the lanes
};

} // namespace daybook

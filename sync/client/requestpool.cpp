#include "sync/client/requestpool.h"

#include <algorithm>

namespace daybook {

void RequestPool::send(const QList<OperationId> &operations, const TransportRequest &request,
                       Transport::Handler handler)
{
    std::erase_if(m_slots, [&](const auto &slot) {
        const QList<OperationId> &inFlight = slot.second.operations;
        return std::find_first_of(inFlight.begin(), inFlight.end(), operations.begin(), operations.end()) !=
               inFlight.end();
    });
    const quint64 slotId = ++m_lastSlotId;
    m_slots[slotId] = {
        operations, m_transport.sendForAccount(
                        request, [this, slotId, handler = std::move(handler)](const TransportReply &reply) {
                            // Keep the call alive until the handler returns, because it owns this lambda.
                            const auto finished = m_slots.extract(slotId);
                            handler(reply);
                        })};
}

int RequestPool::freeSlots(int maxInFlight) const
{
    return std::max(0, maxInFlight - static_cast<int>(m_slots.size()));
}

} // namespace daybook

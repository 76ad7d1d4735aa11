#include "sync/client/requestpool.h"

#include <algorithm>

namespace daybook {

void Dispatcher::send(const QList<OperationId> &operations, const TransportRequest &request,
                      Transport::Handler handler)
{
    std::erase_if(m_lanes, [&](const auto &lane) {
        const QList<OperationId> &known = lane.second.operations;
        return std::find_first_of(known.begin(), known.end(), operations.begin(), operations.end()) !=
               known.end();
    });
    const quint64 number = ++m_sent;
    m_lanes[number] = {
        operations, m_transport.sendForAccount(
                        request, [this, number, handler = std::move(handler)](const TransportReply &reply) {
                            // The call outlives its handler: destroying it may destroy this very function.
                            const auto ended = m_lanes.extract(number);
                            handler(reply);
                        })};
}

int Dispatcher::freeLanes(int open) const { return std::max(0, open - static_cast<int>(m_lanes.size())); }

} // namespace daybook

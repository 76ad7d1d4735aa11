#pragma once

#include "sync/client/network/transport.h"

namespace daybook {

/// One operation in a request, as it would be alone, and what was said to it.
struct OperationExchange
{
    QByteArray key;
    TransportRequest request; ///< the whole frame where that was answered as one
    TransportReply reply;
};

/// The operations in \p request, alone or many; none where it is about none.
QList<TransportRequest> splitOperations(const TransportRequest &request);
QList<OperationExchange> splitExchanges(const TransportRequest &request, const TransportReply &reply);

} // namespace daybook

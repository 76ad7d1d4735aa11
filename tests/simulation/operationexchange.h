#pragma once

#include "sync/network/transport.h"

namespace daybook {

/// One operation of a request, together with its response.
struct OperationExchange
{
    QByteArray key;
    TransportRequest request; ///< The whole batch if the response has no per-operation results.
    TransportReply reply;
};

/// Returns the operations in \p request: several for a batch, and none if the request has no idempotency key.
QList<TransportRequest> splitOperations(const TransportRequest &request);
QList<OperationExchange> splitExchanges(const TransportRequest &request, const TransportReply &reply);

} // namespace daybook

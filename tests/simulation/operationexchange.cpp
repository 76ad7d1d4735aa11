#include "tests/simulation/operationexchange.h"

#include "tests/support/batchreply.h"

namespace daybook {

namespace {

TransportReply findReply(const std::vector<BatchResult> &results, const QByteArray &key)
{
    TransportReply reply;
    for (const BatchResult &result : results) {
        if (result.operationId.toLatin1() != key)
            continue;
        reply = serverReply(result.status, result.body, result.headers);
        if (result.confirmation)
            reply.headers.emplaceBack(header::idempotentReplayed, "false");
    }
    return reply;
}

} // namespace

QList<TransportRequest> splitOperations(const TransportRequest &request)
{
    if (isBatch(request))
        return unpackBatch(request);
    return request.header(header::idempotencyKey).isEmpty() ? QList<TransportRequest>() : QList{request};
}

QList<OperationExchange> splitExchanges(const TransportRequest &request, const TransportReply &reply)
{
    const auto results = isBatch(request) ? decodeBatchResults(reply.body) : std::nullopt;
    QList<OperationExchange> exchanges;
    for (const TransportRequest &operation : splitOperations(request)) {
        const QByteArray key = operation.header(header::idempotencyKey);
        exchanges.append(results ? OperationExchange{key, operation, findReply(*results, key)}
                                 : OperationExchange{key, request, reply});
    }
    return exchanges;
}

} // namespace daybook

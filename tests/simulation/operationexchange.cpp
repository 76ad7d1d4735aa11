#include "tests/simulation/operationexchange.h"

#include "tests/support/batchreply.h"

namespace daybook {

namespace {

TransportReply replyOf(const std::vector<BatchResult> &results, const QByteArray &key)
{
    TransportReply reply;
    for (const BatchResult &result : results) {
        if (result.operationId.toLatin1() == key)
            reply = ownReply(result.status, result.body, result.headers);
    }
    return reply;
}

} // namespace

QList<TransportRequest> operationsIn(const TransportRequest &request)
{
    if (isBatch(request))
        return requestsIn(request);
    return request.header(header::idempotencyKey).isEmpty() ? QList<TransportRequest>() : QList{request};
}

QList<Told> answersIn(const TransportRequest &request, const TransportReply &reply)
{
    const auto results = isBatch(request) ? decodeBatchResults(reply.body) : std::nullopt;
    QList<Told> answers;
    for (const TransportRequest &operation : operationsIn(request)) {
        const QByteArray key = operation.header(header::idempotencyKey);
        answers.append(results ? Told{key, operation, replyOf(*results, key)} : Told{key, request, reply});
    }
    return answers;
}

} // namespace daybook

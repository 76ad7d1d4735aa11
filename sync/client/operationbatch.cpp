#include "sync/client/operationbatch.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/client/retry/responseclassifier.h"
#include "sync/protocol/batchmessages.h"
#include "sync/protocol/endpoints.h"

#include <QHash>

namespace daybook {

using Kind = ClassifiedResponse::Kind;

namespace {

// An upper bound for an operation whose note and category have maximum length and are fully escaped.
constexpr qint64 maxEncodedOperationBytes = 16 * 1024;
static_assert(maxOperationsPerRequest <= maximumBatchOperations);
static_assert(maxOperationsPerRequest * maxEncodedOperationBytes <= maximumBatchBytes);

BatchOperation toBatchOperation(const Lease &lease, const TransportRequest &singleRequest)
{
    return {lease.operation.id.toString(), singleRequest.method,
            singleRequest.url.path(QUrl::FullyEncoded).toLatin1(), singleRequest.header("If-Match"),
            singleRequest.body};
}

/// Converts \p result to a standalone reply, which inherits the protocol and Date headers of \p batchReply.
TransportReply toTransportReply(const BatchResult &result, const TransportReply &batchReply)
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = result.status;
    reply.headers = result.headers;
    reply.body = result.body;
    for (const char *name : {header::protocol, "Date"})
        if (const auto value = batchReply.header(name); value && !reply.header(name))
            reply.headers.emplaceBack(name, *value);
    return reply;
}

/// Makes the operation retry in a smaller batch without backoff. This also applies to an operation that needs
/// a receipt, because receipts are requested only for single requests.
ClassifiedResponse asBatchRejected(ClassifiedResponse response)
{
    response.kind = Kind::BatchRejected;
    response.outcome.result = AttemptResult::Deferred;
    response.outcome.countsTowardBackoff = false;
    return response;
}

} // namespace

TransportRequest buildPushRequest(const Account &account, const QList<Lease> &leases,
                                  const QString &accessToken)
{
    if (leases.size() == 1)
        return operationRequest(account, leases.first().operation, accessToken);
    std::vector<BatchOperation> operations;
    for (const Lease &lease : leases)
        operations.push_back(
            toBatchOperation(lease, operationRequest(account, lease.operation, accessToken)));
    return batchRequest(account, encodeBatch(operations), accessToken);
}

QList<ClassifiedResponse> classifyPushResponse(const QList<Lease> &leases, const TransportReply &reply,
                                               Instant now)
{
    if (leases.size() == 1)
        return {classifyResponse(leases.first().operation, reply, now)};
    const bool isServerResponse = reply.completion == TransportReply::Completion::Complete &&
                                  reply.status == 200 && hasProtocolHeader(reply);
    const auto results = isServerResponse ? decodeBatchResults(reply.body) : std::nullopt;
    if (!results) {
        const ClassifiedResponse batchResponse = classifyFailure(reply, now);
        return QList<ClassifiedResponse>(leases.size(), batchResponse.kind == Kind::Rejected
                                                            ? asBatchRejected(batchResponse)
                                                            : batchResponse);
    }
    QHash<QString, TransportReply> replies;
    for (const BatchResult &result : *results)
        replies.insert(result.operationId, toTransportReply(result, reply));
    QList<ClassifiedResponse> responses;
    for (const Lease &lease : leases) {
        const ClassifiedResponse response =
            classifyResponse(lease.operation, replies.value(lease.operation.id.toString()), now);
        responses.append(response.kind == Kind::ReceiptRequired ? asBatchRejected(response) : response);
    }
    return responses;
}

} // namespace daybook

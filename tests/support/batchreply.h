#pragma once

#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/support/faketransport.h"

#include <functional>

namespace daybook {

inline bool isBatch(const TransportRequest &request)
{
    return request.url.path() == QLatin1StringView(path::batch);
}

/// Returns the operations in \p batch as individual requests.
inline QList<TransportRequest> unpackBatch(const TransportRequest &batch)
{
    QList<TransportRequest> requests;
    const auto decoded = decodeBatch(batch.body);
    for (const BatchElement &element : *decoded) {
        const BatchOperation &operation = element.operation;
        TransportRequest request = batch;
        request.method = operation.method;
        request.url.setPath(QString::fromLatin1(operation.path));
        request.headers.emplaceBack(header::idempotencyKey, operation.operationId.toLatin1());
        request.headers.emplaceBack("If-Match", operation.ifMatch);
        request.body = operation.body;
        requests.append(request);
    }
    return requests;
}

/// Builds the response to \p batch by calling \p handler for each operation. An operation is omitted from the
/// response if its reply is incomplete.
inline TransportReply batchReply(const TransportRequest &batch,
                                 const std::function<TransportReply(const TransportRequest &)> &handler)
{
    std::vector<BatchResult> results;
    for (const TransportRequest &request : unpackBatch(batch)) {
        const TransportReply reply = handler(request);
        if (reply.completion == TransportReply::Completion::Complete)
            results.push_back({QString::fromLatin1(headerValue(request, header::idempotencyKey)),
                               reply.status, reply.headers, reply.body});
    }
    return serverReply(200, encodeBatchResults(results));
}

} // namespace daybook

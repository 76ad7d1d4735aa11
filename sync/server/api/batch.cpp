#include "sync/server/api/batch.h"

#include "sync/protocol/endpoints.h"
#include "sync/server/api/router.h"
#include "sync/server/common/response.h"
#include "sync/server/storage/transactionalhandler.h"

#include <QSet>

namespace daybook::server {
namespace {

/// Converts \p operation to the equivalent standalone request. Its body is always JSON.
ServerRequest toStandaloneRequest(const BatchOperation &operation)
{
    ServerRequest request{
        operation.method, operation.path, {{"Content-Type", jsonMediaType}}, operation.body, {}};
    if (!operation.operationId.isNull())
        request.headers.emplaceBack(header::idempotencyKey, operation.operationId.toUtf8());
    if (!operation.ifMatch.isNull())
        request.headers.emplaceBack("If-Match", operation.ifMatch);
    return request;
}

std::optional<OperationType> operationType(Endpoint endpoint)
{
    switch (endpoint) {
    case Endpoint::CreateEntry: return OperationType::CreateEntry;
    case Endpoint::UpdateEntry: return OperationType::UpdateEntry;
    case Endpoint::DeleteEntry: return OperationType::DeleteEntry;
    default: return std::nullopt;
    }
}

Decoded<EntryOperation> parseOperation(const Route &route, const ServerRequest &request)
{
    const std::optional<OperationType> type = operationType(route.endpoint);
    if (!type)
        return validationFailed(
            {{QStringLiteral("/path"), QStringLiteral("must be the path of an entry operation")}});
    if (request.body.size() > maxRequestBodyBytes)
        return Problem{ProblemCode::PayloadTooLarge,
                       QStringLiteral("The body of this operation is too large.")};
    return parseEntryOperation(*type, route.entryId, request);
}

BatchResult toBatchResult(const QString &operationId, const ServerResponse &response)
{
    BatchResult result{operationId, response.status, response.headers, response.body};
    if (!response.contentType.isEmpty())
        result.headers.emplaceBack("Content-Type", response.contentType);
    return result;
}

ServerResponse executeInSavepoint(const EntryOperation &operation, bool dependencyFailed,
                                  Transaction &transaction, IdempotencyGate &gate)
{
    std::optional<Problem> blocker;
    if (dependencyFailed)
        blocker = {ProblemCode::DependencyFailed,
                   QStringLiteral("An earlier operation on the same entry in this batch failed.")};
    ServerResponse response;
    const auto failure = transaction.withSavepoint([&] { response = gate.execute(operation, blocker); });
    return failure ? storageErrorResponse(TransactionExecutor::toOutcome(failure)) : response;
}

} // namespace

Decoded<Batch> Batch::parse(const ServerRequest &request)
{
    if (const auto problem = checkJsonContent(request))
        return *problem;
    if (request.body.size() > maximumBatchBytes)
        return Problem{ProblemCode::PayloadTooLarge, QStringLiteral("A batch must not exceed 1 MiB.")};
    const Decoded<std::vector<BatchElement>> elements = decodeBatch(request.body);
    if (const auto *problem = std::get_if<Problem>(&elements))
        return *problem;
    Batch batch;
    for (const BatchElement &element : std::get<std::vector<BatchElement>>(elements))
        batch.m_elements.push_back(parseElement(element));
    return batch;
}

Batch::Element Batch::parseElement(const BatchElement &element)
{
    const ServerRequest request = toStandaloneRequest(element.operation);
    const auto routed = route(request);
    const auto *matchedRoute = std::get_if<Route>(&routed);
    Element parsed{element.operation.operationId, element.entryId, {}};
    if (const ClientEntryId pathId = entryIdFromTarget(request.target); !pathId.isNull())
        parsed.entryId = pathId;
    if (!matchedRoute || element.problem) {
        parsed.operation =
            element.problem ? problemResponse(*element.problem) : std::get<ServerResponse>(routed);
        return parsed;
    }
    Decoded<EntryOperation> operation = parseOperation(*matchedRoute, request);
    if (const auto *problem = std::get_if<Problem>(&operation))
        parsed.operation = problemResponse(*problem);
    else
        parsed.operation = std::get<EntryOperation>(std::move(operation));
    return parsed;
}

ServerResponse Batch::execute(Transaction &transaction, IdempotencyGate &gate,
                              const RateLimitCheck &checkRateLimit, const OperationObserver &observer) const
{
    std::vector<BatchResult> results;
    QSet<ClientEntryId> failedEntries;
    for (const auto &[operationId, entryId, operation] : m_elements) {
        const auto *entryOperation = std::get_if<EntryOperation>(&operation);
        std::optional<ServerResponse> response = checkRateLimit();
        if (!response)
            response = entryOperation ? executeInSavepoint(*entryOperation, failedEntries.contains(entryId),
                                                           transaction, gate)
                                      : std::get<ServerResponse>(operation);
        if (response->status >= 400)
            failedEntries.insert(entryId);
        if (entryOperation)
            observer(entryOperation->type, *response);
        results.push_back(toBatchResult(operationId, *response));
    }
    return jsonResponse(200, encodeBatchResults(results));
}

ServerResponse Batch::respondToAll(const ServerResponse &response) const
{
    std::vector<BatchResult> results;
    for (const Element &element : m_elements)
        results.push_back(toBatchResult(element.operationId, response));
    return jsonResponse(200, encodeBatchResults(results));
}

QByteArrayList Batch::operationIds() const
{
    QByteArrayList ids;
    for (const Element &element : m_elements)
        if (const auto *operation = std::get_if<EntryOperation>(&element.operation))
            ids.append(operation->id);
    return ids;
}

} // namespace daybook::server

#include "app/server/api/batch.h"

#include "app/server/api/router.h"
#include "app/server/common/response.h"
#include "app/server/common/responsebudget.h"
#include "app/server/storage/transactionalhandler.h"
#include "sync/internal/protocol/endpoints.h"

#include <QSet>

namespace daybook::server {

using namespace Qt::StringLiterals;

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
    case Endpoint::CreateRecord: return OperationType::Create;
    case Endpoint::UpdateRecord: return OperationType::Update;
    case Endpoint::DeleteRecord: return OperationType::Delete;
    default: return std::nullopt;
    }
}

Decoded<RecordOperation> parseOperation(const Route &route, const ServerRequest &request,
                                        const JsonValue *body)
{
    const std::optional<OperationType> type = operationType(route.endpoint);
    if (!type)
        return validationFailed({{u"/path"_s, u"must be the path of an operation on a record"_s}});
    if (request.body.size() > maxRequestBodyBytes && route.collection.maximumBytes == coreRecordBytes)
        return Problem{ProblemCode::PayloadTooLarge, u"The body of this operation is too large."_s};
    return parseRecordOperation(route.collection, *type, route.recordId, request, body);
}

BatchResult toBatchResult(const QString &operationId, const ServerResponse &response)
{
    BatchResult result{operationId, response.status, response.headers, response.body};
    if (!response.contentType.isEmpty())
        result.headers.emplaceBack("Content-Type", response.contentType);
    return result;
}

ServerResponse batchFullResponse()
{
    return problemResponse({ProblemCode::DependencyFailed,
                            u"The earlier results fill the response. Send this operation again."_s});
}

/// Returns the problem for an operation if an earlier operation on its record has failed.
Problem dependencyFailedProblem()
{
    return {ProblemCode::DependencyFailed,
            u"An earlier operation on the same record in this batch failed."_s};
}

} // namespace

Decoded<Batch> Batch::parse(const Schema &schema, const ServerRequest &request)
{
    if (const auto problem = checkJsonContent(request))
        return *problem;
    if (request.body.size() > maximumBatchBytes)
        return Problem{ProblemCode::PayloadTooLarge, u"A batch must not exceed 1 MiB."_s};
    TRY_ASSIGN(const std::vector<BatchElement> elements, decodeBatch(request.body));
    Batch batch;
    batch.m_prefersMinimalResults = request.headerValues(header::prefer).contains(minimalPreference);
    for (const BatchElement &element : elements)
        batch.m_elements.push_back(parseElement(schema, element));
    return batch;
}

Batch::Element Batch::parseElement(const Schema &schema, const BatchElement &element)
{
    const ServerRequest request = toStandaloneRequest(element.operation);
    const QString &operationId = element.operation.operationId;
    const RecordId pathId = recordIdFromTarget(request.target);
    const RecordId recordId = pathId.isNull() ? element.recordId : pathId;
    if (element.problem)
        return {operationId, recordId, problemResponse(*element.problem)};
    const auto matched = route(schema, request);
    if (!matched)
        return {operationId, recordId, matched.error()};
    Decoded<RecordOperation> operation = parseOperation(*matched, request, element.body.get());
    if (!operation)
        return {operationId, recordId, problemResponse(operation.error())};
    return {operationId, recordId, *std::move(operation)};
}

ServerResponse Batch::execute(Transaction &transaction, const GateFactory &createGate,
                              const RateLimitCheck &checkRateLimit, const OperationObserver &observer) const
{
    std::vector<std::optional<ServerResponse>> rejections(m_elements.size());
    std::generate(rejections.begin(), rejections.end(), checkRateLimit);

    // A savepoint for each operation is expensive, so it is used only after an attempt without them fails.
    std::vector<OperationResult> outcomes;
    const auto executeDirectly = [&] {
        QList<const RecordOperation *> operations;
        for (std::size_t i = 0; i < m_elements.size(); ++i) {
            if (const auto &operation = m_elements[i].operation; operation && !rejections[i])
                operations += &*operation;
        }
        IdempotencyGate gate = createGate();
        gate.beginBatch(operations);
        outcomes = executeElements(rejections, std::bind_front(&IdempotencyGate::execute, &gate));
    };
    const auto executeInSavepoint = [&](const RecordOperation &operation,
                                        const std::optional<Problem> &blocker) {
        OperationResult outcome;
        const auto failure =
            transaction.withSavepoint([&] { outcome = createGate().execute(operation, blocker); });
        return failure ? OperationResult{storageErrorResponse(TransactionExecutor::toOutcome(failure))}
                       : outcome;
    };
    if (transaction.withSavepoint(executeDirectly))
        outcomes = executeElements(rejections, executeInSavepoint);

    std::vector<BatchResult> results;
    for (std::size_t i = 0; i < m_elements.size(); ++i) {
        if (const auto &operation = m_elements[i].operation)
            observer(operation->request.type, outcomes[i].response);
        results.push_back(toResult(m_elements[i], outcomes[i]));
    }
    return jsonResponse(200, encodeBatchResults(results));
}

std::vector<OperationResult>
Batch::executeElements(const std::vector<std::optional<ServerResponse>> &rejections,
                       const OperationRunner &run) const
{
    std::vector<OperationResult> outcomes;
    QSet<RecordId> failedRecords;
    ResponseBudget budget;
    bool isFull = false;
    for (const Element &element : m_elements) {
        const auto &operation = element.operation;
        // A conflict returns the stored record, whose size is not known yet.
        isFull = isFull || budget.isExhausted(operation ? operation->collection.maximumBytes : 0);
        if (isFull)
            outcomes.push_back({batchFullResponse()});
        else if (const auto &rejection = rejections[outcomes.size()])
            outcomes.push_back({*rejection});
        else if (!operation)
            outcomes.push_back({operation.error()});
        else if (failedRecords.contains(element.recordId))
            outcomes.push_back(run(*operation, dependencyFailedProblem()));
        else
            outcomes.push_back(run(*operation, std::nullopt));
        if (outcomes.back().response.status >= 400)
            failedRecords.insert(element.recordId);
        budget.add(isConfirmation(outcomes.back()) ? QByteArray() : outcomes.back().response.body);
    }
    return outcomes;
}

BatchResult Batch::toResult(const Element &element, const OperationResult &result) const
{
    if (!isConfirmation(result))
        return toBatchResult(element.operationId, result.response);
    const QByteArray &fingerprint = element.operation->fingerprint;
    return {.operationId = element.operationId,
            .status = result.response.status,
            .confirmation = BatchConfirmation{result.version, result.changeNumber,
                                              fingerprint.first(shortFingerprintBytes)}};
}

ServerResponse Batch::respondToAll(const ServerResponse &response) const
{
    std::vector<BatchResult> results;
    results.reserve(m_elements.size());
    for (const Element &element : m_elements)
        results.push_back(toBatchResult(element.operationId, response));
    return jsonResponse(200, encodeBatchResults(results));
}

QByteArrayList Batch::operationIds() const
{
    QByteArrayList ids;
    for (const Element &element : m_elements)
        if (const auto &operation = element.operation)
            ids.append(operation->id);
    return ids;
}

} // namespace daybook::server

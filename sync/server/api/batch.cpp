#include "sync/server/api/batch.h"

#include "sync/protocol/endpoints.h"
#include "sync/server/api/router.h"
#include "sync/server/common/response.h"
#include "sync/server/storage/transactionalhandler.h"

#include <QSet>

namespace daybook {
namespace {

/// The request that \p operation would be if it came alone; its body cannot be anything but JSON.
ServerRequest requestOf(const BatchOperation &operation)
{
    ServerRequest request{operation.method, operation.path, {{"Content-Type", jsonType}}, operation.body, {}};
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

Decoded<EntryOperation> readOperation(const Route &route, const ServerRequest &request)
{
    const std::optional<OperationType> type = operationType(route.endpoint);
    if (!type)
        return validationFailed(
            {{QStringLiteral("/path"), QStringLiteral("must be that of an operation on an entry")}});
    if (request.body.size() > maximumBodyBytes)
        return Problem{ProblemCode::PayloadTooLarge,
                       QStringLiteral("The body of this operation is too long.")};
    return readEntryOperation(*type, route.entryId, request);
}

BatchResult resultOf(const QString &operationId, const ServerReply &reply)
{
    BatchResult result{operationId, reply.status, reply.headers, reply.body};
    if (!reply.contentType.isEmpty())
        result.headers.emplaceBack("Content-Type", reply.contentType);
    return result;
}

ServerReply executeOne(const EntryOperation &operation, bool isBehindRefusal, StorageTransaction &transaction,
                       IdempotencyGate &gate)
{
    std::optional<Problem> obstacle;
    if (isBehindRefusal)
        obstacle = {ProblemCode::DependencyFailed,
                    QStringLiteral("An earlier operation of this batch on the same entry was refused.")};
    ServerReply reply;
    const auto failure = transaction.attempt([&] { reply = gate.execute(operation, obstacle); });
    return failure ? notDone(Storage::outcomeOf(failure)) : reply;
}

} // namespace

Decoded<Batch> Batch::read(const ServerRequest &request)
{
    if (const auto refused = checkJsonContent(request))
        return *refused;
    if (request.body.size() > maximumBatchBytes)
        return Problem{ProblemCode::PayloadTooLarge, QStringLiteral("A batch has at most 1 MiB.")};
    const Decoded<std::vector<BatchElement>> elements = decodeBatch(request.body);
    if (const auto *problem = std::get_if<Problem>(&elements))
        return *problem;
    Batch batch;
    for (const BatchElement &element : std::get<std::vector<BatchElement>>(elements))
        batch.m_elements.push_back(readElement(element));
    return batch;
}

Batch::Element Batch::readElement(const BatchElement &element)
{
    const ServerRequest request = requestOf(element.operation);
    const auto routed = route(request);
    const auto *found = std::get_if<Route>(&routed);
    Element read{element.operation.operationId, element.entryId, {}};
    if (const ClientEntryId inPath = entryIdIn(request.target); !inPath.isNull())
        read.entryId = inPath;
    if (!found || element.problem) {
        read.operation = element.problem ? problemReply(*element.problem) : std::get<ServerReply>(routed);
        return read;
    }
    Decoded<EntryOperation> operation = readOperation(*found, request);
    if (const auto *problem = std::get_if<Problem>(&operation))
        read.operation = problemReply(*problem);
    else
        read.operation = std::get<EntryOperation>(std::move(operation));
    return read;
}

ServerReply Batch::execute(StorageTransaction &transaction, IdempotencyGate &gate, const Limit &limit,
                           const Answered &answered) const
{
    std::vector<BatchResult> results;
    QSet<ClientEntryId> refused;
    for (const auto &[operationId, entryId, operation] : m_elements) {
        const auto *known = std::get_if<EntryOperation>(&operation);
        std::optional<ServerReply> reply = limit();
        if (!reply)
            reply = known ? executeOne(*known, refused.contains(entryId), transaction, gate)
                          : std::get<ServerReply>(operation);
        if (reply->status >= 400)
            refused.insert(entryId);
        if (known)
            answered(known->type, *reply);
        results.push_back(resultOf(operationId, *reply));
    }
    return jsonReply(200, encodeBatchResults(results));
}

ServerReply Batch::answerAll(const ServerReply &reply) const
{
    std::vector<BatchResult> results;
    for (const Element &element : m_elements)
        results.push_back(resultOf(element.operationId, reply));
    return jsonReply(200, encodeBatchResults(results));
}

QByteArrayList Batch::operationIds() const
{
    QByteArrayList ids;
    for (const Element &element : m_elements)
        if (const auto *operation = std::get_if<EntryOperation>(&element.operation))
            ids.append(operation->id);
    return ids;
}

} // namespace daybook

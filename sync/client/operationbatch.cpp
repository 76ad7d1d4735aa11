#include "sync/client/operationbatch.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/client/retry/responseclassifier.h"
#include "sync/protocol/batchmessages.h"
#include "sync/protocol/endpoints.h"

#include <QHash>

namespace daybook {

using Kind = Verdict::Kind;

namespace {

// The longest note and category, each character of them escaped, and what stands around them.
constexpr qint64 largestOperation = 16 * 1024;
static_assert(operationsPerRequest <= maximumBatchOperations);
static_assert(operationsPerRequest * largestOperation <= maximumBatchBytes);

BatchOperation elementOf(const Lease &lease, const TransportRequest &alone)
{
    return {lease.operation.id.toString(), alone.method, alone.url.path(QUrl::FullyEncoded).toLatin1(),
            alone.header("If-Match"), alone.body};
}

/// What the frame says about all of them belongs to each.
TransportReply replyOf(const BatchResult &result, const TransportReply &frame)
{
    TransportReply reply;
    reply.end = TransportReply::End::Complete;
    reply.status = result.status;
    reply.headers = result.headers;
    reply.body = result.body;
    for (const char *name : {header::protocol, "Date"})
        if (const auto value = frame.header(name); value && !reply.header(name))
            reply.headers.emplaceBack(name, *value);
    return reply;
}

/// What needs another question is asked alone as well.
Verdict notJudged(Verdict verdict)
{
    verdict.kind = Kind::NotJudged;
    verdict.end.result = AttemptResult::NotNow;
    verdict.end.charged = false;
    return verdict;
}

} // namespace

TransportRequest requestFor(const Account &account, const QList<Lease> &leases, const QString &accessToken)
{
    if (leases.size() == 1)
        return operationRequest(account, leases.first().operation, accessToken);
    std::vector<BatchOperation> operations;
    for (const Lease &lease : leases)
        operations.push_back(elementOf(lease, operationRequest(account, lease.operation, accessToken)));
    return batchRequest(account, encodeBatch(operations), accessToken);
}

QList<Verdict> classify(const QList<Lease> &leases, const TransportReply &reply, Instant now)
{
    if (leases.size() == 1)
        return {classify(leases.first().operation, reply, now)};
    const bool isAnswer =
        reply.end == TransportReply::End::Complete && reply.status == 200 && speaksProtocol(reply);
    const auto results = isAnswer ? decodeBatchResults(reply.body) : std::nullopt;
    if (!results) {
        const Verdict whole = classifyFailure(reply, now);
        return QList<Verdict>(leases.size(), whole.kind == Kind::Refused ? notJudged(whole) : whole);
    }
    QHash<QString, TransportReply> replies;
    for (const BatchResult &result : *results)
        replies.insert(result.operationId, replyOf(result, reply));
    QList<Verdict> verdicts;
    for (const Lease &lease : leases) {
        const Verdict verdict = classify(lease.operation, replies.value(lease.operation.id.toString()), now);
        verdicts.append(verdict.kind == Kind::AskReceipt ? notJudged(verdict) : verdict);
    }
    return verdicts;
}

} // namespace daybook

#include "tests/simulation/expectations.h"

#include "sync/internal/protocol/endpoints.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/simulation/release.h"
#include "tests/support/batchreply.h"

namespace daybook {

namespace {

/// The response classes that the client distinguishes. Excludes 404 on an update and 409
/// CLIENT_ENTRY_ID_TAKEN, which occur only after a database was copied or restored.
constexpr std::array expectedResults = {
    "2xx",
    "2xx replayed",
    "no connection",
    "407 from a proxy",
    "timeout",
    "truncated response",
    "3xx",
    "foreign response",
    "409 OPERATION_IN_PROGRESS",
    "408, 425, 429, 502, 503 or 504",
    "408, 425, 429, 502, 503 or 504 from a gateway",
    "500 INTERNAL_ERROR",
    "401",
    "403 ACCOUNT_MISMATCH",
    "403 FORBIDDEN",
    "409 IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD",
    "412 VERSION_CONFLICT",
    "410 ENTRY_DELETED",
    "404 or 410 on a delete",
    "410 OPERATION_RESULT_EXPIRED",
    "424 DEPENDENCY_FAILED",
    "413 PAYLOAD_TOO_LARGE",
    "422 VALIDATION_FAILED",
    "batch rejected",
    "receipt: executed",
    "receipt: not executed",
};

bool isTransientStatus(int status)
{
    return status == 408 || status == 425 || status == 429 || (status >= 502 && status <= 504);
}

QString foreignResultLabel(int status)
{
    if (status == 407)
        return QStringLiteral("407 from a proxy");
    if (isTransientStatus(status))
        return QStringLiteral("408, 425, 429, 502, 503 or 504 from a gateway");
    return status >= 300 && status < 400 ? QStringLiteral("3xx") : QStringLiteral("foreign response");
}

QString problemResultLabel(const TransportRequest &request, int status, ProblemCode code)
{
    if (isTransientStatus(status))
        return QStringLiteral("408, 425, 429, 502, 503 or 504");
    if (code == ProblemCode::OperationUnknown)
        return QStringLiteral("receipt: not executed");
    if (status == 401)
        return QStringLiteral("401");
    if (request.method == "DELETE" &&
        (code == ProblemCode::EntryNotFound || code == ProblemCode::EntryDeleted))
        return QStringLiteral("404 or 410 on a delete");
    return QStringLiteral("%1 %2").arg(status).arg(problemInfo(code).name);
}

QString resultLabel(const Delivery &delivery)
{
    const TransportReply &reply = delivery.reply;
    if (delivery.fault == NetworkFault::Rejection && isBatch(delivery.request))
        return QStringLiteral("batch rejected");
    if (reply.completion == TransportReply::Completion::NotConnected)
        return QStringLiteral("no connection");
    if (reply.completion != TransportReply::Completion::Complete)
        return reply.status == 0 ? QStringLiteral("timeout") : QStringLiteral("truncated response");
    if (delivery.fault == NetworkFault::ForeignReply || delivery.fault == NetworkFault::GatewayError)
        return foreignResultLabel(reply.status);
    if (delivery.request.url.path() == QLatin1String(path::receipts) && reply.status == 200)
        return QStringLiteral("receipt: executed");
    if (const auto problem = decodeProblem(reply.body, reply.status))
        return problemResultLabel(delivery.request, reply.status, problem->code);
    return reply.header(header::idempotentReplayed) == "true" ? QStringLiteral("2xx replayed")
                                                              : QStringLiteral("2xx");
}

/// Returns true for valid transitions that the simulation cannot produce.
///
/// Quarantine requires a payload from a newer client. An expired lease returns to Pending before it is
/// acquired again. An operation that may have reached the server is canceled there before it is discarded or
/// superseded, so no late acknowledgment arrives. The server replays an executed operation, so its retry
/// meets no conflict; tst_reconciler covers that order of responses.
bool isUnreachableTransition(OperationState from, OperationState to)
{
    if (from == OperationState::Conflict && to == OperationState::Done)
        return true;
    return from == to || to == OperationState::Quarantined || from == OperationState::Quarantined ||
           from == OperationState::Superseded || from == OperationState::Discarded;
}

} // namespace

QString transitionName(OperationState from, OperationState to)
{
    return QStringLiteral("transition: %1 -> %2").arg(name(from), name(to));
}

QString resultName(const Delivery &delivery) { return QStringLiteral("result: ") + resultLabel(delivery); }

QString crashName(Failpoint point) { return QStringLiteral("crash: ") + QLatin1String(failpointName(point)); }

QString executionName(const Collection &collection, OperationType type)
{
    return QStringLiteral("executed: %1 in %2").arg(name(type), collection.name);
}

void addCoverageGoals(Coverage &coverage)
{
    for (const Collection &collection : schemaOf(Release::Latest).collections) {
        for (const OperationType type : {OperationType::Create, OperationType::Update, OperationType::Delete})
            coverage.expect(executionName(collection, type));
    }
    for (const OperationState from : allOperationStates) {
        for (const OperationState to : allOperationStates) {
            if (canTransition(from, to) && !isUnreachableTransition(from, to))
                coverage.expect(transitionName(from, to));
        }
    }
    for (const char *result : expectedResults)
        coverage.expect(QStringLiteral("result: ") + QLatin1String(result));
    for (const FailpointTarget target : {FailpointTarget::Client, FailpointTarget::Server}) {
        for (const Failpoint point : failpointsFor(target))
            coverage.expect(crashName(point));
    }
}

} // namespace daybook

#include "tests/simulation/expectations.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "tests/simulation/failpointtargets.h"
#include "tests/support/batchreply.h"

namespace daybook {

namespace {

/// The rows of "What a result means", but for what only happens after a server or a person copied a database:
/// 404 on an update, 409 CLIENT_ENTRY_ID_TAKEN.
constexpr std::array expectedResults = {
    "2xx",
    "2xx replayed",
    "no connection",
    "407 of a proxy",
    "no reply in time",
    "cut reply",
    "3xx",
    "not ours",
    "409 OPERATION_IN_PROGRESS",
    "408, 425, 429, 502, 503 or 504",
    "408, 425, 429, 502, 503 or 504 of a gateway",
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
    "any refusal of a batch",
    "the receipt of what was done",
    "no receipt of what was not done",
};

bool isTransientStatus(int status)
{
    return status == 408 || status == 425 || status == 429 || (status >= 502 && status <= 504);
}

QString foreignResultLabel(int status)
{
    if (status == 407)
        return QStringLiteral("407 of a proxy");
    if (isTransientStatus(status))
        return QStringLiteral("408, 425, 429, 502, 503 or 504 of a gateway");
    return status >= 300 && status < 400 ? QStringLiteral("3xx") : QStringLiteral("not ours");
}

QString problemResultLabel(const TransportRequest &request, int status, ProblemCode code)
{
    if (isTransientStatus(status))
        return QStringLiteral("408, 425, 429, 502, 503 or 504");
    if (code == ProblemCode::OperationUnknown)
        return QStringLiteral("no receipt of what was not done");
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
        return QStringLiteral("any refusal of a batch");
    if (reply.completion == TransportReply::Completion::NotConnected)
        return QStringLiteral("no connection");
    if (reply.completion != TransportReply::Completion::Complete)
        return reply.status == 0 ? QStringLiteral("no reply in time") : QStringLiteral("cut reply");
    if (delivery.fault == NetworkFault::ForeignReply || delivery.fault == NetworkFault::GatewayError)
        return foreignResultLabel(reply.status);
    if (delivery.request.url.path() == QLatin1String(path::receipts) && reply.status == 200)
        return QStringLiteral("the receipt of what was done");
    if (const auto problem = decodeProblem(reply.body, reply.status))
        return problemResultLabel(delivery.request, reply.status, problem->code);
    return reply.header(header::idempotentReplayed) == "true" ? QStringLiteral("2xx replayed")
                                                              : QStringLiteral("2xx");
}

/// Only a payload of a newer program is quarantined, and there is none here. A lease that ran out is pending
/// for a moment before somebody else has it. What may have arrived is withdrawn before it is given up, so
/// that no proof comes late.
bool isUnreachableTransition(OperationState from, OperationState to)
{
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

void addCoverageGoals(Coverage &coverage)
{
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

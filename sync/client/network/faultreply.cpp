#include "sync/client/network/faultreply.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/problem.h"

#include <algorithm>
#include <array>

namespace daybook {

namespace {

struct StatusCode
{
    int status;
    ProblemCode code;
};

/// What stands for a status.
constexpr std::array ownCodes = {
    StatusCode{400, ProblemCode::MalformedRequest},
    StatusCode{401, ProblemCode::TokenExpired},
    StatusCode{403, ProblemCode::Forbidden},
    StatusCode{408, ProblemCode::RequestTimeout},
    StatusCode{409, ProblemCode::IdempotencyKeyReused},
    StatusCode{413, ProblemCode::PayloadTooLarge},
    StatusCode{415, ProblemCode::UnsupportedMediaType},
    StatusCode{422, ProblemCode::ValidationFailed},
    StatusCode{428, ProblemCode::PreconditionRequired},
    StatusCode{429, ProblemCode::RateLimited},
    StatusCode{500, ProblemCode::InternalError},
    StatusCode{503, ProblemCode::StorageUnavailable},
};
/// Statuses that are injected as a gateway's error page. This includes 404 and 410: the server's own codes
/// report that an entry is gone, and the client would store that as the server state.
constexpr std::array gatewayStatuses = {404, 410, 425, 502, 504};

std::optional<ProblemCode> ownCode(const Fault &fault)
{
    if (fault.status == 409 && fault.retryAfter)
        return ProblemCode::OperationInProgress;
    const auto found = std::find_if(ownCodes.begin(), ownCodes.end(),
                                    [&](const StatusCode &known) { return known.status == fault.status; });
    return found == ownCodes.end() ? std::nullopt : std::optional(found->code);
}

TransportReply page(int status, const QByteArray &heading)
{
    TransportReply reply;
    reply.end = TransportReply::End::Complete;
    reply.status = status;
    reply.headers.emplaceBack("Content-Type", "text/html; charset=utf-8");
    reply.body = "<!doctype html><title>" + heading + "</title><h1>" + heading + "</h1>";
    return reply;
}

} // namespace

bool canRefuseWith(int status)
{
    Fault fault;
    fault.status = status;
    return ownCode(fault) ||
           std::find(gatewayStatuses.begin(), gatewayStatuses.end(), status) != gatewayStatuses.end();
}

TransportReply madeUpRefusal(const Fault &fault)
{
    TransportReply reply = page(fault.status, "Gateway");
    if (const std::optional<ProblemCode> code = ownCode(fault)) {
        Problem problem;
        problem.code = *code;
        problem.detail = QStringLiteral("refused on purpose");
        reply.headers = {{header::protocol, protocolVersion}, {"Content-Type", problemType}};
        reply.body = encodeProblem(problem);
    }
    if (fault.retryAfter)
        reply.headers.emplaceBack(header::retryAfter, QByteArray::number(qint64(fault.retryAfter->count())));
    return reply;
}

TransportReply signInPage() { return page(200, "Sign in to this network"); }

TransportReply lostReply()
{
    TransportReply reply;
    reply.errorText = QStringLiteral("lost on purpose");
    return reply;
}

/// One without a body breaks in its headers, and then nothing is known of them.
TransportReply cutReply(const TransportReply &whole)
{
    TransportReply cut;
    if (!whole.body.isEmpty()) {
        cut.status = whole.status;
        cut.headers = whole.headers;
    }
    cut.errorText = QStringLiteral("cut on purpose");
    return cut;
}

} // namespace daybook

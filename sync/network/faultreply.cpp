#include "sync/network/faultreply.h"

#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/problem.h"

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct InjectedProblem
{
    int status;
    ProblemCode code;
};

/// The problem code that is simulated for each status. The other statuses are injected as a gateway's error
/// page. This includes 404 and 410: the server's own codes report that a record is gone, and the client would
/// store that as the server state.
constexpr std::array injectedProblems = {
    InjectedProblem{400, ProblemCode::MalformedRequest},
    InjectedProblem{401, ProblemCode::TokenExpired},
    InjectedProblem{403, ProblemCode::Forbidden},
    InjectedProblem{408, ProblemCode::RequestTimeout},
    InjectedProblem{409, ProblemCode::IdempotencyKeyReused},
    InjectedProblem{413, ProblemCode::PayloadTooLarge},
    InjectedProblem{415, ProblemCode::UnsupportedMediaType},
    InjectedProblem{422, ProblemCode::ValidationFailed},
    InjectedProblem{428, ProblemCode::PreconditionRequired},
    InjectedProblem{429, ProblemCode::RateLimited},
    InjectedProblem{500, ProblemCode::InternalError},
    InjectedProblem{503, ProblemCode::StorageUnavailable},
};

std::optional<ProblemCode> injectedProblemCode(const Fault &fault)
{
    if (fault.status == 409 && fault.retryAfter)
        return ProblemCode::OperationInProgress;
    if (fault.status == 503 && !fault.retryAfter) // The server's own 503 always has Retry-After.
        return std::nullopt;
    const auto it =
        std::find_if(injectedProblems.begin(), injectedProblems.end(),
                     [&](const InjectedProblem &candidate) { return candidate.status == fault.status; });
    return it == injectedProblems.end() ? std::nullopt : std::optional(it->code);
}

TransportReply htmlReply(int status, const QByteArray &heading)
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = status;
    reply.headers.emplaceBack("Content-Type", "text/html; charset=utf-8");
    reply.body = "<!doctype html><title>" + heading + "</title><h1>" + heading + "</h1>";
    return reply;
}

} // namespace

TransportReply injectedErrorReply(const Fault &fault)
{
    TransportReply reply = htmlReply(fault.status, "Gateway");
    if (const std::optional<ProblemCode> code = injectedProblemCode(fault)) {
        Problem problem;
        problem.code = *code;
        problem.detail = u"an injected fault simulated HTTP status %1"_s.arg(fault.status);
        reply.headers = {{header::protocol, protocolVersion}, {"Content-Type", problemMediaType}};
        reply.body = encodeProblem(problem);
    }
    if (fault.retryAfter)
        reply.headers.emplaceBack(header::retryAfter, QByteArray::number(qint64(fault.retryAfter->count())));
    return reply;
}

TransportReply captivePortalReply() { return htmlReply(200, "Sign in to this network"); }

TransportReply notConnectedReply()
{
    TransportReply reply;
    reply.completion = TransportReply::Completion::NotConnected;
    reply.errorText = u"simulated network outage"_s;
    return reply;
}

TransportReply lostReply()
{
    TransportReply reply;
    reply.errorText = u"simulated connection loss"_s;
    return reply;
}

/// A response without a body is truncated within its headers, so Qt reports neither status nor headers.
TransportReply truncatedReply(const TransportReply &complete)
{
    TransportReply truncated;
    if (!complete.body.isEmpty()) {
        truncated.status = complete.status;
        truncated.headers = complete.headers;
    }
    truncated.errorText = u"simulated truncated response"_s;
    return truncated;
}

} // namespace daybook

#include "app/server/common/response.h"

#include "sync/internal/protocol/endpoints.h"

#include <QLocale>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds defaultRetryAfter(5);
constexpr std::chrono::seconds accountRetryAfter(60);

ServerResponse makeProblemResponse(const Problem &problem, std::chrono::seconds retryAfter)
{
    ServerResponse response{problem.status(), problemMediaType, {}, encodeProblem(problem)};
    if (response.status == 401)
        response.headers.emplaceBack("WWW-Authenticate", "Bearer");
    if (problem.code == ProblemCode::StorageUnavailable || problem.code == ProblemCode::RateLimited ||
        problem.code == ProblemCode::OperationInProgress || problem.code == ProblemCode::AccountDisabled ||
        problem.code == ProblemCode::QuotaExceeded)
        response.headers.emplaceBack(header::retryAfter, QByteArray::number(qint64(retryAfter.count())));
    return response;
}

} // namespace

ServerResponse jsonResponse(int status, const QByteArray &body) { return {status, jsonMediaType, {}, body}; }

ServerResponse problemResponse(const Problem &problem)
{
    const bool concernsAccount =
        problem.code == ProblemCode::AccountDisabled || problem.code == ProblemCode::QuotaExceeded;
    return makeProblemResponse(problem, concernsAccount ? accountRetryAfter : defaultRetryAfter);
}

ServerResponse rateLimitedResponse(const QString &detail, std::chrono::seconds retryAfter)
{
    return makeProblemResponse({ProblemCode::RateLimited, detail}, retryAfter);
}

ServerResponse withAccountHeader(ServerResponse response, const QByteArray &accountId)
{
    response.headers.emplaceBack(header::account, accountId);
    return response;
}

ServerResponse shuttingDownResponse()
{
    return problemResponse({ProblemCode::StorageUnavailable, u"The server is shutting down."_s});
}

Problem accountDisabledProblem()
{
    return {ProblemCode::AccountDisabled,
            u"This account is disabled. Ask the server administrator to enable it."_s};
}

Problem invalidCollectionProblem()
{
    return {ProblemCode::InvalidCollection,
            u"A collection name must start with a letter and have 1 to 32 characters from a-z 0-9 _"_s};
}

ServerResponse unknownPathResponse()
{
    return problemResponse({ProblemCode::NotFound, u"This path does not exist."_s});
}

ServerResponse inProgressResponse()
{
    return problemResponse({ProblemCode::OperationInProgress,
                            u"An earlier request with this Idempotency-Key is still in progress."_s});
}

QByteArray entityTag(qint64 version) { return '"' + QByteArray::number(version) + '"'; }

// Caches the last result, because consecutive responses usually fall within the same second.
QByteArray httpDate(Instant at)
{
    thread_local std::pair<std::chrono::sys_seconds, QByteArray> last;
    const auto second = std::chrono::floor<std::chrono::seconds>(at);
    if (last.second.isEmpty() || last.first != second)
        last = {second,
                QLocale::c().toString(toUtcDateTime(at), u"ddd, dd MMM yyyy HH:mm:ss 'GMT'").toLatin1()};
    return last.second;
}

} // namespace daybook::server

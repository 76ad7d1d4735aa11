#include "sync/server/common/response.h"

#include "sync/protocol/endpoints.h"

#include <QLocale>

namespace daybook {
namespace {

constexpr std::chrono::seconds usualWait(5);

ServerReply refusal(const Problem &problem, std::chrono::seconds wait)
{
    ServerReply reply{problem.status(), problemType, {}, encodeProblem(problem)};
    if (reply.status == 401)
        reply.headers.emplaceBack("WWW-Authenticate", "Bearer");
    if (problem.code == ProblemCode::StorageUnavailable || problem.code == ProblemCode::RateLimited ||
        problem.code == ProblemCode::OperationInProgress)
        reply.headers.emplaceBack(header::retryAfter, QByteArray::number(qint64(wait.count())));
    return reply;
}

} // namespace

ServerReply jsonReply(int status, const QByteArray &body) { return {status, jsonType, {}, body}; }

ServerReply problemReply(const Problem &problem) { return refusal(problem, usualWait); }

ServerReply rateLimited(const QString &detail, std::chrono::seconds wait)
{
    return refusal({ProblemCode::RateLimited, detail}, wait);
}

ServerReply withAccount(ServerReply reply, const QByteArray &accountId)
{
    reply.headers.emplaceBack(header::account, accountId);
    return reply;
}

ServerReply shuttingDown()
{
    return problemReply({ProblemCode::StorageUnavailable, QStringLiteral("The server is shutting down.")});
}

ServerReply stillInProgress()
{
    return problemReply(
        {ProblemCode::OperationInProgress, QStringLiteral("The first copy of this operation still runs.")});
}

QByteArray entityTag(qint64 version) { return '"' + QByteArray::number(version) + '"'; }

/// Kept, since most replies of a thread say the same one for a second.
QByteArray httpDate(Instant at)
{
    thread_local std::pair<std::chrono::sys_seconds, QByteArray> last;
    const auto second = std::chrono::floor<std::chrono::seconds>(at);
    if (last.second.isEmpty() || last.first != second)
        last = {second,
                QLocale::c().toString(toUtcDateTime(at), u"ddd, dd MMM yyyy HH:mm:ss 'GMT'").toLatin1()};
    return last.second;
}

} // namespace daybook

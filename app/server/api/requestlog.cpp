#include "app/server/api/requestlog.h"

#include "app/server/api/router.h"
#include "app/server/common/crypto.h"
#include "app/server/records/recordoperation.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/jsonwriter.h"

#include <cstdio>

namespace daybook::server {

using namespace Qt::StringLiterals;

Q_LOGGING_CATEGORY(lcRequests, "daybook.server.requests", QtInfoMsg)

namespace {

using std::chrono::steady_clock;

constexpr const char *noRoute = "none"; ///< the label for unrouted requests

QString levelName(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg: return u"debug"_s;
    case QtInfoMsg: return u"info"_s;
    case QtWarningMsg: return u"warning"_s;
    case QtCriticalMsg:
    case QtFatalMsg: break;
    }
    return u"error"_s;
}

/// Writes \p message to standard error in a single call, so that lines from different threads do not
/// interleave.
void writeJsonLogLine(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    const QString category = QString::fromUtf8(context.category);
    JsonWriter line;
    line.time("time"_L1, SystemClock().now()).text("level"_L1, levelName(type)).text("category"_L1, category);
    if (category == QLatin1StringView(lcRequests().categoryName()))
        line.rawJson("request"_L1, message.toUtf8());
    else
        line.text("message"_L1, message);
    const QByteArray bytes = line.object() + '\n';
    std::fwrite(bytes.constData(), 1, static_cast<std::size_t>(bytes.size()), stderr);
}

void logRequestLine(int status, const JsonWriter &line)
{
    if (status >= 500)
        qCWarning(lcRequests, "%s", line.object().constData());
    else
        qCInfo(lcRequests, "%s", line.object().constData());
}

/// The request data that is kept until the response is logged.
struct RequestLogContext
{
    QByteArray route = noRoute;
    QByteArray keyHash;
    QString peer;
    steady_clock::time_point receivedAt = steady_clock::now();
};

RequestLogContext makeLogContext(const Schema &schema, const ServerRequest &request)
{
    RequestLogContext context;
    context.peer = request.clientKey;
    if (const auto matched = route(schema, request))
        context.route = name(*matched);
    if (const Decoded<QByteArray> key = parseIdempotencyKey(request))
        context.keyHash = shortHash(*key);
    return context;
}

void logRequest(const RequestLogContext &context, const ServerResponse &response,
                steady_clock::duration elapsed)
{
    JsonWriter line;
    line.text("route"_L1, QString::fromLatin1(context.route)).number("status"_L1, qint64(response.status));
    if (response.status >= 400) {
        if (const auto problem = decodeProblem(response.body, response.status))
            line.text("code"_L1, problemInfo(problem->code).name);
    }
    line.number("microseconds"_L1, std::chrono::duration_cast<std::chrono::microseconds>(elapsed).count());
    if (!context.keyHash.isEmpty())
        line.text("key"_L1, QString::fromLatin1(context.keyHash));
    for (const auto &[name, value] : response.headers) {
        if (name == header::idempotentReplayed)
            line.boolean("replayed"_L1, value == "true");
    }
    logRequestLine(response.status, line.text("peer"_L1, context.peer));
}

} // namespace

void installJsonLogger(const QString &level)
{
    const auto rule = [&level](const char *type, const char *levels) {
        const bool isEnabled = QLatin1StringView(levels).contains(level);
        return u"daybook.*.%1=%2\n"_s.arg(QLatin1StringView(type), isEnabled ? u"true"_s : u"false"_s);
    };
    QLoggingCategory::setFilterRules(rule("debug", "debug") + rule("info", "debug info"));
    qInstallMessageHandler(writeJsonLogLine);
}

ResponseCallback withAccessLog(const Schema &schema, const ServerRequest &request, Metrics &metrics,
                               ResponseCallback respond)
{
    return [context = makeLogContext(schema, request), &metrics,
            respond = std::move(respond)](ServerResponse response) {
        const auto elapsed = steady_clock::now() - context.receivedAt;
        metrics.recordResponse(context.route, response.status);
        metrics.recordDuration(context.route, elapsed);
        if (lcRequests().isInfoEnabled() || response.status >= 500)
            logRequest(context, response, elapsed);
        respond(std::move(response));
    };
}

void logRejectedRequest(const Problem &problem, const QString &peer, Metrics &metrics)
{
    metrics.recordResponse(noRoute, problem.status());
    if (lcRequests().isInfoEnabled())
        logRequestLine(problem.status(), JsonWriter()
                                             .text("route"_L1, QLatin1StringView(noRoute))
                                             .number("status"_L1, qint64(problem.status()))
                                             .text("code"_L1, problemInfo(problem.code).name)
                                             .text("peer"_L1, peer));
}

} // namespace daybook::server

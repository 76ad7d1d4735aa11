#include "sync/server/api/requestlog.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/json/jsonwriter.h"
#include "sync/server/api/router.h"
#include "sync/server/common/crypto.h"
#include "sync/server/records/entryoperation.h"

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

Q_LOGGING_CATEGORY(lcRequests, "daybook.server.requests", QtInfoMsg)

namespace {

using std::chrono::steady_clock;

constexpr const char *nowhere = "none"; ///< the route of what has none

QString levelOf(QtMsgType type)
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

/// In one write, so that the lines of several threads do not mix.
void writeLine(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    const QString category = QString::fromUtf8(context.category);
    JsonWriter line;
    line.time("time"_L1, SystemClock().now()).text("level"_L1, levelOf(type)).text("category"_L1, category);
    if (category == QLatin1StringView(lcRequests().categoryName()))
        line.json("request"_L1, message.toUtf8());
    else
        line.text("message"_L1, message);
    const QByteArray bytes = line.object() + '\n';
    std::fwrite(bytes.constData(), 1, static_cast<std::size_t>(bytes.size()), stderr);
}

void writeRequest(int status, const JsonWriter &line)
{
    if (status >= 500)
        qCWarning(lcRequests, "%s", line.object().constData());
    else
        qCInfo(lcRequests, "%s", line.object().constData());
}

/// What is known of a request before its reply.
struct Arrival
{
    QByteArray route = nowhere;
    QByteArray key; ///< hashed
    QString peer;
    steady_clock::time_point at = steady_clock::now();
};

Arrival arrivalOf(const ServerRequest &request)
{
    Arrival arrival;
    arrival.peer = request.peerAddress;
    const auto routed = route(request);
    if (const auto *known = std::get_if<Route>(&routed))
        arrival.route = name(known->endpoint);
    const Decoded<QByteArray> key = readIdempotencyKey(request);
    if (const auto *known = std::get_if<QByteArray>(&key))
        arrival.key = shortHash(*known);
    return arrival;
}

void note(const Arrival &arrival, const ServerReply &reply, steady_clock::duration took)
{
    JsonWriter line;
    line.text("route"_L1, QString::fromLatin1(arrival.route)).number("status"_L1, qint64(reply.status));
    if (const auto problem = reply.status >= 400 ? decodeProblem(reply.body, reply.status) : std::nullopt)
        line.text("code"_L1, info(problem->code).name);
    line.number("microseconds"_L1, std::chrono::duration_cast<std::chrono::microseconds>(took).count());
    if (!arrival.key.isEmpty())
        line.text("key"_L1, QString::fromLatin1(arrival.key));
    for (const auto &[name, value] : reply.headers) {
        if (name == header::idempotentReplayed)
            line.flag("replayed"_L1, value == "true");
    }
    writeRequest(reply.status, line.text("peer"_L1, arrival.peer));
}

} // namespace

void startLogs(const QString &level)
{
    const auto rule = [&level](const char *type, const char *levels) {
        return QStringLiteral("daybook.*.%1=%2\n")
            .arg(QLatin1StringView(type), QLatin1StringView(levels).contains(level) ? u"true"_s : u"false"_s);
    };
    QLoggingCategory::setFilterRules(rule("debug", "debug") + rule("info", "debug info"));
    qInstallMessageHandler(writeLine);
}

ReplyHandler watched(const ServerRequest &request, Metrics &metrics, ReplyHandler done)
{
    return [arrival = arrivalOf(request), &metrics, done = std::move(done)](ServerReply reply) {
        const auto took = steady_clock::now() - arrival.at;
        metrics.answered(arrival.route, reply.status);
        metrics.took(arrival.route, took);
        if (lcRequests().isInfoEnabled() || reply.status >= 500)
            note(arrival, reply, took);
        done(std::move(reply));
    };
}

void noteRefusal(const Problem &problem, const QString &peer, Metrics &metrics)
{
    metrics.answered(nowhere, problem.status());
    if (lcRequests().isInfoEnabled())
        writeRequest(problem.status(), JsonWriter()
                                           .text("route"_L1, QLatin1StringView(nowhere))
                                           .number("status"_L1, qint64(problem.status()))
                                           .text("code"_L1, info(problem.code).name)
                                           .text("peer"_L1, peer));
}

} // namespace daybook

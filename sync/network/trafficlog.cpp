#include "sync/network/trafficlog.h"

#include "sync/internal/protocol/endpoints.h"

#include <QByteArrayMatcher>
#include <QJsonDocument>
#include <QJsonObject>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr const char *redactedText = "[redacted]";

bool isSessionRequest(const RequestPurpose &purpose)
{
    return purpose.kind == RequestPurpose::Kind::Refresh || purpose.kind == RequestPurpose::Kind::Account;
}

/// Redacts the body of a session message, except for the JSON members that are known to be harmless. Secrets
/// can appear anywhere else, because the error response of a proxy can quote the request.
QByteArray redactedSessionBody(const QByteArray &body)
{
    static const QStringList harmlessMembers =
        u"account accountId code deviceName displayName expiresIn retryable status title tokenType type username"_s
            .split(u' ');
    QJsonObject object = QJsonDocument::fromJson(body).object();
    if (object.isEmpty())
        return body.isEmpty() ? body : QByteArray(redactedText);
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (!harmlessMembers.contains(member.key()))
            *member = QLatin1StringView(redactedText);
    }
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

HttpMessage redacted(HttpMessage message, const RequestPurpose &purpose, const QByteArray &accessToken)
{
    if (isSessionRequest(purpose))
        message.body = redactedSessionBody(message.body);
    if (!accessToken.isEmpty())
        message.body.replace(accessToken, redactedText);
    for (auto &[name, value] : message.headers) {
        if (name.toLower().endsWith("cookie"))
            value = redactedText;
        else if (!accessToken.isEmpty())
            value.replace(accessToken, redactedText);
    }
    return message;
}

qsizetype countReplays(const RequestPurpose &purpose, const TransportReply &reply)
{
    if (purpose.kind == RequestPurpose::Kind::Batch)
        return reply.body.count('"' + QByteArray(header::idempotentReplayed) + R"(":"true")");
    return reply.header(header::idempotentReplayed) == "true" ? 1 : 0;
}

/// Returns the UUIDs in the members of \p json that are named `id`. This is much faster than decoding a page
/// of changes.
QList<RecordId> idsInJson(const QByteArray &json)
{
    constexpr qsizetype uuidLength = 36;
    const QByteArrayMatcher name(R"("id":")");
    QList<RecordId> ids;
    for (qsizetype position = name.indexIn(json); position >= 0; position = name.indexIn(json, position)) {
        position += name.pattern().size();
        const QUuid id = QUuid::fromString(QLatin1StringView(json.mid(position, uuidLength)));
        if (!id.isNull())
            ids.append(RecordId(id));
    }
    return ids;
}

qsizetype bodyBytes(const HttpExchange &exchange)
{
    return exchange.request.body.size() + exchange.response.body.size();
}

} // namespace

TrafficLog::Recording::Recording(TrafficLog &log, const TransportRequest &request, const QList<Fault> &faults,
                                 Origin origin)
    : m_log(log),
      m_accessToken(request.header("Authorization").split(' ').last()),
      m_startedAt(log.m_clock.steady())
{
    m_exchange.purpose = request.purpose;
    m_exchange.faults = faults;
    m_exchange.isCopy = origin == Origin::Copy;
    m_exchange.startedAt = log.m_clock.now();
    m_exchange.method = request.method;
    m_exchange.url = request.url;
    m_exchange.request = redacted({request.headers, request.body}, request.purpose, m_accessToken);
    m_log.store(m_exchange);
}

TrafficLog::Recording::~Recording()
{
    if (m_exchange.duration)
        return;
    TransportReply aborted;
    aborted.completion = TransportReply::Completion::Aborted;
    aborted.errorText = u"the client aborted the request"_s;
    finish(aborted, aborted);
}

void TrafficLog::Recording::finish(const TransportReply &response, const TransportReply &delivered)
{
    m_exchange.duration = m_log.m_clock.steady() - m_startedAt;
    m_exchange.status = response.status;
    m_exchange.response = redacted({response.headers, response.body}, m_exchange.purpose, m_accessToken);
    m_exchange.replayedCount = countReplays(m_exchange.purpose, response);
    m_exchange.isAborted = delivered.completion == TransportReply::Completion::Aborted;
    if (delivered.completion != TransportReply::Completion::Complete)
        m_exchange.error = delivered.errorText.isEmpty() ? u"no response"_s : delivered.errorText;
    if (m_exchange.purpose.kind == RequestPurpose::Kind::Pull)
        m_exchange.purpose.records = idsInJson(response.body);
    m_log.store(m_exchange);
}

QList<HttpExchange> TrafficLog::exchanges() const
{
    const QMutexLocker locker(&m_mutex);
    return m_exchanges;
}

void TrafficLog::clear()
{
    {
        const QMutexLocker locker(&m_mutex);
        m_exchanges = {};
        m_bodyBytes = 0;
    }
    Q_EMIT changed();
}

/// Appends and numbers a new \p exchange, or replaces the stored version of it.
void TrafficLog::store(HttpExchange &exchange)
{
    {
        const QMutexLocker locker(&m_mutex);
        if (exchange.number == 0) {
            exchange.number = ++m_lastNumber;
            m_exchanges.emplaceBack();
        }
        const qsizetype index = m_exchanges.size() - 1 - (m_lastNumber - exchange.number);
        if (index < 0)
            return;
        m_bodyBytes += bodyBytes(exchange) - bodyBytes(m_exchanges.at(index));
        m_exchanges[index] = exchange;
        while (m_exchanges.size() > maxExchanges || m_bodyBytes > maxBodyBytes)
            m_bodyBytes -= bodyBytes(m_exchanges.takeFirst());
    }
    Q_EMIT changed();
}

} // namespace daybook

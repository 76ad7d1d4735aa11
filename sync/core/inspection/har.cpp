#include "sync/core/inspection/har.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUrlQuery>
#include <QUuid>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Replaces every member of \p value that does not belong to the protocol. Listing the members to keep also
/// covers the fields of collections that this code does not know.
QJsonValue withoutUserData(const QJsonValue &value)
{
    static const QStringList protocolMembers =
        u"baseVersion body changeNumber changes clientEntryId code collection current deleted detail "
        "differingFields errors expiresIn hasMore id ifMatch method nextCursor operationId "
        "operationType operations path pointer results retryable schemaVersion state status version"_s.split(
            u' ');
    if (value.isArray()) {
        QJsonArray array;
        for (const QJsonArray elements = value.toArray(); const QJsonValueConstRef element : elements)
            array.append(withoutUserData(element));
        return array;
    }
    if (!value.isObject())
        return value;
    QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (member.key() != "headers"_L1)
            *member = protocolMembers.contains(member.key()) ? withoutUserData(*member) : u"[omitted]"_s;
    }
    return object;
}

QString harBodyText(const QByteArray &body, HarContent content)
{
    if (content == HarContent::Complete || body.isEmpty())
        return QString::fromUtf8(body);
    const QJsonDocument json = QJsonDocument::fromJson(body);
    if (!json.isObject())
        return u"[omitted]"_s;
    return QString::fromUtf8(
        QJsonDocument(withoutUserData(json.object()).toObject()).toJson(QJsonDocument::Compact));
}

/// Replaces each name-based UUID (RFC 9562, version 5) in \p json with a pseudonym. Such an id is a hash of
/// user data, such as the name of a tracker, so a reader could use it to confirm a guess.
QByteArray withoutNameBasedIds(const QByteArray &json)
{
    static const QRegularExpression pattern(
        u"[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}"_s);
    const QUuid salt = QUuid::createUuid();
    QByteArray result = json;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(QString::fromLatin1(json)))
        result.replace(match.capturedStart(), match.capturedLength(),
                       QUuid::createUuidV5(salt, match.captured()).toByteArray(QUuid::WithoutBraces));
    return result;
}

QJsonObject harPair(const QString &name, const QString &value)
{
    return {{u"name"_s, name}, {u"value"_s, value}};
}

/// Returns the members that a request and a response have in common, and the body as \p bodyMember.
QJsonObject harMessage(const HttpMessage &message, const QString &bodyMember, HarContent content)
{
    QJsonArray headers;
    QString mediaType;
    for (const auto &[name, value] : message.headers) {
        headers.append(harPair(QString::fromLatin1(name), QString::fromLatin1(value)));
        if (name.compare("Content-Type", Qt::CaseInsensitive) == 0)
            mediaType = QString::fromLatin1(value);
    }
    QJsonObject body{{u"mimeType"_s, mediaType}, {u"text"_s, harBodyText(message.body, content)}};
    if (bodyMember == "content"_L1)
        body[u"size"_s] = message.body.size();
    return {{u"httpVersion"_s, u"HTTP/1.1"_s},
            {u"cookies"_s, QJsonArray()},
            {u"headers"_s, headers},
            {u"headersSize"_s, -1},
            {u"bodySize"_s, message.body.size()},
            {bodyMember, body}};
}

QJsonObject harEntry(const HttpExchange &exchange, HarContent content)
{
    QJsonArray query;
    for (const auto &[name, value] : QUrlQuery(exchange.url).queryItems(QUrl::FullyDecoded))
        query.append(harPair(name, value));
    QJsonObject request = harMessage(exchange.request, u"postData"_s, content);
    if (exchange.request.body.isEmpty())
        request.remove(u"postData"_s);
    request[u"method"_s] = QString::fromLatin1(exchange.method);
    request[u"url"_s] = exchange.url.toString(QUrl::FullyEncoded);
    request[u"queryString"_s] = query;

    QJsonObject response = harMessage(exchange.response, u"content"_s, content);
    response[u"status"_s] = exchange.status;
    response[u"statusText"_s] = QString();
    response[u"redirectURL"_s] = QString();
    if (!exchange.duration)
        response[u"_error"_s] = u"the request is in flight"_s;
    else if (!exchange.error.isEmpty())
        response[u"_error"_s] = exchange.error;

    QJsonArray faults;
    for (const Fault &fault : exchange.faults)
        faults.append(fault.toText());
    const qint64 milliseconds = exchange.duration.value_or(Milliseconds()).count();
    return {{u"startedDateTime"_s, toUtcDateTime(exchange.startedAt).toString(Qt::ISODateWithMs)},
            {u"time"_s, milliseconds},
            {u"request"_s, request},
            {u"response"_s, response},
            {u"cache"_s, QJsonObject()},
            {u"timings"_s, QJsonObject{{u"send"_s, 0}, {u"wait"_s, milliseconds}, {u"receive"_s, 0}}},
            {u"_faults"_s, faults},
            {u"_copy"_s, exchange.isCopy},
            {u"_replayed"_s, exchange.replayedCount}};
}

} // namespace

QByteArray toHar(const QList<HttpExchange> &exchanges, HarContent content)
{
    QJsonArray entries;
    for (const HttpExchange &exchange : exchanges)
        entries.append(harEntry(exchange, content));
    const QJsonObject creator{{u"name"_s, QCoreApplication::applicationName()},
                              {u"version"_s, QCoreApplication::applicationVersion()}};
    const QJsonObject log{{u"version"_s, u"1.2"_s}, {u"creator"_s, creator}, {u"entries"_s, entries}};
    const QByteArray json = QJsonDocument(QJsonObject{{u"log"_s, log}}).toJson();
    return content == HarContent::Complete ? json : withoutNameBasedIds(json);
}

} // namespace daybook

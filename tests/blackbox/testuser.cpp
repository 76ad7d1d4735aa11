#include "tests/blackbox/testuser.h"

#include <QJsonDocument>
#include <QUuid>

namespace daybook {
namespace {

QByteArray entryMembers(const QByteArray &value)
{
    return singleQuotedJson(
               "'schemaVersion':2,'fields':{'tracker':'019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a11',"
               "'date':'2026-01-13','time':'2026-01-13T09:10:00+09:00','label':'','note':'caf\303\251',"
               "'values':{'value':{'number':") +
           value + "}}}";
}

} // namespace

QByteArray Request::toBytes() const
{
    QByteArray head = method + ' ' + target + " HTTP/1.1\r\nHost: daybook\r\n" + extraHeaders;
    if (!key.isEmpty())
        head += "Idempotency-Key: " + key + "\r\n";
    if (!ifMatch.isEmpty())
        head += "If-Match: " + ifMatch + "\r\n";
    if (!body.isEmpty() && !contentType.isEmpty())
        head += "Content-Type: " + contentType + "\r\n";
    if (!body.isEmpty())
        head += "Content-Length: " + QByteArray::number(body.size()) + "\r\n";
    return head + "\r\n" + body;
}

QByteArray singleQuotedJson(QByteArray text) { return text.replace('\'', '"'); }

Request postEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &value)
{
    return {.key = key, .body = singleQuotedJson("{'id':'") + entry + "\"," + entryMembers(value) + '}'};
}

Request putEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version,
                 const QByteArray &value)
{
    return {.method = "PUT",
            .target = "/v1/collections/entries/records/" + entry,
            .key = key,
            .ifMatch = '"' + version + '"',
            .body = '{' + entryMembers(value) + '}'};
}

Request deleteEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version)
{
    return {.method = "DELETE",
            .target = "/v1/collections/entries/records/" + entry,
            .key = key,
            .ifMatch = '"' + version + '"'};
}

Request getEntry(const QByteArray &entry)
{
    return {.method = "GET", .target = "/v1/collections/entries/records/" + entry};
}

QByteArray newId() { return QUuid::createUuid().toByteArray(QUuid::WithoutBraces); }

QJsonObject jsonBody(const server::RawResponse &reply)
{
    return QJsonDocument::fromJson(reply.body).object();
}

TestUser::TestUser(const QUrl &server) : m_server(server)
{
    const QByteArray account = singleQuotedJson("{'username':'") + newId() +
                               singleQuotedJson("','password':'unspeakable password'}");
    send({.target = "/v1/accounts", .body = account});
    const server::RawResponse reply = send({.target = "/v1/sessions", .body = account});
    m_session = jsonBody(reply);
    if (reply.status != 201)
        qFatal("Cannot sign in: %s", reply.body.constData());
    m_authHeaders =
        "Authorization: Bearer " + m_session[QLatin1StringView("accessToken")].toString().toLatin1() +
        "\r\nDaybook-Account: " +
        m_session[QLatin1StringView("account")][QLatin1StringView("accountId")].toString().toLatin1() +
        "\r\n";
}

server::RawResponse TestUser::send(const Request &request) const
{
    server::RawClient client(m_server);
    client.send(serialize(request));
    return client.receive();
}

QByteArray TestUser::serialize(Request request) const
{
    request.extraHeaders += m_authHeaders;
    return request.toBytes();
}

} // namespace daybook

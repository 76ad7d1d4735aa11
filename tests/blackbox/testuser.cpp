#include "tests/blackbox/testuser.h"

#include <QJsonDocument>
#include <QUuid>

namespace daybook {
namespace {

QByteArray content(const QByteArray &value)
{
    return json("'schemaVersion':1,'recordedAt':'2026-01-13T09:10:00+09:00','category':'','note':'"
                "caf\303\251',"
                "'value':") +
           value;
}

} // namespace

QByteArray Request::bytes() const
{
    QByteArray head = method + ' ' + target + " HTTP/1.1\r\nHost: daybook\r\n" + lines;
    if (!key.isEmpty())
        head += "Idempotency-Key: " + key + "\r\n";
    if (!ifMatch.isEmpty())
        head += "If-Match: " + ifMatch + "\r\n";
    if (!body.isEmpty() && !type.isEmpty())
        head += "Content-Type: " + type + "\r\n";
    if (!body.isEmpty())
        head += "Content-Length: " + QByteArray::number(body.size()) + "\r\n";
    return head + "\r\n" + body;
}

QByteArray json(const char *text) { return QByteArray(text).replace('\'', '"'); }

Request postEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &value)
{
    return {.key = key, .body = json("{'clientEntryId':'") + entry + "\"," + content(value) + '}'};
}

Request putEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version,
                 const QByteArray &value)
{
    return {.method = "PUT",
            .target = "/v1/entries/" + entry,
            .key = key,
            .ifMatch = '"' + version + '"',
            .body = '{' + content(value) + '}'};
}

Request deleteEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version)
{
    return {.method = "DELETE", .target = "/v1/entries/" + entry, .key = key, .ifMatch = '"' + version + '"'};
}

Request getEntry(const QByteArray &entry) { return {.method = "GET", .target = "/v1/entries/" + entry}; }

QByteArray newId() { return QUuid::createUuid().toByteArray(QUuid::WithoutBraces); }

QJsonObject objectIn(const Reply &reply) { return QJsonDocument::fromJson(reply.body).object(); }

Somebody::Somebody(const QUrl &server) : m_server(server)
{
    const QByteArray account = json("{'username':'") + newId() + json("','password':'unspeakable password'}");
    ask({.target = "/v1/accounts", .body = account});
    const Reply reply = ask({.target = "/v1/sessions", .body = account});
    m_session = objectIn(reply);
    if (reply.status != 201)
        qFatal("Nobody can sign in: %s", reply.body.constData());
    m_identity =
        "Authorization: Bearer " + m_session[QLatin1StringView("accessToken")].toString().toLatin1() +
        "\r\nDaybook-Account: " +
        m_session[QLatin1StringView("account")][QLatin1StringView("accountId")].toString().toLatin1() +
        "\r\n";
}

Reply Somebody::ask(const Request &request) const
{
    RawClient client(m_server);
    client.send(bytes(request));
    return client.receive();
}

QByteArray Somebody::bytes(Request request) const
{
    request.lines += m_identity;
    return request.bytes();
}

} // namespace daybook

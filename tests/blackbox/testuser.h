#pragma once

#include "tests/sync/server/rawclient.h"

#include <QJsonObject>

namespace daybook {

/// A request as a client writes it; what is empty is left out.
struct Request
{
    QByteArray method = "POST";
    QByteArray target = "/v1/entries";
    QByteArray key = {};
    QByteArray ifMatch = {};
    QByteArray body = {};
    QByteArray contentType = "application/json";
    QByteArray extraHeaders = {}; ///< of the header, each with its end

    QByteArray toBytes() const;
};

/// Requests for the entry \p entry; each value is written as it is given.
Request postEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &value);
Request putEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version,
                 const QByteArray &value);
Request deleteEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version);
Request getEntry(const QByteArray &entry);

/// \p text with JSON's marks in place of single quotes.
QByteArray singleQuotedJson(const char *text);
QByteArray newId();
QJsonObject jsonBody(const server::RawResponse &reply);

/// Somebody with an account and a session of its own.
class TestUser
{
public:
    explicit TestUser(const QUrl &server);

    /// On a connection of its own.
    server::RawResponse send(const Request &request) const;
    /// \p request with who is asking.
    QByteArray serialize(Request request) const;
    QByteArray authHeaders() const { return m_authHeaders; }
    QJsonObject session() const { return m_session; }

private:
    const QUrl m_server;
    QJsonObject m_session;
    QByteArray m_authHeaders; // header lines
};

} // namespace daybook

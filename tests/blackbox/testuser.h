#pragma once

#include "tests/app/server/rawclient.h"

#include <QJsonObject>

namespace daybook {

/// An HTTP request. Headers with an empty value are omitted.
struct Request
{
    QByteArray method = "POST";
    QByteArray target = "/v1/collections/entries/records";
    QByteArray key = {};
    QByteArray ifMatch = {};
    QByteArray body = {};
    QByteArray contentType = "application/json";
    QByteArray extraHeaders = {}; ///< Header lines, each terminated by CRLF.

    QByteArray toBytes() const;
};

/// These functions build requests for \p entry. They insert each argument verbatim, without validation.
Request postEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &value);
Request putEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version,
                 const QByteArray &value);
Request deleteEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version);
Request getEntry(const QByteArray &entry);

/// Returns \p text with each single quote replaced by a double quote.
QByteArray singleQuotedJson(QByteArray text);
QByteArray newId();
QJsonObject jsonBody(const server::RawResponse &reply);

/// A user with a newly registered account and a session.
class TestUser
{
public:
    explicit TestUser(const QUrl &server);

    /// Sends \p request on a new connection and waits for the response.
    server::RawResponse send(const Request &request) const;
    /// Returns the bytes of \p request with the authentication headers added.
    QByteArray serialize(Request request) const;
    QByteArray authHeaders() const { return m_authHeaders; }
    QJsonObject session() const { return m_session; }

private:
    const QUrl m_server;
    QJsonObject m_session;
    QByteArray m_authHeaders;
};

} // namespace daybook

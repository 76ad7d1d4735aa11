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
    QByteArray type = "application/json";
    QByteArray lines = {}; ///< of the header, each with its end

    QByteArray bytes() const;
};

/// Requests for the entry \p entry; each value is written as it is given.
Request postEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &value);
Request putEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version,
                 const QByteArray &value);
Request deleteEntry(const QByteArray &entry, const QByteArray &key, const QByteArray &version);
Request getEntry(const QByteArray &entry);

/// \p text with JSON's marks in place of single quotes.
QByteArray json(const char *text);
QByteArray newId();
QJsonObject objectIn(const Reply &reply);

/// Somebody with an account and a session of its own.
class Somebody
{
public:
    explicit Somebody(const QUrl &server);

    /// On a connection of its own.
    Reply ask(const Request &request) const;
    /// \p request with who is asking.
    QByteArray bytes(Request request) const;
    QByteArray identity() const { return m_identity; }
    QJsonObject session() const { return m_session; }

private:
    const QUrl m_server;
    QJsonObject m_session;
    QByteArray m_identity; // header lines
};

} // namespace daybook

#pragma once

#include <QJsonDocument>
#include <QJsonValue>
#include <QNetworkReply>

namespace minimal {

/// Returns a request that sends JSON to \p path on \p server.
inline QNetworkRequest jsonRequest(const QUrl &server, const QString &path)
{
    QNetworkRequest request(QUrl(server.toString(QUrl::StripTrailingSlash) + path));
    request.setHeader(QNetworkRequest::ContentTypeHeader, QByteArray("application/json"));
    request.setTransferTimeout(10'000);
    // A redirect could take the token or the password to another server.
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    return request;
}

/// Reads the body of a finished \p reply. Returns a null document if the body is missing or incomplete.
inline QJsonDocument responseBody(QNetworkReply &reply)
{
    return reply.isOpen() ? QJsonDocument::fromJson(reply.readAll()) : QJsonDocument();
}

/// Returns why a request failed, preferably from the server's error in \p body.
inline QString errorText(const QNetworkReply &reply, const QJsonDocument &body)
{
    if (const QString text = body[u"detail"].toString(body[u"code"].toString()); !text.isEmpty())
        return text;
    const bool hasError = reply.error() != QNetworkReply::NoError;
    return hasError ? reply.errorString() : QStringLiteral("Unexpected response");
}

} // namespace minimal

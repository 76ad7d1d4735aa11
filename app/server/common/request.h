#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <functional>
#include <optional>
#include <utility>

namespace daybook::server {

/// The maximum body size of a request other than a batch. Larger requests fail with 413.
inline constexpr qint64 maxRequestBodyBytes = 64 * 1024;

/// An HTTP request, independent of the transport.
struct ServerRequest
{
    QByteArray method;
    QByteArray target;                                ///< path and query, not decoded
    QList<std::pair<QByteArray, QByteArray>> headers; ///< in order; repeated headers are not joined
    QByteArray body;
    QString clientKey;    ///< client key for rate limits and the access log
    bool isLocal = false; ///< comes from a program on this machine that is not a proxy

    /// Returns the values of all headers called \p name, ignoring case.
    QList<QByteArray> headerValues(const char *name) const;
};

/// An HTTP response, independent of the transport. HttpServer adds `Daybook-Protocol`, `Cache-Control`,
/// `Date` and `Content-Length`.
struct ServerResponse
{
    int status = 200;
    QByteArray contentType; ///< empty if there is no body
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
};

using ResponseCallback = std::function<void(ServerResponse)>;

} // namespace daybook::server

#pragma once

#include "sync/core/account/servercertificate.h"
#include "sync/core/clock.h"
#include "sync/core/inspection/requestpurpose.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>

class QNetworkRequest;

namespace daybook {

/// The default timeout for a request, from connecting until the last byte of the response.
inline constexpr Milliseconds requestTimeout = std::chrono::seconds(30);
/// The default limit for the size of a response body. A larger response is aborted and reported as NoReply.
inline constexpr qint64 maximumReplyBytes = 1024 * 1024;

/// An HTTP request. The URL is absolute, and the caller sets all headers, including any Authorization header.
struct TransportRequest
{
    QByteArray method; ///< GET, POST, PUT, DELETE
    QUrl url;
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
    Milliseconds timeout = requestTimeout;
    RequestPurpose purpose{};
    /// Allows a compressed response. Leave it false if the ETag matters, because a proxy may then change it.
    bool acceptsCompression = false;
    qint64 maxReplyBytes = maximumReplyBytes;

    /// Returns the value of the first header called \p name, ignoring case, or a null array if there is none.
    QByteArray header(const char *name) const;
};

/// An HTTP response, or the reason why none was received.
struct TransportReply
{
    enum class Completion {
        Complete,     ///< the status line, the headers and the whole body were received
        NotConnected, ///< nothing was sent because of a connection, DNS, TLS or proxy error
        NoReply,      ///< possibly sent, but the response is missing, truncated or too large
        Aborted,      ///< aborted by the client
    };

    Completion completion = Completion::NoReply;
    int status = 0; ///< 0 if no status line was received
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
    QString errorText;                                       ///< for the log and the attempt history
    std::optional<ServerCertificate> untrustedCertificate{}; ///< set if it prevented the request
    bool isProxyFailure = false; ///< the connection through a configured proxy failed

    /// Returns the value of the header called \p name, ignoring case, or no value if it is missing or
    /// repeated.
    std::optional<QByteArray> header(const char *name) const;
    /// Returns true if the request may have failed because the connection is too slow for its size.
    bool mayHaveTimedOut() const { return status == 408 || completion == Completion::NoReply; }
};

/// Returns the reply for a request that timed out. It omits any partially received response.
TransportReply timeoutReply(TransportReply::Completion completion = TransportReply::Completion::NoReply);

/// A handle for a request in flight.
///
/// Destroying it aborts the request without calling the handler. The handler itself may destroy it.
class TransportCall
{
public:
    virtual ~TransportCall() = default;
};

/// The interface for sending HTTP requests. Tests substitute a fake.
///
/// Use a transport only in the thread that created it.
class DAYBOOKSYNC_EXPORT Transport
{
public:
    using Handler = std::function<void(const TransportReply &)>;

    virtual ~Transport() = default;
    /// Sends \p request and calls \p handler exactly once, unless the returned call is destroyed first.
    ///
    /// The handler runs from the event loop, never within send(), and must not destroy the transport.
    [[nodiscard]] virtual std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                              Handler handler) = 0;
    /// Calls send() and discards the response if its Daybook-Account header differs from that of \p request,
    /// which can happen behind a shared cache. \p handler then receives Completion::NoReply without headers
    /// or body. Accepts a response without the header, such as an authentication failure.
    [[nodiscard]] std::unique_ptr<TransportCall> sendForAccount(const TransportRequest &request,
                                                                Handler handler);
    /// Returns true if several operations may be sent in one batch request.
    virtual bool supportsBatches() const { return false; }
};

/// Returns a transport that wraps the given transport, for example to log requests or to simulate faults.
using TransportDecorator = std::function<std::unique_ptr<Transport>(std::unique_ptr<Transport>)>;
/// Creates a transport in the thread that will use it.
using TransportFactory = std::function<std::unique_ptr<Transport>()>;
/// See AccountOptions::prepareRequest.
using RequestHook = std::function<void(QNetworkRequest &)>;

} // namespace daybook

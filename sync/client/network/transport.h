#pragma once

#include "sync/core/clock.h"
#include "sync/core/servercertificate.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>

namespace daybook {

/// How long one exchange may take: connect, send, receive to the last byte.
inline constexpr Milliseconds requestTimeout = std::chrono::seconds(30);

/// A request as handed to the network. `url` is absolute; headers hold all there is, Authorization too.
struct TransportRequest
{
    QByteArray method; ///< GET, POST, PUT, DELETE
    QUrl url;
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
    Milliseconds timeout = requestTimeout;

    /// The value of the first header line of that name (case-insensitive); null where there is none.
    QByteArray header(const char *name) const;
};

/// How an exchange ended.
struct TransportReply
{
    enum class Completion {
        Complete,     ///< status line, headers and the whole body are here
        NotConnected, ///< nothing can have been sent: no connection, DNS, TLS, proxy
        NoReply, ///< it may have been sent; no complete answer (deadline, connection lost, cut or oversized
                 ///< body)
        Aborted, ///< ended by this program
    };

    Completion completion = Completion::NoReply;
    int status = 0; ///< 0 where no status line came
    QList<std::pair<QByteArray, QByteArray>> headers;
    QByteArray body;
    QString errorText; ///< the network's own words, for the log and the attempt's detail
    std::optional<ServerCertificate> untrustedCertificate{}; ///< for its sake nothing was sent

    /// The value of the only header line of that name (case-insensitive); empty where there is none or there
    /// are several.
    std::optional<QByteArray> header(const char *name) const;
};

/// What is told of an exchange whose deadline came first: without the head, since what had come until then
/// says nothing.
TransportReply timeoutReply(TransportReply::Completion completion = TransportReply::Completion::NoReply);

/// One exchange under way. Destroying it aborts it without calling the handler; allowed in the handler too.
class TransportCall
{
public:
    virtual ~TransportCall() = default;
};

/// Seam: requests out, replies in. **Thread:** the one that made it; handlers are called from its event loop,
/// exactly once per request and never from inside send(); a handler must not destroy the transport.
class Transport
{
public:
    using Handler = std::function<void(const TransportReply &)>;

    virtual ~Transport() = default;
    [[nodiscard]] virtual std::unique_ptr<TransportCall> send(const TransportRequest &request,
                                                              Handler handler) = 0;
    /// Calls send() and discards the response if its Daybook-Account header differs from that of \p request,
    /// which can happen behind a shared cache. \p handler then receives End::NoReply without headers or body.
    /// Accepts a response without the header, because older servers do not send it.
    [[nodiscard]] std::unique_ptr<TransportCall> sendForAccount(const TransportRequest &request,
                                                                Handler handler);
    /// Whether several operations may go out as one request.
    virtual bool supportsBatches() const { return false; }
};

} // namespace daybook

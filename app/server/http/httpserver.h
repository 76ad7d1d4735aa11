#pragma once

#include "app/server/common/request.h"
#include "app/server/http/addressrange.h"
#include "sync/internal/protocol/batchmessages.h"

#include <DaybookSync/Result>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

namespace daybook::server {

/// Size, time and connection limits of an HttpServer.
struct HttpLimits
{
    std::size_t maxUriBytes = 2 * 1024;
    std::size_t maxHeaderBytes = 8 * 1024; ///< including the request line
    std::size_t maxBodyBytes = maxRequestBodyBytes;
    std::size_t maxBatchBytes = maximumBatchBytes; ///< replaces maxBodyBytes for batches and entries
    std::size_t maxLargeBodies = 100;              ///< concurrent bodies over maxBodyBytes
    std::size_t maxLargeResponses = 300;           ///< unsent responses over maxBodyBytes
    std::chrono::milliseconds requestTimeout = std::chrono::seconds(10); ///< to receive a whole request
    std::chrono::milliseconds idleTimeout = std::chrono::seconds(30);    ///< between requests
    std::chrono::milliseconds writeTimeout = std::chrono::seconds(30);   ///< to send a whole response
    std::chrono::milliseconds lingerTimeout = std::chrono::seconds(2);   ///< after the last response
    std::size_t maxConnections = 10'000;
    std::size_t maxConnectionsPerAddress = 2'000;
};

/// The listening address, TLS files and callbacks of an HttpServer.
struct HttpOptions
{
    QString host = QStringLiteral("127.0.0.1"); ///< an IP address
    quint16 port = 0;                           ///< 0 selects a free port
    QString tlsCertificate = {};                ///< PEM file with the full chain; empty for plain HTTP
    QString tlsKey = {};                        ///< PEM file
    QList<AddressRange> trustedProxies = {};    ///< the peers whose `X-Forwarded-For` header is trusted
    QByteArrayList allowedOrigins = {};         ///< the values of `Origin` that get CORS headers
    HttpLimits limits = {};
    QString addressOption = QStringLiteral("--listen"); ///< the option to suggest if listening fails

    /// Returns the DER certificate for a new connection, which must have the key `tlsKey`, or an empty array
    /// for `tlsCertificate`. The server name is empty unless the client has sent one. Called from an I/O
    /// thread. Optional.
    std::function<QByteArray(const QString &serverName, const QString &localAddress)> selectCertificate = {};
    /// Called from an I/O thread for each request that is rejected before it reaches the handler. Optional.
    std::function<void(const Problem &, const QString &peer)> requestRejected = {};
    /// Called from an I/O thread when the number of open connections changes. Optional.
    std::function<void(std::size_t count)> connectionsChanged = {};
};

/// Returns whether \p host is a loopback address, or nothing if it is not an IP address.
std::optional<bool> isLoopback(const QString &host);

/// Handles a request. Called from the I/O threads; must call the callback exactly once, from any thread.
using HttpHandler = std::function<void(ServerRequest, ResponseCallback)>;

/// An HTTP/1.1 server that handles sockets, TLS, framing, limits and timeouts, and passes requests to a
/// handler.
///
/// The requests of a connection are handled one at a time, in order. A malformed request is rejected and its
/// connection closed, so that the remaining bytes cannot be mistaken for another request.
///
/// Call all functions from the creating thread. The handler is not called after drain() or the destructor
/// returns, and later responses are safely dropped.
class HttpServer
{
public:
    /// Starts serving. Fails if the address or the TLS files cannot be used.
    static Result<std::unique_ptr<HttpServer>> listen(const HttpOptions &options, HttpHandler handler);
    /// Closes all connections without waiting for responses.
    ~HttpServer();

    /// Returns the URL with the bound port, such as `http://127.0.0.1:8640`.
    QString url() const;

    /// Reads the certificate and the key again, and uses them for new connections. Open connections are not
    /// affected. On failure, the previous certificate stays in use. Does nothing without TLS or after
    /// drain().
    Result<void> reloadCertificate();

    /// Stops accepting connections, waits up to \p gracePeriod for active requests, and then closes all
    /// connections.
    void drain(std::chrono::milliseconds gracePeriod);

private:
    struct Private;
    explicit HttpServer(std::unique_ptr<Private> d);

    std::unique_ptr<Private> d;
};

} // namespace daybook::server

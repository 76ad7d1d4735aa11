#pragma once

#include "sync/core/result.h"
#include "sync/protocol/batchmessages.h"
#include "sync/server/common/request.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

namespace daybook::server {

/// What one client may take of the server, in bytes, time and connections.
struct HttpLimits
{
    std::size_t maxUriBytes = 2 * 1024;
    std::size_t maxHeaderBytes = 8 * 1024; ///< request line included
    std::size_t maxBodyBytes = maxRequestBodyBytes;
    std::size_t maxBatchBytes = maximumBatchBytes; ///< the same for `POST /v1/batch`
    std::size_t maxLargeBodies = 100;              ///< at a time, over maxBodyBytes each; half
                                                   ///< of them from one address
    std::size_t maxLargeResponses = 300;           ///< the same, until they are read
    std::chrono::milliseconds requestTimeout = std::chrono::seconds(10); ///< from its first byte to its last
    std::chrono::milliseconds idleTimeout = std::chrono::seconds(30);    ///< between two requests
    std::chrono::milliseconds writeTimeout = std::chrono::seconds(30);   ///< for one whole reply
    std::chrono::milliseconds lingerTimeout =
        std::chrono::seconds(2); ///< after the last reply, for it to be read
    std::size_t maxConnections = 10'000;
    std::size_t maxConnectionsPerAddress = 2'000;
};

struct HttpOptions
{
    QString host = QStringLiteral("127.0.0.1"); ///< an IP address
    quint16 port = 0;                           ///< 0 takes a free one
    QString tlsCertificate = {};                ///< PEM file, the whole chain; empty: plain HTTP
    QString tlsKey = {};                        ///< PEM file
    QString trustedProxy = {}; ///< IP address of one that says in `X-Forwarded-For` who asks; empty: none
    HttpLimits limits = {};

    // Called from the server's threads; may be empty.
    std::function<void(const Problem &, const QString &peer)> requestRejected =
        {}; ///< answered without the handler
    std::function<void(std::size_t count)> connectionsChanged = {};
};

/// Whether only programs of this computer reach \p host; empty when it is no IP address.
std::optional<bool> isLoopback(const QString &host);

/// What answers the requests: called from the server's threads, and answers from any thread, once.
using HttpHandler = std::function<void(ServerRequest, ResponseCallback)>;

/// The HTTP/1.1 front: sockets, framing, limits and deadlines; what a request means is the handler's matter.
/// Requests of one connection are handed over one at a time and answered in their order. Whatever is
/// malformed is answered here and the connection closed, so that no byte behind it is taken for a request.
/// **Thread:** all functions from the one that made it. **Ends:** once drain() or the destructor has
/// returned, the handler is not called any more; replies that come later are dropped, at any time safely.
class HttpServer
{
public:
    /// Listens and serves from now on.
    static Result<std::unique_ptr<HttpServer>> listen(const HttpOptions &options, HttpHandler handler);
    /// Cuts every connection that is still there.
    ~HttpServer();

    /// Such as `http://127.0.0.1:8640` (or `https:`), with the port that was taken.
    QString url() const;

    /// Stops accepting, lets requests that have begun be answered for at most \p grace, then cuts the rest.
    void drain(std::chrono::milliseconds grace);

private:
    struct Private;
    explicit HttpServer(std::unique_ptr<Private> d);

    std::unique_ptr<Private> d;
};

} // namespace daybook::server

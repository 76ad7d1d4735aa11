#pragma once

#include "app/server/http/beastconversion.h"
#include "app/server/http/bufferquota.h"
#include "app/server/http/connectionregistry.h"
#include "app/server/http/httpstream.h"
#include "app/server/http/requestframing.h"
#include "sync/internal/protocol/problem.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>

#include <memory>
#include <optional>

namespace daybook::server {

/// The state shared by all connections of a server.
struct HttpContext
{
    HttpContext(const HttpOptions &options, std::optional<boost::asio::ssl::context> tlsContext,
                HttpHandler httpHandler, std::weak_ptr<boost::asio::io_context> ioContext)
        : limits(options.limits),
          allowedOrigins(options.allowedOrigins),
          selectCertificate(options.selectCertificate),
          requestRejected(options.requestRejected),
          handler(std::move(httpHandler)),
          io(std::move(ioContext)),
          tls(std::move(tlsContext)),
          registry(options.limits, options.connectionsChanged),
          largeBodies(options.limits.maxLargeBodies),
          largeResponses(options.limits.maxLargeResponses)
    {
    }

    const HttpLimits limits;
    const QByteArrayList allowedOrigins;
    const decltype(HttpOptions::selectCertificate) selectCertificate;
    const std::function<void(const Problem &, const QString &)> requestRejected;
    const HttpHandler handler;
    const std::weak_ptr<boost::asio::io_context> io;
    /// Empty for plain HTTP. Replaced on the acceptor's strand, so a connection may use it only in its
    /// constructor.
    std::optional<boost::asio::ssl::context> tls;
    ConnectionRegistry registry;
    BufferQuota largeBodies;
    BufferQuota largeResponses;
};

/// A client connection. Reads a request, passes it to the handler and writes the response before reading the
/// next request.
///
/// The phases are Idle, Reading, Handling and Writing, and then Idle again. A rejected or timed-out request
/// skips Handling. After its last response, the connection enters Lingering and closes.
///
/// Runs on its socket's strand; finish() and abort() are thread-safe. The object is kept alive by its pending
/// read or write, or by the handler's response callback.
class HttpConnection : public std::enable_shared_from_this<HttpConnection>
{
public:
    /// \p socket must run on a strand.
    HttpConnection(HttpStream::Socket socket, QString peerAddress, std::shared_ptr<HttpContext> context);
    ~HttpConnection();

    void start();
    /// Closes the connection after the active request, or immediately if it is idle.
    void finish();
    /// Closes the connection immediately.
    void abort();

private:
    enum class Phase { Idle, Reading, Handling, Writing, Lingering };

    static int useSelectedCertificate(SSL *tls, void *connection);
    void awaitRequest();
    void readHeader();
    void receive(std::size_t maxBytes, void (HttpConnection::*next)());
    void parseHeader();
    bool reserveBodyBuffer(std::size_t limit);
    void sendContinue();
    void readBody();
    void handle();
    void reject(const Problem &problem);
    bool reserveResponseBuffer(const ServerResponse &response);
    void write(ServerResponse response);
    void linger();
    void discardInput();
    void close();

    void startDeadline(std::chrono::milliseconds timeout);
    void awaitDeadline(std::chrono::milliseconds timeout);
    void stopDeadline();
    void handleDeadline();
    bool handleReadTimeout();

    const std::shared_ptr<HttpContext> m_context;
    HttpStream m_stream;
    HttpStream::Socket &m_socket; // the TCP socket of m_stream
    boost::asio::steady_timer m_deadline;
    const QString m_peerAddress; ///< empty for a trusted proxy
    QString m_clientKey;         ///< client key of the current request
    QByteArray m_origin;         ///< the Origin header of the current request
    boost::beast::flat_buffer m_buffer;
    std::optional<BodyParser> m_parser;
    ServerRequest m_request;
    ResponseOptions m_responseOptions;
    HttpResponse m_response;
    std::shared_ptr<BufferQuota> m_largeBodySlot;
    std::shared_ptr<BufferQuota> m_largeResponseSlot;
    Phase m_phase = Phase::Idle;
    bool m_isPeerOnThisMachine = false;
    bool m_deadlineExpired = false;
    bool m_finishing = false;
};

} // namespace daybook::server

#include "app/server/http/httpconnection.h"

#include "app/server/common/response.h"
#include "app/server/http/clientaddress.h"
#include "app/server/http/requestframing.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/write.hpp>

#include <algorithm>
#include <utility>

namespace net = boost::asio;
namespace http = boost::beast::http;
using boost::beast::error_code;

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t readChunkSize = 4096;

std::string_view bufferedInput(const boost::beast::flat_buffer &buffer)
{
    return {static_cast<const char *>(buffer.data().data()), buffer.size()};
}

/// Sends the TCP acknowledgment that the kernel would delay for 40 ms. A client that uses Nagle's algorithm
/// (RFC 896), such as QNetworkAccessManager, holds back the end of a body until its header is acknowledged.
void acknowledgeNow([[maybe_unused]] HttpStream::Socket &socket)
{
#ifdef TCP_QUICKACK
    const int enabled = 1;
    setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_QUICKACK, &enabled, sizeof enabled);
#endif
}

bool isPeerOnThisMachine(const HttpStream::Socket &socket)
{
    error_code peerError;
    error_code ownError;
    const net::ip::address peer = socket.remote_endpoint(peerError).address();
    const net::ip::address own = socket.local_endpoint(ownError).address();
    return !peerError && !ownError && isSameMachine(peer.to_string(), own.to_string());
}

/// Returns the address that the peer of \p socket has connected to. An IPv4 address has its usual form.
QString localAddressOf(const HttpStream::Socket &socket)
{
    error_code ignored;
    const QString address = QString::fromStdString(socket.local_endpoint(ignored).address().to_string());
    return address.contains(u'.') ? address.section(u':', -1) : address;
}

/// Returns the response to a CORS preflight request. The wildcard does not cover Authorization.
ServerResponse preflightResponse()
{
    return {204,
            {},
            {{"Access-Control-Allow-Methods", "GET, POST, PUT, DELETE"},
             {"Access-Control-Allow-Headers", "Authorization, *"},
             {"Access-Control-Max-Age", "7200"}},
            {}};
}

void addCorsHeaders(ServerResponse &response, const QByteArray &origin, const QByteArrayList &allowedOrigins)
{
    if (!allowedOrigins.isEmpty())
        response.headers.emplaceBack("Vary", "Origin");
    if (!allowedOrigins.contains(origin))
        return;
    response.headers.emplaceBack("Access-Control-Allow-Origin", origin);
    response.headers.emplaceBack("Access-Control-Expose-Headers", "*"); // Valid without cookies.
}

/// Keeps a connection alive until its response arrives. The member order matters: the connection's socket
/// must be destroyed before the io_context.
struct ResponseTarget
{
    std::shared_ptr<net::io_context> io;
    std::shared_ptr<HttpConnection> connection;
};

} // namespace

HttpConnection::HttpConnection(HttpStream::Socket socket, QString peerAddress,
                               std::shared_ptr<HttpContext> context)
    : m_context(std::move(context)),
      m_stream(std::move(socket), m_context->tls ? &*m_context->tls : nullptr),
      m_socket(m_stream.socket()),
      m_deadline(m_socket.get_executor()),
      m_peerAddress(std::move(peerAddress)),
      m_buffer(m_context->limits.maxHeaderBytes + readChunkSize)
{
}

HttpConnection::~HttpConnection() { m_context->registry.remove(this); }

/// Applies HttpOptions::selectCertificate during the handshake of \p connection. Returns 1 to continue.
int HttpConnection::useSelectedCertificate(SSL *tls, void *connection)
{
    const auto *self = static_cast<const HttpConnection *>(connection);
    const QByteArray certificate = self->m_context->selectCertificate(
        QString::fromLatin1(SSL_get_servername(tls, TLSEXT_NAMETYPE_host_name)),
        localAddressOf(self->m_socket));
    const auto *bytes = reinterpret_cast<const unsigned char *>(certificate.constData());
    return certificate.isEmpty() ? 1 : SSL_use_certificate_ASN1(tls, bytes, int(certificate.size()));
}

void HttpConnection::start()
{
    net::dispatch(m_socket.get_executor(), [self = shared_from_this()] {
        error_code ignored;
        self->m_socket.set_option(net::ip::tcp::no_delay(true), ignored);
        self->m_isPeerOnThisMachine = isPeerOnThisMachine(self->m_socket);
        if (SSL *tls = self->m_stream.tlsHandle(); tls && self->m_context->selectCertificate)
            SSL_set_cert_cb(tls, useSelectedCertificate, self.get());
        self->startDeadline(self->m_context->limits.requestTimeout);
        self->m_stream.async_handshake([self](error_code error) {
            if (error || self->m_deadlineExpired)
                return self->close();
            self->awaitRequest();
        });
    });
}

void HttpConnection::finish()
{
    net::post(m_socket.get_executor(), [self = shared_from_this()] {
        self->m_finishing = true;
        if (self->m_phase == Phase::Idle)
            self->close();
    });
}

void HttpConnection::abort()
{
    net::post(m_socket.get_executor(), [self = shared_from_this()] { self->close(); });
}

void HttpConnection::awaitRequest()
{
    m_responseOptions = {};
    m_origin.clear();
    m_clientKey = m_peerAddress.isEmpty() ? unknownClientKey : m_peerAddress;
    m_phase = Phase::Idle;
    startDeadline(m_context->limits.idleTimeout);
    readHeader();
}

void HttpConnection::readHeader()
{
    while (bufferedInput(m_buffer).substr(0, 2) == "\r\n")
        m_buffer.consume(2); // Ignore empty lines before a request (RFC 9112, 2.2).
    if (m_phase == Phase::Idle && m_buffer.size() > 0 && bufferedInput(m_buffer) != "\r") {
        m_phase = Phase::Reading;
        startDeadline(m_context->limits.requestTimeout);
    }
    if (m_phase == Phase::Idle && m_finishing)
        return close();
    const HeaderScan scan = scanHeader(bufferedInput(m_buffer), m_context->limits);
    if (scan.problem)
        return reject(*scan.problem);
    if (scan.complete)
        return parseHeader();
    receive(readChunkSize, &HttpConnection::readHeader);
}

/// Appends up to \p maxBytes to the buffer and then calls \p next.
void HttpConnection::receive(std::size_t maxBytes, void (HttpConnection::*next)())
{
    m_stream.async_read_some(m_buffer.prepare(maxBytes),
                             [self = shared_from_this(), next](error_code error, std::size_t bytes) {
                                 if (self->handleReadTimeout())
                                     return;
                                 if (error || !self->m_socket.is_open())
                                     return self->close();
                                 self->m_buffer.commit(bytes);
                                 (self.get()->*next)();
                             });
}

void HttpConnection::parseHeader()
{
    m_parser.emplace();
    m_parser->header_limit(static_cast<std::uint32_t>(m_context->limits.maxHeaderBytes));
    const std::size_t maxBodySize = bodyLimit(bufferedInput(m_buffer), m_context->limits);
    m_parser->body_limit(maxBodySize);
    error_code error;
    m_buffer.consume(m_parser->put(m_buffer.data(), error));
    m_origin = QByteArray::fromStdString(std::string(m_parser->get()[http::field::origin]));
    if (error)
        return reject(problemFromParser(error).value_or(Problem{}));
    const auto &header = m_parser->get();
    m_responseOptions = {header.version(), m_parser->keep_alive(), header.method() == http::verb::head};
    if (const auto problem = checkFraming(header))
        return reject(*problem);

    // Copy the headers before parsing the body, so that chunked trailers cannot add to them.
    m_request = toServerRequest(header, m_peerAddress);
    m_request.isLocal = m_isPeerOnThisMachine && !isForwarded(header);
    m_clientKey = m_request.clientKey;
    if (m_parser->is_done())
        return handle();
    if (!reserveBodyBuffer(maxBodySize))
        return reject({ProblemCode::RateLimited, u"The server is handling too many large requests."_s});
    const bool expectsContinue =
        header.version() == 11 && boost::beast::iequals(header[http::field::expect], "100-continue");
    if (expectsContinue && m_buffer.size() == 0)
        return sendContinue();
    readBody();
}

/// Reserves a quota slot if the body may be large. This bounds the memory that unauthenticated clients can
/// occupy.
bool HttpConnection::reserveBodyBuffer(std::size_t limit)
{
    const std::size_t smallBodyLimit = m_context->limits.maxBodyBytes;
    if (std::min<std::size_t>(limit, m_parser->content_length().value_or(limit)) <= smallBodyLimit)
        return true;
    m_largeBodySlot = m_context->largeBodies.acquire(m_clientKey);
    return m_largeBodySlot != nullptr;
}

void HttpConnection::sendContinue()
{
    m_phase = Phase::Writing;
    static constexpr std::string_view continueResponse = "HTTP/1.1 100 Continue\r\n\r\n";
    net::async_write(m_stream, net::buffer(continueResponse),
                     [self = shared_from_this()](error_code error, std::size_t) {
                         if (self->handleReadTimeout())
                             return;
                         if (error)
                             return self->close();
                         self->m_phase = Phase::Reading;
                         self->readBody();
                     });
}

/// Reads the body in single steps that each check the deadline. A composed read could miss a cancellation
/// between two of its steps.
void HttpConnection::readBody()
{
    error_code error;
    m_buffer.consume(parseBody(*m_parser, bufferedInput(m_buffer), error));
    const std::size_t freeSpace = m_buffer.max_size() - m_buffer.size();
    if (!error && freeSpace == 0)
        error = http::error::buffer_overflow; // The buffer is full, so the chunk header can never complete.
    if (error)
        return reject(problemFromParser(error).value_or(Problem{}));
    if (m_parser->is_done()) {
        m_request.body = QByteArray::fromStdString(m_parser->get().body());
        return handle();
    }
    acknowledgeNow(m_socket);
    receive(freeSpace, &HttpConnection::readBody);
}

void HttpConnection::handle()
{
    stopDeadline();
    m_phase = Phase::Handling;
    m_parser.reset();
    if (m_request.method == "OPTIONS" && m_context->allowedOrigins.contains(m_origin))
        return write(preflightResponse());
    ResponseTarget target{m_context->io.lock(), shared_from_this()};
    m_context->handler(std::exchange(m_request, {}), [target = std::move(target)](ServerResponse response) {
        net::post(target.connection->m_socket.get_executor(),
                  [connection = target.connection, response = std::move(response)]() mutable {
                      if (connection->m_socket.is_open())
                          connection->write(std::move(response));
                  });
    });
}

void HttpConnection::reject(const Problem &problem)
{
    m_responseOptions.keepAlive = false;
    m_parser.reset();
    if (m_context->requestRejected)
        m_context->requestRejected(problem, m_clientKey);
    write(problemResponse(problem));
}

/// Reserves a quota slot if \p response is large. This bounds the memory held for clients that do not read
/// their responses.
bool HttpConnection::reserveResponseBuffer(const ServerResponse &response)
{
    if (static_cast<std::size_t>(response.body.size()) <= m_context->limits.maxBodyBytes)
        return true;
    m_largeResponseSlot = m_context->largeResponses.acquire(m_clientKey);
    return m_largeResponseSlot != nullptr;
}

void HttpConnection::write(ServerResponse response)
{
    m_phase = Phase::Writing;
    m_largeBodySlot.reset();
    if (!reserveResponseBuffer(response))
        return close(); // An error status would wrongly imply that nothing was committed.
    if (m_finishing)
        m_responseOptions.keepAlive = false;
    addCorsHeaders(response, m_origin, m_context->allowedOrigins);
    m_response = toHttpResponse(std::move(response), m_responseOptions);
    startDeadline(m_context->limits.writeTimeout);
    http::async_write(m_stream, m_response, [self = shared_from_this()](error_code error, std::size_t) {
        if (error || self->m_deadlineExpired)
            return self->close();
        self->m_response = {};
        self->m_largeResponseSlot.reset();
        if (self->m_responseOptions.keepAlive)
            self->awaitRequest();
        else
            self->linger();
    });
}

/// Discards input for a while before closing. Closing while the client is still sending would reset the
/// connection and could discard the response (RFC 9112, 9.6).
void HttpConnection::linger()
{
    m_phase = Phase::Lingering;
    startDeadline(m_context->limits.lingerTimeout);
    m_stream.async_shutdown([self = shared_from_this()](error_code) {
        if (self->m_deadlineExpired)
            return self->close();
        self->discardInput();
    });
    // async_shutdown() has already sent the TLS close_notify. Do not wait for the peer's reply.
    error_code ignored;
    m_socket.shutdown(HttpStream::Socket::shutdown_send, ignored);
}

void HttpConnection::discardInput()
{
    m_buffer.clear();
    m_socket.async_read_some(m_buffer.prepare(readChunkSize),
                             [self = shared_from_this()](error_code error, std::size_t) {
                                 if (error || self->m_deadlineExpired)
                                     return self->close();
                                 self->discardInput();
                             });
}

void HttpConnection::close()
{
    stopDeadline();
    m_largeBodySlot.reset();
    m_largeResponseSlot.reset();
    error_code ignored;
    m_socket.close(ignored);
    // Unregister now, because a pending response callback may delay the destructor.
    m_context->registry.remove(this);
}

void HttpConnection::startDeadline(std::chrono::milliseconds timeout)
{
    m_deadlineExpired = false;
    awaitDeadline(timeout);
}

void HttpConnection::awaitDeadline(std::chrono::milliseconds timeout)
{
    m_deadline.expires_after(timeout);
    // The timer must not keep the connection alive.
    m_deadline.async_wait([weak = weak_from_this()](error_code error) {
        if (const auto self = weak.lock(); self && !error)
            self->handleDeadline();
    });
}

void HttpConnection::stopDeadline()
{
    m_deadlineExpired = false;
    m_deadline.expires_at(net::steady_timer::time_point::max());
}

/// Cancels the pending read, whose handler then reports the timeout. A write is ended by closing the socket,
/// because a composed write could miss a cancellation between two of its steps. Ignores a timer that fired
/// just before it was restarted.
void HttpConnection::handleDeadline()
{
    if (m_deadline.expiry() > net::steady_timer::clock_type::now())
        return;
    const bool wasAlreadyExpired = std::exchange(m_deadlineExpired, true);
    error_code ignored;
    if (m_phase == Phase::Writing || wasAlreadyExpired) {
        m_socket.close(ignored);
        return;
    }
    m_socket.cancel(ignored);
    // TLS may already have started another read, which cancel() misses. If so, the next expiry closes the
    // socket.
    awaitDeadline(m_context->limits.lingerTimeout);
}

/// If the deadline has expired, closes an idle connection or rejects an incomplete request with 408, and
/// returns true.
bool HttpConnection::handleReadTimeout()
{
    if (!m_deadlineExpired)
        return false;
    if (m_phase == Phase::Idle)
        close();
    else
        reject({ProblemCode::RequestTimeout, u"The request was not received within %1 ms."_s.arg(
                                                 m_context->limits.requestTimeout.count())});
    return true;
}

} // namespace daybook::server

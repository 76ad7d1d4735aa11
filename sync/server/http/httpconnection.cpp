#include "sync/server/http/httpconnection.h"

#include "sync/server/common/response.h"
#include "sync/server/http/requestframing.h"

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

namespace daybook {
namespace {

constexpr std::size_t readBytes = 4096;

std::string_view unread(const boost::beast::flat_buffer &buffer)
{
    return {static_cast<const char *>(buffer.data().data()), buffer.size()};
}

/// Where a reply goes, from whatever thread and however late. The order of the members matters: the
/// connection's socket must be gone before the io_context is.
struct ReplyPath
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
      m_buffer(m_context->limits.headerBytes + readBytes)
{
}

HttpConnection::~HttpConnection() { m_context->book.leave(this); }

void HttpConnection::start()
{
    net::dispatch(m_socket.get_executor(), [self = shared_from_this()] {
        error_code ignored;
        self->m_socket.set_option(net::ip::tcp::no_delay(true), ignored);
        self->startDeadline(self->m_context->limits.request);
        self->m_stream.async_handshake([self](error_code error) {
            error || self->m_deadlinePassed ? self->close() : self->awaitRequest();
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
    m_form = {};
    m_client = m_peerAddress;
    m_phase = Phase::Idle;
    startDeadline(m_context->limits.idle);
    readHeader();
}

void HttpConnection::readHeader()
{
    while (unread(m_buffer).substr(0, 2) == "\r\n")
        m_buffer.consume(2); // empty lines before a request do not count (RFC 9112, 2.2)
    if (m_phase == Phase::Idle && m_buffer.size() > 0 && unread(m_buffer) != "\r") {
        m_phase = Phase::Reading;
        startDeadline(m_context->limits.request);
    }
    if (m_phase == Phase::Idle && m_finishing)
        return close();
    const HeaderScan scan = scanHeader(unread(m_buffer), m_context->limits);
    if (scan.refusal)
        return refuse(*scan.refusal);
    scan.complete ? parseHeader() : receive(readBytes, &HttpConnection::readHeader);
}

/// \p next looks at what has come, and at all that was there before.
void HttpConnection::receive(std::size_t most, void (HttpConnection::*next)())
{
    m_stream.async_read_some(m_buffer.prepare(most),
                             [self = shared_from_this(), next](error_code error, std::size_t bytes) {
                                 if (self->isTooSlow())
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
    m_parser->header_limit(static_cast<std::uint32_t>(m_context->limits.headerBytes));
    const std::size_t longest = bodyLimit(unread(m_buffer), m_context->limits);
    m_parser->body_limit(longest);
    error_code error;
    m_buffer.consume(m_parser->put(m_buffer.data(), error));
    if (error)
        return refuse(problemFromParser(error).value_or(Problem{}));
    const auto &header = m_parser->get();
    m_form = {header.version(), m_parser->keep_alive(), header.method() == http::verb::head};
    if (const auto problem = framingRefusal(header))
        return refuse(*problem);

    // Taken before the body, so that fields behind a chunked body cannot change what the request says.
    m_request = toServerRequest(header, m_peerAddress);
    m_client = m_request.peerAddress;
    if (m_parser->is_done())
        return handle();
    if (!hasRoomForBody(longest))
        return refuse({ProblemCode::RateLimited, QStringLiteral("Too many long requests at the moment.")});
    const bool asksFirst =
        header.version() == 11 && boost::beast::iequals(header[http::field::expect], "100-continue");
    if (asksFirst && m_buffer.size() == 0)
        return sendContinue();
    readBody();
}

/// Strangers may send as much as anybody: what all of them may hold in memory has a bound.
bool HttpConnection::hasRoomForBody(std::size_t limit)
{
    const std::size_t usual = m_context->limits.bodyBytes;
    if (std::min<std::size_t>(limit, m_parser->content_length().value_or(limit)) <= usual)
        return true;
    m_longBody = m_context->longBodies.take(m_client);
    return m_longBody != nullptr;
}

void HttpConnection::sendContinue()
{
    m_phase = Phase::Writing;
    static constexpr std::string_view goOn = "HTTP/1.1 100 Continue\r\n\r\n";
    net::async_write(m_stream, net::buffer(goOn), [self = shared_from_this()](error_code error, std::size_t) {
        if (self->isTooSlow())
            return;
        if (error)
            return self->close();
        self->m_phase = Phase::Reading;
        self->readBody();
    });
}

/// Part by part, each of which looks at the deadline: one that has ended cannot be cancelled.
void HttpConnection::readBody()
{
    error_code error;
    m_buffer.consume(parseBody(*m_parser, unread(m_buffer), error));
    const std::size_t room = m_buffer.max_size() - m_buffer.size();
    if (!error && room == 0)
        error = http::error::buffer_overflow; // the part that is not complete will never be
    if (error)
        return refuse(problemFromParser(error).value_or(Problem{}));
    if (m_parser->is_done()) {
        m_request.body = QByteArray::fromStdString(m_parser->get().body());
        return handle();
    }
    receive(room, &HttpConnection::readBody);
}

void HttpConnection::handle()
{
    stopDeadline();
    m_phase = Phase::Handling;
    m_parser.reset();
    ReplyPath path{m_context->io.lock(), shared_from_this()};
    m_context->handler(std::exchange(m_request, {}), [path = std::move(path)](ServerReply reply) {
        net::post(path.connection->m_socket.get_executor(),
                  [connection = path.connection, reply = std::move(reply)]() mutable {
                      if (connection->m_socket.is_open())
                          connection->write(std::move(reply));
                  });
    });
}

void HttpConnection::refuse(const Problem &problem)
{
    m_form.keepAlive = false;
    m_parser.reset();
    if (m_context->refused)
        m_context->refused(problem, m_client);
    write(problemReply(problem));
}

/// Whoever asks for much and reads nothing holds it in this server's memory.
bool HttpConnection::hasRoomForReply(const ServerReply &reply)
{
    if (static_cast<std::size_t>(reply.body.size()) <= m_context->limits.bodyBytes)
        return true;
    m_longReply = m_context->longReplies.take(m_client);
    return m_longReply != nullptr;
}

void HttpConnection::write(ServerReply reply)
{
    m_phase = Phase::Writing;
    m_longBody.reset();
    if (!hasRoomForReply(reply))
        return close(); // as if lost on the way: any status would say that nothing was done, and much may be
    if (m_finishing)
        m_form.keepAlive = false;
    m_reply = toHttpReply(std::move(reply), m_form);
    startDeadline(m_context->limits.write);
    http::async_write(m_stream, m_reply, [self = shared_from_this()](error_code error, std::size_t) {
        if (error || self->m_deadlinePassed)
            return self->close();
        self->m_reply = {};
        self->m_longReply.reset();
        self->m_form.keepAlive ? self->awaitRequest() : self->linger();
    });
}

/// Closing at once while the client still sends would reset the connection and could destroy the reply on its
/// way (RFC 9112, 9.6).
void HttpConnection::linger()
{
    m_phase = Phase::Lingering;
    startDeadline(m_context->limits.linger);
    m_stream.async_shutdown([self = shared_from_this()](error_code) {
        self->m_deadlinePassed ? self->close() : self->discardInput();
    });
    error_code ignored; // the farewell of TLS is on its way; an answer to it is not waited for
    m_socket.shutdown(HttpStream::Socket::shutdown_send, ignored);
}

void HttpConnection::discardInput()
{
    m_buffer.clear();
    m_socket.async_read_some(m_buffer.prepare(readBytes),
                             [self = shared_from_this()](error_code error, std::size_t) {
                                 error || self->m_deadlinePassed ? self->close() : self->discardInput();
                             });
}

void HttpConnection::close()
{
    stopDeadline();
    m_longBody.reset();
    m_longReply.reset();
    error_code ignored;
    m_socket.close(ignored);
    m_context->book.leave(this); // not only in the destructor: the handler may keep its reply function
}

void HttpConnection::startDeadline(std::chrono::milliseconds after)
{
    m_deadlinePassed = false;
    awaitDeadline(after);
}

void HttpConnection::awaitDeadline(std::chrono::milliseconds after)
{
    m_deadline.expires_after(after);
    // Weak: a connection without a pending read or write is over, whatever its deadline.
    m_deadline.async_wait([weak = weak_from_this()](error_code error) {
        if (const auto self = weak.lock(); self && !error)
            self->deadlinePassed();
    });
}

void HttpConnection::stopDeadline()
{
    m_deadlinePassed = false;
    m_deadline.expires_at(net::steady_timer::time_point::max());
}

/// Ends the pending read or write; its handler finds out why. A write is made of parts, and the one after a
/// part that has just ended would not be cancelled: only closing ends them all. A wait that had ended before
/// it was replaced by a later one does not count.
void HttpConnection::deadlinePassed()
{
    if (m_deadline.expiry() > net::steady_timer::clock_type::now())
        return;
    const bool isCancelled = std::exchange(m_deadlinePassed, true);
    error_code ignored;
    if (m_phase == Phase::Writing || isCancelled) {
        m_socket.close(ignored);
        return;
    }
    m_socket.cancel(ignored);
    awaitDeadline(m_context->limits.linger); // TLS may have begun another read in between
}

/// True, and dealt with, when the time for reading is over: silence is closed, half a request is told so.
bool HttpConnection::isTooSlow()
{
    if (!m_deadlinePassed)
        return false;
    if (m_phase == Phase::Idle)
        close();
    else
        refuse({ProblemCode::RequestTimeout, QStringLiteral("The whole request must arrive within %1 ms.")
                                                 .arg(m_context->limits.request.count())});
    return true;
}

} // namespace daybook

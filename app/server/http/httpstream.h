#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>

#include <optional>
#include <utility>

namespace daybook::server {

/// An Asio stream over a TCP socket, with or without TLS.
class HttpStream
{
public:
    using Socket = boost::asio::ip::tcp::socket;
    using executor_type = Socket::executor_type;

    /// Uses plain TCP if \p tls is null.
    HttpStream(Socket socket, boost::asio::ssl::context *tls) : m_socket(std::move(socket))
    {
        if (tls != nullptr)
            m_tls.emplace(m_socket, *tls);
    }

    executor_type get_executor() { return m_socket.get_executor(); }
    Socket &socket() { return m_socket; }
    SSL *tlsHandle() { return m_tls ? m_tls->native_handle() : nullptr; }

    // Without TLS, the handshake and the shutdown complete immediately.
    template<typename Handler>
    void async_handshake(Handler &&handler)
    {
        if (m_tls)
            m_tls->async_handshake(boost::asio::ssl::stream_base::server, std::forward<Handler>(handler));
        else
            handler({});
    }

    template<typename Handler>
    void async_shutdown(Handler &&handler)
    {
        if (m_tls)
            m_tls->async_shutdown(std::forward<Handler>(handler));
        else
            handler({});
    }

    template<typename Buffers, typename Handler>
    void async_read_some(const Buffers &buffers, Handler &&handler)
    {
        if (m_tls)
            m_tls->async_read_some(buffers, std::forward<Handler>(handler));
        else
            m_socket.async_read_some(buffers, std::forward<Handler>(handler));
    }

    template<typename Buffers, typename Handler>
    void async_write_some(const Buffers &buffers, Handler &&handler)
    {
        if (m_tls)
            m_tls->async_write_some(buffers, std::forward<Handler>(handler));
        else
            m_socket.async_write_some(buffers, std::forward<Handler>(handler));
    }

private:
    Socket m_socket;
    std::optional<boost::asio::ssl::stream<Socket &>> m_tls;
};

} // namespace daybook::server

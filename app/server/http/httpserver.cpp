#include "app/server/http/httpserver.h"

#include "app/server/common/response.h"
#include "app/server/http/clientaddress.h"
#include "app/server/http/httpconnection.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/beast/http/write.hpp>

#include <future>
#include <optional>
#include <thread>

namespace net = boost::asio;
using boost::beast::error_code;
using net::ip::tcp;

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr int ioThreadCount = 2;
/// Ciphers with forward secrecy and authenticated encryption. All TLS 1.3 ciphers have both properties.
constexpr const char *tls12Ciphers = "ECDHE+AESGCM:ECDHE+CHACHA20";
constexpr auto acceptRetryDelay = std::chrono::milliseconds(100);

QString formatEndpoint(const tcp::endpoint &endpoint)
{
    const QString host = QString::fromStdString(endpoint.address().to_string());
    return (endpoint.address().is_v6() ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host).arg(endpoint.port());
}

Error listenError(const tcp::endpoint &endpoint, const QString &option, const error_code &error)
{
    const QString address = formatEndpoint(endpoint);
    if (error == net::error::address_in_use)
        return {ErrorKind::Network,
                u"%1 is already in use. Stop the other program or choose another port with %2."_s.arg(
                    address, option)};
    if (error == net::error::access_denied)
        return {ErrorKind::Network,
                u"Permission to listen on %1 was denied. Choose a port above 1023 with %2."_s.arg(address,
                                                                                                  option)};
    return {ErrorKind::Network, u"Cannot listen on %1 (%2). Choose another address with %3."_s.arg(
                                    address, QString::fromStdString(error.message()), option)};
}

Error tlsFileError(const char *fileKind, const QString &path, const std::string &reason)
{
    return {ErrorKind::InvalidArgument,
            u"Cannot use the TLS %1 %2: %3."_s.arg(QLatin1StringView(fileKind), path,
                                                   QString::fromStdString(reason))};
}

/// Returns a context for TLS 1.2 or later, or nothing if no certificate is configured.
Result<std::optional<net::ssl::context>> createTlsContext(const HttpOptions &options)
{
    if (options.tlsCertificate.isEmpty())
        return std::optional<net::ssl::context>();
    net::ssl::context tls(net::ssl::context::tls_server);
    tls.set_options(net::ssl::context::no_tlsv1 | net::ssl::context::no_tlsv1_1);
    if (SSL_CTX_set_cipher_list(tls.native_handle(), tls12Ciphers) != 1)
        return Error{ErrorKind::Internal, u"OpenSSL provides none of the required ciphers."_s};
    // For an encrypted key, OpenSSL would otherwise block at a password prompt.
    SSL_CTX_set_default_passwd_cb(tls.native_handle(), [](char *, int, int, void *) { return -1; });
    error_code error;
    tls.use_certificate_chain_file(options.tlsCertificate.toStdString(), error);
    if (error)
        return tlsFileError("certificate", options.tlsCertificate, error.message());
    tls.use_private_key_file(options.tlsKey.toStdString(), net::ssl::context::pem, error);
    if (error)
        return tlsFileError("key", options.tlsKey, error.message());
    // Loading the key compares it with the certificate only if both use the same algorithm.
    if (SSL_CTX_check_private_key(tls.native_handle()) != 1)
        return tlsFileError("key", options.tlsKey, "it does not belong to the certificate");
    return std::optional(std::move(tls));
}

/// Sends 429 without blocking, because a connection over the limit must not hold any resources.
void rejectConnection(tcp::socket socket)
{
    const Problem problem{ProblemCode::RateLimited, u"Too many connections."_s};
    error_code ignored;
    socket.non_blocking(true, ignored);
    boost::beast::http::write(socket, toHttpResponse(problemResponse(problem), {}), ignored);
    socket.shutdown(tcp::socket::shutdown_send, ignored);
}

} // namespace

struct HttpServer::Private
{
    Private(HttpOptions httpOptions, std::optional<net::ssl::context> tls, HttpHandler handler)
        : options(std::move(httpOptions)),
          context(std::make_shared<HttpContext>(options, std::move(tls), std::move(handler), io))
    {
    }

    error_code open(const tcp::endpoint &requested);
    void accept();
    void handleAccept(const error_code &error, tcp::socket socket);
    void startConnection(tcp::socket socket, const tcp::endpoint &peer);
    void stopAccepting();
    void runOnAcceptorStrand(const std::function<void()> &function);

    const HttpOptions options;
    // Shared with pending response callbacks, which may outlive the server. Must be destroyed last.
    std::shared_ptr<net::io_context> io = std::make_shared<net::io_context>(ioThreadCount);
    std::shared_ptr<HttpContext> context;
    tcp::endpoint endpoint; // with the bound port
    tcp::acceptor acceptor{net::make_strand(*io)};
    net::steady_timer acceptRetryTimer{acceptor.get_executor()};
    std::optional<net::executor_work_guard<net::io_context::executor_type>> workGuard{io->get_executor()};
    std::vector<std::thread> threads;
};

error_code HttpServer::Private::open(const tcp::endpoint &requested)
{
    error_code error;
    acceptor.open(requested.protocol(), error);
    if (!error)
        acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error)
        acceptor.bind(requested, error);
    if (!error)
        acceptor.listen(net::socket_base::max_listen_connections, error);
    if (!error)
        endpoint = acceptor.local_endpoint(error);
    return error;
}

void HttpServer::Private::accept()
{
    acceptor.async_accept(net::make_strand(*io), [this](const error_code &error, tcp::socket socket) {
        handleAccept(error, std::move(socket));
    });
}

void HttpServer::Private::handleAccept(const error_code &error, tcp::socket socket)
{
    if (!acceptor.is_open())
        return;
    if (error) { // For example, out of file descriptors: an immediate retry would spin.
        acceptRetryTimer.expires_after(acceptRetryDelay);
        acceptRetryTimer.async_wait([this](const error_code &cancelled) {
            if (!cancelled && acceptor.is_open())
                accept();
        });
        return;
    }
    error_code peerError;
    const auto peer = socket.remote_endpoint(peerError);
    if (!peerError)
        startConnection(std::move(socket), peer);
    accept();
}

void HttpServer::Private::startConnection(tcp::socket socket, const tcp::endpoint &peer)
{
    const std::string address = peer.address().to_string();
    // Behind a trusted proxy, the client address comes from the X-Forwarded-For header of each request.
    const bool isProxy = std::ranges::any_of(
        options.trustedProxies, [&address](const AddressRange &range) { return range.contains(address); });
    const QString client = isProxy ? QString() : clientKey(address);
    if (!context->registry.canAccept(client)) {
        if (!context->tls)
            rejectConnection(std::move(socket));
        return;
    }
    const auto connection = std::make_shared<HttpConnection>(std::move(socket), client, context);
    context->registry.add(connection, client);
    connection->start();
}

/// Blocks until the acceptor is closed and every connection has been asked to finish.
void HttpServer::Private::stopAccepting()
{
    runOnAcceptorStrand([this] {
        error_code ignored;
        acceptor.close(ignored);
        acceptRetryTimer.cancel();
        for (const auto &connection : context->registry.connections())
            connection->finish();
    });
}

/// Blocks until \p function has returned.
void HttpServer::Private::runOnAcceptorStrand(const std::function<void()> &function)
{
    std::promise<void> finished;
    net::post(acceptor.get_executor(), [&function, &finished] {
        function();
        finished.set_value();
    });
    finished.get_future().wait();
}

std::optional<bool> isLoopback(const QString &host)
{
    error_code error;
    const auto address = net::ip::make_address(host.toStdString(), error);
    return error ? std::nullopt : std::optional(address.is_loopback());
}

HttpServer::HttpServer(std::unique_ptr<Private> p) : d(std::move(p)) {}

HttpServer::~HttpServer() { drain({}); }

Result<std::unique_ptr<HttpServer>> HttpServer::listen(const HttpOptions &options, HttpHandler handler)
{
    error_code error;
    const auto address = net::ip::make_address(options.host.toStdString(), error);
    if (error)
        return Error{ErrorKind::InvalidArgument,
                     u"Cannot listen on \"%1\": not an IP address."_s.arg(options.host)};
    TRY_ASSIGN(auto tls, createTlsContext(options));
    const tcp::endpoint endpoint(address, options.port);
    auto d = std::make_unique<Private>(options, std::move(tls), std::move(handler));
    error = d->open(endpoint);
    if (error)
        return listenError(endpoint, options.addressOption, error);
    d->accept();
    for (int i = 0; i < ioThreadCount; ++i)
        d->threads.emplace_back([io = d->io.get()] { io->run(); });
    return std::unique_ptr<HttpServer>(new HttpServer(std::move(d)));
}

QString HttpServer::url() const
{
    return (d->context->tls ? u"https://"_s : u"http://"_s) + formatEndpoint(d->endpoint);
}

Result<void> HttpServer::reloadCertificate()
{
    if (d->threads.empty())
        return {};
    TRY_ASSIGN(auto tls, createTlsContext(d->options));
    // OpenSSL counts references, so open connections keep the previous context alive.
    d->runOnAcceptorStrand([this, &tls] { d->context->tls = std::move(tls); });
    return {};
}

void HttpServer::drain(std::chrono::milliseconds gracePeriod)
{
    if (d->threads.empty())
        return;
    d->stopAccepting();
    d->context->registry.waitUntilEmpty(gracePeriod);
    for (const auto &connection : d->context->registry.connections())
        connection->abort();
    d->workGuard.reset();
    for (std::thread &thread : d->threads)
        thread.join();
    d->threads.clear();
}

} // namespace daybook::server

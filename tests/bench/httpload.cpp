#include "tests/bench/httpload.h"

#include "sync/internal/protocol/endpoints.h"
#include "tests/bench/report.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <optional>

namespace daybook {

namespace {

constexpr int pollTimeoutMs = 30'000;

/// An HTTP client connection. Uses POSIX sockets to keep the overhead of the load generator low.
class LoadConnection
{
public:
    LoadConnection() : m_socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {}
    ~LoadConnection() { ::close(m_socket); }
    Q_DISABLE_COPY_MOVE(LoadConnection)

    int socket() const { return m_socket; }

    bool connect(quint16 port) const
    {
        const int enabled = 1;
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_port = htons(port);
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        return ::setsockopt(m_socket, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled) == 0 &&
               ::connect(m_socket, reinterpret_cast<sockaddr *>(&address), sizeof address) == 0;
    }

    bool send(const QByteArray &request)
    {
        m_reply.clear();
        m_timer.start();
        return ::send(m_socket, request.constData(), static_cast<std::size_t>(request.size()),
                      MSG_NOSIGNAL) == request.size();
    }

    /// Reads the available data.
    /// \returns the latency in milliseconds, or std::nullopt if the response is incomplete. Fails if the
    /// connection is closed or the status is not 2xx.
    Result<std::optional<double>> receive()
    {
        char bytes[8192];
        const ssize_t count = ::recv(m_socket, bytes, sizeof bytes, 0);
        m_reply.append(bytes, static_cast<qsizetype>(qMax<ssize_t>(count, 0)));
        if (count <= 0 || !QByteArray("HTTP/1.1 2").startsWith(m_reply.left(10)))
            return Error{ErrorKind::Network,
                         QStringLiteral("request failed: ") + QString::fromLatin1(m_reply)};
        return isComplete() ? std::optional(elapsedMs(m_timer)) : std::nullopt;
    }

private:
    bool isComplete() const
    {
        const QByteArray lengthLine = "\r\nContent-Length: ";
        const qsizetype end = m_reply.indexOf("\r\n\r\n");
        const qsizetype length = m_reply.indexOf(lengthLine) + lengthLine.size();
        return end >= 0 && m_reply.size() ==
                               end + 4 + m_reply.mid(length, m_reply.indexOf('\r', length) - length).toInt();
    }

    int m_socket;
    QByteArray m_reply;
    QElapsedTimer m_timer;
};

} // namespace

QByteArray postMessage(const QByteArray &path, const QByteArray &headers, const QByteArray &body)
{
    return "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" + headers +
           "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

QByteArray authenticationHeaders(const SessionResource &session)
{
    return "Authorization: Bearer " + session.accessToken.toLatin1() + "\r\n" + header::account + ": " +
           session.account.accountId.toLatin1() + "\r\n";
}

QByteArray createRequest(const Operation &operation, const QByteArray &headers)
{
    return postMessage(path::records(operation.collection),
                       headers + header::idempotencyKey + ": " + operation.id.toString().toLatin1() + "\r\n",
                       operation.payload);
}

Result<LoadResult> generateLoad(const QList<quint16> &ports, int connections,
                                const QList<QByteArray> &requests)
{
    const Error noResponse{ErrorKind::Network, QStringLiteral("the server does not respond")};
    std::vector<LoadConnection> clients(static_cast<std::size_t>(connections));
    std::vector<pollfd> sockets;
    for (const LoadConnection &client : clients) {
        if (!client.connect(ports[static_cast<qsizetype>(sockets.size()) % ports.size()]))
            return noResponse;
        sockets.push_back({client.socket(), POLLIN, 0});
    }
    LoadResult load;
    QElapsedTimer timer;
    timer.start();
    qsizetype sentCount = 0;
    for (LoadConnection &client : clients)
        if (sentCount < requests.size() && !client.send(requests[sentCount++]))
            return noResponse;
    while (load.requests.count() < requests.size()) {
        if (::poll(sockets.data(), sockets.size(), pollTimeoutMs) <= 0)
            return noResponse;
        for (std::size_t i = 0; i < clients.size(); ++i) {
            if (sockets[i].revents == 0)
                continue;
            TRY_ASSIGN(const auto elapsed, clients[i].receive());
            if (!elapsed)
                continue;
            load.requests.add(*elapsed);
            if (sentCount < requests.size() && !clients[i].send(requests[sentCount++]))
                return noResponse;
        }
    }
    load.milliseconds = elapsedMs(timer);
    return load;
}

} // namespace daybook

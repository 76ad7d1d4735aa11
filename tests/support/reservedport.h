#pragma once

#include <QRandomGenerator>
#include <QTcpServer>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace daybook {

/// Makes \p server listen on a free loopback port that stays reserved until this process exits, so that a
/// server can start late or restart on it. Aborts the test if no port can be bound.
///
/// The port is below the ephemeral range, so the system never assigns it. A UDP socket with the same port
/// number serves as a lock between test processes and leaves the TCP port available.
inline void listenOnReservedPort(QTcpServer &server)
{
    constexpr int maxAttempts = 1000;
    for (int attempt = 0; attempt < maxAttempts; ++attempt) {
        const auto port = static_cast<quint16>(QRandomGenerator::global()->bounded(10'000, 32'000));
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        address.sin_port = htons(port);
        const int lock = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        if (lock < 0)
            break;
        if (::bind(lock, reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0 &&
            server.listen(QHostAddress::LocalHost, port))
            return;
        ::close(lock);
    }
    qFatal("Cannot reserve a loopback port.");
}

/// Reserves a port for a child process to listen on. See listenOnReservedPort().
inline quint16 reserveLoopbackPort()
{
    QTcpServer probe;
    listenOnReservedPort(probe);
    return probe.serverPort();
}

} // namespace daybook

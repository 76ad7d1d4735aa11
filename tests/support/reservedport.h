#pragma once

#include <QNetworkProxy>
#include <QRandomGenerator>
#include <QTcpServer>
#include <QUdpSocket>

#include <list>
#include <mutex>

namespace daybook {

/// Makes \p server listen on a free loopback port that stays reserved until this process exits, so that a
/// server can start late or restart on it. Aborts the test if no port can be bound.
///
/// The port is below the ephemeral range, so the system never assigns it. A UDP socket with the same port
/// number serves as a lock between test processes and leaves the TCP port available.
inline void listenOnReservedPort(QTcpServer &server)
{
    static std::mutex mutex;
    const std::lock_guard guard(mutex);
    static auto *const locks = new std::list<QUdpSocket>; // Never deleted: the sockets outlive their threads.
    QUdpSocket &lock = locks->emplace_back();
    lock.setProxy(QNetworkProxy::NoProxy);

    constexpr int maxAttempts = 1000;
    for (int attempt = 0; attempt < maxAttempts; ++attempt) {
        const auto port = static_cast<quint16>(QRandomGenerator::global()->bounded(10'000, 32'000));
        if (lock.bind(QHostAddress::LocalHost, port, QUdpSocket::DontShareAddress) &&
            server.listen(QHostAddress::LocalHost, port))
            return;
        lock.close();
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

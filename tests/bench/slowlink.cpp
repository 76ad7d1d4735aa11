#include "tests/bench/slowlink.h"

#include "tests/bench/report.h"

#include <QQueue>
#include <QTcpSocket>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <utility>

namespace daybook {

SlowLink::SlowLink(const QUrl &server)
{
    m_clock.start();
    m_listener.listen(QHostAddress::LocalHost);
    connect(&m_listener, &QTcpServer::newConnection, this, [this, server] {
        while (QTcpSocket *client = m_listener.nextPendingConnection()) {
            auto *upstream = new QTcpSocket(client);
            upstream->connectToHost(server.host(), static_cast<quint16>(server.port()));
            const double connectedAtMs = elapsedMs(m_clock) + roundTripMs; // The TCP handshake.
            forward(client, upstream, Upload, connectedAtMs);
            forward(upstream, client, Download, connectedAtMs);
        }
    });
}

QUrl SlowLink::url() const { return {QStringLiteral("http://127.0.0.1:%1").arg(m_listener.serverPort())}; }

qint64 SlowLink::takeByteCount(Direction direction) { return std::exchange(m_byteCounts.at(direction), 0); }

void SlowLink::forward(QTcpSocket *from, QTcpSocket *to, Direction direction, double readyAtMs)
{
    // Timers that expire together fire in any order, so each one delivers the oldest chunk. An empty chunk
    // closes the connection.
    const auto inTransit = std::make_shared<QQueue<QByteArray>>();
    const auto transmit = [this, to, direction, readyAtMs, inTransit](const QByteArray &chunk) {
        const double nowMs = elapsedMs(m_clock);
        double &busyUntilMs = m_busyUntilMs.at(direction);
        busyUntilMs = std::max(busyUntilMs, nowMs) + static_cast<double>(chunk.size()) / bytesPerMs;
        m_byteCounts.at(direction) += chunk.size();
        inTransit->enqueue(chunk);
        const double arrivalMs = std::max(busyUntilMs, readyAtMs) + roundTripMs / 2;
        QTimer::singleShot(qRound(arrivalMs - nowMs), Qt::PreciseTimer, to, [to, inTransit] {
            const QByteArray oldest = inTransit->dequeue();
            if (oldest.isEmpty())
                return to->disconnectFromHost();
            to->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            if (to->isOpen())
                to->write(oldest);
        });
    };
    connect(from, &QTcpSocket::readyRead, to, [from, transmit] { transmit(from->readAll()); });
    connect(from, &QTcpSocket::readChannelFinished, to, [transmit] { transmit({}); });
}

} // namespace daybook

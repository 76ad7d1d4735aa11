#pragma once

#include <QElapsedTimer>
#include <QTcpServer>
#include <QUrl>

#include <array>

namespace daybook {

/// A TCP proxy on loopback that simulates a link of 2 Mbit/s in each direction with a round trip of 100 ms.
///
/// All connections share the bandwidth. The proxy loses no packets and has no slow start. It needs the event
/// loop of its thread.
class SlowLink : public QObject
{
public:
    enum Direction { Upload, Download };
    static constexpr double bytesPerMs = 250;
    static constexpr double roundTripMs = 100;

    /// Listens on a free port and forwards each connection to \p server.
    explicit SlowLink(const QUrl &server);

    QUrl url() const; ///< replaces the URL of the server
    /// Returns the number of bytes that were sent in \p direction since the last call.
    qint64 takeByteCount(Direction direction);

private:
    void forward(QTcpSocket *from, QTcpSocket *to, Direction direction, double readyAtMs);

    QTcpServer m_listener;
    QElapsedTimer m_clock;
    std::array<double, 2> m_busyUntilMs = {}; ///< by Direction
    std::array<qint64, 2> m_byteCounts = {};  ///< by Direction
};

} // namespace daybook

#pragma once

#include "tests/support/reservedport.h"

#include <QTcpSocket>
#include <QTimer>
#include <QUrl>

#include <functional>

namespace daybook {

/// An HTTP server on a loopback port that sends scripted, possibly malformed responses.
///
/// Each request consumes one step of the script. The last step applies to all remaining requests.
class ScriptedServer final : public QObject
{
public:
    struct Step
    {
        QByteArray bytes = {};         ///< Sent when the request is complete.
        bool closeConnection = false;  ///< Closes the connection after sending.
        bool closeListener = false;    ///< Stops accepting new connections.
        QByteArray repeatedBytes = {}; ///< Sent every 10 ms until the connection closes.
        bool respondEarly = false;     ///< Responds before the request is complete.
    };

    /// A callback that chooses the server's reaction to each request, instead of a fixed list of reactions.
    using Handler = std::function<Step(const QByteArray &request)>;

    explicit ScriptedServer(Handler handler) : ScriptedServer(QList{Step{}})
    {
        m_handler = std::move(handler);
    }
    explicit ScriptedServer(QList<Step> script) : m_script(std::move(script))
    {
        connect(&m_server, &QTcpServer::newConnection, this, [this] {
            while (QTcpSocket *socket = m_server.nextPendingConnection())
                serve(socket);
        });
        listenOnReservedPort(m_server);
        m_port = m_server.serverPort();
    }

    QUrl url(const QString &path = QStringLiteral("/v1/entries")) const
    {
        return QUrl(QStringLiteral("http://127.0.0.1:%1%2").arg(m_port).arg(path));
    }
    void stopListening() { m_server.close(); }
    /// Listens again on the same port.
    void resumeListening() { m_server.listen(QHostAddress::LocalHost, m_port); }
    void closeConnections()
    {
        for (QTcpSocket *socket : m_server.findChildren<QTcpSocket *>())
            socket->disconnectFromHost();
    }

    /// Returns the received requests, each with its header and body.
    const QList<QByteArray> &requests() const { return m_requests; }
    int connectionCount() const { return m_connectionCount; }

    /// Returns a well-formed HTTP response.
    static QByteArray reply(int status, const QByteArray &body, const QByteArray &extraHeaders = {})
    {
        return "HTTP/1.1 " + QByteArray::number(status) +
               " Status\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n" + extraHeaders +
               "\r\n" + body;
    }

private:
    void serve(QTcpSocket *socket)
    {
        ++m_connectionCount;
        connect(socket, &QTcpSocket::disconnected, this, [this, socket] {
            --m_connectionCount;
            socket->deleteLater();
        });
        connect(socket, &QTcpSocket::readyRead, this, [this, socket, received = QByteArray()]() mutable {
            received += socket->readAll();
            const qsizetype length =
                m_script.first().respondEarly ? received.size() : completeRequestLength(received);
            if (length == 0)
                return;
            m_requests.append(received.left(length));
            received.remove(0, length);
            respond(socket, nextStep());
        });
    }

    Step nextStep()
    {
        if (m_handler)
            return m_handler(m_requests.constLast());
        return m_script.size() > 1 ? m_script.takeFirst() : m_script.first();
    }

    static qsizetype completeRequestLength(const QByteArray &received)
    {
        const qsizetype headEnd = received.indexOf("\r\n\r\n");
        if (headEnd < 0)
            return 0;
        qsizetype length = headEnd + 4;
        const QByteArray head = received.left(headEnd).toLower() + "\r\n";
        if (const qsizetype headerStart = head.indexOf("\r\ncontent-length:"); headerStart >= 0) {
            const qsizetype valueStart = headerStart + qsizetype(sizeof("\r\ncontent-length:") - 1);
            length +=
                head.mid(valueStart, head.indexOf('\r', valueStart) - valueStart).trimmed().toLongLong();
        }
        return received.size() >= length ? length : 0;
    }

    void respond(QTcpSocket *socket, const Step &step)
    {
        if (step.closeListener)
            stopListening();
        socket->write(step.bytes);
        if (step.closeConnection)
            socket->disconnectFromHost();
        if (step.repeatedBytes.isEmpty())
            return;
        auto *timer = new QTimer(socket);
        connect(timer, &QTimer::timeout, socket,
                [socket, repeatedBytes = step.repeatedBytes] { socket->write(repeatedBytes); });
        timer->start(10);
    }

    QTcpServer m_server;
    quint16 m_port = 0;
    QList<Step> m_script;
    Handler m_handler;
    QList<QByteArray> m_requests;
    int m_connectionCount = 0;
};

} // namespace daybook

#pragma once

#include <QTcpServer>
#include <QTcpSocket>
#include <QThread>
#include <QUrl>

#include <mutex>

namespace daybook {

/// A reverse proxy that serves an HTTP server under the path `/daybook` and records the requests.
///
/// Closes the connection if a request lacks that prefix. Runs in its own thread, so that a test can block.
class PrefixProxy
{
public:
    explicit PrefixProxy(const QUrl &target)
    {
        if (!m_listener->listen(QHostAddress::LocalHost))
            qFatal("%s", qUtf8Printable(m_listener->errorString()));
        m_url = QStringLiteral("http://127.0.0.1:%1/daybook").arg(m_listener->serverPort());
        QObject::connect(m_listener, &QTcpServer::newConnection, m_listener,
                         [this, target] { relay(m_listener->nextPendingConnection(), target); });
        QObject::connect(&m_thread, &QThread::finished, m_listener, &QObject::deleteLater);
        m_listener->moveToThread(&m_thread);
        m_thread.start();
    }
    ~PrefixProxy()
    {
        m_thread.quit();
        m_thread.wait();
    }

    QString url() const { return m_url; }
    /// Returns all bytes that clients have sent.
    QByteArray requests() const
    {
        const std::lock_guard lock(m_mutex);
        return m_requests;
    }

private:
    void relay(QTcpSocket *client, const QUrl &target)
    {
        auto *server = new QTcpSocket(m_listener);
        server->connectToHost(target.host(), static_cast<quint16>(target.port()));
        if (!server->waitForConnected())
            return client->abort();
        QObject::connect(client, &QTcpSocket::readyRead, server, [this, client, server] {
            QByteArray bytes = client->readAll();
            const std::lock_guard lock(m_mutex);
            m_requests += bytes;
            if (bytes.contains(" /v1/"))
                client->abort();
            else
                server->write(bytes.replace(" /daybook/v1/", " /v1/"));
        });
        QObject::connect(server, &QTcpSocket::readyRead, client,
                         [client, server] { client->write(server->readAll()); });
        QObject::connect(server, &QTcpSocket::disconnected, client, &QTcpSocket::disconnectFromHost);
        QObject::connect(client, &QTcpSocket::disconnected, server, &QTcpSocket::disconnectFromHost);
    }

    QThread m_thread;
    QTcpServer *m_listener = new QTcpServer; ///< deleted when the thread finishes
    QString m_url;
    mutable std::mutex m_mutex;
    QByteArray m_requests;
};

} // namespace daybook

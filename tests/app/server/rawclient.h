#pragma once

#include <QByteArray>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslSocket>
#include <QUrl>

#include <memory>

namespace daybook::server {

struct RawResponse
{
    int status = 0;
    QByteArray head;
    QByteArray body;

    QByteArray header(const QByteArray &name) const
    {
        for (const QByteArray &line : head.split('\n')) {
            const qsizetype colon = line.indexOf(':');
            if (line.left(colon).compare(name, Qt::CaseInsensitive) == 0)
                return line.mid(colon + 1).trimmed();
        }
        return {};
    }
};

/// A blocking HTTP client that sends bytes verbatim, including malformed requests.
class RawClient
{
public:
    /// Connects over plain TCP. Each blocking call times out after \p timeoutMs.
    explicit RawClient(const QUrl &url, int timeoutMs = 30'000)
        : m_socket(std::make_unique<QTcpSocket>()),
          m_timeoutMs(timeoutMs)
    {
        // Without a limit, the socket reads a whole response whenever the test runs the event loop.
        m_socket->setReadBufferSize(64 * 1024);
        m_socket->connectToHost(url.host(), static_cast<quint16>(url.port()));
        m_connected = m_socket->waitForConnected(timeoutMs);
    }
    /// Connects over TLS and trusts only the certificate in \p caCertificatePath.
    RawClient(const QUrl &url, const QString &caCertificatePath)
    {
        auto socket = std::make_unique<QSslSocket>();
        auto configuration = socket->sslConfiguration();
        configuration.setCaCertificates(QSslCertificate::fromPath(caCertificatePath));
        socket->setSslConfiguration(configuration);
        socket->connectToHostEncrypted(url.host(), static_cast<quint16>(url.port()));
        m_connected = socket->waitForEncrypted(m_timeoutMs);
        m_socket = std::move(socket);
    }

    bool isConnected() const { return m_connected; }

    void send(const QByteArray &bytes)
    {
        m_socket->write(bytes);
        while (m_socket->bytesToWrite() > 0 && m_socket->waitForBytesWritten(m_timeoutMs)) {
        }
    }

    /// Reads the next response. Its status is 0 if the connection closes first.
    RawResponse receive(bool hasBody = true)
    {
        RawResponse response;
        while (!m_input.contains("\r\n\r\n") && readMore()) {
        }
        const qsizetype end = m_input.indexOf("\r\n\r\n");
        if (end < 0)
            return response;
        response.head = m_input.left(end);
        response.status = response.head.mid(9, 3).toInt();
        m_input.remove(0, end + 4);
        const qsizetype length = hasBody ? response.header("Content-Length").toInt() : 0;
        while (m_input.size() < length && readMore()) {
        }
        response.body = m_input.left(length);
        m_input.remove(0, length);
        return response;
    }

    bool isClosedByServer()
    {
        while (readMore()) {
        }
        return m_socket->state() == QAbstractSocket::UnconnectedState && m_input.isEmpty();
    }

    bool waitForInput(int milliseconds)
    {
        return m_socket->bytesAvailable() > 0 || m_socket->waitForReadyRead(milliseconds);
    }
    void close() { m_socket->abort(); }

private:
    bool readMore()
    {
        const bool hasData = m_socket->bytesAvailable() > 0 || m_socket->waitForReadyRead(m_timeoutMs);
        m_input += m_socket->readAll();
        return hasData;
    }

    std::unique_ptr<QTcpSocket> m_socket;
    int m_timeoutMs = 30'000;
    QByteArray m_input;
    bool m_connected = false;
};

inline QByteArray get(const QByteArray &target, const QByteArray &headers = {})
{
    return "GET " + target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
}

inline QByteArray post(const QByteArray &headers, const QByteArray &rest = {})
{
    return "POST /p HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n" + rest;
}

inline QByteArray problemCode(const RawResponse &response)
{
    const qsizetype begin = response.body.indexOf("\"code\":\"") + 8;
    return response.body.mid(begin, response.body.indexOf('"', begin) - begin);
}

} // namespace daybook::server

#pragma once

#include "tests/support/childprocess.h"

#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

namespace daybook {

/// Runs `app/examples/minimal/server.py` with an empty database on a free loopback port.
///
/// The process is killed when this object is destroyed or the test process dies.
class ReferenceServer
{
public:
    ~ReferenceServer()
    {
        m_process.kill();
        m_process.waitForFinished(timeoutMs);
    }

    /// Starts the server and waits until it listens. Returns false if it fails to start.
    bool start()
    {
        const QString script = QFINDTESTDATA("../../app/examples/minimal/server.py");
        m_process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        m_process.start(QStringLiteral("python3"),
                        {script, m_folder.filePath(QStringLiteral("server.sqlite")), QStringLiteral("--port"),
                         QStringLiteral("0")});
        while (!m_process.canReadLine() && m_process.waitForReadyRead(timeoutMs)) {
        }
        const QByteArray line = m_process.readLine().trimmed();
        const QByteArray readyLine = "Listening on ";
        if (!line.startsWith(readyLine))
            return false;
        m_url = QUrl(QString::fromLatin1(line.mid(readyLine.size())));
        return true;
    }

    /// Returns the base URL, such as `http://127.0.0.1:20123`.
    QUrl url() const { return m_url; }

private:
    static constexpr int timeoutMs = 30'000;

    QTemporaryDir m_folder;
    ChildProcess m_process;
    QUrl m_url;
};

} // namespace daybook

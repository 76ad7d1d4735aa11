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
    ///
    /// \p hook is a Python statement that can change or reject the `fields` of each write.
    bool start(const QByteArray &hook = "pass")
    {
        const QByteArray marker = "# An application validates and normalizes its fields here.";
        const QString script = m_folder.filePath(QStringLiteral("server.py"));
        QFile original(QFINDTESTDATA("../../app/examples/minimal/server.py"));
        QFile copy(script);
        if (!original.open(QIODevice::ReadOnly) || !copy.open(QIODevice::WriteOnly))
            return false;
        QByteArray code = original.readAll();
        if (!code.contains(marker) || copy.write(code.replace(marker, hook)) < 0)
            return false;
        copy.close();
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

    /// Runs the SQL \p statement on the server's database.
    bool execute(const QString &statement) const
    {
        const QString code =
            QStringLiteral("import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])");
        return QProcess::execute(QStringLiteral("python3"),
                                 {QStringLiteral("-c"), code,
                                  m_folder.filePath(QStringLiteral("server.sqlite")), statement}) == 0;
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

#include "tests/blackbox/serverundertest.h"

namespace daybook {
namespace {

constexpr int patience = 30'000; // milliseconds; only a failing test waits so long

QString startCommand(const QString &folder)
{
    const QString given = qEnvironmentVariable("DAYBOOK_SUBJECT");
    return given.isEmpty() ? QStringLiteral("exec " DAYBOOK_SERVER_PROGRAM
                                            " serve --listen 127.0.0.1:0 --registration open"
                                            " --database sqlite://%1/server.sqlite")
                                 .arg(folder)
                           : given;
}

} // namespace

Subject::Subject(const QStringList &options) : m_url(qEnvironmentVariable("DAYBOOK_SUBJECT_URL"))
{
    if (!m_url.isEmpty() && options.isEmpty())
        return;
    m_process.setProcessChannelMode(options.isEmpty() ? QProcess::ForwardedErrorChannel
                                                      : QProcess::MergedChannels);
    const QString command = startCommand(m_folder.path()) + QLatin1Char(' ') + options.join(QLatin1Char(' '));
    m_process.start(QStringLiteral("sh"), {QStringLiteral("-c"), command});
    const QByteArray ready = "listening on ";
    while (!m_said.contains(ready) || !m_said.endsWith('\n')) {
        if (!m_process.waitForReadyRead(patience))
            qFatal("The server does not start: %s", m_said.constData());
        m_said += m_process.readAllStandardOutput();
    }
    const QByteArray line = m_said.mid(m_said.indexOf(ready) + ready.size());
    m_url = QUrl(QString::fromLatin1(line.left(line.indexOf('\n'))));
}

QByteArray Subject::end()
{
    if (!m_process.isOpen()) // not started here, or ended before
        return m_said;
    m_process.terminate();
    if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(patience))
        qFatal("The server does not end.");
    m_said += m_process.readAllStandardOutput();
    if (m_process.exitCode() != 0)
        qFatal("The server ends with %d: %s", m_process.exitCode(), m_said.constData());
    m_process.close();
    return m_said;
}

} // namespace daybook

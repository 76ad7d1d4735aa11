#include "tests/blackbox/serverundertest.h"
#include "tests/support/programs.h"

namespace daybook {
namespace {

constexpr int serverTimeoutMs = 30'000;

QString startCommand(const QString &folder)
{
    const QString configuredCommand = qEnvironmentVariable("DAYBOOK_SUBJECT");
    return configuredCommand.isEmpty()
               ? QStringLiteral("exec '%2' serve --listen 127.0.0.1:0 --registration open"
                                " --sign-ups-per-hour 0 --database sqlite://%1/server.sqlite")
                     .arg(folder, serverProgram())
               : configuredCommand;
}

} // namespace

ServerUnderTest::ServerUnderTest(const QStringList &options)
    : m_url(qEnvironmentVariable("DAYBOOK_SUBJECT_URL"))
{
    if (!m_url.isEmpty() && options.isEmpty())
        return;
    m_process.setProcessChannelMode(options.isEmpty() ? QProcess::ForwardedErrorChannel
                                                      : QProcess::MergedChannels);
    const QString command = startCommand(m_folder.path()) + QLatin1Char(' ') + options.join(QLatin1Char(' '));
    m_process.start(QStringLiteral("sh"), {QStringLiteral("-c"), command});
    const QByteArray ready = "listening on ";
    while (!m_output.contains(ready) || !m_output.endsWith('\n')) {
        if (!m_process.waitForReadyRead(serverTimeoutMs))
            qFatal("Cannot start the server: %s", m_output.constData());
        m_output += m_process.readAllStandardOutput();
    }
    const QByteArray line = m_output.mid(m_output.indexOf(ready) + ready.size());
    m_url = QUrl(QString::fromLatin1(line.left(line.indexOf('\n'))));
}

QByteArray ServerUnderTest::stop()
{
    if (!m_process.isOpen()) // external server, or already stopped
        return m_output;
    m_process.terminate();
    if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(serverTimeoutMs))
        qFatal("Timed out waiting for the server to exit.");
    m_output += m_process.readAllStandardOutput();
    if (m_process.exitCode() != 0)
        qFatal("The server exited with code %d: %s", m_process.exitCode(), m_output.constData());
    m_process.close();
    return m_output;
}

} // namespace daybook

#pragma once

#include "tests/support/childprocess.h"
#include "tests/support/reservedport.h"

#include <QProcess>
#include <QUrl>

#include <csignal>
#include <sys/wait.h>

namespace daybook {

/// The real `daybook-server` on a database of the test's, on a free port of this computer. What it says on
/// standard error goes to the test's own.
/// **Ends:** is killed with this object, as by a power cut, and with the test in whatever way that ends.
class ServerProcess
{
public:
    /// \p database: the path of an SQLite file, or a URL.
    explicit ServerProcess(const QString &database, const QStringList &extraOptions = {})
        : m_database(database.startsWith(QLatin1Char('/')) ? QStringLiteral("sqlite://") + database
                                                           : database),
          m_extraOptions(extraOptions)
    {
        m_process.setProgram(QStringLiteral(DAYBOOK_SERVER_PROGRAM));
        m_process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    }
    ~ServerProcess() { kill(); }

    /// For all that is started from now on, such as `DAYBOOK_CRASH_AT`; an empty value takes it away again.
    void setEnvironmentVariable(const QString &name, const QString &value)
    {
        if (value.isEmpty())
            m_environment.remove(name);
        else
            m_environment.insert(name, value);
        m_process.setProcessEnvironment(m_environment);
    }

    /// From the next start() on: what it says on standard error, for a test that searches it.
    void setErrorFile(const QString &path)
    {
        m_process.setProcessChannelMode(QProcess::SeparateChannels);
        m_process.setStandardErrorFile(path);
    }

    /// True once the server answers, always on the same port.
    bool start()
    {
        m_process.setArguments(QStringList{QStringLiteral("serve"), QStringLiteral("--database"), m_database,
                                           QStringLiteral("--listen"),
                                           QStringLiteral("127.0.0.1:%1").arg(m_port)} +
                               m_extraOptions);
        m_process.start();
        while (!m_process.canReadLine() && m_process.waitForReadyRead(timeoutMs)) {
        }
        const QByteArray line = m_process.readLine().trimmed();
        const QByteArray readyLine = "listening on ";
        if (!line.startsWith(readyLine))
            return false;
        m_url = QUrl(QString::fromLatin1(line.mid(readyLine.size())));
        return true;
    }

    /// Such as `http://127.0.0.1:40123`; stays the same over restarts.
    QUrl url() const { return m_url; }
    qint64 processId() const { return m_process.processId(); }

    /// As a power cut would end it.
    void kill()
    {
        m_process.kill();
        m_process.waitForFinished(timeoutMs);
    }

    /// Keeps connections and answers nothing until resume(), as a server that hangs.
    void suspend()
    {
        ::kill(static_cast<pid_t>(processId()), SIGSTOP);
        siginfo_t stopped; // only then: until all its threads know, it may still answer
        ::waitid(P_PID, static_cast<id_t>(processId()), &stopped, WSTOPPED);
    }
    void resume() { ::kill(static_cast<pid_t>(processId()), SIGCONT); }

    /// As an operator would end it; gives its exit status.
    int terminate()
    {
        m_process.terminate();
        return waitForExit();
    }

    /// The exit status of a server that ends by itself, for example at a crash point; -1 when a signal ended
    /// it or it does not end.
    int waitForExit()
    {
        const bool hasFinished =
            m_process.state() == QProcess::NotRunning || m_process.waitForFinished(timeoutMs);
        return hasFinished && m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }

    /// The exit status of another command on the same database, such as `check`; -1 when a signal ended it.
    /// Works whether the server is running or not.
    int run(const QStringList &command, const QByteArray &input = {}) const
    {
        ChildProcess process;
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.setProcessEnvironment(m_environment);
        process.start(QStringLiteral(DAYBOOK_SERVER_PROGRAM),
                      command + QStringList{QStringLiteral("--database"), m_database});
        process.write(input);
        process.closeWriteChannel();
        const bool hasFinished =
            process.waitForFinished(timeoutMs) && process.exitStatus() == QProcess::NormalExit;
        return hasFinished ? process.exitCode() : -1;
    }

    bool addAccount(const QString &username, const QString &password) const
    {
        return run({QStringLiteral("account"), QStringLiteral("add"), QStringLiteral("--username"), username},
                   password.toUtf8() + '\n') == 0;
    }

private:
    static constexpr int timeoutMs = 30'000; // milliseconds; only a failing test waits so long

    ChildProcess m_process;
    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    QString m_database;
    QStringList m_extraOptions;
    quint16 m_port = reserveLoopbackPort();
    QUrl m_url;
};

} // namespace daybook

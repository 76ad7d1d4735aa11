#pragma once

#include "tests/support/childprocess.h"
#include "tests/support/programs.h"
#include "tests/support/reservedport.h"

#include <QProcess>
#include <QUrl>

#include <csignal>
#include <sys/wait.h>

namespace daybook {

/// Runs `daybook-server` on a loopback port and forwards its standard error.
///
/// The process is killed when this object is destroyed or the test process dies.
class ServerProcess
{
public:
    /// \p database is the absolute path of an SQLite file, or a database URL.
    explicit ServerProcess(const QString &database, const QStringList &extraOptions = {})
        : m_database(database.startsWith(QLatin1Char('/')) ? QStringLiteral("sqlite://") + database
                                                           : database),
          m_extraOptions(extraOptions)
    {
        m_process.setProgram(serverProgram());
        m_process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        // All clients have one address.
        if (!extraOptions.filter(QStringLiteral("--registration")).isEmpty())
            setEnvironmentVariable(QStringLiteral("DAYBOOK_SERVER_SIGN_UPS_PER_HOUR"), QStringLiteral("0"));
    }
    ~ServerProcess() { kill(); }

    /// Replaces the executable, for example with that of another version.
    void setProgram(const QString &path) { m_process.setProgram(path); }

    /// Sets an environment variable, such as `DAYBOOK_CRASH_AT`, for processes that are started later. An
    /// empty \p value removes the variable.
    void setEnvironmentVariable(const QString &name, const QString &value)
    {
        if (value.isEmpty())
            m_environment.remove(name);
        else
            m_environment.insert(name, value);
        m_process.setProcessEnvironment(m_environment);
    }

    /// Redirects standard error to \p path, beginning with the next start().
    void setErrorFile(const QString &path)
    {
        m_process.setProcessChannelMode(QProcess::SeparateChannels);
        m_process.setStandardErrorFile(path);
    }

    /// Starts the server and waits until it listens. Returns false if it fails to start.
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

    /// Returns the base URL, such as `http://127.0.0.1:20123`. The port does not change across restarts.
    QUrl url() const { return m_url; }
    qint64 processId() const { return m_process.processId(); }

    /// Sends SIGKILL and waits for the process to exit.
    void kill()
    {
        m_process.kill();
        m_process.waitForFinished(timeoutMs);
    }

    /// Simulates a hung server. Connections stay open, but receive no response until resume() is called.
    void suspend()
    {
        ::kill(static_cast<pid_t>(processId()), SIGSTOP);
        siginfo_t stopped; // The server can still respond until all of its threads have stopped.
        ::waitid(P_PID, static_cast<id_t>(processId()), &stopped, WSTOPPED);
    }
    void resume() { ::kill(static_cast<pid_t>(processId()), SIGCONT); }

    /// Sends SIGTERM and returns the result of waitForExit().
    int terminate()
    {
        m_process.terminate();
        return waitForExit();
    }

    /// Waits for the server to exit, for example at a failpoint.
    /// \returns the exit code, or -1 if the server was killed by a signal or the wait timed out.
    int waitForExit()
    {
        const bool hasFinished =
            m_process.state() == QProcess::NotRunning || m_process.waitForFinished(timeoutMs);
        return hasFinished && m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }

    /// Runs another server command, such as `check`, on the same database. The server may be running.
    /// \returns the exit code, or -1 if the command was killed by a signal or timed out.
    int run(const QStringList &command, const QByteArray &input = {}, QByteArray *output = nullptr) const
    {
        ChildProcess process;
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.setProcessEnvironment(m_environment);
        process.start(m_process.program(), command + QStringList{QStringLiteral("--database"), m_database});
        process.write(input);
        process.closeWriteChannel();
        const bool hasFinished =
            process.waitForFinished(timeoutMs) && process.exitStatus() == QProcess::NormalExit;
        if (output)
            *output = process.readAllStandardOutput();
        return hasFinished ? process.exitCode() : -1;
    }

    /// Returns a link that resets the password of \p username. The server must have been started.
    QString passwordResetLink(const QString &username) const
    {
        QByteArray output;
        run({QStringLiteral("invite"), QStringLiteral("--username"), username, QStringLiteral("--public-url"),
             m_url.toString()},
            {}, &output);
        return QString::fromUtf8(output).trimmed();
    }

    /// Returns the standard output that has arrived after the first line.
    QString takeOutput() { return QString::fromUtf8(m_process.readAllStandardOutput()); }

    bool addAccount(const QString &username, const QString &password) const
    {
        return run({QStringLiteral("account"), QStringLiteral("add"), QStringLiteral("--username"), username},
                   password.toUtf8() + '\n') == 0;
    }

private:
    static constexpr int timeoutMs = 30'000;

    ChildProcess m_process;
    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    QString m_database;
    QStringList m_extraOptions;
    quint16 m_port = reserveLoopbackPort();
    QUrl m_url;
};

} // namespace daybook

#pragma once

#include <QProcess>
#include <QTemporaryDir>

#include <csignal>

namespace daybook {

/// A PostgreSQL of the test's own: in a temporary folder, on a free port that only this computer reaches, as
/// an unprivileged user where the test is run by root. What is committed outlasts a crash of it, not a power
/// cut.
/// **Ends:** with this object, and with the test in whatever way that ends.
class PostgresqlServer
{
public:
    /// Running. \p options: more settings, such as `fsync=on`.
    explicit PostgresqlServer(const QStringList &options = {});
    ~PostgresqlServer() { crash(); }

    /// The URL of a new database: with nothing in it, or a copy of that at the URL \p like, which nobody
    /// uses. It stays right over restarts.
    QString createDatabase(const QString &templateUrl = {});

    void start();
    /// As its operator ends it: clients lose their connections, and nothing is left to repair.
    void stop() { shutDown(SIGINT); }
    /// The next start() repairs what it finds.
    void crash() { shutDown(SIGQUIT); }

private:
    void prepare(QProcess &process, const QString &program, const QStringList &arguments) const;
    void run(const QString &program, const QStringList &arguments) const;
    bool isReady() const;
    void shutDown(int signal);

    QTemporaryDir m_folder;
    const QString m_dataPath;
    const QString m_port;
    const QStringList m_options;
    int m_databaseCount = 0;
    QProcess m_process;
};

} // namespace daybook

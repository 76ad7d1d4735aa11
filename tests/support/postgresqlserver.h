#pragma once

#include <QProcess>
#include <QTemporaryDir>

#include <csignal>

namespace daybook {

/// Runs a private PostgreSQL server in a temporary folder, on a loopback port.
///
/// The server runs as an unprivileged user if the test runs as root. fsync is off by default, so commits
/// survive a server crash but not a power failure. The server stops when this object is destroyed or the test
/// process dies.
class PostgresqlServer
{
public:
    /// Starts the server. \p options lists additional settings, such as `fsync=on`.
    explicit PostgresqlServer(const QStringList &options = {});
    /// Starts an asynchronous streaming replica of \p primary.
    explicit PostgresqlServer(const PostgresqlServer *primary);
    ~PostgresqlServer();

    /// Returns the host and port in the form that a URL uses.
    QString address() const { return QStringLiteral("127.0.0.1:") + m_port; }
    qint64 processId() const { return m_process.processId(); }
    /// Returns an environment in which `psql` and the other PostgreSQL tools connect to this server.
    QProcessEnvironment clientEnvironment() const;
    /// Runs \p sql in \p database as a superuser, and returns one line per row. Aborts the test on failure.
    QByteArray query(const QString &sql, const QString &database = QStringLiteral("postgres")) const;
    /// Runs the PostgreSQL tool \p program with \p input, and returns its output. Aborts the test on failure.
    QByteArray run(const QString &program, const QStringList &arguments, const QByteArray &input = {}) const;

    /// Creates a database and returns its URL, which stays valid across restarts.
    ///
    /// The database is empty, or a copy of \p templateUrl. The template must have no open connections.
    QString createDatabase(const QString &templateUrl = {});
    /// Returns a URL that reaches the database at \p url through PgBouncer, in transaction mode with two
    /// sessions. The first call starts PgBouncer.
    QString pooledUrl(const QString &url);
    /// Starts PgBouncer with \p settings, the content of its configuration file. Do not combine with
    /// pooledUrl().
    void startPooler(const QByteArray &settings);
    /// Returns a temporary folder that PostgreSQL and PgBouncer can write to.
    QString folderPath() const { return m_folder.path(); }

    void start();
    /// Performs a fast shutdown: disconnects all clients and exits cleanly.
    void stop() { shutDown(SIGINT); }
    /// Performs an immediate shutdown. The next start() runs crash recovery.
    void crash() { shutDown(SIGQUIT); }
    /// Simulates a hung server. Connections stay open and new ones are accepted, but none gets a response.
    void suspend();
    void resume();

private:
    void changeFolderOwner() const;
    void prepare(QProcess &process, const QString &program, const QStringList &arguments) const;
    bool isReady() const;
    void shutDown(int signal);

    QTemporaryDir m_folder;
    const QString m_dataPath;
    const QString m_port;
    const QStringList m_options;
    int m_databaseCount = 0;
    QProcess m_process;
    QProcess m_pooler;
    QString m_poolerPort;
    QList<pid_t> m_suspendedIds;
};

} // namespace daybook

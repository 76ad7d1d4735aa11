#include "tests/support/postgresqlserver.h"

#include "tests/support/files.h"
#include "tests/support/reservedport.h"

#include <QDir>

#include <pwd.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace daybook {
namespace {

constexpr int postgresqlTimeoutMs = 30'000;
const QString databaseOwner = QStringLiteral("daybook");
const QString postgresqlProgramFolder = QStringLiteral(DAYBOOK_POSTGRESQL_FOLDER);

/// Returns the user to switch to, or null if no switch is needed. PostgreSQL does not run as root.
const passwd *unprivilegedUser() { return geteuid() == 0 ? getpwnam("nobody") : nullptr; }

} // namespace

PostgresqlServer::PostgresqlServer(const QStringList &options)
    : m_dataPath(m_folder.filePath(QStringLiteral("data"))),
      m_port(QString::number(reserveLoopbackPort())),
      m_options(options)
{
    changeFolderOwner();
    run(QStringLiteral("initdb"),
        {QStringLiteral("--pgdata"), m_dataPath, QStringLiteral("--username"), databaseOwner,
         QStringLiteral("--auth=trust"), QStringLiteral("--encoding=UTF8"), QStringLiteral("--locale=C"),
         QStringLiteral("--no-sync")});
    start();
}

PostgresqlServer::PostgresqlServer(const PostgresqlServer *primary)
    : m_dataPath(m_folder.filePath(QStringLiteral("data"))),
      m_port(QString::number(reserveLoopbackPort())),
      m_options(primary->m_options)
{
    changeFolderOwner();
    primary->run(QStringLiteral("pg_basebackup"),
                 {QStringLiteral("--pgdata"), m_dataPath, QStringLiteral("--write-recovery-conf"),
                  QStringLiteral("--checkpoint=fast"), QStringLiteral("--no-manifest"),
                  QStringLiteral("--no-sync")});
    start();
}

PostgresqlServer::~PostgresqlServer()
{
    m_pooler.close();
    crash();
}

QProcessEnvironment PostgresqlServer::clientEnvironment() const
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"), postgresqlProgramFolder + u':' + qEnvironmentVariable("PATH"));
    environment.insert(QStringLiteral("PGHOST"), QStringLiteral("127.0.0.1"));
    environment.insert(QStringLiteral("PGPORT"), m_port);
    environment.insert(QStringLiteral("PGUSER"), databaseOwner);
    return environment;
}

QByteArray PostgresqlServer::query(const QString &sql, const QString &database) const
{
    return run(QStringLiteral("psql"),
               {QStringLiteral("--no-psqlrc"), QStringLiteral("--no-align"), QStringLiteral("--tuples-only"),
                QStringLiteral("--command"), sql, database})
        .trimmed();
}

QString PostgresqlServer::createDatabase(const QString &templateUrl)
{
    const QString name = QStringLiteral("daybook%1").arg(++m_databaseCount);
    run(QStringLiteral("createdb"),
        {QStringLiteral("--strategy=file_copy"), QStringLiteral("--template"),
         templateUrl.isEmpty() ? QStringLiteral("template0") : templateUrl.section(QLatin1Char('/'), -1),
         name});
    return QStringLiteral("postgresql://%1@127.0.0.1:%2/%3").arg(databaseOwner, m_port, name);
}

QString PostgresqlServer::pooledUrl(const QString &url)
{
    if (m_poolerPort.isEmpty()) {
        m_poolerPort = QString::number(reserveLoopbackPort());
        const QString settings =
            QStringLiteral("[databases]\n* = host=127.0.0.1 port=%1 user=%2\n"
                           "[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = %3\n"
                           "unix_socket_dir =\nauth_type = any\npool_mode = transaction\n"
                           "default_pool_size = 2\nmax_client_conn = 200\n");
        startPooler(settings.arg(m_port, databaseOwner, m_poolerPort).toUtf8());
    }
    return QString(url).replace(u':' + m_port, u':' + m_poolerPort);
}

void PostgresqlServer::startPooler(const QByteArray &settings)
{
    const QString path = m_folder.filePath(QStringLiteral("pgbouncer.ini"));
    if (!overwriteFile(path, settings))
        qFatal("Cannot write the settings of PgBouncer.");
    const QString log = m_folder.filePath(QStringLiteral("pgbouncer.log"));
    m_pooler.setStandardErrorFile(log);
    prepare(m_pooler, QStringLiteral("/usr/sbin/pgbouncer"), {path});
    m_pooler.start();
    while (!fileContents(log).contains("process up"))
        if (m_pooler.waitForFinished(10) || m_pooler.state() == QProcess::NotRunning)
            qFatal("Cannot start PgBouncer: %s", fileContents(log).constData());
}

void PostgresqlServer::start()
{
    QStringList arguments = {QStringLiteral("-D"), m_dataPath, QStringLiteral("-p"), m_port};
    const QStringList defaults = {QStringLiteral("listen_addresses=127.0.0.1"),
                                  QStringLiteral("unix_socket_directories="), QStringLiteral("fsync=off"),
                                  QStringLiteral("full_page_writes=off")};
    for (const QString &option : defaults + m_options)
        arguments << QStringLiteral("-c") << option;
    const QString log = m_folder.filePath(QStringLiteral("log"));
    m_process.setStandardErrorFile(log);
    prepare(m_process, QStringLiteral("postgres"), arguments);
    m_process.start();
    while (!isReady()) {
        if (m_process.waitForFinished(10) || m_process.state() == QProcess::NotRunning) {
            QFile logFile(log);
            qFatal("Cannot start PostgreSQL: %s",
                   logFile.open(QIODevice::ReadOnly) ? logFile.readAll().constData() : "no log");
        }
    }
}

void PostgresqlServer::changeFolderOwner() const
{
    const passwd *user = unprivilegedUser();
    if (user != nullptr &&
        chown(QFile::encodeName(m_folder.path()).constData(), user->pw_uid, user->pw_gid) != 0)
        qFatal("Cannot change the owner of the PostgreSQL folder.");
}

void PostgresqlServer::prepare(QProcess &process, const QString &program, const QStringList &arguments) const
{
    process.setProgram(QDir(postgresqlProgramFolder).filePath(program));
    process.setArguments(arguments);
    process.setWorkingDirectory(m_folder.path());
    process.setChildProcessModifier([user = unprivilegedUser()] {
        // Use the system calls directly. The glibc wrappers lock the thread list, and deadlock if another
        // thread held that lock when QProcess cloned the process.
        if (user != nullptr &&
            (syscall(SYS_setgroups, 0, nullptr) != 0 || syscall(SYS_setgid, user->pw_gid) != 0 ||
             syscall(SYS_setuid, user->pw_uid) != 0))
            _exit(1);
        prctl(PR_SET_PDEATHSIG, SIGQUIT);
    });
}

QByteArray PostgresqlServer::run(const QString &program, const QStringList &arguments,
                                 const QByteArray &input) const
{
    QProcess process;
    process.setProcessEnvironment(clientEnvironment());
    prepare(process, program, arguments);
    process.start();
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(postgresqlTimeoutMs) || process.exitCode() != 0)
        qFatal("%ls: %s", qUtf16Printable(program), process.readAllStandardError().constData());
    return process.readAllStandardOutput();
}

/// Reads the status from postmaster.pid. The process ID is compared because a crash leaves a stale file.
bool PostgresqlServer::isReady() const
{
    QFile file(m_dataPath + QStringLiteral("/postmaster.pid"));
    if (!file.open(QIODevice::ReadOnly))
        return false;
    const QByteArray lines = file.readAll();
    return lines.startsWith(QByteArray::number(m_process.processId()) + '\n') && lines.contains("\nready");
}

void PostgresqlServer::suspend()
{
    const auto suspendProcess = [this](pid_t id) {
        ::kill(id, SIGSTOP);
        m_suspendedIds.append(id);
    };
    const auto postmasterId = static_cast<pid_t>(m_process.processId());
    suspendProcess(postmasterId);
    siginfo_t stopped;
    ::waitid(P_PID, static_cast<id_t>(postmasterId), &stopped, WSTOPPED);
    // Each child has its own process group.
    const QByteArray parentLine = "\nPPid:\t" + QByteArray::number(postmasterId) + '\n';
    const QStringList ids = QDir(QStringLiteral("/proc")).entryList({QStringLiteral("[1-9]*")}, QDir::Dirs);
    for (const QString &id : ids)
        if (fileContents(QStringLiteral("/proc/%1/status").arg(id)).contains(parentLine))
            suspendProcess(id.toInt());
}

void PostgresqlServer::resume()
{
    while (!m_suspendedIds.isEmpty())
        ::kill(m_suspendedIds.takeLast(), SIGCONT);
}

void PostgresqlServer::shutDown(int signal)
{
    resume();
    if (m_process.state() == QProcess::NotRunning)
        return;
    ::kill(static_cast<pid_t>(m_process.processId()), signal);
    if (!m_process.waitForFinished(postgresqlTimeoutMs))
        qFatal("Timed out waiting for PostgreSQL to exit.");
}

} // namespace daybook

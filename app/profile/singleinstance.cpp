#include "app/profile/singleinstance.h"

#include "app/profile/profilepaths.h"
#include "sync/internal/logging.h"

#include <QDir>
#include <QFile>
#include <QLocalSocket>

#ifdef Q_OS_UNIX
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>
#else
#include <qt_windows.h>
#endif

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int instanceTimeoutMs = 500;

#ifdef Q_OS_UNIX
/// Returns true if \p path is a directory, not a symbolic link, that only the current user can access.
bool isPrivateDirectory(const QString &path)
{
    struct stat info = {};
    return ::lstat(QFile::encodeName(path).constData(), &info) == 0 && S_ISDIR(info.st_mode) &&
           info.st_uid == ::geteuid() && (info.st_mode & (S_IRWXG | S_IRWXO)) == 0;
}
#endif

/// Returns the socket path for \p paths, or an empty string if no private directory is available.
QString instanceSocketPath(const ProfilePaths &paths)
{
    const QString name = QLatin1Char('/') + paths.socketName();
#ifdef Q_OS_UNIX
    const auto isValidLocation = [&name](const QString &directory) {
        return QDir::isAbsolutePath(directory) &&
               QFile::encodeName(directory + name).size() < qsizetype{sizeof(sockaddr_un::sun_path)};
    };
    // QStandardPaths prints a warning if XDG_RUNTIME_DIR is unset, as in a cron job. Such a job finds the
    // runtime directory of the desktop session under /run/user.
    const QString user = QString::number(::geteuid());
    for (const QString &directory : {qEnvironmentVariable("XDG_RUNTIME_DIR"), u"/run/user/%1"_s.arg(user)}) {
        if (isValidLocation(directory) && isPrivateDirectory(directory))
            return directory + name;
    }
    for (const QString &parent : {QDir::tempPath(), u"/tmp"_s}) {
        const QString directory = parent + u"/daybook-"_s + user;
        if (!isValidLocation(directory))
            continue;
        QDir().mkdir(directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        if (isPrivateDirectory(directory))
            return directory + name;
    }
    return {};
#else
    return QDir::tempPath() + name;
#endif
}

} // namespace

SingleInstance::SingleInstance(QObject *parent) : QObject(parent)
{
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &SingleInstance::acceptConnections);
}

bool SingleInstance::listen(const ProfilePaths &paths)
{
    const QString path = instanceSocketPath(paths);
    if (path.isEmpty()) {
        qCWarning(lcApp, "cannot detect other instances: set XDG_RUNTIME_DIR to a private directory");
        return true;
    }
    // Only the lock identifies a running instance; an open socket may belong to any process. Other lock
    // errors, such as a full disk, must not prevent startup.
    QLockFile &lock = m_lock.emplace(path + u".lock"_s);
    if (!lock.tryLock(instanceTimeoutMs) && lock.error() == QLockFile::LockFailedError)
        return false;
    QLocalServer::removeServer(path);
    if (!m_server.listen(path))
        qCWarning(lcApp, "cannot listen on the single-instance socket: %ls",
                  qUtf16Printable(m_server.errorString()));
    return true;
}

void SingleInstance::close()
{
    m_server.close();
    m_lock.reset();
}

void SingleInstance::acceptConnections()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
        const auto read = [this, socket] {
            for (const QByteArray messages = socket->readAll(); const char message : messages) {
                if (message == static_cast<char>(InstanceMessage::DataChanged))
                    Q_EMIT dataChanged();
                else if (message == static_cast<char>(InstanceMessage::Raise))
                    Q_EMIT raiseRequested();
            }
        };
        connect(socket, &QLocalSocket::readyRead, this, read);
        read();
    }
}

bool notifyInstance(const ProfilePaths &paths, InstanceMessage message)
{
    const QString path = instanceSocketPath(paths);
    if (path.isEmpty())
        return false;
    QLocalSocket socket;
    socket.connectToServer(path);
    if (!socket.waitForConnected(instanceTimeoutMs))
        return false;
#ifdef Q_OS_WIN
    if (message == InstanceMessage::Raise) // Otherwise, only the taskbar button would flash.
        ::AllowSetForegroundWindow(ASFW_ANY);
#endif
    const char byte = static_cast<char>(message);
    socket.write(&byte, 1);
    socket.waitForBytesWritten(instanceTimeoutMs);
    socket.disconnectFromServer();
    return true;
}

} // namespace daybook

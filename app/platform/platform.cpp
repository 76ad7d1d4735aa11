#include "app/platform/platform.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QStringDecoder>

#ifdef Q_OS_UNIX
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <unistd.h>
#endif
#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

namespace daybook {

bool hasDisplay()
{
#if defined(Q_OS_UNIX) && !defined(Q_OS_DARWIN)
    return !qEnvironmentVariableIsEmpty("DISPLAY") || !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") ||
           !qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
#else
    return true;
#endif
}

QString findProgram(const QString &name)
{
    const QString program = QStandardPaths::findExecutable(name, {QCoreApplication::applicationDirPath()});
    return program.isEmpty() ? QStandardPaths::findExecutable(name) : program;
}

void terminateWithParent([[maybe_unused]] QProcess &process)
{
#ifdef Q_OS_LINUX
    process.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGTERM); });
#endif
}

#ifdef Q_OS_UNIX

void ignoreFileSizeSignal() { std::signal(SIGXFSZ, SIG_IGN); }

bool isDecodableArgument(const char *argument)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    [[maybe_unused]] const QString text = decoder.decode(QByteArrayView(argument));
    return !decoder.hasError();
}

bool isTerminal(std::FILE *stream) { return ::isatty(::fileno(stream)) != 0; }

bool syncFile(int descriptor) { return ::fsync(descriptor) == 0 || errno == EINVAL; }

bool syncFolder(const QString &path)
{
    const int folder = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return errno == EACCES; // The folder may be writable without being readable.
    const bool isSynced = syncFile(folder);
    ::close(folder);
    return isSynced;
}

#else

void ignoreFileSizeSignal() {}

bool isDecodableArgument(const char *) { return true; }

bool isTerminal(std::FILE *) { return false; }

bool syncFile(int) { return true; }

bool syncFolder(const QString &) { return true; }

#endif

} // namespace daybook

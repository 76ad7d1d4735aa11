#include "app/platform/platform.h"

#include <QCoreApplication>
#include <QLibrary>
#include <QProcess>
#include <QStandardPaths>
#include <QStringDecoder>

#include <tuple>

#ifdef Q_OS_UNIX
#include <csignal>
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

void disableOpenSslCleanup()
{
    constexpr quint64 noAtExit = 0x80000; // OPENSSL_INIT_NO_ATEXIT; clients do not link to OpenSSL.
    using Initialize = int (*)(quint64, const void *);
    if (const auto symbol = QLibrary::resolve(QStringLiteral("crypto"), 3, "OPENSSL_init_crypto"))
        reinterpret_cast<Initialize>(symbol)(noAtExit, nullptr);
}

bool isDecodableArgument(const char *argument)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    std::ignore = QString(decoder.decode(QByteArrayView(argument)));
    return !decoder.hasError();
}

bool isTerminal(std::FILE *stream) { return ::isatty(::fileno(stream)) != 0; }

#else

void ignoreFileSizeSignal() {}

void disableOpenSslCleanup() {}

bool isDecodableArgument(const char *) { return true; }

bool isTerminal(std::FILE *) { return false; }

#endif

} // namespace daybook

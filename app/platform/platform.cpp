#include "app/platform/platform.h"

#include <QCoreApplication>
#include <QLibrary>
#include <QLocale>
#include <QProcess>
#include <QStandardPaths>
#include <QStringDecoder>

#include <cstdio>
#include <tuple>

#ifdef Q_OS_UNIX
#include <csignal>
#else
#include <fcntl.h>
#include <io.h>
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

bool hasStandardError() { return ::fileno(stderr) >= 0; }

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

void initializeProcess()
{
    std::signal(SIGXFSZ, SIG_IGN); // A write beyond the file size limit fails with an error instead.

    // Keep OpenSSL 3 from freeing its state at exit. Qt does not join its network threads, which may still be
    // releasing their part of that state.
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

#else

void initializeProcess()
{
    // Text mode would change the line ends of exports, and end an import at the first byte 0x1A.
    for (std::FILE *stream : {stdin, stdout, stderr}) {
        if (::_fileno(stream) >= 0)
            ::_setmode(::_fileno(stream), _O_BINARY);
    }
    // Cygwin sets an IANA id, which the C runtime would misread as UTC with American daylight saving time.
    if (qgetenv("TZ").contains('/'))
        qunsetenv("TZ");
    // Users can set both separators to the same character. Eight thousand would then look like eight.
    if (QLocale locale; locale.groupSeparator() == locale.decimalPoint()) {
        locale.setNumberOptions(QLocale::OmitGroupSeparator);
        QLocale::setDefault(locale);
    }
}

bool isDecodableArgument(const char *) { return true; }

#endif

} // namespace daybook

#include "app/platform/terminal.h"

#include <QStringDecoder>

#include <optional>

#ifdef Q_OS_UNIX
#include <array>
#include <csignal>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#else
#include <io.h>
#include <qt_windows.h>
#endif

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits the input, in bytes. The longest valid password is much shorter.
constexpr int maxInputLineLength = 4096;

#ifdef Q_OS_UNIX

/// Disables terminal echo on standard input until the guard is destroyed or a signal ends the process.
class EchoGuard
{
public:
    EchoGuard()
    {
        ::tcgetattr(STDIN_FILENO, &s_original);
        struct sigaction action = {};
        action.sa_handler = restoreAndTerminate;
        for (std::size_t i = 0; i < terminatingSignals.size(); ++i) {
            ::sigaction(terminatingSignals[i], nullptr, &m_previous[i]);
            if (m_previous[i].sa_handler == SIG_DFL)
                ::sigaction(terminatingSignals[i], &action, nullptr);
        }
        termios withoutEcho = s_original;
        withoutEcho.c_lflag &= ~static_cast<tcflag_t>(ECHO);
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &withoutEcho);
    }

    ~EchoGuard()
    {
        restore();
        for (std::size_t i = 0; i < terminatingSignals.size(); ++i)
            ::sigaction(terminatingSignals[i], &m_previous[i], nullptr);
    }

    Q_DISABLE_COPY_MOVE(EchoGuard)

private:
    /// Restores echo and ends the prompt line. Async-signal-safe.
    static void restore()
    {
        // TCSAFLUSH discards a partly typed password, which the shell would otherwise read and display.
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &s_original);
        [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, "\n", 1);
    }

    static void restoreAndTerminate(int number)
    {
        restore();
        std::signal(number, SIG_DFL);
        std::raise(number);
    }

    static constexpr std::array terminatingSignals = {SIGINT, SIGQUIT, SIGTERM, SIGHUP};
    static inline termios s_original = {}; ///< static, because the signal handler reads it
    std::array<struct sigaction, terminatingSignals.size()> m_previous = {};
};

#else

HANDLE streamHandle(std::FILE *stream)
{
    return reinterpret_cast<HANDLE>(::_get_osfhandle(::_fileno(stream)));
}

/// Disables console echo on standard input until the guard is destroyed.
class EchoGuard
{
public:
    EchoGuard()
    {
        ::GetConsoleMode(streamHandle(stdin), &m_original);
        ::SetConsoleMode(streamHandle(stdin), m_original & ~DWORD{ENABLE_ECHO_INPUT});
    }

    ~EchoGuard()
    {
        ::SetConsoleMode(streamHandle(stdin), m_original);
        writeText(stderr, u"\n"_s);
    }

    Q_DISABLE_COPY_MOVE(EchoGuard)

private:
    DWORD m_original = 0;
};

#endif

Result<QByteArray> readInputLine()
{
#ifdef Q_OS_WIN
    if (isTerminal(stdin)) {
        QString typed(maxInputLineLength, Qt::Uninitialized);
        DWORD length = 0;
        ::ReadConsoleW(streamHandle(stdin), typed.data(), maxInputLineLength, &length, nullptr);
        return typed.left(length).section(u'\r', 0, 0).toUtf8();
    }
#endif
    QByteArray line;
    for (char byte = 0; line.size() < maxInputLineLength; line += byte) {
        // Bypass the stdio buffer, so that later lines remain available to the next process.
        const auto count = ::read(::fileno(stdin), &byte, 1);
        if (count < 0)
            return Error{ErrorKind::InvalidArgument, u"Cannot read the password from standard input."_s};
        if (count == 0 || byte == '\n')
            break;
    }
    if (line.endsWith('\r'))
        line.chop(1);
    return line;
}

} // namespace

bool isTerminal(std::FILE *stream)
{
#ifdef Q_OS_WIN
    DWORD mode = 0; // isatty() is also true for the device NUL.
    return ::GetConsoleMode(streamHandle(stream), &mode) != 0;
#else
    return ::isatty(::fileno(stream)) != 0;
#endif
}

int terminalWidth()
{
    if (const int columns = qEnvironmentVariableIntValue("COLUMNS"); columns > 0)
        return columns;
#ifdef Q_OS_WIN
    if (CONSOLE_SCREEN_BUFFER_INFO info = {}; ::GetConsoleScreenBufferInfo(streamHandle(stdout), &info))
        return info.srWindow.Right - info.srWindow.Left + 1;
#else
    if (winsize size = {}; ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
        return size.ws_col;
#endif
    return 80;
}

void writeText(std::FILE *stream, const QString &text)
{
#ifdef Q_OS_WIN
    DWORD length = 0;
    if (isTerminal(stream) && ::WriteConsoleW(streamHandle(stream), text.utf16(),
                                              static_cast<DWORD>(text.size()), &length, nullptr))
        return;
#endif
    const QByteArray bytes = text.toUtf8();
    std::fwrite(bytes.constData(), 1, static_cast<std::size_t>(bytes.size()), stream);
    std::fflush(stream);
}

QString readAnswer()
{
    const auto line = readInputLine();
    return line ? QString::fromUtf8(*line).trimmed() : QString();
}

Result<QString> readPassword(const QString &prompt)
{
    std::optional<EchoGuard> echoGuard;
    if (isTerminal(stdin)) {
        echoGuard.emplace();
        writeText(stderr, prompt);
    }
    TRY_ASSIGN(const auto line, readInputLine());
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    const QString password = decoder(line);
    if (decoder.hasError())
        return Error{ErrorKind::InvalidText, u"The password is not valid UTF-8."_s};
    if (password.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"No password was given. Write it to standard input as one line."_s};
    return password;
}

} // namespace daybook

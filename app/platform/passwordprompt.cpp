#include "app/platform/passwordprompt.h"

#include <QStringDecoder>

#include <cstdio>

#ifdef Q_OS_UNIX
#include <array>
#include <csignal>
#include <optional>
#include <termios.h>
#include <unistd.h>
#endif

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits the input, in bytes. The longest valid password is much shorter.
constexpr qsizetype maxPasswordLineLength = 4096;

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

#endif

Result<QByteArray> promptForLine(const QString &prompt)
{
#ifdef Q_OS_UNIX
    std::optional<EchoGuard> echoGuard;
    if (::isatty(STDIN_FILENO) != 0) {
        echoGuard.emplace();
        std::fputs(qUtf8Printable(prompt), stderr);
    }
    // Bypass the stdio buffer, so that later lines remain available to the next process.
    const auto readByte = [](char &byte) { return ::read(STDIN_FILENO, &byte, 1); };
#else
    std::fprintf(stderr, "%s(visible while typing) ", qUtf8Printable(prompt));
    const auto readByte = [](char &byte) { return static_cast<int>(std::fread(&byte, 1, 1, stdin)); };
#endif
    QByteArray line;
    for (char byte = 0; line.size() < maxPasswordLineLength; line += byte) {
        const auto count = readByte(byte);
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

Result<QString> readPassword(const QString &prompt)
{
    TRY_ASSIGN(const auto line, promptForLine(prompt));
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

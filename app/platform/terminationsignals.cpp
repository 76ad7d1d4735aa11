#include "app/platform/terminationsignals.h"

#ifdef Q_OS_UNIX
#include <QSocketNotifier>

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <unistd.h>
#else
#include <QCoreApplication>
#include <QPointer>
#include <qt_windows.h>
#endif

namespace daybook {

TerminationSignals::TerminationSignals(QObject *parent) : QObject(parent)
{
#ifdef Q_OS_UNIX
    // A signal handler cannot call Qt, so it writes to a pipe that the event loop watches. The pipe stays
    // open until the process exits, so that a second signal does not interrupt the shutdown.
    static int descriptors[2];
    if (::pipe(descriptors) != 0)
        return; // The signals keep their default action.
    for (const int descriptor : descriptors) {
        ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
        ::fcntl(descriptor, F_SETFL, O_NONBLOCK);
    }
    auto *notifier = new QSocketNotifier(descriptors[0], QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this] {
        if (char byte = 0; ::read(descriptors[0], &byte, 1) == 1)
            Q_EMIT received();
    });

    struct sigaction action = {};
    action.sa_flags = SA_RESTART;
    action.sa_handler = [](int) {
        const int savedErrno = errno;
        [[maybe_unused]] const ssize_t written = ::write(descriptors[1], "", 1);
        errno = savedErrno;
    };
    for (const int number : {SIGTERM, SIGINT, SIGHUP})
        ::sigaction(number, &action, nullptr);
#else
    static const QPointer<TerminationSignals> instance = this;
    // Windows calls the handler on a new thread.
    const auto handler = [](DWORD event) -> BOOL {
        return (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT) && QMetaObject::invokeMethod(qApp, [] {
                   if (instance)
                       Q_EMIT instance->received();
               });
    };
    ::SetConsoleCtrlHandler(handler, TRUE);
#endif
}

} // namespace daybook

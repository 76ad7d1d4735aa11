#pragma once

#include <QProcess>

#include <csignal>
#include <sys/prctl.h>

namespace daybook {

/// A process that is killed when the thread that started it ends, even if the test crashes.
class ChildProcess final : public QProcess
{
public:
    ChildProcess()
    {
        setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
    }
};

} // namespace daybook

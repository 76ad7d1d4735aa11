#pragma once

#include <QtGlobal>

#include <csignal>
#include <sys/resource.h>

namespace daybook {

/// No file of this process can grow any more, or beyond so many bytes, so that a COMMIT fails as on a full
/// disk.
class FullDisk
{
public:
    explicit FullDisk(qint64 maxFileSize = 0)
    {
        std::signal(SIGXFSZ, SIG_IGN);
        getrlimit(RLIMIT_FSIZE, &m_previousLimit);
        const rlimit limit{static_cast<rlim_t>(maxFileSize), m_previousLimit.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FullDisk() { setrlimit(RLIMIT_FSIZE, &m_previousLimit); }
    Q_DISABLE_COPY_MOVE(FullDisk)

private:
    rlimit m_previousLimit = {};
};

} // namespace daybook

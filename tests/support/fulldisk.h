#pragma once

#include <QtGlobal>

#ifndef Q_OS_WIN // Windows has no file size limit for a process.
#include <csignal>
#include <sys/resource.h>

namespace daybook {

/// Simulates a full disk for the lifetime of the object.
///
/// Limits the file size for the whole process (RLIMIT_FSIZE) to \p maxFileSize bytes, so that SQLite fails to
/// commit.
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
#endif

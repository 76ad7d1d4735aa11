#include "sync/core/filesync.h"

#ifdef Q_OS_UNIX
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>
#endif

namespace daybook {

#ifdef Q_OS_UNIX

bool syncFile(int descriptor) { return ::fsync(descriptor) == 0 || errno == EINVAL; }

bool syncFolder(const QString &path)
{
    const int folder = ::open(path.toLocal8Bit().constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return errno == EACCES; // The folder may be writable without being readable.
    const bool isSynced = syncFile(folder);
    ::close(folder);
    return isSynced;
}

#else

bool syncFile(int) { return true; }

bool syncFolder(const QString &) { return true; }

#endif

} // namespace daybook

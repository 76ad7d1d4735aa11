#include "sync/internal/locks/filelock.h"

#ifdef Q_OS_UNIX
#include <QFile>

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <mutex>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>
#else
#include <QDir>
#include <qt_windows.h>
#endif

namespace daybook {

#ifdef Q_OS_UNIX

namespace {

constexpr FileLock::Range wholeFileRange{0, 0};

struct flock toLockRequest(FileLock::Range range, short type)
{
    struct flock request = {};
    request.l_type = type;
    request.l_whence = SEEK_SET;
    request.l_start = range.offset;
    request.l_len = range.length;
    return request;
}

bool hasOtherLocks(int descriptor, FileLock::Range range)
{
    struct flock request = toLockRequest(range, F_WRLCK);
    return ::fcntl(descriptor, F_OFD_GETLK, &request) == 0 && request.l_type != F_UNLCK;
}

bool refersTo(int descriptor, const struct stat &file)
{
    struct stat opened = {};
    return ::fstat(descriptor, &opened) == 0 && opened.st_dev == file.st_dev && opened.st_ino == file.st_ino;
}

/// Keeps the descriptors of destroyed objects open while their file has locks, because closing them would
/// release the POSIX locks that SQLite holds in this process.
class IdleDescriptors
{
public:
    /// Removes and returns a descriptor of the file \p path, or returns -1.
    int take(const QByteArray &path)
    {
        struct stat file = {};
        if (::stat(path.constData(), &file) != 0)
            return -1;
        const std::lock_guard guard(m_mutex);
        const auto found =
            std::ranges::find_if(m_descriptors, [&file](int idle) { return refersTo(idle, file); });
        if (found == m_descriptors.end())
            return -1;
        const int descriptor = *found;
        m_descriptors.erase(found);
        return descriptor;
    }

    void add(int descriptor)
    {
        const std::lock_guard guard(m_mutex);
        m_descriptors.push_back(descriptor);
        std::erase_if(m_descriptors, [](int idle) {
            const bool isUnused = !hasOtherLocks(idle, wholeFileRange);
            if (isUnused)
                ::close(idle);
            return isUnused;
        });
    }

private:
    std::mutex m_mutex;
    std::vector<int> m_descriptors;
};

/// The list is as global as the locks that it protects. It is never destroyed, because an application may
/// keep its database in a static object.
IdleDescriptors &idleDescriptors()
{
    static auto *const descriptors = new IdleDescriptors;
    return *descriptors;
}

} // namespace

FileLock::FileLock(const QString &path) : m_descriptor(idleDescriptors().take(QFile::encodeName(path)))
{
    if (!isOpen())
        m_descriptor = ::open(QFile::encodeName(path).constData(), O_RDWR | O_CLOEXEC);
}

FileLock::~FileLock()
{
    if (!isOpen())
        return;
    unlock(wholeFileRange);
    idleDescriptors().add(m_descriptor);
}

bool FileLock::isOpen() const { return m_descriptor >= 0; }

bool FileLock::isReplaced(const QString &path) const
{
    struct stat file = {};
    return isOpen() && ::stat(QFile::encodeName(path).constData(), &file) == 0 &&
           !refersTo(m_descriptor, file);
}

quint32 FileLock::readNumber(qint64 offset) const
{
    quint32 number = 0;
    return ::pread(m_descriptor, &number, sizeof number, offset) == sizeof number ? number : 0;
}

bool FileLock::tryLock(Range range, Mode mode)
{
    struct flock request = toLockRequest(range, mode == Mode::Shared ? F_RDLCK : F_WRLCK);
    return ::fcntl(m_descriptor, F_OFD_SETLK, &request) == 0 || (errno != EAGAIN && errno != EACCES);
}

void FileLock::unlock(Range range)
{
    struct flock request = toLockRequest(range, F_UNLCK);
    ::fcntl(m_descriptor, F_OFD_SETLK, &request);
}

bool FileLock::isLockedByOthers(Range range) const { return hasOtherLocks(m_descriptor, range); }

#else

namespace {

DWORD lowPart(qint64 number) { return static_cast<DWORD>(number); }
DWORD highPart(qint64 number) { return static_cast<DWORD>(number >> 32); }

OVERLAPPED startOf(FileLock::Range range)
{
    OVERLAPPED start = {};
    start.Offset = lowPart(range.offset);
    start.OffsetHigh = highPart(range.offset);
    return start;
}

bool lockRange(HANDLE file, FileLock::Range range, DWORD flags)
{
    OVERLAPPED start = startOf(range);
    return ::LockFileEx(file, flags | LOCKFILE_FAIL_IMMEDIATELY, 0, lowPart(range.length),
                        highPart(range.length), &start) ||
           ::GetLastError() != ERROR_LOCK_VIOLATION;
}

void unlockRange(HANDLE file, FileLock::Range range)
{
    OVERLAPPED start = startOf(range);
    ::UnlockFileEx(file, 0, lowPart(range.length), highPart(range.length), &start);
}

} // namespace

FileLock::FileLock(const QString &path)
    : m_handle(::CreateFileW(qUtf16Printable(QDir::toNativeSeparators(path)), GENERIC_READ | GENERIC_WRITE,
                             FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr, OPEN_EXISTING,
                             0, nullptr))
{
}

FileLock::~FileLock()
{
    if (isOpen())
        ::CloseHandle(m_handle);
}

bool FileLock::isOpen() const { return m_handle != INVALID_HANDLE_VALUE; }

bool FileLock::isReplaced(const QString &) const { return false; }

bool FileLock::tryLock(Range range, Mode mode)
{
    return lockRange(m_handle, range, mode == Mode::Shared ? 0 : LOCKFILE_EXCLUSIVE_LOCK);
}

void FileLock::unlock(Range range) { unlockRange(m_handle, range); }

bool FileLock::isLockedByOthers(Range range) const
{
    if (!lockRange(m_handle, range, LOCKFILE_EXCLUSIVE_LOCK))
        return true;
    unlockRange(m_handle, range);
    return false;
}

#endif

} // namespace daybook

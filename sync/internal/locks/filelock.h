#pragma once

#include <QString>

namespace daybook {

/// Locks byte ranges of an existing file, also beyond its end, without writing to the disk.
///
/// A POSIX lock belongs to the process, which loses it by closing any descriptor of the file. These locks
/// belong to the object instead. They exclude other objects in all threads and processes, and end only with
/// the object or its process. On Unix, they also conflict with POSIX locks, and destroying the object does
/// not release those.
class FileLock
{
public:
    enum class Mode { Shared, Exclusive };
    struct Range
    {
        qint64 offset = 0;
        qint64 length = 1;
    };

    /// Opens the file \p path. If that fails, the object locks nothing, and tryLock() always succeeds.
    explicit FileLock(const QString &path);
    ~FileLock();
    Q_DISABLE_COPY_MOVE(FileLock)

    bool isOpen() const;
    /// Returns true if \p path now names another file than the open one. Always false on Windows, which
    /// cannot replace an open file.
    bool isReplaced(const QString &path) const;

#ifdef Q_OS_UNIX
    /// Returns the number in native byte order at \p offset of the file, or 0 on failure.
    quint32 readNumber(qint64 offset) const;
#endif

    /// Returns false if another object holds a conflicting lock. Never waits.
    bool tryLock(Range range, Mode mode);
    void unlock(Range range);
    /// Returns true if another object holds a lock in \p range.
    bool isLockedByOthers(Range range) const;

private:
#ifdef Q_OS_UNIX
    int m_descriptor = -1;
#else
    Qt::HANDLE m_handle = nullptr;
#endif
};

} // namespace daybook

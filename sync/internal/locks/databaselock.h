#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/internal/locks/filelock.h"

#include <QSysInfo>

#include <functional>
#include <memory>
#include <optional>

namespace daybook {

/// Closes three gaps in the locking of SQLite. Each connection has its own object, which must outlive it.
///
/// - On Unix, a process loses SQLite's locks when any of its code closes a descriptor of the database, as a
///   file dialog does. Another process would then delete the WAL, or write at the same time.
/// - Before version 3.51.3, a checkpoint can lose commits if a writer restarts the WAL meanwhile; see
///   https://www.sqlite.org/wal.html#walresetbug. A checkpoint must therefore hold the write lock of this
///   class, as an automatic one within COMMIT does, or run in unlockForCheckpoint().
/// - Two computers can open a file on a network file system, but cannot share the memory of its WAL index.
///
/// Windows needs only the write lock. The other functions have no effect there.
class DatabaseLock
{
public:
    /// Registers a connection to the existing file \p path. Call this before SQLite opens the file.
    ///
    /// Fails with storecode::otherComputer if a connection with another \p bootId is registered, and with
    /// StoreBusy if another connection keeps the file exclusively for \p timeout.
    static Result<std::unique_ptr<DatabaseLock>> acquire(const QString &path, Milliseconds timeout,
                                                         const QByteArray &bootId = QSysInfo::bootUniqueId());

    /// Keeps other connections from deleting the WAL or rebuilding its index. Call this after the first read
    /// in WAL mode, because SQLite trusts an index that is locked.
    void protectWal();
    /// Excludes all other connections until destruction, and ends protectWal(), so that SQLite can take its
    /// own exclusive lock. Returns false if another connection stays open for \p timeout.
    bool tryLockExclusively(Milliseconds timeout = {});

    /// Takes the write lock, which every transaction that writes must hold. Returns false if another
    /// connection holds it for \p timeout.
    bool tryLockForWriting(Milliseconds timeout = {});
    void unlockForWriting();

    /// Returns the number of frames in the WAL, or 0 unless protectWal() is in effect.
    qint64 walFrameCount() const;
    /// Releases the write lock, and then calls \p checkpoint unless another checkpoint is running. Meanwhile,
    /// other connections can append to the WAL, but cannot restart it. Requires protectWal().
    void unlockForCheckpoint(const std::function<void()> &checkpoint);
    /// Returns true if another connection is in unlockForCheckpoint(). None can enter it while the caller
    /// holds the write lock.
    bool isCheckpointRunning() const;

    /// Keeps later checkpoints from overwriting the pages that a long read needs. Call this before the read.
    /// Has no effect while a checkpoint is running; the read then relies on the lock of SQLite alone.
    void lockForReading();
    void unlockForReading();

private:
    explicit DatabaseLock(const QString &path) : m_path(path), m_database(path) {}

    QString m_path;
    FileLock m_database;
    std::optional<FileLock> m_walIndex; ///< set by protectWal()
};

} // namespace daybook

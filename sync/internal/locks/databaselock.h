#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/internal/locks/filelock.h"

#include <QSysInfo>

#include <memory>
#include <optional>

namespace daybook {

/// Closes three gaps in the locking of SQLite. Each connection has its own object, which must outlive it.
///
/// - On Unix, a process loses SQLite's locks when any of its code closes a descriptor of the database, as a
///   file dialog does. Another process would then delete the WAL, or write at the same time.
/// - Before version 3.51.3, a checkpoint can lose commits if another connection writes meanwhile; see
///   https://www.sqlite.org/wal.html#walresetbug. SQLite runs its checkpoints after it has released its write
///   lock, but within the COMMIT statement, so the write lock of this class covers them.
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

    /// Takes the write lock, which every transaction that writes and every checkpoint must hold. Returns
    /// false if another connection holds it for \p timeout.
    bool tryLockForWriting(Milliseconds timeout = {});
    void unlockForWriting();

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

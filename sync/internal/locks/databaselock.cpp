#include "sync/internal/locks/databaselock.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/filesystem.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QThread>
#include <QUuid>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// The bytes that SQLite locks; see https://www.sqlite.org/walformat.html.
constexpr FileLock::Range sqliteSharedRange{0x40000002, 510}; ///< in the database
constexpr FileLock::Range sqliteFirstReadMark{123};           ///< in the WAL index; a checkpoint needs it
constexpr FileLock::Range sqliteLastReadMark{127};            ///< a restart of the WAL needs it
constexpr FileLock::Range sqliteWalIndexInUse{128};

// The bytes of this class lie beyond the largest database, because locks are mandatory on Windows.
constexpr FileLock::Range writerByte{qint64(1) << 60};
constexpr FileLock::Range checkpointByte{writerByte.offset + 1};
/// Each running computer has one of these bytes. A process that cannot read the boot id uses the first.
constexpr FileLock::Range computerBytes{checkpointByte.offset + 1, (qint64(1) << 32) + 1};

/// Returns true if another computer than the owner of the byte at \p offset has locked its byte.
bool hasOtherComputer(const FileLock &file, qint64 offset)
{
    const auto isLocked = [&file](qint64 begin, qint64 end) {
        return begin < end && file.isLockedByOthers({begin, end - begin});
    };
    return isLocked(computerBytes.offset + 1, offset) ||
           isLocked(offset + 1, computerBytes.offset + computerBytes.length);
}

/// Calls \p attempt until it returns true. Returns false after \p timeout.
template<typename Attempt>
bool retryFor(Milliseconds timeout, const Attempt &attempt)
{
    const QDeadlineTimer deadline(timeout);
    while (!attempt()) {
        if (deadline.hasExpired())
            return false;
        QThread::usleep(200);
    }
    return true;
}

} // namespace

Result<std::unique_ptr<DatabaseLock>> DatabaseLock::acquire(const QString &path, Milliseconds timeout,
                                                            const QByteArray &bootId)
{
    const QUuid computer = QUuid::fromString(QLatin1StringView(bootId));
    const qint64 offset = computerBytes.offset + (computer.isNull() ? 0 : 1 + qint64(computer.data1));
    std::unique_ptr<DatabaseLock> lock;
    const bool isRegistered = retryFor(timeout, [&] {
        // Open the file again, because a recovery replaces it while holding the exclusive lock.
        lock.reset(new DatabaseLock(path));
        return isWindows || (lock->m_database.tryLock({offset}, FileLock::Mode::Shared) &&
                             !lock->m_database.isReplaced(path));
    });
    if (!isRegistered)
        return Error{ErrorKind::StoreBusy,
                     errorDetail(QT_TRANSLATE_NOOP(
                         "Error", "another process is writing to the database; try again in a moment"))};
    // The check follows the lock, so that of two computers that start together, at least one is refused.
    if (!isWindows && !computer.isNull() && hasOtherComputer(lock->m_database, offset))
        return Error{
            ErrorKind::StoreUnavailable,
            errorDetail(QT_TRANSLATE_NOOP("Error", "%1 is in use on another computer; quit the application "
                                                   "there, or choose a folder on this computer"))
                .arg(path),
            storecode::otherComputer};
    return lock;
}

void DatabaseLock::protectWal()
{
    if (isWindows)
        return;
    m_database.tryLock(sqliteSharedRange, FileLock::Mode::Shared);
    // SQLite follows symbolic links before it names the index.
    m_walIndex.emplace(QFileInfo(m_path).canonicalFilePath() + "-shm"_L1);
    m_walIndex->tryLock(sqliteWalIndexInUse, FileLock::Mode::Shared);
}

bool DatabaseLock::tryLockExclusively(Milliseconds timeout)
{
    if (isWindows)
        return true;
    if (!retryFor(timeout, [this] { return m_database.tryLock(computerBytes, FileLock::Mode::Exclusive); }))
        return false;
    m_database.unlock(sqliteSharedRange);
    m_walIndex.reset();
    return true;
}

bool DatabaseLock::tryLockForWriting(Milliseconds timeout)
{
    return retryFor(timeout, [this] { return m_database.tryLock(writerByte, FileLock::Mode::Exclusive); });
}

void DatabaseLock::unlockForWriting() { m_database.unlock(writerByte); }

qint64 DatabaseLock::walFrameCount() const
{
#ifdef Q_OS_UNIX
    constexpr qint64 frameCountOffset = 16;
    if (m_walIndex)
        return m_walIndex->readNumber(frameCountOffset);
#endif
    return 0;
}

void DatabaseLock::unlockForCheckpoint(const std::function<void()> &checkpoint)
{
    const bool isOnlyCheckpoint = m_database.tryLock(checkpointByte, FileLock::Mode::Exclusive);
    unlockForWriting();
    if (isOnlyCheckpoint && m_walIndex->tryLock(sqliteLastReadMark, FileLock::Mode::Shared)) {
        checkpoint();
        m_walIndex->unlock(sqliteLastReadMark);
    }
    m_database.unlock(checkpointByte);
}

bool DatabaseLock::isCheckpointRunning() const { return m_database.isLockedByOthers(checkpointByte); }

void DatabaseLock::lockForReading()
{
    if (m_walIndex)
        m_walIndex->tryLock(sqliteFirstReadMark, FileLock::Mode::Shared);
}

void DatabaseLock::unlockForReading()
{
    if (m_walIndex)
        m_walIndex->unlock(sqliteFirstReadMark);
}

} // namespace daybook

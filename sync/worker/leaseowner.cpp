#include "sync/worker/leaseowner.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QUuid>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Precedes the id in the name of an owner that holds a lock file.
constexpr QLatin1StringView lockedOwnerMarker("/locked/");

/// Removes the lock file at \p path if its process has ended. Returns true if the lock is free afterward.
bool removeLockIfStale(const QString &path)
{
    QLockFile lock(path);
    lock.setStaleLockTime(0); // The age of a lock does not prove that its process has ended.
    return lock.tryLock(0);
}

} // namespace

LeaseOwner::LeaseOwner(const QString &databasePath)
{
    const QString id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const QString pid = QString::number(QCoreApplication::applicationPid());
    m_name = pid + u'/' + id;

    // All processes must use the same folder, even if some open the database through a symbolic link.
    const QString canonicalPath = QFileInfo(databasePath).canonicalFilePath();
    if (canonicalPath.isEmpty())
        return;
    m_lockPrefix = canonicalPath + ".owner-"_L1;
    const QFileInfoList files = QFileInfo(canonicalPath).dir().entryInfoList(QDir::Files);
    for (const QFileInfo &file : files) {
        if (file.filePath().startsWith(m_lockPrefix))
            removeLockIfStale(file.filePath());
    }
    if (m_lock.emplace(m_lockPrefix + id).tryLock(0))
        m_name = pid + lockedOwnerMarker + id;
}

bool LeaseOwner::isDead(const QString &owner) const
{
    const QUuid id = QUuid::fromString(owner.section(lockedOwnerMarker, 1));
    return !id.isNull() && !m_lockPrefix.isEmpty() &&
           removeLockIfStale(m_lockPrefix + id.toString(QUuid::WithoutBraces));
}

} // namespace daybook

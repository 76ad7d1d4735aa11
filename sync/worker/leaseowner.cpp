#include "sync/worker/leaseowner.h"

#include <QCoreApplication>
#include <QUuid>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Precedes the id in the name of an owner that holds a lock.
constexpr QLatin1StringView lockedOwnerMarker("/locked/");

/// Returns the byte of the owner \p id, which lies beyond the bytes of DatabaseLock.
FileLock::Range ownerByte(const QUuid &id) { return {(qint64(1) << 61) + id.data1}; }

} // namespace

LeaseOwner::LeaseOwner(const QString &databasePath) : m_lock(databasePath)
{
    const QUuid id = QUuid::createUuid();
    const bool isLocked = m_lock.isOpen() && m_lock.tryLock(ownerByte(id), FileLock::Mode::Exclusive);
    m_name = QString::number(QCoreApplication::applicationPid()) + (isLocked ? lockedOwnerMarker : "/"_L1) +
             id.toString(QUuid::WithoutBraces);
}

bool LeaseOwner::isDead(const QString &owner) const
{
    const QUuid id = QUuid::fromString(owner.section(lockedOwnerMarker, 1));
    return !id.isNull() && m_lock.isOpen() && owner != m_name && !m_lock.isLockedByOthers(ownerByte(id));
}

} // namespace daybook

#include "sync/storage/sql/turnstile.h"

#include <QThread>

#ifdef Q_OS_UNIX
#include <QDeadlineTimer>
#include <QFile>

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>
#else
#include <QCryptographicHash>
#include <qt_windows.h>
#endif

namespace daybook {

constexpr int turnstileTimeoutMs = 100;

#ifdef Q_OS_UNIX

// The database file itself is unsuitable, because closing any of its descriptors releases SQLite's locks.
Turnstile::Turnstile(const QString &folder)
    : m_descriptor(::open(QFile::encodeName(folder).constData(), O_RDONLY | O_CLOEXEC))
{
}

Turnstile::~Turnstile()
{
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

void Turnstile::lock()
{
    const QDeadlineTimer deadline(turnstileTimeoutMs);
    for (;;) {
        const bool isLocked = ::flock(m_descriptor, LOCK_EX | LOCK_NB) == 0;
        m_isSupported = isLocked || errno == EWOULDBLOCK;
        if (isLocked || !m_isSupported || deadline.hasExpired())
            return;
        QThread::usleep(50);
    }
}

void Turnstile::unlock() { ::flock(m_descriptor, LOCK_UN); }

#else

Turnstile::Turnstile(const QString &folder)
{
    const QByteArray hash = QCryptographicHash::hash(folder.toLower().toUtf8(), QCryptographicHash::Sha256);
    m_mutex = ::CreateMutexA(nullptr, FALSE, ("daybook-turnstile-" + hash.toHex()).constData());
}

Turnstile::~Turnstile()
{
    if (m_mutex)
        ::CloseHandle(m_mutex);
}

void Turnstile::lock() { m_isSupported = ::WaitForSingleObject(m_mutex, turnstileTimeoutMs) != WAIT_FAILED; }

void Turnstile::unlock() { ::ReleaseMutex(m_mutex); }

#endif

void Turnstile::yield() const
{
    // A waiting writer polls for the write lock at least every millisecond.
    if (!m_isSupported)
        QThread::msleep(3);
}

} // namespace daybook

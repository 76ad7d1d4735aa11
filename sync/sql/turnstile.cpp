#include "sync/sql/turnstile.h"

#include <QThread>

#ifdef Q_OS_UNIX
#include <QDeadlineTimer>
#include <QFile>

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>
#endif

namespace daybook {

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
    const QDeadlineTimer deadline(std::chrono::milliseconds(100));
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

Turnstile::Turnstile(const QString &) {}
Turnstile::~Turnstile() = default;
void Turnstile::lock() {}
void Turnstile::unlock() {}

#endif

void Turnstile::yield() const
{
    // A waiting writer polls for the write lock at least every millisecond.
    if (!m_isSupported)
        QThread::msleep(3);
}

} // namespace daybook

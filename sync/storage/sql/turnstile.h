#pragma once

#include <QString>

namespace daybook {

/// Prevents a connection that writes continuously from starving other writers, also across processes.
///
/// SQLite does not queue the connections that wait for its write lock. A writer therefore locks the turnstile
/// until it has the write lock. The previous writer must pass the turnstile before its next transaction, so
/// it cannot overtake the waiting writer.
///
/// The turnstile is an advisory `flock()` on the folder of the database, or a named mutex on Windows. It
/// affects only the order of writers, and has no effect if the file system lacks `flock()`.
class Turnstile
{
public:
    explicit Turnstile(const QString &folder);
    ~Turnstile();
    Q_DISABLE_COPY_MOVE(Turnstile)

    /// Waits until no other writer holds the turnstile. Returns without the lock after 100 ms, so that a
    /// suspended process cannot block the database.
    void lock();
    void unlock();
    /// Sleeps for a few milliseconds if lock() has no effect, so that a waiting writer gets the write lock.
    void yield() const;

private:
#ifdef Q_OS_UNIX
    int m_descriptor = -1;
#else
    Qt::HANDLE m_mutex = nullptr;
#endif
    bool m_isSupported = false; ///< as of the last call to lock()
};

} // namespace daybook

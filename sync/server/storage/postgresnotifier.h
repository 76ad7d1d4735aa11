#pragma once

#include "sync/server/storage/postgresdatabase.h"

#include <QThread>
#include <QTimer>

#include <functional>
#include <mutex>
#include <set>

namespace daybook {

/// Between the processes on one PostgreSQL: whose entries have changed. It is told behind the COMMIT and not
/// in it, since PostgreSQL commits transactions that notify somebody only one after the other. **Thread:**
/// any.
/// **Ends:** the destructor tells what is left first.
class Announcements
{
public:
    /// Gets the id of an account; an empty one where nobody was listening for a while: it may have been any.
    using Hear = std::function<void(const QByteArray &accountId)>;

    /// \p hear is called on a thread of its own, and never for what was told here.
    Announcements(const QString &address, Hear hear);
    ~Announcements();
    Q_DISABLE_COPY_MOVE(Announcements)

    void tell(const QByteArray &accountId);
    /// When it returns, nothing is heard any more.
    void stopHearing();

private:
    /// Listens, again where the connection was lost, and tells what could not be told before.
    void keepUp();
    void listen();
    void tellAll();
    bool notify(const QByteArrayList &accountIds);
    QByteArrayList takeUntold();
    void hear(const QByteArray &accountIds);

    const QString m_address;
    std::mutex m_mutex;
    std::set<QByteArray> m_untold;
    std::mutex m_hearing; ///< held as long as somebody hears
    Hear m_hear;
    QThread m_thread;
    QTimer m_timer; ///< of the thread, as what follows
    std::unique_ptr<PostgresDatabase> m_database;
};

} // namespace daybook

#pragma once

#include "sync/server/storage/postgresdatabase.h"

#include <QThread>
#include <QTimer>

#include <functional>
#include <mutex>
#include <set>

namespace daybook::server {

/// Between the processes on one PostgreSQL: whose entries have changed. It is told behind the COMMIT and not
/// in it, since PostgreSQL commits transactions that notify somebody only one after the other. **Thread:**
/// any.
/// **Ends:** the destructor tells what is left first.
class PostgresNotifier
{
public:
    /// Gets the id of an account; an empty one where nobody was listening for a while: it may have been any.
    using Listener = std::function<void(const QByteArray &accountId)>;

    /// \p hear is called on a thread of its own, and never for what was told here.
    PostgresNotifier(const QString &address, Listener listener);
    ~PostgresNotifier();
    Q_DISABLE_COPY_MOVE(PostgresNotifier)

    void publish(const QByteArray &accountId);
    /// When it returns, nothing is heard any more.
    void unsubscribe();

private:
    /// Listens, again where the connection was lost, and tells what could not be told before.
    void reconnectAndFlush();
    void listen();
    void flush();
    bool notify(const QByteArrayList &accountIds);
    QByteArrayList takePending();
    void dispatch(const QByteArray &accountIds);

    const QString m_address;
    std::mutex m_mutex;
    std::set<QByteArray> m_pending;
    std::mutex m_listenerMutex; ///< held as long as somebody hears
    Listener m_listener;
    QThread m_thread;
    QTimer m_timer; ///< of the thread, as what follows
    std::unique_ptr<PostgresDatabase> m_database;
};

} // namespace daybook::server

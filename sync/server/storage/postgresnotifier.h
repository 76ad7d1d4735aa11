#pragma once

#include "sync/server/storage/postgresdatabase.h"

#include <QThread>
#include <QTimer>

#include <functional>
#include <mutex>
#include <set>

namespace daybook::server {

/// Notifies the other server processes on a PostgreSQL database that an account has changed, using LISTEN and
/// NOTIFY.
///
/// Notifications are sent on a separate connection after the change has committed, because PostgreSQL
/// serializes the commits of transactions that contain NOTIFY. Thread-safe. The destructor sends pending
/// notifications.
class PostgresNotifier
{
public:
    /// Receives the ID of a changed account. The ID is empty after connecting or reconnecting, because
    /// notifications for any account may have been missed.
    using Listener = std::function<void(const QByteArray &accountId)>;

    /// Calls \p listener on the notifier's thread for notifications from other processes.
    PostgresNotifier(const QString &url, Listener listener);
    ~PostgresNotifier();
    Q_DISABLE_COPY_MOVE(PostgresNotifier)

    /// Queues a notification that \p accountId has changed.
    void publish(const QByteArray &accountId);
    /// Disconnects the listener. It is not called after this function returns.
    void unsubscribe();

private:
    /// Reconnects if the connection was lost, and sends pending notifications.
    void reconnectAndFlush();
    void listen();
    void flush();
    bool notify(const QByteArrayList &accountIds);
    QByteArrayList takePending();
    void dispatch(const QByteArray &accountIds);

    const QString m_url;
    std::mutex m_mutex;
    std::set<QByteArray> m_pending;
    std::mutex m_listenerMutex; ///< held while the listener runs
    Listener m_listener;
    QThread m_thread;
    QTimer m_timer; ///< lives in m_thread, as does m_database
    std::unique_ptr<PostgresDatabase> m_database;
};

} // namespace daybook::server

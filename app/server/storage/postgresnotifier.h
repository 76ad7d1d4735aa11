#pragma once

#include "app/server/storage/postgresdatabase.h"

#include <QEventLoop>
#include <QSocketNotifier>

#include <functional>
#include <latch>
#include <mutex>
#include <set>
#include <thread>

namespace daybook::server {

/// Notifies the other server processes on a PostgreSQL database that an account has changed, using LISTEN and
/// NOTIFY.
///
/// Notifications are sent on a separate connection after the change has committed, because PostgreSQL
/// serializes the commits of transactions that contain NOTIFY. Thread-safe. The destructor sends pending
/// notifications.
///
/// LISTEN does not work behind a connection pooler. The notifier then polls the change numbers of all
/// accounts once per second.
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
    void run();
    /// Reconnects if the connection was lost, sends pending notifications, and polls if necessary.
    void onTimeout();
    void connectAndListen();
    /// Dispatches the notifications that have arrived, and drops the connection if it was lost.
    void receive();
    /// Dispatches the accounts whose change number differs from the last call.
    void pollAccounts();
    void flush();
    bool notify(const QByteArrayList &accountIds);
    QByteArrayList takePending();
    void dispatch(const QByteArray &accountIds);

    const QString m_url;
    std::mutex m_mutex;
    std::set<QByteArray> m_pending;
    std::mutex m_listenerMutex; ///< held while the listener runs
    Listener m_listener;
    std::latch m_started{1};
    std::latch m_released{1}; ///< no other thread uses the event loop any longer
    /// Not a QThread, whose wait() returns while libpq's thread-local data is still being destroyed.
    std::thread m_thread;
    QEventLoop *m_loop = nullptr; ///< lives in m_thread, as do the members below
    std::unique_ptr<PostgresDatabase> m_database;
    std::unique_ptr<QSocketNotifier> m_socketNotifier; ///< null behind a pooler
    QHash<QByteArray, qint64> m_lastChanges;           ///< by account ID; used only behind a pooler
};

} // namespace daybook::server

#include "sync/server/storage/postgresnotifier.h"

#include "sync/server/storage/transaction.h"

#include <QAbstractEventDispatcher>
#include <QSqlDriver>

namespace daybook::server {
namespace {

const QString notificationChannel = QStringLiteral("daybook_changes");
/// A NOTIFY payload must be shorter than 8000 bytes.
constexpr qsizetype maxIdsPerNotification = 200;
constexpr std::chrono::seconds reconnectInterval(1);

} // namespace

PostgresNotifier::PostgresNotifier(const QString &url, Listener listener)
    : m_url(url),
      m_listener(std::move(listener))
{
    m_timer.moveToThread(&m_thread);
    QObject::connect(&m_timer, &QTimer::timeout, [this] { reconnectAndFlush(); });
    m_thread.start();
    QMetaObject::invokeMethod(&m_timer, [this] {
        // The driver does not report a lost connection and would keep polling the closed socket.
        QObject::connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::aboutToBlock,
                         &m_timer, [this] {
                             if (m_database != nullptr && !m_database->isOpen())
                                 reconnectAndFlush();
                         });
        m_timer.start(reconnectInterval);
        reconnectAndFlush();
    });
}

PostgresNotifier::~PostgresNotifier()
{
    QMetaObject::invokeMethod(&m_timer, [this] {
        m_timer.stop();
        flush();
        m_database.reset();
        m_thread.quit();
    });
    m_thread.wait();
}

void PostgresNotifier::publish(const QByteArray &accountId)
{
    {
        const std::lock_guard lock(m_mutex);
        m_pending.insert(accountId);
        if (m_pending.size() > 1)
            return; // A flush is already scheduled.
    }
    QMetaObject::invokeMethod(&m_timer, [this] { flush(); });
}

void PostgresNotifier::unsubscribe()
{
    const std::lock_guard lock(m_listenerMutex);
    m_listener = {};
}

void PostgresNotifier::reconnectAndFlush()
{
    if (m_database != nullptr && !m_database->isOpen())
        m_database.reset();
    if (m_database == nullptr)
        listen();
    flush();
}

void PostgresNotifier::listen()
{
    auto opened = PostgresDatabase::open(m_url);
    if (!opened || !(*opened)->run("SET synchronous_commit = off"))
        return;
    QSqlDriver *driver = (*opened)->driver();
    QObject::connect(
        driver, &QSqlDriver::notification, &m_timer,
        [this](const QString &, QSqlDriver::NotificationSource source, const QVariant &accountIds) {
            if (source == QSqlDriver::OtherSource)
                dispatch(accountIds.toByteArray());
        });
    if (!driver->subscribeToNotification(notificationChannel))
        return;
    m_database = std::move(opened).value();
    dispatch({});
}

void PostgresNotifier::dispatch(const QByteArray &accountIds)
{
    const std::lock_guard lock(m_listenerMutex);
    if (!m_listener)
        return;
    for (const QByteArray &accountId : accountIds.split(' '))
        m_listener(accountId);
}

void PostgresNotifier::flush()
{
    for (QByteArrayList accountIds = takePending(); !accountIds.isEmpty(); accountIds = takePending()) {
        if (notify(accountIds))
            continue;
        const std::lock_guard lock(m_mutex);
        m_pending.insert(accountIds.begin(), accountIds.end());
        return;
    }
}

bool PostgresNotifier::notify(const QByteArrayList &accountIds)
{
    if (m_database == nullptr || !m_database->isOpen())
        return false;
    Transaction transaction(*m_database, Transaction::Access::Write);
    transaction.execute("SELECT pg_notify(?, ?)",
                        {notificationChannel, QString::fromLatin1(accountIds.join(' '))});
    return !transaction.hasFailed();
}

QByteArrayList PostgresNotifier::takePending()
{
    const std::lock_guard lock(m_mutex);
    QByteArrayList accountIds;
    while (!m_pending.empty() && accountIds.size() < maxIdsPerNotification)
        accountIds.append(m_pending.extract(m_pending.begin()).value());
    return accountIds;
}

} // namespace daybook::server

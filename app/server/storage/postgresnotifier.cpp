#include "app/server/storage/postgresnotifier.h"

#include "app/server/storage/transaction.h"

#include <QTimer>

namespace daybook::server {
namespace {

/// A NOTIFY payload must be shorter than 8000 bytes.
constexpr qsizetype maxIdsPerNotification = 200;
constexpr std::chrono::seconds notifierInterval(1);

} // namespace

PostgresNotifier::PostgresNotifier(const QString &url, Listener listener)
    : m_url(url),
      m_listener(std::move(listener))
{
    m_thread = std::thread(&PostgresNotifier::run, this);
    m_started.wait();
}

PostgresNotifier::~PostgresNotifier()
{
    QMetaObject::invokeMethod(m_loop, &QEventLoop::quit, Qt::QueuedConnection);
    m_released.count_down();
    m_thread.join();
}

void PostgresNotifier::run()
{
    QEventLoop loop;
    m_loop = &loop;
    m_started.count_down();
    QTimer timer;
    QObject::connect(&timer, &QTimer::timeout, &loop, [this] { onTimeout(); });
    timer.start(notifierInterval);
    onTimeout();
    loop.exec();

    flush();
    m_socketNotifier.reset();
    m_database.reset();
    m_released.wait(); // postEvent() in the destructor can still be using the event dispatcher.
}

void PostgresNotifier::publish(const QByteArray &accountId)
{
    {
        const std::lock_guard lock(m_mutex);
        m_pending.insert(accountId);
        if (m_pending.size() > 1)
            return; // A flush is already scheduled.
    }
    QMetaObject::invokeMethod(m_loop, [this] { flush(); });
}

void PostgresNotifier::unsubscribe()
{
    const std::lock_guard lock(m_listenerMutex);
    m_listener = {};
}

void PostgresNotifier::onTimeout()
{
    if (m_database == nullptr)
        connectAndListen();
    if (m_database != nullptr && m_database->isPooled())
        pollAccounts();
    else if (m_database != nullptr)
        m_database->run("LISTEN daybook_changes"); // Has no effect, but detects a hung database.
    flush();
}

void PostgresNotifier::connectAndListen()
{
    m_socketNotifier.reset();
    auto opened = PostgresDatabase::open(m_url);
    if (!opened)
        return;
    (*opened)->setTimeLimit(TimeLimit::PerStatement);
    if (!(*opened)->isPooled()) {
        if (!(*opened)->run("SET synchronous_commit = off; LISTEN daybook_changes"))
            return;
        m_socketNotifier = std::make_unique<QSocketNotifier>((*opened)->socket(), QSocketNotifier::Read);
        QObject::connect(m_socketNotifier.get(), &QSocketNotifier::activated, m_loop, [this] { receive(); });
    }
    m_database = std::move(opened).value();
    dispatch({});
}

void PostgresNotifier::receive()
{
    if (m_database == nullptr)
        return;
    for (const QByteArray &accountIds : m_database->takeNotifications())
        dispatch(accountIds);
    if (m_database->isOpen())
        return;
    if (m_socketNotifier != nullptr) // It may be emitting a signal, so it is deleted when reconnecting.
        m_socketNotifier->setEnabled(false);
    m_database.reset();
}

void PostgresNotifier::pollAccounts()
{
    QHash<QByteArray, qint64> lastChanges;
    const auto rows = m_database->query(
        "SELECT account_id, last_change FROM accounts JOIN account_state USING (actor_id)", {});
    while (rows->next()) {
        const QByteArray accountId = rows->bytes(0);
        lastChanges.insert(accountId, rows->integer(1));
        if (m_lastChanges.value(accountId) != rows->integer(1))
            dispatch(accountId);
    }
    m_lastChanges = lastChanges;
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
        break;
    }
    receive(); // Notifications that libpq read together with a result do not activate the socket notifier.
}

bool PostgresNotifier::notify(const QByteArrayList &accountIds)
{
    if (m_database == nullptr)
        return false;
    Transaction transaction(*m_database, Transaction::Access::Write);
    transaction.execute("SELECT pg_notify('daybook_changes', ?)", {SqlValue::fromUtf8(accountIds.join(' '))});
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

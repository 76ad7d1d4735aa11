#include "sync/server/storage/postgresnotifier.h"

#include "sync/server/storage/transaction.h"

#include <QAbstractEventDispatcher>
#include <QSqlDriver>

namespace daybook {
namespace {

const QString channel = QStringLiteral("daybook_changes");
/// PostgreSQL takes 8000 bytes at a time.
constexpr qsizetype mostAtOnce = 200;
constexpr std::chrono::seconds retryInterval(1);

} // namespace

Announcements::Announcements(const QString &address, Hear hear) : m_address(address), m_hear(std::move(hear))
{
    m_timer.moveToThread(&m_thread);
    QObject::connect(&m_timer, &QTimer::timeout, [this] { keepUp(); });
    m_thread.start();
    QMetaObject::invokeMethod(&m_timer, [this] {
        // The driver does not tell of a lost connection, and would go on watching a socket that is closed.
        QObject::connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::aboutToBlock,
                         &m_timer, [this] {
                             if (m_database != nullptr && !m_database->isOpen())
                                 keepUp();
                         });
        m_timer.start(retryInterval);
        keepUp();
    });
}

Announcements::~Announcements()
{
    QMetaObject::invokeMethod(&m_timer, [this] {
        m_timer.stop();
        tellAll();
        m_database.reset();
        m_thread.quit();
    });
    m_thread.wait();
}

void Announcements::tell(const QByteArray &accountId)
{
    {
        const std::lock_guard lock(m_mutex);
        m_untold.insert(accountId);
        if (m_untold.size() > 1)
            return; // somebody else has asked for it
    }
    QMetaObject::invokeMethod(&m_timer, [this] { tellAll(); });
}

void Announcements::stopHearing()
{
    const std::lock_guard lock(m_hearing);
    m_hear = {};
}

void Announcements::keepUp()
{
    if (m_database != nullptr && !m_database->isOpen())
        m_database.reset();
    if (m_database == nullptr)
        listen();
    tellAll();
}

void Announcements::listen()
{
    auto opened = PostgresDatabase::open(m_address);
    if (!opened || !(*opened)->run("SET synchronous_commit = off"))
        return;
    QSqlDriver *driver = (*opened)->driver();
    QObject::connect(
        driver, &QSqlDriver::notification, &m_timer,
        [this](const QString &, QSqlDriver::NotificationSource source, const QVariant &accountIds) {
            if (source == QSqlDriver::OtherSource)
                hear(accountIds.toByteArray());
        });
    if (!driver->subscribeToNotification(channel))
        return;
    m_database = std::move(opened).value();
    hear({});
}

void Announcements::hear(const QByteArray &accountIds)
{
    const std::lock_guard lock(m_hearing);
    if (!m_hear)
        return;
    for (const QByteArray &accountId : accountIds.split(' '))
        m_hear(accountId);
}

void Announcements::tellAll()
{
    for (QByteArrayList accountIds = takeUntold(); !accountIds.isEmpty(); accountIds = takeUntold()) {
        if (notify(accountIds))
            continue;
        const std::lock_guard lock(m_mutex);
        m_untold.insert(accountIds.begin(), accountIds.end());
        return;
    }
}

bool Announcements::notify(const QByteArrayList &accountIds)
{
    if (m_database == nullptr || !m_database->isOpen())
        return false;
    StorageTransaction transaction(*m_database, StorageTransaction::Access::Write);
    transaction.execute("SELECT pg_notify(?, ?)", {channel, QString::fromLatin1(accountIds.join(' '))});
    return !transaction.isSpoiled();
}

QByteArrayList Announcements::takeUntold()
{
    const std::lock_guard lock(m_mutex);
    QByteArrayList accountIds;
    while (!m_untold.empty() && accountIds.size() < mostAtOnce)
        accountIds.append(m_untold.extract(m_untold.begin()).value());
    return accountIds;
}

} // namespace daybook

#include "sync/client/syncservice.h"

#include "sync/client/leaseowner.h"
#include "sync/client/network/networktransport.h"
#include "sync/client/retry/eventlooptimer.h"
#include "sync/client/syncworker.h"
#include "sync/core/logging.h"
#include "sync/store/syncstore.h"

#include <QTimer>

#include <optional>

namespace daybook {

/// What lives in the service's thread: the worker and all it works with are made, used and closed there.
class SyncService::Room final : public QObject
{
public:
    Room(const Configuration &configuration, SyncService &service)
        : m_configuration(configuration),
          m_service(service)
    {
        m_reopening.setSingleShot(true);
        connect(&m_reopening, &QTimer::timeout, this, &Room::open);
    }

    void open();
    void close();
    /// Opens first where that failed before.
    void take(const std::function<void(SyncWorker &)> &step);
    void setWorkingOffline(bool offline);
    void setFaults(const QList<Fault> &faults, int number);

private:
    std::unique_ptr<SyncWorker> makeWorker(std::unique_ptr<SyncJournal> journal);
    void tell();
    void tellFailure(const Error &error);
    void tellHit(const FaultHit &hit, const QList<Fault> &left);

    Configuration m_configuration;
    SyncService &m_service; ///< outlives the thread; only posted to
    SystemClock m_clock;
    SystemRandom m_random;
    QTimer m_reopening{this}; ///< a child, so that it moves to the thread too
    bool m_workingOffline = false;
    int m_faultsNumber = 0;
    std::optional<LeaseOwner> m_leaseOwner;
    FaultyTransport *m_transport = nullptr; ///< the worker's
    std::unique_ptr<SyncWorker> m_worker;   ///< null while the store cannot be opened
};

void SyncService::Room::open()
{
    Q_ASSERT(QThread::currentThread() == thread());
    if (m_worker)
        return;
    m_leaseOwner.emplace(m_configuration.databasePath);
    auto journal = SyncJournal::open(m_configuration.databasePath, m_configuration.account,
                                     m_leaseOwner->name(), m_clock, m_random,
                                     [this](const QString &owner) { return m_leaseOwner->isDead(owner); });
    if (!journal) {
        m_reopening.start(m_configuration.reopenAfter);
        return tellFailure(journal.error());
    }
    m_worker = makeWorker(std::move(*journal));
    tell();
    if (m_workingOffline)
        m_worker->setWorkingOffline(true);
    m_worker->start();
}

std::unique_ptr<SyncWorker> SyncService::Room::makeWorker(std::unique_ptr<SyncJournal> journal)
{
    auto transport = std::make_unique<FaultyTransport>(
        std::make_unique<NetworkTransport>(m_configuration.trusted), m_configuration.faults, m_clock,
        [this](const FaultHit &hit, const QList<Fault> &left) { tellHit(hit, left); });
    m_transport = transport.get();
    return std::make_unique<SyncWorker>(SyncWorker::Parts{
        std::move(journal), std::move(transport), std::make_unique<NetworkTransport>(m_configuration.trusted),
        std::make_unique<NetworkTransport>(m_configuration.trusted), m_configuration.tokenStore(),
        std::make_unique<TimerWakeup>(), std::make_unique<TimerWakeup>(), m_clock, m_random,
        m_configuration.hold});
}

/// All of these cross the threads: the service gets them queued.
void SyncService::Room::tell()
{
    connect(m_worker.get(), &SyncWorker::entriesChanged, &m_service, &SyncService::entriesChanged);
    connect(m_worker.get(), &SyncWorker::factsChanged, &m_service, &SyncService::takeFacts);
    connect(m_worker.get(), &SyncWorker::idle, &m_service, &SyncService::idle);
    connect(m_worker.get(), &SyncWorker::storeFailed, &m_service, &SyncService::storeFailed);
}

void SyncService::Room::tellFailure(const Error &error)
{
    qCWarning(lcSync) << "local store:" << error.detail;
    const auto inItsThread = [service = &m_service, error] {
        SyncFacts facts = service->m_facts;
        facts.connection = SyncFacts::Connection::Paused;
        service->takeFacts(facts);
        Q_EMIT service->storeFailed(error);
        Q_EMIT service->idle();
    };
    QMetaObject::invokeMethod(&m_service, inItsThread, Qt::QueuedConnection);
}

void SyncService::Room::tellHit(const FaultHit &hit, const QList<Fault> &left)
{
    const auto inItsThread = [service = &m_service, hit, left, number = m_faultsNumber] {
        service->takeHit(hit, left, number);
    };
    QMetaObject::invokeMethod(&m_service, inItsThread, Qt::QueuedConnection);
}

void SyncService::Room::close()
{
    Q_ASSERT(QThread::currentThread() == thread());
    m_reopening.stop();
    m_worker.reset();
    m_leaseOwner.reset();
    thread()->quit();
}

void SyncService::Room::take(const std::function<void(SyncWorker &)> &step)
{
    open();
    if (m_worker)
        step(*m_worker);
}

void SyncService::Room::setWorkingOffline(bool offline)
{
    m_workingOffline = offline;
    take([offline](SyncWorker &worker) { worker.setWorkingOffline(offline); });
}

void SyncService::Room::setFaults(const QList<Fault> &faults, int number)
{
    m_configuration.faults = faults;
    m_faultsNumber = number;
    if (m_worker)
        m_transport->setFaults(faults);
}

SyncService::SyncService(const Configuration &configuration, QObject *parent)
    : QObject(parent),
      m_faults(configuration.faults),
      m_room(std::make_unique<Room>(configuration, *this))
{
    m_thread.setObjectName(QStringLiteral("sync"));
    m_room->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, this, &SyncService::stopped);
}

SyncService::~SyncService()
{
    stop();
    m_thread.wait();
}

void SyncService::start()
{
    post([](Room &room) { room.open(); });
    m_thread.start();
}

void SyncService::stop()
{
    if (m_stopping)
        return;
    const bool isRunning = m_thread.isRunning(); // afterwards it may have ended already, and said so
    post([](Room &room) { room.close(); });
    m_thread.requestInterruption(); // what it does is not to wait long for another program
    m_stopping = true;
    if (!isRunning)
        QMetaObject::invokeMethod(this, &SyncService::stopped, Qt::QueuedConnection);
}

void SyncService::wake(AttemptTrigger trigger)
{
    post([trigger](Room &room) { room.take([trigger](SyncWorker &worker) { worker.wake(trigger); }); });
}

void SyncService::syncNow()
{
    post([](Room &room) { room.take([](SyncWorker &worker) { worker.syncNow(); }); });
}

void SyncService::setWorkingOffline(bool offline)
{
    post([offline](Room &room) { room.setWorkingOffline(offline); });
}

void SyncService::setFaults(const QList<Fault> &faults)
{
    m_faults = faults;
    post([faults, number = ++m_faultsNumber](Room &room) { room.setFaults(faults, number); });
}

void SyncService::sessionRenewed()
{
    post([](Room &room) { room.take([](SyncWorker &worker) { worker.sessionRenewed(); }); });
}

/// What is posted before start() is done after it, and nothing after stop().
template<typename Step>
void SyncService::post(Step step)
{
    if (!m_stopping)
        QMetaObject::invokeMethod(
            m_room.get(), [room = m_room.get(), step] { step(*room); }, Qt::QueuedConnection);
}

void SyncService::takeFacts(const SyncFacts &facts)
{
    m_facts = facts;
    Q_EMIT factsChanged(m_facts);
}

/// One that was on its way while all were replaced says nothing about what is on now.
void SyncService::takeHit(const FaultHit &hit, const QList<Fault> &left, int faultsNumber)
{
    if (faultsNumber == m_faultsNumber)
        m_faults = left;
    Q_EMIT faultHit(hit, m_faults);
}

} // namespace daybook

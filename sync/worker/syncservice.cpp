#include "sync/worker/syncservice.h"

#include "sync/account/owntokens.h"
#include "sync/internal/logging.h"
#include "sync/network/eventlooptimer.h"
#include "sync/network/networktransport.h"
#include "sync/storage/syncstore.h"
#include "sync/worker/leaseowner.h"
#include "sync/worker/syncworker.h"

#include <QSemaphore>
#include <QTimer>

#include <atomic>
#include <optional>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Drops requests while a switch to offline mode waits for the sync thread. The switch then aborts their
/// calls.
///
/// Without this, a busy thread could send a change that was saved after SyncService::setWorkingOffline().
class OfflineGate final : public Transport
{
public:
    OfflineGate(std::unique_ptr<Transport> transport, const std::atomic<int> &pendingSwitches)
        : m_transport(std::move(transport)),
          m_pendingSwitches(pendingSwitches)
    {
    }

    std::unique_ptr<TransportCall> send(const TransportRequest &request, Handler handler) override
    {
        return m_pendingSwitches > 0 ? std::make_unique<TransportCall>()
                                     : m_transport->send(request, std::move(handler));
    }
    bool supportsBatches() const override { return m_transport->supportsBatches(); }

private:
    std::unique_ptr<Transport> m_transport;
    const std::atomic<int> &m_pendingSwitches;
};

} // namespace

/// Creates, owns and destroys the worker and its dependencies in the sync thread.
class SyncService::WorkerHost final : public QObject
{
public:
    WorkerHost(const Configuration &configuration, SyncService &service)
        : m_configuration(configuration),
          m_service(service)
    {
        m_reopenTimer.setSingleShot(true);
        connect(&m_reopenTimer, &QTimer::timeout, this, &WorkerHost::open);
    }

    void open();
    /// Destroys the worker, waits for allowExit(), and ends the thread.
    void close();
    /// Reports that the call that posted close() has returned. This function is thread-safe.
    ///
    /// QCoreApplication::postEvent() uses the thread's event dispatcher after it has queued the event, so it
    /// can crash if that event ends the thread.
    void allowExit() { m_exitPermit.release(); }
    /// Runs \p task on the worker. Retries opening the database first, and skips the task if that fails.
    void withWorker(const std::function<void(SyncWorker &)> &task);
    /// Stops pushes until the matching setWorkingOffline(true) has run. This function is thread-safe.
    void announceOffline() { ++m_pendingOfflineSwitches; }
    void setWorkingOffline(bool offline);
    void setSingleStepping(bool enabled);

private:
    std::unique_ptr<SyncWorker> createWorker(std::unique_ptr<SyncStore> store);
    void connectSignals();
    void reportOpenFailure(const Error &error);

    Configuration m_configuration;
    SyncService &m_service; ///< outlives the thread; use only through queued calls

    QTimer m_reopenTimer{this}; ///< a child, so that moveToThread() moves it too
    QSemaphore m_exitPermit;
    std::atomic<int> m_pendingOfflineSwitches = 0;
    bool m_isWorkingOffline = false;
    bool m_isSingleStepping = false;
    std::optional<LeaseOwner> m_leaseOwner;
    std::unique_ptr<SyncWorker> m_worker; ///< null while the database cannot be opened
};

void SyncService::WorkerHost::open()
{
    Q_ASSERT(QThread::currentThread() == thread());
    if (m_worker)
        return;
    m_leaseOwner.emplace(m_configuration.database.path);
    auto store = SyncStore::open(m_configuration.database, m_leaseOwner->name(),
                                 [this](const QString &owner) { return m_leaseOwner->isDead(owner); });
    if (!store) {
        m_reopenTimer.start(m_configuration.reopenDelay);
        return reportOpenFailure(store.error());
    }
    m_worker = createWorker(std::move(*store));
    connectSignals();
    if (m_isWorkingOffline)
        m_worker->setWorkingOffline(true);
    if (m_isSingleStepping)
        m_worker->setSingleStepping(true);
    m_worker->start();
}

std::unique_ptr<SyncWorker> SyncService::WorkerHost::createWorker(std::unique_ptr<SyncStore> store)
{
    const auto createTransport = [this] {
        const TransportFactory &factory = m_configuration.transportFactory;
        return factory ? factory() : std::make_unique<NetworkTransport>();
    };
    auto pushTransport = std::make_unique<OfflineGate>(createTransport(), m_pendingOfflineSwitches);
    std::unique_ptr<TokenSource> ownTokens;
    if (m_configuration.usesOwnTokens) {
        const auto deliver = [service = &m_service](const TokenRequest &request) {
            QMetaObject::invokeMethod(service,
                                      [service, request] { Q_EMIT service->tokenRequested(request); });
        };
        ownTokens = std::make_unique<OwnTokens>(store->account().serverAccountId, deliver);
    }
    return std::make_unique<SyncWorker>(SyncWorker::Dependencies{
        std::move(store), std::move(pushTransport), createTransport(), createTransport(),
        m_configuration.tokenStoreFactory(), std::make_unique<EventLoopTimer>(),
        std::make_unique<EventLoopTimer>(), *m_configuration.database.clock, *m_configuration.database.random,
        m_configuration.longPollTimeout, std::move(ownTokens)});
}

/// The service lives in another thread, so these connections are queued.
void SyncService::WorkerHost::connectSignals()
{
    connect(m_worker.get(), &SyncWorker::recordsChanged, &m_service, &SyncService::recordsChanged);
    connect(m_worker.get(), &SyncWorker::statusChanged, &m_service, &SyncService::setStatus);
    connect(m_worker.get(), &SyncWorker::idle, &m_service, &SyncService::idle);
    connect(m_worker.get(), &SyncWorker::storeFailed, &m_service, &SyncService::storeFailed);
}

void SyncService::WorkerHost::reportOpenFailure(const Error &error)
{
    qCWarning(lcSync) << "local database error:" << error.detail;
    const auto notify = [service = &m_service, error] {
        ServiceStatus status = service->m_status;
        status.connection = ServiceStatus::Connection::Paused;
        service->setStatus(status);
        Q_EMIT service->storeFailed(error);
        Q_EMIT service->idle();
    };
    QMetaObject::invokeMethod(&m_service, notify, Qt::QueuedConnection);
}

void SyncService::WorkerHost::close()
{
    Q_ASSERT(QThread::currentThread() == thread());
    m_reopenTimer.stop();
    m_worker.reset();
    m_leaseOwner.reset();
    m_exitPermit.acquire();
    thread()->quit();
}

void SyncService::WorkerHost::withWorker(const std::function<void(SyncWorker &)> &task)
{
    open();
    if (m_worker)
        task(*m_worker);
}

void SyncService::WorkerHost::setWorkingOffline(bool offline)
{
    m_isWorkingOffline = offline;
    withWorker([offline](SyncWorker &worker) { worker.setWorkingOffline(offline); });
    if (offline)
        --m_pendingOfflineSwitches;
}

void SyncService::WorkerHost::setSingleStepping(bool enabled)
{
    m_isSingleStepping = enabled;
    withWorker([enabled](SyncWorker &worker) { worker.setSingleStepping(enabled); });
}

SyncService::SyncService(const Configuration &configuration, QObject *parent)
    : QObject(parent),
      m_host(std::make_unique<WorkerHost>(configuration, *this))
{
    m_thread.setObjectName(u"sync"_s);
    m_host->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, this, &SyncService::stopped);
}

SyncService::~SyncService()
{
    stop();
    m_thread.wait();
}

void SyncService::start()
{
    post([](WorkerHost &host) { host.open(); });
    m_thread.start();
}

void SyncService::stop()
{
    if (m_isStopping)
        return;
    post([](WorkerHost &host) { host.close(); });
    m_thread.requestInterruption(); // Shortens the SQLite busy timeout.
    m_isStopping = true;
    if (!m_thread.isRunning())
        QMetaObject::invokeMethod(this, &SyncService::stopped, Qt::QueuedConnection);
    m_host->allowExit();
}

void SyncService::wake(AttemptTrigger trigger)
{
    post([trigger](WorkerHost &host) {
        host.withWorker([trigger](SyncWorker &worker) { worker.wake(trigger); });
    });
}

void SyncService::syncNow()
{
    post([](WorkerHost &host) { host.withWorker([](SyncWorker &worker) { worker.syncNow(); }); });
}

void SyncService::setWorkingOffline(bool offline)
{
    if (offline)
        m_host->announceOffline();
    post([offline](WorkerHost &host) { host.setWorkingOffline(offline); });
}

void SyncService::setSingleStepping(bool enabled)
{
    post([enabled](WorkerHost &host) { host.setSingleStepping(enabled); });
}

void SyncService::step()
{
    post([](WorkerHost &host) { host.withWorker([](SyncWorker &worker) { worker.step(); }); });
}

void SyncService::resumeAfterSignIn()
{
    post([](WorkerHost &host) { host.withWorker([](SyncWorker &worker) { worker.resumeAfterSignIn(); }); });
}

/// Queues \p task for the sync thread. Tasks posted before start() run after it. Tasks posted after stop()
/// are dropped.
template<typename Task>
void SyncService::post(Task task)
{
    if (!m_isStopping)
        QMetaObject::invokeMethod(
            m_host.get(), [host = m_host.get(), task] { task(*host); }, Qt::QueuedConnection);
}

void SyncService::setStatus(const ServiceStatus &status)
{
    m_status = status;
    Q_EMIT statusChanged(m_status);
}

} // namespace daybook

#include "models/store/entrystore.h"
#include "sync/network/faultinjector.h"
#include "sync/network/networktransport.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/worker/syncservice.h"
#include "tests/support/memorytokenstore.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"

#include <QDeadlineTimer>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <atomic>
#include <filesystem>

namespace daybook::tst_syncservice {
/// Runs once, after the calling thread has woken an event loop that uses GLib.
thread_local std::function<void()> afterWakeUp;
} // namespace daybook::tst_syncservice

#ifdef Q_OS_LINUX
#include <dlfcn.h>

/// Takes precedence over the function of GLib, which QCoreApplication::postEvent() calls last.
extern "C" Q_DECL_EXPORT void g_main_context_wakeup(void *context)
{
    reinterpret_cast<void (*)(void *)>(dlsym(RTLD_NEXT, "g_main_context_wakeup"))(context);
    if (const auto hook = std::exchange(daybook::tst_syncservice::afterWakeUp, {}))
        hook();
}
#endif

namespace daybook::tst_syncservice {

using ConnectionState = ServiceStatus::Connection;

namespace {

const ScriptedServer::Step noResponse;
const ScriptedServer::Step captivePortal{
    ScriptedServer::reply(200, "<html>Sign in</html>", "Content-Type: text/html\r\n")};

} // namespace

/// Tests the service with its real thread, timers and sockets.
class TestSyncService : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup()
    {
        m_store.reset();
        m_folder.reset();
    }

    void emitsSignalsInOwnerThread()
    {
        ScriptedServer server({captivePortal});
        const RecordId id = addEntry(server);
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        QList<RecordId> changed;
        connect(&service, &SyncService::recordsChanged, this, [&](const QList<RecordId> &ids) {
            QCOMPARE(QThread::currentThread(), thread());
            changed += ids;
        });
        connect(&service, &SyncService::statusChanged, this, [&](const ServiceStatus &status) {
            QCOMPARE(QThread::currentThread(), thread());
            QCOMPARE(status, service.status());
        });
        service.start();
        WAIT_COMPARE(idle.count(), 1);
        QCOMPARE(changed, QList({id, id})); // Sending, then AwaitingReply.
        QCOMPARE(service.status().connection, ConnectionState::NotResponding);
        QCOMPARE(m_store->entry(id).value().sync.state, SyncState::AwaitingReply);
    }

    void closedPortIsNotReachable()
    {
        ScriptedServer server({noResponse});
        const RecordId id = addEntry(server);
        server.stopListening();
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        service.syncNow();
        WAIT_VERIFY(!idle.isEmpty());
        QCOMPARE(service.status().connection, ConnectionState::NotReachable);
        QVERIFY(service.status().nextAttemptAt.has_value());
        QCOMPARE(m_store->entry(id).value().sync.state, SyncState::Pending);
    }

    void stopDoesNotWaitForNetwork()
    {
        ScriptedServer server({noResponse});
        const RecordId id = addEntry(server);
        SyncService service(configuration());
        QSignalSpy stopped(&service, &SyncService::stopped);
        service.start();
        WAIT_COMPARE(server.requests().size(), 1);
        service.stop();
        service.syncNow(); // Ignored after stop().
        WAIT_COMPARE(stopped.count(), 1);
        QCOMPARE(m_store->operations(id).value().last().lastErrorCode, clientcode::aborted);
        QCOMPARE(m_store->operations(id).value().last().state, OperationState::Pending);
        WAIT_COMPARE(server.connectionCount(), 0);
    }

    void destructorStopsService()
    {
        ScriptedServer server({noResponse});
        const RecordId id = addEntry(server);
        {
            SyncService service(configuration());
            service.start();
            WAIT_COMPARE(server.requests().size(), 1);
        }
        QCOMPARE(m_store->operations(id).value().last().state, OperationState::Pending);
    }

    void canStopBeforeStart()
    {
        ScriptedServer server({noResponse});
        addEntry(server);
        SyncService neverStarted(configuration());
        QSignalSpy stopped(&neverStarted, &SyncService::stopped);
        neverStarted.stop();
        WAIT_COMPARE(stopped.count(), 1);
        for (int i = 0; i < 20; ++i) {
            SyncService shortLived(configuration());
            shortLived.start();
        }
        QCOMPARE(m_store->queueSummary().value().queued(), 1);
    }

    /// Covers the race in which the thread finishes before stop() returns.
    void emitsStoppedOnce()
    {
        SyncService::Configuration withoutDatabase = configuration();
        withoutDatabase.database.path = m_folder->filePath(QStringLiteral("none"));
        for (int i = 0; i < 200; ++i) {
            SyncService service(withoutDatabase);
            QSignalSpy idle(&service, &SyncService::idle);
            QSignalSpy stopped(&service, &SyncService::stopped);
            service.start();
            QVERIFY(idle.wait(testTimeoutMs));
            service.stop();
            QVERIFY(stopped.wait(testTimeoutMs));
            QCoreApplication::processEvents();
            QCOMPARE(stopped.count(), 1);
        }
    }

    /// If the thread ended earlier, postEvent() could use a deleted event dispatcher.
    void threadEndsAfterStopHasBeenPosted()
    {
        ScriptedServer server({noResponse});
        addEntry(server);
        SyncService::Configuration observed = configuration();
        std::atomic<QThread *> syncThread = nullptr;
        observed.transportFactory = [&syncThread] {
            syncThread = QThread::currentThread();
            return std::make_unique<NetworkTransport>();
        };
        SyncService service(observed);
        QSignalSpy stopped(&service, &SyncService::stopped);
        service.start();
        WAIT_COMPARE(server.requests().size(), 1);

        bool hasEndedEarly = false;
        afterWakeUp = [&] { hasEndedEarly = syncThread.load()->wait(500); };
        service.stop();
        afterWakeUp = {};
        QVERIFY(!hasEndedEarly);
        WAIT_COMPARE(stopped.count(), 1);
    }

    void canStartOffline()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        service.setWorkingOffline(true);
        service.start();
        WAIT_VERIFY(idle.count() > 0);
        QCOMPARE(service.status().connection, ConnectionState::WorkingOffline);
        QVERIFY(server.requests().isEmpty());
        service.setWorkingOffline(false);
        WAIT_VERIFY(server.requests().value(0).startsWith("POST /v1/collections/entries/records"));
    }

    void busyThreadDoesNotSendEntrySavedOffline()
    {
        ScriptedServer server({noResponse});
        openStore(server);
        std::atomic<int> pushCount = 0;
        std::atomic<int> pullCount = 0;
        QSemaphore mayContinue;
        SyncService::Configuration blocking = configuration();
        blocking.transportFactory = [&] {
            return std::make_unique<NetworkTransport>(TrustedCertificates(), [&](QNetworkRequest &request) {
                if (request.url().path() == u"/v1/collections/entries/records")
                    ++pushCount;
                else if (++pullCount == 1)
                    mayContinue.tryAcquire(1, testTimeoutMs);
            });
        };
        SyncService service(blocking);
        service.start();
        WAIT_COMPARE(pullCount.load(), 1);

        service.wake(AttemptTrigger::NewOperation); // The thread handles this first.
        service.setWorkingOffline(true);
        QVERIFY(m_store->addEntry(testtrackers::checked(fieldsWith(0))));
        mayContinue.release();
        WAIT_COMPARE(service.status().connection, ConnectionState::WorkingOffline);
        QCOMPARE(pushCount.load(), 0);
        QCOMPARE(onlyOperation().state, OperationState::Pending);

        service.setWorkingOffline(false);
        WAIT_COMPARE(pushCount.load(), 1);
    }

    void replacesFaultsWhileRunning()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        FaultInjector injector(m_clock);
        SyncService::Configuration faulty = configuration();
        faulty.transportFactory = [&injector] {
            return injector.decorator()(std::make_unique<NetworkTransport>());
        };
        injector.setFaults({Fault::fromText(QStringLiteral("status=422")).value()});
        SyncService service(faulty);
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        WAIT_COMPARE(m_store->queueSummary().value().permanentFailed, 1);
        const auto isSent = [&server] {
            const QList<QByteArray> requests = server.requests();
            return std::any_of(requests.begin(), requests.end(), [](const QByteArray &request) {
                return request.startsWith("POST /v1/collections/entries/records");
            });
        };
        QVERIFY(!isSent());
        injector.setFaults({});
        QVERIFY(m_store->retryChange(onlyOperation().recordId));
        service.wake(AttemptTrigger::Manual);
        WAIT_VERIFY(isSent());
    }

    void emitsFaultHitInOwnerThread()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        FaultInjector injector(m_clock);
        SyncService::Configuration faulty = configuration();
        faulty.transportFactory = [&injector] {
            return injector.decorator()(std::make_unique<NetworkTransport>());
        };
        const Fault fault = Fault::fromText(QStringLiteral("status=422,times=2")).value();
        injector.setFaults({fault});
        SyncService service(faulty);
        QList<FaultHit> hits;
        connect(&injector, &FaultInjector::faultHit, this, [&](const FaultHit &hit) {
            QCOMPARE(QThread::currentThread(), thread());
            hits.append(hit);
        });
        service.start();
        WAIT_COMPARE(hits.size(), 1);
        QCOMPARE(hits[0].fault, QStringLiteral("status=422"));
        QCOMPARE(hits[0].request, QStringLiteral("POST /v1/collections/entries/records"));
        QCOMPARE(hits[0].operationId, onlyOperation().id.toString());
        QVERIFY(qAbs((m_clock.now() - hits[0].at).count()) < 60'000);
        QCOMPARE(injector.faults(), QList{Fault::fromText(QStringLiteral("status=422,times=1")).value()});
    }

    /// A hit that was queued before setFaults() must not report the old faults as active.
    void queuedHitDoesNotRestoreClearedFaults()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        FaultInjector injector(m_clock);
        SyncService::Configuration faulty = configuration();
        faulty.transportFactory = [&injector] {
            return injector.decorator()(std::make_unique<NetworkTransport>());
        };
        injector.setFaults({Fault::fromText(QStringLiteral("status=422")).value()});
        SyncService service(faulty);
        QSignalSpy hits(&injector, &FaultInjector::faultHit);
        service.start();
        // Wait without processing events, so that the faultHit signal stays queued.
        const QDeadlineTimer timeout(testTimeoutMs);
        while (m_store->queueSummary().value().permanentFailed == 0 && !timeout.hasExpired())
            QThread::msleep(1);
        QCOMPARE(hits.count(), 0);
        injector.setFaults({});
        WAIT_COMPARE(hits.count(), 1);
        QVERIFY(injector.faults().isEmpty());
    }

    void reportsDatabaseOpenFailure()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        SyncService::Configuration invalidPath = configuration();
        invalidPath.database.path = m_folder->filePath(QStringLiteral("daybook.sqlite/impossible.sqlite"));
        SyncService service(invalidPath);
        QSignalSpy failed(&service, &SyncService::storeFailed);
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        WAIT_COMPARE(idle.count(), 1);
        QCOMPARE(failed.count(), 1);
        QCOMPARE(service.status().connection, ConnectionState::Paused);
        service.syncNow();
        WAIT_COMPARE(failed.count(), 2);
    }

    void retriesOpeningDatabase()
    {
        ScriptedServer server({captivePortal});
        addEntry(server);
        m_store.reset();
        SyncService::Configuration broken = configuration();
        broken.database.path = m_folder->filePath(QStringLiteral("broken.sqlite"));
        broken.reopenDelay = Milliseconds(20);
        QFile file(broken.database.path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(QByteArray(8192, 'x')) > 0);
        file.close();
        SyncService service(broken);
        QSignalSpy failed(&service, &SyncService::storeFailed);
        service.start();
        WAIT_VERIFY(failed.count() >= 2);
        const auto replaceFile = [&] { // Fails on Windows while the service has the file open.
            std::error_code error;
            std::filesystem::rename(path().toStdString(), broken.database.path.toStdString(), error);
            return !error;
        };
        QVERIFY(QTest::qWaitFor(replaceFile, testTimeoutMs));
        WAIT_VERIFY(server.requests().value(0).startsWith("POST /v1/collections/entries/records"));
    }

private:
    QString path() const { return m_folder->filePath(QStringLiteral("daybook.sqlite")); }

    void openStore(const ScriptedServer &server)
    {
        const auto connection = openDatabase(path(), daybookSchema()).value();
        auto transaction = Transaction::begin(*connection).value();
        Account ann;
        ann.serverOrigin = server.url(QString()).toString();
        ann.serverAccountId = QStringLiteral("acc");
        ann.username = QStringLiteral("ann");
        ann.signedIn = true;
        m_account = AccountRepository(*connection).signIn(transaction, ann).value().id;
        if (!transaction.commit())
            qFatal("cannot create the account");
        m_store = EntryStore::open({path(), daybookSchema(), m_account, &m_clock, &m_random}).value();
    }

    RecordId addEntry(const ScriptedServer &server)
    {
        openStore(server);
        return m_store->addEntry(testtrackers::checked(fieldsWith(0))).value();
    }

    SyncService::Configuration configuration() const
    {
        const auto storage = std::make_shared<MemoryTokenStore::Storage>();
        storage->tokens = {QStringLiteral("access"), QStringLiteral("refresh")};
        return {{path(), daybookSchema(), m_account},
                [storage] { return std::make_unique<MemoryTokenStore>(storage); }};
    }

    Operation onlyOperation() const
    {
        return m_store->operations(m_store->entryIds().value().first()).value().last();
    }

    SystemClock m_clock;
    SystemRandom m_random;
    std::unique_ptr<QTemporaryDir> m_folder;
    AccountId m_account;
    std::unique_ptr<EntryStore> m_store;
};

DAYBOOK_TEST(TestSyncService)

} // namespace daybook::tst_syncservice

#include "tst_syncservice.moc"

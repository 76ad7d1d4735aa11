#include "sync/client/syncservice.h"

#include "models/store/entrystore.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "tests/support/memorytokenstore.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QDeadlineTimer>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <filesystem>

namespace daybook::tst_syncservice {

using Reach = SyncFacts::Connection;

namespace {

const ScriptedServer::Step silence;
const ScriptedServer::Step page{
    ScriptedServer::reply(200, "<html>Sign in</html>", "Content-Type: text/html\r\n")};

} // namespace

/// The service with its thread, real timers and real sockets.
class tst_SyncService : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup()
    {
        m_store.reset();
        m_folder.reset();
    }

    void signalsComeInTheOwnersThread()
    {
        ScriptedServer server({page});
        const ClientEntryId id = addEntry(server);
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        QList<ClientEntryId> changed;
        connect(&service, &SyncService::entriesChanged, this, [&](const QList<ClientEntryId> &ids) {
            QCOMPARE(QThread::currentThread(), thread());
            changed += ids;
        });
        connect(&service, &SyncService::factsChanged, this, [&](const SyncFacts &facts) {
            QCOMPARE(QThread::currentThread(), thread());
            QCOMPARE(facts, service.facts());
        });
        service.start();
        WAIT_COMPARE(idle.count(), 1);
        QCOMPARE(changed, QList({id, id})); // sending, then waiting for confirmation
        QCOMPARE(service.facts().connection, Reach::NotResponding);
        QCOMPARE(m_store->entry(id).value().sync.state, SyncState::AwaitingReply);
    }

    void aClosedPortIsNotReachable()
    {
        ScriptedServer server({silence});
        const ClientEntryId id = addEntry(server);
        server.stopListening();
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        service.syncNow();
        WAIT_VERIFY(!idle.isEmpty());
        QCOMPARE(service.facts().connection, Reach::NotReachable);
        QVERIFY(service.facts().nextAttemptAt.has_value());
        QCOMPARE(m_store->entry(id).value().sync.state, SyncState::Waiting);
    }

    void stoppingDoesNotWaitForTheNetwork()
    {
        ScriptedServer server({silence});
        const ClientEntryId id = addEntry(server);
        SyncService service(configuration());
        QSignalSpy stopped(&service, &SyncService::stopped);
        service.start();
        WAIT_COMPARE(server.requests().size(), 1);
        service.stop();
        service.syncNow(); // too late, and harmless
        WAIT_COMPARE(stopped.count(), 1);
        QCOMPARE(m_store->operations(id).value().last().lastErrorCode, clientcode::aborted);
        QCOMPARE(m_store->operations(id).value().last().state, OperationState::Pending);
        WAIT_COMPARE(server.openConnections(), 0);
    }

    void destroyingItStopsIt()
    {
        ScriptedServer server({silence});
        const ClientEntryId id = addEntry(server);
        {
            SyncService service(configuration());
            service.start();
            WAIT_COMPARE(server.requests().size(), 1);
        }
        QCOMPARE(m_store->operations(id).value().last().state, OperationState::Pending);
    }

    void itMayEndBeforeItBegan()
    {
        ScriptedServer server({silence});
        addEntry(server);
        SyncService neverStarted(configuration());
        QSignalSpy stopped(&neverStarted, &SyncService::stopped);
        neverStarted.stop();
        WAIT_COMPARE(stopped.count(), 1);
        for (int i = 0; i < 20; ++i) {
            SyncService startedAndGone(configuration());
            startedAndGone.start();
        }
        QCOMPARE(m_store->queueSummary().value().waiting(), 1);
    }

    /// However fast its thread is: whoever waits for it would else say everything twice.
    void itEndsOnce()
    {
        SyncService::Configuration nothingToClose = configuration();
        nothingToClose.databasePath = m_folder->filePath(QStringLiteral("none"));
        for (int i = 0; i < 200; ++i) {
            SyncService service(nothingToClose);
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

    void offlineFromTheFirstMomentOn()
    {
        ScriptedServer server({page});
        addEntry(server);
        SyncService service(configuration());
        QSignalSpy idle(&service, &SyncService::idle);
        service.setWorkingOffline(true);
        service.start();
        WAIT_VERIFY(idle.count() > 0);
        QCOMPARE(service.facts().connection, Reach::WorkingOffline);
        QVERIFY(server.requests().isEmpty());
        service.setWorkingOffline(false);
        WAIT_VERIFY(server.requests().value(0).startsWith("POST /v1/entries"));
    }

    void faultsComeAndGoWhileItRuns()
    {
        ScriptedServer server({page});
        addEntry(server);
        SyncService::Configuration faulty = configuration();
        faulty.faults = {Fault::fromText(QStringLiteral("status=422")).value()};
        SyncService service(faulty);
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        WAIT_COMPARE(m_store->queueSummary().value().permanentFailed, 1);
        const auto isSent = [&server] {
            const QList<QByteArray> requests = server.requests();
            return std::any_of(requests.begin(), requests.end(), [](const QByteArray &request) {
                return request.startsWith("POST /v1/entries");
            });
        };
        QVERIFY(!isSent());
        service.setFaults({});
        QVERIFY(m_store->retryChange(onlyOperation().entryId));
        service.wake(AttemptTrigger::Manual);
        WAIT_VERIFY(isSent());
    }

    void hitsAreToldInTheOwnersThread()
    {
        ScriptedServer server({page});
        addEntry(server);
        SyncService::Configuration faulty = configuration();
        const Fault fault = Fault::fromText(QStringLiteral("status=422,times=2")).value();
        faulty.faults = {fault};
        SyncService service(faulty);
        QList<FaultHit> hits;
        QList<Fault> stillOn;
        connect(&service, &SyncService::faultHit, this, [&](const FaultHit &hit, const QList<Fault> &left) {
            QCOMPARE(QThread::currentThread(), thread());
            hits.append(hit);
            stillOn = left;
        });
        service.start();
        WAIT_COMPARE(hits.size(), 1);
        QCOMPARE(hits[0].fault, QStringLiteral("status=422"));
        QCOMPARE(hits[0].request, QStringLiteral("POST /v1/entries"));
        QCOMPARE(hits[0].operationId, onlyOperation().id.toString());
        QVERIFY(qAbs((m_clock.now() - hits[0].at).count()) < 60'000);
        QCOMPARE(stillOn, QList{Fault::fromText(QStringLiteral("status=422,times=1")).value()});
    }

    /// Whoever ends all faults must not be told afterwards, by one that was on its way, that they are on.
    void aHitOnItsWayBringsNoFaultBack()
    {
        ScriptedServer server({page});
        addEntry(server);
        SyncService::Configuration faulty = configuration();
        faulty.faults = {Fault::fromText(QStringLiteral("status=422")).value()};
        SyncService service(faulty);
        QSignalSpy hits(&service, &SyncService::faultHit);
        service.start();
        // Wait without processing events, so that the faultHit signal stays queued.
        const QDeadlineTimer timeout(testTimeoutMs);
        while (m_store->queueSummary().value().permanentFailed == 0 && !timeout.hasExpired())
            QThread::msleep(1);
        QCOMPARE(hits.count(), 0);
        service.setFaults({});
        WAIT_COMPARE(hits.count(), 1);
        QVERIFY(hits[0][1].value<QList<Fault>>().isEmpty());
    }

    void aStoreThatCannotBeOpenedIsTold()
    {
        ScriptedServer server({page});
        addEntry(server);
        SyncService::Configuration elsewhere = configuration();
        elsewhere.databasePath = m_folder->filePath(QStringLiteral("daybook.sqlite/impossible.sqlite"));
        SyncService service(elsewhere);
        QSignalSpy failed(&service, &SyncService::storeFailed);
        QSignalSpy idle(&service, &SyncService::idle);
        service.start();
        WAIT_COMPARE(idle.count(), 1);
        QCOMPARE(failed.count(), 1);
        QCOMPARE(service.facts().connection, Reach::Paused);
        service.syncNow();
        WAIT_COMPARE(failed.count(), 2);
    }

    void aStoreThatCannotBeOpenedIsTriedAgain()
    {
        ScriptedServer server({page});
        addEntry(server);
        m_store.reset();
        SyncService::Configuration broken = configuration();
        broken.databasePath = m_folder->filePath(QStringLiteral("broken.sqlite"));
        broken.reopenAfter = Milliseconds(20);
        QFile file(broken.databasePath);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(QByteArray(8192, 'x')) > 0);
        file.close();
        SyncService service(broken);
        QSignalSpy failed(&service, &SyncService::storeFailed);
        service.start();
        WAIT_VERIFY(failed.count() >= 2);
        std::filesystem::rename(path().toStdString(), broken.databasePath.toStdString());
        WAIT_VERIFY(server.requests().value(0).startsWith("POST /v1/entries"));
    }

private:
    QString path() const { return m_folder->filePath(QStringLiteral("daybook.sqlite")); }

    ClientEntryId addEntry(const ScriptedServer &server)
    {
        const auto connection = Connection::open(path()).value();
        auto transaction = Transaction::begin(*connection).value();
        Account ann;
        ann.serverOrigin = server.url(QString()).toString();
        ann.serverAccountId = QStringLiteral("acc");
        ann.username = QStringLiteral("ann");
        ann.signedIn = true;
        m_account = AccountRepository(*connection).signIn(transaction, ann).value().id;
        if (!transaction.commit())
            qFatal("the account cannot be made");
        m_store = AccountStore::open(path(), m_account, m_clock, m_random).value();
        EntryFields fields;
        fields.recordedAt.instant = m_clock.now();
        return m_store->addEntry(fields).value();
    }

    SyncService::Configuration configuration() const
    {
        const auto place = std::make_shared<MemoryTokenStore::Place>();
        place->tokens = {QStringLiteral("access"), QStringLiteral("refresh")};
        return {path(), m_account, [place] { return std::make_unique<MemoryTokenStore>(place); }, {}};
    }

    Operation onlyOperation() const
    {
        return m_store->operations(m_store->entriesAfter({}, {}, 1).value().first().id).value().last();
    }

    SystemClock m_clock;
    SystemRandom m_random;
    std::unique_ptr<QTemporaryDir> m_folder;
    AccountId m_account;
    std::unique_ptr<AccountStore> m_store;
};

DAYBOOK_TEST(tst_SyncService)

} // namespace daybook::tst_syncservice

#include "tst_syncservice.moc"

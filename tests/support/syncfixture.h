#pragma once

#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/worker/syncworker.h"
#include "tests/support/fakeclock.h"
#include "tests/support/fakeserver.h"
#include "tests/support/faketimer.h"
#include "tests/support/memorytokenstore.h"
#include "tests/support/testentries.h"

#include <QTemporaryDir>
#include <QUrlQuery>

#include <algorithm>

namespace daybook {

/// Provides a signed-in account with a real database and a SyncWorker that runs on the test thread. The
/// clock, timers and transports are fakes.
class SyncFixture
{
    QTemporaryDir m_folder; // Destroyed last, because Windows cannot delete an open database.

public:
    using RequestHandler = std::function<TransportReply(const TransportRequest &)>;

    FakeClock clock;
    SeededRandom random{7};
    FakeServer server;
    std::shared_ptr<MemoryTokenStore::Storage> tokens = std::make_shared<MemoryTokenStore::Storage>();
    /// Handlers for entry, session and change feed requests. Tests may replace them.
    RequestHandler entryHandler = [this](const TransportRequest &request) {
        return server.handleCreate(request);
    };
    RequestHandler sessionHandler = [this](const TransportRequest &request) {
        return server.handleRefresh(request);
    };
    RequestHandler changesHandler = [this](const TransportRequest &request) {
        return server.handleChanges(request);
    };

    explicit SyncFixture(const QString &serverOrigin = QStringLiteral("https://sync.example"),
                         const Schema &schema = daybookSchema())
        : m_schema(schema)
    {
        tokens->tokens = {QStringLiteral("token-1"), QStringLiteral("refresh-1")};
        const auto connection = openDatabase(path(), m_schema).value();
        auto transaction = Transaction::begin(*connection).value();
        Account account;
        account.serverOrigin = serverOrigin;
        account.serverAccountId = QStringLiteral("acc");
        account.username = QStringLiteral("ann");
        account.signedIn = true;
        m_account = AccountRepository(*connection).signIn(transaction, account).value().id;
        if (!transaction.commit())
            qFatal("Cannot create the account.");
        store = EntryStore::open({path(), m_schema, m_account, &clock, &random}).value();
    }

    QString path() const { return m_folder.filePath(QStringLiteral("daybook.sqlite")); }

    /// Returns `store` with the functions that write unchecked fields.
    RecordStore &records() const { return *store; }

    QList<RecordId> addEntries(int count)
    {
        QList<RecordId> ids;
        for (int i = 0; i < count; ++i) {
            EntryFields fields = fieldsWith(i + 1);
            fields.recordedAt = OffsetDateTime{clock.now(), {}};
            ids.append(records().create(entryCollection().name, fields).value());
        }
        return ids;
    }

    /// Creates and starts a worker, as on application startup. Destroys the previous worker.
    void start()
    {
        auto network = std::make_unique<FakeTransport>();
        auto sessionNetwork = std::make_unique<FakeTransport>();
        transport = network.get();
        sessionTransport = sessionNetwork.get();
        start(std::move(network), std::move(sessionNetwork));
    }

    /// Starts a worker that uses the given transports for entry and session requests.
    void start(std::unique_ptr<Transport> network, std::unique_ptr<Transport> sessionNetwork)
    {
        worker.reset();
        auto workerTimer = std::make_unique<FakeTimer>();
        auto sessionTimer = std::make_unique<FakeTimer>();
        timer = workerTimer.get();
        m_sessionTimer = sessionTimer.get();
        auto pullNetwork = std::make_unique<FakeTransport>();
        pullTransport = pullNetwork.get();
        const QString owner = QStringLiteral("owner-%1").arg(++m_startCount);
        worker = std::make_unique<SyncWorker>(SyncWorker::Dependencies{
            SyncStore::open({path(), m_schema, m_account, &clock, &random}, owner).value(),
            std::move(network), std::move(sessionNetwork), std::move(pullNetwork),
            std::make_unique<MemoryTokenStore>(tokens), std::move(workerTimer), std::move(sessionTimer),
            clock, random, longPollTimeout});
        QObject::connect(worker.get(), &SyncWorker::statusChanged, worker.get(),
                         [this](const ServiceStatus &newStatus) { status = newStatus; });
        QObject::connect(worker.get(), &SyncWorker::idle, worker.get(), [this] { ++idleCount; });
        worker->start();
        processSessionTimer();
    }

    /// Fires the token provider's timer for as long as it is due immediately.
    void processSessionTimer()
    {
        while (m_sessionTimer->remainingTime() == Milliseconds(0))
            m_sessionTimer->fire();
    }

    /// Responds to requests until only a long poll remains. Does not advance the clock.
    void serve()
    {
        do {
            processSessionTimer();
            respondToAll(*transport, entryHandler);
            respondToAll(*sessionTransport, sessionHandler);
            respondToPull();
        } while (transport->inFlightCount() + sessionTransport->inFlightCount() > 0 || hasImmediatePull() ||
                 m_sessionTimer->remainingTime() == Milliseconds(0));
        verifyTimerIsScheduled();
    }

    /// Responds to the in-flight change feed request, unless it is a long poll. Returns true if it responded.
    bool respondToPull()
    {
        const bool shouldRespond = hasImmediatePull();
        if (shouldRespond)
            pullTransport->respondToLast(changesHandler(pullTransport->lastRequest()));
        return shouldRespond;
    }
    /// Returns true if a change feed request is in flight and is not a long poll.
    bool hasImmediatePull() const
    {
        return pullTransport->inFlightCount() > 0 && !isLongPoll(pullTransport->lastRequest());
    }
    static bool isLongPoll(const TransportRequest &request)
    {
        return !QUrlQuery(request.url).queryItemValue(QStringLiteral("wait")).startsWith(QLatin1Char('0'));
    }

    /// Advances the clock by \p duration, firing the worker's timer and responding to requests along the way.
    void runFor(Milliseconds duration)
    {
        const Instant end = clock.now() + duration;
        for (serve(); timer->remainingTime() && clock.now() + *timer->remainingTime() <= end; serve()) {
            clock.advance(*timer->remainingTime());
            timer->fire();
        }
        const Milliseconds remaining = std::max(end - clock.now(), Milliseconds(0));
        clock.advance(remaining);
        timer->advance(remaining);
    }

    /// Verifies that the worker's timer fires within one minute if any operation can be sent.
    void verifyTimerIsScheduled() const
    {
        const auto remaining = timer->remainingTime();
        if (remaining && *remaining <= std::chrono::minutes(1))
            return;
        const bool needsUserAction = isSingleStepping ||
                                     status.connection == ServiceStatus::Connection::SignInNeeded ||
                                     status.connection == ServiceStatus::Connection::Paused ||
                                     status.connection == ServiceStatus::Connection::WorkingOffline;
        const QString sql = QStringLiteral("SELECT count(*) FROM offline_operations WHERE account_id = ? "
                                           "AND state <= 2 AND is_head = 1");
        const auto readyCount =
            selectFirst(*openDatabase(path(), m_schema).value(), sql, readNumber, m_account);
        QVERIFY2(needsUserAction || readyCount.value() == 0,
                 "Operations are pending, but no timer is scheduled.");
    }

    SyncState syncState(const RecordId &id) const { return store->record(id).value().sync.state; }
    QueueSummary summary() const { return store->queueSummary().value(); }
    Operation operation(const RecordId &id) const { return store->operations(id).value().last(); }
    QList<Attempt> attempts(const RecordId &id) const { return store->attempts(operation(id)).value(); }
    int maxInFlightCount() const { return m_maxInFlightCount; }
    QByteArray idempotencyKey(size_t index) const
    {
        return headerValue(transport->request(index), header::idempotencyKey);
    }
    /// Returns the number of requests sent for the latest operation of entry \p id.
    int sentCount(const RecordId &id) const
    {
        int total = 0;
        for (size_t i = 0; i < transport->requestCount(); ++i)
            total += idempotencyKey(i) == operation(id).id.toString().toLatin1() ? 1 : 0;
        return total;
    }
    /// Sets the schema for later connections, after a test has migrated the file.
    void setSchema(const Schema &schema) { m_schema = schema; }

    bool passesIntegrityCheck() const
    {
        const IntegrityReport report =
            checkIntegrity(*openDatabase(path(), m_schema).value(), m_schema).value();
        for (const Violation &violation : report.violations)
            qWarning() << violation.invariant << violation.detail;
        return report.isClean();
    }

    std::unique_ptr<EntryStore> store;
    std::unique_ptr<SyncWorker> worker;
    FakeTransport *transport = nullptr;
    FakeTransport *sessionTransport = nullptr;
    FakeTransport *pullTransport = nullptr;
    std::chrono::seconds longPollTimeout{30}; ///< Applies from the next start().
    FakeTimer *timer = nullptr;
    ServiceStatus status;
    int idleCount = 0;
    bool isSingleStepping = false; ///< Set this if the worker needs no timer because it is paused.

private:
    void respondToAll(FakeTransport &network, const RequestHandler &handler)
    {
        m_maxInFlightCount = std::max(m_maxInFlightCount, static_cast<int>(transport->inFlightCount()));
        for (size_t i = 0; i < network.requestCount(); ++i) {
            if (network.isInFlight(i))
                network.respond(i, handler(network.request(i)));
        }
    }

    Schema m_schema;
    AccountId m_account;
    FakeTimer *m_sessionTimer = nullptr;
    int m_startCount = 0;
    int m_maxInFlightCount = 0;
};

} // namespace daybook

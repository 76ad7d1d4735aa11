#include "sync/worker/syncworker.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncworkerbackoff {

using namespace std::chrono_literals;
using Completion = TransportReply::Completion;
using ConnectionState = ServiceStatus::Connection;

/// Tests the worker's backoff and timers.
class TestSyncWorkerBackoff : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<SyncFixture>(); }
    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    /// the server is unreachable for ten minutes, then a gateway returns 503 for ten minutes.
    void backsOffDuringOutage()
    {
        const auto ids = m_fixture->addEntries(40);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return failedReply(Completion::NotConnected);
        };
        m_fixture->start();
        m_fixture->runFor(10min);
        QVERIFY2(m_fixture->transport->requestCount() <= 20,
                 qPrintable(QString::number(m_fixture->transport->requestCount())));
        QCOMPARE(m_fixture->status.connection, ConnectionState::NotReachable);
        QVERIFY(m_fixture->status.nextAttemptAt.has_value());
        QCOMPARE(m_fixture->summary().pending, 40);
        const auto probes = m_fixture->attempts(ids.first());
        QCOMPARE(size_t(probes.size()), m_fixture->transport->requestCount());
        QVERIFY(std::none_of(probes.begin(), probes.end(),
                             [](const Attempt &probe) { return probe.countsTowardBackoff; }));

        m_fixture->entryHandler = [](const TransportRequest &) { return foreignReply(503, "busy"); };
        const size_t before = m_fixture->transport->requestCount();
        m_fixture->runFor(10min);
        QVERIFY(m_fixture->transport->requestCount() - before <= 20);
        QVERIFY(m_fixture->transport->requestCount() - before >= 1);
        QCOMPARE(m_fixture->status.connection, ConnectionState::NotResponding);

        serveNormally();
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 40);
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

    /// the application restarts repeatedly during an outage of several weeks.
    void recoversAfterLongOutage()
    {
        m_fixture->addEntries(10);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return failedReply(Completion::NotConnected);
        };
        for (int start = 0; start < 10; ++start) {
            m_fixture->start();
            QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1)); // A single probe.
            m_fixture->runFor(10min);
            m_fixture->clock.advance(72h);
        }
        m_fixture->start();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->summary().pending, 10);
        serveNormally();
        m_fixture->runFor(5min);
        QCOMPARE(m_fixture->server.executedCount(), 10);
    }

    void successfulProbeRestoresConcurrency()
    {
        m_fixture->addEntries(20);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return failedReply(Completion::NotConnected);
        };
        m_fixture->start();
        m_fixture->runFor(30s);
        const size_t before = m_fixture->transport->requestCount();
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_fixture->transport->requestCount(), before);
        m_fixture->worker->wake(AttemptTrigger::Reconnected);
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1));
        QCOMPARE(m_fixture->idempotencyKey(before),
                 m_fixture->idempotencyKey(0)); // The probe is the oldest operation.
        m_fixture->worker->syncNow();
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1));
        m_fixture->transport->respondToLast(
            m_fixture->server.handleCreate(m_fixture->transport->lastRequest()));
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(6));
        m_fixture->transport->respondToLast(failedReply(Completion::NotConnected));
        // Requests in flight continue, but no new request starts.
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(5));
    }

    /// Retry-After delays all operations of the account.
    void retryAfterPausesWholeQueue_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("retryAfter");
        QTest::addColumn<int>("seconds");
        QTest::newRow("429 seconds") << 429 << QByteArray("120") << 120;
        QTest::newRow("503 date") << 503 << QByteArray("Tue, 13 Jan 2026 08:01:30 GMT") << 90;
    }
    void retryAfterPausesWholeQueue()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, retryAfter);
        QFETCH(int, seconds);
        m_fixture->addEntries(20);
        int responseCount = 0;
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            return ++responseCount > 3
                       ? problemReply(
                             status, status == 429 ? "RATE_LIMITED" : "STORAGE_UNAVAILABLE",
                             {{"Retry-After", retryAfter}, {"Date", "Tue, 13 Jan 2026 08:00:00 GMT"}})
                       : m_fixture->server.handleCreate(request);
        };
        m_fixture->start();
        m_fixture->serve();
        const size_t before = m_fixture->transport->requestCount();
        const Instant throttledAt = m_fixture->clock.now();
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->worker->wake(AttemptTrigger::Reconnected);
        m_fixture->worker->setWorkingOffline(true);
        m_fixture->worker->setWorkingOffline(false);
        m_fixture->runFor(std::chrono::seconds(seconds) - 1ms);
        QCOMPARE(m_fixture->transport->requestCount(), before);
        QVERIFY(m_fixture->status.nextAttemptAt >= throttledAt + std::chrono::seconds(seconds));
        QCOMPARE(m_fixture->summary().needAttention(), 0);

        m_fixture->start(); // The throttle survives a restart.
        m_fixture->serve();
        QCOMPARE(m_fixture->transport->requestCount(), size_t(0));
        serveNormally();
        m_fixture->runFor(std::chrono::seconds(seconds) / 10 + 2ms);
        QCOMPARE(m_fixture->server.executedCount(), 20);
    }

    void syncNowClearsBackoff()
    {
        m_fixture->addEntries(3);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return problemReply(503, "STORAGE_UNAVAILABLE", {{"Retry-After", "3600"}});
        };
        m_fixture->start();
        m_fixture->serve();
        serveNormally();
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 3);
        QCOMPARE(m_fixture->attempts(m_fixture->store->entryIds().value().first()).last().trigger,
                 AttemptTrigger::Manual);
    }

    /// One failing entry must not stop the queue, but a failing server must cause a backoff.
    void fiveConsecutiveFailuresStartBackoff_data()
    {
        QTest::addColumn<bool>("timeouts");
        QTest::newRow("500") << false;
        QTest::newRow("timeouts") << true;
    }
    void fiveConsecutiveFailuresStartBackoff()
    {
        QFETCH(bool, timeouts);
        m_fixture->addEntries(15);
        bool first = true;
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            if (std::exchange(first, false))
                return m_fixture->server.handleCreate(request);
            return timeouts ? failedReply(Completion::NoReply) : problemReply(500, "INTERNAL_ERROR");
        };
        m_fixture->start();
        m_fixture->serve();
        // One probe, six concurrent requests, and a replacement for each of the first four failures.
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1 + 6 + 4));
        QCOMPARE(m_fixture->status.connection,
                 timeouts ? ConnectionState::NotResponding : ConnectionState::Online);
    }

    void failingEntryDoesNotBlockQueue()
    {
        const auto ids = m_fixture->addEntries(20);
        const QByteArray broken = m_fixture->operation(ids[3]).id.toString().toLatin1();
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            return headerValue(request, header::idempotencyKey) == broken
                       ? problemReply(500, "INTERNAL_ERROR")
                       : m_fixture->server.handleCreate(request);
        };
        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 19);
        m_fixture->runFor(24h);
        QCOMPARE(m_fixture->syncState(ids[3]), SyncState::RetryWaiting);
        QVERIFY(m_fixture->sentCount(ids[3]) > 24); // Retries never stop, but they respect the backoff.
        QVERIFY(m_fixture->sentCount(ids[3]) < 120);
    }

    /// a failing token refresh must not cause a busy loop.
    void unreachableRefreshUsesProbeBackoff()
    {
        m_fixture->addEntries(5);
        m_fixture->server.accessToken = QStringLiteral("token-of-later");
        m_fixture->sessionHandler = [](const TransportRequest &) {
            return failedReply(Completion::NotConnected);
        };
        m_fixture->start();
        m_fixture->runFor(10min);
        QCOMPARE(m_fixture->status.connection, ConnectionState::NotReachable);
        QVERIFY(m_fixture->sessionTransport->requestCount() <= 20);
        QVERIFY(m_fixture->sessionTransport->requestCount() >= 5);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));
        m_fixture->sessionHandler = [this](const TransportRequest &request) {
            return m_fixture->server.handleRefresh(request);
        };
        m_fixture->runFor(5min);
        QCOMPARE(m_fixture->server.executedCount(), 5);
        QCOMPARE(m_fixture->server.refreshCount(), 1);
    }

    /// The timer fires at most once per minute during a backoff, and never if the queue is empty.
    void timerFiresAtMostOncePerMinute()
    {
        const auto ids = m_fixture->addEntries(1);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return problemReply(409, "OPERATION_IN_PROGRESS", {{"Retry-After", "3600"}});
        };
        m_fixture->start();
        m_fixture->runFor(10min);
        QCOMPARE(m_fixture->timer->timeoutCount(), 10);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));
        serveNormally();
        m_fixture->worker->syncNow();
        m_fixture->runFor(24h);
        QCOMPARE(m_fixture->timer->timeoutCount(), 10);
        QCOMPARE(m_fixture->syncState(ids[0]), SyncState::Synced);
    }

    /// the system is suspended during a request and resumes without a network.
    void recoversFromSuspendDuringRequest()
    {
        const auto ids = m_fixture->addEntries(2);
        m_fixture->start();
        m_fixture->clock.advance(10min);
        m_fixture->transport->respond(0, failedReply(Completion::NoReply));
        m_fixture->entryHandler = [](const TransportRequest &) {
            return failedReply(Completion::NotConnected);
        };
        m_fixture->runFor(1min);
        serveNormally();
        m_fixture->runFor(5min);
        for (const RecordId &id : ids)
            QCOMPARE(m_fixture->syncState(id), SyncState::Synced);
        QCOMPARE(m_fixture->server.executedCount(), 2);
    }

    /// The throttle must be stored even if another process has changed the backoff state concurrently.
    void retryAfterSurvivesRestart()
    {
        m_fixture->addEntries(1);
        int requestCount = 0;
        m_fixture->entryHandler = [&requestCount](const TransportRequest &) {
            ++requestCount;
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "3600"}});
        };
        m_fixture->start();
        const auto other =
            SyncStore::open({m_fixture->path(), daybookSchema(), m_fixture->store->account().id,
                             &m_fixture->clock, &m_fixture->random},
                            QStringLiteral("other"))
                .value();
        QVERIFY(other->setBackoffState({}, {{}, {}, 1}).value());
        m_fixture->serve();
        QCOMPARE(requestCount, 1);
        m_fixture->start();
        m_fixture->addEntries(1);
        m_fixture->runFor(50min);
        QCOMPARE(requestCount, 1);
        m_fixture->runFor(15min);
        QVERIFY(requestCount > 1);
    }

    /// a backoff that starts in the future counts as expired.
    void clockSetBackEndsBackoff()
    {
        m_fixture->addEntries(1);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "3600"}});
        };
        m_fixture->start();
        m_fixture->serve();
        m_fixture->clock.setNow(m_fixture->clock.now() - 25h);
        serveNormally();
        m_fixture->runFor(1min);
        QCOMPARE(m_fixture->server.executedCount(), 1);
    }

    void successClearsLastError_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::addColumn<ConnectionState>("reach");
        QTest::newRow("no connection")
            << failedReply(Completion::NotConnected) << ConnectionState::NotReachable;
        QTest::newRow("no reply") << failedReply(Completion::NoReply) << ConnectionState::NotResponding;
        QTest::newRow("captive portal") << foreignReply(200, "<html>") << ConnectionState::NotResponding;
        QTest::newRow("overloaded") << problemReply(503, "STORAGE_UNAVAILABLE") << ConnectionState::Online;
    }
    void successClearsLastError()
    {
        QFETCH(const TransportReply, reply);
        m_fixture->addEntries(1);
        const SyncFixture::RequestHandler respondToPush = m_fixture->entryHandler;
        const SyncFixture::RequestHandler respondToPull = m_fixture->changesHandler;
        m_fixture->entryHandler =
            m_fixture->changesHandler = [&reply](const TransportRequest &) { return reply; };
        m_fixture->start();
        m_fixture->serve();
        QTEST(m_fixture->status.connection, "reach");
        QVERIFY(!m_fixture->status.lastErrorCode.isEmpty());
        m_fixture->entryHandler = respondToPush;
        m_fixture->changesHandler = respondToPull;
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
        QCOMPARE(m_fixture->status.lastErrorCode, QString());
        QCOMPARE(m_fixture->status.lastErrorDetail, QString());
    }

    void reportsRefreshFailureAsLastError()
    {
        m_fixture->addEntries(1);
        m_fixture->server.accessToken = QStringLiteral("another"); // Invalidates the client's token.
        const SyncFixture::RequestHandler refresh = m_fixture->sessionHandler;
        m_fixture->sessionHandler = [](const TransportRequest &) {
            return problemReply(503, "STORAGE_UNAVAILABLE");
        };
        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(m_fixture->status.connection, ConnectionState::NotResponding);
        QCOMPARE(m_fixture->status.lastErrorCode, QStringLiteral("STORAGE_UNAVAILABLE"));
        m_fixture->sessionHandler = refresh;
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
        QCOMPARE(m_fixture->status.lastErrorCode, QString());
    }

    void measuresServerClockOffset()
    {
        QByteArray date = "Tue, 13 Jan 2026 09:00:00 GMT"; // One hour ahead.
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            TransportReply reply = m_fixture->server.handleCreate(request);
            reply.headers.emplaceBack("Date", date);
            return reply;
        };
        m_fixture->start();
        QCOMPARE(m_fixture->status.clockOffset, std::nullopt);
        const auto sync = [this] {
            m_fixture->addEntries(1);
            m_fixture->worker->syncNow();
            m_fixture->serve();
        };
        sync();
        const auto first = m_fixture->status.clockOffset;
        QCOMPARE(first, std::optional(Milliseconds(3'600'500)));
        date = "Tue, 13 Jan 2026 09:00:01 GMT"; // Within the measurement tolerance.
        sync();
        QCOMPARE(m_fixture->status.clockOffset, first);
        date = "Tue, 13 Jan 2026 08:00:00 GMT";
        sync();
        QCOMPARE(m_fixture->status.clockOffset, std::optional(Milliseconds(500)));

        m_fixture->entryHandler = [](const TransportRequest &) { // A proxy's Date header is ignored.
            return foreignReply(200, "<html>", {{"Date", "Tue, 13 Jan 2026 12:00:00 GMT"}});
        };
        sync();
        QCOMPARE(m_fixture->status.clockOffset, std::optional(Milliseconds(500)));
    }

private:
    void serveNormally()
    {
        m_fixture->entryHandler = [this](const TransportRequest &request) {
            return m_fixture->server.handleCreate(request);
        };
    }

    std::unique_ptr<SyncFixture> m_fixture;
};

DAYBOOK_TEST(TestSyncWorkerBackoff)

} // namespace daybook::tst_syncworkerbackoff

#include "tst_syncworkerbackoff.moc"

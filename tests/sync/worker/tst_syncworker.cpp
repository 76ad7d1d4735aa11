#include "models/store/daybookschema.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/worker/syncworker.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

#include <QSet>
#include <QSignalSpy>
#include <QSqlQuery>

namespace daybook::tst_syncworker {

using namespace std::chrono_literals;
using Completion = TransportReply::Completion;
using ConnectionState = ServiceStatus::Connection;

/// Tests how the worker handles responses. tst_syncworkerbackoff tests its timing.
class TestSyncWorker : public QObject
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

    void sendsPendingOperations()
    {
        const auto ids = m_fixture->addEntries(3);
        m_fixture->start();
        QSignalSpy changes(m_fixture->worker.get(), &SyncWorker::recordsChanged);
        QVERIFY(m_fixture->status.isBusy);
        m_fixture->serve();
        for (const RecordId &id : ids) {
            QCOMPARE(m_fixture->syncState(id), SyncState::Synced);
            QCOMPARE(m_fixture->sentCount(id), 1);
            QVERIFY(std::any_of(changes.begin(), changes.end(), [&id](const auto &signal) {
                return signal.first().template value<QList<RecordId>>().contains(id);
            }));
        }
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
        QVERIFY(!m_fixture->status.isBusy);
        QCOMPARE(m_fixture->status.lastSyncedAt, std::optional(m_fixture->clock.now()));
        QCOMPARE(m_fixture->status.nextAttemptAt, std::nullopt);
        QCOMPARE(m_fixture->status.lastErrorCode, QString());
        WAIT_COMPARE(m_fixture->idleCount, 1);
        QVERIFY(!m_fixture->timer->remainingTime());
    }

    void emptyQueueIsIdle()
    {
        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(m_fixture->transport->requestCount(), size_t(0));
        WAIT_COMPARE(m_fixture->idleCount, 1);
        QVERIFY(!m_fixture->timer->remainingTime());
        QVERIFY(SyncFixture::isLongPoll(m_fixture->pullTransport->lastRequest()));
    }

    void probesThenSendsSixConcurrently()
    {
        m_fixture->addEntries(20);
        m_fixture->start();
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(1));
        m_fixture->transport->respond(0, m_fixture->server.handleCreate(m_fixture->transport->request(0)));
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(6));
        QCOMPARE(m_fixture->summary().sending, 6);
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 20);
        QCOMPARE(m_fixture->maxInFlightCount(), 6);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(20));
    }

    /// a lost response must not create a duplicate entry.
    void retriesLostResponseWithSameKeyAndBody_data()
    {
        QTest::addColumn<int>("lostIndex");
        QTest::newRow("first") << 0;
        QTest::newRow("third") << 2;
    }
    void retriesLostResponseWithSameKeyAndBody()
    {
        QFETCH(int, lostIndex);
        const auto ids = m_fixture->addEntries(5);
        const QByteArray key = m_fixture->operation(ids[lostIndex]).id.toString().toLatin1();
        int losses = 1;
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            const TransportReply reply = m_fixture->server.handleCreate(request);
            const bool isLost = headerValue(request, header::idempotencyKey) == key && losses-- > 0;
            return isLost ? failedReply(Completion::NoReply) : reply;
        };
        m_fixture->start();
        m_fixture->serve();
        for (const RecordId &id : ids) {
            QCOMPARE(m_fixture->syncState(id),
                     id == ids[lostIndex] ? SyncState::AwaitingReply : SyncState::Synced);
        }
        m_fixture->runFor(2s);

        QCOMPARE(m_fixture->server.executedCount(), 5);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(6));
        QCOMPARE(m_fixture->sentCount(ids[lostIndex]), 2);
        const auto attempts = m_fixture->attempts(ids[lostIndex]);
        QCOMPARE(attempts.size(), 2);
        QCOMPARE(*attempts[0].result, AttemptResult::Unknown);
        QCOMPARE(*attempts[1].result, AttemptResult::Acknowledged);
        QVERIFY(attempts[1].replayed);
        QCOMPARE(m_fixture->syncState(ids[lostIndex]), SyncState::Synced);
    }

    /// a permanent rejection affects only its own entry.
    void rejectedEntryDoesNotBlockQueue()
    {
        const auto ids = m_fixture->addEntries(10);
        const QByteArray third = m_fixture->operation(ids[2]).id.toString().toLatin1();
        const QByteArray sixth = m_fixture->operation(ids[5]).id.toString().toLatin1();
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            const QByteArray key = headerValue(request, header::idempotencyKey);
            return key == third   ? problemReply(422, "VALIDATION_FAILED")
                   : key == sixth ? problemReply(413, "PAYLOAD_TOO_LARGE")
                                  : m_fixture->server.handleCreate(request);
        };
        m_fixture->start();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->server.executedCount(), 8);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(10));
        QCOMPARE(m_fixture->syncState(ids[2]), SyncState::NeedsAttention);
        QCOMPARE(m_fixture->operation(ids[2]).lastErrorCode, QStringLiteral("VALIDATION_FAILED"));
        QCOMPARE(m_fixture->syncState(ids[5]), SyncState::NeedsAttention);
        QCOMPARE(m_fixture->timer->timeoutCount(), 0);
    }

    /// neither the page nor the redirect of a captive portal counts as an acknowledgment.
    void captivePortalAcknowledgesNothing()
    {
        const auto ids = m_fixture->addEntries(8);
        int responseCount = 0;
        m_fixture->entryHandler = [&](const TransportRequest &) {
            return ++responseCount % 2
                       ? foreignReply(200, "<html>Sign in</html>", {{"Content-Type", "text/html"}})
                       : foreignReply(302, {}, {{"Location", "http://portal.example/"}});
        };
        m_fixture->start();
        m_fixture->runFor(5min);
        QVERIFY(m_fixture->transport->requestCount() < 20);
        QCOMPARE(m_fixture->status.connection, ConnectionState::NotResponding);
        for (const RecordId &id : ids)
            QVERIFY(isUnsynced(m_fixture->syncState(id)));

        m_fixture->entryHandler = [&](const TransportRequest &request) {
            return m_fixture->server.handleCreate(request);
        };
        m_fixture->runFor(10min);
        QCOMPARE(m_fixture->server.executedCount(), 8);
        for (const RecordId &id : ids)
            QCOMPARE(m_fixture->syncState(id), SyncState::Synced);
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
    }

    /// the token expires at the seventh of twenty requests.
    void refreshesExpiredTokenOnce()
    {
        const auto ids = m_fixture->addEntries(20);
        int responseCount = 0;
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            if (++responseCount == 7)
                m_fixture->server.accessToken = QStringLiteral("token-of-later");
            return m_fixture->server.handleCreate(request);
        };
        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.refreshCount(), 1);
        QCOMPARE(m_fixture->server.executedCount(), 20);
        for (const RecordId &id : ids) {
            QCOMPARE(m_fixture->syncState(id), SyncState::Synced);
            for (const Attempt &attempt : m_fixture->attempts(id))
                QVERIFY(attempt.countsTowardBackoff == (*attempt.result == AttemptResult::Acknowledged));
        }
        QCOMPARE(m_fixture->tokens->storeCount, 1);
    }

    /// nothing is sent until the user signs in again.
    void rejectedRefreshRequiresSignIn()
    {
        m_fixture->addEntries(5);
        m_fixture->server.accessToken = QStringLiteral("token-of-later");
        m_fixture->server.acceptsRefresh = false;
        m_fixture->start();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->status.connection, ConnectionState::SignInNeeded);
        QCOMPARE(m_fixture->server.refreshCount(), 1);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));
        QCOMPARE(m_fixture->summary().pending, 5);
        QVERIFY(!m_fixture->timer->remainingTime());
        m_fixture->worker->syncNow();
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->serve();
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));

        m_fixture->tokens->tokens = {QStringLiteral("token-of-later"), QStringLiteral("refresh-9")};
        m_fixture->worker->resumeAfterSignIn();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 5);
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
    }

    void rejectedFreshTokenEndsSession()
    {
        m_fixture->addEntries(1);
        m_fixture->entryHandler = [](const TransportRequest &) { return problemReply(401, "TOKEN_EXPIRED"); };
        m_fixture->start();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->status.connection, ConnectionState::SignInNeeded);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(2));
        QCOMPARE(m_fixture->server.refreshCount(), 1);
        QCOMPARE(m_fixture->summary().pending, 1);
    }

    void sendsNothingWithoutTokens()
    {
        m_fixture->tokens->tokens.reset();
        m_fixture->addEntries(2);
        m_fixture->start();
        QCOMPARE(m_fixture->status.connection, ConnectionState::SignInNeeded);
        WAIT_COMPARE(m_fixture->idleCount, 1);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(0));
        QCOMPARE(m_fixture->operation(m_fixture->store->entryIds().value().first()).attemptCount, 0);
    }

    void accountMismatchPausesSync()
    {
        m_fixture->addEntries(3);
        m_fixture->entryHandler = [](const TransportRequest &) {
            return problemReply(403, "ACCOUNT_MISMATCH");
        };
        m_fixture->start();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->status.connection, ConnectionState::Paused);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));
        QCOMPARE(m_fixture->summary().pending, 3);
    }

    /// The server executed the operation, but its stored response has expired. The next edit must be based on
    /// the version in the receipt, because other devices may have changed the entry since.
    void usesReceiptIfResponseExpired()
    {
        const auto ids = m_fixture->addEntries(1);
        m_fixture->start();
        const Entry localEntry = m_fixture->store->entry(ids[0]).value();
        EntryFields corrected = localEntry.fields;
        corrected.note = QStringLiteral("corrected");
        QVERIFY(m_fixture->records().update({ids[0], localEntry.fields, {}, corrected}));
        m_fixture->transport->respond(0, problemReply(410, "OPERATION_RESULT_EXPIRED"));
        QCOMPARE(m_fixture->transport->requestCount(), size_t(2));
        QCOMPARE(m_fixture->transport->lastRequest().url.path(), QStringLiteral("/v1/receipts"));
        QCOMPARE(m_fixture->idempotencyKey(1), m_fixture->idempotencyKey(0));
        QCOMPARE(m_fixture->syncState(ids[0]), SyncState::Sending);

        const Instant completedAt = m_fixture->clock.now();
        m_fixture->transport->respondToLast(serverReply(
            200, encodeReceipt({201, OperationType::Create, ids[0], 1, completedAt, completedAt})));
        QCOMPARE(m_fixture->summary().unfinished(), 1);
        QCOMPARE(headerValue(m_fixture->transport->lastRequest(), "If-Match"), QByteArray("\"1\""));
    }

    void missingReceiptDoesNotRejectOperation()
    {
        const auto ids = m_fixture->addEntries(1);
        m_fixture->start();
        m_fixture->transport->respond(0, problemReply(410, "OPERATION_RESULT_EXPIRED"));
        m_fixture->transport->respondToLast(problemReply(404, "OPERATION_UNKNOWN"));
        QCOMPARE(m_fixture->operation(ids[0]).state, OperationState::RetryWaiting);
        QVERIFY(m_fixture->timer->remainingTime());
    }

    /// repeated Sync Now clicks, timeouts, a network change and a new operation occur together.
    void operationIsNeverInFlightTwice()
    {
        m_fixture->addEntries(30);
        m_fixture->start();
        for (int i = 0; i < 5; ++i)
            m_fixture->worker->syncNow();
        m_fixture->timer->fire();
        m_fixture->worker->wake(AttemptTrigger::Reconnected);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->timer->fire();
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QSet<QByteArray> keys;
        for (size_t i = 0; i < m_fixture->transport->requestCount(); ++i)
            keys.insert(m_fixture->idempotencyKey(i));
        QCOMPARE(keys.size(), 30);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(30));
        QVERIFY(m_fixture->maxInFlightCount() <= 6);
    }

    void stopReleasesLeases()
    {
        const auto ids = m_fixture->addEntries(8);
        m_fixture->start();
        m_fixture->transport->respond(0, m_fixture->server.handleCreate(m_fixture->transport->request(0)));
        for (size_t i = 1; i < 7; ++i) // The server executes these, but the worker stops first.
            (void)m_fixture->server.handleCreate(m_fixture->transport->request(i));
        m_fixture->worker->stop();
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(0));
        QCOMPARE(m_fixture->summary().sending, 0);
        QCOMPARE(m_fixture->summary().pending, 7);
        QCOMPARE(*m_fixture->attempts(ids[1]).last().result, AttemptResult::Aborted);
        m_fixture->worker->syncNow();
        m_fixture->worker->wake(AttemptTrigger::ExternalChange);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(7));

        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 8);
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

    void workingOfflineSendsNothing()
    {
        const auto ids = m_fixture->addEntries(3);
        m_fixture->start();
        m_fixture->worker->setWorkingOffline(true);
        QCOMPARE(m_fixture->transport->inFlightCount(), size_t(0));
        QCOMPARE(m_fixture->status.connection, ConnectionState::WorkingOffline);
        QCOMPARE(m_fixture->syncState(ids[0]), SyncState::AwaitingReply);
        QVERIFY(!m_fixture->timer->remainingTime());
        m_fixture->addEntries(1);
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->worker->syncNow();
        m_fixture->runFor(1h);
        QCOMPARE(m_fixture->transport->requestCount(), size_t(1));

        m_fixture->worker->setWorkingOffline(false);
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 4);
        QCOMPARE(m_fixture->status.connection, ConnectionState::Online);
    }

    /// If the store fails after the server has acknowledged an operation, the worker resends the operation
    /// after the store recovers, and the server replays its response.
    void storeFailureAfterResponseLosesNothing()
    {
        const auto ids = m_fixture->addEntries(1);
        m_fixture->start();
        QSignalSpy failures(m_fixture->worker.get(), &SyncWorker::storeFailed);
        const auto otherConnection = openDatabase(m_fixture->path(), daybookSchema()).value();
        const auto rename = [&otherConnection](const char *from, const char *to) {
            QSqlQuery query(otherConnection->database());
            QVERIFY(query.exec(
                QStringLiteral("ALTER TABLE %1 RENAME TO %2").arg(QLatin1String(from), QLatin1String(to))));
        };
        rename("finished_operations", "hidden");
        m_fixture->serve();
        rename("hidden", "finished_operations");
        QCOMPARE(failures.count(), 1);
        QCOMPARE(m_fixture->status.connection, ConnectionState::Paused);
        QCOMPARE(m_fixture->operation(ids[0]).state, OperationState::Sending);

        m_fixture->runFor(1min); // Shorter than the lease.
        QCOMPARE(m_fixture->syncState(ids[0]), SyncState::Synced);
        QCOMPARE(m_fixture->server.executedCount(), 1);
        QCOMPARE(m_fixture->sentCount(ids[0]), 2);
        QCOMPARE(*m_fixture->attempts(ids[0]).first().result, AttemptResult::Aborted);
    }

private:
    std::unique_ptr<SyncFixture> m_fixture;
};

DAYBOOK_TEST(TestSyncWorker)

} // namespace daybook::tst_syncworker

#include "tst_syncworker.moc"

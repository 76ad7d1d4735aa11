#include "tests/support/batchreply.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncbatches {

/// Tests batch requests, in which each operation has its own result.
class TestSyncBatches : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SyncFixture>();
        m_requestSizes.clear();
        m_respondToOperation = [this](const TransportRequest &request) {
            return fixture().server.handleCreate(request);
        };
        m_respondToBatch = [this](const TransportRequest &batch) {
            return batchReply(batch, m_respondToOperation);
        };
        fixture().entryHandler = [this](const TransportRequest &request) {
            m_requestSizes.append(isBatch(request) ? unpackBatch(request).size() : 1);
            return isBatch(request) ? m_respondToBatch(request) : m_respondToOperation(request);
        };
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    void batchesAfterFirstResponse()
    {
        fixture().addEntries(201);
        start();
        fixture().serve();
        QCOMPARE(m_requestSizes, (QList<qsizetype>{1, 100, 100}));
        QCOMPARE(fixture().server.executedCount(), 201);
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    void sendsFewOperationsIndividually()
    {
        fixture().addEntries(7);
        start();
        fixture().serve();
        QCOMPARE(m_requestSizes, QList<qsizetype>(7, 1));
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    void classifiesEachOperationSeparately()
    {
        const QList<RecordId> ids = fixture().addEntries(21);
        const auto isRejected = [&](const TransportRequest &request) {
            return request.body.contains(ids[7].toString().toLatin1());
        };
        const auto losesResult = [&](const TransportRequest &request) {
            return request.body.contains(ids[9].toString().toLatin1());
        };
        m_respondToOperation = [&](const TransportRequest &request) {
            if (isRejected(request))
                return problemReply(422, "VALIDATION_FAILED");
            const TransportReply reply = fixture().server.handleCreate(request);
            return losesResult(request) ? TransportReply() : reply;
        };
        start();
        fixture().serve();
        QCOMPARE(fixture().syncState(ids[7]), SyncState::NeedsAttention);
        QCOMPARE(fixture().syncState(ids[9]), SyncState::AwaitingReply);
        QCOMPARE(fixture().summary().unfinished(), 2);
        m_respondToOperation = [this](const TransportRequest &request) {
            return fixture().server.handleCreate(request);
        };
        fixture().runFor(std::chrono::minutes(1));
        QCOMPARE(fixture().syncState(ids[9]), SyncState::Synced);
        QVERIFY(fixture().attempts(ids[9]).last().replayed);
        QCOMPARE(fixture().server.executedCount(), 20);
    }

    void replaysBatchAfterLostResponse()
    {
        fixture().addEntries(60);
        QHash<QByteArray, QByteArray> bodies;
        m_respondToBatch = [&](const TransportRequest &batch) {
            for (const TransportRequest &request : unpackBatch(batch))
                bodies.insert(headerValue(request, header::idempotencyKey), request.body);
            batchReply(batch, m_respondToOperation); // The server executes the batch.
            return TransportReply();
        };
        start();
        fixture().serve();
        QCOMPARE(bodies.size(), 59);
        QCOMPARE(fixture().server.executedCount(), 60);
        QCOMPARE(fixture().summary().unfinished(), 59);
        m_respondToBatch = [&](const TransportRequest &batch) {
            for (const TransportRequest &request : unpackBatch(batch))
                if (bodies.value(headerValue(request, header::idempotencyKey)) != request.body)
                    qFatal("the retry has a different body");
            return batchReply(batch, m_respondToOperation);
        };
        fixture().runFor(std::chrono::minutes(10));
        QCOMPARE(fixture().summary().unfinished(), 0);
        QCOMPARE(fixture().server.executedCount(), 60);
    }

    void splitsRejectedBatch_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("code");
        QTest::newRow("413") << 413 << QByteArray("PAYLOAD_TOO_LARGE");
        QTest::newRow("422") << 422 << QByteArray("VALIDATION_FAILED");
        QTest::newRow("400") << 400 << QByteArray("MALFORMED_JSON");
    }

    /// The batch is halved down to single requests, which identify the invalid operation.
    void splitsRejectedBatch()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, code);
        const QList<RecordId> ids = fixture().addEntries(61);
        const auto containsInvalidEntry = [&](const TransportRequest &request) {
            return request.body.contains(ids[30].toString().toLatin1());
        };
        const auto rejection = [&] { return problemReply(status, code.constData()); };
        m_respondToBatch = [&](const TransportRequest &batch) {
            return containsInvalidEntry(batch) ? rejection() : batchReply(batch, m_respondToOperation);
        };
        m_respondToOperation = [&](const TransportRequest &request) {
            return containsInvalidEntry(request) ? rejection() : fixture().server.handleCreate(request);
        };
        start();
        fixture().serve();
        QCOMPARE(fixture().syncState(ids[30]), SyncState::NeedsAttention);
        QCOMPARE(fixture().summary().unfinished(), 1);
        QCOMPARE(fixture().server.executedCount(), 60);
        QCOMPARE(m_requestSizes.mid(0, 3), (QList<qsizetype>{1, 60, 30}));
    }

    void expiredTokenDoesNotCountTowardBackoff()
    {
        const QList<RecordId> ids = fixture().addEntries(30);
        int batches = 0;
        m_respondToBatch = [&](const TransportRequest &batch) {
            if (++batches == 1)
                fixture().server.accessToken = QStringLiteral("another");
            return headerValue(batch, "Authorization") == "Bearer " + fixture().server.accessToken.toLatin1()
                       ? batchReply(batch, m_respondToOperation)
                       : problemReply(401, "TOKEN_EXPIRED");
        };
        start();
        fixture().serve();
        QCOMPARE(fixture().summary().unfinished(), 0);
        QCOMPARE(fixture().server.refreshCount(), 1);
        QVERIFY(!fixture().attempts(ids.last()).first().countsTowardBackoff);
    }

    void throttledBatchPausesAccount()
    {
        fixture().addEntries(30);
        m_respondToBatch = [](const TransportRequest &) {
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "20"}});
        };
        start();
        fixture().runFor(std::chrono::seconds(19));
        QCOMPARE(m_requestSizes, (QList<qsizetype>{1, 29}));
        m_respondToBatch = [this](const TransportRequest &batch) {
            return batchReply(batch, m_respondToOperation);
        };
        fixture().runFor(std::chrono::seconds(10));
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    /// On a slow connection, a large batch exceeds the server's request timeout.
    void shrinksBatchesAfterTimeout()
    {
        fixture().addEntries(111);
        int timeoutCount = 0;
        m_respondToBatch = [this, &timeoutCount](const TransportRequest &batch) {
            timeoutCount += unpackBatch(batch).size() > 20 ? 1 : 0;
            return unpackBatch(batch).size() > 20 ? problemReply(408, "REQUEST_TIMEOUT")
                                                  : batchReply(batch, m_respondToOperation);
        };
        start();
        fixture().runFor(std::chrono::minutes(5));
        QCOMPARE(fixture().summary().unfinished(), 0);
        // The client does not retry a large batch every time.
        QVERIFY2(timeoutCount < 10, qPrintable(QString::number(timeoutCount)));
    }

    void cancelsOperationsIndividually()
    {
        const QList<RecordId> ids = fixture().addEntries(30);
        m_respondToBatch = [](const TransportRequest &) { return TransportReply(); };
        start();
        fixture().serve();
        for (const RecordId &id : ids.mid(1, 10))
            QVERIFY(fixture().store->discardChange(id).has_value());
        int receipts = 0;
        m_respondToOperation = [&](const TransportRequest &request) {
            if (request.url.path() != QLatin1StringView(path::receipts))
                return fixture().server.handleCreate(request);
            ++receipts;
            return problemReply(404, "OPERATION_UNKNOWN");
        };
        m_respondToBatch = [&](const TransportRequest &batch) {
            return batchReply(batch, m_respondToOperation);
        };
        fixture().runFor(std::chrono::minutes(10));
        QCOMPARE(receipts, 10);
        QCOMPARE(fixture().summary().unfinished(), 0);
        QCOMPARE(fixture().server.executedCount(), 20);
    }

    void largestEntriesFitInBatch()
    {
        EntryFields largest = fieldsWith(-999'999'999'999);
        largest.label = QString(64, QChar(1));
        largest.note = QString(2000, QChar(1));
        for (int i = 0; i <= maximumBatchOperations; ++i)
            QVERIFY(fixture().records().create(entryCollection().name, largest).has_value());
        m_respondToBatch = [this](const TransportRequest &batch) {
            const TransportReply reply = batchReply(batch, m_respondToOperation);
            if (batch.body.size() > maximumBatchBytes || reply.body.size() > maximumReplyBytes)
                qFatal("%lld and %lld bytes", batch.body.size(), reply.body.size());
            return reply;
        };
        start();
        fixture().serve();
        QCOMPARE(m_requestSizes.size(), 3); // The probe, and one batch in two parts.
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    void leasesLongEntriesByBytes()
    {
        EntryFields longest = fieldsWith(1);
        longest.note = QString(50'000, QChar(1));
        for (int i = 0; i < 40; ++i)
            QVERIFY(fixture().records().create(entryCollection().name, longest).has_value());
        qsizetype maxBytes = 0;
        m_respondToBatch = [&](const TransportRequest &batch) {
            maxBytes = std::max(maxBytes, batch.body.size());
            return batchReply(batch, m_respondToOperation);
        };
        start();
        fixture().serve();
        QVERIFY(maxBytes <= 1024 * 1024);
        QVERIFY(fixture().maxInFlightCount() <= 6); // A request that waits for a slot would lose its lease.
        QCOMPARE(fixture().server.executedCount(), 40);
    }

    void longEntryWaitsForHigherLimit_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("code");
        QTest::newRow("long note") << 2001 << 422 << QByteArray("VALIDATION_FAILED");
        QTest::newRow("large body") << 50'000 << 413 << QByteArray("PAYLOAD_TOO_LARGE");
    }
    void longEntryWaitsForHigherLimit()
    {
        QFETCH(const int, length);
        QFETCH(const int, status);
        QFETCH(const QByteArray, code);
        EntryFields fields = fieldsWith(1);
        fields.note = QString(length, QChar(0xac00));
        const RecordId id = fixture().records().create(entryCollection().name, fields).value();
        fixture().addEntries(20);
        const auto accept = m_respondToOperation;
        m_respondToOperation = [&](const TransportRequest &request) {
            return request.body.size() > 6000 ? problemReply(status, code) : accept(request);
        };
        start();
        fixture().runFor(std::chrono::hours(2));
        QCOMPARE(fixture().server.executedCount(), 20);
        QCOMPARE(fixture().operation(id).lastErrorCode, clientcode::exceedsServerLimit);
        QCOMPARE(fixture().attempts(id).size(), 1);

        m_respondToOperation = accept;
        QByteArray limits = "entries=6000";
        fixture().changesHandler = [&](const TransportRequest &request) {
            TransportReply reply = fixture().server.handleChanges(request);
            reply.headers.emplaceBack("Daybook-Record-Limits", limits);
            return reply;
        };
        fixture().worker->syncNow();
        fixture().serve();
        QCOMPARE(fixture().syncState(id), SyncState::NeedsAttention);

        limits = "notes=20000, entries=327680";
        fixture().worker->syncNow();
        fixture().serve();
        QCOMPARE(fixture().syncState(id), SyncState::Synced);
        QCOMPARE(fixture().server.executedCount(), 21);
    }

    /// A lease can expire in flight while the system is suspended.
    void resendingAbortsEarlierBatch()
    {
        fixture().addEntries(21);
        start();
        fixture().transport->respondToLast(m_respondToOperation(fixture().transport->lastRequest()));
        QVERIFY(isBatch(fixture().transport->request(1)));
        fixture().clock.advance(leaseDuration + std::chrono::seconds(1));
        fixture().worker->wake(AttemptTrigger::Reconnected);
        QVERIFY(!fixture().transport->isInFlight(1));
        QCOMPARE(fixture().transport->inFlightCount(), size_t(1));
        fixture().serve();
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    void stepsOneRequestAtATime()
    {
        start();
        fixture().serve();
        fixture().worker->setSingleStepping(true);
        fixture().isSingleStepping = true;
        fixture().addEntries(20);
        fixture().worker->wake(AttemptTrigger::NewOperation);
        fixture().worker->syncNow();
        const auto requestCounts = [this] {
            fixture().serve();
            return QList{fixture().transport->requestCount(), fixture().sessionTransport->requestCount(),
                         fixture().pullTransport->inFlightCount()};
        };
        QCOMPARE(requestCounts(), (QList<size_t>{0, 0, 0}));
        QVERIFY(!fixture().status.nextAttemptAt);

        fixture().worker->step();
        fixture().transport->respondToLast(problemReply(401, "TOKEN_EXPIRED"));
        QCOMPARE(requestCounts(), (QList<size_t>{1, 0, 0}));
        fixture().worker->step();
        QCOMPARE(requestCounts(), (QList<size_t>{1, 1, 0}));
        const size_t pullCount = fixture().pullTransport->requestCount();
        for (size_t step = 1; step <= 21; ++step) {
            fixture().worker->step();
            QCOMPARE(requestCounts(), (QList<size_t>{1 + std::min<size_t>(step, 20), 1, 0}));
            QCOMPARE(fixture().pullTransport->requestCount(), pullCount + (step == 21 ? 1 : 0));
        }

        m_requestSizes.clear();
        fixture().addEntries(50);
        fixture().worker->setSingleStepping(false);
        fixture().serve();
        QCOMPARE(fixture().summary().unfinished(), 0);
        QVERIFY(m_requestSizes.last() > 1);
    }

    void stopsBatchingWhileQueueDrains()
    {
        fixture().addEntries(711);
        start();
        m_respondToBatch = [this](const TransportRequest &batch) {
            fixture().transport->isBatchingEnabled =
                m_requestSizes.size() <= 2; // The first batch is sent alone.
            return batchReply(batch, m_respondToOperation);
        };
        fixture().serve();
        const QList<qsizetype> inFlightBatches(6, 100); // Already in flight when batching stops.
        QCOMPARE(m_requestSizes, (QList<qsizetype>{1, 100}) + inFlightBatches + QList<qsizetype>(10, 1));
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

private:
    SyncFixture &fixture() { return *m_fixture; }

    void start()
    {
        auto network = std::make_unique<FakeTransport>();
        auto sessionNetwork = std::make_unique<FakeTransport>();
        network->isBatchingEnabled = true;
        fixture().transport = network.get();
        fixture().sessionTransport = sessionNetwork.get();
        fixture().start(std::move(network), std::move(sessionNetwork));
    }

    SyncFixture::RequestHandler m_respondToOperation;
    SyncFixture::RequestHandler m_respondToBatch;
    QList<qsizetype> m_requestSizes; ///< the number of operations in each request
    std::unique_ptr<SyncFixture> m_fixture;
};

DAYBOOK_TEST(TestSyncBatches)

} // namespace daybook::tst_syncbatches

#include "tst_syncbatches.moc"

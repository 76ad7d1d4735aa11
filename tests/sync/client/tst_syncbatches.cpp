#include "sync/client/network/faultinjection.h"
#include "tests/support/batchreply.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncbatches {

/// Many operations in one request: each is judged as if it had gone alone.
class TestSyncBatches : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<SyncWorld>();
        m_sizes.clear();
        alone = [this](const TransportRequest &request) { return w().server.entries(request); };
        whole = [this](const TransportRequest &batch) { return batchReply(batch, alone); };
        w().answerEntries = [this](const TransportRequest &request) {
            m_sizes.append(isBatch(request) ? requestsIn(request).size() : 1);
            return isBatch(request) ? whole(request) : alone(request);
        };
    }

    void cleanup()
    {
        m_world->worker.reset();
        QVERIFY(m_world->isSound());
        m_world.reset();
    }

    void manyGoTogetherOnceTheServerAnswers()
    {
        w().add(201);
        start();
        w().serve();
        QCOMPARE(m_sizes, (QList<qsizetype>{1, 50, 50, 50, 50}));
        QCOMPARE(w().server.executedCount(), 201);
        QCOMPARE(w().summary().unfinished(), 0);
    }

    void fewGoSideBySide()
    {
        w().add(7);
        start();
        w().serve();
        QCOMPARE(m_sizes, QList<qsizetype>(7, 1));
        QCOMPARE(w().summary().unfinished(), 0);
    }

    void eachIsJudgedAlone()
    {
        const QList<ClientEntryId> ids = w().add(21);
        const auto refused = [&](const TransportRequest &request) {
            return request.body.contains(ids[7].toString().toLatin1());
        };
        const auto unanswered = [&](const TransportRequest &request) {
            return request.body.contains(ids[9].toString().toLatin1());
        };
        alone = [&](const TransportRequest &request) {
            if (refused(request))
                return problemReply(422, "VALIDATION_FAILED");
            const TransportReply reply = w().server.entries(request);
            return unanswered(request) ? TransportReply() : reply;
        };
        start();
        w().serve();
        QCOMPARE(w().badge(ids[7]), SyncState::NeedsAttention);
        QCOMPARE(w().badge(ids[9]), SyncState::AwaitingReply);
        QCOMPARE(w().summary().unfinished(), 2);
        alone = [this](const TransportRequest &request) { return w().server.entries(request); };
        w().run(std::chrono::minutes(1));
        QCOMPARE(w().badge(ids[9]), SyncState::Synced);
        QVERIFY(w().attempts(ids[9]).last().replayed);
        QCOMPARE(w().server.executedCount(), 20);
    }

    void aLostReplyIsReplayed()
    {
        w().add(60);
        QHash<QByteArray, QByteArray> bodies;
        whole = [&](const TransportRequest &batch) {
            for (const TransportRequest &request : requestsIn(batch))
                bodies.insert(headerOf(request, header::idempotencyKey), request.body);
            batchReply(batch, alone); // the server acts
            return TransportReply();
        };
        start();
        w().serve();
        QCOMPARE(bodies.size(), 59);
        QCOMPARE(w().server.executedCount(), 60);
        QCOMPARE(w().summary().unfinished(), 59);
        whole = [&](const TransportRequest &batch) {
            for (const TransportRequest &request : requestsIn(batch))
                if (bodies.value(headerOf(request, header::idempotencyKey)) != request.body)
                    qFatal("a repeat is another request");
            return batchReply(batch, alone);
        };
        w().run(std::chrono::minutes(10));
        QCOMPARE(w().summary().unfinished(), 0);
        QCOMPARE(w().server.executedCount(), 60);
    }

    void aRefusedBatchJudgesNobody_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("code");
        QTest::newRow("413") << 413 << QByteArray("PAYLOAD_TOO_LARGE");
        QTest::newRow("422") << 422 << QByteArray("VALIDATION_FAILED");
        QTest::newRow("a server without batches") << 404 << QByteArray("NOT_FOUND");
    }

    /// It is halved, down to single requests; only these tell which operation is refused.
    void aRefusedBatchJudgesNobody()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, code);
        const QList<ClientEntryId> ids = w().add(61);
        const auto isWrong = [&](const TransportRequest &request) {
            return request.body.contains(ids[30].toString().toLatin1());
        };
        const auto refusal = [&] { return problemReply(status, code.constData()); };
        whole = [&](const TransportRequest &batch) {
            return isWrong(batch) || status == 404 ? refusal() : batchReply(batch, alone);
        };
        alone = [&](const TransportRequest &request) {
            return isWrong(request) ? refusal() : w().server.entries(request);
        };
        start();
        w().serve();
        QCOMPARE(w().badge(ids[30]), SyncState::NeedsAttention);
        QCOMPARE(w().summary().unfinished(), 1);
        QCOMPARE(w().server.executedCount(), 60);
        QCOMPARE(m_sizes.mid(0, 3), (QList<qsizetype>{1, 50, 10}));
    }

    void anExpiredSessionChargesNobody()
    {
        const QList<ClientEntryId> ids = w().add(30);
        int batches = 0;
        whole = [&](const TransportRequest &batch) {
            if (++batches == 1)
                w().server.accessToken = QStringLiteral("another");
            return headerOf(batch, "Authorization") == "Bearer " + w().server.accessToken.toLatin1()
                       ? batchReply(batch, alone)
                       : problemReply(401, "TOKEN_EXPIRED");
        };
        start();
        w().serve();
        QCOMPARE(w().summary().unfinished(), 0);
        QCOMPARE(w().server.refreshCount(), 1);
        QVERIFY(!w().attempts(ids.last()).first().charged);
    }

    void aBlockedAccountWaitsAsAWhole()
    {
        w().add(30);
        whole = [](const TransportRequest &) {
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "20"}});
        };
        start();
        w().run(std::chrono::seconds(19));
        QCOMPARE(m_sizes, (QList<qsizetype>{1, 29}));
        whole = [this](const TransportRequest &batch) { return batchReply(batch, alone); };
        w().run(std::chrono::seconds(10));
        QCOMPARE(w().summary().unfinished(), 0);
    }

    /// A large one would take longer than the server waits for a request.
    void aSlowLineGetsSmallerBatches()
    {
        w().add(111);
        int refused = 0;
        whole = [this, &refused](const TransportRequest &batch) {
            refused += requestsIn(batch).size() > 20 ? 1 : 0;
            return requestsIn(batch).size() > 20 ? problemReply(408, "REQUEST_TIMEOUT")
                                                 : batchReply(batch, alone);
        };
        start();
        w().run(std::chrono::minutes(5));
        QCOMPARE(w().summary().unfinished(), 0);
        QVERIFY2(refused < 10, qPrintable(QString::number(refused))); // and not before each single one
    }

    void whatIsGivenUpIsAskedForAlone()
    {
        const QList<ClientEntryId> ids = w().add(30);
        whole = [](const TransportRequest &) { return TransportReply(); };
        start();
        w().serve();
        for (const ClientEntryId &id : ids.mid(1, 10))
            QVERIFY(w().store->discardChange(id).ok());
        int receipts = 0;
        alone = [&](const TransportRequest &request) {
            if (request.url.path() != QLatin1StringView(path::receipts))
                return w().server.entries(request);
            ++receipts;
            return problemReply(404, "OPERATION_UNKNOWN");
        };
        whole = [&](const TransportRequest &batch) { return batchReply(batch, alone); };
        w().run(std::chrono::minutes(10));
        QCOMPARE(receipts, 10);
        QCOMPARE(w().summary().unfinished(), 0);
        QCOMPARE(w().server.executedCount(), 20);
    }

    void theLargestEntriesFit()
    {
        EntryFields largest;
        largest.value = DecimalValue::fromThousandths(-999'999'999'999'999).value();
        largest.recordedAt.instant = w().clock.now();
        largest.category = QString(64, QChar(1));
        largest.note = QString(2000, QChar(1));
        for (int i = 0; i < 60; ++i)
            QVERIFY(w().store->addEntry(largest).ok());
        whole = [this](const TransportRequest &batch) {
            const TransportReply reply = batchReply(batch, alone);
            if (batch.body.size() > maximumBatchBytes || reply.body.size() > maximumBatchBytes)
                qFatal("%lld and %lld bytes", batch.body.size(), reply.body.size());
            return reply;
        };
        start();
        w().serve();
        QVERIFY(m_sizes.contains(50));
        QCOMPARE(w().summary().unfinished(), 0);
    }

    /// A fault is to hit the one operation that it names.
    void aBrokenNetworkGetsOneAtATime()
    {
        auto real = std::make_unique<FakeTransport>();
        real->batches = true;
        FaultyTransport network(std::move(real), {Fault{Fault::Kind::LoseReply}}, w().clock,
                                [](const FaultHit &, const QList<Fault> &) {});
        QVERIFY(!network.takesBatches());
        network.setFaults({});
        QVERIFY(network.takesBatches());
    }

    void itGetsOneAtATimeWhileAQueueFlowsToo()
    {
        w().add(311);
        start();
        whole = [this](const TransportRequest &batch) {
            w().transport->batches = false;
            return batchReply(batch, alone);
        };
        w().serve();
        const QList<qsizetype> sixLanes(6, 50); // were under way
        QCOMPARE(m_sizes, QList<qsizetype>{1} + sixLanes + QList<qsizetype>(10, 1));
        QCOMPARE(w().summary().unfinished(), 0);
    }

private:
    SyncWorld &w() { return *m_world; }

    void start()
    {
        auto network = std::make_unique<FakeTransport>();
        auto sessionNetwork = std::make_unique<FakeTransport>();
        network->batches = true;
        w().transport = network.get();
        w().sessionTransport = sessionNetwork.get();
        w().start(std::move(network), std::move(sessionNetwork));
    }

    SyncWorld::Reply alone;   ///< what answers a single operation
    SyncWorld::Reply whole;   ///< what answers a batch
    QList<qsizetype> m_sizes; ///< of the requests: how many operations each had
    std::unique_ptr<SyncWorld> m_world;
};

DAYBOOK_TEST(TestSyncBatches)

} // namespace daybook::tst_syncbatches

#include "tst_syncbatches.moc"

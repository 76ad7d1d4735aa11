#include "sync/client/requestpool.h"

#include "sync/core/random.h"
#include "tests/support/faketransport.h"
#include "tests/support/testing.h"

namespace daybook::tst_requestpool {

class TestRequestPool : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void freesSlotBeforeCallingHandler()
    {
        FakeTransport network;
        RequestPool pool(network);
        QList<int> completions;
        for (int i = 0; i < 3; ++i)
            pool.send({newId()}, {},
                      [&, i](const TransportReply &) { completions.append(10 * i + pool.freeSlots(6)); });
        QCOMPARE(pool.freeSlots(6), 3);
        QCOMPARE(pool.freeSlots(1), 0);
        network.respond(1, {});
        network.respond(0, {});
        QCOMPARE(completions, QList({14, 5}));
        QVERIFY(!pool.isEmpty());
        network.respond(2, {});
        QVERIFY(pool.isEmpty());
    }

    void handlerCanSendAgain()
    {
        FakeTransport network;
        RequestPool pool(network);
        const OperationId id = newId();
        int completionCount = 0;
        pool.send({id}, {}, [&](const TransportReply &) {
            ++completionCount;
            pool.send({id}, {}, [&](const TransportReply &) { ++completionCount; });
        });
        network.respond(0, {});
        QCOMPARE(network.inFlightCount(), size_t(1));
        network.respond(1, {});
        QCOMPARE(completionCount, 2);
        QVERIFY(pool.isEmpty());
    }

    /// an operation is never in flight twice, even if its lease expired while the system was suspended.
    void resendingOperationAbortsEarlierRequest()
    {
        FakeTransport network;
        RequestPool pool(network);
        const OperationId id = newId();
        bool first = false;
        bool second = false;
        pool.send({id}, {}, [&](const TransportReply &) { first = true; });
        pool.send({id}, {}, [&](const TransportReply &) { second = true; });
        QVERIFY(!network.isInFlight(0));
        QCOMPARE(pool.freeSlots(6), 5);
        network.respond(1, {});
        QVERIFY(second);
        QVERIFY(!first);
    }

    void overlappingBatchAbortsEarlierBatch()
    {
        FakeTransport network;
        RequestPool pool(network);
        const OperationId shared = newId();
        pool.send({newId(), shared}, {}, [](const TransportReply &) {});
        pool.send({newId()}, {}, [](const TransportReply &) {});
        pool.send({shared, newId()}, {}, [](const TransportReply &) {});
        QVERIFY(!network.isInFlight(0));
        QVERIFY(network.isInFlight(1) && network.isInFlight(2));
        QCOMPARE(pool.freeSlots(6), 4);
    }

    void abortDoesNotCallHandlers()
    {
        FakeTransport network;
        bool isHandlerCalled = false;
        {
            RequestPool pool(network);
            pool.send({newId()}, {}, [&](const TransportReply &) { isHandlerCalled = true; });
            pool.abortAll();
            QVERIFY(pool.isEmpty());
            QCOMPARE(network.inFlightCount(), size_t(0));
            pool.send({newId()}, {}, [&](const TransportReply &) { isHandlerCalled = true; });
        }
        QCOMPARE(network.inFlightCount(), size_t(0));
        QVERIFY(!isHandlerCalled);
    }

private:
    OperationId newId() { return OperationId::random(m_random); }

    SeededRandom m_random{1};
};

DAYBOOK_TEST(TestRequestPool)

} // namespace daybook::tst_requestpool

#include "tst_requestpool.moc"

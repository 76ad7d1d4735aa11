#include "tests/support/batchreply.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_responseaccount {

namespace {

/// Adds the Daybook-Account header lines of the current global row.
TransportReply withAccountHeader(TransportReply reply)
{
    QFETCH_GLOBAL(QByteArrayList, accounts);
    for (const QByteArray &account : std::as_const(accounts))
        reply.headers.emplaceBack(header::account, account);
    return reply;
}

bool isAccepted()
{
    QFETCH_GLOBAL(bool, accepted);
    return accepted;
}

} // namespace

/// The client ignores responses that name another account, such as responses from a shared cache.
class TestResponseAccount : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QByteArrayList>("accounts");
        QTest::addColumn<bool>("accepted");
        QTest::newRow("same account") << QByteArrayList{"acc"} << true;
        QTest::newRow("older server") << QByteArrayList() << true;
        QTest::newRow("other account") << QByteArrayList{"other"} << false;
        QTest::newRow("both accounts") << (QByteArrayList() << "acc"
                                                            << "other")
                                       << false;
    }

    void pullChecksAccount()
    {
        SyncWorld world;
        EntryResource entry;
        entry.entryId = QStringLiteral("e1");
        entry.clientEntryId = ClientEntryId::random(world.random);
        entry.version = 1;
        world.answerChanges = [&](const TransportRequest &) {
            return withAccountHeader(
                ownReply(200, encodeChangePage({{{entry, false}}, QStringLiteral("epoch.1"), false})));
        };
        world.start();
        QVERIFY(world.answerReading());
        QCOMPARE(bool(world.store->entry(entry.clientEntryId)), isAccepted());
    }

    void pushChecksAccount()
    {
        SyncWorld world;
        const ClientEntryId id = world.add(1).first();
        world.start();
        world.transport->answerLast(withAccountHeader(world.server.entries(world.transport->last())));
        QCOMPARE(world.badge(id), isAccepted() ? SyncState::Synced : SyncState::AwaitingReply);
    }

    void rejectionChecksAccount()
    {
        SyncWorld world;
        const ClientEntryId id = world.add(1).first();
        world.start();
        world.transport->answerLast(withAccountHeader(problemReply(422, "VALIDATION_FAILED")));
        QCOMPARE(world.badge(id), isAccepted() ? SyncState::NeedsAttention : SyncState::AwaitingReply);
    }

    void batchChecksAccount()
    {
        SyncWorld world;
        world.add(20);
        world.start();
        world.transport->batches = true;
        const auto execute = [&](const TransportRequest &request) { return world.server.entries(request); };
        world.transport->answerLast(execute(world.transport->last()));
        const TransportRequest batch = world.transport->last();
        QVERIFY(isBatch(batch));
        const auto before = world.summary().unfinished();
        world.transport->answerLast(withAccountHeader(batchReply(batch, execute)));
        QCOMPARE(world.summary().unfinished() < before, isAccepted());
    }

    void receiptChecksAccount()
    {
        SyncWorld world;
        const ClientEntryId id = world.add(1).first();
        world.start();
        world.transport->answerLast(problemReply(410, "OPERATION_RESULT_EXPIRED"));
        const Instant now = world.clock.now();
        world.transport->answerLast(withAccountHeader(
            ownReply(200, encodeReceipt({201, OperationType::CreateEntry, id, 1, now, now}))));
        QCOMPARE(world.badge(id), isAccepted() ? SyncState::Synced : SyncState::AwaitingReply);
    }
};

DAYBOOK_TEST(TestResponseAccount)

} // namespace daybook::tst_responseaccount

#include "tst_responseaccount.moc"

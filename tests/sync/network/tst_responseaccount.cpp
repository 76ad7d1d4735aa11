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
        QTest::newRow("no header") << QByteArrayList() << true;
        QTest::newRow("other account") << QByteArrayList{"other"} << false;
        QTest::newRow("both accounts") << (QByteArrayList() << "acc"
                                                            << "other")
                                       << false;
    }

    void pullChecksAccount()
    {
        SyncFixture fixture;
        RecordResource entry;
        entry.id = RecordId::random(fixture.random);
        entry.version = 1;
        entry.fields = fieldsWith(0);
        fixture.changesHandler = [&](const TransportRequest &) {
            return withAccountHeader(serverReply(
                200, encodeChangePage({{{entryCollection(), entry}}, QStringLiteral("epoch.1"), false})));
        };
        fixture.start();
        QVERIFY(fixture.respondToPull());
        QCOMPARE(bool(fixture.store->entry(entry.id)), isAccepted());
    }

    void pushChecksAccount()
    {
        SyncFixture fixture;
        const RecordId id = fixture.addEntries(1).first();
        fixture.start();
        fixture.transport->respondToLast(
            withAccountHeader(fixture.server.handleCreate(fixture.transport->lastRequest())));
        QCOMPARE(fixture.syncState(id), isAccepted() ? SyncState::Synced : SyncState::AwaitingReply);
    }

    void rejectionChecksAccount()
    {
        SyncFixture fixture;
        const RecordId id = fixture.addEntries(1).first();
        fixture.start();
        fixture.transport->respondToLast(withAccountHeader(problemReply(422, "VALIDATION_FAILED")));
        QCOMPARE(fixture.syncState(id), isAccepted() ? SyncState::NeedsAttention : SyncState::AwaitingReply);
    }

    void batchChecksAccount()
    {
        SyncFixture fixture;
        fixture.addEntries(20);
        fixture.start();
        fixture.transport->isBatchingEnabled = true;
        const auto execute = [&](const TransportRequest &request) {
            return fixture.server.handleCreate(request);
        };
        fixture.transport->respondToLast(execute(fixture.transport->lastRequest()));
        const TransportRequest batch = fixture.transport->lastRequest();
        QVERIFY(isBatch(batch));
        const auto before = fixture.summary().unfinished();
        fixture.transport->respondToLast(withAccountHeader(batchReply(batch, execute)));
        QCOMPARE(fixture.summary().unfinished() < before, isAccepted());
    }

    void receiptChecksAccount()
    {
        SyncFixture fixture;
        const RecordId id = fixture.addEntries(1).first();
        fixture.start();
        fixture.transport->respondToLast(problemReply(410, "OPERATION_RESULT_EXPIRED"));
        const Instant now = fixture.clock.now();
        fixture.transport->respondToLast(withAccountHeader(
            serverReply(200, encodeReceipt({201, OperationType::Create, id, 1, now, now}))));
        QCOMPARE(fixture.syncState(id), isAccepted() ? SyncState::Synced : SyncState::AwaitingReply);
    }
};

DAYBOOK_TEST(TestResponseAccount)

} // namespace daybook::tst_responseaccount

#include "tst_responseaccount.moc"

#include "tests/support/batchreply.h"
#include "tests/support/storefixture.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_overquota {

using namespace std::chrono_literals;

/// Tests the sync worker while the server responds with QUOTA_EXCEEDED.
class TestOverQuota : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SyncFixture>();
        m_maxEntries = 1;
        m_blockedCount = m_deletedCount = 0;
        m_fixture->entryHandler = [this](const TransportRequest &request) { return respond(request); };
        m_syncedId = m_fixture->addEntries(1).first();
        restart();
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    void probesOncePerMinuteAndResumes()
    {
        const auto ids = m_fixture->addEntries(150);
        restart();
        QCOMPARE(m_blockedCount, 150);
        QVERIFY(m_fixture->status.isPullComplete);
        m_fixture->runFor(10min);
        QCOMPARE(m_blockedCount, 160);
        m_fixture->clock.advance(48h);
        restart();
        QCOMPARE(m_blockedCount, 161);
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_blockedCount, 162);
        for (const RecordId &id : ids)
            QCOMPARE(m_fixture->syncState(id), SyncState::RetryWaiting);

        m_maxEntries = 1000;
        m_fixture->runFor(1min);
        QCOMPARE(m_fixture->server.executedCount(), 151);
        QCOMPARE(m_fixture->summary().unfinished(), 0);
        QVERIFY(!m_fixture->summary().isOverQuota);
    }

    void deletionPassesBlockedCreatesAndFreesSpace()
    {
        m_fixture->addEntries(50);
        unwrap(m_fixture->store->remove(QList{m_syncedId}));
        restart();
        QCOMPARE(m_deletedCount, 1);
        QCOMPARE(m_fixture->summary().queued(), 49);
        QVERIFY(m_blockedCount < 60);
    }

    void syncNowResumesAfterOldestEntryIsDeleted()
    {
        const auto ids = m_fixture->addEntries(3);
        restart();
        unwrap(m_fixture->store->remove(ids.first(1)));
        m_maxEntries = 1000;
        m_fixture->worker->syncNow();
        m_fixture->serve();
        QCOMPARE(m_fixture->server.executedCount(), 3);
    }

    void deletionReplacesBlockedChange_data()
    {
        QTest::addColumn<bool>("isEdit");
        QTest::addColumn<bool>("isInFlight");
        QTest::addColumn<bool>("mayHaveArrived");
        for (const bool isEdit : {false, true}) {
            const char *type = isEdit ? "edit" : "create";
            QTest::addRow("%s", type) << isEdit << false << false;
            QTest::addRow("%s in flight", type) << isEdit << true << false;
            QTest::addRow("%s after an aborted attempt", type) << isEdit << false << true;
        }
    }

    void deletionReplacesBlockedChange()
    {
        QFETCH(bool, isEdit);
        QFETCH(bool, isInFlight);
        QFETCH(bool, mayHaveArrived);
        RecordStore &store = *m_fixture->store;
        const RecordId id = isEdit ? m_syncedId : m_fixture->addEntries(1).first();
        if (isEdit)
            unwrap(store.update({id, unwrap(store.record(id)).fields, 1, fieldsWith(7)}));
        if (mayHaveArrived)
            m_fixture->worker->wake(AttemptTrigger::NewOperation);
        restart();
        if (isInFlight)
            m_fixture->worker->syncNow();
        QVERIFY(m_fixture->summary().isOverQuota);

        unwrap(store.remove(QList{id}));
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        m_fixture->serve();
        QCOMPARE(m_deletedCount, isEdit ? 1 : 0);
        QCOMPARE(m_fixture->summary().unfinished(), 0);
        QVERIFY(!m_fixture->summary().isOverQuota);
        QVERIFY(m_fixture->status.lastErrorCode != u"QUOTA_EXCEEDED");
    }

    void discardInFlightIsNotHeld()
    {
        const RecordId id = m_fixture->addEntries(1).first();
        m_fixture->worker->wake(AttemptTrigger::NewOperation);
        unwrap(m_fixture->store->discardChange(id));
        m_fixture->serve();
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

private:
    void restart()
    {
        m_fixture->start();
        m_fixture->transport->isBatchingEnabled = true;
        m_fixture->serve();
    }

    TransportReply respond(const TransportRequest &request)
    {
        if (isBatch(request))
            return batchReply(request, m_fixture->entryHandler);
        if (request.url.path().contains(u"/receipts"))
            return problemReply(404, "OPERATION_UNKNOWN");
        if (request.method == "DELETE") {
            ++m_deletedCount;
            return serverReply(204, {}, {{"ETag", "\"2\""}, {header::idempotentReplayed, "false"}});
        }
        if (m_fixture->server.executedCount() - m_deletedCount < m_maxEntries)
            return m_fixture->server.handleCreate(request);
        ++m_blockedCount;
        return problemReply(507, "QUOTA_EXCEEDED", {{"Retry-After", "60"}});
    }

    std::unique_ptr<SyncFixture> m_fixture;
    RecordId m_syncedId;
    int m_maxEntries = 0;
    int m_blockedCount = 0;
    int m_deletedCount = 0;
};

DAYBOOK_TEST(TestOverQuota)

} // namespace daybook::tst_overquota

#include "tst_overquota.moc"

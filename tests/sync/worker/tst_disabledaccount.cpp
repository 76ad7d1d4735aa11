#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_disabledaccount {

using namespace std::chrono_literals;

/// Tests the sync worker while the server responds with ACCOUNT_DISABLED.
class TestDisabledAccount : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SyncFixture>();
        m_isDisabled = true;
        m_isTokenExpired = false;
        m_headers = {{"Retry-After", "60"}};
        m_rejectedCount = 0;
        rejectWhileDisabled(m_fixture->entryHandler);
        rejectWhileDisabled(m_fixture->changesHandler);
        rejectWhileDisabled(m_fixture->sessionHandler);
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    void keepsQueueAndResumes_data()
    {
        QTest::addColumn<int>("entryCount");
        QTest::addColumn<bool>("isTokenExpired");
        QTest::addColumn<bool>("hasRetryAfter");
        QTest::newRow("push") << 3 << false << true;
        QTest::newRow("push without Retry-After") << 3 << false << false;
        QTest::newRow("pull") << 0 << false << true;
        QTest::newRow("refresh") << 3 << true << true;
    }

    void keepsQueueAndResumes()
    {
        QFETCH(int, entryCount);
        QFETCH(bool, isTokenExpired);
        QFETCH(bool, hasRetryAfter);
        m_isTokenExpired = isTokenExpired;
        if (!hasRetryAfter)
            m_headers.clear();
        const auto ids = m_fixture->addEntries(entryCount);
        const auto tokens = m_fixture->tokens->tokens;
        m_fixture->start();
        m_fixture->serve();
        QVERIFY(m_fixture->status.isAccountDisabled);

        int flickerCount = 0;
        const QObject receiver;
        connect(m_fixture->worker.get(), &SyncWorker::statusChanged, &receiver,
                [&](const ServiceStatus &status) { flickerCount += status.isAccountDisabled ? 0 : 1; });
        // An operation that failed this often over more than a day would need attention.
        m_fixture->runFor(10min);
        m_fixture->clock.advance(48h);
        m_fixture->runFor(10min);
        QVERIFY2(m_rejectedCount >= 18 && m_rejectedCount <= 22, QByteArray::number(m_rejectedCount));
        QCOMPARE(flickerCount, 0);
        QCOMPARE(m_fixture->status.connection, ServiceStatus::Connection::Online);
        QCOMPARE(m_fixture->tokens->tokens, tokens);
        for (const RecordId &id : ids)
            QCOMPARE(m_fixture->syncState(id), SyncState::Pending);

        m_isDisabled = false;
        m_fixture->runFor(70s);
        QVERIFY(!m_fixture->status.isAccountDisabled);
        QVERIFY(m_fixture->status.isPullComplete);
        QCOMPARE(m_fixture->server.executedCount(), entryCount);
    }

    void keepsOperationsOfBatchPending()
    {
        m_isDisabled = false;
        m_fixture->addEntries(50);
        m_fixture->start();
        m_fixture->transport->isBatchingEnabled = true;
        m_fixture->transport->respondToLast(m_fixture->entryHandler(m_fixture->transport->lastRequest()));
        QCOMPARE(m_fixture->transport->request(1).purpose.kind, RequestPurpose::Kind::Batch);
        m_isDisabled = true;
        m_fixture->serve();
        QVERIFY(m_fixture->status.isAccountDisabled);
        QCOMPARE(m_fixture->summary().pending, 49);
    }

    void restartKeepsStatusAndSyncNowRetries()
    {
        m_fixture->addEntries(2);
        m_fixture->start();
        m_fixture->serve();
        m_isDisabled = false;
        m_fixture->start();
        m_fixture->serve();
        QVERIFY(m_fixture->status.isAccountDisabled);
        QCOMPARE(m_fixture->transport->requestCount(), 0U);

        m_fixture->worker->syncNow();
        m_fixture->serve();
        QVERIFY(!m_fixture->status.isAccountDisabled);
        QCOMPARE(m_fixture->server.executedCount(), 2);
    }

private:
    void rejectWhileDisabled(SyncFixture::RequestHandler &handler)
    {
        handler = [this, next = handler](const TransportRequest &request) {
            if (!m_isDisabled)
                return next(request);
            if (m_isTokenExpired && request.purpose.kind != RequestPurpose::Kind::Refresh)
                return problemReply(401, "TOKEN_EXPIRED");
            ++m_rejectedCount;
            return problemReply(403, "ACCOUNT_DISABLED", m_headers);
        };
    }

    std::unique_ptr<SyncFixture> m_fixture;
    bool m_isDisabled = true;
    bool m_isTokenExpired = false;
    QList<std::pair<QByteArray, QByteArray>> m_headers;
    int m_rejectedCount = 0;
};

DAYBOOK_TEST(TestDisabledAccount)

} // namespace daybook::tst_disabledaccount

#include "tst_disabledaccount.moc"

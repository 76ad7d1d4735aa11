#include "app/server/auth/accountservice.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_quota {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// The integrity check after each test compares the usage with the stored rows.
class TestQuota : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void blocksOnlyNewContent()
    {
        restartWithQuota(1);
        const Step blocked = create("k2", "2", entryTwo);
        m_service->runBatch(
            {create("k1", "1").expect(201, "\"1\"", "false"), blocked.expect(507, "QUOTA_EXCEEDED")});
        m_service->runSteps({update("k3", "\"1\"", "3").expect(507, "QUOTA_EXCEEDED"),
                             create("k1", "1").expect(201, "\"1\"", "true"), read().expect(200, "\"1\""),
                             withdraw("k3").expect(404, "OPERATION_UNKNOWN"),
                             remove("k4", "\"1\"").expect(204, "\"2\"", "false"),
                             remove("k4", "\"1\"").expect(204, "\"2\"", "true"),
                             create("k1", "4").by(Bob).expect(201, "\"1\"", "false")});
        QVERIFY(accounts().setQuota(u"ann"_s, 0));
        m_service->runSteps(
            {blocked.expect(201, "\"1\"", "false"), blocked.by(Bob).expect(507, "QUOTA_EXCEEDED")});
        QVERIFY(accounts().setQuota(u"ann"_s, std::nullopt));
        m_service->runSteps({update("k5", "\"1\"", "5", entryTwo).expect(507, "QUOTA_EXCEEDED")});
    }

    void deletionFreesSpace()
    {
        m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
        QVERIFY(accounts().setQuota(u"ann"_s, storedBytes()));
        const Step second = create("k2", "2", entryTwo);
        m_service->runSteps({second.expect(507, "QUOTA_EXCEEDED"),
                             remove("k3", "\"1\"").expect(204, "\"2\"", "false"),
                             second.expect(201, "\"1\"", "false")});
    }

    void storedResponsesCountUntilTheyExpire()
    {
        restartWithQuota(100'000);
        const QByteArray fields = "{\"text\":\"" + QByteArray("ä").repeated(8000) + "\"}";
        m_service->runSteps({createNote("k", fields).expect(201, "\"1\"", "false")});
        for (int i = 0; i < 50; ++i)
            m_service->runBatch({remove(QByteArray::number(i), "\"9\"")
                                     .in("notes")
                                     .expect(412, "VERSION_CONFLICT", "false")});
        // The record and six responses of 16 kB each are the first to exceed the quota.
        QCOMPARE(m_service->querySql(u"SELECT count(*) FROM idempotency_records"_s), u"6"_s);
        m_service->clock.advance(24h * 30);
        QVERIFY(m_service->service().purge());
        QCOMPARE(storedBytes(), 250 + fields.size() + 6 * 50);
    }

private:
    AccountService &accounts() { return m_service->service().accounts(); }
    qint64 storedBytes() { return accounts().summaries(u"ann"_s).value().first().storedBytes.value(); }
    void restartWithQuota(qint64 bytes)
    {
        m_service->stop();
        m_service->options.quotaBytes = bytes;
        m_service->start();
    }
};

DAYBOOK_TEST(TestQuota)

} // namespace daybook::server::tst_quota

#include "tst_quota.moc"

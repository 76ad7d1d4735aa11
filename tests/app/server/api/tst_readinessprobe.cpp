#include "app/server/storage/database.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_readinessprobe {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests that the number of writes for `/readyz` does not depend on the number of requests.
class TestReadinessProbe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->start();
        m_fixture->executeSql(u"CREATE TABLE probes (name TEXT)"_s);
        m_fixture->executeSql(
            u"CREATE TRIGGER log_probe AFTER INSERT ON meta BEGIN INSERT INTO probes VALUES (new.name); END"_s);
    }

    void cachesResultForOneSecond()
    {
        QCOMPARE(m_fixture->send(m_request).status, 200);
        m_fixture->clock.advance(999ms);
        QCOMPARE(m_fixture->send(m_request).status, 200);
        QCOMPARE(writeCount(), 1);
        m_fixture->clock.advance(1ms);
        QCOMPARE(m_fixture->send(m_request).status, 200);
        QCOMPARE(writeCount(), 2);
    }

    void concurrentRequestsShareOneWrite()
    {
        const auto locker = Database::open(m_fixture->databasePath()).value();
        QVERIFY(locker->run("BEGIN IMMEDIATE")); // Keeps the first write in flight.
        std::vector<std::future<ServerResponse>> responses;
        for (int i = 0; i < 100; ++i) {
            responses.push_back(m_fixture->sendAsync(m_request));
            m_fixture->clock.advance(1s);
        }
        QVERIFY(locker->run("ROLLBACK"));
        for (auto &response : responses)
            QCOMPARE(response.get().status, 200);
        QCOMPARE(writeCount(), 1);
    }

private:
    int writeCount() const { return m_fixture->querySql(u"SELECT count(*) FROM probes"_s).toInt(); }

    const ServerRequest m_request{"GET", "/readyz", {}, {}, {}};
    std::optional<ServiceFixture> m_fixture;
};

DAYBOOK_TEST(TestReadinessProbe)

} // namespace daybook::server::tst_readinessprobe

#include "tst_readinessprobe.moc"

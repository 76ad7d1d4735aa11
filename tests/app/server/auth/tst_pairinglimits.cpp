#include "tests/app/server/phonehelpers.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_pairinglimits {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Tests the limits on the storage of pairings, which does not count toward the quota.
class TestPairingLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
    }

    void cleanup() { m_fixture.reset(); }

    void boundsNameAndGrants_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QStringList>("grants");
        QTest::addColumn<int>("status");
        const QString name = u"phone"_s;
        const QString tracker = u"tracker:019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a11"_s;
        QTest::newRow("100 trackers and read") << name << (QStringList(100, tracker) << u"read"_s) << 201;
        QTest::newRow("largest") << QString(64, u'한') << QStringList(200, QString(48, u'a')) << 201;
        QTest::newRow("long name") << QString(65, u'a') << QStringList{tracker} << 422;
        QTest::newRow("too many grants") << name << QStringList(201, tracker) << 422;
        QTest::newRow("long grant") << name << QStringList{QString(49, u'a')} << 422;
        QTest::newRow("control character") << name << QStringList{u"read\n"_s} << 422;
        QTest::newRow("not ASCII") << name << QStringList{u"한"_s} << 422;
        QTest::newRow("empty grant") << name << QStringList{QString()} << 422;
        QTest::newRow("no grant") << name << QStringList() << 422;
    }

    void boundsNameAndGrants()
    {
        QFETCH(const QString, name);
        QFETCH(const QStringList, grants);
        QFETCH(const int, status);
        const ServerResponse response = m_fixture->send(
            authenticated(jsonRequest("POST", "/v1/pairings", encodePairingRequest({name, grants})), m_ann));
        QCOMPARE(response.status, status);
        QCOMPARE(storedCount(), status == 201 ? 1 : 0);
        if (status != 201)
            return;
        QCOMPARE(m_fixture->send(phoneSessionRequest(decodePairing(response.body).value().code)).status, 201);
        QVERIFY(m_fixture->querySql(u"SELECT max(length(grants)) FROM sessions"_s).toInt() < 11'000);
    }

    void keepsTenNewestCodesPerAccount()
    {
        const QString bobCode = createPairing(*m_fixture, signUp(*m_fixture, u"bob"_s)).code;
        const TestAccount laptop = signIn(*m_fixture, u"ann"_s, u"a long secret"_s);
        QStringList codes;
        for (int i = 0; i < 12; ++i) {
            m_fixture->clock.advance(1s);
            codes += createPairing(*m_fixture, i % 2 == 0 ? m_ann : laptop).code;
        }
        QCOMPARE(storedCount(), 11);
        QCOMPARE(m_fixture->send(phoneSessionRequest(codes[1])).status, 401);
        QCOMPARE(m_fixture->send(phoneSessionRequest(codes[2])).status, 201);
        QCOMPARE(m_fixture->send(phoneSessionRequest(bobCode)).status, 201);
    }

    void purgesExpiredCodes()
    {
        createPairing(*m_fixture, m_ann);
        m_fixture->clock.advance(10min);
        const QString code = createPairing(*m_fixture, m_ann).code;
        QVERIFY(m_fixture->service().purge());
        QCOMPARE(storedCount(), 1);
        QCOMPARE(m_fixture->send(phoneSessionRequest(code)).status, 201);
    }

private:
    int storedCount() const { return m_fixture->querySql(u"SELECT count(*) FROM pairings"_s).toInt(); }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
};

DAYBOOK_TEST(TestPairingLimits)

} // namespace daybook::server::tst_pairinglimits

#include "tst_pairinglimits.moc"

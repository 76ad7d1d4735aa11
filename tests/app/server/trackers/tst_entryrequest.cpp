#include "app/server/daybookendpoints.h"
#include "models/tracker/trackerrecord.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_entryrequest {

using namespace Qt::StringLiterals;

/// Tests `POST /v1/entries`.
class TestEntryRequest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        addDaybookEndpoints(m_fixture->options);
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
    }

    void cleanup() { QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList()); }

    void createsEntryAndDefaultTracker()
    {
        const ServerResponse response = post("k", simpleEntryJson(entryOne));
        QCOMPARE(response.status, 201);
        QCOMPARE(response.body,
                 QByteArray("{\"entryId\":\"" + entryOne + "\",\"clientEntryId\":\"" + entryOne + "\"}"));
        EntryFields expected = testtrackers::entryOf(
            defaultTracker(), *OffsetDateTime::fromRfc3339("2026-01-13T09:10:00+09:00"), {"120"});
        expected.note = u"n"_s;
        QVERIFY(storedEntries(*m_fixture) == QList{expected});
        QVERIFY(storedTrackers(*m_fixture).forId(defaultTracker().id).stored.record.value().fields ==
                encodeTracker(defaultTracker()));
        QCOMPARE(m_fixture->send(makeRequest(receipt("k"), m_ann)).status, 200);
        QCOMPARE(post("next", simpleEntryJson(entryTwo)).status, 201);
        QCOMPARE(m_fixture->records().size(), std::size_t(3));
    }

    void oneIdGivesOneEntry_data()
    {
        QTest::addColumn<int>("days");
        QTest::addColumn<int>("status");
        QTest::newRow("stored response") << 1 << 201;
        QTest::newRow("expired response") << 31 << 200;
        QTest::newRow("purged key") << 401 << 200;
    }

    void oneIdGivesOneEntry()
    {
        QFETCH(const int, days);
        const QByteArray body = simpleEntryJson(entryOne);
        const QByteArray first = post("k", body).body;
        m_fixture->clock.advance(std::chrono::days(days));
        QVERIFY(m_fixture->service().purge());
        m_ann = signIn(*m_fixture, u"ann"_s, u"a long secret"_s);

        QCOMPARE(problemCode(post("k", simpleEntryJson(entryOne, "7"))),
                 u"IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"_s);
        const ServerResponse retry = post("k", body);
        QTEST(retry.status, "status");
        QCOMPARE(retry.body, first);
        QCOMPARE(post("second", body).body, first);
        QCOMPARE(problemCode(post("third", simpleEntryJson(entryOne, "7"))), u"CLIENT_ENTRY_ID_TAKEN"_s);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
        QCOMPARE(m_fixture->send(makeRequest(remove("d", "\"1\""), m_ann)).status, 204);
        QCOMPARE(problemCode(post("fourth", body)), u"ENTRY_DELETED"_s);
    }

    void sameInstantIsSameRequest_data() { oneIdGivesOneEntry_data(); }

    void sameInstantIsSameRequest()
    {
        QFETCH(const int, days);
        const QByteArray first = post("k", entryAt("2026-01-13T02:10:00+02:00")).body;
        m_fixture->clock.advance(std::chrono::days(days));
        QVERIFY(m_fixture->service().purge());
        m_ann = signIn(*m_fixture, u"ann"_s, u"a long secret"_s);

        for (const char *time : {"2026-01-13T00:10:00Z", "2026-01-12T19:10:00-05:00"}) {
            const ServerResponse retry = post("k", entryAt(time));
            QTEST(retry.status, "status");
            QCOMPARE(retry.body, first);
        }
        QCOMPARE(post("second", entryAt("2026-01-12T19:10:00-05:00")).status, 200);
        QCOMPARE(post("k", entryAt("2026-01-13T02:10:00Z")).status, 409);
        QCOMPARE(problemCode(post("third", entryAt("2026-01-13T02:10:00Z"))), u"CLIENT_ENTRY_ID_TAKEN"_s);
        QCOMPARE(problemCode(post("fourth", entryAt("2026-01-13"))), u"CLIENT_ENTRY_ID_TAKEN"_s);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
        QCOMPARE(storedEntries(*m_fixture).first().recordedAt.toString(), u"2026-01-13T02:10:00+02:00"_s);

        QCOMPARE(m_fixture->send(makeRequest(remove("d", "\"1\""), m_ann)).status, 204);
        QCOMPARE(post("second", entryAt("2026-01-13T00:10:00Z")).status, 200);
    }

    void keyOfVersion3StaysValid()
    {
        const QByteArray body = simpleEntryJson(entryOne);
        QCOMPARE(post("k", body).status, 201);
        const QByteArray fingerprint = QByteArray::fromHex(version3EntryFingerprint.data());
        QVERIFY(
            Database::open(m_fixture->options.databaseLocation)
                .value()
                ->query("UPDATE idempotency_records SET fingerprint = ?", std::array{SqlValue(fingerprint)})
                ->hasAffectedRows());
        QCOMPARE(post("k", entryAt("2026-01-13T00:10:00Z")).status, 201);
        QCOMPARE(post("k", entryAt("2026-01-13T03:10:00+03:00")).status, 201);
        QCOMPARE(post("k", simpleEntryJson(entryOne, "7")).status, 409);
        QCOMPARE(m_fixture->send(makeRequest(remove("d", "\"1\""), m_ann)).status, 204);
        QCOMPARE(post("k", body).status, 201);
    }

    void configListsSchemaOfThisRoute()
    {
        QVERIFY(
            m_fixture->send(jsonRequest("GET", "/v1/config", {})).body.contains(R"("schemaVersions":[1,2])"));
    }

    void usesEditedDefinition_data()
    {
        QTest::addColumn<TrackerField>("field");
        QTest::addColumn<QString>("outcome");
        QTest::newRow("unit") << TrackerField{.key = u"value"_s, .unit = u"kg"_s} << u"Mine value=120 kg"_s;
        QTest::newRow("several units")
            << TrackerField{.key = u"value"_s, .unit = u"kg"_s, .hasHadOtherUnit = true} << u"/value"_s;
        QTest::newRow("check mark") << TrackerField{.key = u"value"_s, .type = FieldType::CheckMark}
                                    << u"/value"_s;
    }

    void usesEditedDefinition()
    {
        QFETCH(const TrackerField, field);
        QCOMPARE(storeTracker(*m_fixture, m_ann,
                              {.id = defaultTracker().id, .name = u"Mine"_s, .fields = {field}}),
                 201);
        QTEST(outcomeOf(*m_fixture, post("k", simpleEntryJson(entryOne))), "outcome");
    }

private:
    static QByteArray entryAt(const char *time)
    {
        return simpleEntryJson(entryOne).replace("2026-01-13T09:10:00+09:00", time);
    }

    ServerResponse post(const QByteArray &key, const QByteArray &body)
    {
        ServerRequest request = jsonRequest("POST", "/v1/entries", body);
        request.headers.emplaceBack("Authorization", "Bearer " + m_ann.accessToken);
        request.headers.emplaceBack("Idempotency-Key", key);
        return m_fixture->send(request);
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
};

DAYBOOK_TEST(TestEntryRequest)

} // namespace daybook::server::tst_entryrequest

#include "tst_entryrequest.moc"

#include "app/server/trackers/daybookendpoints.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <QJsonArray>

namespace daybook::server::tst_phones {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Tests the requests of phones. tests/app/server/web tests the page that sends them.
class TestPhones : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        addDaybookEndpoints(m_fixture->options);
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
        Tracker weight = testtrackers::simple("weight");
        weight.fields = {{u"mass"_s, u"Mass"_s, u"kg"_s}};
        Tracker merged = testtrackers::simple("scale");
        merged.fields.first().unit = u"lb"_s;
        merged.state = TrackerState::Merged;
        merged.mergedInto = weight.id;
        merged.mergedFields = {{u"value"_s, u"mass"_s}};
        Tracker mood = testtrackers::simple("mood");
        mood.fields.first().setFormat(u"rating5"_s);
        for (const Tracker &tracker : {testtrackers::bloodPressure(), weight, merged, mood,
                                       testtrackers::simple("secret"), testtrackers::simple("plain")})
            QCOMPARE(storeTracker(*m_fixture, m_ann, tracker), 201);
        m_phone = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann,
                                                      phoneGrants({testtrackers::bloodPressure(), merged,
                                                                   mood, testtrackers::simple("plain"),
                                                                   testtrackers::simple("unsynced")},
                                                                  false)));
    }

    void cleanup() { QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList()); }

    void codeWorksForOnePhone()
    {
        const QString code = createPairing(*m_fixture, m_ann).code;
        const QString typed = code.toLower().replace(u'-', u' ').replace(u'0', u'o').replace(u'1', u'l');
        auto first = m_fixture->sendAsync(phoneSessionRequest(typed, 'a'));
        const ServerResponse b = m_fixture->send(phoneSessionRequest(typed, 'b'));
        const ServerResponse a = first.get();
        QCOMPARE(QSet({a.status, b.status}), QSet({201, 401}));
        QCOMPARE(m_fixture->send(phoneSessionRequest(code, 'a')).body, a.body);
        QCOMPARE(m_fixture->send(phoneSessionRequest(code, 'b')).body, b.body);
    }

    void codeExpiresAfterTenMinutes()
    {
        const QString older = createPairing(*m_fixture, m_ann).code;
        m_fixture->clock.advance(1s);
        const QString newer = createPairing(*m_fixture, m_ann).code;
        m_fixture->clock.advance(10min - 1s);
        QCOMPARE(m_fixture->send(phoneSessionRequest(older)).status, 401);
        QCOMPARE(m_fixture->send(phoneSessionRequest(newer)).status, 201);
    }

    void limitsGuessesPerAddress()
    {
        const QString code = createPairing(*m_fixture, m_ann).code;
        const auto guess = [this](const QString &text) {
            ServerRequest request = phoneSessionRequest(text);
            request.clientKey = u"192.0.2.77"_s;
            return m_fixture->send(request).status;
        };
        for (int i = 0; i < 10; ++i)
            QCOMPARE(guess(QString::number(i)), 401);
        QCOMPARE(guess(code), 429);
        QCOMPARE(m_fixture->send(phoneSessionRequest(code)).status, 201);
    }

    void passwordResetEndsPhonesAndCodes()
    {
        const QString code = createPairing(*m_fixture, m_ann).code;
        QVERIFY(m_fixture->service().changePassword(u"ann"_s, u"another secret"_s));
        QCOMPARE(add("k").status, 401);
        QCOMPARE(m_fixture->send(phoneSessionRequest(code)).status, 401);
    }

    void pairingRevokesOnlyPreviousPhoneToken()
    {
        for (const QByteArray &previous : {m_ann.accessToken, m_phone.accessToken})
            QCOMPARE(
                m_fixture->send(phoneSessionRequest(createPairing(*m_fixture, m_ann).code, 'n', previous))
                    .status,
                201);
        QCOMPARE(add("k").status, 401);
    }

    void listsGrantedTrackers()
    {
        QCOMPARE(listedNames(m_phone), u"Blood Pressure mood plain weight"_s);
        QCOMPARE(listedNames(pairPhone(*m_fixture, createPairing(*m_fixture, m_ann))),
                 u"Blood Pressure mood plain secret weight"_s);
    }

    void keepsMeaningOfValue_data()
    {
        QTest::addColumn<QString>("expected"); // The stored tracker and value, or the pointer of the error.
        QTest::newRow("bp systolic 120 mmHg") << u"Blood Pressure systolic=120 mmHg"_s;
        QTest::newRow("weight mass 100 lb") << u"weight mass=100 lb"_s;
        QTest::newRow("scale value 100 lb") << u"weight mass=100 lb"_s;
        QTest::newRow("plain value 3") << u"plain value=3"_s;
        QTest::newRow("mood value 4  5") << u"mood value=4"_s;
        // The tracker has changed since the phone showed its form.
        QTest::newRow("mood value 7  10") << u"mood value=7 /10"_s;
        QTest::newRow("weight mass 1 EUR") << u"weight mass=1 EUR"_s;
        QTest::newRow("weight mass 1") << u"weight mass=1"_s;
        QTest::newRow("weight none 1 kg") << u"weight none=1 kg"_s;
        QTest::newRow("bp old 97") << u"Blood Pressure old=97"_s;
        QTest::newRow("plain value 3 kg") << u"plain value=3 kg"_s;
        for (const char *content : {"mood value 7  5", "mood value 4  3", "mood value 2.5  5",
                                    "plain value 2  1", "plain value 1.0001"})
            QTest::newRow(content) << u"/values"_s;
        for (const char *content : {"secret value 1", "unknown value 1", "unsynced value 1"})
            QTest::newRow(content) << u"/tracker"_s;
    }

    void keepsMeaningOfValue()
    {
        QTEST(outcomeOf(*m_fixture, add("k", QTest::currentDataTag())), "expected");
    }

    void acceptsEntryOfInactiveTracker_data()
    {
        QTest::addColumn<TrackerState>("state");
        QTest::newRow("archived") << TrackerState::Archived;
        QTest::newRow("deleted") << TrackerState::Deleted;
    }

    void acceptsEntryOfInactiveTracker()
    {
        QFETCH(const TrackerState, state);
        Tracker plain = testtrackers::simple("plain");
        plain.state = state;
        QCOMPARE(storeTracker(*m_fixture, m_ann, plain), 200);
        QCOMPARE(listedNames(m_phone), u"Blood Pressure mood weight"_s);
        QCOMPARE(outcomeOf(*m_fixture, add("k")), u"plain value=1"_s);
    }

    void cannotAddressEntriesByTheirServerIds()
    {
        QCOMPARE(m_fixture->send(makeRequest(create("k", "1", entryTwo), m_ann)).status, 201);
        for (const QByteArray &id : {entryTwo, idOf(add("k"))})
            QCOMPARE(deleteEntry(id).status, 404);
        QCOMPARE(deleteEntry(entryOne).status, 204);
    }

    void neitherRevealsNorOverridesLaterState()
    {
        const ServerResponse created = add("k");
        QCOMPARE(m_fixture->send(makeRequest(update("u", "\"1\"", "987.654", idOf(created)), m_ann)).status,
                 200);
        QCOMPARE(add("k").body, created.body);
        const ServerResponse deletion = deleteEntry(entryOne, headerValue(created, header::contentHash));
        const ServerResponse repetition = add("another");
        QCOMPARE(deletion.status, 412);
        QCOMPARE(repetition.status, 410);
        QVERIFY(!deletion.body.contains("987.654") && !repetition.body.contains("987.654"));
        QCOMPARE(m_fixture->send(makeRequest(remove("d", "\"2\"", idOf(created)), m_ann)).status, 204);
        QCOMPARE(add("another").status, 410);
        QCOMPARE(deleteEntry(entryOne).status, 410);
        QCOMPARE(m_fixture->send(makeRequest(read(idOf(created)), m_ann)).status, 410);
    }

private:
    static QByteArray idOf(const ServerResponse &response)
    {
        return QJsonDocument::fromJson(response.body)[u"id"].toString().toLatin1();
    }

    ServerResponse add(const QByteArray &key, const QByteArray &content = "plain value 1")
    {
        return m_fixture->send(
            keyedRequest(m_phone, key, "POST", "/v1/phone/entries", phoneEntryJson(entryOne, content)));
    }

    ServerResponse deleteEntry(const QByteArray &id, const QByteArray &hash = {})
    {
        ServerRequest request = keyedRequest(m_phone, id, "DELETE", "/v1/phone/entries/" + id);
        request.headers.emplaceBack(header::contentHash, hash);
        return m_fixture->send(request);
    }

    QString listedNames(const TestAccount &phone)
    {
        const ServerResponse response =
            m_fixture->send(authenticated(jsonRequest("GET", "/v1/phone/definitions", {}), phone));
        QStringList names;
        for (const QJsonValue &tracker : QJsonDocument::fromJson(response.body)[u"trackers"].toArray())
            names += tracker[u"name"].toString();
        return names.join(u' ');
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
    TestAccount m_phone;
};

DAYBOOK_TEST(TestPhones)

} // namespace daybook::server::tst_phones

#include "tst_phones.moc"

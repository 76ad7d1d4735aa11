#include "app/server/daybookendpoints.h"
#include "models/calendar/accountsettings.h"
#include "sync/internal/protocol/sessionmessages.h"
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

    void signOutRevokesOnlyThatPhone()
    {
        const TestAccount other = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann));
        const auto send = [this](const char *method, const char *target, const TestAccount &caller) {
            return m_fixture->send(authenticated(jsonRequest(method, target, {}), caller)).status;
        };
        QCOMPARE(send("DELETE", "/v1/phone/session", m_phone), 204);
        QCOMPARE(send("GET", "/v1/phone/definitions", m_phone), 401);
        QCOMPARE(send("GET", "/v1/phone/definitions", other), 200);
        QCOMPARE(send("GET", "/v1/phone/definitions", m_ann), 200);
    }

    void onlyUnknownAccountIsLost()
    {
        const auto stateOf = [this](const QByteArray &accountId) {
            const ServerRequest request = jsonRequest("GET", "/v1/phone/accounts/" + accountId, {});
            return m_fixture->send(authenticated(request, m_phone)).body;
        };
        const TestAccount removed = signUp(*m_fixture, u"bob"_s);
        QVERIFY(m_fixture->service().removeAccount(u"bob"_s));
        const TestAccount deleted = signUp(*m_fixture, u"bob"_s);
        const ServerRequest deletion =
            jsonRequest("POST", "/v1/accounts/me/deletion", encodeAccountDeletion(u"a long secret"_s));
        QCOMPARE(m_fixture->send(authenticated(deletion, deleted)).status, 204);
        const TestAccount existing = signUp(*m_fixture, u"bob"_s);
        QVERIFY(m_fixture->service().purge());

        for (const TestAccount &account : {removed, deleted, existing})
            QCOMPARE(stateOf(account.accountId), R"({"isLost":false})");
        QCOMPARE(stateOf("33333333-3333-4333-8333-333333333333"), R"({"isLost":true})");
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

    void pairingNamesPublicAddress()
    {
        QCOMPARE(createPairing(*m_fixture, m_ann).pageAddress, QString());
        m_fixture->stop();
        m_fixture->options.publicUrl = u"https://example.org/daybook"_s;
        m_fixture->start();
        QCOMPARE(createPairing(*m_fixture, m_ann).pageAddress, u"https://example.org/daybook/phone/"_s);
    }

    void editsOwnEntryOnce()
    {
        QCOMPARE(edit("e", "plain value 2").status, 404);
        QCOMPARE(add("k").status, 201);
        QCOMPARE(edit("e", "plain value 2").status, 200);
        QCOMPARE(edit("f", "plain value 3").status, 200);
        QCOMPARE(edit("e", "plain value 2").status, 200); // A delayed retry is replayed.
        QCOMPARE(edit("g", "secret value 4").status, 422);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
        QCOMPARE(describeEntry(*m_fixture, storedEntries(*m_fixture).first()), u"plain value=3"_s);
        QCOMPARE(deleteEntry(entryOne).status, 204);
        QCOMPARE(edit("h", "plain value 5").status, 410);
    }

    void editsOnlyKnownContentOfOtherDevice()
    {
        const ServerResponse created = add("k");
        const QByteArray hashes = "00," + headerValue(created, header::contentHash);
        const auto id = *RecordId::fromString(QString::fromLatin1(idOf(created)));
        EntryFields fields = storedEntries(*m_fixture).first();
        QCOMPARE(storeRecord(*m_fixture, m_ann, {entryCollection(), id, fields}), 200);
        QCOMPARE(edit("e", "plain value 2").status, 412);
        QCOMPARE(edit("e", "plain value 2", hashes).status, 200);
        fields.note = u"typed on a computer"_s;
        QCOMPARE(storeRecord(*m_fixture, m_ann, {entryCollection(), id, fields}), 200);
        const ServerResponse rejected = edit("f", "plain value 3", hashes);
        QCOMPARE(rejected.status, 412);
        QVERIFY(!rejected.body.contains("typed"));
        QCOMPARE(storedEntries(*m_fixture), QList{fields});
    }

    void movedEntryKeepsItsId()
    {
        const QByteArray id = idOf(add("k"));
        const TestAccount successor = signUp(*m_fixture, u"bob"_s);
        QCOMPARE(storeTracker(*m_fixture, successor, testtrackers::simple("plain")), 201);
        ServerRequest request =
            keyedRequest(pairPhone(*m_fixture, createPairing(*m_fixture, successor)), "k", "POST",
                         "/v1/phone/entries", phoneEntryJson(entryOne, "plain value 1"));
        request.headers.emplaceBack(header::originAccount, m_ann.accountId);
        QCOMPARE(idOf(m_fixture->send(request)), id);
    }

    void overviewHasOnlyRecentValuesOfGrantedTrackers()
    {
        const QDate today = serverDate(*m_fixture);
        store("weight", at(today.addDays(-3), 8), u"mass"_s, "70", u"kg"_s, u"old"_s);
        store("weight", at(today, 7), u"mass"_s, "71", u"kg"_s, u"fasting"_s);
        store("scale", at(today, 9), u"value"_s, "160", u"lb"_s); // The merge has not moved it.
        store("weight", at(today.addDays(1), 8), u"mass"_s, "73", u"kg"_s, u"future"_s);
        store("secret", at(today, 8), u"value"_s, "4711", {}, u"hidden"_s);
        const QByteArray body = overview("weight", today).body;
        for (const char *text : {"private", "4711", "hidden", "future"})
            QVERIFY2(!body.contains(text), body);
        const QJsonValue weight = QJsonDocument::fromJson(body)[u"trackers"][0];
        QCOMPARE(numbersOf(weight[u"today"]), (QList{72.575, 71.0})); // 160 × 0.45359237
        QCOMPARE(weight[u"last"][u"values"][0][u"unit"].toString(), u"kg"_s);
        QCOMPARE(weight[u"labels"].toArray(), (QJsonArray{u"fasting"_s, u"old"_s}));
        QCOMPARE(weight[u"ranges"][0][u"minimum"].toDouble(), 43.751);  // above 70 / 1.6
        QCOMPARE(weight[u"ranges"][0][u"maximum"].toDouble(), 116.119); // below 72.5748 × 1.6
        QCOMPARE(overview("weight", today.addDays(-3)).status, 422);
    }

    /// The faulty script has added more entries than an overview needs otherwise.
    void overviewLeavesOutImpossibleValues()
    {
        const QDate today = serverDate(*m_fixture);
        store("weight", at(today.addDays(-400), 8), u"mass"_s, "72", u"kg"_s);
        for (int age = 310; age >= 0; --age)
            store("weight", at(today.addDays(-age), 8), u"mass"_s, "724", u"kg"_s);
        const QJsonValue weight = QJsonDocument::fromJson(overview("weight", today).body)[u"trackers"][0];
        QCOMPARE(numbersOf(QJsonArray{weight[u"last"]}), QList{72.0});
        QCOMPARE(weight[u"today"][0][u"values"], QJsonArray());
        QCOMPARE(weight[u"today"][0][u"impossibleValues"][0][u"number"].toDouble(), 724.0);
    }

    void mergeDoesNotExtendReadAccess()
    {
        const QDate today = serverDate(*m_fixture);
        store("weight", at(today, 7), u"mass"_s, "71", u"kg"_s);
        QCOMPARE(overview("scale", today).body, "{\"trackers\":[]}");
    }

    void overviewFollowsDayStartAndDeletion()
    {
        const QDate today = serverDate(*m_fixture);
        const RecordChange dayStart = AccountSettings{.dayStartHour = 4}.changesTo({}).first();
        QCOMPARE(storeRecord(*m_fixture, m_ann, {settingCollection(), dayStart.id, *dayStart.after}), 201);
        store("plain", at(today, 3), u"value"_s, "1");
        store("plain", at(today, 4), u"value"_s, "2");
        const RecordId night = store("plain", at(today.addDays(1), 3), u"value"_s, "3");
        const auto plain = [&] {
            return QJsonDocument::fromJson(overview("plain", today).body)[u"trackers"][0];
        };
        QCOMPARE(numbersOf(plain()[u"today"]), (QList{3.0, 2.0}));
        QCOMPARE(
            m_fixture->send(makeRequest(remove("d", "\"1\"", night.toString().toLatin1()), m_ann)).status,
            204);
        QCOMPARE(numbersOf(QJsonArray{plain()[u"last"]}), QList{2.0});
    }

private:
    static EntryTime at(QDate date, int hour)
    {
        return *EntryTime::fromString(u"%1T0%2:00:00+09:00"_s.arg(date.toString(Qt::ISODate)).arg(hour));
    }

    static QList<double> numbersOf(const QJsonValue &entries)
    {
        QList<double> numbers;
        for (const QJsonValue &entry : entries.toArray())
            numbers += entry[u"values"][0][u"number"].toDouble();
        return numbers;
    }

    /// Adds an entry with a note, as a computer does.
    RecordId store(const char *tracker, const EntryTime &time, const QString &field, const char *number,
                   const QString &unit = {}, const QString &label = {})
    {
        const RecordId id(QUuid::createUuid());
        const EntryFields entry{testtrackers::idOf(tracker),
                                time,
                                {{field, {*Decimal::fromJsonNumber(number), unit}}},
                                u"private"_s,
                                label};
        if (storeRecord(*m_fixture, m_ann, {entryCollection(), id, entry}) != 201)
            qFatal("The server rejected the entry.");
        return id;
    }

    /// Pairs a phone that may read \p tracker, and requests its overview.
    ServerResponse overview(const char *tracker, QDate date)
    {
        const QStringList grants =
            phoneGrants({testtrackers::simple(tracker)}, false, PhoneReading::RecentEntries);
        const TestAccount phone = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann, grants));
        return m_fixture->send(authenticated(jsonRequest("GET", overviewTarget(date), {}), phone));
    }

    ServerResponse edit(const QByteArray &key, const QByteArray &content, const QByteArray &hashes = {})
    {
        ServerRequest request = keyedRequest(m_phone, key, "PUT", "/v1/phone/entries/" + entryOne,
                                             phoneEntryJson(entryOne, content));
        request.headers.emplaceBack(header::contentHash, hashes);
        return m_fixture->send(request);
    }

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

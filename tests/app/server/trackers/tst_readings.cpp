#include "app/server/auth/accountservice.h"
#include "app/server/trackers/readingrequest.h"
#include "models/calendar/accountsettings.h"
#include "models/tracker/editing/unitcorrection.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::server::tst_readings {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

const QByteArray weight = R"({"tracker":"Weight","value":72.4})";

/// Tests API tokens and `POST /v1/readings`. The account has the tracker testtrackers::bloodPressure().
class TestReadings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->options.decodeReading = decodeReadingRequest;
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
        m_token = createToken({u"scale"_s, AccessScope::AddOnly, u"Asia/Seoul"_s});
        Tracker tracker = testtrackers::bloodPressure();
        tracker.name = u"bp"_s;
        QCOMPARE(store(tracker), 201);
    }

    void cleanup() { QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList()); }

    void fillsInEntry_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("expected"); // The stored entry, or the pointer of the error.
        const auto addRow = [](const char *name, const QByteArray &body, const QByteArray &expected) {
            QTest::newRow(name) << body << expected;
        };
        addRow("new tracker", weight, "Weight value=72.4 2026-01-13T17:00:00+09:00");
        addRow("name in another case", R"({"tracker":" BP","value":120})",
               "bp systolic=120 mmHg 2026-01-13T17:00:00+09:00");
        addRow("all members",
               R"({"tracker":"bp","value":120,"values":{"DIASTOLIC":80,"pulse":64},)"
               R"("recordedAt":"2026-01-02T03:04:05-05:00","label":"left","note":"seated"})",
               "bp diastolic=80 mmHg pulse=64 bpm systolic=120 mmHg 2026-01-02T03:04:05-05:00 left seated");
        addRow("numeric strings", R"({"tracker":"bp","value":"72.4","values":{"pulse":" -6e1\n"}})",
               "bp pulse=-60 bpm systolic=72.4 mmHg 2026-01-13T17:00:00+09:00");
        for (const char *text : {"72,4", "1,234", "1 234", "72.4 kg", "0x10", "nan", "inf", " "})
            addRow(text, "{\"tracker\":\"bp\",\"value\":\"" + QByteArray(text) + "\"}", "/value");
        const auto addTimeRow = [&](const QByteArray &time, const QByteArray &expected) {
            addRow(time.constData(), R"({"tracker":"bp","value":1,"recordedAt":)" + time + '}', expected);
        };
        addTimeRow("1767225600", "bp systolic=1 mmHg 2026-01-01T09:00:00+09:00");
        addTimeRow("\"1767225600.25\"", "bp systolic=1 mmHg 2026-01-01T09:00:00.250+09:00");
        addTimeRow("\"2026-02-12T08:00:00Z\"", "bp systolic=1 mmHg 2026-02-12T08:00:00Z");
        addTimeRow("\"1971-01-01T00:00:00Z\"", "bp systolic=1 mmHg 1971-01-01T00:00:00Z");
        addTimeRow("\"1970-01-01T00:00:12Z\"", "/recordedAt");
        for (const char *time : {"1767225600000", "20260101", "0", "4294967295", "\"2026-02-12T08:00:01Z\"",
                                 "\"9999-01-01T00:00:00Z\""})
            addTimeRow(time, "/recordedAt");
        addTimeRow("\"2026-01-02\"", "bp systolic=1 mmHg 2026-01-02");
        for (const char *date : {"\"1970-01-01\"", "\"2026-02-13\"", "\"2026-01-32\""})
            addTimeRow(date, "/recordedAt");
        addRow("no tracker", R"({"value":1})", "/tracker");
        addRow("blank tracker", R"({"tracker":" ","value":1})", "/tracker");
        addRow("no value", R"({"tracker":"Weight"})", "/value");
        addRow("sensor float", R"({"tracker":"bp","value":72.400001525878906,"values":{"pulse":-1e-9}})",
               "bp pulse=0 bpm systolic=72.4 mmHg 2026-01-13T17:00:00+09:00");
        addRow("largest value", R"({"tracker":"x","value":999999999999.999})",
               "x value=999999999999.999 2026-01-13T17:00:00+09:00");
        addRow("value out of range", R"({"tracker":"Weight","value":1e999})", "/value");
        addRow("control character", R"({"tracker":"a\nb","value":1})", "/tracker");
        addRow("values is an array", R"({"tracker":"bp","value":1,"values":[1]})", "/values");
        addRow("time without offset", R"({"tracker":"Weight","value":1,"recordedAt":"2026-01-02T03:04:05"})",
               "/recordedAt");
        addRow("values are not numbers", R"({"tracker":"bp","value":1,"values":{"pulse":"high"}})",
               "/values");
        addRow("hidden field", R"({"tracker":"bp","value":1,"values":{"old":1}})", "/values/old");
        addRow("unknown member", R"({"tracker":"Weight","value":1,"weight":1})", "/weight");
        addRow("incompatible unit", R"({"tracker":"bp","value":1,"unit":"kg"})", "/unit");
        addRow("unit without a value", R"({"tracker":"bp","value":1,"units":{"pulse":"bpm"}})", "/units");
        addRow("first field twice", R"({"tracker":"bp","value":1,"values":{"systolic":2}})",
               "/values/systolic");
        addRow("empty first field", R"({"tracker":"bp","values":{"pulse":64}})",
               "bp pulse=64 bpm 2026-01-13T17:00:00+09:00");
    }

    void fillsInEntry()
    {
        QFETCH(const QByteArray, body);
        QFETCH(const QByteArray, expected);
        const ServerResponse response = post("k", body);
        if (!expected.startsWith('/')) {
            QCOMPARE(response.status, 201);
            QCOMPARE(entries(), QStringList{QString::fromUtf8(expected)});
            return;
        }
        QCOMPARE(response.status, 422);
        QCOMPARE(decodeProblem(response.body, 422)->errors.first().pointer.toUtf8(), expected);
        QCOMPARE(post("k", weight).status, 201); // The key was not consumed.
        QCOMPARE(entries().size(), 1);
    }

    void prefersAccountTimeZoneToTokenAndUtc()
    {
        const auto postedTime = [this](const QByteArray &key) {
            return QJsonDocument::fromJson(post(key, weight).body)[u"recordedAt"].toString();
        };
        m_token = createToken({u"unknown zone"_s, AccessScope::AddOnly, u"../zoneinfo/Asia/Seoul"_s});
        QCOMPARE(postedTime("k1"), u"2026-01-13T08:00:00Z"_s);
        m_token = createToken({u"berlin"_s, AccessScope::AddOnly, u"Europe/Berlin"_s});
        QCOMPARE(postedTime("k2"), u"2026-01-13T09:00:00+01:00"_s);
        const RecordChange setting = AccountSettings{.timeZone = "America/New_York"}.changesTo({}).first();
        QCOMPARE(store(settingCollection(), setting.id, *setting.after), 201);
        QCOMPARE(postedTime("k3"), u"2026-01-13T03:00:00-05:00"_s);
    }

    void repeatAddsNothing()
    {
        std::vector<std::future<ServerResponse>> concurrent;
        for (int i = 0; i < 8; ++i)
            concurrent.push_back(m_fixture->sendAsync(request("k", weight)));
        const QByteArray firstBody = post("k", weight).body;
        for (auto &response : concurrent)
            QCOMPARE(response.get().body, firstBody);

        m_fixture->clock.advance(24h);
        const ServerResponse replay = post("k", R"({"value": 72.40, "tracker": "Weight", "note": null})");
        QCOMPARE(replay.body, firstBody);
        QCOMPARE(headerValue(replay, "Idempotent-Replayed"), "true");
        QCOMPARE(problemCode(post("k", R"({"tracker":"Weight","value":72.5})")),
                 u"IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"_s);
        QCOMPARE(problemCode(post({}, weight)), u"IDEMPOTENCY_KEY_MISSING"_s);

        m_fixture->clock.advance(24h * 365); // The stored response and the device's session expire.
        QVERIFY(m_fixture->service().purge());
        QCOMPARE(post("k", weight).body, firstBody);
        QCOMPARE(entries().size(), 1);
    }

    void repeatAfterRollbackAddsNothing()
    {
        const auto postedEntry = [this] {
            const auto id =
                RecordId::fromString(QJsonDocument::fromJson(post("k", weight).body)[u"id"].toString());
            return Entry{id.value(), storedEntries(*m_fixture).constLast()};
        };
        const auto rollBack = [this] {
            for (const QString &table : {u"records"_s, u"idempotency_records"_s, u"history"_s})
                m_fixture->executeSql("DELETE FROM "_L1 + table);
            m_fixture->executeSql(u"UPDATE account_state SET last_change = 0, stored_bytes = 0"_s);
        };
        const Entry first = postedEntry();
        rollBack();
        QVERIFY(postedEntry() == first);

        rollBack();
        QCOMPARE(store(entryCollection(), first.id, first.fields), 201); // A device repairs the loss first.
        QCOMPARE(problemCode(post("k", weight)), u"OPERATION_RESULT_EXPIRED"_s);
        QCOMPARE(entries().size(), 1);
    }

    void repeatAfterPurgeAddsNothing()
    {
        QCOMPARE(post("k", weight).status, 201);
        m_fixture->clock.advance(24h * 3650);
        QVERIFY(m_fixture->service().purge());
        QCOMPARE(problemCode(post("k", weight)), u"OPERATION_RESULT_EXPIRED"_s);
        QCOMPARE(entries().size(), 1);
        QCOMPARE(post("next", weight).status, 201);
    }

    void limitsRecordsPerReading_data()
    {
        QTest::addColumn<QString>("collection");
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("status");
        QTest::newRow("5,000 trackers") << u"trackers"_s << 4998 << 300 << 201;
        QTest::newRow("5,001 trackers") << u"trackers"_s << 4999 << 1 << 422;
        QTest::newRow("large trackers") << u"trackers"_s << 150 << 16'000 << 422;
        QTest::newRow("5,001 settings") << u"settings"_s << 5001 << 1 << 422;
    }

    void limitsRecordsPerReading()
    {
        QFETCH(const QString, collection);
        QFETCH(const int, count);
        QFETCH(const int, size);
        QCOMPARE(post("earlier", weight).status, 201);
        m_fixture->executeSql(
            u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %1) INSERT INTO "
            u"records"
            " SELECT actor_id, CAST('' || (1000000000000000 + i) AS %2), '%3', 1, 0, 0, 0, -i,"
            " last_operation_id, '{\"a\":\"%4\"}', series, sort_key FROM records, n WHERE change_number = 1"_s
                .arg(QString::number(count),
                     qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? u"BYTEA"_s : u"BLOB"_s,
                     collection, QString(size, u'x')));
        QTEST(post("k", weight).status, "status");
        QCOMPARE(post("earlier", weight).status, 201);
        m_fixture->executeSql(u"DELETE FROM records WHERE change_number < 0"_s);
    }

    void keysAreScopedToTokenName()
    {
        QCOMPARE(post("today", weight).status, 201);
        QCOMPARE(send("DELETE", "/v1/tokens/" + m_token.credential.id.toLatin1()).status, 204);
        m_token = createToken({u"scale"_s});
        QCOMPARE(headerValue(post("today", weight), "Idempotent-Replayed"), "true");
        m_token = createToken({u"second scale"_s});
        QCOMPARE(headerValue(post("today", weight), "Idempotent-Replayed"), "false");
        QCOMPARE(entries().size(), 2);
    }

    void wakesLongPoll()
    {
        const auto page = decodeChangePage(m_fixture->options.schema, send("GET", "/v1/changes").body);
        auto poll = m_fixture->sendAsync(authenticated(
            jsonRequest("GET", "/v1/changes?wait=30&cursor=" + page->nextCursor.toLatin1(), {}), m_ann));
        QVERIFY(poll.wait_for(100ms) == std::future_status::timeout);
        QCOMPARE(post("k", weight).status, 201);
        QVERIFY(poll.wait_for(Milliseconds(beforeExpiryTimeoutMs)) == std::future_status::ready);
        QVERIFY(poll.get().body.contains("72.4"));
    }

    void tokenIsListedWithoutItsSecret()
    {
        QCOMPARE(decodeCredentials(send("GET", "/v1/tokens").body).value(), QList{m_token.credential});
        QCOMPARE(post("k", weight).status, 201);
        const QByteArray list = send("GET", "/v1/tokens").body;
        QVERIFY(decodeCredentials(list)->first().lastUsedAt == m_fixture->clock.now());
        QVERIFY(!list.contains(m_token.secret.toLatin1()));
        for (const QString &table : {u"sessions"_s, u"token_pairs"_s})
            QVERIFY(!m_fixture->querySql("SELECT * FROM "_L1 + table).contains(m_token.secret.right(20)));
    }

    void rejectsInvalidTokenRequests()
    {
        for (const char *body : {R"({"name":"SCALE","scope":"read"})", R"({"name":" ","scope":"add"})",
                                 R"({"name":"x","scope":"device"})", R"({"name":"x"})"})
            QVERIFY2(send("POST", "/v1/tokens", body).status == 422, body);
        for (int i = 2; i <= 51; ++i)
            QCOMPARE(send("POST", "/v1/tokens", encodeApiTokenRequest({QString::number(i)})).status,
                     i <= 50 ? 201 : 422);
    }

    void addOnlyTokenSurvivesPasswordChanges()
    {
        QCOMPARE(send("PUT", path::password, encodePasswordChange({u"a long secret"_s, u"another secret"_s}))
                     .status,
                 204);
        QCOMPARE(post("k1", weight).status, 201);
        QVERIFY(m_fixture->service().changePassword(u"ann"_s, u"a third secret"_s));
        QCOMPARE(post("k2", weight).status, 201);
    }

    void tokenStaysWithItsTracker()
    {
        Tracker first = weightTracker("first", u"kg"_s);
        QCOMPARE(store(first), 201);
        QCOMPARE(postValue("4"), u"Weight value=4 kg"_s);
        first.name = u"Baby"_s;
        QCOMPARE(store(first), 200);
        const Tracker second = weightTracker("second", u"lb"_s);
        QCOMPARE(store(second), 201);
        QCOMPARE(postValue("5"), u"Baby value=5 kg"_s);
        merge(first, second);
        QCOMPARE(postValue("6"), u"Weight value=6 kg"_s);
    }

    void sensorKeepsUnitOfFirstReading_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("format");
        QTest::addColumn<QString>("stored");
        QTest::newRow("convertible") << u"kg"_s << u"lb"_s << u"auto"_s << u"12 kg"_s;
        QTest::newRow("not convertible") << u"USD"_s << u"EUR"_s << u"auto"_s << u"12 USD"_s;
        QTest::newRow("first unit") << QString() << u"kg"_s << u"auto"_s << u"12"_s;
        QTest::newRow("duration") << u"min"_s << u"h"_s << u"duration"_s << u"720 s"_s;
        QTest::newRow("stones") << u"st lb"_s << u"kg"_s << u"auto"_s << u"168 lb"_s;
    }

    void sensorKeepsUnitOfFirstReading()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, format);
        Tracker tracker = weightTracker("first", before);
        QVERIFY(tracker.fields[0].setFormat(format));
        QCOMPARE(store(tracker), 201);
        QTEST(postValue("12").section(u'=', 1), "stored");
        changeUnit(tracker.id, after);
        QTEST(postValue("12").section(u'=', 1), "stored");

        QCOMPARE(send("DELETE", "/v1/tokens/" + m_token.credential.id.toLatin1()).status, 204);
        m_token = createToken({u"scale"_s});
        QTEST(postValue("12").section(u'=', 1), "stored");
    }

    void unitCorrectionAppliesToSensor()
    {
        Tracker tracker = weightTracker("first", u"kg"_s);
        QCOMPARE(store(tracker), 201);
        QCOMPARE(postValue("176"), u"Weight value=176 kg"_s);
        changeUnit(tracker.id, u"lb"_s);
        correctSensors(tracker.id, u"kg"_s, u"lb"_s);
        QCOMPARE(postValue("176"), u"Weight value=176 lb"_s);
    }

    void newSenderMustNameAmbiguousUnit()
    {
        const Tracker tracker = weightTracker("first", u"kg"_s);
        QCOMPARE(store(tracker), 201);
        changeUnit(tracker.id, u"lb"_s);
        QCOMPARE(postValue("80"), u"/value"_s);
        QCOMPARE(postValue("80", "kg"), u"Weight value=80 kg"_s);
        QCOMPARE(postValue("176", "lbs"), u"Weight value=176 lb"_s);
        QCOMPARE(postValue("81"), u"Weight value=81 kg"_s);

        m_token.secret = QString::fromLatin1(m_ann.accessToken); // A session pins no unit.
        QCOMPARE(postValue("80", "kg"), u"Weight value=80 kg"_s);
        QCOMPARE(postValue("80"), u"/value"_s);
    }

    void mergedTrackersKeepBothUnitsOfOneToken()
    {
        QCOMPARE(postValue("80", "kg"), u"Weight value=80 kg"_s);
        QCOMPARE(postValue("176", "lb", "Scale"), u"Scale value=176 lb"_s);
        const TrackerList trackers = storedTrackers(*m_fixture);
        const Tracker source = trackers.findByTitle(u"Scale"_s).value();
        const Tracker target = trackers.findByTitle(u"Weight"_s).value();
        merge(source, target);
        QCOMPARE(postValue("177", {}, "Scale"), u"Weight value=177 lb"_s);
        correctSensors(target.id, u"lb"_s, u"g"_s);
        QCOMPARE(postValue("178", {}, "Scale"), u"Weight value=178 g"_s);
        QCOMPARE(postValue("81"), u"Weight value=81 kg"_s);
    }

    void mergeGivesSensorItsFirstUnit()
    {
        const Tracker target = weightTracker("first", u"kg"_s);
        QCOMPARE(store(target), 201);
        QCOMPARE(postValue("80", {}, "Scale"), u"Scale value=80"_s);
        merge(storedTrackers(*m_fixture).findByTitle(u"Scale"_s).value(), target);
        QCOMPARE(postValue("81", {}, "Scale"), u"Weight value=81 kg"_s);
        changeUnit(target.id, u"lb"_s);
        QCOMPARE(postValue("82", {}, "Scale"), u"Weight value=82 kg"_s);
    }

    void sensorStaysWithRemovedField()
    {
        QCOMPARE(postValue("120", {}, "bp"), u"bp systolic=120 mmHg"_s);
        Tracker tracker = storedTrackers(*m_fixture).findByTitle(u"bp"_s).value();
        tracker.fields[0].isHidden = true;
        QCOMPARE(store(tracker), 200);
        QCOMPARE(postValue("121", {}, "bp"), u"bp systolic=121 mmHg"_s);
        m_token = createToken({u"cuff"_s});
        QCOMPARE(postValue("80", {}, "bp"), u"bp diastolic=80 mmHg"_s);
    }

    void concurrentSensorsCreateOneTracker()
    {
        QList<ServerRequest> requests;
        for (int i = 0; i < 8; ++i) {
            m_token = createToken({QString::number(i)});
            requests += request("k", weight);
        }
        std::vector<std::future<ServerResponse>> responses;
        for (const ServerRequest &reading : std::as_const(requests))
            responses.push_back(m_fixture->sendAsync(reading));
        for (auto &response : responses)
            QCOMPARE(response.get().status, 201);
        const QList<Tracker> trackers = storedTrackers(*m_fixture).named(u"Weight"_s);
        QCOMPARE(trackers.size(), 1);
        QCOMPARE(trackers[0].fields[0].sensors.size(), 8);
    }

    void fullAccountReadsAndCreatesNoTrackers()
    {
        QCOMPARE(post("k", weight).status, 201);
        QVERIFY(m_fixture->service().accounts().setQuota(u"ann"_s, 1));
        const auto count = m_fixture->records().size();
        // Reading a damaged record would result in status 500.
        m_fixture->executeSql(u"UPDATE records SET fields = '!' || fields WHERE collection = 'trackers'"_s);
        QCOMPARE(postValue("1", {}, "New"), u"QUOTA_EXCEEDED"_s);
        QCOMPARE(post("k", weight).status, 201);
        m_fixture->executeSql(
            u"UPDATE records SET fields = substr(fields, 2) WHERE collection = 'trackers'"_s);
        QCOMPARE(m_fixture->records().size(), count);
    }

    void responseRevealsNothingAboutTracker()
    {
        Tracker tracker = weightTracker("private name", u"kg"_s);
        tracker.fields.append({u"private"_s, u"Fat"_s, u"kg"_s});
        QCOMPARE(store(tracker), 201);
        const QByteArray body = R"({"tracker":"weight","value":176.4,"unit":"lb","values":{"fat":9}})";
        const QByteArray first = post("k", body).body;
        QCOMPARE(QJsonDocument::fromJson(first).object().keys(), QStringList({u"id"_s, u"recordedAt"_s}));
        const QByteArray all = first + post("k", weight).body +
                               post("other", R"({"tracker":"weight","value":1,"unit":"km"})").body;
        for (const char *secret : {"private", "80.014", "kg", "differingFields"})
            QVERIFY2(!all.contains(secret), all);
        QCOMPARE(post("k", body).body, first);
        m_fixture->clock.advance(24h * 31); // The stored response expires.
        QCOMPARE(post("k", body).body, first);
    }

    void rejectsRatingOutsideItsScale()
    {
        Tracker mood = testtrackers::simple("Mood");
        QVERIFY(mood.fields.first().setFormat(u"rating3"_s));
        QCOMPARE(store(mood), 201);
        QCOMPARE(post("1", R"({"tracker":"Mood","value":3})").status, 201);
        QCOMPARE(post("2", R"({"tracker":"Mood","value":4})").status, 422);
    }

    void ambiguousNameGetsSeparateTracker()
    {
        for (const Tracker &tracker : {weightTracker("first", u"kg"_s), weightTracker("second", u"lb"_s)})
            QCOMPARE(store(tracker), 201);
        QCOMPARE(post("1", weight).status, 201);
        QCOMPARE(post("2", weight).status, 201);
        QCOMPARE(entries(), QStringList(2, u"Weight (3) value=72.4 2026-01-13T17:00:00+09:00"_s));
        QCOMPARE(std::ranges::count(m_fixture->records(), trackerCollection().name,
                                    [](const OwnedRecord &owned) { return owned.record.collection.name; }),
                 4);
    }

    void nameOfDefaultTrackerCreatesNoNamesake()
    {
        QCOMPARE(postValue("1", {}, "general"), u"General value=1"_s);
        QVERIFY(storedTrackers(*m_fixture).forId(defaultTracker().id).stored.record);
    }

private:
    static Tracker weightTracker(const char *idName, const QString &unit)
    {
        Tracker tracker = testtrackers::simple(idName);
        tracker.name = u"Weight"_s;
        tracker.fields[0].unit = unit;
        return tracker;
    }

    int store(const Tracker &tracker) { return storeTracker(*m_fixture, m_ann, tracker); }

    void storeWithSettings(const Tracker &tracker)
    {
        for (const Record &record : encodeTrackerRecords(tracker))
            QVERIFY(storeRecord(*m_fixture, m_ann, record) < 300);
    }

    /// Changes the unit of the first field, as a device does that has entries of the tracker \p id.
    void changeUnit(const RecordId &id, const QString &unit)
    {
        Tracker tracker = storedTrackers(*m_fixture).forId(id);
        tracker.stored.latestEntryAt = QDate(2026, 1, 13);
        tracker.fields[0].unit = unit;
        QCOMPARE(store(tracker), 200);
    }

    void correctSensors(const RecordId &id, const QString &from, const QString &to)
    {
        Tracker tracker = storedTrackers(*m_fixture).forId(id);
        const UnitCorrection correction{
            .fieldKey = u"value"_s, .from = from, .to = to, .includesSensors = true};
        QCOMPARE(correction.affectedSensors(tracker), QStringList(u"scale"_s));
        QVERIFY(correction.applyTo(tracker));
        storeWithSettings(tracker);
    }

    /// Records the merge, and copies the sensors of \p source.
    void merge(Tracker source, Tracker target)
    {
        target.fields[0].sensors.insert(source.fields[0].sensors);
        storeWithSettings(target);
        source.state = TrackerState::Merged;
        source.mergedInto = target.id;
        source.mergedFields = {{u"value"_s, u"value"_s}};
        QCOMPARE(store(source), 200);
    }

    /// Sends a new reading, and returns outcomeOf().
    QString postValue(const QByteArray &number, const QByteArray &unit = {},
                      const QByteArray &tracker = "Weight")
    {
        const QByteArray body =
            "{\"tracker\":\"" + tracker + "\",\"value\":" + number + ",\"unit\":\"" + unit + "\"}";
        return outcomeOf(*m_fixture, post(QUuid::createUuid().toByteArray(QUuid::WithoutBraces), body));
    }

    ServerResponse send(const QByteArray &method, const QByteArray &target, const QByteArray &body = {})
    {
        return m_fixture->send(authenticated(jsonRequest(method, target, body), m_ann));
    }

    NewApiToken createToken(const ApiTokenRequest &request)
    {
        return decodeNewApiToken(send("POST", "/v1/tokens", encodeApiTokenRequest(request)).body).value();
    }

    int store(const Collection &collection, const RecordId &id, const Fields &fields)
    {
        return storeRecord(*m_fixture, m_ann, {collection, id, fields});
    }

    ServerRequest request(const QByteArray &key, const QByteArray &body) const
    {
        ServerRequest request = jsonRequest("POST", "/v1/readings", body);
        request.headers.emplaceBack("Authorization", "Bearer " + m_token.secret.toLatin1());
        if (!key.isEmpty())
            request.headers.emplaceBack("Idempotency-Key", key);
        return request;
    }

    ServerResponse post(const QByteArray &key, const QByteArray &body)
    {
        return m_fixture->send(request(key, body));
    }

    /// Returns the tracker, values, time, label and note of each stored entry.
    QStringList entries() const
    {
        QStringList lines;
        for (const EntryFields &entry : storedEntries(*m_fixture)) {
            const QStringList parts{describeEntry(*m_fixture, entry), entry.recordedAt.toString(),
                                    entry.label, entry.note};
            lines += parts.join(u' ').trimmed();
        }
        return lines;
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
    NewApiToken m_token;
};

DAYBOOK_TEST(TestReadings)

} // namespace daybook::server::tst_readings

#include "tst_readings.moc"

#include "app/server/readingrequest.h"
#include "models/tracker/accountsettings.h"
#include "sync/protocol/credentialmessages.h"
#include "sync/protocol/endpoints.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/sync/server/servicefixture.h"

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
        const Tracker tracker = testtrackers::bloodPressure();
        QCOMPARE(store(trackerCollection(), tracker.id(), tracker.toFields()), 201);
    }

    void cleanup() { QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList()); }

    void fillsInEntry_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("expected"); // The stored entry, or the pointer of the error.
        const auto addRow = [](const char *name, const QByteArray &body, const QByteArray &expected) {
            QTest::newRow(name) << body << expected;
        };
        addRow("new tracker", weight, "Weight~ 72.4 2026-01-13T17:00:00+09:00");
        addRow("renamed tracker", R"({"tracker":" blood pressure","value":120})",
               "bp 120 2026-01-13T17:00:00+09:00");
        addRow("all members",
               R"({"tracker":"bp","value":120,"values":{"DIASTOLIC":80,"pulse":64},)"
               R"("recordedAt":"2026-01-02T03:04:05-05:00","label":"left","note":"seated"})",
               "bp 120 2026-01-02T03:04:05-05:00 diastolic=80 pulse=64 left seated");
        addRow("numeric strings", R"({"tracker":"bp","value":"72.4","values":{"pulse":" -6e1\n"}})",
               "bp 72.4 2026-01-13T17:00:00+09:00 pulse=-60");
        for (const char *text : {"72,4", "1,234", "1 234", "72.4 kg", "0x10", "nan", "inf", " "})
            addRow(text, "{\"tracker\":\"bp\",\"value\":\"" + QByteArray(text) + "\"}", "/value");
        const auto addTimeRow = [&](const QByteArray &time, const QByteArray &expected) {
            addRow(time.constData(), R"({"tracker":"bp","value":1,"recordedAt":)" + time + '}', expected);
        };
        addTimeRow("1767225600", "bp 1 2026-01-01T09:00:00+09:00");
        addTimeRow("\"1767225600.25\"", "bp 1 2026-01-01T09:00:00.250+09:00");
        addTimeRow("\"2026-02-12T08:00:00Z\"", "bp 1 2026-02-12T08:00:00Z");
        addTimeRow("\"1971-01-01T00:00:00Z\"", "bp 1 1971-01-01T00:00:00Z");
        addTimeRow("\"1970-01-01T00:00:12Z\"", "/recordedAt");
        for (const char *time : {"1767225600000", "20260101", "0", "4294967295", "\"2026-02-12T08:00:01Z\"",
                                 "\"9999-01-01T00:00:00Z\""})
            addTimeRow(time, "/recordedAt");
        addRow("no tracker", R"({"value":1})", "/tracker");
        addRow("blank tracker", R"({"tracker":" ","value":1})", "/tracker");
        addRow("no value", R"({"tracker":"Weight"})", "/value");
        addRow("sensor float", R"({"tracker":"bp","value":72.400001525878906,"values":{"pulse":-1e-9}})",
               "bp 72.4 2026-01-13T17:00:00+09:00 pulse=0");
        addRow("largest value", R"({"tracker":"x","value":999999999999.999})",
               "x~ 999999999999.999 2026-01-13T17:00:00+09:00");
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
               "bp - 2026-01-13T17:00:00+09:00 pulse=64");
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
            const auto entry = decodeRecord(entryCollection(), post(key, weight).body);
            return entry ? EntryFields::from(entry->fields).recordedAt.toRfc3339() : QString();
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
            return decodeRecord(entryCollection(), post("k", weight).body).value();
        };
        const auto rollBack = [this] {
            for (const QString &table : {u"records"_s, u"idempotency_records"_s, u"history"_s})
                m_fixture->executeSql("DELETE FROM "_L1 + table);
            m_fixture->executeSql(u"UPDATE account_state SET last_change = 0, stored_bytes = 0"_s);
        };
        const RecordResource first = postedEntry();
        rollBack();
        QVERIFY(postedEntry().id == first.id);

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
            " SELECT actor_id, CAST('' || (1000000000000000 + i) AS %2), '%3', server_id, 1, 0, 0, 0, -i,"
            " last_operation_id, '{\"a\":\"%4\"}' FROM records, n WHERE change_number = 1"_s.arg(
                QString::number(count),
                qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? u"BYTEA"_s : u"BLOB"_s, collection,
                QString(size, u'x')));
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
        Tracker first = weightTracker(u"first"_s, u"kg"_s);
        QCOMPARE(store(trackerCollection(), first.id(), first.toFields()), 201);
        QCOMPARE(post("1", R"({"tracker":"Weight","value":176.4,"unit":"lb"})").status, 201);
        first.name = u"Baby"_s;
        QCOMPARE(replace(first, 1), 200);
        const Tracker second = weightTracker(u"second"_s, u"lb"_s);
        QCOMPARE(store(trackerCollection(), second.id(), second.toFields()), 201);
        QCOMPARE(post("2", R"({"tracker":"weight","value":4})").status, 201);

        first.isHidden = true;
        first.mergedInto = second.key;
        first.mergedFields = {{u"value"_s, u"value"_s}};
        QCOMPARE(replace(first, 2), 200);
        QCOMPARE(post("3", R"({"tracker":"Weight","value":5})").status, 201);
        QStringList stored = entries().replaceInStrings(u" 2026-01-13T17:00:00+09:00"_s, QString());
        stored.sort();
        QCOMPARE(stored, QStringList({u"first 4"_s, u"first 80.014 value@lb=176.4"_s,
                                      u"second 11.023 value@kg=5"_s}));
    }

    void responseRevealsOnlyRequest()
    {
        Tracker tracker = weightTracker(u"private name"_s, u"kg"_s);
        tracker.fields.append({u"private"_s, u"Fat"_s, u"kg"_s});
        QCOMPARE(store(trackerCollection(), tracker.id(), tracker.toFields()), 201);
        const QByteArray body = R"({"tracker":"weight","value":176.4,"unit":"lb","values":{"fat":9}})";
        const QByteArray first = post("k", body).body;
        QVERIFY2(first.contains("\"weight\"") && first.contains("\"value\":176.4"), first);
        const QByteArray all = first + post("k", weight).body;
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
        QCOMPARE(store(trackerCollection(), mood.id(), mood.toFields()), 201);
        QCOMPARE(post("1", R"({"tracker":"Mood","value":3})").status, 201);
        QCOMPARE(post("2", R"({"tracker":"Mood","value":4})").status, 422);
    }

    void ambiguousNameGetsSeparateTracker()
    {
        for (const Tracker &tracker :
             {weightTracker(u"first"_s, u"kg"_s), weightTracker(u"second"_s, u"lb"_s)})
            QCOMPARE(store(trackerCollection(), tracker.id(), tracker.toFields()), 201);
        QCOMPARE(post("1", weight).status, 201);
        QCOMPARE(post("2", weight).status, 201);
        QCOMPARE(entries(), QStringList(2, u"Weight~ 72.4 2026-01-13T17:00:00+09:00"_s));
        QCOMPARE(std::ranges::count(m_fixture->records(), trackerCollection().name,
                                    [](const OwnedRecord &owned) { return owned.record.collection.name; }),
                 4);
    }

    void continuesCategoryWithoutRecord()
    {
        const EntryFields earlier{
            Decimal(), *OffsetDateTime::fromRfc3339("2026-01-01T00:00:00Z"), u"WEIGHT"_s, {}};
        QCOMPARE(store(entryCollection(), RecordId(QUuid::createUuid()), earlier), 201);
        QCOMPARE(post("1", weight).status, 201);
        QVERIFY(entries().contains(u"Weight 72.4 2026-01-13T17:00:00+09:00"_s));
    }

private:
    static Tracker weightTracker(const QString &key, const QString &unit)
    {
        Tracker tracker = Tracker::forKey(key);
        tracker.name = u"Weight"_s;
        tracker.fields[0].unit = unit;
        return tracker;
    }

    int replace(const Tracker &tracker, int version)
    {
        const QByteArray body = encodeRecordRequest(
            trackerCollection(), {OperationType::Update, tracker.id(), tracker.toFields()});
        ServerRequest request =
            authenticated(jsonRequest("PUT", path::record(trackerCollection(), tracker.id()), body), m_ann);
        request.headers.emplaceBack("Idempotency-Key", "replace" + QByteArray::number(version));
        request.headers.emplaceBack("If-Match", '"' + QByteArray::number(version) + '"');
        return m_fixture->send(request).status;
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
        const QByteArray body = encodeRecordRequest(collection, {OperationType::Create, id, fields});
        ServerRequest request = authenticated(jsonRequest("POST", path::records(collection), body), m_ann);
        request.headers.emplaceBack("Idempotency-Key", id.toString().toLatin1());
        return m_fixture->send(request).status;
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

    /// Returns the category, value, time, further values, label and note of each stored entry.
    QStringList entries() const
    {
        QStringList lines;
        for (const OwnedRecord &owned : m_fixture->records()) {
            if (owned.record.collection.name != entryCollection().name)
                continue;
            const EntryFields entry = EntryFields::from(owned.record.resource.fields);
            QStringList parts = {
                entry.trackerKey.contains(u'~') ? entry.trackerKey.chopped(8) : entry.trackerKey,
                entry.value ? entry.value->toString() : u"-"_s, entry.recordedAt.toRfc3339()};
            for (const auto &[key, value] : entry.values.asKeyValueRange())
                parts.append(key + u'=' + value.toString());
            lines.append((parts << entry.label << entry.note).join(u' ').trimmed());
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

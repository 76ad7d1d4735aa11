#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>

namespace daybook::tst_blackboxcollections {

using namespace Qt::StringLiterals;

namespace {

// In the arguments of these functions, single quotes stand for double quotes.

Request postRecord(const QByteArray &collection, const QByteArray &id, const QByteArray &fields = "{}")
{
    return {.target = "/v1/collections/" + collection + "/records",
            .key = newId(),
            .body = singleQuotedJson("{'schemaVersion':2,'id':'" + id + "','fields':" + fields + '}')};
}

/// Returns a PUT request if \p fields is given, and a DELETE request otherwise.
Request changeRecord(const QByteArray &collection, const QByteArray &id, const QByteArray &version,
                     const QByteArray &fields = {})
{
    return {.method = fields.isEmpty() ? "DELETE" : "PUT",
            .target = "/v1/collections/" + collection + "/records/" + id,
            .key = newId(),
            .ifMatch = '"' + version + '"',
            .body =
                fields.isEmpty() ? fields : singleQuotedJson("{'schemaVersion':2,'fields':" + fields + '}')};
}

Request getRecord(const QByteArray &collection, const QByteArray &id)
{
    return {.method = "GET", .target = "/v1/collections/" + collection + "/records/" + id};
}

bool contains(const server::RawResponse &reply, const char *json)
{
    return reply.body.contains(singleQuotedJson(json));
}

} // namespace

/// Verifies `/v1/collections` and the change feed for several
/// collections.
class TestBlackBoxCollections : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_ann = std::make_unique<TestUser>(m_server.url()); }
    void init() { m_id = newId(); }

    void recordFollowsEntryRules()
    {
        const Request creation =
            postRecord("notes", m_id, "{'z':[1.50,{'b':null,'a':true}],'title':'a','x':''}");
        const server::RawResponse created = m_ann->send(creation);
        QCOMPARE(created.status, 201);
        QCOMPARE(created.header("Location"), getRecord("notes", m_id).target);
        QCOMPARE(jsonBody(created).keys(),
                 QStringList({u"createdAt"_s, u"fields"_s, u"id"_s, u"updatedAt"_s, u"version"_s}));
        QVERIFY2(contains(created, "'fields':{'title':'a','z':[1.5,{'a':true,'b':null}]}"), created.body);
        QCOMPARE(m_ann->send(getRecord("notes", m_id)).body, created.body);
        QCOMPARE(server::problemCode(m_ann->send(postRecord("notes", m_id))), "CLIENT_ENTRY_ID_TAKEN");

        QCOMPARE(m_ann->send(changeRecord("notes", m_id, "1", "{'title':'b'}")).header("ETag"), "\"2\"");
        const server::RawResponse conflict = m_ann->send(changeRecord("notes", m_id, "1", "{}"));
        QCOMPARE(conflict.status, 412);
        QVERIFY2(contains(conflict, "'fields':{'title':'b'}"), conflict.body);
        const server::RawResponse replay = m_ann->send(creation);
        QCOMPARE(replay.header("Idempotent-Replayed"), "true");
        QCOMPARE(replay.body, created.body);
        QCOMPARE(jsonBody(m_ann->send(
                     {.method = "GET", .target = "/v1/receipts", .key = creation.key}))[u"status"],
                 201);

        QCOMPARE(m_ann->send(changeRecord("notes", m_id, "2")).status, 204);
        QCOMPARE(server::problemCode(m_ann->send(getRecord("notes", m_id))), "ENTRY_DELETED");
        QCOMPARE(m_ann->send(changeRecord("notes", m_id, "3", "{}")).header("ETag"), "\"4\"");
    }

    void fingerprintCoversCollectionAndFields()
    {
        const auto send = [this, key = newId()](const char *collection, const char *fields) {
            Request request = postRecord(collection, m_id, fields);
            request.key = key;
            return m_ann->send(request);
        };
        QCOMPARE(send("notes", "{'a':1,'b':2}").status, 201);
        QCOMPARE(send("notes", "{'b':2.0,'c':null,'a':1}").header("Idempotent-Replayed"), "true");
        QCOMPARE(jsonBody(send("notes", "{'a':1,'b':3}"))[u"differingFields"].toArray(), QJsonArray{u"b"_s});
        QCOMPARE(server::problemCode(send("tasks", "{'a':1,'b':2}")),
                 "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
    }

    void idIsUniqueAcrossCollections()
    {
        QCOMPARE(m_ann->send(postRecord("notes", m_id)).status, 201);
        for (const Request &request : {postRecord("tasks", m_id), postEntry(m_id, newId(), "1")})
            QCOMPARE(server::problemCode(m_ann->send(request)), "VALIDATION_FAILED");
        for (const Request &request : {getRecord("tasks", m_id), changeRecord("tasks", m_id, "1", "{}"),
                                       changeRecord("tasks", m_id, "1"), getEntry(m_id),
                                       putEntry(m_id, newId(), "1", "1"), deleteEntry(m_id, newId(), "1")})
            QCOMPARE(server::problemCode(m_ann->send(request)), "ENTRY_NOT_FOUND");
        QCOMPARE(m_ann->send(getRecord("notes", m_id)).header("ETag"), "\"1\"");
    }

    void rejectsInvalidRecord_data()
    {
        QTest::addColumn<QByteArray>("collection");
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<QByteArray>("expectedCode");
        for (const char *name : {"", "Notes", "1st", "a-b", "a%20b", "a23456789012345678901234567890123"})
            QTest::addRow("name '%s'", name) << QByteArray(name) << "{}"_ba
                                             << "INVALID_COLLECTION"_ba;
        const auto invalid = [](const char *name, const QByteArray &fields) {
            QTest::newRow(name) << "notes"_ba << fields << "VALIDATION_FAILED"_ba;
        };
        invalid("not an object", "[]");
        invalid("invalid field name", "{'a b':1}");
        invalid("too large", "{'a':'" + QByteArray(16 * 1024, 'x') + "'}");
        invalid("too deep", "{'a':" + QByteArray(8, '[') + QByteArray(8, ']') + '}');
        invalid("too many values", "{'a':[0" + QByteArray(",0").repeated(298) + "]}");
    }

    void rejectsInvalidRecord()
    {
        QFETCH(const QByteArray, collection);
        QFETCH(const QByteArray, fields);
        const Request invalid = postRecord(collection, m_id, fields);
        QTEST(server::problemCode(m_ann->send(invalid)), "expectedCode");
        Request valid = postRecord("notes", m_id);
        valid.key = invalid.key;
        QCOMPARE(m_ann->send(valid).status, 201);
    }

    void limitsCollectionsPerAccount()
    {
        const TestUser bob(m_server.url());
        const int limit =
            jsonBody(bob.send({.method = "GET", .target = "/v1/config"}))[u"maximumCollections"].toInt();
        for (int i = 0; i < limit; ++i)
            QCOMPARE(bob.send(postRecord('c' + QByteArray::number(i), newId())).status, 201);
        Request request = postRecord("notes", m_id);
        QCOMPARE(server::problemCode(bob.send(request)), "TOO_MANY_COLLECTIONS");
        QCOMPARE(m_ann->send(request).status, 201);
        request.target.replace("notes", "c0");
        QCOMPARE(bob.send(request).status, 201);
    }

    void feedSelectsCollections()
    {
        const TestUser bob(m_server.url());
        QCOMPARE(bob.send(postEntry(newId(), newId(), "1")).status, 201);
        for (const char *collection : {"a_b", "axb", "a", "a_b", "b"})
            QCOMPARE(bob.send(postRecord(collection, newId())).status, 201);

        QByteArray cursor;
        // Reads the next page. Returns the collection of each change, followed by "more" if hasMore is set.
        const auto readPage = [&](const QByteArray &query) {
            const QJsonObject page =
                jsonBody(bob.send({.method = "GET", .target = "/v1/changes?cursor=" + cursor + '&' + query}));
            cursor = page[u"nextCursor"].toString().toLatin1();
            QStringList words;
            for (const QJsonValue &change : page[u"changes"].toArray())
                words.append(change[u"collection"].toString());
            if (page[u"hasMore"].toBool(true))
                words.append(u"more"_s);
            return words.join(u' ').toLatin1();
        };
        QCOMPARE(readPage("limit=1"), "entries");
        QCOMPARE(readPage("limit=1"), "");
        QCOMPARE(readPage("collections=entries"), "");
        // Another set of collections starts from the beginning.
        QCOMPARE(readPage("collections=a_b,entries&limit=2"), "entries a_b more");
        QCOMPARE(readPage("collections=entries%2Ca_b,a_b&limit=1"), "a_b");
        QCOMPARE(readPage("collections=a_b,entries"), "");
        QCOMPARE(readPage("collections=unused&limit=1"), "");
        for (const char *names : {"", "a,", "A"})
            QCOMPARE(server::problemCode(
                         bob.send({.method = "GET", .target = "/v1/changes?collections="_ba + names})),
                     "INVALID_COLLECTION");
    }

private:
    ServerUnderTest m_server;
    std::unique_ptr<TestUser> m_ann;
    QByteArray m_id;
};

DAYBOOK_TEST(TestBlackBoxCollections)

} // namespace daybook::tst_blackboxcollections

#include "tst_blackboxcollections.moc"

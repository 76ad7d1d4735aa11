#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>

namespace daybook::tst_blackboxvalidation {

using namespace Qt::StringLiterals;

namespace {

/// A valid body for `POST /v1/entries` with the placeholder `ID` for the entry ID.
const QByteArray validBody = singleQuotedJson(
    "{'schemaVersion':1,'clientEntryId':'ID','value':1.5,'recordedAt':'2026-01-13T09:10:00+09:00',"
    "'note':'n'}");

} // namespace

/// Verifies that invalid requests are rejected without consuming their idempotency key.
class TestBlackBoxValidation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_ann = std::make_unique<TestUser>(m_server.url()); }

    void validatesBody_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("expectedError"); // the error code, or a pointer to the member

        const auto row = [](const char *name, const char *before, const QByteArray &after, int status,
                            const char *expectedError) {
            QTest::newRow(name) << singleQuotedJson(before) << QByteArray(after).replace('\'', '"') << status
                                << QByteArray(expectedError);
        };
        const auto malformed = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 400, "MALFORMED_JSON");
        };
        malformed("truncated", "'n'}", "'n'");
        malformed("trailing text", "'n'}", "'n'} x");
        malformed("byte order mark", "{'schema", "\357\273\277{'schema");
        malformed("trailing comma", "'n'}", "'n',}");
        malformed("comment", "1.5", "1.5/**/");
        malformed("duplicate member", "'note'", "'value':1,'note'");
        malformed("nested too deeply", "1.5", QByteArray(33, '[') + QByteArray(33, ']'));
        malformed("NaN", "1.5", "NaN");
        malformed("leading zero", "1.5", "01.5");
        malformed("plus sign", "1.5", "+1.5");
        malformed("missing integer part", "1.5", ".5");
        malformed("missing fraction", "1.5", "1.");
        malformed("invalid UTF-8", "'n'", "'\377'");
        malformed("lone surrogate", "'n'", "'\\ud83d'");
        malformed("control character", "'n'", "'\n'");

        const auto invalid = [&row](const char *member, const char *name, const char *before,
                                    const QByteArray &after) { row(name, before, after, 422, member); };
        invalid("/value", "number as string", "1.5", "'1.5'");
        invalid("/value", "null value", "1.5", "null");
        invalid("/value", "four fraction digits", "1.5", "1.5001");
        invalid("/value", "too large", "1.5", "1000000000000");
        invalid("/value", "too small", "1.5", "-1e12");
        invalid("/value", "huge exponent", "1.5", "1e999999999");
        invalid("/recordedAt", "no offset", "00+09:00", "00");
        invalid("/recordedAt", "invalid day", "01-13", "02-30");
        invalid("/recordedAt", "leap second", "10:00+", "59:60+");
        invalid("/recordedAt", "year 10000", "2026", "10000");
        invalid("/recordedAt", "timestamp as number", "'2026-01-13T09:10:00+09:00'", "1768263000");
        invalid("/note", "note too long", "'n'", '\'' + QByteArray(2001, 'n') + '\'');
        invalid("/note", "note is not a string", "'n'", "['n']");
        invalid("/note", "null character", "'n'", "'\\u0000'");
        invalid("/clientEntryId", "invalid ID", "'ID'", "'none'");
        invalid("/unknown", "unknown member", "'note'", "'unknown':1,'note'");
        row("unknown version", "'schemaVersion':1", "'schemaVersion':4", 422, "SCHEMA_VERSION_UNSUPPORTED");
        row("not an object", validBody.constData(), "[]", 422, "VALIDATION_FAILED");
        row("body too large", validBody.constData(), QByteArray(64 * 1024 + 1, ' '), 413,
            "PAYLOAD_TOO_LARGE");

        const auto valid = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 201, "");
        };
        valid("largest value", "1.5", "999999999999.999");
        valid("smallest value", "1.5", "-999999999999.999");
        valid("longest note", "'n'", '\'' + QByteArray("\360\237\230\200").repeated(2000) + '\'');
        valid("date without a time", "T09:10:00+09:00", "");
        valid("required members only", ",'note':'n'", "");
    }

    void validatesBody()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        QFETCH(int, status);
        QFETCH(QByteArray, expectedError);
        const QByteArray key = newId();
        const QByteArray entry = newId();
        QVERIFY(validBody.contains(before));
        const server::RawResponse reply =
            m_ann->send({.target = "/v1/entries",
                         .key = key,
                         .body = QByteArray(validBody).replace(before, after).replace("ID", entry)});
        QVERIFY2(reply.status == status, reply.body);
        const QString member =
            jsonBody(reply)[QLatin1StringView("errors")][0][QLatin1StringView("pointer")].toString();
        if (status != 201)
            QCOMPARE(expectedError.startsWith('/') ? member.toLatin1() : server::problemCode(reply),
                     expectedError);
        if (status != 201)
            verifyKeyIsUnused(key, entry);
    }

    void validatesEntryRecord_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("pointer"); // empty if the record is accepted
        QTest::newRow("label too long")
            << u"'label':'"_s << QString("'label':'"_L1 + QString(65, u'l')) << u"/fields/label"_s;
        QTest::newRow("label is not a string") << u"'label':''"_s << u"'label':1"_s << u"/fields/label"_s;
        QTest::newRow("no date") << u"'date'"_s << u"'day'"_s << u"/fields/date"_s;
        QTest::newRow("time on another date") << u"13T"_s << u"14T"_s << u"/fields"_s;
        QTest::newRow("bare number") << u"{'number':1}"_s << u"1"_s << u"/fields"_s;
        QTest::newRow("unknown field") << u"'label':''"_s << u"'place':{'x':[1]}"_s << QString();
    }

    void validatesEntryRecord()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, pointer);
        Request request = postEntry(newId(), newId(), "1");
        request.body.replace(singleQuotedJson(before.toUtf8()), singleQuotedJson(after.toUtf8()));
        const server::RawResponse reply = m_ann->send(request);
        QCOMPARE(reply.status, pointer.isEmpty() ? 201 : 422);
        QCOMPARE(jsonBody(reply).value(u"errors")[0][u"pointer"].toString(), pointer);
    }

    void validatesIdempotencyKey_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QByteArray>("expectedCode");
        const auto row = [](const char *name, const QByteArray &key, const char *code) {
            QTest::newRow(name) << "Idempotency-Key: " + key + "\r\n" << QByteArray(code);
        };
        const QByteArray unique = newId();
        row("all allowed characters", "aZ09._~:+/=-" + unique, "");
        row("longest", unique + QByteArray(255 - unique.size(), 'a'), "");
        row("quoted", "\"q" + unique + '"', "");
        row("too long", QByteArray(256, 'a'), "IDEMPOTENCY_KEY_INVALID");
        row("empty", "", "IDEMPOTENCY_KEY_INVALID");
        row("empty quoted string", "\"\"", "IDEMPOTENCY_KEY_INVALID");
        row("unbalanced quote", "\"a", "IDEMPOTENCY_KEY_INVALID");
        row("contains space", "a b", "IDEMPOTENCY_KEY_INVALID");
        row("list", "a, b", "IDEMPOTENCY_KEY_INVALID");
        row("not ASCII", "caf\303\251", "IDEMPOTENCY_KEY_INVALID");
        row("duplicate header", "a\r\nidempotency-key: a", "IDEMPOTENCY_KEY_INVALID");
        QTest::newRow("none") << QByteArray() << QByteArray("IDEMPOTENCY_KEY_MISSING");
    }

    void validatesIdempotencyKey()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QByteArray, expectedCode);
        const server::RawResponse reply = m_ann->send({.target = "/v1/entries",
                                                       .body = QByteArray(validBody).replace("ID", newId()),
                                                       .extraHeaders = lines});
        QCOMPARE(reply.status, expectedCode.isEmpty() ? 201 : 400);
        if (!expectedCode.isEmpty())
            QCOMPARE(server::problemCode(reply), expectedCode);
    }

    void rejectsUnsupportedContentType_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::newRow("none") << QByteArray();
        QTest::newRow("text") << QByteArray("text/plain");
        QTest::newRow("form") << QByteArray("application/x-www-form-urlencoded");
        QTest::newRow("unsupported charset") << QByteArray("application/json; charset=latin1");
    }

    void rejectsUnsupportedContentType()
    {
        QFETCH(QByteArray, type);
        const QByteArray key = newId();
        const QByteArray entry = newId();
        const server::RawResponse reply = m_ann->send({.target = "/v1/entries",
                                                       .key = key,
                                                       .body = QByteArray(validBody).replace("ID", entry),
                                                       .contentType = type});
        QCOMPARE(reply.status, 415);
        verifyKeyIsUnused(key, entry);
    }

private:
    /// Verifies that a valid request with \p key is executed and not replayed.
    void verifyKeyIsUnused(const QByteArray &key, const QByteArray &entry)
    {
        const server::RawResponse retry = m_ann->send(
            {.target = "/v1/entries", .key = key, .body = QByteArray(validBody).replace("ID", entry)});
        QCOMPARE(retry.status, 201);
        QCOMPARE(retry.header("Idempotent-Replayed"), "false");
    }

    ServerUnderTest m_server;
    std::unique_ptr<TestUser> m_ann;
};

DAYBOOK_TEST(TestBlackBoxValidation)

} // namespace daybook::tst_blackboxvalidation

#include "tst_blackboxvalidation.moc"

#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>

namespace daybook::tst_blackboxvalidation {

namespace {

/// A body that is accepted, with `ID` in place of the entry's.
const QByteArray validBody = singleQuotedJson(
    "{'schemaVersion':1,'clientEntryId':'ID','value':1.5,'recordedAt':'2026-01-13T09:10:00+09:00',"
    "'category':'c','note':'n'}");

} // namespace

/// What cannot be read is refused, and does not use up the key: the right request may follow under it.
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
        QTest::addColumn<QByteArray>("expectedError"); // the code, or the member at fault

        const auto row = [](const char *name, const char *before, const QByteArray &after, int status,
                            const char *expectedError) {
            QTest::newRow(name) << singleQuotedJson(before) << QByteArray(after).replace('\'', '"') << status
                                << QByteArray(expectedError);
        };
        const auto malformed = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 400, "MALFORMED_JSON");
        };
        malformed("half", "'n'}", "'n'");
        malformed("text behind", "'n'}", "'n'} x");
        malformed("byte order mark", "{'schema", "\357\273\277{'schema");
        malformed("comma at the end", "'n'}", "'n',}");
        malformed("comment", "1.5", "1.5/**/");
        malformed("a member twice", "'note'", "'value':1,'note'");
        malformed("too deep", "1.5", QByteArray(33, '[') + QByteArray(33, ']'));
        malformed("NaN", "1.5", "NaN");
        malformed("zero first", "1.5", "01.5");
        malformed("plus", "1.5", "+1.5");
        malformed("no digit first", "1.5", ".5");
        malformed("no digit last", "1.5", "1.");
        malformed("invalid UTF-8", "'n'", "'\377'");
        malformed("half a surrogate pair", "'n'", "'\\ud83d'");
        malformed("control character", "'n'", "'\n'");

        const auto invalid = [&row](const char *member, const char *name, const char *before,
                                    const QByteArray &after) { row(name, before, after, 422, member); };
        invalid("/value", "number as text", "1.5", "'1.5'");
        invalid("/value", "no number", "1.5", "null");
        invalid("/value", "four fraction digits", "1.5", "1.5001");
        invalid("/value", "too large", "1.5", "1000000000000");
        invalid("/value", "too small", "1.5", "-1e12");
        invalid("/value", "endless exponent", "1.5", "1e999999999");
        invalid("/recordedAt", "no offset", "00+09:00", "00");
        invalid("/recordedAt", "no such day", "01-13", "02-30");
        invalid("/recordedAt", "leap second", "10:00+", "59:60+");
        invalid("/recordedAt", "year 10000", "2026", "10000");
        invalid("/recordedAt", "no time", "'2026-01-13T09:10:00+09:00'", "1768263000");
        invalid("/category", "too long a category", "'c'", '\'' + QByteArray(65, 'c') + '\'');
        invalid("/note", "too long a note", "'n'", '\'' + QByteArray(2001, 'n') + '\'');
        invalid("/note", "no text", "'n'", "['n']");
        invalid("/note", "null character", "'n'", "'\\u0000'");
        invalid("/clientEntryId", "no id", "'ID'", "'none'");
        invalid("/unknown", "unknown member", "'note'", "'unknown':1,'note'");
        row("unknown version", "'schemaVersion':1", "'schemaVersion':2", 422, "SCHEMA_VERSION_UNSUPPORTED");
        row("no object", validBody.constData(), "[]", 422, "VALIDATION_FAILED");
        row("too much", validBody.constData(), QByteArray(64 * 1024 + 1, ' '), 413, "PAYLOAD_TOO_LARGE");

        const auto valid = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 201, "");
        };
        valid("largest value", "1.5", "999999999999.999");
        valid("smallest value", "1.5", "-999999999999.999");
        valid("longest category", "'c'", '\'' + QByteArray("\360\237\230\200").repeated(64) + '\'');
        valid("longest note", "'n'", '\'' + QByteArray("\360\237\230\200").repeated(2000) + '\'');
        valid("only what is needed", ",'category':'c','note':'n'", "");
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
        const server::RawResponse reply = m_ann->send(
            {.key = key, .body = QByteArray(validBody).replace(before, after).replace("ID", entry)});
        QVERIFY2(reply.status == status, reply.body);
        const QString member =
            jsonBody(reply)[QLatin1StringView("errors")][0][QLatin1StringView("pointer")].toString();
        if (status != 201)
            QCOMPARE(expectedError.startsWith('/') ? member.toLatin1() : server::problemCode(reply),
                     expectedError);
        if (status != 201)
            verifyKeyIsUnused(key, entry);
    }

    void validatesIdempotencyKey_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QByteArray>("expectedCode");
        const auto row = [](const char *name, const QByteArray &key, const char *code) {
            QTest::newRow(name) << "Idempotency-Key: " + key + "\r\n" << QByteArray(code);
        };
        const QByteArray unique = newId();
        row("every character", "aZ09._~:+/=-" + unique, "");
        row("longest", unique + QByteArray(255 - unique.size(), 'a'), "");
        row("in quotes", "\"q" + unique + '"', "");
        row("too long", QByteArray(256, 'a'), "IDEMPOTENCY_KEY_INVALID");
        row("empty", "", "IDEMPOTENCY_KEY_INVALID");
        row("empty in quotes", "\"\"", "IDEMPOTENCY_KEY_INVALID");
        row("half in quotes", "\"a", "IDEMPOTENCY_KEY_INVALID");
        row("with a blank", "a b", "IDEMPOTENCY_KEY_INVALID");
        row("a list", "a, b", "IDEMPOTENCY_KEY_INVALID");
        row("not ASCII", "caf\303\251", "IDEMPOTENCY_KEY_INVALID");
        row("two lines", "a\r\nidempotency-key: a", "IDEMPOTENCY_KEY_INVALID");
        QTest::newRow("none") << QByteArray() << QByteArray("IDEMPOTENCY_KEY_MISSING");
    }

    void validatesIdempotencyKey()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QByteArray, expectedCode);
        const server::RawResponse reply =
            m_ann->send({.body = QByteArray(validBody).replace("ID", newId()), .extraHeaders = lines});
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
        QTest::newRow("another encoding") << QByteArray("application/json; charset=latin1");
    }

    void rejectsUnsupportedContentType()
    {
        QFETCH(QByteArray, type);
        const QByteArray key = newId();
        const QByteArray entry = newId();
        const server::RawResponse reply = m_ann->send(
            {.key = key, .body = QByteArray(validBody).replace("ID", entry), .contentType = type});
        QCOMPARE(reply.status, 415);
        verifyKeyIsUnused(key, entry);
    }

private:
    /// The right request under \p key is executed, not replayed.
    void verifyKeyIsUnused(const QByteArray &key, const QByteArray &entry)
    {
        const server::RawResponse retry =
            m_ann->send({.key = key, .body = QByteArray(validBody).replace("ID", entry)});
        QCOMPARE(retry.status, 201);
        QCOMPARE(retry.header("Idempotent-Replayed"), "false");
    }

    ServerUnderTest m_server;
    std::unique_ptr<TestUser> m_ann;
};

DAYBOOK_TEST(TestBlackBoxValidation)

} // namespace daybook::tst_blackboxvalidation

#include "tst_blackboxvalidation.moc"

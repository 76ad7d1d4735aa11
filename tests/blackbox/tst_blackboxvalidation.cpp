#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>

namespace daybook::tst_blackboxvalidation {

namespace {

/// A body that is accepted, with `ID` in place of the entry's.
const QByteArray good =
    json("{'schemaVersion':1,'clientEntryId':'ID','value':1.5,'recordedAt':'2026-01-13T09:10:00+09:00',"
         "'category':'c','note':'n'}");

} // namespace

/// What cannot be read is refused, and does not use up the key: the right request may follow under it.
class RequestsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_ann = std::make_unique<Somebody>(m_subject.url()); }

    void bodies_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("said"); // the code, or the member at fault

        const auto row = [](const char *name, const char *before, const QByteArray &after, int status,
                            const char *said) {
            QTest::newRow(name) << json(before) << QByteArray(after).replace('\'', '"') << status
                                << QByteArray(said);
        };
        const auto noJson = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 400, "MALFORMED_JSON");
        };
        noJson("half", "'n'}", "'n'");
        noJson("text behind", "'n'}", "'n'} x");
        noJson("byte order mark", "{'schema", "\357\273\277{'schema");
        noJson("comma at the end", "'n'}", "'n',}");
        noJson("comment", "1.5", "1.5/**/");
        noJson("a member twice", "'note'", "'value':1,'note'");
        noJson("too deep", "1.5", QByteArray(33, '[') + QByteArray(33, ']'));
        noJson("NaN", "1.5", "NaN");
        noJson("zero first", "1.5", "01.5");
        noJson("plus", "1.5", "+1.5");
        noJson("no digit first", "1.5", ".5");
        noJson("no digit last", "1.5", "1.");
        noJson("invalid UTF-8", "'n'", "'\377'");
        noJson("half a surrogate pair", "'n'", "'\\ud83d'");
        noJson("control character", "'n'", "'\n'");

        const auto fault = [&row](const char *member, const char *name, const char *before,
                                  const QByteArray &after) { row(name, before, after, 422, member); };
        fault("/value", "number as text", "1.5", "'1.5'");
        fault("/value", "no number", "1.5", "null");
        fault("/value", "four fraction digits", "1.5", "1.5001");
        fault("/value", "too large", "1.5", "1000000000000");
        fault("/value", "too small", "1.5", "-1e12");
        fault("/value", "endless exponent", "1.5", "1e999999999");
        fault("/recordedAt", "no offset", "00+09:00", "00");
        fault("/recordedAt", "no such day", "01-13", "02-30");
        fault("/recordedAt", "leap second", "10:00+", "59:60+");
        fault("/recordedAt", "year 10000", "2026", "10000");
        fault("/recordedAt", "no time", "'2026-01-13T09:10:00+09:00'", "1768263000");
        fault("/category", "too long a category", "'c'", '\'' + QByteArray(65, 'c') + '\'');
        fault("/note", "too long a note", "'n'", '\'' + QByteArray(2001, 'n') + '\'');
        fault("/note", "no text", "'n'", "['n']");
        fault("/note", "null character", "'n'", "'\\u0000'");
        fault("/clientEntryId", "no id", "'ID'", "'none'");
        fault("/unknown", "unknown member", "'note'", "'unknown':1,'note'");
        row("unknown version", "'schemaVersion':1", "'schemaVersion':2", 422, "SCHEMA_VERSION_UNSUPPORTED");
        row("no object", good.constData(), "[]", 422, "VALIDATION_FAILED");
        row("too much", good.constData(), QByteArray(64 * 1024 + 1, ' '), 413, "PAYLOAD_TOO_LARGE");

        const auto fine = [&row](const char *name, const char *before, const QByteArray &after) {
            row(name, before, after, 201, "");
        };
        fine("largest value", "1.5", "999999999999.999");
        fine("smallest value", "1.5", "-999999999999.999");
        fine("longest category", "'c'", '\'' + QByteArray("\360\237\230\200").repeated(64) + '\'');
        fine("longest note", "'n'", '\'' + QByteArray("\360\237\230\200").repeated(2000) + '\'');
        fine("only what is needed", ",'category':'c','note':'n'", "");
    }

    void bodies()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        QFETCH(int, status);
        QFETCH(QByteArray, said);
        const QByteArray key = newId();
        const QByteArray entry = newId();
        QVERIFY(good.contains(before));
        const Reply reply =
            m_ann->ask({.key = key, .body = QByteArray(good).replace(before, after).replace("ID", entry)});
        QVERIFY2(reply.status == status, reply.body);
        const QString member =
            objectIn(reply)[QLatin1StringView("errors")][0][QLatin1StringView("pointer")].toString();
        if (status != 201)
            QCOMPARE(said.startsWith('/') ? member.toLatin1() : code(reply), said);
        if (status != 201)
            expectFresh(key, entry);
    }

    void keys_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QByteArray>("refusal");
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

    void keys()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QByteArray, refusal);
        const Reply reply = m_ann->ask({.body = QByteArray(good).replace("ID", newId()), .lines = lines});
        QCOMPARE(reply.status, refusal.isEmpty() ? 201 : 400);
        if (!refusal.isEmpty())
            QCOMPARE(code(reply), refusal);
    }

    void contentTypes_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::newRow("none") << QByteArray();
        QTest::newRow("text") << QByteArray("text/plain");
        QTest::newRow("form") << QByteArray("application/x-www-form-urlencoded");
        QTest::newRow("another encoding") << QByteArray("application/json; charset=latin1");
    }

    void contentTypes()
    {
        QFETCH(QByteArray, type);
        const QByteArray key = newId();
        const QByteArray entry = newId();
        const Reply reply =
            m_ann->ask({.key = key, .body = QByteArray(good).replace("ID", entry), .type = type});
        QCOMPARE(reply.status, 415);
        expectFresh(key, entry);
    }

private:
    /// The right request under \p key is executed, not replayed.
    void expectFresh(const QByteArray &key, const QByteArray &entry)
    {
        const Reply right = m_ann->ask({.key = key, .body = QByteArray(good).replace("ID", entry)});
        QCOMPARE(right.status, 201);
        QCOMPARE(right.header("Idempotent-Replayed"), "false");
    }

    Subject m_subject;
    std::unique_ptr<Somebody> m_ann;
};

DAYBOOK_TEST(RequestsTest)

} // namespace daybook::tst_blackboxvalidation

#include "tst_blackboxvalidation.moc"

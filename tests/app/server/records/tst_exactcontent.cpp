#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_exactcontent {

/// Tests that numbers and text are either stored exactly or rejected.
class TestExactContent : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void r14_preservesExactNumbers_data();
    void r14_preservesExactNumbers();
    void r15_rejectsUnstorableCharacters_data();
    void r15_rejectsUnstorableCharacters();
    void r15_validatesAccountText_data();
    void r15_validatesAccountText();
};

void TestExactContent::r14_preservesExactNumbers_data()
{
    QTest::addColumn<QByteArray>("sent");
    QTest::addColumn<QByteArray>("stored"); // empty if rejected
    const auto row = [](const char *sent, const char *stored) {
        QTest::newRow(sent) << QByteArray(sent) << QByteArray(stored);
    };
    row("0.1", "0.1");
    row("0.07", "0.07");
    row("1.00", "1");
    row("100000000.00000001", "");
    row("9007199254740993", "");
    row("0.1234567890123456789", "");
    row("-0", "0");
    row("-0.070", "-0.07");
    row("999999999999.999", "999999999999.999");
    row("999999999999.9990", "999999999999.999");
    row("1000000000000", "");
    row("7e-2", "0.07");
    row("700000000000000000000e-22", "0.07");
    row("1e400", "");
    row("1e-400", "");
    row("0e99999999999", "");
}

/// The value must survive five round trips.
void TestExactContent::r14_preservesExactNumbers()
{
    QFETCH(const QByteArray, sent);
    QFETCH(const QByteArray, stored);

    if (stored.isEmpty()) {
        m_service->runSteps(
            {create("k", sent).expect(422, "VALIDATION_FAILED"), read().expect(404, "ENTRY_NOT_FOUND")});
        return;
    }
    const QByteArray member = "\"number\":" + stored + "}";
    QVERIFY(m_service->send(m_service->request(create("k", sent))).body.contains(member));
    for (int version = 1; version <= 5; ++version) {
        const QByteArray number = QByteArray::number(version);
        const ServerResponse updateResponse =
            m_service->send(m_service->request(update("k" + number, '"' + number + '"', stored)));
        QVERIFY2(updateResponse.body.contains(member), updateResponse.body);
        QCOMPARE(m_service->send(m_service->request(read())).body, updateResponse.body);
    }
}

void TestExactContent::r15_rejectsUnstorableCharacters_data()
{
    QTest::addColumn<QByteArray>("text"); // between the quotes
    QTest::addColumn<QByteArray>("code"); // empty if accepted
    const auto row = [](const char *name, const QByteArray &text, const char *code) {
        QTest::newRow(name) << text << QByteArray(code);
    };
    row("U+0000", "a\\u0000b", "VALIDATION_FAILED");
    row("null byte", QByteArray("a\0b", 3), "MALFORMED_JSON");
    row("lone high surrogate", "a\\ud800b", "MALFORMED_JSON");
    row("lone low surrogate", "a\\udc00b", "MALFORMED_JSON");
    row("lone surrogate in UTF-8",
        "a\xED\xA0\x80"
        "b",
        "MALFORMED_JSON");
    row("truncated UTF-8", "a\xC3", "MALFORMED_JSON");
    row("U+FFFF", "a\\uffffb", "VALIDATION_FAILED");
    row("U+0007", "a\\u0007b", "");
    row("unescaped control character",
        "a\x07"
        "b",
        "MALFORMED_JSON");
    row("supplementary character",
        "a\xF0\x9F\x8C\xB1"
        "b",
        "");
    row("leading U+FEFF",
        "\xEF\xBB\xBF"
        "ab",
        "");
}

void TestExactContent::r15_rejectsUnstorableCharacters()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QByteArray, code);

    for (const QByteArray member : {"note", "label"}) {
        Step step = create("k-" + member, "1", member == "note" ? entryOne : entryTwo);
        step.body.replace('"' + member + "\":\"\"", '"' + member + "\":\"" + text + '"');
        QVERIFY(step.body.contains(text));
        const int errorStatus = code == "VALIDATION_FAILED" ? 422 : 400;
        m_service->runSteps(
            {code.isEmpty() ? step.expect(201, "\"1\"", "false") : step.expect(errorStatus, code)});
        if (code.isEmpty())
            QVERIFY(
                m_service->send(m_service->request(read(step.body.contains(entryOne) ? entryOne : entryTwo)))
                    .body.contains('"' + member + "\":\"" + text + '"'));
    }
}

void TestExactContent::r15_validatesAccountText_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QByteArray>("body"); // %1 is the text
    QTest::newRow("user name") << QByteArray("/v1/accounts")
                               << QByteArray(R"({"username":"%1","password":"a long secret"})");
    QTest::newRow("password") << QByteArray("/v1/accounts")
                              << QByteArray(R"({"username":"carl","password":"%1"})");
    QTest::newRow("display name")
        << QByteArray("/v1/accounts")
        << QByteArray(R"({"username":"carl","password":"a long secret","displayName":"%1"})");
    QTest::newRow("device name")
        << QByteArray("/v1/sessions")
        << QByteArray(
               R"({"username":"ann","password":"a long secret","protocolVersion":3,"deviceName":"%1"})");
    QTest::newRow("user name at sign-in")
        << QByteArray("/v1/sessions") << QByteArray(R"({"username":"%1","password":"a long secret"})");
    QTest::newRow("refresh token") << QByteArray("/v1/sessions/refresh")
                                   << QByteArray(R"({"refreshToken":"%1"})");
}

void TestExactContent::r15_validatesAccountText()
{
    QFETCH(const QByteArray, target);
    QFETCH(QByteArray, body);
    const auto status = [&](const QByteArray &text) {
        return m_service->send(jsonRequest("POST", target, QByteArray(body).replace("%1", text))).status;
    };
    QCOMPARE(status("long enough\\u0000"), 422);
    QCOMPARE(status("long enough\\ud800"), 400);
}

DAYBOOK_TEST(TestExactContent)

} // namespace daybook::server::tst_exactcontent

#include "tst_exactcontent.moc"

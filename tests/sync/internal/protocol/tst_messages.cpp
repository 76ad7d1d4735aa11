#include "sync/internal/protocol/configmessages.h"
#include "sync/internal/protocol/recordmessages.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_messages {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto id = "4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12";

RecordId entryId() { return *RecordId::fromString(QString::fromLatin1(id)); }
Instant instant(std::string_view text) { return OffsetDateTime::fromRfc3339(text)->instant; }

Fields sampleFields()
{
    return sampleOf("-0.25", "2026-01-13T09:10:00.5+09:00", u"weight"_s, u"line\n\"two\" 😀"_s);
}

RecordResource sampleEntry()
{
    return {entryId(), 3, sampleFields(), instant("2026-01-13T00:10:01Z"),
            instant("2026-01-13T00:10:02.007Z")};
}

/// Decodes and checks \p body like the server.
Decoded<RecordRequest> decodeCreate(const QByteArray &body)
{
    TRY_ASSIGN(const RecordRequest request,
               decodeRecordRequest(sampleCollection(), OperationType::Create, body));
    if (const auto problem = checkRecordRequest(sampleCollection(), request))
        return *problem;
    return request;
}

Decoded<RecordRequest> decodeUpdate(const QByteArray &body)
{
    return decodeRecordRequest(sampleCollection(), OperationType::Update, body);
}

QByteArray encodeSample(OperationType type) { return encodeRecordRequest({type, entryId(), sampleFields()}); }

/// Returns the body of a create with the comma-separated \p fields, followed by \p otherMembers.
QByteArray createBody(const QByteArray &fields, const QByteArray &otherMembers = {})
{
    return "{\"schemaVersion\":2,\"id\":\"" + QByteArray(id) + "\",\"fields\":{" + fields + '}' +
           otherMembers + '}';
}

QByteArray sampleMembers(const QByteArray &value = "120",
                         const QByteArray &recordedAt = "2026-01-13T09:10:00+09:00")
{
    return "\"value\":" + value + ",\"recordedAt\":\"" + recordedAt + "\"";
}

QByteArray bodyWithVersion(const QByteArray &version)
{
    return createBody(sampleMembers()).replace("Version\":2", "Version\":" + version);
}

template<typename T>
QStringList errorPointers(const Decoded<T> &decoded)
{
    QStringList pointers;
    if (!decoded)
        for (const ValidationError &member : decoded.error().errors)
            pointers.append(member.pointer);
    return pointers;
}

template<typename T>
std::optional<ProblemCode> problemCode(const Decoded<T> &decoded)
{
    return decoded ? std::nullopt : std::optional(decoded.error().code);
}

} // namespace

/// Tests requests and responses. See also tst_recordmessages.cpp.
class TestMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void encodesEntryRequests();
    void entryRequestsRoundTrip();
    void absentAndNullStringsAreEmpty();
    void acceptsValuesAtLimits();
    void rejectsInvalidEntryRequests_data();
    void rejectsInvalidEntryRequests();
    void reportsAllValidationErrors();
    void limitsValidationErrorCount();
    void updateRejectsId();
    void encodesEntries();
    void entriesRoundTrip();
    void rejectsInvalidEntryResponses_data();
    void rejectsInvalidEntryResponses();
    void receiptsRoundTrip();
    void rejectsInvalidReceipts_data();
    void rejectsInvalidReceipts();
    void accountRequestsRoundTrip();
    void validatesSignUp_data();
    void validatesSignUp();
    void signInChecksOnlyMaximumLengths();
    void rejectsInvalidSessionRequests();
    void refusesOtherMajorVersion_data();
    void refusesOtherMajorVersion();
    void sessionsRoundTrip();
    void rejectsInvalidSessions_data();
    void rejectsInvalidSessions();
    void encodesConfig();
    void responsesMayContainUnknownMembers();
};

void TestMessages::encodesEntryRequests()
{
    const QByteArray fields = R"("fields":{"category":"weight","note":"line\n\"two\" 😀",)"
                              R"("recordedAt":"2026-01-13T09:10:00.500+09:00","value":-0.25}})";
    const QByteArray createStart = R"({"schemaVersion":2,"id":"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12",)";
    const QByteArray updateStart = R"({"schemaVersion":2,)";
    QCOMPARE(encodeSample(OperationType::Create), createStart + fields);
    QCOMPARE(encodeSample(OperationType::Update), updateStart + fields);
}

void TestMessages::entryRequestsRoundTrip()
{
    const auto create = decodeCreate(encodeSample(OperationType::Create));
    QVERIFY(create);
    QCOMPARE(*create, (RecordRequest{OperationType::Create, entryId(), sampleFields()}));
    const auto update = decodeUpdate(encodeSample(OperationType::Update));
    QVERIFY(update);
    QCOMPARE(*update, (RecordRequest{OperationType::Update, {}, sampleFields()}));
}

void TestMessages::absentAndNullStringsAreEmpty()
{
    for (const char *texts : {"", R"(,"category":null,"note":null)", R"(,"category":"","note":"")"}) {
        const auto request = decodeCreate(createBody(sampleMembers() + texts));
        QVERIFY(request);
        QCOMPARE(request->fields.names(), QStringList({u"recordedAt"_s, u"value"_s}));
        QCOMPARE(request->fields.get<Decimal>(u"value"_s).thousandths(), 120'000);
    }
}

void TestMessages::acceptsValuesAtLimits()
{
    for (const char *value : {"999999999999.999", "-999999999999.9990000", "999999999999999e-3", "1e11",
                              "0.001", "1000000000000000e-4", "0e9999", "-0"})
        QVERIFY2(!problemCode(decodeCreate(createBody(sampleMembers(value)))), value);
    for (const char *time :
         {"0001-01-01T00:00:00Z", "9999-12-31T23:59:59.999999999Z", "2024-02-29T12:00:00-23:59"})
        QVERIFY2(!problemCode(decodeCreate(createBody(sampleMembers("1", time)))), time);
    // Lengths are in code points, not bytes or UTF-16 units.
    const QByteArray texts = ",\"category\":\"" + QByteArray("😀").repeated(64) + "\",\"note\":\"" +
                             QByteArray("日").repeated(2000) + '"';
    QVERIFY(!problemCode(decodeCreate(createBody(sampleMembers() + texts))));
    QVERIFY(!problemCode(decodeCreate(bodyWithVersion("2.0"))));
}

void TestMessages::rejectsInvalidEntryRequests_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<ProblemCode>("code");
    QTest::addColumn<QStringList>("pointers");
    const auto row = [](const char *name, const QByteArray &body, const QStringList &pointers) {
        QTest::newRow(name) << body << ProblemCode::ValidationFailed << pointers;
    };
    const auto value = [row](const char *text) {
        row(text, createBody(sampleMembers(text)), {u"/fields/value"_s});
    };
    const auto time = [row](const char *text) {
        row(text, createBody(sampleMembers("1", text)), {u"/fields/recordedAt"_s});
    };
    const auto otherSchema = [](const char *version) {
        QTest::addRow("schema %s", version)
            << bodyWithVersion(version) << ProblemCode::SchemaVersionUnsupported
            << QStringList(u"/schemaVersion"_s);
    };

    QTest::newRow("not JSON") << QByteArray("{") << ProblemCode::MalformedJson << QStringList();
    QTest::newRow("duplicate member")
        << createBody(sampleMembers() + R"(,"value":120)") << ProblemCode::MalformedJson << QStringList();
    otherSchema("0");
    otherSchema("1");
    otherSchema("3");
    otherSchema("1.5");
    otherSchema("-1");
    otherSchema("1e300");
    QTest::newRow("newer schema with unknown members")
        << QByteArray(R"({"schemaVersion":4,"amount":1})") << ProblemCode::SchemaVersionUnsupported
        << QStringList(u"/schemaVersion"_s);

    for (const char *json : {"[]", "null", "1", "\"x\"", "true"})
        row(QByteArray("body ").append(json).constData(), json, {QString()});
    row("no schemaVersion", createBody(sampleMembers()).replace("\"schemaVersion\":2,", ""),
        {u"/schemaVersion"_s});
    row("schemaVersion is a string", bodyWithVersion("\"2\""), {u"/schemaVersion"_s});
    row("schemaVersion is null", bodyWithVersion("null"), {u"/schemaVersion"_s});

    row("no value", createBody(R"("recordedAt":"2026-01-13T09:10:00Z")"), {u"/fields/value"_s});
    for (const char *text : {"null", "\"120\"", "true", "[120]", "{}", "0.0001", "1.2345", "1000000000000",
                             "-999999999999.9991", "1e12", "1e-4", "1e400", "1e99999999999"})
        value(text);

    row("no recordedAt", createBody(R"("value":1)"), {u"/fields/recordedAt"_s});
    row("recordedAt is a number", createBody(R"("value":1,"recordedAt":1)"), {u"/fields/recordedAt"_s});
    for (const char *text :
         {"", "yesterday", "2026-01-13", "2026-01-13T09:10:00", "2026-01-13 09:10:00Z",
          "2026-02-29T00:00:00Z", "2026-01-13T24:00:00Z", "2026-06-30T23:59:60Z", "0001-01-01T00:00:00+00:01",
          "9999-12-31T23:59:59-00:01", "2026-01-13T09:10:00+24:00"})
        time(text);

    for (const char *invalidId :
         {"1", "{4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12}", "00000000-0000-0000-0000-000000000000"})
        row(invalidId, createBody(sampleMembers()).replace(id, invalidId), {u"/id"_s});
    row("category too long",
        createBody(sampleMembers() + ",\"category\":\"" + QByteArray("😀").repeated(65) + '"'),
        {u"/fields/category"_s});
    row("note too long", createBody(sampleMembers() + ",\"note\":\"" + QByteArray("a").repeated(2001) + '"'),
        {u"/fields/note"_s});
    row("U+0000 in note", createBody(sampleMembers() + R"(,"note":"a\u0000")"), {u"/fields/note"_s});
    row("U+FFFE in note", createBody(sampleMembers() + R"(,"note":"a\uFFFE")"), {u"/fields/note"_s});
    row("U+FFFF in category", createBody(sampleMembers() + ",\"category\":\"\xEF\xBF\xBF\""),
        {u"/fields/category"_s});
    row("U+0000 in category", createBody(sampleMembers() + R"(,"category":"\u0000")"),
        {u"/fields/category"_s});
    row("note is a number", createBody(sampleMembers() + R"(,"note":1)"), {u"/fields/note"_s});
    row("category is an object", createBody(sampleMembers() + R"(,"category":{})"), {u"/fields/category"_s});

    row("unknown member", createBody(sampleMembers(), R"(,"colour":"red")"), {u"/colour"_s});
    row("unknown member, null", createBody(sampleMembers(), R"(,"colour":null)"), {u"/colour"_s});
    row("member in another case", createBody(sampleMembers(), R"(,"Note":"")"), {u"/Note"_s});
    row("name needs JSON Pointer escaping", createBody(sampleMembers(), R"(,"a/b~c":1)"), {u"/a~1b~0c"_s});
    row("empty name", createBody(sampleMembers(), R"(,"":1)"), {u"/"_s});
    row("field at the top level", createBody(sampleMembers(), R"(,"label":"a")"), {u"/label"_s});
    row("server-assigned version", createBody(sampleMembers(), R"(,"version":1)"), {u"/version"_s});
}

void TestMessages::rejectsInvalidEntryRequests()
{
    QFETCH(QByteArray, body);
    QFETCH(ProblemCode, code);
    QFETCH(QStringList, pointers);
    const auto decodeResult = decodeCreate(body);
    QCOMPARE(problemCode(decodeResult), std::optional(code));
    QCOMPARE(errorPointers(decodeResult), pointers);
}

void TestMessages::reportsAllValidationErrors()
{
    const auto decodeResult = decodeCreate(R"({"schemaVersion":2,"fields":2,"more":3})");
    QCOMPARE(errorPointers(decodeResult), QStringList({u"/id"_s, u"/fields"_s, u"/more"_s}));
}

void TestMessages::limitsValidationErrorCount()
{
    QByteArray members;
    for (int i = 0; i < 50; ++i)
        members += ",\"m" + QByteArray::number(i) + "\":0";
    QCOMPARE(errorPointers(decodeCreate(createBody(sampleMembers(), members))).size(), 32);
}

void TestMessages::updateRejectsId()
{
    QCOMPARE(errorPointers(decodeUpdate(createBody(sampleMembers()))), QStringList(u"/id"_s));
}

void TestMessages::encodesEntries()
{
    const QByteArray expected =
        R"({"id":"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12","version":3,)"
        R"("fields":{"category":"weight","note":"line\n\"two\" 😀",)"
        R"("recordedAt":"2026-01-13T09:10:00.500+09:00","value":-0.25},"createdAt":"2026-01-13T00:10:01Z",)"
        R"("updatedAt":"2026-01-13T00:10:02.007Z"})";
    QCOMPARE(encodeRecord(sampleEntry()), expected);
}

void TestMessages::entriesRoundTrip()
{
    QCOMPARE(decodeRecord(sampleCollection(), encodeRecord(sampleEntry())), std::optional(sampleEntry()));
}

void TestMessages::rejectsInvalidEntryResponses_data()
{
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    const auto row = [](const char *from, const char *to) {
        QTest::addRow("%s -> %s", from, to) << QByteArray(from) << QByteArray(to);
    };
    row(id, "4dd2eacd");
    row("fields", "content");
    row(R"("version":3)", R"("version":0)");
    row(R"("version":3)", R"("version":-3)");
    row(R"("version":3)", R"("version":3.5)");
    row(R"("version":3)", R"("version":"3")");
    row(R"("version":3)", R"("version":1e300)");
    row(R"("version":3)", R"("version":3,"version":3)");
    row("-0.25", "-0.2501");
    row("-0.25", "\"-0.25\"");
    row("-0.25", "1e15");
    row("2026-01-13T09:10:00.500+09:00", "2026-01-13T09:10:00.500");
    row(R"("category":"weight")", R"("category":1)");
    row("weight", R"(\u0000)");
    row("}", "} ,");
    row("}", "");
}

void TestMessages::rejectsInvalidEntryResponses()
{
    QFETCH(QByteArray, from);
    QFETCH(QByteArray, to);
    QByteArray body = encodeRecord(sampleEntry());
    QVERIFY(body.contains(from));
    body.replace(from, to);
    const auto record = decodeRecord(sampleCollection(), body);
    QVERIFY(!record || !sampleCollection().check(record->fields));
}

void TestMessages::receiptsRoundTrip()
{
    for (const auto type : {OperationType::Create, OperationType::Update, OperationType::Delete}) {
        const Receipt receipt{
            201, type, entryId(), 1, instant("2026-01-13T00:10:01Z"), instant("2026-02-12T00:10:01Z")};
        QCOMPARE(decodeReceipt(encodeReceipt(receipt)), std::optional(receipt));
    }
    // The receipt of a rejected operation has version 0.
    const Receipt rejectionReceipt{404, OperationType::Delete,           entryId(),
                                   0,   instant("2026-01-13T00:10:01Z"), Instant()};
    QCOMPARE(decodeReceipt(encodeReceipt(rejectionReceipt)), std::optional(rejectionReceipt));
    const QByteArray expected =
        R"({"state":"completed","status":404,"operationType":"DELETE_ENTRY",)"
        R"("clientEntryId":"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12","version":0,)"
        R"("completedAt":"2026-01-13T00:10:01Z","responseExpiresAt":"1970-01-01T00:00:00Z"})";
    QCOMPARE(encodeReceipt(rejectionReceipt), expected);
}

void TestMessages::rejectsInvalidReceipts_data()
{
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    const auto row = [](const char *from, const char *to) {
        QTest::addRow("%s -> %s", from, to) << QByteArray(from) << QByteArray(to);
    };
    row(R"("completed")", R"("running")");
    row("201", "99");
    row("201", "600");
    row("CREATE_ENTRY", "MOVE_ENTRY");
    row("CREATE_ENTRY", "create_entry");
    row(R"("version":1)", R"("version":-1)");
    row(R"("version":1)", R"("other":1)");
}

void TestMessages::rejectsInvalidReceipts()
{
    QFETCH(QByteArray, from);
    QFETCH(QByteArray, to);
    QByteArray body = encodeReceipt({201, OperationType::Create, entryId(), 1,
                                     instant("2026-01-13T00:10:01Z"), instant("2026-02-12T00:10:01Z")});
    QVERIFY(body.contains(from));
    body.replace(from, to);
    QCOMPARE(decodeReceipt(body), std::nullopt);
}

void TestMessages::accountRequestsRoundTrip()
{
    const SignUpRequest signUp{u"Zoë"_s, u"pass word\n\"8\""_s, u"Zoë B."_s};
    QCOMPARE(*decodeSignUp(encodeSignUp(signUp)), signUp);
    const SignInRequest signIn{u"Zoë"_s, u"pass word"_s, u"desk"_s};
    QCOMPARE(*decodeSignIn(encodeSignIn(signIn)), signIn);
    QCOMPARE(*decodeRefresh(encodeRefresh(u"token"_s)), u"token"_s);
    const AccountResource account{u"12"_s, u"zoe"_s, QString()};
    QCOMPARE(decodeAccount(encodeAccount(account)), std::optional(account));

    const auto bare = decodeSignUp(R"({"username":"a","password":"12345678"})");
    QCOMPARE(bare->displayName, QString());
}

void TestMessages::validatesSignUp_data()
{
    QTest::addColumn<SignUpRequest>("request");
    QTest::addColumn<QStringList>("pointers");
    const auto row = [](const char *name, const SignUpRequest &request, const QString &pointer) {
        QTest::newRow(name) << request << (pointer.isEmpty() ? QStringList() : QStringList(pointer));
    };
    row("shortest", {u"a"_s, u"😀"_s.repeated(8), {}}, {});
    row("longest", {u"😀"_s.repeated(64), u"x"_s.repeated(256), u"x"_s.repeated(64)}, {});
    row("no username", {{}, u"12345678"_s, {}}, u"/username"_s);
    row("username too long", {u"x"_s.repeated(65), u"12345678"_s, {}}, u"/username"_s);
    row("space in username", {u"a b"_s, u"12345678"_s, {}}, u"/username"_s);
    row("wide space in username", {u"a\u3000"_s, u"12345678"_s, {}}, u"/username"_s);
    row("control character in username", {u"a\u001B"_s, u"12345678"_s, {}}, u"/username"_s);
    row("password too short", {u"a"_s, u"😀"_s.repeated(7), {}}, u"/password"_s);
    row("password too long", {u"a"_s, u"x"_s.repeated(257), {}}, u"/password"_s);
    row("U+0000 in password",
        {u"a"_s,
         QString(u"1234567\0"
                 "8"_s),
         {}},
        u"/password"_s);
    row("display name too long", {u"a"_s, u"12345678"_s, u"x"_s.repeated(65)}, u"/displayName"_s);
}

void TestMessages::validatesSignUp()
{
    QFETCH(SignUpRequest, request);
    QFETCH(QStringList, pointers);
    QCOMPARE(errorPointers(decodeSignUp(encodeSignUp(request))), pointers);
}

void TestMessages::signInChecksOnlyMaximumLengths()
{
    QVERIFY(!problemCode(decodeSignIn(encodeSignIn({u"no such name"_s, u"short"_s, {}}))));
    QCOMPARE(errorPointers(decodeSignIn(
                 encodeSignIn({u"x"_s.repeated(65), u"x"_s.repeated(257), u"x"_s.repeated(65)}))),
             QStringList({u"/username"_s, u"/password"_s, u"/deviceName"_s}));
}

void TestMessages::rejectsInvalidSessionRequests()
{
    QCOMPARE(problemCode(decodeSignIn("[")), std::optional(ProblemCode::MalformedJson));
    QCOMPARE(errorPointers(decodeSignIn("{}")), QStringList({u"/username"_s, u"/password"_s}));
    QCOMPARE(errorPointers(decodeSignUp("{}")), QStringList({u"/username"_s, u"/password"_s}));
    const QByteArray twoErrors = R"({"refreshToken":1,"x":2})";
    QCOMPARE(errorPointers(decodeRefresh(twoErrors)), QStringList({u"/refreshToken"_s, u"/x"_s}));
    QCOMPARE(errorPointers(decodeRefresh(encodeRefresh(u"x"_s.repeated(513)))),
             QStringList(u"/refreshToken"_s));
}

void TestMessages::refusesOtherMajorVersion_data()
{
    QTest::addColumn<QByteArray>("members");
    QTest::addColumn<bool>("isAccepted");
    QTest::newRow("script") << QByteArray() << true;
    QTest::newRow("same version") << ",\"protocolVersion\":3"_ba << true;
    QTest::newRow("device without a version") << ",\"deviceName\":\"\""_ba << false;
    QTest::newRow("earlier version") << ",\"protocolVersion\":2"_ba << false;
    QTest::newRow("later version with a new member") << ",\"protocolVersion\":4,\"new\":1"_ba << false;
}

void TestMessages::refusesOtherMajorVersion()
{
    QFETCH(const QByteArray, members);
    QFETCH(const bool, isAccepted);
    const QByteArray body = "{\"username\":\"a\",\"password\":\"12345678\"" + members + '}';
    const auto expected = isAccepted ? std::nullopt : std::optional(ProblemCode::SchemaVersionUnsupported);
    QCOMPARE(problemCode(decodeSignIn(body)), expected);
    QCOMPARE(problemCode(decodeSignUp(body)), expected);
}

void TestMessages::sessionsRoundTrip()
{
    const SessionResource session{u"access"_s, 3600s, u"refresh"_s, {u"12"_s, u"zoe"_s, u"Zoë"_s}};
    const QByteArray body = encodeSession(session);
    const QByteArray expected =
        R"({"accessToken":"access","tokenType":"Bearer","expiresIn":3600,"refreshToken":"refresh",)"
        R"("account":{"accountId":"12","username":"zoe","displayName":"Zoë"}})";
    QCOMPARE(body, expected);
    QCOMPARE(decodeSession(body), std::optional(session));
}

void TestMessages::rejectsInvalidSessions_data()
{
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    const auto row = [](const char *from, const char *to) {
        QTest::addRow("%s -> %s", from, to) << QByteArray(from) << QByteArray(to);
    };
    row("Bearer", "MAC");
    QTest::newRow("long access token")
        << QByteArray(R"("access")") << QByteArray(16'385, 'a').prepend('"').append('"');
    row("3600", "-1");
    row("3600", "\"3600\"");
    row(R"("accountId":"12",)", "");
    row(R"("accountId":"12")", R"("accountId":12)");
    row(R"("refreshToken":"refresh",)", "");
}

void TestMessages::rejectsInvalidSessions()
{
    QFETCH(QByteArray, from);
    QFETCH(QByteArray, to);
    QByteArray body = encodeSession({u"access"_s, 3600s, u"refresh"_s, {u"12"_s, u"zoe"_s, u"Zoë"_s}});
    QVERIFY(body.contains(from));
    body.replace(from, to);
    QVERIFY(!decodeSession(body));
}

void TestMessages::encodesConfig()
{
    const ServerConfig config{720h, 9600h, 65536, {1, 2}, instant("2026-01-13T00:10:01Z"), true, 100, 32};
    const QByteArray body = encodeConfig(config);
    QVERIFY(body.contains("\"maximumCollections\":32"));
    QVERIFY(body.contains("\"schemaVersions\":[1,2]"));
}

void TestMessages::responsesMayContainUnknownMembers()
{
    const auto withUnknownMember = [](QByteArray body) {
        return body.replace(0, 1, R"({"new":[{"x":1.23456789}],)");
    };
    QVERIFY(decodeRecord(sampleCollection(), withUnknownMember(encodeRecord(sampleEntry()))));
    QVERIFY(decodeAccount(withUnknownMember(encodeAccount({u"1"_s, u"a"_s, {}}))));
    QVERIFY(decodeSession(withUnknownMember(encodeSession({u"a"_s, 1s, u"b"_s, {u"1"_s, u"a"_s, {}}}))));
    QVERIFY(decodeReceipt(
        withUnknownMember(encodeReceipt({200, OperationType::Update, entryId(), 2, Instant(), Instant()}))));
}

DAYBOOK_TEST(TestMessages)

} // namespace daybook::tst_messages

#include "tst_messages.moc"

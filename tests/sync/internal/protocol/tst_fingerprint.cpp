#include "sync/internal/protocol/fingerprint.h"

#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_fingerprint {

using namespace Qt::StringLiterals;

namespace {

const RecordId &recordId()
{
    static const RecordId id = *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"_s);
    return id;
}

Fields sampleFields() { return sampleOf("120", "2026-01-13T09:10:00+09:00", {}, {}); }

QByteArray sampleFingerprint(OperationType type, const RecordId &id, const Fields &content = {})
{
    return fingerprint(sampleCollection(), {type, id, content});
}

} // namespace

class TestFingerprint : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matchesFixedVectors_data();
    void matchesFixedVectors();
    void isIndependentOfDescriptorAndFormatting();
    void canonicalFormMatchesDocumentation();
    void ignoresJsonFormatting_data();
    void ignoresJsonFormatting();
    void dependsOnContent_data();
    void dependsOnContent();
    void dependsOnTypeAndRecordId();
};

// The digests were computed independently from the encoding that fingerprint.h documents.
void TestFingerprint::matchesFixedVectors_data()
{
    QTest::addColumn<Collection>("collection");
    QTest::addColumn<RecordRequest>("request");
    QTest::addColumn<QByteArray>("digest");
    const auto row = [](const char *name, const Collection &collection, OperationType type,
                        const Fields &content, const QByteArray &digest) {
        QTest::newRow(name) << collection << RecordRequest{type, recordId(), content} << digest;
    };
    row("create a task", taskCollection(), OperationType::Create, fullTaskFields(u"Größe"_s),
        "8f219f3b61d5f542c2d7d5dbf7ca5815ebd696a8ff1155d24cc3cef6f40240ec");
    row("update a task", taskCollection(), OperationType::Update, taskFields(u"a"_s),
        "0214d1d6a73e5643681b8248b01865aae6967fb62e422ba2bb3f9586c022e809");
    row("delete a task", taskCollection(), OperationType::Delete, {},
        "5a23dbab3b615417bc45ea756b775d7fc502d14bb155ddd4037e6bab42e279af");
}

void TestFingerprint::matchesFixedVectors()
{
    QFETCH(const Collection, collection);
    QFETCH(const RecordRequest, request);
    QTEST(fingerprint(collection, request).toHex(), "digest");
}

/// The server has no descriptor for tasks, but must compute the same fingerprint as the client.
void TestFingerprint::isIndependentOfDescriptorAndFormatting()
{
    const QByteArray body =
        R"({"fields":{"title":"\u0061","tags":[ "home", {"rank":1} ],"minHours":15e-1,"maxHours":4.00,)"
        R"("doneAt":"2026-01-13T17:00:00+09:00","done":true,"absent":null,"empty":""},"schemaVersion":2})";
    const QByteArray expected =
        fingerprint(taskCollection(), {OperationType::Update, recordId(), fullTaskFields(u"a"_s)});
    for (const Collection &collection : {taskCollection(), Collection{u"tasks"_s}}) {
        auto request = *decodeRecordRequest(collection, OperationType::Update, body);
        request.id = recordId();
        QCOMPARE(fingerprint(collection, request), expected);
    }
}

void TestFingerprint::canonicalFormMatchesDocumentation()
{
    const RecordRequest request{OperationType::Create, recordId(), taskFields(u"a"_s)};
    QCOMPARE(canonicalForm(taskCollection(), request).toHex(),
             QByteArray("646179626f6f6b2d66696e6765727072696e74" // daybook-fingerprint
                        "02"                                     // version
                        "01"                                     // create
                        "4dd2eacd6a864d08a7abfd53a05b8c12"       // id
                        "000000057461736b73"                     // tasks
                        "0000000d7b227469746c65223a2261227d"));  // {"title":"a"}
}

void TestFingerprint::ignoresJsonFormatting_data()
{
    QTest::addColumn<QByteArray>("members");
    const auto row = [](const QByteArray &members) { QTest::newRow(members.constData()) << members; };
    row(R"("value":1.5,"recordedAt":"2026-01-13T07:10:00+00:00")");
    row(R"("value":1.50,"recordedAt":"2026-01-13T07:10:00Z")");
    row(R"("value":1.5e0,"recordedAt":"2026-01-13t07:10:00.000z")");
    row(R"("value":15E-1,"recordedAt":"2026-01-13T07:10:00.0009Z")");
    row(R"("value":0.00015e+4,"recordedAt":"2026-01-13T07:10:00.0Z")");
    row(R"("note":null,"recordedAt":"2026-01-13T07:10:00-00:00","category":null,"value":1.5000)");
    row("  \"note\" : \"\" ,\n\"category\":\"\",\t\"value\":1.5, \"recordedAt\":\"2026-01-13T07:10:00Z\" ");
}

void TestFingerprint::ignoresJsonFormatting()
{
    QFETCH(QByteArray, members);
    const auto request = decodeRecordRequest(sampleCollection(), OperationType::Update,
                                             R"({"schemaVersion":2,"fields":{)" + members + "}}");
    QVERIFY(request);
    const Fields plainFields = sampleOf("1.5", "2026-01-13T07:10:00Z", {}, {});
    QCOMPARE(sampleFingerprint(OperationType::Update, recordId(), request->fields),
             sampleFingerprint(OperationType::Update, recordId(), plainFields));
}

void TestFingerprint::dependsOnContent_data()
{
    QTest::addColumn<Fields>("content");
    const char *const time = "2026-01-13T09:10:00+09:00";
    QTest::newRow("value") << sampleOf("120.001", time, {}, {});
    QTest::newRow("sign") << sampleOf("-120", time, {}, {});
    QTest::newRow("millisecond") << sampleOf("120", "2026-01-13T09:10:00.001+09:00", {}, {});
    QTest::newRow("same local time, other UTC offset")
        << sampleOf("120", "2026-01-13T09:10:00+08:00", {}, {});
    QTest::newRow("same instant, other UTC offset") << sampleOf("120", "2026-01-13T00:10:00Z");
    QTest::newRow("category") << sampleOf("120", time, u"a"_s, {});
    QTest::newRow("note") << sampleOf("120", time, {}, u"a"_s);
    QTest::newRow("white space") << sampleOf("120", time, u" "_s, {});
}

void TestFingerprint::dependsOnContent()
{
    QFETCH(Fields, content);
    const Fields otherFields = sampleFields();
    QVERIFY(sampleFingerprint(OperationType::Create, recordId(), content) !=
            sampleFingerprint(OperationType::Create, recordId(), otherFields));
}

void TestFingerprint::dependsOnTypeAndRecordId()
{
    const Fields content = sampleFields();
    const auto otherId = *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c13"_s);
    const QByteArray create = sampleFingerprint(OperationType::Create, recordId(), content);
    QCOMPARE(create.size(), 32);
    QVERIFY(create != sampleFingerprint(OperationType::Update, recordId(), content));
    QVERIFY(create != sampleFingerprint(OperationType::Create, otherId, content));
    QVERIFY(sampleFingerprint(OperationType::Delete, recordId()) !=
            sampleFingerprint(OperationType::Delete, otherId));
}

DAYBOOK_TEST(TestFingerprint)

} // namespace daybook::tst_fingerprint

#include "tst_fingerprint.moc"

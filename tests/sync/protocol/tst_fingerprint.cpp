#include "sync/protocol/fingerprint.h"

#include "sync/protocol/messages.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_fingerprint {

using namespace Qt::StringLiterals;

namespace {

const RecordId &entryId()
{
    static const RecordId id = *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"_s);
    return id;
}

EntryFields fields(std::string_view value, std::string_view recordedAt, const QString &trackerKey,
                   const QString &note)
{
    return {*Decimal::fromJsonNumber(value), *OffsetDateTime::fromRfc3339(recordedAt), trackerKey, note};
}

EntryFields sampleFields() { return fields("120", "2026-01-13T09:10:00+09:00", {}, {}); }

/// Returns the request that a client sends for an entry.
RecordRequest entryRequest(OperationType type, const RecordId &id, const Fields &content = {})
{
    return makeRecordRequest(entryCollection(), type, id, content);
}

QByteArray entryFingerprint(OperationType type, const RecordId &id, const Fields &content = {})
{
    return fingerprint(entryCollection(), entryRequest(type, id, content));
}

} // namespace

class TestFingerprint : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matchesFixedVectors_data();
    void matchesFixedVectors();
    void version2MatchesFixedVectors_data();
    void version2MatchesFixedVectors();
    void version2IsIndependentOfDescriptorAndFormatting();
    void canonicalFormMatchesDocumentation();
    void ignoresJsonFormatting_data();
    void ignoresJsonFormatting();
    void dependsOnContent_data();
    void dependsOnContent();
    void dependsOnTypeAndEntryId();
    void absentValueDiffersFromZero();
};

void TestFingerprint::absentValueDiffersFromZero()
{
    EntryFields absent = fields("0", "2026-01-13T09:10:00+09:00", {}, u"Note"_s);
    RecordRequest zero = entryRequest(OperationType::Create, entryId(), absent);
    QCOMPARE(zero.schemaVersion, 1);
    absent.value.reset();
    const RecordRequest request = entryRequest(OperationType::Create, entryId(), absent);
    QCOMPARE(request.schemaVersion, 3);
    zero.schemaVersion = 3;
    QVERIFY(fingerprint(entryCollection(), request) != fingerprint(entryCollection(), zero));
}

// The digests were computed independently from the encoding that fingerprint.h documents.
void TestFingerprint::matchesFixedVectors_data()
{
    QTest::addColumn<OperationType>("type");
    QTest::addColumn<EntryFields>("content");
    QTest::addColumn<QByteArray>("digest");
    QTest::newRow("create") << OperationType::Create << sampleFields()
                            << QByteArray("dce8a3560e2bce6066920494404a44454400499034ab149896dbf8ae1ceec9da");
    QTest::newRow("update") << OperationType::Update << sampleFields()
                            << QByteArray("fa14f1b158010b45317716ff119b289762d9b79504ebc17eb571e00866b4c4b3");
    QTest::newRow("delete") << OperationType::Delete << EntryFields()
                            << QByteArray("239210022bf38d93e989a27a8ca880246ac812de44a2f68f926a6076e857bda8");
    QTest::newRow("lowest value, non-ASCII text")
        << OperationType::Create
        << fields("-999999999999.999", "0001-01-01T00:00:00Z", u"Größe"_s, u"日本語\n😀"_s)
        << QByteArray("b72ca3c60d1012ee43877a46b18a2887c9eee7f50afcf3d70db25201b26679eb");
    QTest::newRow("latest time, category a, note bc")
        << OperationType::Update << fields("0.001", "9999-12-31T23:59:59.999Z", u"a"_s, u"bc"_s)
        << QByteArray("c4962c4de3f431518459479bf667487bb532e415c52816365b76a219c564898b");
    QTest::newRow("latest time, category ab, note c")
        << OperationType::Update << fields("0.001", "9999-12-31T23:59:59.999Z", u"ab"_s, u"c"_s)
        << QByteArray("d84df8d11b1083f07c2d034ff7df11b154e67cd0fa9c0ab026b09fd1f34e5308");
}

void TestFingerprint::matchesFixedVectors()
{
    QFETCH(OperationType, type);
    QFETCH(EntryFields, content);
    QFETCH(QByteArray, digest);
    const Fields sent = type == OperationType::Delete ? Fields() : content;
    QCOMPARE(entryFingerprint(type, entryId(), sent).toHex(), digest);
}

// These digests were also computed independently.
void TestFingerprint::version2MatchesFixedVectors_data()
{
    QTest::addColumn<Collection>("collection");
    QTest::addColumn<RecordRequest>("request");
    QTest::addColumn<QByteArray>("digest");
    const auto row = [](const char *name, const Collection &collection, OperationType type,
                        const Fields &content, const QByteArray &digest) {
        QTest::newRow(name) << collection << RecordRequest{type, entryId(), content} << digest;
    };
    row("entry with a label", entryCollection(), OperationType::Create,
        withField(sampleFields(), "label", u"fasting"_s),
        "b1af5589b7be86f185ec53e13ea4d615d2f60c6dd83b1810efff6a426cac6da5");
    row("entry whose label is removed", entryCollection(), OperationType::Update, sampleFields(),
        "8e95028d80be6c4d55343d26b5f733eff66cd3bb009d17c6f6cc933358414887");
    row("create a task", taskCollection(), OperationType::Create, fullTaskFields(u"Größe"_s),
        "8f219f3b61d5f542c2d7d5dbf7ca5815ebd696a8ff1155d24cc3cef6f40240ec");
    row("update a task", taskCollection(), OperationType::Update, taskFields(u"a"_s),
        "0214d1d6a73e5643681b8248b01865aae6967fb62e422ba2bb3f9586c022e809");
    row("delete a task", taskCollection(), OperationType::Delete, {},
        "5a23dbab3b615417bc45ea756b775d7fc502d14bb155ddd4037e6bab42e279af");
}

void TestFingerprint::version2MatchesFixedVectors()
{
    QFETCH(const Collection, collection);
    QFETCH(RecordRequest, request);
    QTEST(fingerprint(collection, request).toHex(), "digest");
    request.ifNoFields = true; // Preconditions are excluded.
    QTEST(fingerprint(collection, request).toHex(), "digest");
}

/// The server has no descriptor for tasks, but must compute the same fingerprint as the client.
void TestFingerprint::version2IsIndependentOfDescriptorAndFormatting()
{
    const QByteArray body =
        R"({"fields":{"title":"\u0061","tags":[ "home", {"rank":1} ],"minHours":15e-1,"maxHours":4.00,)"
        R"("doneAt":"2026-01-13T17:00:00+09:00","done":true,"absent":null,"empty":""},"schemaVersion":2})";
    const QByteArray expected =
        fingerprint(taskCollection(), {OperationType::Update, entryId(), fullTaskFields(u"a"_s)});
    for (const Collection &collection : {taskCollection(), Collection{u"tasks"_s}}) {
        auto request = std::get<RecordRequest>(decodeRecordRequest(collection, OperationType::Update, body));
        request.id = entryId();
        QCOMPARE(fingerprint(collection, request), expected);
    }
}

void TestFingerprint::canonicalFormMatchesDocumentation()
{
    const EntryFields content = sampleFields();
    QCOMPARE(
        canonicalForm(entryCollection(), entryRequest(OperationType::Create, entryId(), content)).toHex(),
        QByteArray("646179626f6f6b2d66696e6765727072696e74" // daybook-fingerprint
                   "01"                                     // version
                   "01"                                     // create
                   "4dd2eacd6a864d08a7abfd53a05b8c12"       // clientEntryId
                   "000000000001d4c0"                       // 120000 thousandths
                   "0000019bb4b01fc0"                       // 2026-01-13T00:10:00Z
                   "00000000"                               // category
                   "00000000"));                            // note
}

void TestFingerprint::ignoresJsonFormatting_data()
{
    QTest::addColumn<QByteArray>("members");
    const auto row = [](const QByteArray &members) { QTest::newRow(members.constData()) << members; };
    row(R"("value":1.5,"recordedAt":"2026-01-13T09:10:00+02:00")");
    row(R"("value":1.50,"recordedAt":"2026-01-13T07:10:00Z")");
    row(R"("value":1.5e0,"recordedAt":"2026-01-13t07:10:00.000z")");
    row(R"("value":15E-1,"recordedAt":"2026-01-13T07:10:00.0009Z")");
    row(R"("value":0.00015e+4,"recordedAt":"2026-01-12T23:40:00-07:30")");
    row(R"("note":null,"recordedAt":"2026-01-13T07:10:00-00:00","category":null,"value":1.5000)");
    row("  \"note\" : \"\" ,\n\"category\":\"\",\t\"value\":1.5, \"recordedAt\":\"2026-01-13T07:10:00Z\" ");
}

void TestFingerprint::ignoresJsonFormatting()
{
    QFETCH(QByteArray, members);
    const auto decodedRequest = decodeRecordRequest(entryCollection(), OperationType::Update,
                                                    R"({"schemaVersion":1,)" + members + '}');
    const auto *request = std::get_if<RecordRequest>(&decodedRequest);
    QVERIFY(request);
    const EntryFields plainFields = fields("1.5", "2026-01-13T07:10:00Z", {}, {});
    QCOMPARE(entryFingerprint(OperationType::Update, entryId(), request->fields),
             entryFingerprint(OperationType::Update, entryId(), plainFields));
}

void TestFingerprint::dependsOnContent_data()
{
    QTest::addColumn<EntryFields>("content");
    const char *const time = "2026-01-13T09:10:00+09:00";
    QTest::newRow("value") << fields("120.001", time, {}, {});
    QTest::newRow("sign") << fields("-120", time, {}, {});
    QTest::newRow("millisecond") << fields("120", "2026-01-13T09:10:00.001+09:00", {}, {});
    QTest::newRow("same local time, other UTC offset") << fields("120", "2026-01-13T09:10:00+08:00", {}, {});
    QTest::newRow("category") << fields("120", time, u"a"_s, {});
    QTest::newRow("note") << fields("120", time, {}, u"a"_s);
    QTest::newRow("white space") << fields("120", time, u" "_s, {});
}

void TestFingerprint::dependsOnContent()
{
    QFETCH(EntryFields, content);
    const EntryFields otherFields = sampleFields();
    QVERIFY(entryFingerprint(OperationType::Create, entryId(), content) !=
            entryFingerprint(OperationType::Create, entryId(), otherFields));
}

void TestFingerprint::dependsOnTypeAndEntryId()
{
    const EntryFields content = sampleFields();
    const auto otherId = *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c13"_s);
    const QByteArray create = entryFingerprint(OperationType::Create, entryId(), content);
    QCOMPARE(create.size(), 32);
    QVERIFY(create != entryFingerprint(OperationType::Update, entryId(), content));
    QVERIFY(create != entryFingerprint(OperationType::Create, otherId, content));
    QVERIFY(entryFingerprint(OperationType::Delete, entryId()) !=
            entryFingerprint(OperationType::Delete, otherId));
}

DAYBOOK_TEST(TestFingerprint)

} // namespace daybook::tst_fingerprint

#include "tst_fingerprint.moc"

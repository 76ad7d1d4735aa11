#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_recordmessages {

using namespace Qt::StringLiterals;

namespace {

RecordId sampleId() { return *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"); }

/// Replaces the placeholders ID and TIMES with the JSON of sampleId() and the timestamps of a default
/// RecordResource.
QByteArray expand(QByteArray json)
{
    return json.replace("ID", '"' + sampleId().toString().toLatin1() + '"')
        .replace("TIMES", R"("createdAt":"1970-01-01T00:00:00Z","updatedAt":"1970-01-01T00:00:00Z")");
}

QByteArray changePageOf(const QByteArray &changes)
{
    return expand(R"({"changes":[)" + changes + R"(],"nextCursor":"c","hasMore":false})");
}

} // namespace

/// Tests the messages that contain a record.
class TestRecordMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void rejectsInvalidUpdate_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("pointer");
        const auto row = [](const Collection &collection, const QByteArray &members, const QString &pointer) {
            QTest::newRow(members.constData())
                << collection << expand(R"({"schemaVersion":)" + members + '}') << pointer;
        };
        row(taskCollection(), R"(2,"fields":[])", u"/fields"_s);
        row(taskCollection(), R"(2,"fields":{"title":1})", u"/fields/title"_s);
        row(taskCollection(), R"(2,"fields":{"title":"a","a b":1})", u"/fields"_s);
        row(taskCollection(), R"(1,"fields":{"title":"a"})", u"/schemaVersion"_s);
        row(taskCollection(), "2", u"/fields"_s);
        row(taskCollection(), R"(2,"fields":{})", u"/fields/title"_s);
        row(taskCollection(), R"(2,"fields":{"title":"a","doneAt":"1970-01-01T00:00:00Z"})", u"/fields"_s);
    }
    void rejectsInvalidUpdate()
    {
        QFETCH(const Collection, collection);
        QFETCH(const QByteArray, body);
        const auto request = decodeRecordRequest(collection, OperationType::Update, body);
        const auto problem = request ? checkRecordRequest(collection, *request) : request.error();
        QVERIFY(problem);
        QCOMPARE(problem->status(), 422);
        QTEST(problem->errors.first().pointer, "pointer");
    }

    void responsesRoundTrip_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<RecordResource>("record");
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("unknown field")
            << taskCollection()
            << RecordResource{sampleId(), 3, withField(taskFields(u"a"_s), "new", true), {}, {}}
            << expand(R"({"id":ID,"version":3,"fields":{"new":true,"title":"a"},TIMES})");
        QTest::newRow("task") << taskCollection() << RecordResource{sampleId(), 3, taskFields(u"a"_s), {}, {}}
                              << expand(R"({"id":ID,"version":3,"fields":{"title":"a"},TIMES})");
    }
    void responsesRoundTrip()
    {
        QFETCH(const Collection, collection);
        QFETCH(const RecordResource, record);
        QFETCH(const QByteArray, body);
        QCOMPARE(encodeRecord(record), body);
        QCOMPARE(decodeRecord(collection, body), std::optional(record));
        const Problem problem{.code = ProblemCode::VersionConflict,
                              .current = CurrentRecord{record.id, 3, false, record.fields, {}, {}}};
        QCOMPARE(decodeProblem(encodeProblem(problem), 412, collection), std::optional(problem));
    }

    void changesNameTheirCollection()
    {
        const ChangePage page{{{taskCollection(), {sampleId(), 1, taskFields(u"a"_s), {}, {}}, false},
                               {taskCollection(), {sampleId(), 2, {}, {}, {}}, true}},
                              u"c"_s};
        const QByteArray body = changePageOf(
            R"({"collection":"tasks","id":ID,"version":1,"fields":{"title":"a"},TIMES,"deleted":false},)"
            R"({"collection":"tasks","id":ID,"version":2,"deleted":true})");
        QCOMPARE(encodeChangePage(page), body);
        QCOMPARE(decodeChangePage(entryAndTaskSchema(), body), std::optional(page));
    }

    void invalidChangeDoesNotInvalidatePage_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QString>("error");
        QTest::addColumn<bool>("hasId");
        const auto row = [](const char *name, const QByteArray &change, const QString &error,
                            bool hasId = true) { QTest::newRow(name) << change << error << hasId; };
        const auto task = [](const QByteArray &fields) -> QByteArray {
            return R"({"collection":"tasks","id":ID,"version":1,"fields":)" + fields +
                   R"(,TIMES,"deleted":false})";
        };
        row("missing field", task("{}"), u"title"_s);
        row("wrong type", task(R"({"title":"a","done":"secret"})"), u"done"_s);
        row("validate function fails", task(R"({"title":"a","doneAt":"1970-01-01T00:00:00Z"})"), u"doneAt"_s);
        row("version 0", R"({"collection":"tasks","id":ID,"version":0,"deleted":true})", u"/version"_s);
        row("unknown collection", R"({"collection":"notes","id":ID,"version":1,"deleted":true})",
            u"collection"_s);
        row("invalid id", R"({"collection":"tasks","id":"1","version":1,"deleted":true})", u"/id"_s, false);
        row("not an object", "1", u"object"_s, false);
        row("no collection", R"({"id":ID,"version":1,"deleted":true})", u"collection"_s);
        row("too large", task("{\"title\":\"a\",\"new\":\"" + QByteArray(maximumFieldsBytes, 'x') + "\"}"),
            u"too large"_s);
    }
    void invalidChangeDoesNotInvalidatePage()
    {
        QFETCH(const QByteArray, change);
        QFETCH(const QString, error);
        const auto page = decodeChangePage(
            entryAndTaskSchema(),
            changePageOf(change + R"(,{"collection":"tasks","id":ID,"version":1,"deleted":true})"));
        QVERIFY(page);
        QCOMPARE(page->changes.size(), size_t(2));
        const RemoteChange &invalid = page->changes.front();
        QVERIFY2(invalid.error.contains(error) && !invalid.error.contains(u"secret"),
                 qPrintable(invalid.error));
        QTEST(invalid.record.id == sampleId(), "hasId");
        QCOMPARE(page->changes.back().error, QString());
    }
};

DAYBOOK_TEST(TestRecordMessages)

} // namespace daybook::tst_recordmessages

#include "tst_recordmessages.moc"

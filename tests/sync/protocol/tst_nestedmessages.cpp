#include "sync/protocol/changemessages.h"
#include "sync/protocol/fieldcodec.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_nestedmessages {

using namespace Qt::StringLiterals;

namespace {

RecordId sampleId() { return *RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"); }

Fields entryWithLabel(const QString &label) { return EntryFields{Decimal(), {}, {}, {}, label}; }

/// Replaces the placeholders ID, ENTRY and TIMES with the JSON of sampleId(), the top-level fields of
/// entryWithLabel() and the timestamps of a default RecordResource.
QByteArray expand(QByteArray json)
{
    return json.replace("ID", '"' + sampleId().toString().toLatin1() + '"')
        .replace("ENTRY", R"("value":0,"recordedAt":"1970-01-01T00:00:00Z","category":"","note":"")")
        .replace("TIMES", R"("createdAt":"1970-01-01T00:00:00Z","updatedAt":"1970-01-01T00:00:00Z")");
}

QByteArray changePageOf(const QByteArray &changes)
{
    return expand(R"({"changes":[)" + changes + R"(],"nextCursor":"c","hasMore":false})");
}

} // namespace

/// Tests the messages of schema version 2, which have the member `fields`.
class TestNestedMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void choosesOldestSufficientVersion_data()
    {
        using enum OperationType;
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<RecordRequest>("request");
        QTest::addColumn<int>("schemaVersion");
        QTest::addColumn<QByteArray>("body");
        const auto row = [](const char *name, const Collection &collection, OperationType type,
                            const Fields &base, const Fields &fields, int schemaVersion,
                            const QByteArray &body) {
            QTest::newRow(name) << collection << makeRecordRequest(collection, type, sampleId(), fields, base)
                                << schemaVersion << expand(body);
        };
        const Collection &entries = entryCollection();
        const Fields plain = entryWithLabel({});
        const Fields labeled = entryWithLabel(u"a"_s);
        row("create without label", entries, Create, {}, plain, 1,
            R"({"schemaVersion":1,"clientEntryId":ID,ENTRY})");
        row("create with label", entries, Create, {}, labeled, 2,
            R"({"schemaVersion":2,"clientEntryId":ID,ENTRY,"fields":{"label":"a"}})");
        row("update without label", entries, Update, plain, plain, 1, R"({"schemaVersion":1,ENTRY})");
        row("add label", entries, Update, plain, labeled, 2,
            R"({"schemaVersion":2,ENTRY,"fields":{"label":"a"},"ifNoFields":true})");
        row("keep label", entries, Update, labeled, labeled, 2,
            R"({"schemaVersion":2,ENTRY,"fields":{"label":"a"}})");
        row("remove label", entries, Update, labeled, plain, 2, R"({"schemaVersion":2,ENTRY})");
        row("delete with label", entries, Delete, labeled, labeled, 1, "");
        const Fields noteOnly = EntryFields{{}, {}, {}, u"n"_s};
        row("update without value", entries, Update, plain, noteOnly, 3,
            R"({"schemaVersion":3,"recordedAt":"1970-01-01T00:00:00Z","category":"","note":"n","ifNoFields":true})");
        const Fields task = taskFields(u"a"_s);
        row("create task", taskCollection(), Create, {}, task, 2,
            R"({"schemaVersion":2,"id":ID,"fields":{"title":"a"}})");
        row("update task", taskCollection(), Update, {}, task, 2,
            R"({"schemaVersion":2,"fields":{"title":"a"}})");
        row("delete task", taskCollection(), Delete, task, task, 2, "");
    }
    void choosesOldestSufficientVersion()
    {
        QFETCH(const Collection, collection);
        QFETCH(RecordRequest, request);
        QFETCH(const QByteArray, body);
        QTEST(request.schemaVersion, "schemaVersion");
        QCOMPARE(encodeRecordRequest(collection, request), body);
        if (request.type == OperationType::Delete)
            return;
        if (request.type == OperationType::Update)
            request.id = {}; // The id is in the path.
        QCOMPARE(std::get<RecordRequest>(decodeRecordRequest(collection, request.type, body)), request);
        QVERIFY(!checkRecordRequest(collection, request));
    }

    void rejectsInvalidUpdate_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("pointer");
        const auto row = [](const Collection &collection, const QByteArray &members, const QString &pointer) {
            QTest::newRow(members.constData())
                << collection << expand(R"({"schemaVersion":)" + members + '}') << pointer;
        };
        row(entryCollection(), R"(1,ENTRY,"ifNoFields":true)", u"/ifNoFields"_s);
        row(entryCollection(), R"(2,ENTRY,"ifNoFields":1)", u"/ifNoFields"_s);
        row(entryCollection(), R"(2,ENTRY,"fields":[])", u"/fields"_s);
        row(entryCollection(), R"(2,ENTRY,"fields":{"note":"a"})", u"/fields"_s);
        row(entryCollection(), R"(2,ENTRY,"fields":{"label":1})", u"/fields/label"_s);
        row(entryCollection(), R"(2,ENTRY,"fields":{"a b":1})", u"/fields"_s);
        row(taskCollection(), R"(1,"fields":{"title":"a"})", u"/schemaVersion"_s);
        row(taskCollection(), "2", u"/fields"_s);
        row(taskCollection(), R"(2,"fields":{})", u"/fields/title"_s);
        row(taskCollection(), R"(2,"fields":{"title":"a"},"ifNoFields":true)", u"/ifNoFields"_s);
        row(taskCollection(), R"(2,"fields":{"title":"a","doneAt":"1970-01-01T00:00:00Z"})", u"/fields"_s);
    }
    void rejectsInvalidUpdate()
    {
        QFETCH(const Collection, collection);
        QFETCH(const QByteArray, body);
        const auto decoded = decodeRecordRequest(collection, OperationType::Update, body);
        const auto *request = std::get_if<RecordRequest>(&decoded);
        const auto problem = request ? checkRecordRequest(collection, *request) : std::get<Problem>(decoded);
        QVERIFY(problem);
        QCOMPARE(problem->status(), 422);
        QTEST(problem->errors.first().pointer, "pointer");
    }

    void responsesRoundTrip_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<RecordResource>("record");
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("entry")
            << entryCollection()
            << RecordResource{u"7"_s, sampleId(), 3, withField(entryWithLabel(u"a"_s), "new", true), {}, {}}
            << expand(
                   R"({"entryId":"7","clientEntryId":ID,"version":3,ENTRY,"fields":{"label":"a","new":true},TIMES})");
        QTest::newRow("task") << taskCollection()
                              << RecordResource{{}, sampleId(), 3, taskFields(u"a"_s), {}, {}}
                              << expand(R"({"id":ID,"version":3,"fields":{"title":"a"},TIMES})");
    }
    void responsesRoundTrip()
    {
        QFETCH(const Collection, collection);
        QFETCH(const RecordResource, record);
        QFETCH(const QByteArray, body);
        QCOMPARE(encodeRecord(collection, record), body);
        QCOMPARE(decodeRecord(collection, body), std::optional(record));
        const Problem problem{.code = ProblemCode::VersionConflict,
                              .current = CurrentRecord{
                                  record.serverId, record.id, 3, false, record.fields, {}, {}, collection}};
        QCOMPARE(decodeProblem(encodeProblem(problem), 412, collection), std::optional(problem));
    }

    void changesNameTheirCollection()
    {
        const ChangePage page{{{taskCollection(), {{}, sampleId(), 1, taskFields(u"a"_s), {}, {}}, false},
                               {taskCollection(), {{}, sampleId(), 2, {}, {}, {}}, true}},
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
        row("version 0", R"({"clientEntryId":ID,"version":0,"deleted":true})", u"/version"_s);
        row("unknown collection", R"({"collection":"notes","id":ID,"version":1,"deleted":true})",
            u"collection"_s);
        row("invalid id", R"({"clientEntryId":"1","version":1,"deleted":true})", u"/clientEntryId"_s, false);
        row("not an object", "1", u"object"_s, false);
        // The store could not read this record again, because its JSON object would have too many members.
        Fields wide = entryWithLabel({});
        for (int i = 0; i < maximumFieldCount; ++i)
            wide.set(u"f%1"_s.arg(i), true);
        row("too many fields", encodeChange({entryCollection(), {u"7"_s, sampleId(), 1, wide, {}, {}}}),
            u"64 fields"_s);
    }
    void invalidChangeDoesNotInvalidatePage()
    {
        QFETCH(const QByteArray, change);
        QFETCH(const QString, error);
        const auto page =
            decodeChangePage(entryAndTaskSchema(),
                             changePageOf(change + R"(,{"clientEntryId":ID,"version":1,"deleted":true})"));
        QVERIFY(page);
        QCOMPARE(page->changes.size(), size_t(2));
        const RemoteChange &invalid = page->changes.front();
        QVERIFY2(invalid.error.contains(error) && !invalid.error.contains(u"secret"),
                 qPrintable(invalid.error));
        QTEST(invalid.record.id == sampleId(), "hasId");
        QCOMPARE(page->changes.back().error, QString());
    }
};

DAYBOOK_TEST(TestNestedMessages)

} // namespace daybook::tst_nestedmessages

#include "tst_nestedmessages.moc"

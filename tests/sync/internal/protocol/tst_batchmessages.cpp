#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/changemessages.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_batchmessages {

/// Tests batch and change feed messages.
class TestBatchMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void batchRoundTrips();
    void extractsRecordIdFromInvalidBody();
    void resultsRoundTrip();
    void changePageRoundTrips();
};

void TestBatchMessages::batchRoundTrips()
{
    const std::vector<BatchOperation> sentOperations = {
        {QStringLiteral("k1"),
         "POST",
         "/v1/collections/tasks/records",
         {},
         R"({"value":0.10000000000000000001,"note":"\u0007\"ä"})"},
        {QStringLiteral("k2"), "DELETE", "/v1/collections/tasks/records/1", "\"3\"", {}}};
    const auto elements = decodeBatch(encodeBatch(sentOperations));
    QVERIFY(elements);
    QCOMPARE(elements->size(), sentOperations.size());
    for (size_t i = 0; i < sentOperations.size(); ++i) {
        QVERIFY(!elements->at(i).problem);
        QVERIFY(elements->at(i).operation == sentOperations[i]);
    }
}

void TestBatchMessages::extractsRecordIdFromInvalidBody()
{
    const QByteArray path = "/v1/collections/tasks/records";
    const QByteArray body = R"({"id":"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12","nonsense":[null,true]})";
    const auto decodedBatch = decodeBatch(encodeBatch({{QStringLiteral("k"), "POST", path, {}, body}}));
    const BatchElement &element = decodedBatch->front();
    QCOMPARE(element.recordId.toString(), QStringLiteral("4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12"));
    QCOMPARE(element.operation.body, body);
}

void TestBatchMessages::resultsRoundTrip()
{
    const std::vector<BatchResult> sentResults = {{QStringLiteral("k1"),
                                                   201,
                                                   {{"ETag", "\"1\""}, {"Content-Type", "application/json"}},
                                                   R"({"value":1.5})"},
                                                  {{}, 204, {}, {}}};
    const auto decodedResults = decodeBatchResults(encodeBatchResults(sentResults));
    QVERIFY(decodedResults && *decodedResults == sentResults);
    QVERIFY(decodedResults->back().operationId.isNull());
    QVERIFY(!decodeBatchResults(R"({"results":[{"operationId":"k"}]})"));
    QVERIFY(!decodeBatchResults("<html>Sign in</html>"));
}

void TestBatchMessages::changePageRoundTrips()
{
    const auto id = RecordId::fromString(u"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12").value();
    const Instant now = fromEpochMilliseconds(1'768'291'200'000);
    const Fields fields = taskFields(QStringLiteral("a"));
    const ChangePage sentPage{
        {{taskCollection(), {id, 3, fields, now, now}, false}, {taskCollection(), {id, 4, {}, {}, {}}, true}},
        QStringLiteral("a.b.4"),
        true};
    const QByteArray body = encodeChangePage(sentPage);
    QVERIFY(decodeChangePage(entryAndTaskSchema(), body) == sentPage);
    QVERIFY(body.contains(
        R"({"collection":"tasks","id":"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12","version":4,"deleted":true})"));
    QVERIFY(!decodeChangePage(entryAndTaskSchema(), QByteArray(body).replace("hasMore", "more")));
}

DAYBOOK_TEST(TestBatchMessages)

} // namespace daybook::tst_batchmessages

#include "tst_batchmessages.moc"

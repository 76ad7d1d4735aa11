#include "sync/internal/protocol/batchmessages.h"
#include "tests/support/testing.h"
#include "tests/sync/network/faultfixture.h"

#include <QSet>

namespace daybook::tst_faulthits {

/// Tests which requests a fault affects and how hits are reported.
class TestFaultHits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void affectsOnlyItsTarget_data();
    void affectsOnlyItsTarget();
    void stopsAfterHitLimit();
    void replacesFaults();
    void sameSeedHitsSameRequests_data();
    void sameSeedHitsSameRequests();
    void hitRateMatchesPercentage();
    void mixInjectsEveryKind();
    void reportsEveryHit();
    void corruptsIfMatchOncePerEntry();
    void corruptsIfMatchOfOneRecordInBatch();
};

void TestFaultHits::affectsOnlyItsTarget_data()
{
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *fault, const char *kinds) {
        QTest::newRow(fault) << QString::fromLatin1(kinds);
    };
    row("html", "push batch");
    row("html,on=push", "push batch");
    row("html,on=batch", "batch");
    row("html,on=pull", "pull");
    row("html,on=receipts", "receipt");
    row("html,on=refresh", "refresh");
    row("html,on=all", "push batch receipt pull refresh account");
    row("offline", "push batch receipt pull refresh account");
    row("offline,on=pull", "pull");
    row("duplicate,on=all", "push batch receipt");
    row("html,record=ABCD", "push batch");
    row("html,on=all,record=9876", "push batch receipt");
    row("html,on=all,record=4111", "");
}

void TestFaultHits::affectsOnlyItsTarget()
{
    FaultFixture fixture({parseFault(QTest::currentDataTag())});
    const QStringList kinds = QStringLiteral("push batch receipt pull refresh account").split(u' ');
    QStringList affected;
    for (int kind = 0; kind < kinds.size(); ++kind) {
        fixture.send(requestOfKind(static_cast<RequestPurpose::Kind>(kind)));
        if (!std::exchange(fixture.hits, {}).isEmpty())
            affected << kinds[kind];
    }
    QTEST(affected.join(u' '), "expected");
}

void TestFaultHits::stopsAfterHitLimit()
{
    FaultFixture fixture({parseFault("lose-request,times=2"), parseFault("html,times=1")});
    for (int i = 0; i < 5; ++i)
        fixture.send();
    QCOMPARE(fixture.network.requestCount(), 2U);
    WAIT_COMPARE(fixture.replies.size(), 3);
    QCOMPARE(fixture.replies[0].status, 0);
    QCOMPARE(fixture.replies[1].status, 0);
    QCOMPARE(fixture.replies[2].status, 200);
}

void TestFaultHits::replacesFaults()
{
    FaultFixture fixture({parseFault("lose-request")});
    fixture.injector.setFaults({});
    fixture.send();
    QCOMPARE(fixture.network.requestCount(), 1U);
    fixture.injector.setFaults({parseFault("html")});
    fixture.send();
    QCOMPARE(fixture.network.requestCount(), 1U);
}

void TestFaultHits::sameSeedHitsSameRequests_data()
{
    QTest::addColumn<QString>("faults");
    QTest::newRow("percent") << QStringLiteral("lose-request,percent=40,seed=5");
    QTest::newRow("mix") << QStringLiteral("mix,seed=5");
    QTest::newRow("mix, percent, times") << QStringLiteral("mix,percent=40,seed=5,times=20");
}

void TestFaultHits::sameSeedHitsSameRequests()
{
    QFETCH(const QString, faults);
    const auto run = [](const QString &text) {
        FaultFixture fixture({Fault::fromText(text).value()});
        QStringList hitFaults;
        for (int i = 0; i < 100; ++i) {
            fixture.hits.clear();
            fixture.send();
            hitFaults.append(fixture.hitFaults().join(QLatin1Char(' ')));
        }
        return hitFaults;
    };
    const QStringList first = run(faults);
    QCOMPARE(run(faults), first);
    QVERIFY(run(QString(faults).replace(QStringLiteral("seed=5"), QStringLiteral("seed=6"))) != first);
}

void TestFaultHits::hitRateMatchesPercentage()
{
    FaultFixture fixture({parseFault("html,percent=30")});
    for (int i = 0; i < 2000; ++i)
        fixture.send();
    QVERIFY2(fixture.hits.size() > 520 && fixture.hits.size() < 680, QByteArray::number(fixture.hits.size()));
    QCOMPARE(fixture.network.requestCount(), 2000U - static_cast<size_t>(fixture.hits.size()));
}

void TestFaultHits::mixInjectsEveryKind()
{
    FaultFixture fixture({parseFault("mix")});
    for (int i = 0; i < 200; ++i)
        fixture.send();
    const QStringList allHitFaults = fixture.hitFaults();
    QCOMPARE(allHitFaults.size(), 200);
    const QSet<QString> kinds(allHitFaults.begin(), allHitFaults.end());
    for (const char *kind : {"lose-request", "lose-reply", "cut-reply", "html", "status=500",
                             "status=503,retry-after=1", "status=429,retry-after=1"})
        QVERIFY2(kinds.contains(QString::fromLatin1(kind)), kind);
    QVERIFY(!allHitFaults.filter(QStringLiteral("latency=")).isEmpty());
}

void TestFaultHits::reportsEveryHit()
{
    FaultFixture fixture({parseFault("latency=5"), parseFault("lose-reply,times=1,percent=100"),
                          parseFault("status=403,times=2")});
    TransportRequest request = requestTo(QStringLiteral("/v1/entries"));
    request.headers = {{"Idempotency-Key", "an-operation"}};
    fixture.send(request);
    const FaultHit latencyHit{fixture.clock.now(), QStringLiteral("latency=5"),
                              QStringLiteral("POST /v1/entries"), QStringLiteral("an-operation")};
    FaultHit lostHit = latencyHit;
    lostHit.fault = QStringLiteral("lose-reply");
    QCOMPARE(fixture.hits, QList({latencyHit, lostHit}));
    const QList<Fault> remaining = {parseFault("latency=5"), parseFault("status=403,times=2")};
    QCOMPARE(fixture.injector.faults(), remaining); // The exhausted fault is removed.

    fixture.hits.clear();
    fixture.send(QStringLiteral("/v1/entries/x"));
    QCOMPARE(fixture.hits.size(), 2);
    QCOMPARE(fixture.hits[1].fault, QStringLiteral("status=403"));
    QCOMPARE(fixture.hits[1].request, QStringLiteral("POST /v1/entries/x"));
    QCOMPARE(fixture.hits[1].operationId, QStringLiteral("key"));
    fixture.hits.clear();
    fixture.send(requestOfKind(RequestPurpose::Kind::Receipt));
    QVERIFY(fixture.hits.isEmpty());
}

/// Otherwise, the merged follow-up operation would be rejected again, forever.
void TestFaultHits::corruptsIfMatchOncePerEntry()
{
    FaultFixture fixture({parseFault("status=412,times=3")});
    const auto put = [&fixture](const char *path) {
        TransportRequest update = requestTo(QString::fromLatin1(path));
        update.purpose.records = {RecordId::derived({}, path)};
        update.headers.emplaceBack("If-Match", "\"3\"");
        fixture.send(update);
        return headerValue(fixture.network.lastRequest(), "If-Match");
    };
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"0\""));
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"3\""));
    QCOMPARE(put("/v1/entries/y"), QByteArray("\"0\""));
    QCOMPARE(fixture.injector.faults(), QList{parseFault("status=412,times=1")});
    fixture.injector.setFaults({parseFault("status=412")});
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"0\""));
}

void TestFaultHits::corruptsIfMatchOfOneRecordInBatch()
{
    FaultFixture fixture({parseFault("status=412,record=abcd")});
    std::vector<BatchOperation> operations(
        2, {QStringLiteral("key"), "PUT", "/v1/entries/x", "\"3\"", R"({"value":1.50})"});
    TransportRequest batch = requestOfKind(RequestPurpose::Kind::Batch);
    batch.purpose.records.prepend(RecordId());
    batch.body = encodeBatch(operations);
    fixture.send(batch);
    operations[1].ifMatch = "\"0\"";
    QCOMPARE(fixture.network.lastRequest().body, encodeBatch(operations));
}

DAYBOOK_TEST(TestFaultHits)

} // namespace daybook::tst_faulthits

#include "tst_faulthits.moc"

#include "tests/support/testing.h"
#include "tests/sync/client/network/faultfixture.h"

#include <QSet>

namespace daybook::tst_faulthits {

/// Which requests faults hit, and who is told.
class TestFaultHits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hitsEntriesOnly_data();
    void hitsEntriesOnly();
    void timesAreCounted();
    void faultsAreReplaced();
    void theSameSeedHitsTheSame_data();
    void theSameSeedHitsTheSame();
    void diceKeepTheirPercentage();
    void aMixHasEverything();
    void tellsEveryHit();
    void spoilsEachEntrysIfMatchOnce();
};

void TestFaultHits::hitsEntriesOnly_data()
{
    QTest::addColumn<bool>("hit");
    QTest::newRow("/v1/entries") << true;
    QTest::newRow("/v1/entries/11111111-1111-4111-8111-111111111111") << true;
    QTest::newRow("/v1/sessions") << false;
    QTest::newRow("/v1/sessions/refresh") << false;
    QTest::newRow("/v1/accounts") << false;
    QTest::newRow("/v1/receipts") << false;
    QTest::newRow("/v1/entriesx") << false;
}

void TestFaultHits::hitsEntriesOnly()
{
    QFETCH(const bool, hit);
    FaultLab lab({fault("lose-request")});
    lab.send(QString::fromLatin1(QTest::currentDataTag()));
    QCOMPARE(lab.network.count(), hit ? 0U : 1U);
}

void TestFaultHits::timesAreCounted()
{
    FaultLab lab({fault("lose-request,times=2"), fault("html,times=1")});
    for (int i = 0; i < 5; ++i)
        lab.send();
    QCOMPARE(lab.network.count(), 2U);
    WAIT_COMPARE(lab.replies.size(), 3);
    QCOMPARE(lab.replies[0].status, 0);
    QCOMPARE(lab.replies[1].status, 0);
    QCOMPARE(lab.replies[2].status, 200);
}

void TestFaultHits::faultsAreReplaced()
{
    FaultLab lab({fault("lose-request")});
    lab.faulty.setFaults({});
    lab.send();
    QCOMPARE(lab.network.count(), 1U);
    lab.faulty.setFaults({fault("html")});
    lab.send();
    QCOMPARE(lab.network.count(), 1U);
}

void TestFaultHits::theSameSeedHitsTheSame_data()
{
    QTest::addColumn<QString>("faults");
    QTest::newRow("per cent") << QStringLiteral("lose-request,percent=40,seed=5");
    QTest::newRow("mix") << QStringLiteral("mix,seed=5");
    QTest::newRow("mix, per cent, times") << QStringLiteral("mix,percent=40,seed=5,times=20");
}

void TestFaultHits::theSameSeedHitsTheSame()
{
    QFETCH(const QString, faults);
    const auto run = [](const QString &text) {
        FaultLab lab({Fault::fromText(text).value()});
        QStringList whatHit;
        for (int i = 0; i < 100; ++i) {
            lab.hits.clear();
            lab.send();
            whatHit.append(lab.faultsThatHit().join(QLatin1Char(' ')));
        }
        return whatHit;
    };
    const QStringList first = run(faults);
    QCOMPARE(run(faults), first);
    QVERIFY(run(QString(faults).replace(QStringLiteral("seed=5"), QStringLiteral("seed=6"))) != first);
}

void TestFaultHits::diceKeepTheirPercentage()
{
    FaultLab lab({fault("html,percent=30")});
    for (int i = 0; i < 2000; ++i)
        lab.send();
    QVERIFY2(lab.hits.size() > 520 && lab.hits.size() < 680, QByteArray::number(lab.hits.size()));
    QCOMPARE(lab.network.count(), 2000U - static_cast<size_t>(lab.hits.size()));
}

void TestFaultHits::aMixHasEverything()
{
    FaultLab lab({fault("mix")});
    for (int i = 0; i < 200; ++i)
        lab.send();
    const QStringList all = lab.faultsThatHit();
    QCOMPARE(all.size(), 200);
    const QSet<QString> kinds(all.begin(), all.end());
    for (const char *kind : {"lose-request", "lose-reply", "cut-reply", "html", "status=500",
                             "status=503,retry-after=1", "status=429,retry-after=1"})
        QVERIFY2(kinds.contains(QString::fromLatin1(kind)), kind);
    QVERIFY(!all.filter(QStringLiteral("latency=")).isEmpty());
}

void TestFaultHits::tellsEveryHit()
{
    FaultLab lab({fault("latency=5"), fault("lose-reply,times=1,percent=100"), fault("status=403,times=2")});
    TransportRequest request = requestTo(QStringLiteral("/v1/entries"));
    request.headers = {{"Idempotency-Key", "an-operation"}};
    lab.send(request);
    const FaultHit delayed{lab.clock.now(), QStringLiteral("latency=5"), QStringLiteral("POST /v1/entries"),
                           QStringLiteral("an-operation")};
    FaultHit lost = delayed;
    lost.fault = QStringLiteral("lose-reply");
    QCOMPARE(lab.hits, QList({delayed, lost}));
    const QList<Fault> left = {fault("latency=5"), fault("status=403,times=2")};
    QCOMPARE(lab.left, left); // what is used up is gone

    lab.hits.clear();
    lab.send(QStringLiteral("/v1/entries/x"));
    QCOMPARE(lab.hits.size(), 2);
    QCOMPARE(lab.hits[1].fault, QStringLiteral("status=403"));
    QCOMPARE(lab.hits[1].request, QStringLiteral("POST /v1/entries/x"));
    QCOMPARE(lab.hits[1].operationId, QString());
    lab.hits.clear();
    lab.send(QStringLiteral("/v1/sessions"));
    QVERIFY(lab.hits.isEmpty());
}

/// The merged operation that follows would meet it again, without end.
void TestFaultHits::spoilsEachEntrysIfMatchOnce()
{
    FaultLab lab({fault("status=412,times=3")});
    const auto put = [&lab](const char *path) {
        TransportRequest update = requestTo(QString::fromLatin1(path));
        update.headers = {{"If-Match", "\"3\""}};
        lab.send(update);
        return headerOf(lab.network.last(), "If-Match");
    };
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"0\""));
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"3\""));
    QCOMPARE(put("/v1/entries/y"), QByteArray("\"0\""));
    QCOMPARE(lab.left, QList{fault("status=412,times=1")});
    lab.faulty.setFaults({fault("status=412")});
    QCOMPARE(put("/v1/entries/x"), QByteArray("\"0\""));
}

DAYBOOK_TEST(TestFaultHits)

} // namespace daybook::tst_faulthits

#include "tst_faulthits.moc"

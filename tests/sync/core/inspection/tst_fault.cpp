#include "sync/core/clock.h"
#include "sync/core/inspection/fault.h"
#include "sync/core/random.h"
#include "tests/support/testing.h"

namespace daybook::tst_fault {

/// Tests the text form of faults.
class TestFault : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesFault_data();
    void parsesFault();
    void roundTripsThroughText();
    void rejectsInvalidFault_data();
    void rejectsInvalidFault();
};

void TestFault::parsesFault_data()
{
    QTest::addColumn<Fault>("expected");
    using Kind = Fault::Kind;
    using std::chrono::seconds;
    QTest::newRow("lose-request") << Fault{.kind = Kind::LoseRequest};
    QTest::newRow("lose-reply") << Fault{.kind = Kind::LoseReply};
    QTest::newRow("lose-reply,times=1") << Fault{.kind = Kind::LoseReply, .remainingHits = 1};
    QTest::newRow("latency=250") << Fault{.kind = Kind::Latency, .latency = Milliseconds(250)};
    QTest::newRow("latency=250,times=3")
        << Fault{.kind = Kind::Latency, .latency = Milliseconds(250), .remainingHits = 3};
    QTest::newRow("status=503") << Fault{.kind = Kind::Status, .status = 503};
    QTest::newRow("status=429,retry-after=2")
        << Fault{.kind = Kind::Status, .status = 429, .retryAfter = seconds(2)};
    QTest::newRow("status=429,times=4,retry-after=0")
        << Fault{.kind = Kind::Status, .status = 429, .retryAfter = seconds(0), .remainingHits = 4};
    QTest::newRow("html") << Fault{.kind = Kind::Html};
    QTest::newRow("cut-reply,seed=7,percent=1") << Fault{.kind = Kind::CutReply, .percent = 1, .seed = 7};
    QTest::newRow("endless-reply,percent=100") << Fault{.kind = Kind::EndlessReply};
    QTest::newRow("status=412,times=2") << Fault{.kind = Kind::Status, .status = 412, .remainingHits = 2};
    QTest::newRow("offline") << Fault{.kind = Kind::Offline};
    QTest::newRow("late,on=batch") << Fault{.kind = Kind::Late, .target = Fault::Target::Batch};
    QTest::newRow("duplicate,record=3F2A")
        << Fault{.kind = Kind::Duplicate, .record = QStringLiteral("3f2a")};
    QTest::newRow("mix") << Fault{.kind = Kind::Mix, .seed = 1};
    QTest::newRow("mix,percent=30,times=5,seed=9223372036854775807")
        << Fault{.kind = Kind::Mix, .remainingHits = 5, .percent = 30, .seed = 9'223'372'036'854'775'807};
}

void TestFault::parsesFault()
{
    QFETCH(const Fault, expected);
    const Result<Fault> parseResult = Fault::fromText(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY2(parseResult, parseResult ? "" : qPrintable(parseResult.error().detail));
    QCOMPARE(*parseResult, expected);
}

void TestFault::roundTripsThroughText()
{
    SeededRandom random(11);
    const auto randomBelow = [&random](quint64 bound) { return static_cast<int>(random.next64() % bound); };
    const QList<int> statuses = {400, 401, 403, 404, 409, 410, 412, 413, 422, 429, 500, 502, 503, 504};
    for (int i = 0; i < 2000; ++i) {
        Fault fault;
        fault.kind = static_cast<Fault::Kind>(randomBelow(11));
        if (randomBelow(2) == 0)
            fault.target = randomBelow(2) == 0 ? Fault::Target::Batch : Fault::Target::All;
        if (randomBelow(2) == 0)
            fault.record = RecordId::random(random).toString();
        if (fault.kind == Fault::Kind::Latency)
            fault.latency = Milliseconds(1 + randomBelow(600'000));
        if (fault.kind == Fault::Kind::Status)
            fault.status = statuses[randomBelow(static_cast<quint64>(statuses.size()))];
        if (fault.kind == Fault::Kind::Status && fault.status != 412 && randomBelow(2) == 0)
            fault.retryAfter = std::chrono::seconds(randomBelow(86'401));
        if (randomBelow(2) == 0)
            fault.remainingHits = 1 + randomBelow(1'000'000);
        if (randomBelow(2) == 0)
            fault.percent = 1 + randomBelow(100);
        if (randomBelow(2) == 0)
            fault.seed = random.next64() >> 1U;
        const QString text = fault.toText();
        const Result<Fault> parseResult = Fault::fromText(text);
        QVERIFY2(parseResult && *parseResult == fault, qPrintable(text));
        QCOMPARE(parseResult->toText(), text);
    }
}

void TestFault::rejectsInvalidFault_data()
{
    QTest::addColumn<QString>("expectedInError"); // Text that the error message must contain.
    const auto row = [](const char *text, const char *expectedInError) {
        QTest::newRow(text) << QString::fromLatin1(expectedInError);
    };
    row("", "\"\"");
    row("lose", "\"lose\"");
    row("lose-request=1", "\"lose-request=1\"");
    row("meteor", "mix, duplicate, late or offline");
    row("status=418", "415, 422");
    row("html,on=upload", "push, batch, pull, receipts, refresh or all");
    row("html,record=xyz", "\"xyz\"");
    row("html,on=pull,record=3f2a", "on=push");
    row("duplicate,on=refresh", "on=push");
    row("status=412,on=receipts", "on=push");
    row("html,", "\"\"");
    row("latency", "latency");
    row("latency=", "latency");
    row("latency=0", "\"0\"");
    row("latency=-5", "\"-5\"");
    row("latency=1.5", "\"1.5\"");
    row("latency=99999999", "\"99999999\"");
    row("status=abc", "\"abc\"");
    row("status=200", "\"200\"");
    row("status=599", "599");
    row("status=429,retry-after=soon", "\"soon\"");
    row("status=429,retry-after=-1", "\"-1\"");
    row("status=429,retry-after=1,retry-after=2", "\"retry-after=2\"");
    row("html,retry-after=3", "\"retry-after=3\"");
    row("html,times=0", "\"0\"");
    row("html,times=x", "\"x\"");
    row("html,times=1,times=2", "\"times=2\"");
    row("html,often", "\"often\"");
    row("cut-reply=1", "\"cut-reply=1\"");
    row("mix,percent=0", "\"0\"");
    row("mix,percent=101", "\"101\"");
    row("mix,percent=5,percent=6", "\"percent=6\"");
    row("mix,seed=-1", "\"-1\"");
    row("mix,seed=9223372036854775808", "\"9223372036854775808\"");
    row("mix,seed=1,seed=1", "\"seed=1\"");
    row("status=412,retry-after=1", "\"retry-after=1\"");
}

void TestFault::rejectsInvalidFault()
{
    QFETCH(const QString, expectedInError);
    const Result<Fault> parseResult = Fault::fromText(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(!parseResult);
    QCOMPARE(parseResult.error().kind, ErrorKind::InvalidArgument);
    QVERIFY2(parseResult.error().detail.contains(expectedInError), qPrintable(parseResult.error().detail));
}

DAYBOOK_TEST(TestFault)

} // namespace daybook::tst_fault

#include "tst_fault.moc"

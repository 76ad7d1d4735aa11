#include "sync/client/network/fault.h"

#include "sync/core/random.h"
#include "tests/support/testing.h"

namespace daybook::tst_fault {

/// How faults are spoken of.
class TestFault : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void grammar_data();
    void grammar();
    void textAndBack();
    void badGrammar_data();
    void badGrammar();
};

void TestFault::grammar_data()
{
    QTest::addColumn<Fault>("expected");
    using Fk = Fault::Kind;
    using std::chrono::seconds;
    QTest::newRow("lose-request") << Fault{.kind = Fk::LoseRequest};
    QTest::newRow("lose-reply") << Fault{.kind = Fk::LoseReply};
    QTest::newRow("lose-reply,times=1") << Fault{.kind = Fk::LoseReply, .times = 1};
    QTest::newRow("latency=250") << Fault{.kind = Fk::Latency, .latency = Milliseconds(250)};
    QTest::newRow("latency=250,times=3")
        << Fault{.kind = Fk::Latency, .latency = Milliseconds(250), .times = 3};
    QTest::newRow("status=503") << Fault{.kind = Fk::Status, .status = 503};
    QTest::newRow("status=429,retry-after=2")
        << Fault{.kind = Fk::Status, .status = 429, .retryAfter = seconds(2)};
    QTest::newRow("status=429,times=4,retry-after=0")
        << Fault{.kind = Fk::Status, .status = 429, .retryAfter = seconds(0), .times = 4};
    QTest::newRow("html") << Fault{.kind = Fk::Html};
    QTest::newRow("cut-reply,seed=7,percent=1") << Fault{.kind = Fk::CutReply, .percent = 1, .seed = 7};
    QTest::newRow("endless-reply,percent=100") << Fault{.kind = Fk::EndlessReply};
    QTest::newRow("status=412,times=2") << Fault{.kind = Fk::Status, .status = 412, .times = 2};
    QTest::newRow("mix") << Fault{.kind = Fk::Mix, .seed = 1};
    QTest::newRow("mix,percent=30,times=5,seed=9223372036854775807")
        << Fault{.kind = Fk::Mix, .times = 5, .percent = 30, .seed = 9'223'372'036'854'775'807};
}

void TestFault::grammar()
{
    QFETCH(const Fault, expected);
    const Result<Fault> read = Fault::fromText(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY2(read, read ? "" : qPrintable(read.error().detail));
    QCOMPARE(*read, expected);
}

void TestFault::textAndBack()
{
    SeededRandom random(11);
    const auto below = [&random](quint64 bound) { return static_cast<int>(random.bits() % bound); };
    const QList<int> statuses = {400, 401, 403, 404, 409, 410, 412, 413, 422, 429, 500, 502, 503, 504};
    for (int i = 0; i < 2000; ++i) {
        Fault fault;
        fault.kind = static_cast<Fault::Kind>(below(8));
        if (fault.kind == Fault::Kind::Latency)
            fault.latency = Milliseconds(1 + below(600'000));
        if (fault.kind == Fault::Kind::Status)
            fault.status = statuses[below(static_cast<quint64>(statuses.size()))];
        if (fault.kind == Fault::Kind::Status && fault.status != 412 && below(2) == 0)
            fault.retryAfter = std::chrono::seconds(below(86'401));
        if (below(2) == 0)
            fault.times = 1 + below(1'000'000);
        if (below(2) == 0)
            fault.percent = 1 + below(100);
        if (below(2) == 0)
            fault.seed = random.bits() >> 1U;
        const QString text = fault.toText();
        const Result<Fault> read = Fault::fromText(text);
        QVERIFY2(read && *read == fault, qPrintable(text));
        QCOMPARE(read->toText(), text);
    }
}

void TestFault::badGrammar_data()
{
    QTest::addColumn<QString>("named"); // what the error must name
    const auto row = [](const char *text, const char *named) {
        QTest::newRow(text) << QString::fromLatin1(named);
    };
    row("", "\"\"");
    row("lose", "\"lose\"");
    row("lose-request=1", "\"lose-request=1\"");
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

void TestFault::badGrammar()
{
    QFETCH(const QString, named);
    const Result<Fault> read = Fault::fromText(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(!read);
    QCOMPARE(read.error().kind, ErrorKind::InvalidArgument);
    QVERIFY2(read.error().detail.contains(named), qPrintable(read.error().detail));
}

DAYBOOK_TEST(TestFault)

} // namespace daybook::tst_fault

#include "tst_fault.moc"

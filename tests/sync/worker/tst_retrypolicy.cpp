#include "sync/network/httpdate.h"
#include "sync/network/retryafter.h"
#include "sync/worker/retrypolicy.h"
#include "tests/support/testing.h"

#include <algorithm>

namespace daybook::tst_retrypolicy {

namespace {

/// Returns constant bits, to test the bounds of a random range.
class FixedRandom final : public Random
{
public:
    explicit FixedRandom(quint64 bits) : m_bits(bits) {}
    quint64 next64() override { return m_bits; }

private:
    quint64 m_bits;
};

} // namespace

class TestRetryPolicy : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void operationBackoffDoublesUpToOneHour_data();
    void operationBackoffDoublesUpToOneHour();
    void probeBackoffDoublesUpToFiveMinutes_data();
    void probeBackoffDoublesUpToFiveMinutes();
    void retryAfterGetsUpToTenPercentJitter();
    void jitterIsUniform();
    void parsesHttpDates_data();
    void parsesHttpDates();
    void estimatesClockOffset();
};

void TestRetryPolicy::operationBackoffDoublesUpToOneHour_data()
{
    QTest::addColumn<int>("attempts");
    QTest::addColumn<qint64>("maxDelay");
    const QList<qint64> seconds = {1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 3600, 3600};
    for (int i = 0; i < seconds.size(); ++i)
        QTest::addRow("attempt %d", i + 1) << i + 1 << seconds[i] * 1000;
    QTest::newRow("no attempts") << 0 << qint64(1000);
    QTest::newRow("one million failures") << 1'000'000 << qint64(3'600'000);
}

void TestRetryPolicy::operationBackoffDoublesUpToOneHour()
{
    QFETCH(const int, attempts);
    QFETCH(const qint64, maxDelay);
    FixedRandom lowest(0);
    FixedRandom highest(~quint64(0));
    QCOMPARE(operationBackoff(attempts, lowest).count(), 0);
    QCOMPARE(operationBackoff(attempts, highest).count(), maxDelay);
}

void TestRetryPolicy::probeBackoffDoublesUpToFiveMinutes_data()
{
    QTest::addColumn<int>("step");
    QTest::addColumn<qint64>("maxDelay");
    const QList<qint64> seconds = {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300};
    for (int i = 0; i < seconds.size(); ++i)
        QTest::addRow("step %d", i + 1) << i + 1 << seconds[i] * 1000;
    QTest::newRow("one million failures") << 1'000'000 << qint64(300'000);
}

void TestRetryPolicy::probeBackoffDoublesUpToFiveMinutes()
{
    QFETCH(const int, step);
    QFETCH(const qint64, maxDelay);
    FixedRandom lowest(0);
    FixedRandom highest(~quint64(0));
    QCOMPARE(probeBackoff(step, lowest).count(), maxDelay / 2);
    QCOMPARE(probeBackoff(step, highest).count(), maxDelay);
}

void TestRetryPolicy::retryAfterGetsUpToTenPercentJitter()
{
    FixedRandom lowest(0);
    FixedRandom highest(~quint64(0));
    for (const Milliseconds retryAfter : {Milliseconds(1000), Milliseconds(90'000), maximumRetryAfter}) {
        QCOMPARE(retryAfterWithJitter(retryAfter, lowest), retryAfter);
        QCOMPARE(retryAfterWithJitter(retryAfter, highest), retryAfter + retryAfter / 10);
    }
}

void TestRetryPolicy::jitterIsUniform()
{
    SeededRandom random(1);
    QList<qint64> delays;
    for (int i = 0; i < 1000; ++i)
        delays.append(operationBackoff(11, random).count());
    const qint64 maxDelay = 1'024'000;
    for (int quarter = 0; quarter < 4; ++quarter) {
        const auto share = std::count_if(delays.begin(), delays.end(), [&](qint64 delay) {
            return delay >= maxDelay / 4 * quarter && delay <= maxDelay / 4 * (quarter + 1);
        });
        QVERIFY2(share > 200 && share < 300, qPrintable(QString::number(share)));
    }
}

void TestRetryPolicy::parsesHttpDates_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("iso"); // Empty if the text is invalid.
    const QString sunday = QStringLiteral("1994-11-06T08:49:37Z");
    QTest::newRow("IMF-fixdate") << QByteArray("Sun, 06 Nov 1994 08:49:37 GMT") << sunday;
    QTest::newRow("RFC 850") << QByteArray("Sunday, 06-Nov-94 08:49:37 GMT") << sunday;
    QTest::newRow("asctime") << QByteArray("Sun Nov  6 08:49:37 1994") << sunday;
    QTest::newRow("RFC 850, ahead") << QByteArray("Monday, 06-Nov-75 08:49:37 GMT")
                                    << QStringLiteral("2075-11-06T08:49:37Z");
    QTest::newRow("RFC 850, over 50 years ahead")
        << QByteArray("Sunday, 06-Nov-77 08:49:37 GMT") << QStringLiteral("1977-11-06T08:49:37Z");
    QTest::newRow("leap day") << QByteArray("Thu, 29 Feb 2024 00:00:00 GMT")
                              << QStringLiteral("2024-02-29T00:00:00Z");
    for (const char *invalid :
         {"", "now", "Sun, 06 Nov 1994 08:49:37 CET", "Sun, 06 Nov 1994 08:49:37",
          "Sun, 31 Feb 1994 08:49:37 GMT", "Sun, 06 Now 1994 08:49:37 GMT", "Sun, 06 Nov 1994 25:49:37 GMT",
          "Sun, xx Nov 1994 08:49:37 GMT", "Sunday, 06-Nov-1994 08:49:37 GMT", "1994-11-06T08:49:37Z"})
        QTest::newRow(invalid) << QByteArray(invalid) << QString();
}

void TestRetryPolicy::parsesHttpDates()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, iso);
    const Instant now = fromEpochMilliseconds(1'768'291'200'000); // 2026
    const auto date = fromHttpDate(text, now);
    QCOMPARE(date ? toUtcDateTime(*date).toString(Qt::ISODate) : QString(), iso);
}

void TestRetryPolicy::estimatesClockOffset()
{
    const Instant sentAt = fromEpochMilliseconds(1'768'291'200'000); // 2026-01-13T08:00:00Z
    const auto offset = [sentAt](const QByteArray &date, int receivedAfter) {
        TransportReply reply;
        if (!date.isEmpty())
            reply.headers = {{"Date", date}};
        return clockOffset(reply, sentAt, sentAt + Milliseconds(receivedAfter));
    };
    // The estimate compares the middle of the Date second with the middle of the request.
    QCOMPARE(offset("Tue, 13 Jan 2026 08:00:00 GMT", 0), std::optional(Milliseconds(500)));
    QCOMPARE(offset("Tue, 13 Jan 2026 08:00:00 GMT", 1000), std::optional(Milliseconds(0)));
    QCOMPARE(offset("Tue, 13 Jan 2026 09:00:00 GMT", 1000), std::optional(Milliseconds(3'600'000)));
    QCOMPARE(offset("Mon, 12 Jan 2026 08:00:00 GMT", 1000), std::optional(Milliseconds(-86'400'000)));
    QCOMPARE(offset("soon", 1000), std::nullopt);
    QCOMPARE(offset({}, 1000), std::nullopt);
    QCOMPARE(offset("Tue, 13 Jan 2026 08:00:00 GMT", -5000), std::nullopt); // The clock was set back.
}

DAYBOOK_TEST(TestRetryPolicy)

} // namespace daybook::tst_retrypolicy

#include "tst_retrypolicy.moc"

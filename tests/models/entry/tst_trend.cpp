#include "models/entry/trend.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"

namespace daybook::tst_trend {

class TestTrend : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsSmallSeriesUnchanged()
    {
        const QList<qint64> values{70'200, 74'900, 71'000};
        M4Downsampler downsampler(at(0), at(2));
        for (int i = 0; i < values.size(); ++i)
            downsampler.add(point(i, values[i]));
        const Trend trend = downsampler.finish();
        QCOMPARE(trend.count, 3);
        QCOMPARE(trend.points, QList({point(0, 70'200), point(1, 74'900), point(2, 71'000)}));
    }

    /// A sawtooth of 100,000 values with one positive and one negative spike, which must both survive.
    void downsamplingKeepsExtremes()
    {
        constexpr int count = 100'000;
        M4Downsampler downsampler(at(0), at(count - 1));
        for (int i = 0; i < count; ++i)
            downsampler.add(point(i, i == 33'333 ? 999'000 : i == 77'777 ? -5 : 1000 + i % 10));
        const Trend trend = downsampler.finish();
        QCOMPARE(trend.count, count);
        QVERIFY(trend.points.size() <= 4 * M4Downsampler::bucketCount);
        QVERIFY(trend.points.size() > 3 * M4Downsampler::bucketCount);
        QVERIFY(trend.points.contains(point(33'333, 999'000)));
        QVERIFY(trend.points.contains(point(77'777, -5)));
        QCOMPARE(trend.points.first(), point(0, 1000));
        QCOMPARE(trend.points.last(), point(count - 1, 1000 + (count - 1) % 10));
        QVERIFY(std::is_sorted(trend.points.begin(), trend.points.end(),
                               [](const TrendPoint &a, const TrendPoint &b) {
                                   return a.recordedAt.instant < b.recordedAt.instant;
                               }));
    }

    void equalTimestampsShareOneBucket()
    {
        M4Downsampler downsampler(at(0), at(0));
        for (int i = 0; i < 5000; ++i)
            downsampler.add(
                {SyntheticEntrySource::idAt(i), {at(0), {}}, *Decimal::fromThousandths(i == 20 ? 90 : 50)});
        const Trend trend = downsampler.finish();
        QCOMPARE(trend.count, 5000);
        QCOMPARE(trend.points.size(), 3);
        QCOMPARE(trend.points[1].value.thousandths(), 90);
    }

private:
    static Instant at(int minute) { return fromEpochMilliseconds(minute * 60'000LL); }
    static TrendPoint point(int minute, qint64 thousandths)
    {
        return {SyntheticEntrySource::idAt(minute), {at(minute), {}}, *Decimal::fromThousandths(thousandths)};
    }
};

DAYBOOK_TEST(TestTrend)

} // namespace daybook::tst_trend

#include "tst_trend.moc"

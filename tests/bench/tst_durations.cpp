#include "tests/bench/durations.h"
#include "tests/support/testing.h"

#include <QList>

namespace daybook::tst_durations {

class TestDurations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void returnsNearestRankPercentile_data()
    {
        QTest::addColumn<QList<double>>("values");
        QTest::addColumn<double>("percent");
        QTest::addColumn<double>("expected");
        QList<double> hundred;
        for (int value = 100; value > 0; --value)
            hundred.append(value);
        QTest::newRow("empty") << QList<double>() << 50.0 << 0.0;
        QTest::newRow("single value") << QList<double>{7} << 99.0 << 7.0;
        QTest::newRow("odd count") << QList<double>{3, 1, 2} << 50.0 << 2.0;
        QTest::newRow("even count selects lower value") << QList<double>{4, 1, 3, 2} << 50.0 << 2.0;
        QTest::newRow("p95") << hundred << 95.0 << 95.0;
        QTest::newRow("p99") << hundred << 99.0 << 99.0;
        QTest::newRow("p99 of small sample is maximum") << QList<double>{1, 9, 2} << 99.0 << 9.0;
        QTest::newRow("minimum") << hundred << 0.0 << 1.0;
        QTest::newRow("maximum") << hundred << 100.0 << 100.0;
    }

    void returnsNearestRankPercentile()
    {
        QFETCH(QList<double>, values);
        QFETCH(double, percent);
        Durations durations;
        for (const double value : values)
            durations.add(value);
        QTEST(durations.percentile(percent), "expected");
        QCOMPARE(durations.count(), int(values.size()));
    }

    void sumsDurations()
    {
        Durations durations;
        QCOMPARE(durations.total(), 0.0);
        durations.add(1.5);
        durations.add(2.5);
        QCOMPARE(durations.total(), 4.0);
    }
};

DAYBOOK_TEST(TestDurations)

} // namespace daybook::tst_durations

#include "tst_durations.moc"

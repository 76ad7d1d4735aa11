#include "models/statistics/fieldcomparison.h"

#include "tests/support/readinglist.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_fieldcomparison {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Returns a day of March 2026. \p number can be outside the month.
QDate march(int number) { return QDate(2026, 3, 1).addDays(number - 1); }

/// Returns March of a tracker that has an entry of 5 on each of \p days. Today is in June.
DayValues marchOf(const char *name, TrackerKind kind, const QList<int> &days)
{
    const Tracker tracker = simple(name, kind);
    QList<Entry> entries;
    for (const int day : days)
        entries.append(Entry{{}, entryOf(tracker, march(day), {"5"})});
    const TrackerView view(tracker);
    ReadingList source(view, entries);
    constexpr int margin = DayValues::maxDaysWithoutEntry;
    const Period period{{march(1 - margin), march(31 + margin)}};
    const Instant now = OffsetDateTime::fromRfc3339("2026-06-15T12:00:00Z")->instant;
    return DayValues::from(tracker,
                           *computeStatistics(source, view, period, Calendar(), now, PeriodUnit::Day),
                           {march(1), march(31)});
}

/// Returns `DAY:VALUE` for each day.
QString textOf(const DayValues &days)
{
    QStringList parts;
    for (const auto &[day, value] : days.values.asKeyValueRange())
        parts += u"%1:%2"_s.arg(QString::number(day.day()), value.toString());
    return parts.join(u' ');
}

class TestFieldComparison : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesOnlyDaysInUse_data()
    {
        QTest::addColumn<TrackerKind>("kind");
        QTest::addColumn<QList<int>>("days");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, TrackerKind kind, const QList<int> &days, const char *text) {
            QTest::newRow(name) << kind << days << QString::fromLatin1(text);
        };
        row("measurement", TrackerKind::Measurement, {10, 13}, "10:5 13:5");
        row("zeros only between entries", TrackerKind::Amount, {10, 13}, "10:5 11:0 12:0 13:5");
        row("pause", TrackerKind::Amount, {3, 19, 21}, "3:5 19:5 20:0 21:5");
        row("longest gap before the period", TrackerKind::Amount, {-13, 2}, "1:0 2:5");
        row("longest gap after the period", TrackerKind::Amount, {30, 45}, "30:5 31:0");
        row("meter", TrackerKind::Meter, {1, 2, 20}, "");
    }

    void usesOnlyDaysInUse()
    {
        QFETCH(TrackerKind, kind);
        QFETCH(QList<int>, days);
        QTEST(textOf(marchOf("Test", kind, days)), "expected");
    }

    void keepsOnlyPairedDays()
    {
        FieldComparison comparison{marchOf("Walk", TrackerKind::Amount, {10, 13}),
                                   marchOf("Mood", TrackerKind::Measurement, {5, 12, 14})};
        QCOMPARE(textOf(comparison.withoutUnpairedDays().first), u"12:0"_s);
        QCOMPARE(textOf(comparison.withoutUnpairedDays().second), u"12:5"_s);
        comparison.isNextDay = true;
        QCOMPARE(textOf(comparison.withoutUnpairedDays().first), u"11:0 13:5"_s);
        QCOMPARE(textOf(comparison.withoutUnpairedDays().second), u"12:5 14:5"_s);
    }

    void explainsWhyNothingIsPlotted()
    {
        const auto sentenceWith = [](TrackerKind kind, const QList<int> &days) {
            return FieldComparison{marchOf("Weight", TrackerKind::Measurement, {10}),
                                   marchOf("Power", kind, days)}
                .sentence();
        };
        QVERIFY(sentenceWith(TrackerKind::Meter, {1, 20}).startsWith(u"“Power” is a meter."));
        QVERIFY(sentenceWith(TrackerKind::Amount, {}).startsWith(u"“Power” has no values"));
        QVERIFY(sentenceWith(TrackerKind::Amount, {1, 9}).contains(u"no values on matching days"));
    }
};

DAYBOOK_TEST(TestFieldComparison)

} // namespace daybook::tst_fieldcomparison

#include "tst_fieldcomparison.moc"

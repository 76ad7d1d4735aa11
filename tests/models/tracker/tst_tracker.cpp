#include "models/tracker/trackerlist.h"
#include "models/tracker/trackertemplates.h"
#include "models/tracker/unusualvalue.h"
#include "models/tracker/valuetext.h"
#include "sync/record/merge.h"
#include "tests/support/testing.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_tracker {

namespace {

Tracker fromTemplate(const QString &id)
{
    const auto templates = trackerTemplates(QLocale(u"en_IE"_s));
    return TrackerList().prepareNew(std::ranges::find(templates, id, &TrackerTemplate::id)->tracker);
}

} // namespace

class TestTracker : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void numbersManyDuplicateNames_data()
    {
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<int>("nameCount");
        QTest::newRow("one name") << u"Weight"_s << 1;
        QTest::newRow("names that are equal when shortened")
            << QString(maximumTrackerNameCodePoints - 4, u'x') << testSize(900, 9000);
    }

    /// At the full size, a quadratic algorithm exceeds the test's timeout.
    void numbersManyDuplicateNames()
    {
        QFETCH(const QString, prefix);
        QFETCH(const int, nameCount);
        const int count = testSize(3000, 30'000);
        QList<Record> records;
        QStringList names;
        for (int i = 0; i < count; ++i) {
            Tracker tracker = Tracker::forKey(QString::number(count + i));
            tracker.name = prefix + QString::number(1000 + i % nameCount);
            records.append(Record{trackerCollection(), tracker.id(), tracker.toFields()});
            names.append(
                fitTrackerName(tracker.name, i < nameCount ? QString() : u" (%1)"_s.arg(i - nameCount + 2)));
        }
        const TrackerList trackers(records, {});
        for (int i = 0; i < count; ++i)
            QCOMPARE(trackers.forKey(QString::number(count + i)).name, names.at(i));
    }

    void templatesAreValidAndConvertLosslessly()
    {
        for (const TrackerTemplate &item : trackerTemplates()) {
            Tracker tracker = fromTemplate(item.id);
            tracker.reminder = Reminder{QTime(7, 5), 0b101};
            QVERIFY(trackerCollection().check(tracker.toFields()));
            QVERIFY(*Tracker::from(tracker.toFields()) == tracker);
        }
    }

    void idIsStable()
    {
        QCOMPARE(Tracker::forKey(u"WEIGHT"_s).id().toString(), u"fc6c9daf-5d2d-5b0f-9db8-f53e6a665fb0"_s);
    }

    void rejectsInvalidDefinition_data()
    {
        QTest::addColumn<Fields>("fields");
        const auto row = [](const char *name, void (*change)(Tracker &)) {
            Tracker tracker = fromTemplate(u"habit"_s);
            change(tracker);
            QTest::newRow(name) << tracker.toFields();
        };
        row("no name", [](Tracker &t) { t.name.clear(); });
        row("color", [](Tracker &t) { t.color = u"red"_s; });
        row("no fields", [](Tracker &t) { t.fields.clear(); });
        row("hidden primary field", [](Tracker &t) { t.fields[0].isHidden = true; });
        row("duplicate key", [](Tracker &t) { t.fields += t.fields.first(); });
        row("empty target", [](Tracker &t) { t.fields[0].maximum = Decimal(); });
        row("decimals", [](Tracker &t) { t.fields[0].decimals = 4; });
        row("no weekday", [](Tracker &t) { t.reminder = Reminder{QTime(7, 0), 0}; });
        row("17 fields", [](Tracker &t) {
            while (t.fields.size() <= maximumTrackerFields)
                t.addField(t.fields.first());
        });
    }

    void rejectsInvalidDefinition()
    {
        QFETCH(Fields, fields);
        QVERIFY(!trackerCollection().check(fields));
    }

    void neverReusesFieldKey()
    {
        Tracker tracker = fromTemplate(u"blood-pressure"_s);
        tracker.fields.last().isHidden = true;
        tracker.addField({.key = {}, .name = u"Pulse!"_s});
        QCOMPARE(tracker.fields.last().key, u"pulse_2"_s);
    }

    void concurrentCreatesKeepFieldsOfBothDevices()
    {
        const Tracker remote = fromTemplate(u"blood-pressure"_s);
        Tracker local = remote;
        local.fields[0].key = u"upper"_s;
        local.fields[1].key = u"lower"_s;
        const auto merged = trackerCollection().mergeCreates(local.toFields(), remote.toFields());
        QVERIFY(merged);
        QVERIFY(Tracker::from(*merged)->fields == remote.fields + QList{local.fields[1]});
    }

    void valuesOfEntryMergeAsUnit()
    {
        const Decimal one = *Decimal::fromThousandths(1000);
        const EntryFields base;
        EntryFields local = base;
        local.value = one;
        EntryFields remote = base;
        remote.values.insert(u"pulse"_s, one);
        QVERIFY(!mergeFields(entryCollection(), base, local, remote).isConflictFree());
        QVERIFY(EntryFields::from(remote) == remote);
        QVERIFY(!entryCollection().check(Fields(base).set(u"values"_s, JsonText{"[1]"})));
    }

    void parsesAndFormatsValues_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("output"); // empty if the input is invalid
        const auto row = [](const char *id, const char *locale, const char *input, const char *output) {
            QTest::addRow("%s %s %s", id, locale, input)
                << QString::fromUtf8(id) << QString::fromUtf8(locale) << QString::fromUtf8(input)
                << QString::fromUtf8(output);
        };
        row("blood-pressure", "en", "120/80 64", "120/80 mmHg, 64 bpm");
        row("blood-pressure", "en", " 120 / 80 ", "120/80 mmHg");
        row("blood-pressure", "en", "120//64", "120 mmHg, 64 bpm");
        row("blood-pressure", "en", "/80", "");
        row("blood-pressure", "en", "120/80/64/1", "");
        row("blood-pressure", "en", "120/80 105", "120/80 mmHg, 105 bpm");
        row("blood-pressure", "fr", "120/80 64", "120/80 mmHg, 64 bpm");
        row("blood-pressure", "fr", "1 234", ""); // One value or two.
        row("blood-pressure", "fr", "1 234/5 678/9", "1234/5678 mmHg, 9 bpm");
        row("weight", "en", "120/80", "");
        row("expenses", "en", "12.5", "€12.50");
        row("expenses", "en", "-12", "-€12.00");
        row("expenses", "en", "1.239", "€1.239");
        row("expenses", "fr", "1 234,5", "1234,50 €");
        row("sleep", "en", "7:20", "7:20");
        row("sleep", "en", "0:01", "0:01");
        row("sleep", "en", "-0:30", "-0:30");
        row("sleep", "de", "7,5", "7:30");
        row("sleep", "de", "7.5", "7:30");
        row("sleep", "de", "7.30", ""); // 7:30 or 7:18.
        row("sleep", "en", "7.30", "7:18");
        row("sleep", "en", "7:60", "");
        row("sleep", "en", "7:5", "");
    }

    void parsesAndFormatsValues()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, locale);
        QFETCH(QString, input);
        const Tracker tracker = fromTemplate(templateId);
        EntryFields entry;
        const auto parsed = parseValues(tracker, input, entry, QLocale(locale));
        QTEST(parsed ? formatValues(tracker, entry, QLocale(locale)) : QString(), "output");
    }

    void findsStartOfDay_data()
    {
        QTest::addColumn<QByteArray>("zone");
        QTest::addColumn<int>("hour");
        QTest::addColumn<QDate>("day");
        QTest::addColumn<QString>("start");
        QTest::newRow("usual") << "Asia/Kolkata"_ba << 4 << QDate(2026, 1, 1) << u"2025-12-31T22:30:00Z"_s;
        QTest::newRow("skipped hour")
            << "Europe/Berlin"_ba << 2 << QDate(2026, 3, 29) << u"2026-03-29T01:00:00Z"_s;
        QTest::newRow("repeated hour")
            << "Europe/Berlin"_ba << 2 << QDate(2026, 10, 25) << u"2026-10-25T00:00:00Z"_s;
        QTest::newRow("after the change")
            << "Europe/Berlin"_ba << 4 << QDate(2026, 3, 29) << u"2026-03-29T02:00:00Z"_s;
        QTest::newRow("skipped midnight")
            << "America/Havana"_ba << 0 << QDate(2026, 3, 8) << u"2026-03-08T05:00:00Z"_s;
    }

    void findsStartOfDay()
    {
        QFETCH(QByteArray, zone);
        QFETCH(int, hour);
        QFETCH(QDate, day);
        const Calendar calendar({.dayStartHour = hour, .timeZone = zone});
        QTEST(OffsetDateTime{calendar.startOf(day)}.toRfc3339(), "start");
    }

    void findsMeterReadingOutOfOrder_data()
    {
        QTest::addColumn<int>("day");
        QTest::addColumn<int>("night");
        QTest::addColumn<int>("expectedAdjacentValue"); // 0 if the entry is accepted
        QTest::newRow("equal to the adjacent readings") << 1000 << 200 << 0;
        QTest::newRow("below the previous reading") << 999 << 150 << 1000;
        QTest::newRow("above the next reading") << 1500 << 250 << 200;
        QTest::newRow("above the replaced meter") << 9001 << 150 << 9000;
        QTest::newRow("takes precedence over a far value") << 8000 << 99 << 100;
    }

    void findsMeterReadingOutOfOrder()
    {
        QFETCH(int, day);
        QFETCH(int, night);
        const auto number = [](qint64 value) { return *Decimal::fromThousandths(value * 1000); };
        const auto entry = [&](int dayReading, int nightReading) {
            Entry result;
            result.fields.value = number(dayReading);
            result.fields.values.insert(u"night"_s, number(nightReading));
            return result;
        };
        Tracker meter = fromTemplate(u"electricity"_s);
        meter.fields = {{.key = u"day"_s}, {.key = u"night"_s}};
        Entry replacement = entry(3, 200);
        replacement.fields.values.insert(meter.fields[0].replacedMeterKey(), number(9000));

        const auto unusual =
            findUnusualValue(meter, entry(day, night).fields, {{entry(1000, 100)}, {replacement}});
        QTEST(unusual ? int(unusual->adjacentValue.thousandths() / 1000) : 0, "expectedAdjacentValue");
    }

    void shiftsCalendarPeriods()
    {
        const Calendar calendar({.weekStart = Qt::Sunday});
        const auto range = [&calendar](PeriodUnit unit, int shift) {
            const DateRange days = calendar.period(unit, QDate(2028, 1, 31)).shifted(shift).range;
            return days.from.toString(Qt::ISODate) + u' ' + days.to.toString(Qt::ISODate);
        };
        QCOMPARE(range(PeriodUnit::Week, -5), u"2027-12-26 2028-01-01"_s);
        QCOMPARE(range(PeriodUnit::Month, 1), u"2028-02-01 2028-02-29"_s);
        QCOMPARE(range(PeriodUnit::Year, -1), u"2027-01-01 2027-12-31"_s);
    }
};

DAYBOOK_TEST(TestTracker)

} // namespace daybook::tst_tracker

#include "tst_tracker.moc"

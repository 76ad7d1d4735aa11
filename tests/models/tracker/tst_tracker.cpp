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
    return newTracker(std::ranges::find(templates, id, &TrackerTemplate::id)->tracker);
}

} // namespace

class TestTracker : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lateEntryOfDeletedTrackerKeepsTitleOfReplacement()
    {
        QList<Record> records;
        for (const QString &key : {u"Weight~00000000"_s, u"Weight~11111111"_s}) {
            Tracker tracker = Tracker::forKey(key);
            tracker.isHidden = records.isEmpty();
            records += Record{trackerCollection(), tracker.id(), tracker.toFields()};
        }
        const TrackerList trackers(records, {{u"Weight~00000000"_s, Instant()}});
        QCOMPARE(trackers.forKey(u"Weight~11111111"_s).title(), u"Weight"_s);
        QCOMPARE(trackers.forKey(u"Weight~00000000"_s).title(), u"Weight (2)"_s);
    }

    /// At the full size, a quadratic algorithm exceeds the test's timeout.
    void numbersManyNamesakes()
    {
        const int count = testSize(1000, 30'000);
        QList<Record> records;
        for (int i = 0; i < count; ++i) {
            Tracker tracker = Tracker::forKey(QString::number(count + i));
            tracker.name = i == 1 ? u"Weight (2)"_s : u"Weight"_s;
            records.append(Record{trackerCollection(), tracker.id(), tracker.toFields()});
        }
        const TrackerList trackers(records, {});
        for (int i = 0; i < count; ++i) {
            const Tracker tracker = trackers.forKey(QString::number(count + i));
            QCOMPARE(tracker.title(), i == 0 ? u"Weight"_s : u"Weight (%1)"_s.arg(i + 1));
            QCOMPARE(tracker.toFields(), records.at(i).fields);
        }
    }

    void templatesAreValidAndConvertLosslessly()
    {
        for (const TrackerTemplate &item : trackerTemplates()) {
            Tracker tracker = fromTemplate(item.id);
            tracker.reminder = Reminder{{QTime(7, 5), QTime(19, 0)}, {0b101}};
            QVERIFY(trackerCollection().check(tracker.toFields()));
            Tracker decoded = *Tracker::from(tracker.toFields());
            for (TrackerField &field : decoded.fields) {
                QCOMPARE(std::exchange(field.storedUnit, {}), field.unit);
                field.targetHistory.clear();
            }
            QVERIFY(decoded == tracker);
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

        row("duplicate key", [](Tracker &t) { t.fields += t.fields.first(); });
        row("empty target", [](Tracker &t) { t.fields[0].maximum = Decimal(); });
        row("decimals", [](Tracker &t) { t.fields[0].decimals = 4; });
        row("no weekday", [](Tracker &t) { t.reminder = Reminder{{QTime(7, 0)}, {0}}; });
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

    void editNeedsOneToSixteenVisibleFields()
    {
        Tracker tracker = fromTemplate(u"habit"_s);
        tracker.fields[0].isHidden = true;
        for (int count = 0; count <= maximumTrackerFields + 1; ++count) {
            QCOMPARE(bool(tracker.checkEdit()), count >= 1 && count <= maximumTrackerFields);
            tracker.addField({.key = {}, .name = u"Count"_s});
        }
    }

    void ignoresMalformedOptionsOfFields()
    {
        const Fields fields =
            fromTemplate(u"weight"_s)
                .toFields()
                .set(u"displayUnits"_s, JsonText{R"({"weight":"km"})"})
                .set(u"fieldFormats"_s, JsonText{R"({"weight":"hologram"})"})
                .set(u"fieldStates"_s, JsonText{R"({"weight":"hidden"})"})
                .set(u"addedFields"_s, JsonText{R"({"a":1,"b":{},"weight":{"name":"Other"}})"});
        const auto tracker = Tracker::from(fields);
        QVERIFY(tracker);
        QCOMPARE(formatValues(*tracker, {*Decimal::fromThousandths(80'000), {}, {}, {}}, QLocale::c()),
                 u"80.0 kg"_s);
    }

    void displaysTypedValuesAsTyped_data()
    {
        QTest::addColumn<TrackerField>("field");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("stored"); // empty if the input is invalid
        QTest::addColumn<QString>("shown");
        const auto row = [](const char *format, const char *storedUnit, const char *unit, const char *typed,
                            const char *stored, const char *shown) {
            TrackerField field{.key = u"glucose"_s,
                               .unit = QString::fromUtf8(unit),
                               .storedUnit = QString::fromUtf8(storedUnit)};
            field.setFormat(QString::fromUtf8(format));
            QTest::addRow("%s in %s, stored in %s, as %s", typed, unit, storedUnit, format)
                << field << QString::fromUtf8(typed) << QString::fromUtf8(stored) << QString::fromUtf8(shown);
        };
        row("1", "kg", "lb", "176.4", "80.014", "176.4");
        row("1", "kg", "lb", "176.405", "80.016", "176.405");
        row("1", "kg", "lb", "80 kg", "80", "176.4");
        row("1", "kg", "kg", "176.4lbs", "80.014", "80.0");
        row("1", "kg", "st lb", "12 st 8.5", "80.059", "12 st 8.5");
        row("1", "kg", "st lb", "12st14", "", "");
        row("1", "kg", "kg", "80 km", "", "");
        row("auto", "km", "ft", "1.5", "0", "1.5");
        row("auto", "km", "mi", "26.2", "42.165", "26.2");
        row("auto", "m³", "L", "1.5", "0.002", "1.5");
        row("auto", "L", "US gal", "10", "37.854", "10");
        row("auto", "°C", "°F", "98.6", "37", "98.6");
        row("auto", "°C", "°F", "-40 °C", "-40", "-40");
        row("auto", "kWh", "MJ", "1 kWh", "1", "3.6");
        row("1", "mmol/L", "mg/dL", "100", "5.551", "100.0");
        row("0", "mg/dL", "mmol/L", "100 mg/dL", "100", "5.55");
        row("auto", "lb", "kg", "999999999999", "", "");
        row("2", "$", "$", "5 €", "", "");
        row("duration", "", "", "0:32:15", "0.538", "0:32:15");
        row("duration", "", "", "0:20", "0.333", "0:20");
        row("duration", "", "", "90 min", "1.5", "1:30");
        row("duration", "min", "h", "1:30", "90", "1:30");
        row("check", "", "", "x", "1", "✓");
        row("check", "", "", "2", "", "");
        row("rating5", "", "", "5", "5", "5");
        row("rating5", "", "", "6", "", "");
        row("rating=Bad,So so,Good", "", "", "so so", "2", "2 So so");
    }

    void displaysTypedValuesAsTyped()
    {
        QFETCH(TrackerField, field);
        QFETCH(QString, typed);
        const Tracker tracker{.fields = {field}};
        EntryFields entry;
        const bool isValid = bool(parseValues(tracker, typed, entry, QLocale::c()));
        QTEST(isValid ? entry.value->toString() : QString(), "stored");
        const QString shown =
            isValid ? formatValue(field, *tracker.valueOf(entry, field.key), QLocale::c()) : QString();
        QTEST(shown, "shown");
        QVERIFY(!isValid || parseValue(field, shown, QLocale::c()));
    }

    void editByVersion1ReplacesTypedNumber()
    {
        const Tracker tracker{.fields = {{.key = u"weight"_s, .unit = u"lb"_s, .storedUnit = u"kg"_s}}};
        EntryFields entry;
        QVERIFY(parseValues(tracker, u"176.4"_s, entry, QLocale::c()));
        entry.value = *Decimal::fromThousandths(100'000);
        QCOMPARE(formatValues(tracker, entry, QLocale::c()), u"220.46 lb"_s);
    }

    void convertsConcentrationsOnlyForGlucose()
    {
        QVERIFY((TrackerField{u"glucose"_s, u"Zucker"_s, u"mmol/L"_s}.accepts(u"mg/dL"_s)));
        QVERIFY(!(TrackerField{u"ldl"_s, u"LDL"_s, u"mmol/L"_s}.accepts(u"mg/dL"_s)));
    }

    void dateWithoutTimeStaysOnItsDate()
    {
        using namespace std::chrono_literals;
        const QDate date(2026, 3, 29);
        for (const auto offset : {-12h, 0h, 14h}) {
            for (int dayStartHour = 0; dayStartHour < 24; ++dayStartHour)
                QCOMPARE(entryDay(dateWithoutTime(date, offset), dayStartHour), date);
            QVERIFY(!hasTimeOfDay(dateWithoutTime(date, offset)));
        }
        QVERIFY(hasTimeOfDay(*OffsetDateTime::fromRfc3339("2026-03-29T23:59:59.999Z")));
    }

    /// The rows with a question include C14.
    void questionsImplausibleValues_data()
    {
        using enum UnusualValue::Reason;
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("dailyValues"); // the last is judged
        QTest::addColumn<int>("reason");
        const auto row = [](const char *id, const char *values, std::optional<UnusualValue::Reason> reason) {
            QTest::addRow("%s %s", id, values)
                << QString::fromUtf8(id) << QString::fromUtf8(values) << (reason ? int(*reason) : -1);
        };
        row("blood-pressure", "80/120", Swapped);
        row("blood-pressure", "120/80 180/110", {});
        row("weight", "79.8 175.5", FarFromPreviousValues);
        row("weight", "79.8 85", {});
        row("glucose-mg", "95 210", {});
        row("electricity", "18000 18010 18020 18520", HighConsumption);
        row("electricity", "18000 18010 18020 18070", {});
        row("sleep", "12 1:30", {});
        row("expenses", "3 900", {});
    }

    void questionsImplausibleValues()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, dailyValues);
        const Tracker tracker = fromTemplate(templateId);
        AdjacentEntries adjacent;
        for (const QString &text : dailyValues.split(u' ')) {
            Entry entry;
            entry.fields.recordedAt.instant = Instant(std::chrono::days(adjacent.earlier.size()));
            QVERIFY(parseValues(tracker, text, entry.fields, QLocale::c()));
            adjacent.earlier.prepend(entry);
        }
        const EntryFields judged = adjacent.earlier.takeFirst().fields;
        const auto unusual = findUnusualValue(tracker, judged, adjacent);
        QTEST(unusual ? int(unusual->reason) : -1, "reason");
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
        row("blood-pressure", "en", "/80", "80 mmHg");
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
        row("sleep", "en", "7h 30m", "7:30");
        row("sleep", "en", "7h30", "7:30");
        row("sleep", "en", "45 min", "0:45");
        row("sleep", "en", "23:15-6:45", "7:30");
        row("sleep", "de", "23:15 - 6:45", "7:30");
        row("sleep", "en", "11:15pm-6:45am", "7:30");
        row("sleep", "en", "11:15-6:45", "7:30"); // a 12-hour clock
        row("sleep", "de", "11:15-6:45", "19:30");
        row("sleep", "en", "25:00-6:45", "");
        row("expenses", "en", "€8", "€8.00");
        row("expenses", "en", "$8", ""); // another currency
        row("expenses", "en", "12.50+3.20", "€15.70");
        row("expenses", "de", "12,50 € + 3,20", "15,70 €");
        row("expenses", "en", "12.50+", "");
        row("budget", "en", "1 200", ""); // A space never makes a number income.
        row("budget", "en", "/1200", "Income €1200.00");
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
        QTEST(unusual ? int(unusual->adjacentValue.number.thousandths() / 1000) : 0, "expectedAdjacentValue");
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

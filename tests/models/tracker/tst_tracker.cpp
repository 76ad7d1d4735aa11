#include "models/subjects/money/paymentmatcher.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/unusualvalue.h"
#include "models/tracker/valuetext.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/merge.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_tracker {

using namespace testtrackers;

namespace {

Tracker fromTemplate(const QString &id)
{
    return newTracker(testtrackers::predefined(id, QLocale(u"en_DE"_s)));
}

} // namespace

class TestTracker : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lateEntryOfDeletedTrackerKeepsTitleOfReplacement()
    {
        Tracker deleted = newTracker(simple("Weight"), Instant());
        deleted.state = TrackerState::Deleted;
        const Tracker replacement = newTracker(simple("Weight"));
        const TrackerList trackers(encodeTrackerRecords(deleted) + encodeTrackerRecords(replacement),
                                   {entryOf(deleted, QDate(2026, 1, 1), {"1"})});
        QCOMPARE(trackers.forId(replacement.id).title(), u"Weight"_s);
        QCOMPARE(trackers.forId(deleted.id).title(), u"Weight (2)"_s);
    }

    /// At the full size, a quadratic algorithm exceeds the test's timeout.
    void numbersManyNamesakes()
    {
        const int count = testSize(1000, 30'000);
        QList<Record> records;
        for (int i = 0; i < count; ++i) {
            Tracker tracker = newTracker(simple("Weight"), fromEpochMilliseconds(i));
            tracker.name = i == 1 ? u"Weight (2)"_s : u"Weight"_s;
            records.append(Record{trackerCollection(), tracker.id, encodeTracker(tracker)});
        }
        const TrackerList trackers(records, {});
        for (int i = 0; i < count; ++i) {
            const Tracker tracker = trackers.forId(records.at(i).id);
            QCOMPARE(tracker.title(), i == 0 ? u"Weight"_s : u"Weight (%1)"_s.arg(i + 1));
            QCOMPARE(encodeTracker(tracker), records.at(i).fields);
        }
    }

    void templatesAreValidAndConvertLosslessly()
    {
        for (const TrackerTemplate &item : trackerTemplates()) {
            Tracker tracker = fromTemplate(item.id);
            tracker.reminder = Reminder{{QTime(7, 5), QTime(19, 0)}, {0b101}};
            QVERIFY(trackerCollection().check(encodeTracker(tracker)));
            QVERIFY(checkTracker(tracker));
            Tracker decoded = listOf({tracker}).forId(tracker.id);
            QVERIFY(trackerChanges(decoded).isEmpty());
            for (TrackerField &field : decoded.fields)
                field.targetHistory.clear();
            decoded.stored.record.reset();
            decoded.stored.settings.clear();
            QVERIFY2(decoded == tracker, qPrintable(item.id));
        }
    }

    void rejectsInvalidDefinition_data()
    {
        QTest::addColumn<Tracker>("tracker");
        const auto row = [](const char *name, void (*change)(Tracker &)) {
            Tracker tracker = fromTemplate(u"count"_s);
            change(tracker);
            QTest::newRow(name) << tracker;
        };
        row("no name", [](Tracker &t) { t.name.clear(); });
        row("color", [](Tracker &t) { t.color = u"red"_s; });
        row("no fields", [](Tracker &t) { t.fields.clear(); });

        row("duplicate key", [](Tracker &t) { t.fields += t.fields.first(); });
        row("empty target", [](Tracker &t) { t.fields[0].maximum = Quantity(); });
        row("decimals", [](Tracker &t) { t.fields[0].decimals = 4; });
        row("no weekday", [](Tracker &t) { t.reminder = Reminder{{QTime(7, 0)}, {0}}; });
    }

    void rejectsInvalidDefinition()
    {
        QFETCH(Tracker, tracker);
        QVERIFY(!checkTracker(tracker));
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
        Tracker tracker = fromTemplate(u"count"_s);
        tracker.fields[0].isHidden = true;
        for (int count = 0; count <= maximumTrackerFields + 1; ++count) {
            QCOMPARE(bool(checkTracker(tracker)), count >= 1 && count <= maximumTrackerFields);
            tracker.addField({.key = {}, .name = u"Count"_s});
        }
    }

    void malformedDefinitionHidesNoValue_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::newRow("unknown format") << R"({"weight":{"format":"hologram","unit":"kg"}})"_ba;
        QTest::newRow("other quantity") << R"({"weight":{"unit":"km"}})"_ba;
        QTest::newRow("unknown unit") << R"({"weight":{"unit":"firkin"}})"_ba;
        QTest::newRow("last field removed") << R"({"weight":{"removed":true}})"_ba;
        QTest::newRow("no objects") << R"({"a":1,"weight":[]})"_ba;
        QTest::newRow("field is missing") << R"({"b":{}})"_ba;
    }

    void malformedDefinitionHidesNoValue()
    {
        QFETCH(QByteArray, fields);
        const Fields stored{{u"fields"_s, JsonText{fields}}, {u"kind"_s, u"new"_s}, {u"state"_s, u"new"_s}};
        const Tracker tracker = decodeTracker({trackerCollection(), idOf("Weight"), stored});
        QVERIFY(isListed(tracker));
        QCOMPARE(formatValues(tracker, {.values = {{u"weight"_s, quantity("80", "kg")}}}, QLocale::c()),
                 u"80 kg"_s);
        QCOMPARE(encodeTracker(tracker).get<QString>(u"kind"_s), u"new"_s);
    }

    void propertiesOfFieldMergeSeparately()
    {
        const Tracker base = listOf({fromTemplate(u"weight"_s)}).listed().first();
        Tracker local = base;
        local.fields[0].name = u"Mass"_s;
        Tracker remote = base;
        remote.fields[0].unit = u"lb"_s;
        const auto merge = [&] {
            return mergeFields(trackerCollection(), encodeTracker(base), encodeTracker(local),
                               encodeTracker(remote));
        };
        QVERIFY(merge().isConflictFree());
        remote.fields[0].name = u"Heft"_s;
        QVERIFY(!merge().isConflictFree());
        QCOMPARE(decodeTracker({trackerCollection(), base.id, merge().fields}).fields[0].title(),
                 u"Mass (lb)"_s);
    }

    void newHeightChangesNoEarlierResult()
    {
        Tracker tracker = fromTemplate(u"bmi"_s);
        const auto results = [&](const QString &height, QDate from) {
            if (!Calculator::setFormula(tracker, u"height"_s, height, QLocale::c(), from,
                                        traitsOf(tracker).heightKey))
                return QString();
            const Calculator bmi(listOf({tracker}).forId(tracker.id), u"bmi"_s);
            return bmi.valueOf(entryOf(tracker, QDate(2020, 1, 1), {"36"})).value().toString() + u' ' +
                   bmi.valueOf(entryOf(tracker, QDate(2026, 6, 1), {"36"})).value().toString();
        };
        QCOMPARE(results(u"1.2"_s, {2026, 1, 1}), u"25 25"_s);
        QCOMPARE(results(u"2"_s, {2026, 6, 1}), u"25 9"_s);
        QCOMPARE(results(u"1.5"_s, {}), u"25 16"_s);
    }

    void displaysTypedValuesAsTyped_data()
    {
        QTest::addColumn<TrackerField>("field");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("stored"); // empty if the input is invalid
        QTest::addColumn<QString>("shown");
        const auto row = [](const char *format, const char *unit, const char *typed, const char *stored,
                            const char *shown) {
            TrackerField field{.key = u"glucose"_s, .unit = QString::fromUtf8(unit)};
            field.setFormat(QString::fromUtf8(format));
            QTest::addRow("%s in %s, as %s", typed, unit, format)
                << field << QString::fromUtf8(typed) << QString::fromUtf8(stored) << QString::fromUtf8(shown);
        };
        row("1", "lb", "176.4", "176.4 lb", "176.4");
        row("1", "lb", "176.405", "176.405 lb", "176.405");
        row("1", "lb", "80 kg", "80 kg", "176.4");
        row("1", "kg", "176.4lbs", "176.4 lb", "80.0");
        row("1", "st lb", "12 st 8.5", "176.5 lb", "12 st 8.5");
        row("1", "st lb", "12", "168 lb", "12 st 0");
        row("1", "st lb", "12st14", "", "");
        row("1", "kg", "80 km", "", "");
        row("auto", "", "80 kg", "", "");
        row("auto", "cups", "2 Cups", "2 cups", "2");
        row("auto", "km", "26.2 mi", "26.2 mi", "42.16");
        row("auto", "L", "1.5 m3", "1.5 m³", "1500");
        row("auto", "L", "10 US gal", "10 US gal", "37.85");
        row("auto", "°C", "98.6 °F", "98.6 °F", "37");
        row("auto", "°F", "-40 °C", "-40 °C", "-40");
        row("auto", "MJ", "1 kWh", "1 kWh", "3.6");
        row("1", "mg/dL", "100", "100 mg/dL", "100.0");
        row("0", "mmol/L", "100 mg/dL", "100 mg/dL", "5.55");
        row("2", "USD", "5 €", "", "");
        row("2", "CAD", "$5", "5 CAD", "5.00");
        row("2", "EUR", "5 €", "5 EUR", "5.00");
        row("duration", "", "999999999999", "", "");
        row("duration", "", "0:32:15", "1935 s", "0:32:15");
        row("duration", "", "0:20", "1200 s", "0:20");
        row("duration", "", "90 min", "5400 s", "1:30");
        row("duration", "min", "1:30", "90 s", "1:30");
        row("check", "", "x", "1", "✓");
        row("check", "", "2", "", "");
        row("rating5", "", "5", "5", "5");
        row("rating5", "", "6", "", "");
        row("rating=Bad,So so,Good", "", "so so", "2", "2 So so");
    }

    void displaysTypedValuesAsTyped()
    {
        QFETCH(TrackerField, field);
        QFETCH(QString, typed);
        const Tracker tracker{.fields = {field}};
        EntryFields entry;
        const bool isValid = bool(parseValues(tracker, typed, entry, QLocale::c()));
        QTEST(isValid ? entry.value(field.key)->toString() : QString(), "stored");
        const QString shown = isValid ? formatValue(field, *entry.value(field.key), QLocale::c()) : QString();
        QTEST(shown, "shown");
        QVERIFY(!isValid || parseValue(field, shown, QLocale::c()));
    }

    void convertsConcentrationsOnlyForGlucose()
    {
        QVERIFY((TrackerField{u"glucose"_s, u"Zucker"_s, u"mmol/L"_s}.accepts(u"mg/dL"_s)));
        QVERIFY(!(TrackerField{u"ldl"_s, u"LDL"_s, u"mmol/L"_s}.accepts(u"mg/dL"_s)));
    }

    void dateWithoutTimeStaysOnItsDate()
    {
        const QDate date(2026, 3, 29);
        for (int dayStartHour = 0; dayStartHour < 24; ++dayStartHour)
            QCOMPARE(EntryTime(date).day(dayStartHour), date);
    }

    void ordersEntriesByDateFirst()
    {
        const QStringList texts{u"0001-01-01"_s,
                                u"2026-10-24T23:00:00-12:00"_s,
                                u"2026-10-24"_s,
                                u"2026-10-25T00:00:00+14:00"_s,
                                u"2026-10-25T02:30:00+02:00"_s,
                                u"2026-10-25T02:15:00+01:00"_s,
                                u"2026-10-25T23:59:59.998Z"_s,
                                u"2026-10-25"_s,
                                u"9999-12-31"_s};
        for (qsizetype i = 1; i < texts.size(); ++i) {
            QCOMPARE(EntryTime::fromString(texts[i])->toString(), texts[i]);
            QVERIFY2(*EntryTime::fromString(texts[i - 1]) < *EntryTime::fromString(texts[i]),
                     qPrintable(texts[i]));
        }
    }

    void meterReadingWithoutTimeFitsByValue()
    {
        const Tracker meter = fromTemplate(u"electricity"_s);
        const auto reading = [&](const QString &time, const char *value) {
            return Entry{{}, entryOf(meter, *EntryTime::fromString(time), {value})};
        };
        const Entry dated = reading(u"2026-03-02"_s, "100");
        const Entry evening = reading(u"2026-03-02T18:00:00Z"_s, "105");
        QVERIFY(!checkEntry(evening.fields, meter, {.later = {dated}})->question());
        QVERIFY(!checkEntry(dated.fields, meter, {.earlier = {evening}})->question());
        QVERIFY(checkEntry(reading(u"2026-03-03"_s, "103").fields, meter, {.earlier = {dated, evening}})
                    ->question());
    }

    void questionsSecondTypingErrorUnlessFirstIsConfirmed()
    {
        const Tracker tracker = fromTemplate(u"weight"_s);
        const auto entry = [&tracker](int day, const char *value) {
            return Entry{{}, entryOf(tracker, QDate(2026, 1, day), {value})};
        };
        AdjacentEntries adjacent{.earlier = {entry(2, "724"), entry(1, "72.4")}};
        const auto questionAbout = [&](const char *value) {
            return checkEntry(entry(3, value).fields, tracker, adjacent)->question();
        };
        QVERIFY(questionAbout("731"));
        QVERIFY(questionAbout("731")->adjacentValue.number == number("72.4"));
        QVERIFY(!questionAbout("73.1"));
        adjacent.earlier.first().fields.isConfirmed = true;
        QVERIFY(!questionAbout("731"));
    }

    void marksUnlikelyEntries_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("dailyValues"); // `?` follows the expected marks, and `!` a confirmed value
        const auto row = [](const char *id, const char *values) { QTest::newRow(values) << id << values; };
        row("weight", "72.5 728? 72.6 727?");
        row("weight", "728? 72.6");
        row("weight", "72 728? 731?");
        row("weight", "7.2? 72 72.6 72.4");
        row("weight", "80 79.9 176? 176.2? 176.1?");
        row("weight", "72.5 130! 131");
        row("electricity", "1410 1422 14260? 1431");
        row("electricity", "1410 1422 3! 12");
    }

    void marksUnlikelyEntries()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, dailyValues);
        const Tracker tracker = fromTemplate(templateId);
        QStringList texts = QString(dailyValues).remove(u'?').split(u' ');
        QList<Entry> entries;
        for (const QString &text : std::as_const(texts)) {
            EntryFields entry{.recordedAt = QDate(2026, 1, 1).addDays(entries.size()),
                              .isConfirmed = text.endsWith(u'!')};
            QVERIFY(parseValues(tracker, text.section(u'!', 0, 0), entry, QLocale::c()));
            entries.append({{}, entry});
        }
        for (const UnlikelyEntry &unlikely : findUnlikelyEntries(tracker, entries))
            texts[entries.indexOf(unlikely.entry)] += u'?';
        QCOMPARE(texts.join(u' '), dailyValues);
    }

    void marksPaymentThatTwoDevicesHaveRecorded_data()
    {
        QTest::addColumn<QString>("first"); // the origin of each entry
        QTest::addColumn<QString>("second");
        QTest::addColumn<bool>("isFirstMarked");
        const auto row = [](const char *first, const char *second, bool isMarked) {
            QTest::addRow("%s, %s", first, second) << first << second << isMarked;
        };
        row("typed", "row", true);
        row("typed", "due", true);
        row("due", "row", true);
        row("due", "due row", true);
        row("typed", "typed", false);
        row("row", "row", false);
        row("typed", "kept row", false);
        row("kept", "row", false);
    }

    void marksPaymentThatTwoDevicesHaveRecorded()
    {
        QFETCH(QString, first);
        QFETCH(QString, second);
        QFETCH(bool, isFirstMarked);
        Tracker tracker = fromTemplate(u"expenses"_s);
        tracker.recurrences = {
            {idOf("rule"), {{entryOf(tracker, {}, {"900"}), {.dayOfMonth = 1}, {2026, 3, 1}}}}};
        QList<Entry> entries;
        for (const QString &origin : {first, second}) {
            EntryFields rent = entryOf(tracker, QDate(2026, 3, 1).addDays(entries.size()), {"900"});
            rent.isConfirmed = origin.contains(u"kept");
            if (origin.contains(u"due"))
                rent.occurrence = {idOf("rule"), u"2026-03"_s};
            const RecordId rowId = RecordId::derived({}, encodeFields(rent));
            entries.append({origin.contains(u"row") ? rowId : RecordId::random(systemRandom()), rent});
        }
        const QList<UnlikelyEntry> marked = findUnlikelyEntries(tracker, entries);
        QCOMPARE(marked.size(), int(isFirstMarked));
        QVERIFY(marked.isEmpty() || marked.first().entry == entries.first());
    }

    void pairsPayments_data()
    {
        QTest::addColumn<QString>("typed"); // each payment has a day of March, an amount and a note
        QTest::addColumn<QString>("booked");
        QTest::addColumn<QString>("pairs");
        const auto row = [](const char *name, const char *typed, const char *booked, const char *pairs) {
            QTest::newRow(name) << typed << booked << pairs;
        };
        row("a week late", "2 12.5 lunch", "9 12.5 CARD", "00");
        row("too late", "2 12.5 lunch", "10 12.5 lunch", "");
        row("typed after the weekend", "5 12.5 lunch", "2 12.5 CARD", "00");
        row("before the purchase", "6 12.5 lunch", "2 12.5 lunch", "");
        row("a later booking is more likely", "4 3 cafe", "3 3 CAFE,8 3 CARD", "01");
        row("another amount before the purchase", "4 40 trattoria", "3 44 TRATTORIA", "");
        row("second coffee was not typed", "2 3 coffee", "3 3 CAFE,3 3 CAFE", "00");
        row("second coffee was paid in cash", "2 3 coffee,2 3 coffee", "3 3 CAFE", "00");
        row("booked in order", "2 3 coffee,4 3 coffee", "4 3 CAFE,10 3 CAFE", "00 11");
        row("text decides", "2 20 bakery,2 20 cinema", "3 20 CINEMA,4 20 BAKERY", "01 10");
        row("tip", "2 40 trattoria", "3 44 TRATTORIA", "00");
        row("other amount and text", "2 40 dinner", "3 44 FUEL", "");
        row("refund", "2 40 shoes", "3 -40 shoes", "");
    }

    void pairsPayments()
    {
        QFETCH(QString, typed);
        QFETCH(QString, booked);
        const Tracker tracker = fromTemplate(u"expenses"_s);
        const auto payments = [&](const QString &texts, const RecordId &id) {
            QList<Entry> entries;
            for (const QString &text : texts.split(u',')) {
                const QStringList parts = text.split(u' ');
                entries.append(
                    {id, entryOf(tracker, QDate(2026, 3, parts[0].toInt()), {qPrintable(parts[1])})});
                entries.last().fields.note = parts[2];
            }
            return entries;
        };
        QList<Entry> expected = payments(typed, {});
        const QList<Entry> rows = payments(booked, RecordId::derived({}, "row"));
        QStringList pairs;
        for (const PaymentPair &pair : matchPayments(tracker, expected, rows)) {
            pairs += u"%1%2"_s.arg(pair.expected).arg(pair.actual);
            const EntryFields &original = expected[pair.expected].fields;
            const EntryFields paired = pairedWithRow(tracker, original, rows[pair.actual]);
            QCOMPARE(paired.values, rows[pair.actual].fields.values);
            QVERIFY(paired.note == original.note && paired.recordedAt == original.recordedAt);
            QVERIFY(matchPayments(tracker, {{{}, paired}}, rows).isEmpty());
        }
        QTEST(pairs.join(u' '), "pairs");
    }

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
        row("glucose", "95 210", {});
        row("electricity", "18000 18010 18020 18520", HighConsumption);
        row("electricity", "18000 18010 18020 18070", {});
        row("sleep", "12 1:30", {});
        row("sleep", "730", Implausible);
        row("sleep", "7:30 730", FarFromPreviousValues);
        row("sleep", "19:30", Implausible);
        row("sleep", "7:30 19:30", FarFromPreviousValues);
        row("sleep", "7:30 13:00", {});
        row("sleep", "17:00 18:00", {});
        row("blood-pressure", "120/80 420/80", FarFromPreviousValues);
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
            entry.fields.recordedAt = QDate(2026, 1, 1).addDays(adjacent.earlier.size());
            QVERIFY(parseValues(tracker, text, entry.fields, QLocale::c()));
            adjacent.earlier.prepend(entry);
        }
        const EntryFields judged = adjacent.earlier.takeFirst().fields;
        const auto unusual = findUnusualValue(tracker, judged, adjacent);
        QTEST(unusual ? int(unusual->reason) : -1, "reason");
    }

    void valuesOfEntryMergeAsUnit()
    {
        const EntryFields base = entryOf(bloodPressure(), QDate(2026, 1, 1), {"120"});
        EntryFields local = base;
        local.trackerId = idOf("other");
        EntryFields remote = base;
        remote.values.insert(u"pulse"_s, quantity("64", "bpm"));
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
        row("sleep", "en", "7.30", "");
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
        row("money", "en", "1 200", ""); // A space never makes a number income.
        row("money", "en", "/1200", "Income €1200.00");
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
        const auto number = [](qint64 value) {
            return Quantity(*Decimal::fromThousandths(value * 1000), {});
        };
        const auto entry = [&](int dayReading, int nightReading) {
            Entry result;
            result.fields.recordedAt = OffsetDateTime();
            result.fields.values.insert(u"day"_s, number(dayReading));
            result.fields.values.insert(u"night"_s, number(nightReading));
            return result;
        };
        Tracker meter = fromTemplate(u"electricity"_s);
        meter.fields = {{.key = u"day"_s}, {.key = u"night"_s}};
        Entry replacement = entry(3, 200);
        replacement.fields.replacedReadings.insert(u"day"_s, number(9000));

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

#include "models/entry/importedid.h"
#include "models/store/bulkeditor.h"
#include "models/store/entryqueries.h"
#include "models/store/importedcopies.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_trackerstore {

using namespace testtrackers;

namespace {

Tracker definition(const QString &templateId, const QString &name)
{
    Tracker tracker = testtrackers::predefined(templateId, QLocale::c());
    tracker.name = name;
    return tracker;
}

Tracker pricedMeter(const QString &name, int cents)
{
    Tracker meter = definition(u"electricity"_s, name);
    meter.fields[0].tariffs = {{.price = Rational(cents, 100), .unit = u"kWh"_s, .currency = u"EUR"_s}};
    meter.fields[0].maximum = quantity("250", "kWh");
    meter.reminder = Reminder{{QTime(19, 0)}};
    return meter;
}

QString settingsText(const Tracker &meter)
{
    QStringList parts;
    for (const Tariff &tariff : meter.fields[0].tariffs)
        parts += tariff.price.toString();
    if (meter.fields[0].maximum)
        parts += meter.fields[0].maximum->toString();
    if (meter.reminder)
        parts += meter.reminder->times.first().toString(u"HH:mm");
    return parts.join(u", "_s);
}

struct Fixture : StoreFixture
{
    Tracker tracker(const QString &name) const { return unwrap(store->trackers()).candidatesFor(name).at(0); }

    TrackerMapping mapping(const QString &from, const QString &to) const
    {
        return TrackerMapping::propose(tracker(from), tracker(to));
    }

    Tracker create(const Tracker &definition)
    {
        const Tracker prepared = newTracker(definition);
        unwrap(store->saveTracker(prepared));
        return unwrap(store->trackers()).forId(prepared.id);
    }

    RecordId addValues(const QString &name, const QString &text)
    {
        EntryFields fields{.recordedAt = fieldsWith(0, {}, {}, Milliseconds(++entryCount)).recordedAt};
        unwrap(parseValues(tracker(name), text, fields, QLocale::c()));
        return unwrap(store->addEntry(unwrap(checkEntry(fields, tracker(name)))));
    }

    /// Returns each listed tracker with its entries, oldest first.
    QString summary() const
    {
        QStringList parts;
        for (const Tracker &listed : unwrap(store->trackers()).listed()) {
            QStringList values;
            for (const Entry &entry : unwrap(store->entries({.trackerId = listed.id})))
                values.prepend(formatValues(listed, entry.fields, QLocale::c()));
            parts += u"%1[%2]"_s.arg(listed.title(), values.join(u"; "_s));
        }
        return parts.join(u' ');
    }

    /// Lets the server respond to the next operation that it already has \p remote.
    void respondWithConflict(const Fields &remote)
    {
        unwrap(syncStore->recordConflict(lease(),
                                         attemptOutcome(AttemptResult::Conflict, u"VERSION_CONFLICT"_s),
                                         makeServerState(1, remote)));
    }

    int entryCount = 0;
};

} // namespace

class TestTrackerStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsEntryWhoseTrackerHasNotArrived()
    {
        Fixture f;
        const EntryFields entry{idOf("late"), QDate(2026, 1, 1), {{u"weight"_s, quantity("80", "kg")}}};
        const RecordId id = f.add(entry);
        QCOMPARE(f.summary(), u"Unknown Tracker[80 kg]"_s);
        unwrap(f.store->editEntry({id, entry}, checked(entry), f.tracker(u"Unknown Tracker"_s)));
        QVERIFY(unwrap(f.store->records(trackerCollection().name)).isEmpty());
    }

    void renamingTouchesNoEntry()
    {
        Fixture f;
        f.create(simple("Weight"));
        const RecordId id = f.addValues(u"Weight"_s, u"70"_s);
        Tracker renamed = f.tracker(u"Weight"_s);
        renamed.name = u"Dog"_s;
        unwrap(f.store->saveTracker(renamed));
        QCOMPARE(f.operations(id), u"C:pending"_s);
        f.create(definition(u"weight"_s, u"weight"_s));
        QCOMPARE(f.summary(), u"Dog[70] weight[]"_s);

        const auto duplicate = f.store->saveTracker(newTracker(definition(u"gas"_s, u"DOG"_s)));
        QVERIFY(!duplicate);
        QCOMPARE(duplicate.error().code, duplicateTrackerName);

        unwrap(f.store->undo());
        unwrap(f.store->undo());
        QCOMPARE(f.summary(), u"Weight[70]"_s);
        QCOMPARE(f.integrityViolations(), QString());
    }

    void mergeAndDeleteAreSingleUndoSteps()
    {
        Fixture f;
        Tracker cuff{.name = u"Cuff"_s};
        cuff.addField({.key = {}, .name = u"Upper"_s, .unit = u"mmHg"_s});
        cuff.addField({.key = {}, .name = u"Lower"_s, .unit = u"mmHg"_s});
        cuff = f.create(cuff);
        const Tracker pressure = f.create(definition(u"blood-pressure"_s, u"Pressure"_s));
        f.addValues(u"Cuff"_s, u"120/80"_s);
        f.addValues(u"Pressure"_s, u"130/85 64"_s);
        const QString separate = f.summary();
        TrackerMapping mapping = TrackerMapping::propose(cuff, pressure);
        QVERIFY(mapping.isAmbiguous);
        mapping.keys = {{u"upper"_s, u"systolic"_s}, {u"lower"_s, u"pulse"_s}};
        QCOMPARE(BulkEditor(*f.store).mergeTracker(mapping).error().code, incompatibleTrackers);
        mapping.keys[u"lower"_s] = u"diastolic"_s;

        unwrap(BulkEditor(*f.store).mergeTracker(mapping));
        const QString merged = u"Pressure[120/80 mmHg; 130/85 mmHg, 64 bpm]"_s;
        QCOMPARE(f.summary(), merged);
        unwrap(BulkEditor(*f.store).deleteTracker(pressure));
        QCOMPARE(f.summary(), QString());
        QCOMPARE(f.store->undoState().undoCollection, trackerCollection().name);

        unwrap(f.store->undo());
        QCOMPARE(f.summary(), merged);
        unwrap(f.store->undo());
        QCOMPARE(f.summary(), separate);
        QCOMPARE(f.integrityViolations(), QString());
    }

    void deletedTrackerReappearsWithItsDefinition()
    {
        Fixture f;
        const Tracker pressure = f.create(definition(u"blood-pressure"_s, u"Pressure"_s));
        unwrap(BulkEditor(*f.store).deleteTracker(pressure));
        f.addValues(pressure.id.toString(), u"120/80"_s);
        QCOMPARE(f.summary(), u"Pressure[120/80 mmHg]"_s);
    }

    void bulkChangesSpanBatchesAndKeepAllValues()
    {
        Fixture f;
        f.create(definition(u"blood-pressure"_s, u"Pressure"_s));
        QList<RecordId> ids;
        while (ids.size() <= recordsPerTransaction)
            ids += f.addValues(u"Pressure"_s, u"120/80 64"_s);
        const EntryValues values = unwrap(f.store->entry(ids.last())).fields.values;
        unwrap(BulkEditor(*f.store).moveEntries(
            ids, {TrackerMapping::toNewTracker(f.tracker(u"Pressure"_s), u"Other"_s)}));
        unwrap(BulkEditor(*f.store).setLabel(ids, u"left"_s));
        QCOMPARE(unwrap(recentLabels(*f.store, f.tracker(u"Other"_s).id, 5)), QStringList{u"left"_s});
        QCOMPARE(unwrap(f.store->entry(ids.last())).fields.values, values);
        unwrap(f.store->undo());
        unwrap(f.store->undo());
        QCOMPARE(unwrap(f.store->entryIds({.trackerId = f.tracker(u"Pressure"_s).id})).size(), ids.size());
    }

    void movesValuesByName_data()
    {
        QTest::addColumn<QString>("sourceFields");
        QTest::addColumn<QString>("values");
        QTest::addColumn<QString>("targetFields");
        QTest::addColumn<QString>("result"); // starts with a question mark if the user must confirm it
        const auto row = [](const char *name, const char *source, const char *values, const char *target,
                            const char *result) {
            QTest::newRow(name) << QString::fromUtf8(source) << QString::fromUtf8(values)
                                << QString::fromUtf8(target) << QString::fromUtf8(result);
        };
        row("other order", "Day:kWh Night:kWh", "1/2", "Night:kWh Day:kWh", "2/1 kWh");
        row("converted", "Weight:lb", "220.462", "Weight:kg", "100.00 kg");
        row("further field", "Weight:kg Fat:%", "80/20", "Weight:kg", "80 kg, 20 %");
        row("empty first field", "Fat:%", "20", "Weight:kg Fat:%", "20 %");
        row("undescribed source", "Value:", "80", "Weight:kg", "80 kg");
        row("other name", "Mass:kg", "80", "Weight:kg", "?80 kg");
        row("target has no unit", "Weight:kg", "80", "Weight:", "refused");
        row("source has no unit", "Weight:", "80", "Weight:kg", "?80 kg");
        row("other currency", "Amount:USD:1", "5", "Amount:EUR:1", "refused");
        row("other quantity", "Weight:kg", "80", "Distance:km", "refused");
        row("other sign of spending", "Amount:EUR:-1", "-5", "Amount:€:1", "€5");
        row("unknown sign of spending", "Amount:EUR", "-5", "Amount:EUR:1", "refused");
    }

    void movesValuesByName()
    {
        QFETCH(QString, sourceFields);
        QFETCH(QString, values);
        QFETCH(QString, targetFields);
        Fixture f;
        for (const auto &[name, fields] :
             {std::pair(u"From"_s, sourceFields), std::pair(u"To"_s, targetFields)}) {
            Tracker tracker{.name = name,
                            .kind = fields.startsWith(u"Amount") ? TrackerKind::Amount
                                                                 : TrackerKind::Measurement};
            for (const QString &field : fields.split(u' '))
                tracker.addField({.key = {},
                                  .name = field.section(u':', 0, 0),
                                  .unit = field.section(u':', 1, 1),
                                  .spendingSign = field.section(u':', 2).toInt()});
            f.create(tracker);
        }
        const RecordId id = f.addValues(u"From"_s, values);
        const QString before = f.summary();
        const TrackerMapping mapping = f.mapping(u"From"_s, u"To"_s);
        const bool isMoved = bool(BulkEditor(*f.store).moveEntries({id}, {mapping}));
        Tracker target = f.tracker(u"To"_s);
        target.fields[0].decimals = sourceFields.endsWith(u"lb") ? std::optional(2) : std::nullopt;
        const QString shown =
            formatValues(target, unwrap(f.store->entry(id)).fields, QLocale(QLocale::English));
        QTEST(!isMoved ? u"refused"_s : mapping.isAmbiguous ? u'?' + shown : shown, "result");
        if (isMoved)
            unwrap(f.store->undo());
        QCOMPARE(f.summary(), before);
    }

    void correctingUnitKeepsNumbersOfListedEntries()
    {
        Fixture f;
        Tracker weight = definition(u"weight"_s, u"Weight"_s);
        weight.fields[0].maximum = quantity("75", "kg");
        weight = f.create(weight);
        const RecordId id = f.addValues(u"Weight"_s, u"80"_s);
        f.addValues(u"Weight"_s, u"176.4"_s);
        weight = f.tracker(u"Weight"_s);
        const QString before = f.summary();
        unwrap(BulkEditor(*f.store).correctUnits(weight, {{u"weight"_s, u"kg"_s, u"g"_s, false, false}},
                                                 QList{id}));
        QCOMPARE(f.summary(), u"Weight[0.08 kg; 176.4 kg]"_s);
        unwrap(f.store->undo());

        for (const auto &[unit, expected] : {std::pair(u"lb"_s, u"Weight[80.0 lb; 176.4 lb; 2.2 lb]"_s),
                                             std::pair(u"cm"_s, u"Weight[80.0 cm; 176.4 cm; 1.0 kg]"_s)}) {
            Tracker edited = weight;
            edited.fields[0].unit = unit;
            unwrap(BulkEditor(*f.store).correctUnits(edited, {{u"weight"_s, u"kg"_s, unit}}));
            const TrackerField field = f.tracker(u"Weight"_s).fields.first();
            QCOMPARE(formatQuantity(field, *field.maximum, QLocale::c()), "75.0 "_L1 + unit);
            f.add(entryOf(weight, QDate(2030, 1, 1), {"1"})); // From another device.
            QCOMPARE(f.summary(), expected);
            unwrap(f.store->undo());
            unwrap(f.store->undo());
            QCOMPARE(f.summary(), before);
        }
    }

    void stoppedUnitCorrectionCanBeRepeated()
    {
        Fixture f;
        const Tracker weight = f.create(definition(u"weight"_s, u"Weight"_s));
        constexpr int count = 120; // Several batches.
        const CheckedEntry entry = checked(entryOf(weight, QDate(2026, 1, 1), {"80"}));
        unwrap(f.store->addEntries(QList<CheckedEntry>(count, entry)));
        const auto correct = [&f](const QString &group = {}) {
            Tracker edited = f.tracker(u"Weight"_s);
            edited.group = group;
            edited.fields[0].unit = u"lb"_s;
            return BulkEditor(*f.store).correctUnits(edited, {{u"weight"_s, u"kg"_s, u"lb"_s}}).has_value();
        };
        QVERIFY(!correct(QString(1000, u'x'))); // An invalid tracker changes no entry.
        QCOMPARE(f.summary().count(u"80.0 kg"), count);
        qint64 done = 0;
        f.store->setProgress(
            {[&done](const Progress::Value &value) { done = value.count; }, [&done] { return done > 0; }});
        QVERIFY(!correct());
        QVERIFY(f.summary().contains(u"36.3 kg") && f.summary().contains(u"80.0 kg"));
        f.store->setProgress({});
        QVERIFY(correct());
        QCOMPARE(f.summary().count(u"80.0 lb"), count);
    }

    void mergeKeepsRemovedFieldHidden()
    {
        Fixture f;
        Tracker body = definition(u"weight"_s, u"Old"_s);
        body.addField({.key = {}, .name = u"Waist"_s, .unit = u"cm"_s});
        f.create(body);
        body.name = u"New"_s;
        body.fields.last().isHidden = true;
        f.create(body);
        const RecordId id = f.addValues(u"Old"_s, u"80/90"_s);
        const QString before = f.summary();
        const auto waist = [&] { return unwrap(f.store->entry(id)).fields.value(u"waist"_s); };

        TrackerMapping mapping = f.mapping(u"Old"_s, u"New"_s);
        QVERIFY(mapping.hidesValuesOf(mapping.source.fields.last()));
        unwrap(BulkEditor(*f.store).mergeTracker(mapping));
        QCOMPARE(f.tracker(u"New"_s).visibleFields().size(), 1);
        QCOMPARE(waist(), quantity("90", "cm"));
        unwrap(f.store->undo());
        QCOMPARE(f.summary(), before);

        unwrap(BulkEditor(*f.store).moveEntries({id}, {f.mapping(u"Old"_s, u"New"_s)}));
        QCOMPARE(f.tracker(u"New"_s).visibleFields().size(), 1);
        QCOMPARE(waist(), quantity("90", "cm"));
        unwrap(f.store->undo());

        mapping = f.mapping(u"Old"_s, u"New"_s);
        mapping.target.fields.last().isHidden = false; // The user restores the field.
        unwrap(BulkEditor(*f.store).mergeTracker(mapping));
        QCOMPARE(f.tracker(u"New"_s).visibleFields().size(), 2);
        unwrap(f.store->undo());
        QCOMPARE(f.tracker(u"New"_s).visibleFields().size(), 1);
        QCOMPARE(f.summary(), before);
    }

    void undoOfAddedFieldKeepsItsDefinition()
    {
        Fixture f;
        Tracker weight = f.create(definition(u"weight"_s, u"Weight"_s));
        weight.addField({.key = {}, .name = u"Waist"_s, .unit = u"cm"_s});
        unwrap(f.store->saveTracker(weight));
        unwrap(f.store->undo());
        const TrackerField waist = f.tracker(u"Weight"_s).fields.last();
        QVERIFY(waist.isHidden);
        QCOMPARE(waist.title(), u"Waist (cm)"_s);
        unwrap(f.store->redo());
        QCOMPARE(f.tracker(u"Weight"_s).visibleFields().size(), 2);
    }

    void keepsTargetsOfThePast()
    {
        Fixture f;
        f.create(definition(u"count"_s, u"Habit"_s));
        const auto change = [&f](int minimum, QDate start) {
            Tracker habit = f.tracker(u"Habit"_s);
            habit.fields[0].minimum = Quantity(*Decimal::fromThousandths(minimum * 1000), {});
            unwrap(f.store->saveTracker(habit, start));
        };
        const auto minimums = [&f] {
            QString text;
            for (int day = 1; day <= 4; ++day)
                text += f.tracker(u"Habit"_s).fields[0].asOf({2026, 1, day}).minimum->toString();
            return text;
        };
        change(2, {2026, 1, 2});
        change(3, {2026, 1, 4});
        QCOMPARE(minimums(), u"1223"_s);
        change(4, {});
        QCOMPARE(minimums(), u"4444"_s);
        unwrap(f.store->undo());
        QCOMPARE(minimums(), u"1223"_s);
    }

    void mergeKeepsSettingsOfBothTrackers_data()
    {
        QTest::addColumn<bool>("isIntoConfigured");
        QTest::newRow("into the configured tracker") << true;
        QTest::newRow("into the template") << false;
    }

    void mergeKeepsSettingsOfBothTrackers()
    {
        QFETCH(bool, isIntoConfigured);
        Fixture f;
        f.create(pricedMeter(u"A"_s, 30));
        f.create(definition(u"electricity"_s, u"B"_s));
        unwrap(BulkEditor(*f.store).mergeTracker(isIntoConfigured ? f.mapping(u"B"_s, u"A"_s)
                                                                  : f.mapping(u"A"_s, u"B"_s)));
        const QList<Tracker> listed = unwrap(f.store->trackers()).listed();
        QCOMPARE(listed.size(), 1);
        QCOMPARE(settingsText(listed.first()), u"0.3, 250 kWh, 19:00"_s);
        unwrap(f.store->undo());
        QCOMPARE(settingsText(f.tracker(u"A"_s)), u"0.3, 250 kWh, 19:00"_s);
        QCOMPARE(settingsText(f.tracker(u"B"_s)), QString());
    }

    void mergeAsksAboutContradictions()
    {
        Fixture f;
        f.create(pricedMeter(u"A"_s, 30));
        f.create(pricedMeter(u"B"_s, 35));
        const TrackerMapping mapping = f.mapping(u"B"_s, u"A"_s);
        const QList<MergeQuestion> questions =
            TrackerMerge::of(mapping, {}, QLocale(QLocale::English)).openQuestions;
        QCOMPARE(questions.size(), 1);
        QCOMPARE(questions.first().sourceText, u"€0.35/kWh"_s);
        QVERIFY(!BulkEditor(*f.store).mergeTracker(mapping));
        QCOMPARE(f.summary(), u"A[] B[]"_s);
        unwrap(BulkEditor(*f.store).mergeTracker(mapping, {{questions.first().key, MergeAnswer::Source}}));
        QCOMPARE(settingsText(f.tracker(u"A"_s)), u"0.35, 250 kWh, 19:00"_s);
    }

    void settingThatArrivesAfterMergeCanBeMoved()
    {
        Fixture f;
        f.create(pricedMeter(u"A"_s, 30));
        Tracker offline = f.create(pricedMeter(u"B"_s, 30));
        unwrap(BulkEditor(*f.store).mergeTracker(f.mapping(u"B"_s, u"A"_s)));
        offline.fields[0].tariffs.append({.from = {2026, 7, 1}, .price = Rational(2, 5), .unit = u"kWh"_s});
        unwrap(f.store->saveTracker(offline));
        QCOMPARE(f.summary(), u"A[] B[]"_s);
        unwrap(BulkEditor(*f.store).mergeTracker(f.mapping(u"B"_s, u"A"_s),
                                                 {{u"prices:reading"_s, MergeAnswer::Source}}));
        QCOMPARE(f.summary(), u"A[]"_s);
        QCOMPARE(settingsText(f.tracker(u"A"_s)), u"0.3, 0.4, 250 kWh, 19:00"_s);
    }

    void mergeFindsCopyOfPairedRow()
    {
        Fixture f;
        const Tracker first = f.create(simple("A"));
        const Tracker second = f.create(simple("B"));
        const RecordId row = RecordId::derived({}, "row");
        EntryFields typed = entryOf(first, QDate(2026, 1, 1), {"5"});
        typed.importedRow = IdScope(first.id).apply(row);
        f.add(typed);
        const RecordId copy = IdScope(second.id).apply(row);
        unwrap(
            f.records().insert(entryCollection().name, {{copy, entryOf(second, QDate(2026, 1, 3), {"5"})}}));
        QCOMPARE(unwrap(findDuplicates(*f.store, f.mapping(u"A"_s, u"B"_s))), QList{copy});
        QCOMPARE(unwrap(findDuplicates(*f.store, f.mapping(u"B"_s, u"A"_s))), QList{copy});
    }

    void importedEntryWithSameContentIsDuplicate()
    {
        Fixture f;
        const Tracker first = f.create(simple("A"));
        const Tracker second = f.create(simple("B"));
        const auto import = [&](const char *row, int day, const char *value) {
            const RecordId id = RecordId::derived({}, row);
            unwrap(f.records().insert(entryCollection().name,
                                      {{id, entryOf(second, QDate(2026, 1, day), {value})}}));
            return id;
        };
        for (const int day : {1, 2, 3})
            f.add(entryOf(first, QDate(2026, 1, day), {"5"}));
        const RecordId copy = std::min(import("same", 1, "5"), import("repeated", 1, "5"));
        import("other value", 2, "6");
        import("other day", 4, "5");
        f.add(entryOf(second, QDate(2026, 1, 3), {"5"})); // Two typed entries are two events.
        QCOMPARE(unwrap(findDuplicates(*f.store, f.mapping(u"A"_s, u"B"_s))), QList{copy});
        QCOMPARE(unwrap(findDuplicates(*f.store, f.mapping(u"B"_s, u"A"_s))), QList{copy});
    }

    void rowsOfUnrelatedFilesAreNoDuplicates_data()
    {
        QTest::addColumn<int>("equalCount");
        QTest::addColumn<int>("duplicateCount");
        QTest::newRow("the same fee in two statements") << 1 << 0;
        QTest::newRow("an export of the other tracker") << 3 << 3;
    }

    void rowsOfUnrelatedFilesAreNoDuplicates()
    {
        QFETCH(const int, equalCount);
        QFETCH(const int, duplicateCount);
        Fixture f;
        for (const char *name : {"A", "B"}) {
            const Tracker tracker = f.create(simple(name));
            for (int day = 1; day <= 4; ++day) {
                const char *value = day <= equalCount || *name == 'A' ? "5" : "6";
                const RecordId id = RecordId::derived({}, name + QByteArray::number(day));
                unwrap(f.records().insert(entryCollection().name,
                                          {{id, entryOf(tracker, QDate(2026, 1, day), {value})}}));
            }
        }
        const QList<RecordId> duplicates = unwrap(findDuplicates(*f.store, f.mapping(u"A"_s, u"B"_s)));
        QCOMPARE(duplicates.size(), duplicateCount);
        QCOMPARE(unwrap(findDuplicates(*f.store, f.mapping(u"B"_s, u"A"_s))), duplicates);
    }

    void combinesFieldsThatTwoDevicesHaveAdded()
    {
        Fixture f;
        for (Tracker copy : QList<Tracker>(2, f.create(definition(u"weight"_s, u"Weight"_s)))) {
            copy.addField({.key = {}, .name = u"Fat"_s, .unit = u"%"_s});
            unwrap(f.store->saveTracker(copy));
        }
        f.addValues(u"Weight"_s, u"80/20"_s);
        const RecordId second = f.addValues(u"Weight"_s, u"80//21"_s);
        const RecordId both = f.addValues(u"Weight"_s, u"80/22/23"_s);
        const auto [kept, removed] = f.tracker(u"Weight"_s).namesakeFields().value();
        QVERIFY(!BulkEditor(*f.store).combineFields(f.tracker(u"Weight"_s), removed.key, kept.key));
        QVERIFY(unwrap(f.store->entry(second)).fields.value(removed.key));
        unwrap(f.store->remove({both}));
        unwrap(BulkEditor(*f.store).combineFields(f.tracker(u"Weight"_s), removed.key, kept.key));
        QCOMPARE(f.tracker(u"Weight"_s).visibleFields().size(), 2);
        QCOMPARE(f.summary(), u"Weight[80.0 kg, 20 %; 80.0 kg, 21 %]"_s);
    }

    void sortsByFurtherValueAndFiltersByDayStart()
    {
        Fixture f;
        f.create(definition(u"blood-pressure"_s, u"Pressure"_s));
        const QList<RecordId> ids{f.addValues(u"Pressure"_s, u"3"_s), f.addValues(u"Pressure"_s, u"2/-5"_s),
                                  f.addValues(u"Pressure"_s, u"1/90"_s)};
        QCOMPARE(unwrap(f.store->entryIds({}, {u"values.diastolic"_s, Qt::AscendingOrder})), ids);
        const QDate day(2026, 1, 13); // The entries were recorded at 17:00.
        QCOMPARE(unwrap(f.store->entryIds({.from = day, .to = day, .dayStartHour = 17})).size(), 3);
        QCOMPARE(unwrap(f.store->entryIds({.from = day, .to = day, .dayStartHour = 18})).size(), 0);
    }

    void mergesFirstEditsOfDefaultTracker_data()
    {
        QTest::addColumn<Fields>("remote");
        QTest::addColumn<SyncState>("state");
        QTest::addColumn<QString>("definition");
        const auto row = [](const char *name, SyncState state, const char *definition,
                            void (*change)(Tracker &)) {
            Tracker remote = defaultTracker();
            change(remote);
            QTest::newRow(name) << encodeTracker(remote) << state << QString::fromLatin1(definition);
        };
        row("renamed", SyncState::Pending, "Mine: Value (kg)", [](Tracker &t) { t.name = u"Mine"_s; });
        row("further field", SyncState::Pending, "General: Value (kg), Fat",
            [](Tracker &t) { t.addField({.key = {}, .name = u"Fat"_s}); });
        row("same unit", SyncState::Synced, "General: Value (kg)",
            [](Tracker &t) { t.fields[0].unit = u"kg"_s; });
        row("other unit", SyncState::Conflict, "General: Value (kg)",
            [](Tracker &t) { t.fields[0].unit = u"lb"_s; });
    }

    void mergesFirstEditsOfDefaultTracker()
    {
        QFETCH(Fields, remote);
        Fixture f;
        Tracker local = defaultTracker();
        local.fields[0].unit = u"kg"_s;
        unwrap(f.store->saveTracker(local));
        f.respondWithConflict(remote);
        const Tracker merged = unwrap(f.store->trackers()).forId(local.id);
        QStringList fields;
        for (const TrackerField &field : merged.visibleFields())
            fields += field.title();
        QTEST(merged.stored.record.value().sync.state, "state");
        QTEST(merged.name + ": "_L1 + fields.join(", "_L1), "definition");
        QCOMPARE(f.integrityViolations(), QString());
    }

    void createsTrackerAgainAfterItsRecordWasDeleted()
    {
        Fixture f;
        const Tracker tracker = f.create(definition(u"gas"_s, u"Gas"_s));
        f.acknowledge(f.lease(), makeServerState(1, encodeTracker(tracker)));
        unwrap(f.store->remove({tracker.id}));
        f.acknowledge(f.lease(), makeServerState(2, {}, true));
        Tracker again = tracker;
        again.stored.record.reset();
        unwrap(f.store->saveTracker(again));
        QCOMPARE(f.summary(), u"Gas[]"_s);
        QCOMPARE(f.lastOperation(tracker.id).baseVersion, 2);
        QCOMPARE(f.integrityViolations(), QString());
    }

    void writesOneRecordPerChangedSetting()
    {
        Fixture f;
        unwrap(f.store->saveSettings({}));
        QVERIFY(unwrap(f.store->records(settingCollection().name)).isEmpty());
        const AccountSettings settings{.weekStart = Qt::Sunday, .timeZone = "Asia/Seoul"};
        unwrap(f.store->saveSettings(settings));
        QCOMPARE(unwrap(f.store->records(settingCollection().name)).size(), 2);
        QVERIFY(unwrap(f.store->settings()) == settings);
        unwrap(f.store->undo());
        QVERIFY(unwrap(f.store->settings()) == AccountSettings());
    }
};

DAYBOOK_TEST(TestTrackerStore)

} // namespace daybook::tst_trackerstore

#include "tst_trackerstore.moc"

#include "models/tracker/trackertemplates.h"
#include "models/tracker/valuetext.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_trackerstore {

namespace {

Tracker definition(const QString &templateId, const QString &name)
{
    const auto templates = trackerTemplates(QLocale::c());
    Tracker tracker = std::ranges::find(templates, templateId, &TrackerTemplate::id)->tracker;
    tracker.name = name;
    return tracker;
}

struct Fixture : StoreFixture
{
    Tracker tracker(const QString &name) const { return unwrap(store->trackers()).resolve(name); }

    Tracker create(const Tracker &definition)
    {
        const Tracker prepared = unwrap(store->trackers()).prepareNew(definition);
        unwrap(store->saveTracker(prepared));
        return unwrap(store->trackers()).forKey(prepared.key);
    }

    RecordId addValues(const QString &trackerKey, const QString &text)
    {
        EntryFields fields = fieldsWith(0, {}, trackerKey, Milliseconds(++entryCount));
        unwrap(parseValues(tracker(trackerKey), text, fields, QLocale::c()));
        return unwrap(store->addEntry(fields));
    }

    /// Returns each listed tracker with its entries, oldest first.
    QString summary() const
    {
        QStringList parts;
        for (const Tracker &listed : unwrap(store->trackers()).listed()) {
            QStringList values;
            for (const Entry &entry : unwrap(store->entries({.trackerKey = listed.key})))
                values.prepend(formatValues(listed, entry.fields, QLocale::c()));
            parts += u"%1[%2]"_s.arg(listed.name, values.join(u"; "_s));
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
    void listsCategoriesAsTrackersIgnoringCase()
    {
        Fixture f;
        f.addValues(u"Größe"_s, u"1"_s);
        f.addValues(u"GRO\u0308ßE"_s, u"2"_s);
        f.addValues(u"Große"_s, u"3"_s);
        QCOMPARE(unwrap(f.store->trackers()).listed().size(), 2);
        QCOMPARE(unwrap(f.store->entries({.trackerKey = u"größe"_s})).size(), 2);
        QVERIFY(unwrap(f.store->records(trackerCollection().name)).isEmpty());
    }

    void renamingTouchesNoEntryAndKeepsKeyReserved()
    {
        Fixture f;
        const RecordId id = f.addValues(u"Weight"_s, u"70"_s);
        Tracker renamed = f.tracker(u"Weight"_s);
        renamed.name = u"Dog"_s;
        unwrap(f.store->saveTracker(renamed));
        QCOMPARE(f.operations(id), u"C:pending"_s);
        QCOMPARE(f.create(definition(u"weight"_s, u"weight"_s)).key, u"weight 2"_s);
        QCOMPARE(f.summary(), u"Dog[70] weight[]"_s);

        const auto duplicate =
            f.store->saveTracker(unwrap(f.store->trackers()).prepareNew(definition(u"gas"_s, u"DOG"_s)));
        QVERIFY(!duplicate);
        QCOMPARE(duplicate.error().code, duplicateTrackerName);

        unwrap(f.store->undo());
        unwrap(f.store->addEntry(
            fieldsWith(9, {}, u"dog"_s))); // An older client does not know the tracker's name.
        QCOMPARE(f.summary(), u"dog[9] Dog (2)[70]"_s);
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
        QCOMPARE(f.store->mergeTracker(pressure, cuff).error().code, incompatibleTrackers);

        unwrap(f.store->mergeTracker(cuff, pressure));
        const QString merged = u"Pressure[120/80 mmHg; 130/85 mmHg, 64 bpm]"_s;
        QCOMPARE(f.summary(), merged);
        unwrap(f.store->deleteTracker(pressure));
        QCOMPARE(f.summary(), QString());
        QCOMPARE(f.store->undoState().undoCollection, trackerCollection().name);

        unwrap(f.store->undo());
        QCOMPARE(f.summary(), merged);
        unwrap(f.store->undo());
        QCOMPARE(f.summary(), separate);
        QCOMPARE(f.integrityViolations(), QString());
    }

    void hiddenTrackerReappearsWithItsDefinition()
    {
        Fixture f;
        unwrap(f.store->deleteTracker(f.create(definition(u"blood-pressure"_s, u"Pressure"_s))));
        f.addValues(u"Pressure"_s, u"120/80"_s);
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
        unwrap(f.store->moveEntries(ids, Tracker::forKey(u"Other"_s)));
        unwrap(f.store->setLabel(ids, u"left"_s));
        QCOMPARE(unwrap(f.store->labels(u"Other"_s, 5)), QStringList{u"left"_s});
        QCOMPARE(unwrap(f.store->entry(ids.last())).fields.values, values);
        unwrap(f.store->undo());
        unwrap(f.store->undo());
        QCOMPARE(unwrap(f.store->entryIds({.trackerKey = u"Pressure"_s})).size(), ids.size());
    }

    void moveCreatesNewTargetWithDefinitionOfSource()
    {
        Fixture f;
        f.create(definition(u"blood-pressure"_s, u"Pressure"_s));
        const RecordId weight = f.addValues(f.create(definition(u"weight"_s, u"Weight"_s)).key, u"70"_s);
        const RecordId pressure = f.addValues(u"Pressure"_s, u"120/80 64"_s);
        const QString before = f.summary();
        unwrap(f.store->moveEntries({weight, pressure}, Tracker::forKey(u"Old"_s)));
        QCOMPARE(f.summary(), u"Old[70 mmHg; 120/80 mmHg, 64 bpm] Pressure[] Weight[]"_s);
        unwrap(f.store->undo());
        QCOMPARE(f.summary(), before);

        // The hidden record that the undo has left must not determine the fields.
        unwrap(f.store->moveEntries({weight}, Tracker::forKey(u"Old"_s)));
        QCOMPARE(f.tracker(u"Old"_s).fields, f.tracker(u"Weight"_s).fields);
        unwrap(f.store->moveEntries({pressure}, f.tracker(u"Old"_s)));
        QCOMPARE(f.tracker(u"Old"_s).fields, f.tracker(u"Weight"_s).fields);
        QCOMPARE(unwrap(f.store->entry(pressure)).fields.values.size(), 2);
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

    void mergesConcurrentCreates_data()
    {
        QTest::addColumn<Fields>("remote");
        QTest::addColumn<SyncState>("state");
        QTest::addColumn<QString>("color");
        const auto row = [](const char *name, SyncState state, const char *color, void (*change)(Tracker &)) {
            Tracker remote = TrackerList().prepareNew(definition(u"weight"_s, u"WEIGHT"_s));
            remote.color = u"#000001"_s;
            change(remote);
            QTest::newRow(name) << remote.toFields() << state << QString::fromLatin1(color);
        };
        row("the server has no target", SyncState::Pending, "#000001", [](Tracker &) {});
        row("the server has a target", SyncState::Synced, "#000001",
            [](Tracker &t) { t.fields[0].minimum = Decimal(); });
        row("hidden on the server", SyncState::Pending, "#000001", [](Tracker &t) { t.isHidden = true; });
        row("other unit", SyncState::Conflict, "#000002", [](Tracker &t) { t.fields[0].unit = u"lb"_s; });
        row("other kind", SyncState::Conflict, "#000002", [](Tracker &t) { t.kind = TrackerKind::Amount; });
    }

    void mergesConcurrentCreates()
    {
        QFETCH(Fields, remote);
        Fixture f;
        Tracker local = definition(u"weight"_s, u"Weight"_s);
        local.color = u"#000002"_s;
        local.fields[0].maximum = Decimal();
        f.create(local);
        f.respondWithConflict(remote);
        const QList<Tracker> listed = unwrap(f.store->trackers()).listed();
        QCOMPARE(listed.size(), 1);
        QTEST(listed.first().record.value().sync.state, "state");
        QTEST(listed.first().color, "color");
        QVERIFY(listed.first().fields.first().hasTarget());
        QCOMPARE(f.integrityViolations(), QString());
    }

    void createsTrackerAgainAfterItsRecordWasDeleted()
    {
        Fixture f;
        const Tracker tracker = f.create(definition(u"gas"_s, u"Gas"_s));
        f.acknowledge(f.lease(), makeServerState(1, tracker.toFields()));
        unwrap(f.store->remove({tracker.id()}));
        f.acknowledge(f.lease(), makeServerState(2, {}, true));
        f.create(definition(u"gas"_s, u"Gas"_s));
        QCOMPARE(f.summary(), u"Gas[]"_s);
        QCOMPARE(f.lastOperation(tracker.id()).baseVersion, 2);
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

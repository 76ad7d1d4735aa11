#include "models/overview/dueitems.h"
#include "models/store/deviceentries.h"

#include "models/recurring/editing/recurrenceeditor.h"
#include "models/store/bulkeditor.h"
#include "models/store/importedcopies.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_dueitems {

using namespace testtrackers;

namespace {

QDate day(int month, int dayOfMonth) { return {2027, month, dayOfMonth}; }

/// An account with the tracker Money. Today is Wednesday, March 10, 2027.
struct Fixture : StoreFixture
{
    Fixture()
    {
        setToday(day(3, 10));
        create("Money");
    }

    void create(const char *name)
    {
        Tracker money = simple(name, TrackerKind::Amount);
        money.fields[0].unit = u"EUR"_s;
        money.fields[0].spendingSign = 1;
        unwrap(store->saveTracker(money));
    }

    void setToday(QDate today) { clock.setNow(Calendar().startOf(today)); }
    Tracker tracker(const char *name = "Money") const { return unwrap(store->trackers()).forId(idOf(name)); }
    QList<DueItem> items() const
    {
        return unwrap(dueItems(DeviceEntries(*store), tracker(), unwrap(store->today())));
    }
    Result<RecordId> addEntry(const EntryFields &entry)
    {
        return store->addEntry(unwrap(checkEntry(entry, tracker())));
    }

    /// Creates the rule of the tracker \p name, or changes it from the day \p from.
    void setRule(const QString &days, QDate from, const char *amount = "900", const char *name = "Money")
    {
        Recurrence rule = tracker(name).recurrences.value(0, {store->newId()});
        rule.setTerm({entryOf(tracker(), {}, {amount}), *Schedule::fromString(days), from},
                     unwrap(store->today()));
        unwrap(RecurrenceEditor(*store).saveRecurrence(tracker(name), rule));
    }

    /// Returns the due days. A question mark follows if a similar entry exists.
    QString due() const
    {
        QStringList days;
        for (const DueItem &item : items())
            days += item.day().toString(item.similar ? u"M/d?"_s : u"M/d"_s);
        return days.join(u' ');
    }
};

} // namespace

class TestDueItems : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void entryOrSkipSettlesPeriodUntilUndone()
    {
        Fixture f;
        f.setRule(u"1"_s, day(1, 1));
        QCOMPARE(liveEntryCount(*f.store), 0);
        const QList<DueItem> items = f.items();
        const Entry added = unwrap(f.store->entry(unwrap(f.addEntry(items[0].entry))));
        QCOMPARE(f.addEntry(items[0].entry).error().kind, ErrorKind::Stale);
        EntryFields edited = added.fields;
        edited.recordedAt = day(3, 1);
        edited.label = u"Home"_s;
        unwrap(f.store->editEntry(added, checked(edited)));
        unwrap(RecurrenceEditor(*f.store).skipDueItems({items[1]}));
        QCOMPARE(f.due(), u"3/1"_s);
        for (int step = 0; step < 3; ++step)
            unwrap(f.store->undo());
        QCOMPARE(f.due(), u"1/1 2/1 3/1"_s);
        // A queued deletion would remove the entry that another device has since added.
        QVERIFY(std::ranges::none_of(unwrap(f.store->operations(added.id)), isUnfinished, &Operation::state));
        QCOMPARE(unwrap(f.addEntry(items[0].entry)), added.id);
        QCOMPARE(f.integrityViolations(), QString());
    }

    void deletionInConflictKeepsPeriodSettled()
    {
        Fixture f;
        f.setRule(u"1"_s, day(3, 1));
        EntryFields rent = f.items().first().entry;
        const RecordId id = unwrap(f.addEntry(rent));
        while (unwrap(f.store->queueSummary()).unfinished() > 0) {
            const Lease lease = f.lease();
            f.acknowledge(lease, makeServerState(1, *lease.operation.fields));
        }
        unwrap(f.store->remove({id}));
        QCOMPARE(f.due(), u"3/1"_s);
        rent.label = u"Home"_s;
        unwrap(f.syncStore->recordConflict(f.lease(), attemptOutcome(AttemptResult::Conflict),
                                           makeServerState(2, rent)));
        QCOMPARE(f.due(), QString());
    }

    void newAmountChangesNoEntryAndNoEarlierItem()
    {
        Fixture f;
        f.setRule(u"1"_s, day(1, 1));
        const RecordId march = unwrap(f.addEntry(f.items()[2].entry));
        f.setRule(u"1"_s, day(2, 1), "950");
        QCOMPARE(f.items()[0].entry.values.first(), quantity("900", "EUR"));
        QCOMPARE(f.items()[1].entry.values.first(), quantity("950", "EUR"));
        QCOMPARE(unwrap(f.store->entry(march)).fields.values.first(), quantity("900", "EUR"));
    }

    void newScheduleReopensNoPastPeriod_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("due"); // on April 1
        const auto row = [](const char *before, const char *after, const char *due) {
            QTest::addRow("%s to %s", before, after) << before << after << due;
        };
        row("1", "15", "");
        row("5", "1", "4/1");
        row("1", "mon", "3/15 3/22 3/29");
        row("mon", "fri", "3/19 3/26");
        row("mon", "1", "4/1");
        row("1/2", "1", "4/1");
        row("daily", "wed", "3/17 3/24 3/31");
    }

    void newScheduleReopensNoPastPeriod()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        Fixture f;
        f.setRule(before, day(1, 1));
        for (const DueItem &item : f.items())
            unwrap(f.addEntry(item.entry));
        f.setRule(after, day(1, 4));
        f.setToday(day(4, 1));
        QTEST(f.due(), "due");
    }

    void offersTypedEntry()
    {
        Fixture f;
        unwrap(f.addEntry(entryOf(f.tracker(), day(2, 26), {"900"})));
        unwrap(f.addEntry(entryOf(f.tracker(), day(2, 1), {"45"})));
        f.setRule(u"1"_s, day(2, 1));
        QCOMPARE(f.due(), u"2/1 3/1?"_s);
        unwrap(RecurrenceEditor(*f.store).useSimilarEntries(f.items()));
        QCOMPARE(f.due(), u"2/1"_s);
        QCOMPARE(liveEntryCount(*f.store), 2);

        const EntryFields again = entryOf(f.tracker(), day(3, 2), {"900"});
        const auto checked =
            checkEntry(again, f.tracker(), unwrap(f.store->adjacentEntries(f.tracker(), day(3, 2), {})));
        QCOMPARE(checked->question().value().reason, UnusualValue::Reason::SamePayment);
    }

    void nothingIsDueForInactiveTime_data()
    {
        QTest::addColumn<bool>("isDeleted");
        QTest::newRow("archived") << false;
        QTest::newRow("deleted") << true;
    }

    void nothingIsDueForInactiveTime()
    {
        QFETCH(bool, isDeleted);
        Fixture f;
        f.setRule(u"daily"_s, day(3, 8));
        const RecordId id = unwrap(f.addEntry(f.items().first().entry));
        unwrap(isDeleted ? BulkEditor(*f.store).deleteTracker(f.tracker())
                         : f.store->archiveTracker(f.tracker()));
        f.setToday(day(3, 24));
        QCOMPARE(f.due(), QString());
        unwrap(isDeleted ? f.store->restoreEntries({id}) : f.store->restoreTracker(f.tracker()));
        f.setToday(day(3, 25));
        QCOMPARE(f.due(), u"3/9 3/10 3/24 3/25"_s);
    }

    void mergeFindsPaymentThatBothRulesHaveAdded()
    {
        Fixture f;
        f.create("Other");
        for (const char *name : {"Money", "Other"}) {
            f.setRule(u"1"_s, day(3, 1), "900", name);
            unwrap(f.store->addEntry(checked(
                unwrap(dueItems(DeviceEntries(*f.store), f.tracker(name), day(3, 1))).first().entry)));
        }
        const TrackerMapping mapping = TrackerMapping::propose(f.tracker("Other"), f.tracker());
        QCOMPARE(unwrap(findDuplicates(*f.store, mapping)).size(), 1);
        QCOMPARE(unwrap(findDuplicates(*f.store, mapping)),
                 unwrap(findDuplicates(*f.store, mapping.reversed())));
        unwrap(BulkEditor(*f.store).mergeTracker(
            mapping, {{TrackerMerge::of(mapping).openQuestions.at(0).key, MergeAnswer::Target}}));
        const QList<UnlikelyEntry> marked = findUnlikelyEntries(f.tracker(), allEntries(*f.store));
        QCOMPARE(marked.size(), 1);
        unwrap(f.store->remove({marked.first().entry.id}));
        QCOMPARE(f.due(), QString());
    }

    void mergeAsksAboutSimilarRules_data()
    {
        QTest::addColumn<MergeAnswer>("answer");
        QTest::addColumn<QString>("due");
        QTest::newRow("target") << MergeAnswer::Target << "3/1";
        QTest::newRow("source") << MergeAnswer::Source << "3/2";
        QTest::newRow("both") << MergeAnswer::Both << "2/2 3/1 3/2";
    }

    void mergeAsksAboutSimilarRules()
    {
        QFETCH(MergeAnswer, answer);
        Fixture f;
        f.create("Other");
        f.setRule(u"1"_s, day(2, 1));
        f.setRule(u"2"_s, day(2, 1), "900", "Other");
        unwrap(f.addEntry(f.items().first().entry));
        const TrackerMapping mapping = TrackerMapping::propose(f.tracker("Other"), f.tracker());
        unwrap(BulkEditor(*f.store).mergeTracker(
            mapping, {{TrackerMerge::of(mapping).openQuestions.at(0).key, answer}}));
        QTEST(f.due(), "due");
        QVERIFY(!isListed(f.tracker("Other")));
        unwrap(f.store->undo());
        QCOMPARE(f.due(), u"3/1"_s);
        QCOMPARE(f.tracker("Other").recurrences.size(), 1);
    }
};

DAYBOOK_TEST(TestDueItems)

} // namespace daybook::tst_dueitems

#include "tst_dueitems.moc"

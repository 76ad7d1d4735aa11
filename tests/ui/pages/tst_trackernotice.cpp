#include "models/tracker/trackerrecord.h"
#include "ui/pages/trackernotice.h"

#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"

#include <QPushButton>
#include <QSignalSpy>
#include <QTreeWidget>

namespace daybook::tst_trackernotice {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

Tracker weight(const QString &unit, int creationDay)
{
    return newTracker({.name = u"Weight"_s, .fields = {{u"weight"_s, u"Weight"_s, unit}}},
                      Instant() + std::chrono::days(creationDay));
}

/// Records the requests of the notice.
struct Fixture
{
    /// Shows the question about the first of \p stored.
    explicit Fixture(const QList<Tracker> &stored, bool hasEntries = true)
    {
        QList<Record> records;
        for (const Tracker &tracker : stored)
            records += encodeTrackerRecords(tracker);
        const EntryFields entry{stored.first().id, QDate(2026, 1, 13)};
        const TrackerList trackers(records, QList<EntryFields>(hasEntries ? 1 : 0, entry));
        notice.setTracker(trackers.forId(entry.trackerId), trackers);
        QObject::connect(&notice, &TrackerNotice::saveRequested,
                         [this](const Tracker &tracker) { saved = tracker; });
        QObject::connect(&notice, &TrackerNotice::mergeRequested,
                         [this](const RecordId &source, const RecordId &target) {
                             ids = {source, target};
                         });
        QObject::connect(&notice, &TrackerNotice::keepRequested,
                         [this](const QList<RecordId> &kept) { ids = kept; });
        QObject::connect(&notice, &TrackerNotice::entryAnswered, [this](const RecordId &id) { ids = {id}; });
    }

    void answer(const char *text) { Q_EMIT notice.suggestionChosen(TrackerNotice::tr(text)); }

    QWidget window;
    TrackerNotice notice{&window};
    Tracker saved;
    QList<RecordId> ids;
};

} // namespace

class TestTrackerNotice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersToMergeNamesakeIntoOlderTrackerOnce()
    {
        const Tracker older = weight(u"kg"_s, 1);
        const Tracker newer = weight(u"lb"_s, 2);
        QVERIFY(Fixture({older, weight(u"m"_s, 2)}).notice.isHidden());
        for (const auto &[shown, other] : {std::pair(older, newer), {newer, older}}) {
            Fixture f({shown, other});
            f.answer("Merge…");
            QCOMPARE(f.ids, (QList{newer.id, older.id}));
            f.answer("Keep Separate");
            QVERIFY(Fixture({f.saved, other}).notice.isHidden());
            QVERIFY(Fixture({other, f.saved}).notice.isHidden());
        }
    }

    void offersToMoveLateDataOrRestore_data()
    {
        QTest::addColumn<bool>("isMerged");
        QTest::addColumn<bool>("hasEntries");
        QTest::newRow("entries after merge") << true << true;
        QTest::newRow("setting after merge") << true << false;
        QTest::newRow("entries after deletion") << false << true;
    }

    void offersToMoveLateDataOrRestore()
    {
        QFETCH(bool, isMerged);
        QFETCH(bool, hasEntries);
        const Tracker target = weight(u"kg"_s, 1);
        Tracker source = weight(u"lb"_s, 2);
        source.state = isMerged ? TrackerState::Merged : TrackerState::Deleted;
        source.mergedInto = isMerged ? target.id : RecordId();
        source.fields[0].maximum = quantity("180", "lb");
        Fixture f({source, target}, hasEntries);
        f.answer(hasEntries ? "Move Entries…" : "Move Settings…");
        QCOMPARE(f.ids, (QList{source.id, source.mergedInto}));
        const QSignalSpy restores(&f.notice, &TrackerNotice::restoreRequested);
        f.answer("Restore Tracker");
        QCOMPARE(restores.size(), 1);
    }

    void combinesOnlyCompatibleFields()
    {
        for (const QString &unit : {u"lb"_s, u"%"_s}) {
            Tracker tracker = weight(u"kg"_s, 1);
            tracker.fields.append({u"other"_s, u"weight"_s, unit});
            Fixture f({tracker});
            QVERIFY(!f.notice.isHidden());
            const QSignalSpy requests(&f.notice, &TrackerNotice::combineRequested);
            f.answer("Combine");
            QCOMPARE(requests.value(0),
                     (unit == u"lb" ? QVariantList{u"other"_s, u"weight"_s} : QVariantList()));
        }
    }

    void impossibleValueCanBeKept()
    {
        TrackerStatistics statistics{TrackerView(weight(u"kg"_s, 1))};
        statistics.irregularReadings.append(
            {{.id = idOf("724"), .recordedAt = QDate(2026, 1, 13), .values = {724'000'000}}});
        Fixture f({statistics.tracker});
        f.notice.setStatistics(statistics);
        QVERIFY(f.notice.text().contains(u"724 kg"));
        f.answer("Keep");
        QCOMPARE(f.ids, QList{idOf("724")});
    }

    void answersApplyToSelectedUnlikelyEntries()
    {
        TrackerStatistics statistics{TrackerView(weight(u"kg"_s, 1))};
        for (const char *value : {"728", "731", "735"})
            statistics.unlikelyEntries.append(
                {{idOf(value), entryOf(statistics.tracker, QDate(2026, 1, 13), {value})},
                 {UnusualValue::Reason::Implausible,
                  statistics.tracker.fields[0],
                  false,
                  quantity(value, "kg"),
                  {}}});
        Fixture f({statistics.tracker});
        f.notice.setStatistics(statistics);
        QVERIFY(f.notice.text().contains(u"735 kg"));
        f.answer("Correct…");
        QCOMPARE(f.ids, QList{idOf("735")});
        f.notice.setSelectedEntry(idOf("731"));
        f.answer("Keep");
        QCOMPARE(f.ids, QList{idOf("731")});

        visibleChildren<QPushButton>(f.notice).last()->click();
        childNamed<QTreeWidget>(f.window, "unlikelyEntryList")->topLevelItem(0)->setSelected(false);
        childNamed<QPushButton>(f.window, "acceptButton")->click();
        QCOMPARE(f.ids, (QList{idOf("731"), idOf("735")}));
    }
};

DAYBOOK_TEST(TestTrackerNotice)

} // namespace daybook::tst_trackernotice

#include "tst_trackernotice.moc"

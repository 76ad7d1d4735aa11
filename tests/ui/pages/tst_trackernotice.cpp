#include "ui/pages/trackernotice.h"

#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_trackernotice {

using namespace Qt::StringLiterals;

namespace {

Tracker weight(const QString &unit)
{
    return newTracker({.name = u"Weight"_s, .fields = {{u"weight"_s, u"Weight"_s, unit}}});
}

Record recordOf(const Tracker &tracker) { return {trackerCollection(), tracker.id(), tracker.toFields()}; }

/// Records the tracker that the notice wants to save.
struct Fixture
{
    /// Shows the question about the first of \p records, which has entries.
    explicit Fixture(const QList<Record> &records)
    {
        const QString key = records.first().fields.get<QString>(u"key"_s);
        const TrackerList trackers(records, {{key, Instant()}});
        notice.setTracker(trackers.forKey(key), trackers);
        QObject::connect(&notice, &TrackerNotice::saveRequested,
                         [this](const Tracker &tracker) { saved = recordOf(tracker); });
    }

    QWidget window;
    TrackerNotice notice{&window};
    Record saved;
};

} // namespace

class TestTrackerNotice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersToMergeCompatibleNamesakesOnce()
    {
        QVERIFY(Fixture({recordOf(weight(u"kg"_s)), recordOf(weight(u"m"_s))}).notice.isHidden());
        const Tracker other = weight(u"lb"_s);
        Fixture f({recordOf(weight(u"kg"_s)), recordOf(other)});
        const QSignalSpy merges(&f.notice, &TrackerNotice::mergeRequested);
        Q_EMIT f.notice.suggestionChosen(TrackerNotice::tr("Merge…"));
        QCOMPARE(merges.value(0).value(0).toString(), other.key);
        Q_EMIT f.notice.suggestionChosen(TrackerNotice::tr("Keep Separate"));
        QVERIFY(Fixture({f.saved, recordOf(other)}).notice.isHidden());
        QVERIFY(Fixture({recordOf(other), f.saved}).notice.isHidden());
    }

    void offersToMoveEntriesThatArriveAfterMerge()
    {
        const Tracker target = weight(u"m"_s);
        Tracker source = weight(u"cm"_s);
        source.isHidden = true;
        source.mergedInto = target.key;
        source.mergedFields = {{u"weight"_s, u"weight"_s}};
        Fixture f({recordOf(source), recordOf(target)});
        const QSignalSpy merges(&f.notice, &TrackerNotice::mergeRequested);
        Q_EMIT f.notice.suggestionChosen(TrackerNotice::tr("Move Entries…"));
        QCOMPARE(merges.value(0).value(0).toString(), target.key);
    }

    void asksAboutUnitThatVersion1HasChanged()
    {
        Record relabeled = recordOf(weight(u"kg"_s));
        relabeled.fields.set(u"fields"_s, JsonText{R"([{"key":"weight","name":"Weight","unit":"lb"}])"});
        Fixture f({relabeled});
        QVERIFY(!f.notice.isHidden());
        Q_EMIT f.notice.suggestionChosen(TrackerNotice::tr("Keep Counting as %1").arg(u"kg"_s));
        QCOMPARE(Tracker::from(f.saved.fields)->fields.first().storedUnit, u"kg"_s);
        QVERIFY(Fixture({f.saved}).notice.isHidden());
    }
};

DAYBOOK_TEST(TestTrackerNotice)

} // namespace daybook::tst_trackernotice

#include "tst_trackernotice.moc"

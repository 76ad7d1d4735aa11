#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "app/profile/profilepaths.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/fakeclock.h"
#include "tests/support/listentrysource.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <QTemporaryDir>

namespace daybook::tst_reminderscheduler {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

/// Returns a time on the device's clock in January 2026. January 12 is a Monday.
Instant january(int day, int hour, int minute = 0)
{
    return fromEpochMilliseconds(QDateTime({2026, 1, day}, {hour, minute}).toMSecsSinceEpoch());
}

Tracker remindedTracker(const QString &name, const Reminder &reminder = {{QTime(20, 0)}})
{
    Tracker tracker = simple(qPrintable(name));
    tracker.reminder = reminder;
    return tracker;
}

struct Fixture
{
    explicit Fixture(const QList<Tracker> &trackers, int dayStartHour = 0)
    {
        restart(trackers, dayStartHour);
    }

    void restart(const QList<Tracker> &trackers, int dayStartHour = 0, AccountId account = AccountId(1))
    {
        const TrackerList list = listOf(trackers);
        scheduler.emplace(clock, preferences);
        QObject::connect(&*scheduler, &ReminderScheduler::reminderChanged,
                         [this, list](const QString &text, const RecordId &id) {
                             change = text.isEmpty() ? u"none"_s : list.forId(id).name;
                         });
        scheduler->setAccount(account, &entries);
        scheduler->setTrackers(list, dayStartHour);
    }

    /// Returns the tracker of the new reminder, `none` if it was withdrawn, or an empty string if nothing
    /// changed.
    QString checkAt(Instant time)
    {
        clock.setNow(time);
        scheduler->check();
        return std::exchange(change, {});
    }

    void addEntry(const QString &name, Instant time)
    {
        Entry entry{};
        entry.id = idOf(qPrintable(name));
        entry.fields.trackerId = entry.id;
        entry.fields.recordedAt = withLocalOffset(time);
        entries.put(entry);
    }

    QTemporaryDir folder;
    Preferences preferences{ProfilePaths(folder.path())};
    FakeClock clock;
    ListEntrySource entries;
    std::optional<ReminderScheduler> scheduler;
    QString change;
};

} // namespace

class TestReminderScheduler : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void staysUntilDoneOrDismissed()
    {
        const QList<Tracker> trackers{remindedTracker(u"Run"_s, {{QTime(20, 0)}, {0b1011}})};
        Fixture fixture(trackers);
        QCOMPARE(fixture.checkAt(january(12, 19, 59)), QString());
        QCOMPARE(fixture.checkAt(january(12, 20)), u"Run"_s);
        QCOMPARE(fixture.checkAt(january(12, 20, 1)), QString());
        QCOMPARE(fixture.checkAt(january(13, 22)), u"Run"_s); // after a suspend
        QCOMPARE(fixture.checkAt(january(14, 0)), QString());
        fixture.restart(trackers);
        QCOMPARE(fixture.checkAt(january(14, 8)), u"Run"_s);
        fixture.scheduler->dismiss();
        QCOMPARE(fixture.checkAt(january(14, 21)), QString()); // Wednesday is not chosen.

        QCOMPARE(fixture.checkAt(january(15, 23)), u"Run"_s);
        fixture.scheduler->dismiss();
        fixture.restart(trackers);
        QCOMPARE(fixture.checkAt(january(15, 23, 30)), QString());
        fixture.restart(trackers, 0, AccountId(2));
        QCOMPARE(fixture.checkAt(january(15, 23, 30)), u"Run"_s);
    }

    void morningEntryDoesNotSilenceEvening()
    {
        Fixture fixture({remindedTracker(u"Pressure"_s, {{QTime(8, 0), QTime(20, 0)}})});
        QCOMPARE(fixture.checkAt(january(12, 8)), u"Pressure"_s);
        fixture.addEntry(u"Pressure"_s, january(12, 8, 10));
        QCOMPARE(fixture.checkAt(january(12, 8, 10)), u"none"_s);
        QCOMPARE(fixture.checkAt(january(12, 20)), u"Pressure"_s);
        fixture.addEntry(u"Pressure"_s, january(13, 7));
        QCOMPARE(fixture.checkAt(january(13, 8)), u"none"_s);
        fixture.addEntry(u"Pressure"_s, january(13, 19, 30));
        QCOMPARE(fixture.checkAt(january(13, 20)), QString());
    }

    void monthlyReminderUsesLastDayOfShortMonth()
    {
        Fixture fixture({remindedTracker(u"Gas"_s, {{QTime(9, 0)}, {.dayOfMonth = 31}})});
        const auto february = [](int day) { return january(31, 9) + std::chrono::days(day); };
        QCOMPARE(fixture.checkAt(february(1)), QString());
        QCOMPARE(fixture.checkAt(february(27)), QString());
        QCOMPARE(fixture.checkAt(february(28)), u"Gas"_s);
    }

    void followsProgressTowardGoal_data()
    {
        QTest::addColumn<PeriodUnit>("period");
        QTest::addColumn<double>("progress");
        QTest::addColumn<int>("entryDay");
        QTest::addColumn<bool>("isDue");
        QTest::newRow("water at 1 of 8") << PeriodUnit::Day << 1.0 / 8 << 15 << true;
        QTest::newRow("water at 8 of 8") << PeriodUnit::Day << 1.0 << 15 << false;
        QTest::newRow("gym at 3 of 3") << PeriodUnit::Week << 1.0 << 14 << false;
        QTest::newRow("gym at 2 of 3") << PeriodUnit::Week << 2.0 / 3 << 14 << true;
        QTest::newRow("gym at 2 of 3, including today") << PeriodUnit::Week << 2.0 / 3 << 15 << false;
    }

    void followsProgressTowardGoal()
    {
        QFETCH(PeriodUnit, period);
        QFETCH(double, progress);
        QFETCH(int, entryDay);
        Tracker tracker = remindedTracker(u"Goal"_s);
        tracker.kind = TrackerKind::Amount;
        tracker.targetPeriod = period;
        tracker.fields[0].minimum = quantity(period == PeriodUnit::Day ? "8" : "3");
        Fixture fixture({tracker});
        fixture.addEntry(tracker.name, january(entryDay, 7));
        TrackerSummaries summaries;
        summaries[tracker.id].progress = progress;
        fixture.scheduler->setSummaries(summaries);
        QTEST(fixture.checkAt(january(15, 20)) == tracker.name, "isDue");
    }

    void ignoresArchivedTrackersAndDaysWithEntry()
    {
        Tracker archived = remindedTracker(u"Old"_s);
        archived.state = TrackerState::Archived;
        Fixture fixture({archived, remindedTracker(u"Run"_s)});
        fixture.addEntry(u"Run"_s, january(12, 7));
        QCOMPARE(fixture.checkAt(january(12, 20)), QString());

        fixture.entries.shouldFail = true;
        QCOMPARE(fixture.checkAt(january(13, 20)), QString());
        fixture.entries.shouldFail = false;
        QCOMPARE(fixture.checkAt(january(13, 20, 1)), u"Run"_s);
        fixture.addEntry(u"Run"_s, january(13, 20, 5));
        QCOMPARE(fixture.checkAt(january(13, 20, 5)), u"none"_s);
    }

    void deletedTrackerRemindsOnlyWhileItHasEntries()
    {
        Tracker deleted = remindedTracker(u"Run"_s);
        deleted.state = TrackerState::Deleted;
        Fixture fixture({deleted});
        QCOMPARE(fixture.checkAt(january(12, 20)), QString());
        fixture.scheduler->setTrackers(
            TrackerList(encodeTrackerRecords(deleted), {{deleted.id, QDate(2026, 1, 10)}}), 0);
        QCOMPARE(fixture.checkAt(january(12, 21)), u"Run"_s);
    }

    void dismissedReminderDoesNotReturn()
    {
        Fixture fixture({remindedTracker(u"A"_s), remindedTracker(u"B"_s), remindedTracker(u"C"_s)});
        QCOMPARE(fixture.checkAt(january(12, 20)), u"A"_s);
        fixture.addEntry(u"A"_s, january(12, 20));
        QCOMPARE(fixture.checkAt(january(12, 21)), u"B"_s);
        fixture.scheduler->dismiss();
        fixture.addEntry(u"B"_s, january(12, 21));
        QCOMPARE(fixture.checkAt(january(12, 22)), QString());
    }

    void timeBeforeDayStartBelongsToPreviousDay()
    {
        Fixture fixture({remindedTracker(u"Run"_s, {{QTime(1, 0)}, {0b1}})}, 4);
        QCOMPARE(fixture.checkAt(january(12, 1)), QString());
        QCOMPARE(fixture.checkAt(january(12, 23)), QString());
        QCOMPARE(fixture.checkAt(january(13, 1)), u"Run"_s);
    }
};

DAYBOOK_TEST(TestReminderScheduler)

} // namespace daybook::tst_reminderscheduler

#include "tst_reminderscheduler.moc"

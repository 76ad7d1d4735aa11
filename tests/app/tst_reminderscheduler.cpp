#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "app/profile/profilepaths.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/fakeclock.h"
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

Tracker remindedTracker(const char *name, Reminder reminder = {{QTime(20, 0)}})
{
    Tracker tracker = simple(name);
    reminder.from = QDate(2026, 1, 12);
    tracker.reminder = reminder;
    return tracker;
}

struct Fixture
{
    explicit Fixture(const QList<Tracker> &trackers, int dayStartHour = 0) : list(listOf(trackers))
    {
        for (const Tracker &tracker : trackers)
            summaries[tracker.id] = {};
        restart(dayStartHour);
    }

    void restart(int dayStartHour = 0, AccountId account = AccountId(1))
    {
        due.clear();
        scheduler.emplace(clock, preferences, account);
        QObject::connect(&*scheduler, &ReminderScheduler::remindersChanged,
                         [this](const QList<DueReminder> &reminders) { due = reminders; });
        scheduler->setTrackers(list, dayStartHour);
    }

    /// Returns the names of the trackers that are due at \p time.
    QString dueAt(Instant time)
    {
        clock.setNow(time);
        scheduler->setSummaries(summaries);
        scheduler->check();
        QString names;
        for (const DueReminder &reminder : std::as_const(due))
            names += list.forId(reminder.trackerId).name;
        return names;
    }

    void addEntry(const char *name, Instant time)
    {
        summaries[idOf(name)].recentEntries += EntryTime(withLocalOffset(time));
    }

    QTemporaryDir folder;
    Preferences preferences{ProfilePaths(folder.path())};
    FakeClock clock;
    TrackerList list;
    TrackerSummaries summaries;
    std::optional<ReminderScheduler> scheduler;
    QList<DueReminder> due;
};

} // namespace

/// The rules for each template are in tst_templates.cpp.
class TestReminderScheduler : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void staysUntilDoneOrSkipped()
    {
        Fixture fixture({remindedTracker("Run", {{QTime(20, 0)}, {0b1011}})});
        QCOMPARE(fixture.dueAt(january(12, 19, 59)), QString());
        QCOMPARE(fixture.dueAt(january(12, 20)), u"Run"_s);
        QCOMPARE(fixture.dueAt(january(13, 22)), u"Run"_s); // after a suspend
        fixture.restart();
        QCOMPARE(fixture.dueAt(january(14, 8)), u"Run"_s);
        fixture.scheduler->skip(fixture.due.constFirst());
        QCOMPARE(fixture.dueAt(january(14, 21)), QString()); // Wednesday is not chosen.
        QCOMPARE(fixture.dueAt(january(15, 23)), u"Run"_s);
        fixture.scheduler->skip(fixture.due.constFirst());
        fixture.restart();
        QCOMPARE(fixture.dueAt(january(15, 23, 30)), QString());
        fixture.restart(0, AccountId(2));
        QCOMPARE(fixture.dueAt(january(15, 23, 30)), u"Run"_s);
    }

    void postponedReminderReturnsAfterRestart()
    {
        Fixture fixture({remindedTracker("A"), remindedTracker("B")});
        QCOMPARE(fixture.dueAt(january(12, 20, 5)), u"AB"_s);
        fixture.scheduler->snooze(fixture.due.constFirst());
        fixture.restart();
        QCOMPARE(fixture.dueAt(january(12, 20, 34)), u"B"_s);
        QCOMPARE(fixture.dueAt(january(12, 20, 35)), u"AB"_s);
        QCOMPARE(fixture.dueAt(january(12, 20, 1)), u"AB"_s); // The clock was set back.
        const DueReminder first = fixture.due.constFirst();
        fixture.scheduler->skip(first);
        fixture.scheduler->restore(first);
        QCOMPARE(fixture.due.size(), 2);
    }

    void morningEntryDoesNotSilenceEvening()
    {
        Fixture fixture({remindedTracker("Pressure", {{QTime(8, 0), QTime(20, 0)}})});
        QCOMPARE(fixture.dueAt(january(12, 8)), u"Pressure"_s);
        fixture.addEntry("Pressure", january(12, 8, 10));
        QCOMPARE(fixture.dueAt(january(12, 8, 10)), QString());
        QCOMPARE(fixture.dueAt(january(12, 20)), u"Pressure"_s);
        fixture.addEntry("Pressure", january(13, 7));
        QCOMPARE(fixture.dueAt(january(13, 8)), QString());
        fixture.addEntry("Pressure", january(13, 19, 30));
        QCOMPARE(fixture.dueAt(january(13, 20)), QString());
    }

    void monthlyReminderUsesLastDayOfShortMonth()
    {
        Fixture fixture({remindedTracker("Gas", {{QTime(9, 0)}, {.dayOfMonth = 31}})});
        const auto february = [](int day) { return january(31, 9) + std::chrono::days(day); };
        QCOMPARE(fixture.dueAt(february(3)), u"Gas"_s);
        fixture.addEntry("Gas", february(3));
        QCOMPARE(fixture.dueAt(february(27)), QString());
        QCOMPARE(fixture.dueAt(february(28)), u"Gas"_s);
    }

    void ignoresArchivedTrackersAndSkippedDays()
    {
        Tracker archived = remindedTracker("Old");
        archived.state = TrackerState::Archived;
        Tracker paused = remindedTracker("Run");
        paused.skippedDays = {QDate(2026, 1, 12)};
        Fixture fixture({archived, paused});
        QCOMPARE(fixture.dueAt(january(12, 20)), QString());
        QCOMPARE(fixture.dueAt(january(13, 20)), u"Run"_s);
    }

    void deletedTrackerRemindsOnlyWhileItHasEntries()
    {
        Tracker deleted = remindedTracker("Run");
        deleted.state = TrackerState::Deleted;
        Fixture fixture({deleted});
        QCOMPARE(fixture.dueAt(january(12, 20)), QString());
        fixture.scheduler->setTrackers(
            TrackerList(encodeTrackerRecords(deleted), {{deleted.id, QDate(2026, 1, 10)}}), 0);
        QCOMPARE(fixture.dueAt(january(12, 21)), u"Run"_s);
    }

    void timeBeforeDayStartBelongsToPreviousDay()
    {
        Fixture fixture({remindedTracker("Run", {{QTime(1, 0)}, {0b1}})}, 4);
        QCOMPARE(fixture.dueAt(january(12, 1)), QString());
        QCOMPARE(fixture.dueAt(january(12, 23)), QString());
        QCOMPARE(fixture.dueAt(january(13, 1)), u"Run"_s);
    }
};

DAYBOOK_TEST(TestReminderScheduler)

} // namespace daybook::tst_reminderscheduler

#include "tst_reminderscheduler.moc"

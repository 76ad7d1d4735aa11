#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_clihabits {

/// Tests the pauses and the comparisons of habits. See ScriptRunner for the language of the scripts.
class TestCliHabits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// March 1 precedes the habit, March 6 is paused, and March 9 is today.
    void comparisonStatesBothMeans()
    {
        run(R"x(
            today is 2026-03-09
            file mood.csv: Date,Mood|2026-03-01,1|2026-03-02,5|2026-03-03,2|2026-03-04 08:00,3|2026-03-04 20:00,5|2026-03-05,3|2026-03-06,1|2026-03-07,3|2026-03-08,1|2026-03-09,1
            B: import FOLDER/mood.csv --template mood --accept
            B: tracker add Walk --template habit
            B: add Walk 1 --at 2026-03-02
            B: stats Walk --compare Mood --period 2026-03-02 => not done: – \(0 days\)
            B: add Walk 1 --at 2026-03-04
            B: add Walk 1 --at 2026-03-07
            B: tracker pause Walk --from 2026-03-06 --to 2026-03-07
            B: stats Walk --compare Mood => mean of .Mood. .* done: 4 \(3 days\).*not done: 2 \(3 days\).*too few days
            B: stats Mood --compare Walk --json => "done": { "days": 3, "mean": 4 }, "habit": "second", "notDone": { "days": 3, "mean": 2 }
            B: stats Walk --compare Mood --next-day --json => "done": { "days": 3, "mean": 2 }, "habit": "first", "notDone": { "days": 3, "mean": 2 }
            B: stats Mood --compare Walk --next-day --json => "done": { "days": 3, "mean": 1.333 }, "habit": "second", "notDone": { "days": 3, "mean": 4 }
            B: stats Mood --compare Mood --json => ^{ "days": 9, "pairs")x");
    }

    void comparisonCountsUnscheduledDaysAndDaysWithoutLapse()
    {
        run(R"x(
            today is 2026-03-02
            B: tracker add Smoking --template avoid
            B: tracker add Gym --template habit --days mon,wed
            B: tracker add Water --template count --target 2..
            today is 2026-03-06
            file sleep.csv: Date,Sleep|2026-03-01,1:00|2026-03-02,8:00|2026-03-03,6:00|2026-03-04,7:00|2026-03-05,5:00
            B: import FOLDER/sleep.csv --template sleep --accept
            B: add Gym 1 --at 2026-03-02
            B: add Gym 1 --at 2026-03-04
            B: stats Gym --compare Sleep => done: 7:30 \(2 days\).*not done: 5:30 \(2 days\)
            B: add Water 2 --at 2026-03-02
            B: add Water 1 --at 2026-03-03
            B: stats Water --compare Sleep => done: 8:00 \(1 day\).*not done: 6:00 \(3 days\)
            B: add Smoking 3 --at 2026-03-03
            B: tracker pause Smoking --period 2026-03-05
            B: stats Smoking --compare Sleep => avoided: 7:30 \(2 days\).*not avoided: 6:00 \(1 day\))x");
    }

    void pauseKeepsStreakAndSilencesReminderOnBothDevices()
    {
        run(R"x(
            today is 2026-03-03
            sign in B
            A: tracker add Walk --template habit --reminder 08:00
            A: add Walk 1 --at 2026-03-01
            A: add Walk 1 --at 2026-03-02
            A: today --json => "reminders": \[ {
            A: tracker pause Walk --to 2026-03-20
            sync
            today is 2026-03-10
            AB: today --json => "reminders": \[ \]
            B: today => paused until
            B: stats Walk => streak in days: 2
            B: tracker resume Walk => skipped=7
            sync
            A: today --json => "reminders": \[ {
            A: stats Walk => streak in days: 2
            A: tracker resume Walk --period 2026-03-05 => skipped=6
            A: stats Walk => streak in days: 0)x");
    }

    void pauseSilencesEarlierReminder()
    {
        run(R"x(
            today is 2026-03-01
            B: tracker add Walk --template habit --reminder 20:00
            B: add Walk 1
            today is 2026-03-03
            B: today --json => "reminders": \[ {
            B: tracker pause Walk --to 2026-03-20
            B: today --json => "reminders": \[ \])x");
    }

    void refusesInvalidPause()
    {
        run(R"x(
            today is 2026-03-03
            B: tracker add Walk --template habit
            B: tracker add Weight --template weight
            B exits 2: tracker pause Walk => needs a last day
            B exits 2: tracker pause Walk --to 2026-03-02 => not before the first day
            B exits 2: tracker pause Walk --to 2062-03-02 => at most a year
            B exits 2: tracker pause Weight --to 2026-03-04 => not a habit
            B exits 2: tracker resume Walk => None of these days
            B: tracker pause Walk --period 2028 => skipped=366)x");
    }

private:
    static void run(const char *script)
    {
        const QByteArray failure = ScriptRunner().run(QString::fromUtf8(script));
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestCliHabits)

} // namespace daybook::tst_clihabits

#include "tst_clihabits.moc"

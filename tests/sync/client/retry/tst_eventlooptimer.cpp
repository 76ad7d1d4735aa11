#include "sync/client/retry/eventlooptimer.h"
#include "tests/support/testing.h"

#include <QTimer>

namespace daybook::tst_eventlooptimer {

class TestTimerWakeup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wakesOnce();
    void replacesWhatWasPending();
    void cancels();
    void mayScheduleWhileWaking();
};

void TestTimerWakeup::wakesOnce()
{
    int woken = 0;
    TimerWakeup wakeup;
    wakeup.onWake([&] { ++woken; });
    int wokenEarly = -1;
    const QObject context;
    QTimer::singleShot(25, Qt::PreciseTimer, &context, [&] { wokenEarly = woken; });
    wakeup.schedule(Milliseconds(30));
    WAIT_COMPARE(woken, 1);
    QCOMPARE(wokenEarly, 0); // timers fire in the order of their deadlines
}

void TestTimerWakeup::replacesWhatWasPending()
{
    int woken = 0;
    TimerWakeup wakeup;
    wakeup.onWake([&] { ++woken; });
    wakeup.schedule(std::chrono::hours(1));
    wakeup.schedule(Milliseconds(0));
    WAIT_COMPARE(woken, 1);
}

void TestTimerWakeup::cancels()
{
    int woken = 0;
    int later = 0;
    TimerWakeup wakeup;
    TimerWakeup other;
    wakeup.onWake([&] { ++woken; });
    other.onWake([&] { ++later; });
    wakeup.schedule(Milliseconds(1));
    wakeup.cancel();
    other.schedule(Milliseconds(20));
    WAIT_COMPARE(later, 1);
    QCOMPARE(woken, 0);
}

void TestTimerWakeup::mayScheduleWhileWaking()
{
    int woken = 0;
    TimerWakeup wakeup;
    wakeup.onWake([&] {
        if (++woken < 3)
            wakeup.schedule(Milliseconds(0));
    });
    wakeup.schedule(Milliseconds(0));
    WAIT_COMPARE(woken, 3);
}

DAYBOOK_TEST(TestTimerWakeup)

} // namespace daybook::tst_eventlooptimer

#include "tst_eventlooptimer.moc"

#include "sync/network/eventlooptimer.h"

#include "tests/support/testing.h"

#include <QTimer>

namespace daybook::tst_eventlooptimer {

class TestEventLoopTimer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void firesOnce();
    void startReplacesPendingTimeout();
    void stopCancelsTimeout();
    void canRestartFromCallback();
};

void TestEventLoopTimer::firesOnce()
{
    int fireCount = 0;
    EventLoopTimer timer;
    timer.setCallback([&] { ++fireCount; });
    int earlyFireCount = -1;
    const QObject context;
    QTimer::singleShot(25, Qt::PreciseTimer, &context, [&] { earlyFireCount = fireCount; });
    timer.start(Milliseconds(30));
    WAIT_COMPARE(fireCount, 1);
    QCOMPARE(earlyFireCount, 0); // Timers fire in the order of their deadlines.
}

void TestEventLoopTimer::startReplacesPendingTimeout()
{
    int fireCount = 0;
    EventLoopTimer timer;
    timer.setCallback([&] { ++fireCount; });
    timer.start(std::chrono::hours(1));
    timer.start(Milliseconds(0));
    WAIT_COMPARE(fireCount, 1);
}

void TestEventLoopTimer::stopCancelsTimeout()
{
    int fireCount = 0;
    int otherFireCount = 0;
    EventLoopTimer timer;
    EventLoopTimer otherTimer;
    timer.setCallback([&] { ++fireCount; });
    otherTimer.setCallback([&] { ++otherFireCount; });
    timer.start(Milliseconds(1));
    timer.stop();
    otherTimer.start(Milliseconds(20));
    WAIT_COMPARE(otherFireCount, 1);
    QCOMPARE(fireCount, 0);
}

void TestEventLoopTimer::canRestartFromCallback()
{
    int fireCount = 0;
    EventLoopTimer timer;
    timer.setCallback([&] {
        if (++fireCount < 3)
            timer.start(Milliseconds(0));
    });
    timer.start(Milliseconds(0));
    WAIT_COMPARE(fireCount, 3);
}

DAYBOOK_TEST(TestEventLoopTimer)

} // namespace daybook::tst_eventlooptimer

#include "tst_eventlooptimer.moc"

#include "sync/internal/widgets/jobqueue.h"

#include "tests/support/testing.h"

#include <QSemaphore>
#include <QThread>

#include <atomic>

namespace daybook::tst_jobqueue {

namespace {

/// Returns a job that releases \p started, runs until it is canceled and then returns 7.
auto untilCanceled(QSemaphore &started)
{
    return [&started](const Progress &progress) -> Result<int> {
        started.release();
        while (!progress.isCanceled())
            QThread::msleep(1);
        progress.onReport({});
        return 7;
    };
}

auto returning(int value)
{
    return [value](const Progress &) -> Result<int> { return value; };
}

} // namespace

class TestJobQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_log.clear(); }

    void runsJobsInOrderOnWorkerThread()
    {
        std::atomic<QThread *> worker = nullptr;
        JobQueue queue;
        queue.run(
            [&worker](const Progress &progress) -> Result<int> {
                worker = QThread::currentThread();
                progress.onReport({.count = 5});
                return 1;
            },
            logResult(), logProgress());
        queue.run(returning(2), logResult());
        QVERIFY(queue.isBusy());
        WAIT_COMPARE(m_log, (QByteArrayList{"progress 5", "1", "2"}));
        QVERIFY(!queue.isBusy());
        QVERIFY(worker.load() != thread());
    }

    void canceledJobReportsPartialResult()
    {
        QSemaphore started;
        JobQueue queue;
        queue.run(untilCanceled(started), logResult(), logProgress());
        queue.run(returning(2), logResult());
        QVERIFY(started.tryAcquire(1, testTimeoutMs));
        queue.cancelAll();
        WAIT_COMPARE(m_log, (QByteArrayList{"7 canceled", "error canceled"}));
    }

    void reportsCancellationAfterJobHasReturned()
    {
        JobQueue queue;
        JobFuture future = queue.run(returning(1), logResult());
        queue.waitForDone();
        future.cancel();
        WAIT_COMPARE(m_log, QByteArrayList{"1 canceled"});
    }

    void abandonedJobsReportNothing()
    {
        QSemaphore started;
        JobQueue queue;
        queue.run(returning(1), logResult()); // This job posts its result before abandonAll().
        queue.run(untilCanceled(started), logResult(), logProgress());
        QVERIFY(started.tryAcquire(1, testTimeoutMs));
        queue.abandonAll();
        QVERIFY(!queue.isBusy());
        queue.run(returning(3), logResult());
        WAIT_COMPARE(m_log, QByteArrayList{"3"});
    }

    void waitAndFinishAllCallsEachHandlerOnce()
    {
        JobQueue queue;
        queue.run(returning(1), logResult());
        queue.run(returning(2), logResult());
        queue.waitAndFinishAll();
        QCOMPARE(m_log, (QByteArrayList{"1", "2"}));
        queue.run(returning(3), logResult());
        WAIT_COMPARE(m_log, (QByteArrayList{"1", "2", "3"}));
    }

    /// Also checks that the destructor cancels a running job; otherwise this test would hang.
    void longJobsDoNotDelayOtherQueues()
    {
        const int count = QThread::idealThreadCount() + 1;
        QSemaphore started;
        std::deque<JobQueue> busyQueues(static_cast<size_t>(count));
        for (JobQueue &busy : busyQueues)
            busy.run(untilCanceled(started), logResult());
        QVERIFY(started.tryAcquire(count, testTimeoutMs));
        JobQueue queue;
        queue.run(returning(1), logResult());
        WAIT_COMPARE(m_log, QByteArrayList{"1"});
    }

private:
    std::function<void(const Result<int> &, bool)> logResult()
    {
        return [this](const Result<int> &result, bool isCanceled) {
            const QByteArray text = result ? QByteArray::number(*result) : QByteArray("error");
            m_log.append(text + (isCanceled ? " canceled" : ""));
        };
    }

    JobQueue::ProgressHandler logProgress()
    {
        return [this](const Progress::Value &progress) {
            m_log.append("progress " + QByteArray::number(progress.count));
        };
    }

    QByteArrayList m_log;
};

DAYBOOK_TEST(TestJobQueue)

} // namespace daybook::tst_jobqueue

#include "tst_jobqueue.moc"

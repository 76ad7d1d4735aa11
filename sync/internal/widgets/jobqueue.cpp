#include "sync/internal/widgets/jobqueue.h"

namespace daybook {

JobQueue::JobQueue(QObject *parent) : QObject(parent) { m_pool.setMaxThreadCount(1); }

JobQueue::~JobQueue()
{
    abandonAll();
    waitForDone();
}

void JobQueue::cancelAll()
{
    for (const Job &job : m_jobs)
        job.watcher->cancel();
}

void JobQueue::abandonAll()
{
    while (isBusy())
        takeFirst().watcher->cancel();
}

void JobQueue::waitForDone() { m_pool.waitForDone(); }

void JobQueue::waitAndFinishAll()
{
    waitForDone();
    while (isBusy() && m_jobs.front().watcher->future().isFinished())
        finishFirst();
}

Progress JobQueue::progressOf(QPromise<Progress::Value> &promise)
{
    return {[&promise, last = Progress::Value()](const Progress::Value &value) mutable {
                // The promise stores every result, so skip invisible changes of the fraction.
                const double change = std::abs(value.fraction - last.fraction);
                if (value.count == last.count && change > 0 && change < 0.005)
                    return;
                last = value;
                promise.addResult(value);
            },
            [&promise] { return promise.isCanceled(); }};
}

void JobQueue::watch(const JobFuture &future, std::function<void(bool)> onFinished,
                     const ProgressHandler &onProgress)
{
    auto *watcher = new QFutureWatcher<Progress::Value>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, &JobQueue::finishFirst);
    if (onProgress) {
        connect(watcher, &QFutureWatcherBase::resultReadyAt, this,
                [watcher, onProgress](int index) { onProgress(watcher->resultAt(index)); });
    }
    m_jobs.push_back({watcher, std::move(onFinished)});
    watcher->setFuture(future);
}

void JobQueue::finishFirst()
{
    const Job job = takeFirst();
    job.onFinished(job.watcher->isCanceled());
}

JobQueue::Job JobQueue::takeFirst()
{
    Job job = std::move(m_jobs.front());
    m_jobs.pop_front();
    job.watcher->disconnect(this);
    job.watcher->deleteLater();
    return job;
}

} // namespace daybook

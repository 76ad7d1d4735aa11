#pragma once

#include "sync/core/progress.h"
#include "sync/core/result.h"

#include <QFutureWatcher>
#include <QObject>
#include <QPromise>
#include <QThreadPool>
#include <QtConcurrentRun>

#include <deque>
#include <functional>
#include <memory>
#include <type_traits>

namespace daybook {

using JobFuture = QFuture<Progress::Value>;

/// Runs background jobs with QtConcurrent, one at a time and in the order of submission.
///
/// Each queue has its own thread pool, so a long job never delays the jobs of another queue. A job opens,
/// uses and closes its own database connection, and captures everything that it needs by value.
///
/// Cancellation is cooperative: the owner calls QFuture::cancel(), and the job checks its Progress.
/// All functions must be called on the thread of the queue, and all handlers run on that thread.
class JobQueue final : public QObject
{
    Q_OBJECT

public:
    using ProgressHandler = std::function<void(const Progress::Value &)>;

    explicit JobQueue(QObject *parent = nullptr);
    /// Calls abandonAll() and waits for the running job.
    ~JobQueue() override;

    /// Queues \p work, a function that takes a Progress and returns a Result.
    ///
    /// \p onFinished receives that Result and a flag that is true if the job was canceled. If the job was
    /// canceled before it started, the Result is a Canceled error. \p onProgress is not called after
    /// cancellation.
    /// \returns a future for canceling the job. Do not wait on it: that could run the job out of order on the
    /// calling thread. Use waitForDone() instead.
    template<typename Work, typename FinishedHandler>
    JobFuture run(Work work, FinishedHandler onFinished, const ProgressHandler &onProgress = {})
    {
        // QPromise drops results after cancellation, but a canceled job may have committed some changes and
        // must report them. The final result therefore bypasses the promise.
        const auto result =
            std::make_shared<std::invoke_result_t<Work, const Progress &>>(Progress::canceledError());
        const JobFuture future =
            QtConcurrent::run(&m_pool, [work = std::move(work), result](QPromise<Progress::Value> &promise) {
                *result = work(progressOf(promise));
            });
        watch(
            future,
            [onFinished = std::move(onFinished), result](bool isCanceled) {
                onFinished(*result, isCanceled);
            },
            onProgress);
        return future;
    }

    /// Returns true if the finished handler of any job is still to be called.
    bool isBusy() const { return !m_jobs.empty(); }

    /// Cancels all jobs. Their finished handlers are still called.
    void cancelAll();
    /// Cancels all jobs without waiting, and never calls their handlers again.
    void abandonAll();

    /// Blocks until all jobs have returned. Does not call their handlers.
    void waitForDone();
    /// Blocks until all jobs have returned, then calls their finished handlers.
    void waitAndFinishAll();

private:
    struct Job
    {
        QFutureWatcher<Progress::Value> *watcher = nullptr;
        std::function<void(bool)> onFinished;
    };

    static Progress progressOf(QPromise<Progress::Value> &promise);
    void watch(const JobFuture &future, std::function<void(bool)> onFinished,
               const ProgressHandler &onProgress);
    void finishFirst();
    Job takeFirst();

    QThreadPool m_pool;
    std::deque<Job> m_jobs; ///< In the order of submission, which is also the order of completion.
};

} // namespace daybook

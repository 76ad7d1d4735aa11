#pragma once

#include "sync/core/clock.h"
#include "sync/internal/widgets/jobqueue.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTimer>

namespace daybook {

/// Limits how often a view is refreshed while its data keeps changing.
///
/// Call schedule() after each change, and refresh the view when due() is emitted: either directly, or in the
/// background with run(). Each scheduler has its own JobQueue, so a slow refresh never delays another view.
class RefreshScheduler final : public QObject
{
    Q_OBJECT

public:
    struct Policy
    {
        Milliseconds delay = {}; ///< the minimum time from the first change to due()
        /// After run(), due() waits for this multiple of the job's duration, within the following limits.
        int cooldownFactor = 0;
        Milliseconds minCooldown = {};
        Milliseconds maxCooldown = std::chrono::seconds(20);
    };

    /// The policy for reloading records while a job changes them.
    static constexpr Policy duringJob() { return {.delay = Milliseconds(500)}; }

    explicit RefreshScheduler(const Policy &policy, QObject *parent = nullptr);

    /// Emits due() from the event loop as soon as the policy permits. Calls until then are coalesced.
    void schedule();
    /// Drops the scheduled refresh and abandons the running job.
    void cancel();

    /// Calls cancel(), runs \p work in the background, and passes its Result to \p onFinished. See
    /// JobQueue::run().
    template<typename Work, typename FinishedHandler>
    void run(Work work, FinishedHandler onFinished)
    {
        cancel();
        m_jobDuration.start();
        m_queue.run(std::move(work), [this, onFinished = std::move(onFinished)](const auto &result, bool) {
            startCooldown();
            onFinished(result);
        });
    }

Q_SIGNALS:
    void due();

private:
    void startCooldown();

    Policy m_policy;
    bool m_isScheduled = false;
    QTimer m_timer;
    QElapsedTimer m_jobDuration;
    QDeadlineTimer m_cooldown;
    JobQueue m_queue;
};

} // namespace daybook

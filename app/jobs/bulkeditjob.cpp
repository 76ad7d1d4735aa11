#include "app/jobs/bulkeditjob.h"

#include <QElapsedTimer>
#include <QThread>

#include <algorithm>
#include <memory>
#include <utility>

namespace daybook {

namespace {

/// The minimum pause between batches. Other writers poll for the write lock at least every millisecond.
constexpr qint64 minBatchPauseMs = 3;

Result<void> runBulkEdit(EntryStore &store, const BulkEditJob::Edit &edit, const Progress &progress)
{
    store.setProgress(
        {[&progress, batchTimer = QElapsedTimer()](const Progress::Value &value) mutable {
             // Pause for as long as the last batch took, so that the write lock is free half of the time.
             if (batchTimer.isValid())
                 QThread::msleep(static_cast<unsigned long>(std::max(minBatchPauseMs, batchTimer.elapsed())));
             batchTimer.start();
             progress.onReport(value);
         },
         progress.shouldCancel});
    return edit(store);
}

} // namespace

BulkEditJob::BulkEditJob(QObject *parent) : QObject(parent), m_reload(RefreshScheduler::duringJob())
{
    connect(&m_reload, &RefreshScheduler::due, this, &BulkEditJob::recordsChanged);
}

void BulkEditJob::start(EntryStore &store, const Edit &edit)
{
    // Shared with the handler instead of returned, because the history must also survive an error.
    const auto history = std::make_shared<UndoHistory>(store.takeUndoHistory());
    m_queue.run(
        [database = store.handle(), edit, history](const Progress &progress) -> Result<void> {
            TRY_ASSIGN(const auto workerStore, EntryStore::open(database));
            workerStore->restoreUndoHistory(*history);
            const Result<void> result = runBulkEdit(*workerStore, edit, progress);
            *history = workerStore->takeUndoHistory();
            return result;
        },
        [this, history](const Result<void> &result, bool) {
            m_reload.cancel();
            m_history.append(*history);
            Q_EMIT finished(result, isBusy() ? UndoHistory() : std::exchange(m_history, {}));
        },
        [this](const Progress::Value &) { m_reload.schedule(); });
}

} // namespace daybook

#include "app/jobs/bulkeditjob.h"

#include <memory>
#include <utility>

namespace daybook {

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
            workerStore->setProgress(progress);
            const Result<void> result = edit(*workerStore);
            *history = workerStore->takeUndoHistory();
            return result;
        },
        [this, history](const Result<void> &result, bool) {
            m_reload.cancel();
            m_history.append(*history);
            Q_EMIT finished(result, isBusy() ? UndoHistory() : std::exchange(m_history, {}));
        },
        [this](const Progress::Value &progress) {
            m_reload.schedule();
            Q_EMIT progressChanged(progress.fraction);
        });
}

} // namespace daybook

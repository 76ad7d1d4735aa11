#pragma once

#include "models/store/entrystore.h"
#include "sync/internal/widgets/refreshscheduler.h"

#include <QObject>

#include <functional>

namespace daybook {

/// Changes many entries in the background: deleting, retrying, undoing or redoing them.
///
/// Edits run in the order of submission and commit in batches. The destructor cancels them and waits for the
/// current batch. Lives on the GUI thread.
class BulkEditJob final : public QObject
{
    Q_OBJECT

public:
    using Edit = std::function<Result<void>(EntryStore &)>;

    /// An edit of at most this many entries is fast enough for the GUI thread.
    static constexpr qsizetype maxSynchronousEntries = 200;

    explicit BulkEditJob(QObject *parent = nullptr);

    /// Runs \p edit on a worker thread, with a second store for the account of \p store.
    ///
    /// Removes the undo history from \p store and passes it back through finished(). All edits must be for
    /// the same account.
    void start(EntryStore &store, const Edit &edit);
    bool isBusy() const { return m_queue.isBusy(); }
    /// Stops all edits after the current batch. They finish with ErrorKind::Canceled unless they are
    /// complete.
    void cancel() { m_queue.cancelAll(); }

Q_SIGNALS:
    /// Emitted at most twice a second while an edit commits batches.
    void recordsChanged();
    void progressChanged(double fraction); ///< \p fraction refers to the running edit.
    /// Emitted once for each edit. \p history is empty while more edits are queued; after the last edit it
    /// holds the undo history of all of them.
    void finished(const daybook::Result<void> &result, const daybook::UndoHistory &history);

private:
    UndoHistory m_history; ///< Collects the history of finished edits until the queue is empty.
    RefreshScheduler m_reload;
    JobQueue m_queue;
};

} // namespace daybook

#pragma once

#include "app/controllers/accountsession.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/largelist.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class MainWindow;
class ProgressDialog;

/// Runs the edits of one account's controllers, and reports their results. Lives on the GUI thread.
///
/// Background edits run in the order of submission and commit in batches. The destructor cancels them and
/// waits for the current batch.
class EditRunner final : public QObject
{
    Q_OBJECT

public:
    using Edit = std::function<Result<void>(EntryStore &)>;
    using ResultHandler = std::function<void(const Result<void> &)>;

    /// An edit of at most this many entries is fast enough for the GUI thread.
    static constexpr qsizetype maxSynchronousEntries = 200;

    EditRunner(AccountSession &session, MainWindow &window); ///< Both must outlive the runner.

    bool isBusy() const { return m_jobs.isBusy(); }
    /// Runs \p edit immediately, or in the background if \p entryCount exceeds maxSynchronousEntries.
    ///
    /// Afterwards calls \p onFinished on the GUI thread, unless the runner has been destroyed. Without
    /// \p onFinished, the window shows a failure. If the user stops the edit, the window reports that, and
    /// the result is ErrorKind::Canceled.
    void applyEdit(qsizetype entryCount, const Edit &edit, ResultHandler onFinished = {});
    /// Runs \p edit like applyEdit(), and then confirms it with \p text and an Undo button.
    void applyUndoable(qsizetype entryCount, const Edit &edit, const QString &text);

    /// Returns true on success. Otherwise shows the error in \p view, which keeps the user's input.
    template<typename Value, typename View>
    bool reportIfFailed(const Result<Value> &result, View &view)
    {
        if (result)
            return true;
        view.showError(errorText(result.error()));
        m_session.reportFailure(result.error());
        return false;
    }
    bool reportIfFailed(const Result<void> &result); ///< Uses the message of the window.

Q_SIGNALS:
    void stopped(const QString &text); ///< \p text reports that the user has stopped an edit.

private:
    void start(const Edit &edit, const ResultHandler &onFinished);
    void showStopped();

    AccountSession &m_session;
    EntryStore &m_store;
    MainWindow &m_window;
    DialogPointer<ProgressDialog> m_progress;
    UndoState m_undoStateBeforeJob;
    /// Shares the next undo and redo steps, so that the store does not destroy a large step on the GUI
    /// thread.
    QList<LargeList<RecordChange>> m_nextSteps;
    UndoHistory m_history; ///< Collects the history of finished edits until the queue is empty.
    RefreshScheduler m_reload{RefreshScheduler::duringJob()};
    JobQueue m_jobs;
};

} // namespace daybook

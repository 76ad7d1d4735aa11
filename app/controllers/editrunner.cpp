#include "app/controllers/editrunner.h"

#include "ui/mainwindow/mainwindow.h"
#include "ui/widgets/progressdialog.h"

namespace daybook {

EditRunner::EditRunner(AccountSession &session, MainWindow &window)
    : m_session(session),
      m_store(session.store()),
      m_window(window)
{
    connect(&m_reload, &RefreshScheduler::due, this,
            [this] { m_session.database().internals().reloadRecords(); });
    connect(&m_store, &EntryStore::undoStateChanged, this, [this] {
        m_nextSteps = {makeLargeList(m_store.changesToRevert(UndoHistory::Direction::Undo)),
                       makeLargeList(m_store.changesToRevert(UndoHistory::Direction::Redo))};
    });
}

void EditRunner::applyEdit(qsizetype entryCount, const Edit &edit, ResultHandler onFinished)
{
    if (!onFinished)
        onFinished = [this](const Result<void> &result) { reportIfFailed(result); };
    if (entryCount <= maxSynchronousEntries) {
        onFinished(edit(m_store));
        return;
    }
    if (!isBusy())
        m_undoStateBeforeJob = m_store.undoState();
    m_progress.reset(new ProgressDialog(m_window.windowTitle(), tr("Changing entries…"), &m_window));
    connect(m_progress.get(), &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
    start(edit, onFinished);
    m_session.updateViewState();
}

/// Runs \p edit on a worker thread, with a second store that takes over the undo history.
void EditRunner::start(const Edit &edit, const ResultHandler &onFinished)
{
    // Shared with the handler instead of returned, because the history must also survive an error.
    const auto history = std::make_shared<UndoHistory>(m_store.takeUndoHistory());
    m_jobs.run(
        [database = m_store.handle(), edit, history](const Progress &progress) -> Result<void> {
            TRY_ASSIGN(const auto workerStore, EntryStore::open(database));
            workerStore->restoreUndoHistory(*history);
            workerStore->setProgress(progress);
            const Result<void> result = edit(*workerStore);
            *history = workerStore->takeUndoHistory();
            return result;
        },
        [this, history, onFinished](const Result<void> &result, bool) {
            m_reload.cancel();
            m_history.append(*history);
            m_session.updateViewState();
            m_store.restoreUndoHistory(isBusy() ? UndoHistory() : std::exchange(m_history, {}));
            m_session.database().internals().reloadRecords();
            if (!isBusy())
                m_progress.reset();
            onFinished(result);
            if (!result && result.error().kind == ErrorKind::Canceled)
                showStopped();
        },
        [this](const Progress::Value &progress) {
            m_reload.schedule();
            if (m_progress)
                m_progress->setFraction(progress.fraction);
        });
}

void EditRunner::applyUndoable(qsizetype entryCount, const Edit &edit, const QString &text)
{
    QList<RecordChange> lastStep;
    if (entryCount <= maxSynchronousEntries)
        lastStep = m_store.changesToRevert(UndoHistory::Direction::Undo);
    const auto earlier = makeLargeList(std::move(lastStep));
    applyEdit(entryCount, edit, [this, text, earlier](const Result<void> &result) {
        // An edit that changes nothing adds no undo step.
        if (reportIfFailed(result) && m_store.changesToRevert(UndoHistory::Direction::Undo) != *earlier)
            m_window.message().showUndoable(text);
    });
}

bool EditRunner::reportIfFailed(const Result<void> &result)
{
    if (!result && result.error().kind == ErrorKind::Canceled)
        return false; // See showStopped().
    return reportIfFailed(result, m_window.message());
}

void EditRunner::showStopped()
{
    const QString text = tr("The task was stopped. Any changes that it has already made are kept.");
    Q_EMIT stopped(text);
    // Offer Undo only if the edit has added a step. A stopped undo leaves a step to redo instead.
    const UndoState state = m_store.undoState();
    if (state != m_undoStateBeforeJob && state.undoRecordCount > 1 && !state.redo)
        m_window.message().showUndoable(
            tr("The task was stopped, but it had already changed or deleted %Ln record(s).", nullptr,
               static_cast<int>(state.undoRecordCount)));
    else
        m_window.message().showSuccess(text);
}

} // namespace daybook

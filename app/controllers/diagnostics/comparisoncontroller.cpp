#include "app/controllers/diagnostics/comparisoncontroller.h"

#include "ui/diagnostics/comparisondialog.h"
#include "ui/presentation/errortext.h"

#include <QAction>

namespace daybook {

ComparisonController::ComparisonController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.compareWithServer, &QAction::triggered, this, &ComparisonController::openDialog);
    connect(context.actions.workOffline, &QAction::triggered, this, &ComparisonController::stop);
}

void ComparisonController::openDialog()
{
    if (m_dialog)
        return;
    m_dialog.reset(new ComparisonDialog(&m_context.window));
    connect(m_dialog.get(), &ComparisonDialog::compareRequested, this, &ComparisonController::compare);
    connect(m_dialog.get(), &ComparisonDialog::repairRequested, this, &ComparisonController::repair);
    connect(m_dialog.get(), &QDialog::finished, this, &ComparisonController::stop);
    m_dialog->open();
    compare();
}

void ComparisonController::compare()
{
    m_dialog->setTrackers(m_context.state.trackers());
    m_dialog->showProgress(0);
    m_queue.run([&accounts = m_context.database.internals().accounts(), id = m_context.session.account().id](
                    const Progress &progress) { return accounts.compareWithServer(id, progress); },
                [this](const Result<ServerComparison> &comparison, bool) {
                    if (comparison)
                        m_dialog->showResult(*comparison);
                    else
                        m_dialog->showError(errorText(comparison.error()));
                },
                [this](const Progress::Value &progress) { m_dialog->showProgress(progress.count); });
}

/// Compares again after the sync service has finished the repair or has failed.
void ComparisonController::repair()
{
    // Unlike syncNow(), operationQueued() does not end a backoff, so the service would report idle too early.
    const QSignalBlocker blocker(m_context.store);
    if (const auto requested = m_context.store.requestRepair(); !requested) {
        m_dialog->showError(errorText(requested.error()));
        return;
    }
    m_dialog->showRepairing();
    m_repairConnection = connect(&m_context.database, &Database::idle, this, &ComparisonController::compare,
                                 Qt::SingleShotConnection);
    m_context.database.syncNow();
}

void ComparisonController::stop()
{
    m_queue.abandonAll();
    disconnect(m_repairConnection);
    m_dialog.reset();
}

} // namespace daybook

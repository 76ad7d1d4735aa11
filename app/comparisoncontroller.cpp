#include "app/comparisoncontroller.h"

#include "app/accountsession.h"
#include "ui/diagnostics/comparisondialog.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"

namespace daybook {

ComparisonController::ComparisonController(MainWindow &window, QObject *parent)
    : QObject(parent),
      m_window(window)
{
    connect(&window, &MainWindow::comparisonRequested, this, &ComparisonController::openDialog);
    connect(&window, &MainWindow::workOfflineRequested, this, &ComparisonController::closeDialog);
}

void ComparisonController::setSession(AccountSession *session)
{
    closeDialog();
    m_queue.waitForDone(); // A canceled comparison must not add to the traffic log of the next account.
    m_session = session;
}

void ComparisonController::closeDialog()
{
    if (m_dialog)
        m_dialog->reject();
}

void ComparisonController::openDialog()
{
    if (m_dialog)
        return;
    m_dialog = new ComparisonDialog(&m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &ComparisonDialog::compareRequested, this, &ComparisonController::compare);
    connect(m_dialog, &ComparisonDialog::repairRequested, this, &ComparisonController::repair);
    connect(m_dialog, &QDialog::finished, this, &ComparisonController::stop);
    m_dialog->open();
    compare();
}

void ComparisonController::compare()
{
    m_dialog->setTrackers(m_session->model().columns().trackers());
    m_dialog->showProgress(0);
    m_queue.run([&accounts = m_session->database().accounts(), id = m_session->account().id](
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
    const QSignalBlocker blocker(m_session->store());
    if (const auto requested = m_session->store().requestRepair(); !requested) {
        m_dialog->showError(errorText(requested.error()));
        return;
    }
    m_dialog->showRepairing();
    m_repairConnection = connect(&m_session->database(), &Database::idle, this,
                                 &ComparisonController::compare, Qt::SingleShotConnection);
    m_session->database().syncNow();
}

void ComparisonController::stop()
{
    m_queue.abandonAll();
    disconnect(m_repairConnection);
    m_dialog.clear();
}

} // namespace daybook

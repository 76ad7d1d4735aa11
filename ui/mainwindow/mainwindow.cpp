#include "ui/mainwindow/mainwindow.h"

#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/chart/trendpanel.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/diagnostics/diagnosticsdialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/quickentrybar.h"
#include "ui/entries/entryactions.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/filterbar.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/arrangement.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/mainwindow/windowparts.h"
#include "ui/networklab/faultbanner.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/inlinemessage.h"

#include <QAction>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QLineEdit>

namespace daybook {

using PendingRequest = WindowParts::PendingRequest;

MainWindow::MainWindow(const Clock &clock, QWidget *parent)
    : QMainWindow(parent),
      m_parts(std::make_unique<WindowParts>(this, clock))
{
    setViewState({});
}

MainWindow::~MainWindow() = default;

void MainWindow::setEntryModel(EntryTableModel *model)
{
    m_parts->dialogs->dismissAll();
    m_parts->importExport->closeDialogs();
    m_parts->message->clear();
    if (!m_parts->viewState.account.isLocalOnly())
        m_parts->quickEntry->clear(); // The input belongs to the previous account.
    if (m_parts->lab)
        m_parts->lab->clearLog();
    if (m_parts->diagnostics)
        m_parts->diagnostics->setMetrics({});
    m_parts->browser->setEntryModel(model);
}

void MainWindow::setViewState(const ViewState &viewState)
{
    using Connection = ViewState::Connection;
    const ViewState previous = std::exchange(m_parts->viewState, viewState);
    if (previous.connection == Connection::Paused && viewState.connection != Connection::Paused &&
        m_parts->message->text() == m_parts->syncErrorText)
        m_parts->message->clear();
    m_parts->actions.updateForState(viewState);
    m_parts->browser->setViewState(viewState);
    m_parts->signInBanner->setVisible(viewState.connection == Connection::SignInAgain);
    m_parts->faultBanner->setFaults(viewState.faults);
    m_parts->statusBar->setViewState(viewState);
    m_parts->tray->setViewState(viewState);
    m_parts->notifications->setViewState(viewState);
    m_parts->updateNetworkLab();
    m_parts->dismissOutdatedConfirmation();
    if (SignOutDialog *dialog = m_parts->dialogs->signOutDialog())
        dialog->setViewState(viewState);
}

void MainWindow::setCategories(const QStringList &categories)
{
    m_parts->entryActions->setCategories(categories);
    m_parts->importExport->setCategories(categories);
    m_parts->quickEntry->setCategories(categories);
    m_parts->browser->setCategories(categories);
}

void MainWindow::setDetails(const std::optional<EntryDetails> &details)
{
    m_parts->browser->setDetails(details);
    // If the user's own resolution ended the conflict, the dialog must not report it as an outside change.
    if (ConflictDialog *dialog = m_parts->dialogs->conflictDialog();
        dialog && m_parts->pendingRequest != PendingRequest::Resolve)
        dialog->setConflict(m_parts->browser->conflict());
}

void MainWindow::setChart(bool visible, TrendSpan span)
{
    m_parts->browser->trendPanel().setSpan(span);
    m_parts->actions.chart->setChecked(visible);
}

void MainWindow::setTrend(const TrendRange &range, const Trend &trend)
{
    m_parts->browser->trendPanel().setTrend(range, trend);
}

void MainWindow::setTheme(Theme theme) { m_parts->actions.themeAction(theme)->setChecked(true); }

void MainWindow::setLanguage(Language language)
{
    m_parts->actions.languageAction(language)->setChecked(true);
}

bool MainWindow::isSigningOut() const { return m_parts->dialogs->signOutDialog() != nullptr; }

void MainWindow::setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &accounts)
{
    if (SignInDialog *dialog = m_parts->dialogs->signInDialog())
        dialog->setUnsyncedAccounts(accounts);
}

void MainWindow::setLastAccount(const Account &account)
{
    if (SignInDialog *dialog = m_parts->dialogs->signInDialog())
        dialog->setLastAccount(account);
}

void MainWindow::askAboutLocalEntries(qint64 count)
{
    m_parts->dialogs->askAboutLocalEntries(m_parts->viewState.account, count, false);
}

void MainWindow::showOrphanedAccountWarning(const UnsyncedAccountSummary &summary)
{
    m_parts->message->showError(
        (summary.unsyncedCount == 1
             ? tr("1 entry waits here for an earlier account %1, which the server does not have any more.")
                   .arg(summary.account.username)
             : tr("%1 entries wait here for an earlier account %2, which the server does not have any more.")
                   .arg(locale().toString(summary.unsyncedCount), summary.account.username)) +
        QLatin1Char(' ') + tr("Switch account, in the menu Account, tells how to get at them."));
}

QVariantMap MainWindow::saveUiState() const { return saveWindowState(*m_parts); }

void MainWindow::restoreUiState(const QVariantMap &state) { restoreWindowState(*m_parts, state); }

void MainWindow::showAndActivate()
{
    setWindowState(windowState() & ~Qt::WindowMinimized);
    show();
    raise();
    activateWindow();
}

void MainWindow::quit()
{
    Q_EMIT uiStateChanged();
    Q_EMIT closed();
}

NetworkLabDialog &MainWindow::networkLab()
{
    if (!m_parts->lab) {
        m_parts->lab = new NetworkLabDialog(m_parts->clock, this);
        connect(m_parts->lab, &NetworkLabDialog::faultsRequested, this, &MainWindow::faultsRequested);
        connect(m_parts->lab, &NetworkLabDialog::workOfflineRequested, this,
                &MainWindow::workOfflineRequested);
        m_parts->updateNetworkLab();
    }
    return *m_parts->lab;
}

DiagnosticsDialog &MainWindow::diagnostics()
{
    if (!m_parts->diagnostics)
        m_parts->diagnostics = new DiagnosticsDialog(this);
    return *m_parts->diagnostics;
}

ImportExportController &MainWindow::importExport() { return *m_parts->importExport; }

void MainWindow::entryAdded(const ClientEntryId &id)
{
    m_parts->pendingRequest = PendingRequest::None;
    m_parts->message->clear();
    if (!m_parts->browser->revealAddedEntry(id))
        m_parts->message->showSuccess(tr("Saved. The search or a filter hides it from the list."));
    m_parts->quickEntry->clear();
}

void MainWindow::entryEdited(const ClientEntryId &id)
{
    m_parts->pendingRequest = PendingRequest::None;
    m_parts->message->clear();
    if (EntryEditDialog *editor = m_parts->dialogs->editor(); editor && editor->entryId() == id)
        editor->accept();
}

void MainWindow::conflictResolved(const ClientEntryId &id)
{
    m_parts->pendingRequest = PendingRequest::None;
    m_parts->message->clear();
    if (ConflictDialog *dialog = m_parts->dialogs->conflictDialog(); dialog && dialog->entryId() == id)
        dialog->accept();
}

void MainWindow::requestFailed(const Error &error)
{
    const PendingRequest request = std::exchange(m_parts->pendingRequest, PendingRequest::None);
    if (EntryEditDialog *editor = m_parts->dialogs->editor(); request == PendingRequest::Edit && editor)
        editor->showError(errorText(error));
    else if (ConflictDialog *dialog = m_parts->dialogs->conflictDialog();
             request == PendingRequest::Resolve && dialog)
        dialog->showError(errorText(error));
    else if (request == PendingRequest::Add)
        m_parts->quickEntry->showError(errorText(error));
    else
        m_parts->message->showError(errorText(error));
}

void MainWindow::syncFailed(const Error &error)
{
    m_parts->syncErrorText = serviceErrorText(error);
    m_parts->message->showError(m_parts->syncErrorText);
}

void MainWindow::signInFailed(const Error &error)
{
    if (SignInDialog *dialog = m_parts->dialogs->signInDialog())
        dialog->showError(errorText(error));
    else
        m_parts->message->showError(errorText(error));
}

void MainWindow::askAboutCertificate(const ServerCertificate &certificate)
{
    m_parts->dialogs->askAboutCertificate(certificate);
}

void MainWindow::signedIn()
{
    m_parts->message->clear();
    if (SignInDialog *dialog = m_parts->dialogs->signInDialog())
        dialog->accept();
}

void MainWindow::signOutFailed(const Error &error)
{
    if (SignOutDialog *dialog = m_parts->dialogs->signOutDialog())
        dialog->showError(errorText(error));
    else
        m_parts->message->showError(errorText(error));
}

void MainWindow::showTokenRemovalWarning()
{
    m_parts->message->appendError(tr("The previous session could not be removed from this device. Check that "
                                     "the keychain is unlocked, then restart Daybook to try again."));
}

void MainWindow::showRevocationWarning()
{
    m_parts->message->appendError(
        tr("The server did not confirm the sign-out, so the previous session may still "
           "be valid. To end it, ask the server administrator to reset the password."));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_parts->actions.keepRunning->isChecked() && m_parts->tray->isVisible() &&
        !m_parts->isSessionEnding) {
        Q_EMIT uiStateChanged();
        event->ignore();
        hide();
    } else {
        event->setAccepted(m_parts->quit());
    }
}

void MainWindow::resizeEvent(QResizeEvent *event)
{
    QMainWindow::resizeEvent(event);
    m_parts->updateForWidth();
}

/// Lets the window's Undo and Redo shortcuts through if the focused line edit has nothing to undo or redo.
bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    const auto *lineEdit = qobject_cast<QLineEdit *>(watched);
    if (!lineEdit || event->type() != QEvent::ShortcutOverride)
        return QMainWindow::eventFilter(watched, event);
    const auto *keyEvent = static_cast<QKeyEvent *>(event);
    const bool isForWindow = (keyEvent->matches(QKeySequence::Undo) && !lineEdit->isUndoAvailable()) ||
                             (keyEvent->matches(QKeySequence::Redo) && !lineEdit->isRedoAvailable());
    if (isForWindow)
        event->ignore();
    return isForWindow || QMainWindow::eventFilter(watched, event);
}

} // namespace daybook

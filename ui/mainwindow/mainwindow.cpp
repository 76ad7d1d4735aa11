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

using Asked = WindowParts::Asked;

MainWindow::MainWindow(const Clock &clock, QWidget *parent)
    : QMainWindow(parent),
      m_parts(std::make_unique<WindowParts>(this, clock))
{
    setFacts({});
}

MainWindow::~MainWindow() = default;

void MainWindow::setEntryModel(EntryTableModel *model)
{
    m_parts->dialogs->dismissAll();
    m_parts->files->dismiss();
    m_parts->message->clear();
    if (!m_parts->known.account.isLocalOnly())
        m_parts->quickEntry->clear(); // it was typed for that account
    if (m_parts->lab)
        m_parts->lab->clearLog();
    if (m_parts->diagnostics)
        m_parts->diagnostics->setFigures({});
    m_parts->browser->setEntryModel(model);
}

void MainWindow::setFacts(const WindowFacts &facts)
{
    using Connection = WindowFacts::Connection;
    const WindowFacts before = std::exchange(m_parts->known, facts);
    if (before.connection == Connection::Paused && facts.connection != Connection::Paused &&
        m_parts->message->text() == m_parts->syncFailure)
        m_parts->message->clear();
    m_parts->actions.adapt(facts);
    m_parts->browser->setFacts(facts);
    m_parts->signInBanner->setVisible(facts.connection == Connection::SignInAgain);
    m_parts->faultMark->setFaults(facts.faults);
    m_parts->facts->setFacts(facts);
    m_parts->tray->setFacts(facts);
    m_parts->notices->setFacts(facts);
    m_parts->tellLab();
    m_parts->withdrawLeaveQuestion();
    if (SignOutDialog *dialog = m_parts->dialogs->signOut())
        dialog->setFacts(facts);
}

void MainWindow::setCategories(const QStringList &categories)
{
    m_parts->commands->setCategories(categories);
    m_parts->files->setCategories(categories);
    m_parts->quickEntry->setCategories(categories);
    m_parts->browser->setCategories(categories);
}

void MainWindow::setDetails(const std::optional<EntryDetails> &details)
{
    m_parts->browser->setDetails(details);
    // What ends a conflict while it is being decided is the decision.
    if (ConflictDialog *dialog = m_parts->dialogs->conflict(); dialog && m_parts->asked != Asked::Decide)
        dialog->setConflict(m_parts->browser->conflict());
}

void MainWindow::setChart(bool isShown, TrendSpan span)
{
    m_parts->browser->trend().setSpan(span);
    m_parts->actions.chart->setChecked(isShown);
}

void MainWindow::setTrend(const TrendRange &range, const Trend &trend)
{
    m_parts->browser->trend().setTrend(range, trend);
}

void MainWindow::setTheme(Theme theme) { m_parts->actions.ofTheme(theme)->setChecked(true); }

void MainWindow::setLanguage(Language language) { m_parts->actions.ofLanguage(language)->setChecked(true); }

bool MainWindow::isSigningOut() const { return m_parts->dialogs->signOut() != nullptr; }

void MainWindow::setKeptWork(const QList<KeptWork> &kept)
{
    if (SignInDialog *dialog = m_parts->dialogs->signIn())
        dialog->setKeptWork(kept);
}

void MainWindow::setLatestAccount(const Account &latest)
{
    if (SignInDialog *dialog = m_parts->dialogs->signIn())
        dialog->setLatestAccount(latest);
}

void MainWindow::askAboutLocalEntries(qint64 count)
{
    m_parts->dialogs->askAboutLocalEntries(m_parts->known.account, count, false);
}

void MainWindow::tellOfEarlierAccount(const KeptWork &work)
{
    m_parts->message->show(
        (work.entries == 1
             ? tr("1 entry waits here for an earlier account %1, which the server does not have any more.")
                   .arg(work.account.username)
             : tr("%1 entries wait here for an earlier account %2, which the server does not have any more.")
                   .arg(locale().toString(work.entries), work.account.username)) +
        QLatin1Char(' ') + tr("Switch account, in the menu Account, tells how to get at them."));
}

QVariantMap MainWindow::arrangement() const { return arrangementOf(*m_parts); }

void MainWindow::setArrangement(const QVariantMap &arrangement) { arrange(*m_parts, arrangement); }

void MainWindow::bringUp()
{
    setWindowState(windowState() & ~Qt::WindowMinimized);
    show();
    raise();
    activateWindow();
}

void MainWindow::quit()
{
    Q_EMIT arranged();
    Q_EMIT closed();
}

NetworkLab &MainWindow::networkLab()
{
    if (!m_parts->lab) {
        m_parts->lab = new NetworkLab(m_parts->clock, this);
        connect(m_parts->lab, &NetworkLab::faultsRequested, this, &MainWindow::faultsRequested);
        connect(m_parts->lab, &NetworkLab::workOfflineRequested, this, &MainWindow::workOfflineRequested);
        m_parts->tellLab();
    }
    return *m_parts->lab;
}

DiagnosticsDialog &MainWindow::diagnostics()
{
    if (!m_parts->diagnostics)
        m_parts->diagnostics = new DiagnosticsDialog(this);
    return *m_parts->diagnostics;
}

FileDialogs &MainWindow::files() { return *m_parts->files; }

void MainWindow::entryAdded(const ClientEntryId &id)
{
    m_parts->asked = Asked::Nothing;
    m_parts->message->clear();
    if (!m_parts->browser->showAdded(id))
        m_parts->message->showDone(tr("Saved. The search or a filter hides it from the list."));
    m_parts->quickEntry->clear();
}

void MainWindow::entryEdited(const ClientEntryId &id)
{
    m_parts->asked = Asked::Nothing;
    m_parts->message->clear();
    if (EntryEditor *editor = m_parts->dialogs->editor(); editor && editor->entryId() == id)
        editor->accept();
}

void MainWindow::conflictDecided(const ClientEntryId &id)
{
    m_parts->asked = Asked::Nothing;
    m_parts->message->clear();
    if (ConflictDialog *dialog = m_parts->dialogs->conflict(); dialog && dialog->entryId() == id)
        dialog->accept();
}

void MainWindow::requestFailed(const Error &error)
{
    const Asked asked = std::exchange(m_parts->asked, Asked::Nothing);
    if (EntryEditor *editor = m_parts->dialogs->editor(); asked == Asked::Edit && editor)
        editor->showError(errorText(error));
    else if (ConflictDialog *dialog = m_parts->dialogs->conflict(); asked == Asked::Decide && dialog)
        dialog->showError(errorText(error));
    else if (asked == Asked::Add)
        m_parts->quickEntry->showError(errorText(error));
    else
        m_parts->message->show(errorText(error));
}

void MainWindow::syncFailed(const Error &error)
{
    m_parts->syncFailure = serviceErrorText(error);
    m_parts->message->show(m_parts->syncFailure);
}

void MainWindow::signInFailed(const Error &error)
{
    if (SignInDialog *dialog = m_parts->dialogs->signIn())
        dialog->showError(errorText(error));
    else
        m_parts->message->show(errorText(error));
}

void MainWindow::askAboutCertificate(const ServerCertificate &certificate)
{
    m_parts->dialogs->askAboutCertificate(certificate);
}

void MainWindow::signedIn()
{
    m_parts->message->clear();
    if (SignInDialog *dialog = m_parts->dialogs->signIn())
        dialog->accept();
}

void MainWindow::signOutFailed(const Error &error)
{
    if (SignOutDialog *dialog = m_parts->dialogs->signOut())
        dialog->showError(errorText(error));
    else
        m_parts->message->show(errorText(error));
}

void MainWindow::showTokenRemovalWarning()
{
    m_parts->message->append(tr("The previous session could not be removed from this computer. Check that "
                                "the keychain is unlocked, then restart Daybook to try again."));
}

void MainWindow::showRevocationWarning()
{
    m_parts->message->append(tr("The server did not confirm the sign-out, so the previous session may still "
                                "be valid. To end it, ask the server administrator to reset the password."));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_parts->actions.keepRunning->isChecked() && m_parts->tray->isThere() && !m_parts->isSessionEnding) {
        Q_EMIT arranged();
        event->ignore();
        hide();
    } else {
        event->setAccepted(m_parts->quit());
    }
}

void MainWindow::resizeEvent(QResizeEvent *event)
{
    QMainWindow::resizeEvent(event);
    m_parts->adaptToWidth();
}

/// Undo and redo are a field's own as long as it has something to undo or redo, and the window's otherwise.
bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    const auto *line = qobject_cast<QLineEdit *>(watched);
    if (!line || event->type() != QEvent::ShortcutOverride)
        return QMainWindow::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    const bool isForWindow = (key->matches(QKeySequence::Undo) && !line->isUndoAvailable()) ||
                             (key->matches(QKeySequence::Redo) && !line->isRedoAvailable());
    if (isForWindow)
        event->ignore();
    return isForWindow || QMainWindow::eventFilter(watched, event);
}

} // namespace daybook

#include "ui/mainwindow/mainwindow.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/editor/entryform.h"
#include "ui/entries/columnlayout.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/unsyncedrecordlist.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/statusbarbuttons.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/omissionnotice.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/trackernotice.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/theme.h"
#include "ui/sidebar/sidebar.h"
#include "ui/trackers/trackeractions.h"
#include "ui/widgets/activationguard.h"
#include "ui/widgets/prompts.h"
#include "ui/widgets/screenfitter.h"
#include "ui/widgets/undokeyrouter.h"

#include <QAction>
#include <QCloseEvent>
#include <QDesktopServices>
#include <QDir>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenuBar>
#include <QMessageBox>
#include <QStatusBar>
#include <QTimer>
#include <QToolButton>
#include <QUrl>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// The keys of saveUiState(). They are stored in the settings file.
constexpr QLatin1StringView geometryKey("place");
constexpr QLatin1StringView columnsKey("columns");
constexpr QLatin1StringView keepRunningKey("keeps-running");
constexpr QLatin1StringView notificationsKey("notifies");

QString serverRestoredText(const ViewState &viewState)
{
    const auto uploaded = static_cast<int>(viewState.service.reuploadedCount);
    QString text =
        uploaded > 0
            ? MainWindow::tr("The server was restored from a backup. %Ln change(s) were uploaded again.",
                             nullptr, uploaded)
            : MainWindow::tr(
                  "The server was restored from a backup. All entries were compared with the server.");
    if (viewState.lostDeletionCount() > 0 || viewState.entryCounts.conflicts > 0)
        text += u' ' + MainWindow::tr("Choose View > Errors to review the remaining entries.");
    return text;
}

} // namespace

MainWindow::MainWindow(const Clock &clock, QWidget *parent)
    : QMainWindow(parent),
      m_clock(clock),
      m_actions(this)
{
    // Connect this first, so that it does not clear a message that the action itself produces.
    for (const QAction *action : findChildren<QAction *>())
        connect(action, &QAction::triggered, this, &MainWindow::clearTransientMessage);

    new ScreenFitter(this);
    new ActivationGuard(this);
    m_undoKeys = new UndoKeyRouter(m_actions.undo->shortcuts() + m_actions.redo->shortcuts(), this);
    m_trackerActions = new TrackerActions(clock, m_state, this);
    m_banners = new BannerArea(m_state, m_actions);
    m_pages = new PageArea(clock, m_state, m_actions, m_banners);
    m_message = new Toast(m_pages);
    m_message->setObjectName(u"windowMessage"_s);
    m_browser = &m_pages->entryPage().browser();
    m_trayIcon = new TrayIcon(m_state, m_actions, this);
    m_notificationPolicy = new NotificationPolicy(m_state, this);

    setupUi();
    connectActions();
    connectPages();
    connectTrackerActions();
    connectWidgets();
    connectDesktopIntegration();
    connect(&m_state, &AccountState::statusChanged, this, &MainWindow::updateStatus);
    m_state.setStatus({});
}

MainWindow::~MainWindow()
{
    delete m_pages; // QWidget would delete the pages after m_state, to which they refer.
}

void MainWindow::setEntryModel(EntryTableModel *model)
{
    dismissPrompt(*this);
    closeFileDialogs(*this);
    setReminder({}, {});
    m_message->clear();
    if (!m_viewState.account.isLocalOnly())
        m_pages->entryPage().form().reset(); // The input belongs to the previous account.
    m_browser->setEntryModel(nullptr);
    m_state.reset();
    m_pages->reset();
    m_browser->setEntryModel(model);
}

void MainWindow::updateStatus(const ViewState &status)
{
    using enum ServiceStatus::Connection;
    const ViewState previous = std::exchange(m_viewState, status);
    if (previous.service.connection == Paused && status.service.connection != Paused &&
        m_message->text() == m_syncErrorText)
        m_message->clear();
    if (status.service.repairCount > previous.service.repairCount)
        m_message->showSuccess(serverRestoredText(status));
    m_actions.updateForState(status);
    dismissOutdatedConfirmation();
}

void MainWindow::setReminder(const QString &text, const RecordId &trackerId)
{
    m_banners->setReminder(text, trackerId);
    m_notificationPolicy->setReminder(text);
}

Destination MainWindow::currentPage() const { return m_pages->currentPage(); }

void MainWindow::showPage(const Destination &destination) { m_pages->activatePage(destination); }

QVariantMap MainWindow::saveUiState() const
{
    QVariantMap state;
    m_pages->saveState(state);
    state[geometryKey] = saveGeometry();
    state[columnsKey] = m_browser->table().columnLayout().saveState();
    state[keepRunningKey] = m_keepsRunning;
    state[notificationsKey] = m_showsNotifications;
    return state;
}

void MainWindow::restoreUiState(const QVariantMap &state)
{
    restoreGeometry(state.value(geometryKey).toByteArray());
    fitToScreen(*this);
    m_browser->table().columnLayout().restoreState(state.value(columnsKey).toStringList());
    m_pages->restoreState(state);
    setDesktopOptions(state.value(notificationsKey, true).toBool(),
                      state.value(keepRunningKey, false).toBool());
}

void MainWindow::setDesktopOptions(bool showsNotifications, bool keepsRunning)
{
    m_showsNotifications = showsNotifications;
    m_keepsRunning = keepsRunning;
    m_notificationPolicy->setEnabled(showsNotifications);
}

void MainWindow::showAndActivate()
{
    setWindowState(windowState() & ~Qt::WindowMinimized);
    show();
    raise();
    activateWindow();
}

void MainWindow::showInBackground()
{
    if (!m_trayIcon->isVisible())
        showMinimized();
}

void MainWindow::quit()
{
    Q_EMIT uiStateChanged();
    Q_EMIT closed();
}

InspectorDock &MainWindow::inspector()
{
    if (m_inspector)
        return *m_inspector;
    m_inspector = new InspectorDock(m_inspectedDatabase, m_state, this);
    m_inspector->hide();
    addDockWidget(Qt::BottomDockWidgetArea, m_inspector);
    connect(m_inspector->toggleViewAction(), &QAction::toggled, m_actions.syncInspector,
            &QAction::setChecked);
    SyncInspector *view = &m_inspector->syncInspector();
    if (const auto entry = m_browser->selectedEntry())
        view->setSelectedRecord(entry->id);
    connect(m_browser, &EntryBrowser::detailsRequested, view, &SyncInspector::setSelectedRecord);
    connect(view, &SyncInspector::recordsSelected, this, &MainWindow::selectEntries);
    Q_EMIT inspectorCreated();
    return *m_inspector;
}

void MainWindow::setInspectorVisible(bool visible) { inspector().setVisible(visible); }

void MainWindow::setProfileNotice(const QString &text) { m_banners->setProfileNotice(text); }

void MainWindow::selectEntries(const QList<RecordId> &ids)
{
    if (!ids.isEmpty() && currentPage().page == Destination::Page::Overview)
        m_pages->showPage({Destination::Page::AllEntries});
    m_browser->table().selectEntries(ids);
}

void MainWindow::showError(const Error &error) { m_message->showError(errorText(error)); }

void MainWindow::showSuccess(const QString &text) { m_message->showSuccess(text); }

void MainWindow::showUndoable(const QString &text)
{
    m_undoableText = text;
    m_undoKeys->routeToWindow();
    m_message->showWithButton(text, tr("Undo"), [this] { m_actions.undo->trigger(); });
}

void MainWindow::withdrawUndoOffer()
{
    if (m_message->text() == std::exchange(m_undoableText, {}))
        m_message->clear();
}

void MainWindow::showSaved(const QString &text, const QString &path)
{
    m_message->showWithButton(text, tr("Open"), [this, path] {
        if (!QDesktopServices::openUrl(QUrl::fromLocalFile(path)))
            m_message->showError(tr("No program could open %1. Open it from your file manager.")
                                     .arg(QDir::toNativeSeparators(path)));
    });
}

void MainWindow::showWarning(const QString &text) { m_message->appendError(text); }

void MainWindow::syncFailed(const Error &error)
{
    m_syncErrorText = syncErrorText(error);
    m_message->showError(m_syncErrorText);
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_keepsRunning && m_trayIcon->isVisible() && !m_isSessionEnding) {
        Q_EMIT uiStateChanged();
        event->ignore();
        hide();
    } else if (m_isSessionEnding && m_viewState.isTemporaryProfile) {
        event->accept(); // Emitting closed() would delete the profile without a confirmation.
    } else {
        event->setAccepted(confirmQuit());
    }
}

bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    // Edit and Rename have the same shortcut. Edit takes precedence in the table.
    const bool isKeyEvent = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (isKeyEvent && watched == &m_browser->table() &&
        m_actions.edit->shortcut() == static_cast<QKeyEvent *>(event)->keyCombination()) {
        if (event->type() == QEvent::KeyPress)
            m_actions.edit->trigger();
        event->accept();
        return true;
    }
    return QMainWindow::eventFilter(watched, event);
}

/// Clears the message about the previous action. A sync error stays until syncing resumes.
void MainWindow::clearTransientMessage()
{
    if (m_message->text() != m_syncErrorText)
        m_message->clear();
}

void MainWindow::setupUi()
{
    setWindowTitle(tr("Daybook"));
    setWindowIcon(applicationIcon());
    setCentralWidget(m_pages);
    statusBar()->setSizeGripEnabled(false);
    statusBar()->addWidget(new SyncStatusBar(m_clock, m_state));
    statusBar()->addWidget(new StatusBarButtons(m_state, m_actions), 1);
    auto *sidebarButton = new QToolButton;
    sidebarButton->setObjectName(u"sidebarButton"_s);
    sidebarButton->setDefaultAction(m_actions.sidebar);
    sidebarButton->setAutoRaise(true);
    sidebarButton->setFocusPolicy(Qt::NoFocus);
    if (menuBar()->isNativeMenuBar())
        statusBar()->insertWidget(0, sidebarButton);
    else
        menuBar()->setCornerWidget(sidebarButton, Qt::TopLeftCorner);
    sidebarButton->hide();
    connect(m_pages, &PageArea::sidebarCollapsedChanged, sidebarButton, &QWidget::setVisible);
    resize(QSize(1200, 780).boundedTo(availableClientArea(*this).size()));

    const QList<QAction *> syncActions{m_actions.resolveConflict, m_actions.retry,
                                       m_actions.sendAsNew,       m_actions.discard,
                                       m_actions.copyDetails,     m_actions.syncDetails};
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_browser->table().addActions(
        {m_actions.edit, m_actions.moveToTracker, m_actions.changeLabel, m_actions.markAsMenu->menuAction(),
         m_actions.remove, m_actions.undoDeletion, m_actions.copyEntries, m_actions.pasteEntries, separator});
    m_browser->table().addActions(syncActions);
    m_browser->recordList().addActions(syncActions);
    // These shortcuts apply only in the table, so that Del in a line edit deletes a character.
    m_actions.edit->setShortcutContext(Qt::WidgetShortcut);
    m_actions.remove->setShortcutContext(Qt::WidgetShortcut);
    m_actions.copyEntries->setShortcutContext(Qt::WidgetShortcut);
    m_actions.pasteEntries->setShortcutContext(Qt::WidgetShortcut);
    m_actions.columnsMenu->addActions(m_browser->table().columnLayout().actions());
    m_browser->table().installEventFilter(this);
}

void MainWindow::connectActions()
{
    connect(m_actions.quit, &QAction::triggered, this, &MainWindow::confirmQuit);
    connect(m_actions.syncInspector, &QAction::triggered, this, [this](bool visible) {
        if (m_inspector)
            return setInspectorVisible(visible);
        // Creating the inspector and showing it each take up to 30 ms, so process events in between.
        QTimer::singleShot(1, &inspector(),
                           [this] { setInspectorVisible(m_actions.syncInspector->isChecked()); });
    });
    connect(m_actions.userGuide, &QAction::triggered, this, [this] {
        if (!m_userGuide)
            m_userGuide = new UserGuideWindow(this);
        m_userGuide->show();
        m_userGuide->raise();
        m_userGuide->activateWindow();
    });
    connect(m_actions.about, &QAction::triggered, this, [this] {
        auto *dialog = new AboutDialog(m_dataFolder, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
}

void MainWindow::connectPages()
{
    connect(m_pages, &PageArea::currentPageChanged, this, [this](const Destination &destination) {
        m_banners->setCurrentPage(destination);
        m_trackerActions->setCurrentTracker(m_pages->currentTrackerId());
    });
    connect(&m_pages->sidebar(), &Sidebar::destinationChanged, this, &MainWindow::clearTransientMessage);
    connect(m_banners, &BannerArea::trackerRequested, this, &MainWindow::showTracker);
}

void MainWindow::connectTrackerActions()
{
    m_actions.trackerMenu->addAction(m_trackerActions->newAction());
    m_actions.trackerMenu->addSeparator();
    m_actions.trackerMenu->addActions(m_trackerActions->currentTrackerActions());
    m_actions.trackerMenu->addSeparator();
    m_actions.trackerMenu->addActions({m_actions.recurringEntries, m_actions.prices, m_actions.compare});
    connect(m_actions.prices, &QAction::triggered, m_trackerActions, &TrackerActions::editPrices);
    connect(&m_pages->entryPage(), &EntryPage::settingsRequested, m_trackerActions, &TrackerActions::edit);
    Sidebar *sidebar = &m_pages->sidebar();
    sidebar->addActions(m_trackerActions->currentTrackerActions());
    connect(sidebar, &Sidebar::newTrackerRequested, m_trackerActions->newAction(), &QAction::trigger);
    connect(m_pages, &PageArea::templateChosen, m_trackerActions, &TrackerActions::createFromTemplate);
    const TrackerNotice *notice = &m_pages->entryPage().notice();
    connect(notice, &TrackerNotice::mergeRequested, m_trackerActions, &TrackerActions::mergeInto);
    connect(notice, &TrackerNotice::saveRequested, m_trackerActions, &TrackerActions::saveAnswer);
    connect(notice, &TrackerNotice::restoreRequested, m_trackerActions, &TrackerActions::restore);
    connect(notice, &TrackerNotice::editRequested, m_trackerActions, &TrackerActions::edit);
    connect(notice, &TrackerNotice::combineRequested, m_trackerActions, &TrackerActions::combineFields);
    connect(notice, &TrackerNotice::currencyChoiceRequested, m_trackerActions,
            &TrackerActions::chooseCurrency);
    connect(notice, &TrackerNotice::unitCorrectionRequested, m_trackerActions,
            &TrackerActions::correctUnitsOf);
    connect(&m_pages->entryPage().omissionNotice(), &OmissionNotice::correctionRequested, m_trackerActions,
            &TrackerActions::correctUnits);
    connect(m_trackerActions, &TrackerActions::showTrackerRequested, this, &MainWindow::showTracker);
    connect(m_trackerActions, &TrackerActions::succeeded, this, &MainWindow::showUndoable);
    connect(m_trackerActions, &TrackerActions::failed, m_message, &InlineMessage::showError);
}

void MainWindow::connectWidgets()
{
    connect(m_banners, &BannerArea::diagnosticsRequested, this, [this] {
        inspector().showTab(InspectorDock::Tab::Diagnostics);
        setInspectorVisible(true);
    });
    connect(m_browser, &EntryBrowser::selectionChangedOrUpdated, this, [this] {
        m_actions.updateForSelection(m_browser->table().selectedCount(), m_browser->availableActions());
    });
    connect(m_browser, &EntryBrowser::readFailed, this,
            [this](const Error &error) { m_message->showError(readErrorText(error)); });
}

void MainWindow::connectDesktopIntegration()
{
    connect(m_trayIcon, &TrayIcon::openRequested, this, &MainWindow::showAndActivate);
    connect(qGuiApp, &QGuiApplication::commitDataRequest, this, [this] {
        m_isSessionEnding = true;
        // Qt does not report if the logout is canceled, so reset the flag after a while.
        QTimer::singleShot(std::chrono::minutes(1), this, [this] { m_isSessionEnding = false; });
    });
}

bool MainWindow::confirmLeave(const QString &question, const QString &acceptText,
                              const std::function<void()> &onAccepted, bool discardsInput)
{
    const QString warning = m_isSessionEnding ? QString() : pendingWorkWarning(discardsInput);
    if (warning.isEmpty()) {
        onAccepted();
        return true;
    }
    showAndActivate();
    m_leaveConfirmation = openConfirmation(this, question, warning, acceptText, onAccepted);
    m_isWarningOutdated = [this, warning, discardsInput] {
        return pendingWorkWarning(discardsInput) != warning;
    };
    return false;
}

QString MainWindow::pendingWorkWarning(bool discardsInput) const
{
    auto [warnings, hasUnsavedEdit] = m_pendingWork ? m_pendingWork() : PendingWork();
    if (discardsInput && (hasUnsavedEdit || m_pages->unsavedInputCount() > 0))
        warnings << tr("The entry that you are adding or editing has not been saved.");
    if (discardsInput && m_trackerActions->hasUnsavedChanges())
        warnings << tr("The tracker that you are editing has not been saved.");
    warnings.removeAll(QString());
    return warnings.join(QLatin1Char(' '));
}

int MainWindow::unsavedInputCount() const
{
    const bool hasUnsavedEdit = m_pendingWork && m_pendingWork().hasUnsavedEdit;
    return m_pages->unsavedInputCount() + int{hasUnsavedEdit} + int{m_trackerActions->hasUnsavedChanges()};
}

void MainWindow::dismissOutdatedConfirmation()
{
    if (m_leaveConfirmation && m_leaveConfirmation->isVisible() && m_isWarningOutdated())
        m_leaveConfirmation->reject();
}

bool MainWindow::confirmQuit()
{
    return confirmLeave(tr("Quit now?"), tr("&Quit"), [this] { quit(); });
}

} // namespace daybook

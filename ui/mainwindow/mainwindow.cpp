#include "ui/mainwindow/mainwindow.h"

#include "models/subjects/subject.h"
#include "sync/internal/widgets/accessibility.h"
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
#include "ui/mainwindow/desktopintegration.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/mainwindow/noticebutton.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/statusbarbuttons.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/omissionnotice.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/setuppanel.h"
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
#include <QKeyEvent>
#include <QMenuBar>
#include <QStatusBar>
#include <QTimer>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// The keys of saveUiState(). They are stored in the settings file.
constexpr QLatin1StringView geometryKey("place");
constexpr QLatin1StringView columnsKey("columns");

} // namespace

MainWindow::MainWindow(const Clock &clock, QWidget *parent)
    : QMainWindow(parent),
      m_clock(clock),
      m_actions(this)
{
    // Connect this first, so that it does not clear a message that the action itself produces.
    for (const QAction *action : findChildren<QAction *>())
        connect(action, &QAction::triggered, this, [this] { m_message->clearTransient(); });

    new ScreenFitter(this);
    new ActivationGuard(this);
    m_undoKeys = new UndoKeyRouter(m_actions.undo->shortcuts() + m_actions.redo->shortcuts(), this);
    m_trackerActions = new TrackerActions(clock, m_state, this);
    m_banners = new BannerArea(m_state, m_actions);
    m_pages = new PageArea(clock, m_state, m_actions, m_banners);
    m_message = new ResultMessage(*m_actions.undo, *m_undoKeys, m_pages);
    m_message->setObjectName(u"windowMessage"_s);
    m_browser = &m_pages->entryPage().browser();
    m_desktop = new DesktopIntegration(m_state, m_actions, this);
    m_leaveConfirmation = new LeaveConfirmation(*m_pages, *m_trackerActions, *m_desktop, this);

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

    m_message->clear();
    if (!m_state.status().account.isLocalOnly())
        m_pages->entryPage().form().reset(); // The input belongs to the previous account.
    m_browser->setEntryModel(nullptr);
    m_state.reset();
    m_pages->reset();
    m_browser->setEntryModel(model);
}

void MainWindow::updateStatus(const ViewState &status)
{
    m_message->updateStatus(status);
    m_actions.updateForState(status);
    m_browser->table().columnLayout().setBadgeAvailable(!status.account.isLocalOnly());
    m_leaveConfirmation->dismissIfOutdated();
}

void MainWindow::announceReminders()
{
    if (m_state.isStarting())
        return;
    const QDate today = m_state.calendar().dayAt(m_clock.now());
    QSet<std::pair<RecordId, qint64>> due;
    QStringList lines;
    for (const DueReminder &reminder : m_state.dueReminders()) {
        const Tracker tracker = m_state.trackers().forId(reminder.trackerId);
        due.insert({tracker.id, toEpochMilliseconds(reminder.time.at)});
        //: A tracker, and the time at which it is due
        lines +=
            tr("%1: %2").arg(tracker.title(), DueItemList::reminderText(reminder, tracker, today, locale()));
    }
    const bool isNew = !std::exchange(m_announcedReminders, due).contains(due);
    if (isNew)
        announce(this, lines.join(u'\n'));
    m_desktop->notificationPolicy().setReminder(lines.join(u'\n'), isNew);
}

void MainWindow::showTracker(const RecordId &id)
{
    if (traitsOf(m_state.trackers().forId(id)).hasPortions) // The user may expect to type its name.
        m_pages->activatePage(Destination::forTracker(id));
    else
        m_pages->startEntry(id);
}

QVariantMap MainWindow::saveUiState() const
{
    QVariantMap state;
    m_pages->saveState(state);
    state[geometryKey] = saveGeometry();
    state[columnsKey] = m_browser->table().columnLayout().saveState();
    m_desktop->saveState(state);
    return state;
}

void MainWindow::restoreUiState(const QVariantMap &state)
{
    restoreGeometry(state.value(geometryKey).toByteArray());
    fitToScreen(*this);
    m_browser->table().columnLayout().restoreState(state.value(columnsKey).toStringList());
    m_pages->restoreState(state);
    m_desktop->restoreState(state);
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
    if (!m_desktop->trayIcon().isVisible())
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

/// Selects the listed entries among the records \p ids. Leaves Today, which lists none.
void MainWindow::selectEntries(const QList<RecordId> &ids)
{
    if (!ids.isEmpty() && m_pages->currentPage().page == Destination::Page::Today)
        m_pages->showPage({Destination::Page::AllEntries});
    m_browser->table().selectEntries(ids);
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_desktop->closesToTray()) {
        Q_EMIT uiStateChanged();
        event->ignore();
        hide();
    } else if (m_desktop->isSessionEnding() && m_state.status().isTemporaryProfile) {
        event->accept(); // Emitting closed() would delete the profile without a confirmation.
    } else if (m_desktop->options().keepsRunning && !m_desktop->isSessionEnding() &&
               !m_state.status().isTemporaryProfile) {
        Q_EMIT uiStateChanged();
        event->ignore();
        m_message->showSuccess(
            tr("Daybook keeps running for your reminders. To end it, choose File > Quit."));
        setWindowState(windowState() | Qt::WindowMinimized);
    } else {
        event->setAccepted(confirmQuit());
    }
}

bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    // Edit and Rename have the same shortcut. In the table, it edits a value in its row if possible.
    const bool isKeyEvent = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (isKeyEvent && watched == &m_browser->table() &&
        m_actions.edit->shortcut() == static_cast<QKeyEvent *>(event)->keyCombination()) {
        if (event->type() == QEvent::KeyPress && !m_browser->table().editSelectedValue())
            m_actions.edit->trigger();
        event->accept();
        return true;
    }
    return QMainWindow::eventFilter(watched, event);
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
    auto *noticeButton = new NoticeButton(m_state, *m_pages);
    if (menuBar()->isNativeMenuBar()) {
        statusBar()->insertWidget(0, sidebarButton);
        statusBar()->addPermanentWidget(noticeButton);
    } else {
        menuBar()->setCornerWidget(sidebarButton, Qt::TopLeftCorner);
        menuBar()->setCornerWidget(noticeButton, Qt::TopRightCorner);
    }
    noticeButton->hide();
    sidebarButton->hide();
    connect(m_pages, &PageArea::sidebarCollapsedChanged, sidebarButton, &QWidget::setVisible);
    resize(QSize(1200, 780).boundedTo(availableClientArea(*this).size()));

    const QList<QAction *> syncActions{m_actions.resolveConflict, m_actions.retry,
                                       m_actions.sendAsNew,       m_actions.discard,
                                       m_actions.copyDetails,     m_actions.syncDetails};
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_browser->table().addActions(
        {m_actions.edit, m_actions.moveToTracker, m_actions.changeLabel, m_actions.correctUnit,
         m_actions.markAsMenu->menuAction(), m_actions.splitPayment, m_actions.joinPayments, m_actions.remove,
         m_actions.undoDeletion, m_actions.copyEntries, m_actions.pasteEntries, separator});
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
    connect(&m_pages->sidebar(), &Sidebar::destinationChanged, m_message, &ResultMessage::clearTransient);
    connect(m_message, &Toast::coveredHeightChanged, m_pages, &PageArea::setCoveredHeight);
    connect(&m_state, &AccountState::dueRemindersChanged, this, &MainWindow::announceReminders);
}

void MainWindow::connectTrackerActions()
{
    m_actions.trackerMenu->addAction(m_trackerActions->newAction());
    m_actions.trackerMenu->addSeparator();
    m_actions.trackerMenu->addActions(m_trackerActions->currentTrackerActions());
    m_actions.trackerMenu->addSeparator();
    m_actions.trackerMenu->addActions({m_actions.recurringEntries, m_actions.labelBudgets,
                                       m_actions.renameLabel, m_actions.prices, m_actions.advance,
                                       m_actions.pauseHabit, m_actions.compare});
    connect(m_actions.labelBudgets, &QAction::triggered, this,
            [this] { m_trackerActions->editLabelBudgets(m_pages->labels(m_pages->currentTracker().id)); });
    const auto renameLabel = [this](const QString &label) {
        m_trackerActions->renameLabel(label, m_pages->labels(m_pages->currentTracker().id));
    };
    connect(m_actions.renameLabel, &QAction::triggered, this,
            [this, renameLabel] { renameLabel(m_pages->entryPage().labelFilter().value_or(QString())); });
    connect(m_actions.prices, &QAction::triggered, m_trackerActions, &TrackerActions::editPrices);
    connect(m_actions.advance, &QAction::triggered, m_trackerActions, &TrackerActions::editAdvance);
    const SetupPanel *setup = &m_pages->entryPage().setupPanel();
    connect(setup, &SetupPanel::editorRequested, m_trackerActions, &TrackerActions::edit);
    connect(setup, &SetupPanel::saveRequested, m_trackerActions, &TrackerActions::saveEdited);
    connect(m_trackerActions, &TrackerActions::saved, setup, &SetupPanel::finishSaving);
    Sidebar *sidebar = &m_pages->sidebar();
    sidebar->addActions(m_trackerActions->currentTrackerActions());
    connect(sidebar, &Sidebar::newTrackerRequested, m_trackerActions->newAction(), &QAction::trigger);
    connect(m_pages, &PageArea::templateChosen, m_trackerActions, &TrackerActions::createFromTemplate);
    const TrackerNotice *notice = &m_pages->entryPage().notice();
    connect(notice, &TrackerNotice::mergeRequested, m_trackerActions, &TrackerActions::mergeInto);
    connect(notice, &TrackerNotice::saveRequested, m_trackerActions, &TrackerActions::saveAnswer);
    connect(notice, &TrackerNotice::labelRenameRequested, this, renameLabel);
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
    connect(m_trackerActions, &TrackerActions::succeeded, m_message, &ResultMessage::showUndoable);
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
    connect(&m_desktop->trayIcon(), &TrayIcon::openRequested, this, &MainWindow::showAndActivate);
    connect(m_desktop, &DesktopIntegration::optionsChosen, this, &MainWindow::uiStateChanged);
    connect(m_leaveConfirmation, &LeaveConfirmation::aboutToAsk, this, &MainWindow::showAndActivate);
}

bool MainWindow::confirmQuit()
{
    return m_leaveConfirmation->confirm(tr("Quit now?"), tr("&Quit"), [this] { quit(); });
}

} // namespace daybook

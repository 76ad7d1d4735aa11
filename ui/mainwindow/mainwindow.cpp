#include "ui/mainwindow/mainwindow.h"

#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryform.h"
#include "ui/entries/columnlayout.h"
#include "ui/entries/entryactions.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/unsyncedrecordlist.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/inspector/queueview.h"
#include "ui/inspector/syncinspector.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/statusbarbuttons.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/overview/overviewpage.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/sidebar/sidebar.h"
#include "ui/trackers/trackeractions.h"
#include "ui/widgets/activationguard.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/screenfitter.h"

#include <QAction>
#include <QClipboard>
#include <QCloseEvent>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenuBar>
#include <QStatusBar>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace daybook {

namespace {

// The keys of saveUiState(). They are stored in the settings file.
constexpr QLatin1StringView geometryKey("place");
constexpr QLatin1StringView columnsKey("columns");
constexpr QLatin1StringView keepRunningKey("keeps-running");
constexpr QLatin1StringView notificationsKey("notifies");

/// Describes the effect of reverting \p changes, which must not be empty.
QString revertedText(const QList<RecordChange> &changes, const TrackerList &trackers, const QLocale &locale)
{
    const auto isEntry = [](const RecordChange &change) {
        return change.collection == entryCollection().name;
    };
    const auto count = static_cast<int>(std::ranges::count_if(changes, isEntry));
    if (count == 0) {
        const RecordChange &change = changes.first();
        const auto tracker = Tracker::from(change.before.value_or(Fields()));
        if (change.collection != trackerCollection().name || !tracker)
            return MainWindow::tr("The settings were changed back.");
        const bool isRemoved = tracker->isHidden && !trackers.forCategory(tracker->key).latestEntryAt;
        return (isRemoved ? MainWindow::tr("The tracker “%1” was removed.")
                          : MainWindow::tr("The previous state of the tracker “%1” was restored."))
            .arg(tracker->title());
    }
    const RecordChange &change = *std::ranges::find_if(changes, isEntry);
    if (count > 1)
        return !change.before  ? MainWindow::tr("%Ln entry(s) moved to Recently Deleted.", nullptr, count)
               : !change.after ? MainWindow::tr("%Ln entry(s) restored.", nullptr, count)
                               : MainWindow::tr("%Ln entry(s) changed back.", nullptr, count);
    const Fields &fields = change.before ? *change.before : *change.after;
    const QString text = !change.before  ? MainWindow::tr("“%1” (%2) was moved to Recently Deleted.")
                         : !change.after ? MainWindow::tr("“%1” (%2) was restored.")
                                         : MainWindow::tr("The entry was changed back to “%1” (%2).");
    return text.arg(headlineText(entryCollection(), fields, trackers, locale),
                    recordedAtText(entryCollection(), fields, locale));
}

QString serverRestoredText(const ViewState &viewState)
{
    const auto uploaded = static_cast<int>(viewState.reuploadedCount);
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
    m_trackerActions = new TrackerActions(this);
    m_dialogs = new DialogController(this);
    m_importExport = new ImportExportController(this);
    m_banners = new BannerArea(m_actions);
    m_message = &m_banners->message();
    m_pages = new PageArea(clock, m_actions, m_banners);
    m_browser = &m_pages->entryPage().browser();
    m_entryActions = new EntryActions(m_actions, *m_browser, *m_dialogs, this);
    m_syncStatusBar = new SyncStatusBar(clock);
    m_statusBarButtons = new StatusBarButtons(m_actions);
    m_trayIcon = new TrayIcon(m_actions, this);
    m_notificationPolicy = new NotificationPolicy(this);

    setupUi();
    connectActions();
    connectPages();
    connectTrackerActions();
    connectWidgets();
    connectDesktopIntegration();
    connectEntryActions();
    setViewState({});
}

MainWindow::~MainWindow() = default;

void MainWindow::setEntryModel(EntryTableModel *model)
{
    m_dialogs->dismissAll();
    m_importExport->closeDialogs();
    m_trackerActions->closeDialogs();
    if (m_settingsDialog)
        m_settingsDialog->reject();
    m_banners->setReminder({}, {});
    m_message->clear();
    if (!m_viewState.account.isLocalOnly())
        m_pages->entryPage().form().reset(); // The input belongs to the previous account.
    if (m_inspector)
        m_inspector->reset();
    m_browser->setEntryModel(nullptr);
    m_pages->reset();
    setTrackers({});
    m_browser->setEntryModel(model);
}

void MainWindow::setEntryLookup(const EntryLookup *lookup)
{
    m_pages->setLookup(lookup);
    m_entryActions->setLookup(lookup);
    m_dialogs->setLookup(lookup);
}

void MainWindow::setViewState(const ViewState &viewState)
{
    using enum ViewState::Connection;
    const ViewState previous = std::exchange(m_viewState, viewState);
    if (previous.connection == Paused && viewState.connection != Paused &&
        m_message->text() == m_syncErrorText)
        m_message->clear();
    if (viewState.undo != previous.undo && m_message->text() == m_revertedText)
        m_message->clear(); // Its Redo button would refer to another step.
    if (viewState.repairCount > previous.repairCount)
        m_message->showSuccess(serverRestoredText(viewState));
    m_actions.updateForState(viewState);
    m_pages->setViewState(viewState);
    m_banners->setViewState(viewState);
    m_statusBarButtons->setViewState(viewState);
    m_syncStatusBar->setViewState(viewState);
    m_trayIcon->setViewState(viewState);
    m_notificationPolicy->setViewState(viewState);
    if (m_inspector)
        m_inspector->setViewState(viewState);
    dismissOutdatedConfirmation();
    if (SignOutDialog *dialog = m_dialogs->signOutDialog())
        dialog->setViewState(viewState);
    if (ConflictDialog *dialog = m_dialogs->conflictDialog())
        dialog->setConflictCount(viewState.entryCounts.conflicts);
}

void MainWindow::setTrackers(const TrackerList &trackers)
{
    m_importExport->setTrackers(trackers);
    m_trackerActions->setTrackers(trackers);
    m_dialogs->setTrackers(trackers);
    m_pages->setTrackers(trackers);
    if (m_inspector)
        m_inspector->queue().setTrackers(trackers);
}

void MainWindow::setCalendar(const Calendar &calendar)
{
    m_calendar = calendar;
    m_pages->entryPage().setCalendar(calendar);
    if (m_settingsDialog)
        m_settingsDialog->setAccountSettings(calendar.settings());
}

void MainWindow::setSummaries(const TrackerSummaries &summaries) { m_pages->setSummaries(summaries); }

void MainWindow::setStatistics(const TrackerStatistics &statistics)
{
    m_pages->entryPage().setStatistics(statistics);
}

void MainWindow::setUnsyncedRecords(const QList<Record> &records)
{
    m_pages->entryPage().setUnsyncedRecords(records);
}

void MainWindow::setReminder(const QString &text, const QString &trackerKey)
{
    m_banners->setReminder(text, trackerKey);
    m_notificationPolicy->setReminder(text);
}

Destination MainWindow::currentPage() const { return m_pages->currentPage(); }

void MainWindow::showPage(const Destination &destination) { m_pages->activatePage(destination); }

void MainWindow::setDetails(const std::optional<RecordDetails> &details)
{
    m_browser->setDetails(details);
    // If the user's own resolution ended the conflict, the dialog must not report it as an outside change.
    if (ConflictDialog *dialog = m_dialogs->conflictDialog();
        dialog && m_pendingRequest != PendingRequest::Resolve)
        dialog->setConflict(m_browser->conflict());
}

bool MainWindow::isSigningOut() const { return m_dialogs->signOutDialog() != nullptr; }

void MainWindow::setSignedOutAccounts(const QList<SignedOutAccountSummary> &accounts)
{
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->setSignedOutAccounts(accounts);
}

void MainWindow::setLastAccount(const Account &account)
{
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->setLastAccount(account);
}

void MainWindow::askAboutLocalEntries(qint64 count, bool isNewAccount)
{
    m_dialogs->askAboutLocalEntries(m_viewState.account, count, isNewAccount, m_viewState.hasReplacedEntries);
}

void MainWindow::askAboutReplacedAccount(const SignedOutAccountSummary &summary)
{
    m_dialogs->confirm(tr("Does this account replace “%1” at %2?")
                           .arg(summary.account.username, summary.account.serverOrigin),
                       tr("If that server lost its database, you can upload the %Ln entry(s) on this device "
                          "to %1. Otherwise, "
                          "cancel to keep the accounts separate.",
                          nullptr, static_cast<int>(summary.recordCount))
                           .arg(m_viewState.account.serverOrigin),
                       tr("Upload Entries"),
                       [this, source = summary.account.id] { Q_EMIT replaceAccountRequested(source); });
}

void MainWindow::showOrphanedAccountWarning(const SignedOutAccountSummary &summary)
{
    m_message->showError(tr("This device has %Ln entry(s) of an earlier account “%1” at %2. Choose Account > "
                            "Switch Account to "
                            "see how to upload or export them.",
                            nullptr, static_cast<int>(summary.recordCount))
                             .arg(summary.account.username, summary.account.serverOrigin));
}

void MainWindow::showPreviousAddressWarning(const SignedOutAccountSummary &summary)
{
    m_message->showError(tr("This device has %Ln unsynced entry(s) for the address %1. If the server has "
                            "moved from there, choose "
                            "Account > Change Server Address and confirm the current address.",
                            nullptr, static_cast<int>(summary.unsyncedCount))
                             .arg(summary.account.serverOrigin));
}

QVariantMap MainWindow::saveUiState() const
{
    QVariantMap state;
    m_pages->saveState(state);
    state[geometryKey] = saveGeometry();
    state[columnsKey] = m_browser->table().columnLayout().saveState();
    state[keepRunningKey] = m_deviceSettings.keepsRunning;
    state[notificationsKey] = m_deviceSettings.showsNotifications;
    return state;
}

void MainWindow::restoreUiState(const QVariantMap &state)
{
    restoreGeometry(state.value(geometryKey).toByteArray());
    fitToScreen(*this);
    m_browser->table().columnLayout().restoreState(state.value(columnsKey).toStringList());
    m_pages->restoreState(state);
    m_deviceSettings.keepsRunning = state.value(keepRunningKey, false).toBool();
    m_deviceSettings.showsNotifications = state.value(notificationsKey, true).toBool();
    m_notificationPolicy->setEnabled(m_deviceSettings.showsNotifications);
}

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

SyncInspector &MainWindow::inspector()
{
    if (m_inspector)
        return *m_inspector;
    m_inspector = new SyncInspector(m_clock, this);
    m_inspector->hide();
    addDockWidget(Qt::BottomDockWidgetArea, m_inspector);
    m_inspector->setViewState(m_viewState);
    m_inspector->queue().setTrackers(m_pages->trackers());
    if (const auto entry = m_browser->selectedEntry())
        m_inspector->setSelectedRecord(entry->id);
    connect(m_inspector->toggleViewAction(), &QAction::toggled, m_actions.syncInspector,
            &QAction::setChecked);
    connect(m_browser, &EntryBrowser::detailsRequested, m_inspector, &SyncInspector::setSelectedRecord);
    connect(m_inspector, &SyncInspector::recordsSelected, this, &MainWindow::selectEntries);
    connect(&m_inspector->queue(), &QueueView::retryRequested, this, &MainWindow::retryRequested);
    Q_EMIT inspectorCreated();
    return *m_inspector;
}

void MainWindow::setInspectorVisible(bool visible) { inspector().setVisible(visible); }

void MainWindow::setProfileNotice(const QString &text) { m_banners->setProfileNotice(text); }

BackupBanners &MainWindow::backupBanners() { return m_banners->backupBanners(); }

void MainWindow::confirmDiscard(const Record &record) { m_entryActions->confirmDiscard(record); }

void MainWindow::selectEntries(const QList<RecordId> &ids)
{
    if (!ids.isEmpty() && currentPage().page == Destination::Page::Overview)
        m_pages->showPage({Destination::Page::AllEntries});
    m_browser->table().selectEntries(ids);
}

ImportExportController &MainWindow::importExport() { return *m_importExport; }

void MainWindow::entryAdded(const RecordId &id)
{
    m_message->clear();
    if (std::exchange(m_pendingRequest, PendingRequest::None) == PendingRequest::QuickAdd)
        m_pages->overviewPage()->entryAdded();
    else if (!m_pages->entryPage().finishAdding(id))
        m_message->showSuccess(tr("The entry was saved, but the current filter hides it."));
}

void MainWindow::entryEdited(const RecordId &id)
{
    m_pendingRequest = PendingRequest::None;
    m_message->clear();
    if (EntryEditDialog *editor = m_dialogs->editor(); editor && editor->entryId() == id)
        editor->accept();
}

void MainWindow::conflictResolved(const RecordId &id)
{
    m_pendingRequest = PendingRequest::None;
    m_message->clear();
    if (ConflictDialog *dialog = m_dialogs->conflictDialog(); dialog && dialog->entryId() == id)
        dialog->accept();
}

void MainWindow::requestFailed(const Error &error)
{
    const PendingRequest request = std::exchange(m_pendingRequest, PendingRequest::None);
    if (EntryEditDialog *editor = m_dialogs->editor(); request == PendingRequest::Edit && editor)
        editor->showError(errorText(error));
    else if (ConflictDialog *dialog = m_dialogs->conflictDialog();
             request == PendingRequest::Resolve && dialog)
        dialog->showError(errorText(error));
    else if (request == PendingRequest::Add)
        m_pages->entryPage().form().showError(errorText(error));
    else if (request == PendingRequest::QuickAdd)
        m_pages->overviewPage()->showError(errorText(error));
    else if (request == PendingRequest::Settings && m_settingsDialog)
        m_settingsDialog->showError(errorText(error));
    else
        m_message->showError(errorText(error));
}

void MainWindow::showSuccess(const QString &text) { m_message->showSuccess(text); }

void MainWindow::showReverted(const QList<RecordChange> &changes, bool isUndo)
{
    Q_EMIT viewStateRequested();
    m_revertedText = revertedText(changes, m_pages->trackers(), locale());
    if (isUndo && m_actions.redo->isEnabled())
        m_message->showOffer(m_revertedText, tr("Redo"));
    else
        m_message->showSuccess(m_revertedText);
}

void MainWindow::showWarning(const QString &text) { m_message->appendError(text); }

void MainWindow::syncFailed(const Error &error)
{
    m_syncErrorText = syncErrorText(error);
    m_message->showError(m_syncErrorText);
}

void MainWindow::signInFailed(const FormError &error)
{
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->showError(error.text, error.field);
    else
        m_message->showError(error.text);
}

void MainWindow::askAboutCertificate(const ServerCertificate &certificate)
{
    m_dialogs->askAboutCertificate(certificate);
}

void MainWindow::signedIn()
{
    m_message->clear();
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->accept();
}

void MainWindow::offerServerChange(const Account &account)
{
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->offerServerChange(account);
}

void MainWindow::showDifferentAccountError()
{
    if (SignInDialog *dialog = m_dialogs->signInDialog())
        dialog->showError(
            tr("This server has a different account, so the address was not changed. If the server "
               "lost its database, sign in with Account > Switch Account to upload your entries."));
}

void MainWindow::showServerChanged(const QString &serverOrigin, bool arePreviousTokensRemoved)
{
    if (arePreviousTokensRemoved)
        m_message->showSuccess(tr("The server address is now %1.").arg(serverOrigin));
    else
        m_message->showError(tr("The server address is now %1. The previous session is no longer used, but "
                                "could not be removed from this device.")
                                 .arg(serverOrigin));
}

void MainWindow::signOutFailed(const Error &error)
{
    if (SignOutDialog *dialog = m_dialogs->signOutDialog())
        dialog->showError(errorText(error));
    else
        m_message->showError(errorText(error));
}

void MainWindow::showTokenRemovalWarning()
{
    m_message->appendError(tr("The previous session could not be removed from this device. Check that "
                              "the keychain is unlocked, then restart Daybook to try again."));
}

void MainWindow::showRevocationWarning()
{
    m_message->appendError(tr("The server did not confirm the sign-out, so the previous session may still "
                              "be valid. To end it, sign in and choose Account > Devices and API Tokens."));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_deviceSettings.keepsRunning && m_trayIcon->isVisible() && !m_isSessionEnding) {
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
    statusBar()->addWidget(m_syncStatusBar);
    statusBar()->addWidget(m_statusBarButtons, 1);
    auto *sidebarButton = new QToolButton;
    sidebarButton->setObjectName(QStringLiteral("sidebarButton"));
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
    m_browser->table().addActions({m_actions.edit, m_actions.moveToTracker, m_actions.changeLabel,
                                   m_actions.remove, m_actions.undoDeletion, m_actions.copyEntries,
                                   m_actions.pasteEntries, separator});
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
    connect(m_actions.importEntries, &QAction::triggered, m_importExport,
            &ImportExportController::chooseImportFile);
    connect(m_actions.pasteEntries, &QAction::triggered, this,
            [this] { m_importExport->importText(QGuiApplication::clipboard()->text()); });
    connect(m_actions.backUp, &QAction::triggered, this, &MainWindow::backupRequested);
    connect(m_actions.restore, &QAction::triggered, this, &MainWindow::restoreRequested);
    connect(m_actions.exportEntries, &QAction::triggered, this, &MainWindow::exportEntries);
    connect(m_actions.report, &QAction::triggered, this,
            [this] { Q_EMIT reportRequested(m_pages->currentTrackerKey(), m_pages->entryPage().period()); });
    connect(m_actions.settings, &QAction::triggered, this, &MainWindow::openSettingsDialog);
    connect(m_actions.quit, &QAction::triggered, this, &MainWindow::confirmQuit);
    connect(m_actions.undo, &QAction::triggered, this, &MainWindow::undoRequested);
    connect(m_actions.redo, &QAction::triggered, this, &MainWindow::redoRequested);
    connect(m_message, &InlineMessage::suggestionChosen, m_actions.redo, &QAction::trigger);
    connect(m_actions.recentlyDeleted, &QAction::triggered, this, &MainWindow::recentlyDeletedRequested);
    connect(m_actions.syncNow, &QAction::triggered, this, [this] {
        if (m_viewState.connection == ViewState::Connection::SignInNeeded && !m_viewState.isKeychainLocked)
            signIn(m_viewState.account);
        else
            Q_EMIT syncNowRequested();
    });
    connect(m_actions.workOffline, &QAction::triggered, this, &MainWindow::workOfflineRequested);
    connect(m_actions.compareWithServer, &QAction::triggered, this, &MainWindow::comparisonRequested);
    connect(m_actions.syncInspector, &QAction::triggered, this, &MainWindow::setInspectorVisible);
    connect(m_actions.signIn, &QAction::triggered, this, [this] { signIn(m_viewState.account); });
    connect(m_actions.switchAccount, &QAction::triggered, this, [this] { signIn({}); });
    connect(m_actions.changePassword, &QAction::triggered, this, &MainWindow::passwordChangeRequested);
    connect(m_actions.credentials, &QAction::triggered, this, &MainWindow::credentialsRequested);
    connect(m_actions.changeServer, &QAction::triggered, this, [this] {
        confirmLeave(tr("Change the server address now?"), tr("&Change Address"),
                     [this] { openSignInDialog(m_viewState.account, false, true); });
    });
    connect(m_actions.signOut, &QAction::triggered, this, [this] { signOut(); });
    connect(m_actions.moveLocalEntries, &QAction::triggered, this, [this] {
        m_dialogs->askAboutLocalEntries(m_viewState.account, m_viewState.localEntryCount, true,
                                        m_viewState.hasReplacedEntries);
    });
    connect(m_actions.certificate, &QAction::triggered, this,
            [this] { m_dialogs->askAboutCertificate(m_viewState.untrustedCertificate.value()); });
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
    const auto addEntryFrom = [this](PendingRequest source) {
        return [this, source](const EntryFields &fields) {
            m_pendingRequest = source;
            Q_EMIT addEntryRequested(fields);
        };
    };
    EntryPage *page = &m_pages->entryPage();
    connect(&page->form(), &EntryForm::saveRequested, this, addEntryFrom(PendingRequest::Add));
    connect(m_pages, &PageArea::quickAddRequested, this, addEntryFrom(PendingRequest::QuickAdd));
    connect(page, &EntryPage::statisticsRequested, this, &MainWindow::statisticsRequested);
    connect(m_pages, &PageArea::currentPageChanged, this, [this](const Destination &destination) {
        m_banners->setCurrentPage(destination);
        m_trackerActions->setCurrentTracker(m_pages->currentTrackerKey());
    });
    connect(&m_pages->sidebar(), &Sidebar::destinationChanged, this, &MainWindow::clearTransientMessage);
    connect(m_banners, &BannerArea::reminderDismissed, this, &MainWindow::reminderDismissed);
    connect(m_banners, &BannerArea::trackerRequested, this, &MainWindow::showTracker);
}

void MainWindow::connectTrackerActions()
{
    m_actions.trackerMenu->addAction(m_trackerActions->newAction());
    m_actions.trackerMenu->addSeparator();
    m_actions.trackerMenu->addActions(m_trackerActions->currentTrackerActions());
    Sidebar *sidebar = &m_pages->sidebar();
    sidebar->addActions(m_trackerActions->currentTrackerActions());
    connect(sidebar, &Sidebar::newTrackerRequested, m_trackerActions->newAction(), &QAction::trigger);
    connect(m_pages, &PageArea::templateChosen, m_trackerActions, &TrackerActions::createFromTemplate);
    connect(m_trackerActions, &TrackerActions::showTrackerRequested, this, &MainWindow::showTracker);
    connect(m_trackerActions, &TrackerActions::succeeded, m_message, &InlineMessage::showSuccess);
    connect(m_trackerActions, &TrackerActions::failed, m_message, &InlineMessage::showError);
}

void MainWindow::connectWidgets()
{
    connect(m_importExport, &ImportExportController::idle, this, &MainWindow::dismissOutdatedConfirmation);
    connect(m_importExport, &ImportExportController::succeeded, m_message, &InlineMessage::showSuccess);
    connect(m_importExport, &ImportExportController::failed, m_message, &InlineMessage::showError);
    connect(m_dialogs, &DialogController::trustRequested, this, &MainWindow::trustRequested);
    connect(m_dialogs, &DialogController::moveLocalEntriesRequested, this,
            &MainWindow::moveLocalEntriesRequested);
    connect(m_dialogs, &DialogController::keepLocalEntriesRequested, this,
            &MainWindow::keepLocalEntriesRequested);
    connect(m_banners, &BannerArea::inspectorResetRequested, this, &MainWindow::inspectorResetRequested);
    connect(m_banners, &BannerArea::diagnosticsRequested, this, [this] {
        inspector().showTab(SyncInspector::Tab::Diagnostics);
        setInspectorVisible(true);
    });
    connect(m_browser, &EntryBrowser::selectionChangedOrUpdated, this, [this] {
        m_actions.updateForSelection(m_browser->table().selectedCount(), m_browser->availableActions());
    });
    connect(m_browser, &EntryBrowser::detailsRequested, this, &MainWindow::detailsRequested);
    connect(m_browser, &EntryBrowser::readFailed, this,
            [this](const Error &error) { m_message->showError(readErrorText(error)); });
    connect(&m_browser->failureSummary(), &FailureSummary::retryCauseRequested, this,
            &MainWindow::retryCauseRequested);
    connect(&m_browser->failureSummary(), &FailureSummary::discardCauseRequested, this,
            &MainWindow::discardCauseRequested);
    connect(m_browser, &EntryBrowser::badgeActivated, this, [this] {
        if (m_browser->conflict())
            m_entryActions->resolveConflict();
        else
            m_actions.syncDetails->setChecked(true);
    });
}

void MainWindow::connectDesktopIntegration()
{
    connect(m_trayIcon, &TrayIcon::openRequested, this, &MainWindow::showAndActivate);
    connect(m_notificationPolicy, &NotificationPolicy::notificationChanged, this,
            &MainWindow::notificationChanged);
    connect(qGuiApp, &QGuiApplication::commitDataRequest, this, [this] {
        m_isSessionEnding = true;
        // Qt does not report if the logout is canceled, so reset the flag after a while.
        QTimer::singleShot(std::chrono::minutes(1), this, [this] { m_isSessionEnding = false; });
    });
}

void MainWindow::connectEntryActions()
{
    connect(m_entryActions, &EntryActions::editorRequested, this, &MainWindow::openEditor);
    connect(m_entryActions, &EntryActions::conflictDialogRequested, this, &MainWindow::openConflictDialog);
    connect(m_entryActions, &EntryActions::deleteRequested, this, &MainWindow::deleteEntriesRequested);
    connect(m_entryActions, &EntryActions::moveRequested, this, &MainWindow::moveEntriesRequested);
    connect(m_entryActions, &EntryActions::labelChangeRequested, this, &MainWindow::labelChangeRequested);
    connect(m_entryActions, &EntryActions::retryRequested, this, &MainWindow::retryRequested);
    connect(m_entryActions, &EntryActions::undoDeletionRequested, this, &MainWindow::undoDeletionRequested);
    connect(m_entryActions, &EntryActions::sendAsNewRequested, this, &MainWindow::sendAsNewRequested);
    connect(m_entryActions, &EntryActions::discardRequested, this, &MainWindow::discardRequested);
    connect(m_entryActions, &EntryActions::failed, m_message, &InlineMessage::showError);

    const SyncDetailsPanel *panel = &m_browser->detailsPanel();
    connect(panel, &SyncDetailsPanel::restoreRequested, this, &MainWindow::editEntryRequested);
    connect(panel, &SyncDetailsPanel::undoDeletionRequested, this, &MainWindow::undoDeletionRequested);
    connect(panel, &SyncDetailsPanel::retryRequested, this, &MainWindow::retryRequested);
    connect(panel, &SyncDetailsPanel::sendAsNewRequested, this, &MainWindow::sendAsNewRequested);
}

void MainWindow::openEditor(const Entry &entry)
{
    if (m_dialogs->editor())
        return;
    const EntryEditDialog *dialog = m_dialogs->openEditor(entry, m_clock);
    connect(dialog, &EntryEditDialog::saveRequested, this, [this](const RecordEdit &edit) {
        m_pendingRequest = PendingRequest::Edit;
        Q_EMIT editEntryRequested(edit);
    });
}

void MainWindow::openConflictDialog(const RecordConflict &conflict)
{
    if (m_dialogs->conflictDialog())
        return;
    ConflictDialog *dialog = m_dialogs->openConflict(conflict);
    dialog->setConflictCount(m_viewState.entryCounts.conflicts);
    connect(dialog, &ConflictDialog::resolveAllRequested, this, [this](KeptVersion kept) {
        m_message->clear();
        Q_EMIT resolveAllRequested(kept);
    });
    connect(dialog, &ConflictDialog::resolveRequested, this, [this](const ConflictResolution &resolution) {
        m_pendingRequest = PendingRequest::Resolve;
        Q_EMIT resolveRequested(resolution);
    });
}

void MainWindow::openSignInDialog(const Account &account, bool hasLocalEntries, bool isServerChange)
{
    if (m_dialogs->signInDialog())
        return;
    SignInDialog *dialog = m_dialogs->createSignIn(account, hasLocalEntries);
    connect(dialog, &SignInDialog::signInRequested, this, &MainWindow::signInRequested);
    connect(dialog, &SignInDialog::signUpRequested, this, &MainWindow::signUpRequested);
    connect(dialog, &SignInDialog::removeDataRequested, this, &MainWindow::removeDataRequested);
    connect(dialog, &QDialog::rejected, this, &MainWindow::signInCanceled);
    connect(dialog, &SignInDialog::serverChangeRequested, this, &MainWindow::serverChangeRequested);
    if (isServerChange)
        dialog->startServerChange(account);
    else
        Q_EMIT signedOutAccountsRequested(); // The response affects the size of the dialog.
    dialog->open();
}

void MainWindow::openSignOutDialog()
{
    if (m_dialogs->signOutDialog())
        return;
    const SignOutDialog *dialog = m_dialogs->openSignOut(m_viewState);
    connect(dialog, &SignOutDialog::syncRequested, this, &MainWindow::syncNowRequested);
    connect(dialog, &SignOutDialog::signOutRequested, this, &MainWindow::signOutRequested);
    connect(dialog, &SignOutDialog::discardRequested, this, &MainWindow::discardUnsyncedRequested);
    connect(dialog, &SignOutDialog::removeDataRequested, this, &MainWindow::removeDataRequested);
}

void MainWindow::openSettingsDialog()
{
    m_settingsDialog = new SettingsDialog(m_deviceSettings, m_calendar.settings(), this);
    m_settingsDialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_settingsDialog, &SettingsDialog::deviceSettingsChanged, this, &MainWindow::setDeviceSettings);
    connect(m_settingsDialog, &SettingsDialog::accountSettingsSaveRequested, this,
            [this](const AccountSettings &settings) {
                m_pendingRequest = PendingRequest::Settings;
                Q_EMIT settingsSaveRequested(settings);
                m_pendingRequest = PendingRequest::None;
            });
    Q_EMIT settingsAboutToOpen(m_settingsDialog);
    m_settingsDialog->open();
}

void MainWindow::setDeviceSettings(const DeviceSettings &settings)
{
    const DeviceSettings previous = std::exchange(m_deviceSettings, settings);
    m_notificationPolicy->setEnabled(settings.showsNotifications);
    if (settings.theme != previous.theme)
        Q_EMIT themeSelected(settings.theme);
    if (settings.language != previous.language)
        Q_EMIT languageSelected(settings.language);
    Q_EMIT uiStateChanged();
}

void MainWindow::exportEntries()
{
    m_importExport->chooseExportFile(m_viewState.account.username, m_browser->filter(), m_browser->order(),
                                     m_browser->table().selectedIds());
}

bool MainWindow::confirmLeave(const QString &question, const QString &acceptText,
                              const std::function<void()> &onAccepted, bool discardsInput)
{
    Q_EMIT viewStateRequested(); // Updates are throttled, so the last state may be outdated.
    const QString warning = m_isSessionEnding ? QString() : pendingWorkWarning(discardsInput);
    if (warning.isEmpty()) {
        onAccepted();
        return true;
    }
    showAndActivate();
    m_leaveConfirmation = m_dialogs->confirm(question, warning, acceptText, onAccepted);
    m_isWarningOutdated = [this, warning, discardsInput] {
        return pendingWorkWarning(discardsInput) != warning;
    };
    return false;
}

QString MainWindow::pendingWorkWarning(bool discardsInput) const
{
    QStringList warnings;
    if (m_viewState.isBulkEditRunning)
        warnings << tr("A bulk change is still running. The remaining entries will not be changed.");
    warnings << m_importExport->pendingWorkWarning();
    if (const auto count = static_cast<int>(m_viewState.secondDeviceUnsyncedCount); count > 0)
        warnings << tr("The second device has %Ln unsynced change(s).", nullptr, count);
    if (const auto count = static_cast<int>(m_viewState.queue.unfinished());
        m_viewState.isTemporaryProfile && count > 0)
        warnings << tr("%Ln unsynced change(s) in a temporary profile will be lost.", nullptr, count);
    if (discardsInput &&
        (m_pages->hasUnsavedChanges() || (m_dialogs->editor() && m_dialogs->editor()->hasUnsavedChanges())))
        warnings << tr("The entry that you are adding or editing has not been saved.");
    if (discardsInput && m_trackerActions->hasUnsavedChanges())
        warnings << tr("The tracker that you are editing has not been saved.");
    warnings.removeAll(QString());
    return warnings.join(QLatin1Char(' '));
}

void MainWindow::dismissOutdatedConfirmation()
{
    if (m_leaveConfirmation && m_isWarningOutdated())
        m_leaveConfirmation->reject();
}

bool MainWindow::confirmQuit()
{
    return confirmLeave(tr("Quit now?"), tr("&Quit"), [this] { quit(); });
}

void MainWindow::signIn(const Account &account)
{
    if (m_viewState.isTemporaryProfile)
        return m_message->showError(tr("A temporary profile cannot sign in. Sign in from the main window."));
    const bool isLocalOnly = m_viewState.account.isLocalOnly();
    const auto openDialog = [this, account, isLocalOnly] {
        const bool hasEntries = m_browser->table().model()->rowCount() > 0 ||
                                std::ranges::any_of(m_pages->trackers().listed(), [](const Tracker &tracker) {
                                    return tracker.latestEntryAt.has_value();
                                });
        openSignInDialog(account, isLocalOnly && hasEntries);
        if (SignInDialog *dialog = m_dialogs->signInDialog(); dialog && !isLocalOnly && account.isLocalOnly())
            dialog->showSwitchHint(m_viewState.account.username);
    };
    // The user may sign in to another account, which discards the input.
    confirmLeave(tr("Sign in now? Switching to another account discards unsaved input."), tr("Sign &In"),
                 openDialog, !isLocalOnly);
}

void MainWindow::signOut()
{
    confirmLeave(tr("Sign out now?"), tr("Sign &Out"), [this] {
        Q_EMIT viewStateRequested();
        if (!m_viewState.isQueueKnown) {
            m_message->showError(
                tr("You are still signed in because Daybook could not check for unsynced "
                   "changes. Check the database in the Diagnostics tab of the Sync Inspector."));
            return;
        }
        openSignOutDialog();
        Q_EMIT viewStateRequested(); // The open dialog needs the unacknowledged count.
        if (m_viewState.queue.unfinished() > 0)
            Q_EMIT syncNowRequested();
    });
}

} // namespace daybook

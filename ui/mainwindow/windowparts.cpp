#include "ui/mainwindow/windowparts.h"

#include "ui/chart/trendpanel.h"
#include "ui/diagnostics/diagnosticsdialog.h"
#include "ui/editor/quickentrybar.h"
#include "ui/entries/columnlayout.h"
#include "ui/entries/entryactions.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/filterbar.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/networklab/faultbanner.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/widgetutils.h"

#include <QAction>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QStatusBar>
#include <QStyle>
#include <QTimer>
#include <QVBoxLayout>

namespace daybook {

namespace {

/// A window of this width has room for the Why? panel beside the list.
constexpr int minWidthForDetails = 900;

void showAndActivateDialog(QDialog &dialog)
{
    dialog.show();
    dialog.raise();
    dialog.activateWindow();
}

} // namespace

WindowParts::WindowParts(MainWindow *w, const Clock &c)
    : window(w),
      clock(c),
      actions(w),
      dialogs(new DialogController(w)),
      importExport(new ImportExportController(w)),
      quickEntry(new QuickEntryBar(c)),
      signInBanner(createSignInBanner()),
      faultBanner(new FaultBanner),
      message(createInlineMessage()),
      browser(new EntryBrowser(c)),
      entryActions(new EntryActions(actions, *browser, *dialogs, c, w)),
      statusBar(new SyncStatusBar(c)),
      tray(new TrayIcon(actions, w)),
      notifications(new NotificationPolicy(w))
{
    setupUi();
    connectActions();
    connectViewActions();
    connectWidgets();
    connectDesktopIntegration();
    connectEntryActions();
    connectDialogs();
    updateForWidth();
}

Banner *WindowParts::createSignInBanner() const
{
    QLabel *label = createWrappingLabel();
    label->setText(MainWindow::tr(
        "Your session has expired. Changes are saved on this device and will be synced after you sign in."));
    auto *button = new QPushButton(MainWindow::tr("Sign In…"));
    button->setObjectName(QStringLiteral("signInAgainButton"));
    QObject::connect(button, &QPushButton::clicked, actions.signIn, &QAction::trigger);
    auto *banner = new Banner;
    banner->setupUi(QLatin1StringView("sign-in"), label, button);
    return banner;
}

/// Before anybody else hears of an action, who may have something to say about it.
InlineMessage *WindowParts::createInlineMessage()
{
    for (const QAction *action : window->findChildren<QAction *>())
        QObject::connect(action, &QAction::triggered, window, [this] { clearTransientMessage(); });
    return new InlineMessage(InlineMessage::CloseMode::CloseButton);
}

/// It is about what was done last. Why nothing is synced stays for as long as that is so.
void WindowParts::clearTransientMessage()
{
    if (message->text() != syncErrorText)
        message->clear();
}

void WindowParts::setupUi()
{
    window->setWindowTitle(MainWindow::tr("Daybook"));
    window->setWindowIcon(applicationIcon());
    window->setContextMenuPolicy(Qt::NoContextMenu); // the tool bar is not to be lost by a slip
    auto *central = new QWidget;
    auto *centralLayout = new QVBoxLayout(central);
    centralLayout->addWidget(quickEntry);
    centralLayout->addWidget(signInBanner);
    centralLayout->addWidget(faultBanner);
    centralLayout->addWidget(message);
    centralLayout->addWidget(browser, 1);
    window->setCentralWidget(central);
    window->statusBar()->addWidget(statusBar, 1);
    const int titleBarHeight = window->style()->pixelMetric(QStyle::PM_TitleBarHeight);
    window->resize(QSize(960, 640).boundedTo(window->screen()->availableSize() - QSize(0, titleBarHeight)));

    browser->table().addActions({actions.edit, actions.remove, actions.undoDeletion, actions.copyEntries,
                                 actions.pasteEntries, actions.resolveConflict, actions.retry,
                                 actions.sendAsNew, actions.discard, actions.copyDetails,
                                 actions.syncDetails});
    // Keys for the list are keys of the list: Del in a field deletes a character there.
    actions.edit->setShortcutContext(Qt::WidgetShortcut);
    actions.remove->setShortcutContext(Qt::WidgetShortcut);
    actions.copyEntries->setShortcutContext(Qt::WidgetShortcut);
    actions.pasteEntries->setShortcutContext(Qt::WidgetShortcut);
    actions.columnsMenu->addActions(browser->table().columnLayout().actions());
    for (QLineEdit *lineEdit : central->findChildren<QLineEdit *>())
        lineEdit->installEventFilter(window);
    quickEntry->setFocus();
}

void WindowParts::connectActions()
{
    QObject::connect(actions.newEntry, &QAction::triggered, quickEntry,
                     [this] { quickEntry->setFocus(Qt::ShortcutFocusReason); });
    QObject::connect(actions.importEntries, &QAction::triggered, importExport,
                     &ImportExportController::chooseImportFile);
    QObject::connect(actions.exportEntries, &QAction::triggered, window,
                     [this] { importExport->chooseExportFile(viewState.account.username); });
    QObject::connect(actions.quit, &QAction::triggered, window, [this] { quit(); });
    QObject::connect(actions.undo, &QAction::triggered, window, &MainWindow::undoRequested);
    QObject::connect(actions.redo, &QAction::triggered, window, &MainWindow::redoRequested);
    QObject::connect(actions.syncNow, &QAction::triggered, window, [this] {
        if (viewState.connection == ViewState::Connection::SignInAgain)
            signIn(viewState.account);
        else
            Q_EMIT window->syncNowRequested();
    });
    QObject::connect(actions.workOffline, &QAction::triggered, window, &MainWindow::workOfflineRequested);
    QObject::connect(actions.networkLab, &QAction::triggered, window,
                     [this] { showAndActivateDialog(window->networkLab()); });
    QObject::connect(actions.diagnostics, &QAction::triggered, window,
                     [this] { showAndActivateDialog(window->diagnostics()); });
    QObject::connect(actions.signIn, &QAction::triggered, window, [this] { signIn(viewState.account); });
    QObject::connect(actions.switchAccount, &QAction::triggered, window, [this] { signIn({}); });
    QObject::connect(actions.signOut, &QAction::triggered, window, [this] { signOut(); });
    QObject::connect(actions.moveLocalEntries, &QAction::triggered, window, [this] {
        dialogs->askAboutLocalEntries(viewState.account, viewState.localEntryCount, true);
    });
    QObject::connect(actions.certificate, &QAction::triggered, window,
                     [this] { dialogs->askAboutCertificate(viewState.untrustedCertificate.value()); });
    QObject::connect(actions.about, &QAction::triggered, window, [this] {
        dialogs->showInformation(MainWindow::tr("Daybook %1").arg(QStringLiteral(DAYBOOK_VERSION)),
                                 MainWindow::tr("Track measurements and expenses, online or offline."));
    });
    for (const Theme theme : {Theme::System, Theme::Light, Theme::Dark})
        QObject::connect(actions.themeAction(theme), &QAction::triggered, window,
                         [this, theme] { Q_EMIT window->themeSelected(theme); });
    for (const Language language : {Language::System, Language::English, Language::Korean})
        QObject::connect(actions.languageAction(language), &QAction::triggered, window, [this, language] {
            Q_EMIT window->languageSelected(language);
            dialogs->showInformation(restartNoticeText(language), {});
        });
}

void WindowParts::connectViewActions()
{
    FilterBar *filterBar = &browser->filterBar();
    using Sync = EntryFilter::Sync;
    for (const Sync sync : {Sync::All, Sync::NotSynced, Sync::NeedsAttention, Sync::Conflicts})
        QObject::connect(actions.filterAction(sync), &QAction::triggered, filterBar,
                         [filterBar, sync] { filterBar->setSyncFilter(sync); });
    QObject::connect(filterBar, &FilterBar::filterChanged, window, [this](const EntryFilter &filter) {
        clearTransientMessage();
        actions.filterAction(filter.sync)->setChecked(true);
    });
    QObject::connect(actions.syncDetails, &QAction::triggered, window,
                     [this] { hasDetailsPreference = true; });
    QObject::connect(actions.syncDetails, &QAction::toggled, browser, &EntryBrowser::setDetailsVisible);
    TrendPanel *trend = &browser->trendPanel();
    QObject::connect(actions.chart, &QAction::toggled, trend, &QWidget::setVisible);
    QObject::connect(trend, &TrendPanel::trendRequested, window, &MainWindow::trendRequested);
    const auto emitChartSettings = [this, trend] {
        Q_EMIT window->chartSettingsChanged(actions.chart->isChecked(), trend->span());
    };
    QObject::connect(actions.chart, &QAction::toggled, window, emitChartSettings);
    QObject::connect(trend, &TrendPanel::spanChanged, window, emitChartSettings);
    QObject::connect(actions.find, &QAction::triggered, filterBar, &FilterBar::focusSearch);
}

void WindowParts::connectWidgets()
{
    QObject::connect(quickEntry, &QuickEntryBar::saveRequested, window, [this](const EntryFields &fields) {
        pendingRequest = PendingRequest::Add;
        Q_EMIT window->addEntryRequested(fields);
    });
    QObject::connect(faultBanner, &FaultBanner::removeAllRequested, window,
                     [this] { Q_EMIT window->faultsRequested({}); });
    QObject::connect(browser, &EntryBrowser::selectionChangedOrUpdated, window, [this] {
        actions.updateForSelection(browser->table().selectedCount(), browser->availableActions());
    });
    QObject::connect(browser, &EntryBrowser::detailsRequested, window, &MainWindow::detailsRequested);
    QObject::connect(browser, &EntryBrowser::readFailed, window,
                     [this](const Error &error) { message->showError(readErrorText(error)); });
    QObject::connect(browser, &EntryBrowser::retryCauseRequested, window, &MainWindow::retryCauseRequested);
    QObject::connect(&browser->table(), &EntryTableView::badgeClicked, window, [this] {
        if (browser->conflict()) {
            entryActions->resolveConflict();
            return;
        }
        hasDetailsPreference = true;
        actions.syncDetails->setChecked(true);
    });
}

/// What the desktop shows of the program beside its window.
void WindowParts::connectDesktopIntegration()
{
    QObject::connect(tray, &TrayIcon::openRequested, window, &MainWindow::showAndActivate);
    QObject::connect(notifications, &NotificationPolicy::notificationChanged, window,
                     &MainWindow::notificationChanged);
    QObject::connect(actions.notifications, &QAction::toggled, notifications,
                     &NotificationPolicy::setEnabled);
    for (const QAction *setting : {actions.notifications, actions.keepRunning})
        QObject::connect(setting, &QAction::triggered, window, &MainWindow::uiStateChanged);
    QObject::connect(qGuiApp, &QGuiApplication::commitDataRequest, window, [this] {
        isSessionEnding = true;
        // Nobody tells when another program has kept it from ending.
        QTimer::singleShot(std::chrono::minutes(1), window, [this] { isSessionEnding = false; });
    });
}

void WindowParts::connectEntryActions()
{
    QObject::connect(entryActions, &EntryActions::resolveRequested, window,
                     [this](const ConflictResolution &resolution) {
                         pendingRequest = PendingRequest::Resolve;
                         Q_EMIT window->resolveRequested(resolution);
                     });
    QObject::connect(entryActions, &EntryActions::restoreRequested, window, &MainWindow::editEntryRequested);
    QObject::connect(entryActions, &EntryActions::deleteRequested, window,
                     &MainWindow::deleteEntriesRequested);
    QObject::connect(entryActions, &EntryActions::retryRequested, window, &MainWindow::retryRequested);
    QObject::connect(entryActions, &EntryActions::undoDeletionRequested, window,
                     &MainWindow::undoDeletionRequested);
    QObject::connect(entryActions, &EntryActions::sendAsNewRequested, window,
                     &MainWindow::sendAsNewRequested);
    QObject::connect(entryActions, &EntryActions::discardRequested, window, &MainWindow::discardRequested);
    QObject::connect(entryActions, &EntryActions::pasteRequested, importExport,
                     &ImportExportController::importText);
    QObject::connect(entryActions, &EntryActions::failed, message, &InlineMessage::showError);
}

void WindowParts::connectDialogs()
{
    QObject::connect(importExport, &ImportExportController::idle, window,
                     [this] { dismissOutdatedConfirmation(); });
    QObject::connect(importExport, &ImportExportController::succeeded, message, &InlineMessage::showSuccess);
    QObject::connect(importExport, &ImportExportController::failed, message, &InlineMessage::showError);
    QObject::connect(dialogs, &DialogController::editEntryRequested, window, [this](const EntryEdit &edit) {
        pendingRequest = PendingRequest::Edit;
        Q_EMIT window->editEntryRequested(edit);
    });
    QObject::connect(dialogs, &DialogController::signInRequested, window, &MainWindow::signInRequested);
    QObject::connect(dialogs, &DialogController::signUpRequested, window, &MainWindow::signUpRequested);
    QObject::connect(dialogs, &DialogController::signInCancelled, window, &MainWindow::signInCancelled);
    QObject::connect(dialogs, &DialogController::unsyncedAccountsRequested, window,
                     &MainWindow::unsyncedAccountsRequested);
    QObject::connect(dialogs, &DialogController::trustRequested, window, &MainWindow::trustRequested);
    QObject::connect(dialogs, &DialogController::syncNowRequested, window, &MainWindow::syncNowRequested);
    QObject::connect(dialogs, &DialogController::signOutRequested, window, &MainWindow::signOutRequested);
    QObject::connect(dialogs, &DialogController::discardUnsyncedRequested, window,
                     &MainWindow::discardUnsyncedRequested);
    QObject::connect(dialogs, &DialogController::moveLocalEntriesRequested, window,
                     &MainWindow::moveLocalEntriesRequested);
    QObject::connect(dialogs, &DialogController::keepLocalEntriesRequested, window,
                     &MainWindow::keepLocalEntriesRequested);
}

void WindowParts::updateForWidth()
{
    actions.updateForWidth(window->width());
    if (!hasDetailsPreference)
        actions.syncDetails->setChecked(window->width() >= minWidthForDetails);
}

void WindowParts::updateNetworkLab()
{
    if (!lab)
        return;
    if (viewState.account.isLocalOnly())
        lab->close(); // there is no network to break
    lab->setFaults(viewState.faults);
    lab->setWorkingOffline(viewState.connection == ViewState::Connection::WorkingOffline);
}

} // namespace daybook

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
constexpr int wideWindow = 900;

void bringUp(QDialog &dialog)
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
      dialogs(new WindowDialogs(w)),
      files(new FileDialogs(w)),
      quickEntry(new QuickEntry(c)),
      signInBanner(createSignInBanner()),
      faultMark(new FaultMark),
      message(makeMessage()),
      browser(new EntryBrowser(c)),
      commands(new EntryCommands(actions, *browser, *dialogs, c, w)),
      facts(new FactsBar(c)),
      tray(new TrayIcon(actions, w)),
      notices(new Notices(w))
{
    layOut();
    connectActions();
    connectViewActions();
    connectWidgets();
    connectDesktop();
    connectCommands();
    connectDialogs();
    adaptToWidth();
}

Banner *WindowParts::createSignInBanner() const
{
    QLabel *label = wrappingLabel();
    label->setText(MainWindow::tr(
        "Your session has ended. Changes are saved on this computer and will be synced after you sign in."));
    auto *button = new QPushButton(MainWindow::tr("Sign In…"));
    button->setObjectName(QStringLiteral("signInAgainButton"));
    QObject::connect(button, &QPushButton::clicked, actions.signIn, &QAction::trigger);
    auto *banner = new Banner;
    banner->setupUi(QLatin1StringView("sign-in"), label, button);
    return banner;
}

/// Before anybody else hears of an action, who may have something to say about it.
MessageLine *WindowParts::makeMessage()
{
    for (const QAction *action : window->findChildren<QAction *>())
        QObject::connect(action, &QAction::triggered, window, [this] { forgetMessage(); });
    return new MessageLine(MessageLine::Closing::ByPerson);
}

/// It is about what was done last. Why nothing is synced stays for as long as that is so.
void WindowParts::forgetMessage()
{
    if (message->text() != syncFailure)
        message->clear();
}

void WindowParts::layOut()
{
    window->setWindowTitle(MainWindow::tr("Daybook"));
    window->setWindowIcon(programIcon());
    window->setContextMenuPolicy(Qt::NoContextMenu); // the tool bar is not to be lost by a slip
    auto *middle = new QWidget;
    auto *column = new QVBoxLayout(middle);
    column->addWidget(quickEntry);
    column->addWidget(signInBanner);
    column->addWidget(faultMark);
    column->addWidget(message);
    column->addWidget(browser, 1);
    window->setCentralWidget(middle);
    window->statusBar()->addWidget(facts, 1);
    const int titleBar = window->style()->pixelMetric(QStyle::PM_TitleBarHeight);
    window->resize(QSize(960, 640).boundedTo(window->screen()->availableSize() - QSize(0, titleBar)));

    browser->table().addActions({actions.edit, actions.remove, actions.undoDeletion, actions.copyEntries,
                                 actions.pasteEntries, actions.decide, actions.retry, actions.sendAsNew,
                                 actions.discard, actions.copyDetails, actions.why});
    // Keys for the list are keys of the list: Del in a field deletes a character there.
    actions.edit->setShortcutContext(Qt::WidgetShortcut);
    actions.remove->setShortcutContext(Qt::WidgetShortcut);
    actions.copyEntries->setShortcutContext(Qt::WidgetShortcut);
    actions.pasteEntries->setShortcutContext(Qt::WidgetShortcut);
    actions.columns->addActions(browser->table().columns().actions());
    for (QLineEdit *line : middle->findChildren<QLineEdit *>())
        line->installEventFilter(window);
    quickEntry->setFocus();
}

void WindowParts::connectActions()
{
    QObject::connect(actions.newEntry, &QAction::triggered, quickEntry,
                     [this] { quickEntry->setFocus(Qt::ShortcutFocusReason); });
    QObject::connect(actions.importEntries, &QAction::triggered, files, &FileDialogs::askForImport);
    QObject::connect(actions.exportEntries, &QAction::triggered, window,
                     [this] { files->askForExport(known.account.username); });
    QObject::connect(actions.quit, &QAction::triggered, window, [this] { quit(); });
    QObject::connect(actions.undo, &QAction::triggered, window, &MainWindow::undoRequested);
    QObject::connect(actions.redo, &QAction::triggered, window, &MainWindow::redoRequested);
    QObject::connect(actions.syncNow, &QAction::triggered, window, [this] {
        if (known.connection == WindowFacts::Connection::SignInAgain)
            signIn(known.account);
        else
            Q_EMIT window->syncNowRequested();
    });
    QObject::connect(actions.workOffline, &QAction::triggered, window, &MainWindow::workOfflineRequested);
    QObject::connect(actions.networkLab, &QAction::triggered, window,
                     [this] { bringUp(window->networkLab()); });
    QObject::connect(actions.diagnostics, &QAction::triggered, window,
                     [this] { bringUp(window->diagnostics()); });
    QObject::connect(actions.signIn, &QAction::triggered, window, [this] { signIn(known.account); });
    QObject::connect(actions.switchAccount, &QAction::triggered, window, [this] { signIn({}); });
    QObject::connect(actions.signOut, &QAction::triggered, window, [this] { signOut(); });
    QObject::connect(actions.adoptEntries, &QAction::triggered, window,
                     [this] { dialogs->askAboutLocalEntries(known.account, known.localEntries, true); });
    QObject::connect(actions.certificate, &QAction::triggered, window,
                     [this] { dialogs->askAboutCertificate(known.untrusted.value()); });
    QObject::connect(actions.about, &QAction::triggered, window, [this] {
        dialogs->tell(
            MainWindow::tr("Daybook %1").arg(QStringLiteral(DAYBOOK_VERSION)),
            MainWindow::tr("Numbers with a time, with or without a network, never lost and never twice."));
    });
    for (const Theme theme : {Theme::System, Theme::Light, Theme::Dark})
        QObject::connect(actions.ofTheme(theme), &QAction::triggered, window,
                         [this, theme] { Q_EMIT window->themeChosen(theme); });
    for (const Language language : {Language::System, Language::English, Language::Korean})
        QObject::connect(actions.ofLanguage(language), &QAction::triggered, window, [this, language] {
            Q_EMIT window->languageChosen(language);
            dialogs->tell(nextStartText(language), {});
        });
}

void WindowParts::connectViewActions()
{
    FilterBar *filters = &browser->filters();
    using Sync = EntryFilter::Sync;
    for (const Sync sync : {Sync::All, Sync::NotSynced, Sync::NeedsAttention, Sync::Conflicts})
        QObject::connect(actions.ofFilter(sync), &QAction::triggered, filters,
                         [filters, sync] { filters->setSync(sync); });
    QObject::connect(filters, &FilterBar::filterChanged, window, [this](const EntryFilter &filter) {
        forgetMessage();
        actions.ofFilter(filter.sync)->setChecked(true);
    });
    QObject::connect(actions.why, &QAction::triggered, window, [this] { isWhyChosen = true; });
    QObject::connect(actions.why, &QAction::toggled, browser, &EntryBrowser::setWhyVisible);
    TrendPanel *trend = &browser->trend();
    QObject::connect(actions.chart, &QAction::toggled, trend, &QWidget::setVisible);
    QObject::connect(trend, &TrendPanel::trendRequested, window, &MainWindow::trendRequested);
    const auto tellChart = [this, trend] {
        Q_EMIT window->chartChosen(actions.chart->isChecked(), trend->span());
    };
    QObject::connect(actions.chart, &QAction::toggled, window, tellChart);
    QObject::connect(trend, &TrendPanel::spanChanged, window, tellChart);
    QObject::connect(actions.find, &QAction::triggered, filters, &FilterBar::focusSearch);
}

void WindowParts::connectWidgets()
{
    QObject::connect(quickEntry, &QuickEntry::saveRequested, window, [this](const EntryFields &fields) {
        asked = Asked::Add;
        Q_EMIT window->addEntryRequested(fields);
    });
    QObject::connect(faultMark, &FaultMark::endRequested, window,
                     [this] { Q_EMIT window->faultsRequested({}); });
    QObject::connect(browser, &EntryBrowser::selectionChangedOrUpdated, window, [this] {
        actions.adaptToSelection(browser->table().selectedCount(), browser->choices());
    });
    QObject::connect(browser, &EntryBrowser::detailsRequested, window, &MainWindow::detailsRequested);
    QObject::connect(browser, &EntryBrowser::readFailed, window,
                     [this](const Error &error) { message->show(readErrorText(error)); });
    QObject::connect(browser, &EntryBrowser::retryCauseRequested, window, &MainWindow::retryCauseRequested);
    QObject::connect(&browser->table(), &EntryTable::whyRequested, window, [this] {
        if (browser->conflict()) {
            commands->decide();
            return;
        }
        isWhyChosen = true;
        actions.why->setChecked(true);
    });
}

/// What the desktop shows of the program beside its window.
void WindowParts::connectDesktop()
{
    QObject::connect(tray, &TrayIcon::openRequested, window, &MainWindow::bringUp);
    QObject::connect(notices, &Notices::noticeChanged, window, &MainWindow::noticeChanged);
    QObject::connect(actions.notify, &QAction::toggled, notices, &Notices::setEnabled);
    for (const QAction *setting : {actions.notify, actions.keepRunning})
        QObject::connect(setting, &QAction::triggered, window, &MainWindow::arranged);
    QObject::connect(qGuiApp, &QGuiApplication::commitDataRequest, window, [this] {
        isSessionEnding = true;
        // Nobody tells when another program has kept it from ending.
        QTimer::singleShot(std::chrono::minutes(1), window, [this] { isSessionEnding = false; });
    });
}

void WindowParts::connectCommands()
{
    QObject::connect(commands, &EntryCommands::decisionRequested, window,
                     [this](const ConflictDecision &decision) {
                         asked = Asked::Decide;
                         Q_EMIT window->decisionRequested(decision);
                     });
    QObject::connect(commands, &EntryCommands::putBackRequested, window, &MainWindow::editEntryRequested);
    QObject::connect(commands, &EntryCommands::deleteRequested, window, &MainWindow::deleteEntriesRequested);
    QObject::connect(commands, &EntryCommands::retryRequested, window, &MainWindow::retryRequested);
    QObject::connect(commands, &EntryCommands::undoDeletionRequested, window,
                     &MainWindow::undoDeletionRequested);
    QObject::connect(commands, &EntryCommands::sendAsNewRequested, window, &MainWindow::sendAsNewRequested);
    QObject::connect(commands, &EntryCommands::discardRequested, window, &MainWindow::discardRequested);
    QObject::connect(commands, &EntryCommands::pasteRequested, files, &FileDialogs::importRows);
    QObject::connect(commands, &EntryCommands::declined, message, &MessageLine::show);
}

void WindowParts::connectDialogs()
{
    QObject::connect(files, &FileDialogs::idle, window, [this] { withdrawLeaveQuestion(); });
    QObject::connect(files, &FileDialogs::done, message, &MessageLine::showDone);
    QObject::connect(files, &FileDialogs::failed, message, &MessageLine::show);
    QObject::connect(dialogs, &WindowDialogs::editEntryRequested, window, [this](const EntryEdit &edit) {
        asked = Asked::Edit;
        Q_EMIT window->editEntryRequested(edit);
    });
    QObject::connect(dialogs, &WindowDialogs::signInRequested, window, &MainWindow::signInRequested);
    QObject::connect(dialogs, &WindowDialogs::signUpRequested, window, &MainWindow::signUpRequested);
    QObject::connect(dialogs, &WindowDialogs::signInCancelled, window, &MainWindow::signInCancelled);
    QObject::connect(dialogs, &WindowDialogs::keptWorkRequested, window, &MainWindow::keptWorkRequested);
    QObject::connect(dialogs, &WindowDialogs::trustRequested, window, &MainWindow::trustRequested);
    QObject::connect(dialogs, &WindowDialogs::syncNowRequested, window, &MainWindow::syncNowRequested);
    QObject::connect(dialogs, &WindowDialogs::signOutRequested, window, &MainWindow::signOutRequested);
    QObject::connect(dialogs, &WindowDialogs::removeUnsyncedRequested, window,
                     &MainWindow::removeUnsyncedRequested);
    QObject::connect(dialogs, &WindowDialogs::adoptLocalEntriesRequested, window,
                     &MainWindow::adoptLocalEntriesRequested);
    QObject::connect(dialogs, &WindowDialogs::keepLocalEntriesApartRequested, window,
                     &MainWindow::keepLocalEntriesApartRequested);
}

void WindowParts::adaptToWidth()
{
    actions.adaptToWidth(window->width());
    if (!isWhyChosen)
        actions.why->setChecked(window->width() >= wideWindow);
}

void WindowParts::tellLab()
{
    if (!lab)
        return;
    if (known.account.isLocalOnly())
        lab->close(); // there is no network to break
    lab->setFaults(known.faults);
    lab->setWorkingOffline(known.connection == WindowFacts::Connection::WorkingOffline);
}

} // namespace daybook

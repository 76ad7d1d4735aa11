#include "ui/mainwindow/mainwindowactions.h"

#include "ui/presentation/themedicon.h"

#include <QAction>
#include <QActionGroup>
#include <QCoreApplication>
#include <QMainWindow>
#include <QMenuBar>
#include <QToolBar>

namespace daybook {

namespace {

/// The translation context of this file.
struct Menus
{
    Q_DECLARE_TR_FUNCTIONS(Menus)
};

QAction *createAction(QMainWindow *window, const char *icon, const QString &text, const QString &toolTip,
                      const QKeySequence &shortcut = {})
{
    auto *action = new QAction(text, window);
    if (*icon)
        action->setIcon(themedIcon(QLatin1StringView(icon)));
    action->setShortcut(shortcut);
    const QString shortcutText = shortcut.toString(QKeySequence::NativeText);
    action->setToolTip(shortcutText.isEmpty() ? toolTip
                                              : QStringLiteral("%1 (%2)").arg(toolTip, shortcutText));
    return action;
}

/// One of several, of which one is always chosen.
template<size_t count>
std::array<QAction *, count> createExclusiveActions(QMainWindow *window,
                                                    const std::array<const char *, count> &texts)
{
    auto *group = new QActionGroup(window);
    std::array<QAction *, count> actions;
    for (size_t i = 0; i < count; ++i) {
        actions[i] = group->addAction(Menus::tr(texts[i]));
        actions[i]->setCheckable(true);
    }
    actions.front()->setChecked(true);
    return actions;
}

constexpr std::array filterTexts = {
    QT_TRANSLATE_NOOP("Menus", "&All entries"), QT_TRANSLATE_NOOP("Menus", "&Not synced"),
    QT_TRANSLATE_NOOP("Menus", "Needs attent&ion"), QT_TRANSLATE_NOOP("Menus", "&Conflicts")};
constexpr std::array themeTexts = {QT_TRANSLATE_NOOP("Menus", "As the &system"),
                                   QT_TRANSLATE_NOOP("Menus", "&Light"), QT_TRANSLATE_NOOP("Menus", "&Dark")};
/// Each calls itself by its own name.
constexpr std::array languageTexts = {QT_TRANSLATE_NOOP("Menus", "As the &system"), "&English", "한국어(&K)"};

} // namespace

QString undoText(const std::optional<MutationKind> &kind)
{
    if (!kind)
        return Menus::tr("&Undo");
    switch (*kind) {
    case MutationKind::Add: return Menus::tr("&Undo adding");
    case MutationKind::Edit: return Menus::tr("&Undo editing");
    case MutationKind::Import: return Menus::tr("&Undo importing");
    case MutationKind::Delete: break;
    }
    return Menus::tr("&Undo deleting");
}

QString redoText(const std::optional<MutationKind> &kind)
{
    if (!kind)
        return Menus::tr("&Redo");
    switch (*kind) {
    case MutationKind::Add: return Menus::tr("&Redo adding");
    case MutationKind::Edit: return Menus::tr("&Redo editing");
    case MutationKind::Import: return Menus::tr("&Redo importing");
    case MutationKind::Delete: break;
    }
    return Menus::tr("&Redo deleting");
}

MainWindowActions::MainWindowActions(QMainWindow *window)
    : newEntry(createAction(window, "add", Menus::tr("&New entry"),
                            Menus::tr("Go to the line for a new entry"), QKeySequence::New)),
      importEntries(createAction(window, "", Menus::tr("&Import…"),
                                 Menus::tr("Add the entries of a table or of an export"),
                                 Qt::CTRL | Qt::SHIFT | Qt::Key_I)),
      exportEntries(createAction(window, "", Menus::tr("&Export…"), Menus::tr("Write all entries to a file"),
                                 Qt::CTRL | Qt::SHIFT | Qt::Key_E)),
      quit(createAction(window, "", Menus::tr("&Quit"), Menus::tr("Quit Daybook; nothing is lost"),
                        Qt::CTRL | Qt::Key_Q)),
      keepRunning(createAction(window, "", Menus::tr("&Keep running in the tray"),
                               Menus::tr("Closing the window then does not quit Daybook"))),
      undo(createAction(window, "undo", undoText({}), Menus::tr("Take back what you did last"),
                        Qt::CTRL | Qt::Key_Z)),
      redo(createAction(window, "redo", redoText({}), Menus::tr("Do again what you took back"),
                        Qt::CTRL | Qt::SHIFT | Qt::Key_Z)),
      copyEntries(createAction(window, "copy", Menus::tr("&Copy entries"),
                               Menus::tr("Copy the selected entries as rows for a spreadsheet"),
                               QKeySequence::Copy)),
      pasteEntries(createAction(window, "", Menus::tr("&Paste entries…"),
                                Menus::tr("Look through copied rows and add them as entries"),
                                QKeySequence::Paste)),
      find(createAction(window, "search", Menus::tr("&Find"), Menus::tr("Search categories and notes"),
                        QKeySequence::Find)),
      edit(createAction(window, "edit", Menus::tr("&Edit…"), Menus::tr("Edit the selected entry"),
                        Qt::Key_F2)),
      remove(createAction(window, "delete", Menus::tr("&Delete"), Menus::tr("Delete the selected entries"),
                          QKeySequence::Delete)),
      undoDeletion(
          createAction(window, "undo", Menus::tr("&Undo Deletion"), Menus::tr("Restore the deleted entry"))),
      resolveConflict(createAction(window, "conflict", Menus::tr("De&cide conflict…"),
                                   Menus::tr("See both sides of a conflict and choose what stays"),
                                   Qt::CTRL | Qt::Key_J)),
      retry(createAction(window, "sync-now", Menus::tr("&Retry now"),
                         Menus::tr("Send the change once more, now"), Qt::CTRL | Qt::Key_R)),
      sendAsNew(createAction(window, "send-as-new", Menus::tr("&Send as new"),
                             Menus::tr("Send what is shown here as a new change"),
                             Qt::CTRL | Qt::SHIFT | Qt::Key_N)),
      discard(createAction(window, "discard", Menus::tr("D&iscard this change…"),
                           Menus::tr("Give up the change the server did not take"), Qt::CTRL | Qt::Key_D)),
      copyDetails(
          createAction(window, "copy", Menus::tr("Copy detai&ls"),
                       Menus::tr("Copy all that is known about syncing this entry, without its contents"),
                       Qt::CTRL | Qt::SHIFT | Qt::Key_C)),
      syncDetails(createAction(window, "why", Menus::tr("&Why? panel"),
                               Menus::tr("Show why the entry is, or is not, synced"), Qt::Key_F4)),
      chart(createAction(window, "chart", Menus::tr("C&hart"),
                         Menus::tr("Show the values of a category over time"), Qt::Key_F6)),
      columnsMenu(new QMenu(Menus::tr("C&olumns"), window)),
      syncNow(createAction(window, "sync-now", Menus::tr("&Sync now"),
                           Menus::tr("End every wait and try now"), Qt::Key_F5)),
      workOffline(createAction(window, "work-offline", Menus::tr("Work &offline"),
                               Menus::tr("Send nothing until this is switched off"),
                               Qt::CTRL | Qt::SHIFT | Qt::Key_O)),
      notifications(
          createAction(window, "", Menus::tr("&Notify me"),
                       Menus::tr("Tell me when something needs me while I do not look at Daybook"))),
      networkLab(createAction(window, "faults", Menus::tr("Network &lab…"),
                              Menus::tr("Break the network on purpose, and watch what happens"),
                              Qt::CTRL | Qt::SHIFT | Qt::Key_L)),
      diagnostics(createAction(window, "diagnostics", Menus::tr("&Diagnostics…"),
                               Menus::tr("Figures of the queue and the data file, and their check"),
                               Qt::CTRL | Qt::SHIFT | Qt::Key_D)),
      signIn(createAction(window, "sign-in", Menus::tr("Sign &in…"), Menus::tr("Sign in to a sync server"))),
      signOut(createAction(window, "sign-out", Menus::tr("Sign &out…"),
                           Menus::tr("Sign out of the sync server"))),
      switchAccount(createAction(window, "", Menus::tr("S&witch account…"),
                                 Menus::tr("Sign in to another account; this one keeps what it has here"))),
      moveLocalEntries(createAction(window, "", Menus::tr("&Move earlier entries here…"),
                                    Menus::tr("Entries that belong to no account can become this one's"))),
      certificate(createAction(window, "session", Menus::tr("Server &certificate…"),
                               Menus::tr("See the certificate that is not trusted, and decide about it"))),
      about(createAction(window, "", Menus::tr("&About Daybook"), Menus::tr("What this program is"))),
      filters(createExclusiveActions(window, filterTexts)),
      themes(createExclusiveActions(window, themeTexts)),
      languages(createExclusiveActions(window, languageTexts))
{
    for (size_t i = 0; i < filters.size(); ++i)
        filters[i]->setShortcut(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + i));
    keepRunning->setCheckable(true);
    notifications->setCheckable(true);
    notifications->setChecked(true);
    workOffline->setCheckable(true);
    syncDetails->setCheckable(true);
    chart->setCheckable(true);
    quit->setMenuRole(QAction::QuitRole);
    about->setMenuRole(QAction::AboutRole);
    // Short on the tool bar, of the same width whatever they would do, and without the keys of a menu.
    syncNow->setIconText(Menus::tr("Sync now"));
    workOffline->setIconText(Menus::tr("Work offline"));
    remove->setIconText(Menus::tr("Delete"));
    chart->setIconText(Menus::tr("Chart"));
    undo->setIconText(Menus::tr("Undo"));
    redo->setIconText(Menus::tr("Redo"));
    edit->setIconText(Menus::tr("Edit"));
    syncDetails->setIconText(Menus::tr("Why?"));
    certificate->setIconText(Menus::tr("Certificate"));
    signIn->setIconText(Menus::tr("Sign in"));
    signOut->setIconText(Menus::tr("Sign out"));

    setObjectNames();
    addMenus(window);
    addToolBar(window);
}

void MainWindowActions::setObjectNames() const
{
    newEntry->setObjectName(QStringLiteral("newEntryAction"));
    importEntries->setObjectName(QStringLiteral("importEntriesAction"));
    exportEntries->setObjectName(QStringLiteral("exportEntriesAction"));
    quit->setObjectName(QStringLiteral("quitAction"));
    keepRunning->setObjectName(QStringLiteral("keepRunningAction"));
    undo->setObjectName(QStringLiteral("undoAction"));
    redo->setObjectName(QStringLiteral("redoAction"));
    copyEntries->setObjectName(QStringLiteral("copyEntriesAction"));
    pasteEntries->setObjectName(QStringLiteral("pasteEntriesAction"));
    find->setObjectName(QStringLiteral("findAction"));
    edit->setObjectName(QStringLiteral("editAction"));
    remove->setObjectName(QStringLiteral("removeAction"));
    undoDeletion->setObjectName(QStringLiteral("undoDeletionAction"));
    resolveConflict->setObjectName(QStringLiteral("decideAction"));
    retry->setObjectName(QStringLiteral("retryAction"));
    sendAsNew->setObjectName(QStringLiteral("sendAsNewAction"));
    discard->setObjectName(QStringLiteral("discardAction"));
    copyDetails->setObjectName(QStringLiteral("copyDetailsAction"));
    syncDetails->setObjectName(QStringLiteral("whyAction"));
    chart->setObjectName(QStringLiteral("chartAction"));
    syncNow->setObjectName(QStringLiteral("syncNowAction"));
    workOffline->setObjectName(QStringLiteral("workOfflineAction"));
    notifications->setObjectName(QStringLiteral("notifyAction"));
    networkLab->setObjectName(QStringLiteral("networkLabAction"));
    diagnostics->setObjectName(QStringLiteral("diagnosticsAction"));
    signIn->setObjectName(QStringLiteral("signInAction"));
    signOut->setObjectName(QStringLiteral("signOutAction"));
    switchAccount->setObjectName(QStringLiteral("switchAccountAction"));
    moveLocalEntries->setObjectName(QStringLiteral("adoptEntriesAction"));
    certificate->setObjectName(QStringLiteral("certificateAction"));
    about->setObjectName(QStringLiteral("aboutAction"));
    columnsMenu->setObjectName(QStringLiteral("columnsMenu"));
    filterAction(EntryFilter::Sync::All)->setObjectName(QStringLiteral("allFilterAction"));
    filterAction(EntryFilter::Sync::NotSynced)->setObjectName(QStringLiteral("notSyncedFilterAction"));
    filterAction(EntryFilter::Sync::NeedsAttention)
        ->setObjectName(QStringLiteral("needsAttentionFilterAction"));
    filterAction(EntryFilter::Sync::Conflicts)->setObjectName(QStringLiteral("conflictsFilterAction"));
    themeAction(Theme::System)->setObjectName(QStringLiteral("systemThemeAction"));
    themeAction(Theme::Light)->setObjectName(QStringLiteral("lightThemeAction"));
    themeAction(Theme::Dark)->setObjectName(QStringLiteral("darkThemeAction"));
    languageAction(Language::System)->setObjectName(QStringLiteral("systemLanguageAction"));
    languageAction(Language::English)->setObjectName(QStringLiteral("englishLanguageAction"));
    languageAction(Language::Korean)->setObjectName(QStringLiteral("koreanLanguageAction"));
}

void MainWindowActions::addMenus(QMainWindow *window) const
{
    const auto addMenu = [window](const QString &title, std::initializer_list<QList<QAction *>> groups) {
        QMenu *menu = window->menuBar()->addMenu(title);
        for (const QList<QAction *> &group : groups) {
            if (!menu->isEmpty())
                menu->addSeparator();
            menu->addActions(group);
        }
        return menu;
    };
    addMenu(Menus::tr("&File"), {{newEntry}, {importEntries, exportEntries}, {keepRunning, quit}});
    addMenu(Menus::tr("&Edit"), {{undo, redo}, {copyEntries, pasteEntries}, {find}});
    addMenu(Menus::tr("Ent&ry"),
            {{edit, remove, undoDeletion}, {resolveConflict, retry, sendAsNew, discard}, {copyDetails}});
    QMenu *viewMenu =
        addMenu(Menus::tr("Vie&w"), {{syncDetails, chart}, QList<QAction *>(filters.begin(), filters.end())});
    viewMenu->setObjectName(QStringLiteral("viewMenu"));
    viewMenu->addSeparator();
    viewMenu->addMenu(columnsMenu);
    viewMenu->addMenu(Menus::tr("&Theme"))->addActions(QList<QAction *>(themes.begin(), themes.end()));
    viewMenu->addMenu(Menus::tr("Lan&guage"))
        ->addActions(QList<QAction *>(languages.begin(), languages.end()));
    addMenu(Menus::tr("S&ync"), {{syncNow, workOffline}, {notifications}, {networkLab, diagnostics}});
    addMenu(Menus::tr("&Account"), {{signIn, signOut, switchAccount}, {moveLocalEntries, certificate}});
    addMenu(Menus::tr("&Help"), {{about}});
}

void MainWindowActions::addToolBar(QMainWindow *window)
{
    m_toolBar = window->addToolBar(Menus::tr("Tools"));
    m_toolBar->setObjectName(QStringLiteral("tools"));
    m_toolBar->setMovable(false);
    m_toolBar->addActions({syncNow, workOffline});
    m_toolBar->addSeparator();
    m_toolBar->addActions({edit, remove, undo, redo});
    m_toolBar->addSeparator();
    m_toolBar->addActions({syncDetails, chart});
    auto *spacer = new QWidget;
    spacer->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_toolBar->addWidget(spacer);
    m_toolBar->addActions({certificate, signIn, signOut});
}

void MainWindowActions::updateForState(const ViewState &viewState)
{
    const bool hasServer = !viewState.account.isLocalOnly();
    const bool isOffline = viewState.connection == ViewState::Connection::WorkingOffline;
    const bool needsSignIn = viewState.connection == ViewState::Connection::SignInAgain;
    syncNow->setEnabled(hasServer && !isOffline);
    workOffline->setEnabled(hasServer);
    workOffline->setChecked(isOffline);
    networkLab->setEnabled(hasServer);
    for (QAction *filter : filters)
        filter->setEnabled(hasServer);
    signIn->setVisible(!hasServer || !viewState.account.signedIn || needsSignIn);
    signOut->setVisible(hasServer);
    switchAccount->setVisible(hasServer);
    certificate->setVisible(viewState.untrustedCertificate.has_value());
    notifications->setEnabled(hasServer);
    moveLocalEntries->setVisible(hasServer && viewState.localEntryCount > 0);
    undo->setEnabled(viewState.undo.undo.has_value());
    undo->setText(undoText(viewState.undo.undo));
    redo->setEnabled(viewState.undo.redo.has_value());
    redo->setText(redoText(viewState.undo.redo));
}

void MainWindowActions::updateForSelection(int count, const std::optional<AvailableActions> &available)
{
    const bool canEdit = !available || available->canEdit;
    edit->setEnabled(count == 1 && canEdit);
    remove->setEnabled(count > 0 && canEdit);
    undoDeletion->setEnabled(available && available->canUndoDeletion);
    copyEntries->setEnabled(count > 0);
    retry->setEnabled(available && available->canRetry);
    resolveConflict->setEnabled(available && available->canResolve);
    sendAsNew->setEnabled(available && available->canResend);
    discard->setEnabled(available && available->canDiscard);
    copyDetails->setEnabled(available.has_value());
}

void MainWindowActions::updateForWidth(int width)
{
    const int minWidthForText = m_toolBar->fontMetrics().averageCharWidth() * 120;
    m_toolBar->setToolButtonStyle(width < minWidthForText ? Qt::ToolButtonIconOnly
                                                          : Qt::ToolButtonTextBesideIcon);
}

} // namespace daybook

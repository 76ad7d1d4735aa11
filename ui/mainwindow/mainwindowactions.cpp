#include "ui/mainwindow/mainwindowactions.h"

#include "ui/presentation/themedicon.h"
#include "ui/presentation/translations.h"

#include <QAction>
#include <QActionGroup>
#include <QCoreApplication>
#include <QMainWindow>
#include <QMenuBar>
#include <QToolBar>

namespace daybook {

namespace {

/// Provides the translation context.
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

/// Creates a group of mutually exclusive actions and checks the first action.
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
    QT_TRANSLATE_NOOP("Menus", "&All Entries"), QT_TRANSLATE_NOOP("Menus", "&Not Synced"),
    QT_TRANSLATE_NOOP("Menus", "Needs Attent&ion"), QT_TRANSLATE_NOOP("Menus", "&Conflicts")};
constexpr std::array themeTexts = {QT_TRANSLATE_NOOP("Menus", "&System Default"),
                                   QT_TRANSLATE_NOOP("Menus", "&Light"), QT_TRANSLATE_NOOP("Menus", "&Dark")};

QList<QAction *> createLanguageActions(QMainWindow *window)
{
    auto *group = new QActionGroup(window);
    QAction *systemAction = group->addAction(Menus::tr("&System Default"));
    systemAction->setObjectName(QStringLiteral("systemLanguageAction"));
    for (const QString &language : availableLanguages()) {
        QAction *action = group->addAction(nativeLanguageName(language));
        action->setObjectName(language + QStringLiteral("LanguageAction"));
        action->setData(language);
    }
    for (QAction *action : group->actions())
        action->setCheckable(true);
    systemAction->setChecked(true);
    return group->actions();
}

} // namespace

QString undoText(const std::optional<MutationKind> &kind)
{
    if (!kind)
        return Menus::tr("&Undo");
    switch (*kind) {
    case MutationKind::Add: return Menus::tr("&Undo Add");
    case MutationKind::Edit: return Menus::tr("&Undo Edit");
    case MutationKind::Import: return Menus::tr("&Undo Import");
    case MutationKind::Delete: break;
    }
    return Menus::tr("&Undo Delete");
}

QString redoText(const std::optional<MutationKind> &kind)
{
    if (!kind)
        return Menus::tr("&Redo");
    switch (*kind) {
    case MutationKind::Add: return Menus::tr("&Redo Add");
    case MutationKind::Edit: return Menus::tr("&Redo Edit");
    case MutationKind::Import: return Menus::tr("&Redo Import");
    case MutationKind::Delete: break;
    }
    return Menus::tr("&Redo Delete");
}

MainWindowActions::MainWindowActions(QMainWindow *window)
    : newEntry(createAction(window, "add", Menus::tr("&New Entry"), Menus::tr("Enter a new value"),
                            QKeySequence::New)),
      importEntries(createAction(window, "", Menus::tr("&Import…"),
                                 Menus::tr("Import entries from a CSV or JSON file"),
                                 Qt::CTRL | Qt::SHIFT | Qt::Key_I)),
      exportEntries(createAction(window, "", Menus::tr("&Export…"), Menus::tr("Export all entries to a file"),
                                 Qt::CTRL | Qt::SHIFT | Qt::Key_E)),
      backUp(createAction(window, "", Menus::tr("&Back Up…"),
                          Menus::tr("Save a backup of the current account"))),
      restore(createAction(window, "", Menus::tr("&Restore…"),
                           Menus::tr("Restore entries from a backup or snapshot"))),
      quit(createAction(window, "", Menus::tr("&Quit"), Menus::tr("Quit Daybook"), Qt::CTRL | Qt::Key_Q)),
      keepRunning(createAction(window, "", Menus::tr("&Keep Running in System Tray"),
                               Menus::tr("Keep Daybook running when the window is closed"))),
      undo(createAction(window, "undo", undoText({}), Menus::tr("Undo the last action"),
                        Qt::CTRL | Qt::Key_Z)),
      redo(createAction(window, "redo", redoText({}), Menus::tr("Redo the last undone action"),
                        Qt::CTRL | Qt::SHIFT | Qt::Key_Z)),
      copyEntries(createAction(window, "copy", Menus::tr("&Copy Entries"),
                               Menus::tr("Copy the selected entries as rows for a spreadsheet"),
                               QKeySequence::Copy)),
      pasteEntries(createAction(window, "", Menus::tr("&Paste Entries…"),
                                Menus::tr("Preview the rows on the clipboard and import them"),
                                QKeySequence::Paste)),
      find(createAction(window, "search", Menus::tr("&Find"), Menus::tr("Search categories and notes"),
                        QKeySequence::Find)),
      edit(createAction(window, "edit", Menus::tr("&Edit…"), Menus::tr("Edit the selected entry"),
                        Qt::Key_F2)),
      remove(createAction(window, "delete", Menus::tr("&Delete"), Menus::tr("Delete the selected entries"),
                          QKeySequence::Delete)),
      undoDeletion(
          createAction(window, "undo", Menus::tr("&Undo Deletion"), Menus::tr("Restore the deleted entry"))),
      resolveConflict(createAction(window, "conflict", Menus::tr("Resolve &Conflict…"),
                                   Menus::tr("Compare both versions and choose which to keep"),
                                   Qt::CTRL | Qt::Key_J)),
      retry(createAction(window, "sync-now", Menus::tr("&Retry Now"),
                         Menus::tr("Send the change immediately"), Qt::CTRL | Qt::Key_R)),
      sendAsNew(createAction(window, "send-as-new", Menus::tr("&Send as New"),
                             Menus::tr("Send the entry again as a new operation"),
                             Qt::CTRL | Qt::SHIFT | Qt::Key_N)),
      discard(createAction(window, "discard", Menus::tr("D&iscard Change…"),
                           Menus::tr("Discard the unsynced change"), Qt::CTRL | Qt::Key_D)),
      copyDetails(
          createAction(window, "copy", Menus::tr("Copy Detai&ls"),
                       Menus::tr("Copy IDs, times and error codes, without the contents of the entry"),
                       Qt::CTRL | Qt::SHIFT | Qt::Key_C)),
      syncDetails(createAction(window, "question", Menus::tr("Sync &Details"),
                               Menus::tr("Show the sync state and history of the selected entry"),
                               Qt::Key_F4)),
      chart(createAction(window, "chart", Menus::tr("C&hart"),
                         Menus::tr("Show the values of a category over time"), Qt::Key_F6)),
      columnsMenu(new QMenu(Menus::tr("C&olumns"), window)),
      syncNow(createAction(window, "sync-now", Menus::tr("&Sync Now"),
                           Menus::tr("Send and receive changes immediately"), Qt::Key_F5)),
      workOffline(createAction(window, "work-offline", Menus::tr("Work &Offline"),
                               Menus::tr("Stop syncing until this option is turned off"),
                               Qt::CTRL | Qt::SHIFT | Qt::Key_O)),
      notifications(
          createAction(window, "", Menus::tr("Show &Notifications"),
                       Menus::tr("Show a desktop notification when a sync problem needs attention"))),
      compareWithServer(createAction(window, "verify", Menus::tr("&Compare with Server…"),
                                     Menus::tr("Check that the server has all synced entries"))),
      networkLab(createAction(window, "faults", Menus::tr("Network &Lab…"),
                              Menus::tr("Simulate network faults to test syncing"),
                              Qt::CTRL | Qt::SHIFT | Qt::Key_L)),
      diagnostics(createAction(window, "diagnostics", Menus::tr("&Diagnostics…"),
                               Menus::tr("Show sync statistics and check the database"),
                               Qt::CTRL | Qt::SHIFT | Qt::Key_D)),
      signIn(createAction(window, "sign-in", Menus::tr("Sign &In…"), Menus::tr("Sign in to a sync server"))),
      signOut(createAction(window, "sign-out", Menus::tr("Sign &Out…"),
                           Menus::tr("Sign out of the sync server"))),
      switchAccount(createAction(
          window, "", Menus::tr("S&witch Account…"),
          Menus::tr("Sign in to another account and keep the data of this account on this device"))),
      changeServer(createAction(window, "", Menus::tr("Change Server &Address…"),
                                Menus::tr("Keep syncing this account after its server has moved"))),
      moveLocalEntries(createAction(
          window, "", Menus::tr("&Move Local Entries to Account…"),
          Menus::tr("Move entries that have no account, or whose account was replaced, to this account"))),
      certificate(createAction(window, "session", Menus::tr("Server &Certificate…"),
                               Menus::tr("Review the untrusted server certificate"))),
      about(createAction(window, "", Menus::tr("&About Daybook"), Menus::tr("Show the version of Daybook"))),
      filters(createExclusiveActions(window, filterTexts)),
      themes(createExclusiveActions(window, themeTexts)),
      languages(createLanguageActions(window))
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
    // Toolbar labels are short and constant. They omit the "(&X)" mnemonic suffix that some translations use.
    syncNow->setIconText(Menus::tr("Sync Now"));
    workOffline->setIconText(Menus::tr("Work Offline"));
    remove->setIconText(Menus::tr("Delete"));
    chart->setIconText(Menus::tr("Chart"));
    undo->setIconText(Menus::tr("Undo"));
    redo->setIconText(Menus::tr("Redo"));
    edit->setIconText(Menus::tr("Edit"));
    syncDetails->setIconText(Menus::tr("Details"));
    certificate->setIconText(Menus::tr("Certificate"));
    signIn->setIconText(Menus::tr("Sign In"));
    signOut->setIconText(Menus::tr("Sign Out"));

    setObjectNames();
    addMenus(window);
    addToolBar(window);
}

void MainWindowActions::setObjectNames() const
{
    newEntry->setObjectName(QStringLiteral("newEntryAction"));
    importEntries->setObjectName(QStringLiteral("importEntriesAction"));
    exportEntries->setObjectName(QStringLiteral("exportEntriesAction"));
    backUp->setObjectName(QStringLiteral("backUpAction"));
    restore->setObjectName(QStringLiteral("restoreAction"));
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
    resolveConflict->setObjectName(QStringLiteral("resolveConflictAction"));
    retry->setObjectName(QStringLiteral("retryAction"));
    sendAsNew->setObjectName(QStringLiteral("sendAsNewAction"));
    discard->setObjectName(QStringLiteral("discardAction"));
    copyDetails->setObjectName(QStringLiteral("copyDetailsAction"));
    syncDetails->setObjectName(QStringLiteral("syncDetailsAction"));
    chart->setObjectName(QStringLiteral("chartAction"));
    syncNow->setObjectName(QStringLiteral("syncNowAction"));
    workOffline->setObjectName(QStringLiteral("workOfflineAction"));
    notifications->setObjectName(QStringLiteral("notificationsAction"));
    compareWithServer->setObjectName(QStringLiteral("compareWithServerAction"));
    networkLab->setObjectName(QStringLiteral("networkLabAction"));
    diagnostics->setObjectName(QStringLiteral("diagnosticsAction"));
    signIn->setObjectName(QStringLiteral("signInAction"));
    signOut->setObjectName(QStringLiteral("signOutAction"));
    switchAccount->setObjectName(QStringLiteral("switchAccountAction"));
    changeServer->setObjectName(QStringLiteral("changeServerAction"));
    moveLocalEntries->setObjectName(QStringLiteral("moveLocalEntriesAction"));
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
}

QAction *MainWindowActions::languageAction(const QString &language) const
{
    for (QAction *action : languages) {
        if (action->data().toString() == language)
            return action;
    }
    return languages.first();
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
    addMenu(Menus::tr("&File"),
            {{newEntry}, {importEntries, exportEntries}, {backUp, restore}, {keepRunning, quit}});
    addMenu(Menus::tr("&Edit"), {{undo, redo}, {copyEntries, pasteEntries}, {find}});
    addMenu(Menus::tr("Ent&ry"),
            {{edit, remove, undoDeletion}, {resolveConflict, retry, sendAsNew, discard}, {copyDetails}});
    QMenu *viewMenu =
        addMenu(Menus::tr("Vie&w"), {{syncDetails, chart}, QList<QAction *>(filters.begin(), filters.end())});
    viewMenu->setObjectName(QStringLiteral("viewMenu"));
    viewMenu->addSeparator();
    viewMenu->addMenu(columnsMenu);
    viewMenu->addMenu(Menus::tr("&Theme"))->addActions(QList<QAction *>(themes.begin(), themes.end()));
    viewMenu->addMenu(Menus::tr("Lan&guage"))->addActions(languages);
    addMenu(Menus::tr("S&ync"),
            {{syncNow, workOffline}, {notifications}, {compareWithServer, networkLab, diagnostics}});
    addMenu(Menus::tr("&Account"),
            {{signIn, signOut, switchAccount}, {moveLocalEntries, changeServer, certificate}});
    addMenu(Menus::tr("&Help"), {{about}});
}

void MainWindowActions::addToolBar(QMainWindow *window)
{
    m_toolBar = window->addToolBar(Menus::tr("Main Toolbar"));
    m_toolBar->setObjectName(QStringLiteral("mainToolBar"));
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
    const bool needsSignIn = viewState.connection == ViewState::Connection::SignInNeeded;
    syncNow->setEnabled(hasServer && !isOffline);
    workOffline->setEnabled(hasServer);
    workOffline->setChecked(isOffline);
    compareWithServer->setEnabled(hasServer && !isOffline);
    networkLab->setEnabled(hasServer);
    for (QAction *filter : filters)
        filter->setEnabled(hasServer);
    signIn->setVisible(!hasServer || !viewState.account.signedIn || needsSignIn);
    signOut->setVisible(hasServer);
    switchAccount->setVisible(hasServer);
    changeServer->setVisible(hasServer);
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
    const bool isLostDeletion = available && available->isLostDeletion;
    retry->setText(isLostDeletion ? Menus::tr("Delete &Again") : Menus::tr("&Retry Now"));
    discard->setText(isLostDeletion ? Menus::tr("&Keep Entry") : Menus::tr("D&iscard Change…"));
}

void MainWindowActions::updateForWidth(int width)
{
    const int minWidthForText = m_toolBar->fontMetrics().averageCharWidth() * 120;
    m_toolBar->setToolButtonStyle(width < minWidthForText ? Qt::ToolButtonIconOnly
                                                          : Qt::ToolButtonTextBesideIcon);
}

} // namespace daybook

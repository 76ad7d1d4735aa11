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

QAction *action(QMainWindow *window, const char *icon, const QString &text, const QString &hint,
                const QKeySequence &shortcut = {})
{
    auto *made = new QAction(text, window);
    if (*icon)
        made->setIcon(glyph(QLatin1StringView(icon)));
    made->setShortcut(shortcut);
    const QString keys = shortcut.toString(QKeySequence::NativeText);
    made->setToolTip(keys.isEmpty() ? hint : QStringLiteral("%1 (%2)").arg(hint, keys));
    return made;
}

/// One of several, of which one is always chosen.
template<size_t count>
std::array<QAction *, count> choices(QMainWindow *window, const std::array<const char *, count> &texts)
{
    auto *group = new QActionGroup(window);
    std::array<QAction *, count> made;
    for (size_t i = 0; i < count; ++i) {
        made[i] = group->addAction(Menus::tr(texts[i]));
        made[i]->setCheckable(true);
    }
    made.front()->setChecked(true);
    return made;
}

constexpr std::array filterTexts = {
    QT_TRANSLATE_NOOP("Menus", "&All entries"), QT_TRANSLATE_NOOP("Menus", "&Not synced"),
    QT_TRANSLATE_NOOP("Menus", "Needs attent&ion"), QT_TRANSLATE_NOOP("Menus", "&Conflicts")};
constexpr std::array themeTexts = {QT_TRANSLATE_NOOP("Menus", "As the &system"),
                                   QT_TRANSLATE_NOOP("Menus", "&Light"), QT_TRANSLATE_NOOP("Menus", "&Dark")};
/// Each calls itself by its own name.
constexpr std::array languageTexts = {QT_TRANSLATE_NOOP("Menus", "As the &system"), "&English", "한국어(&K)"};

} // namespace

QString undoText(const std::optional<IntentKind> &kind)
{
    if (!kind)
        return Menus::tr("&Undo");
    switch (*kind) {
    case IntentKind::Add: return Menus::tr("&Undo adding");
    case IntentKind::Edit: return Menus::tr("&Undo editing");
    case IntentKind::Import: return Menus::tr("&Undo importing");
    case IntentKind::Delete: break;
    }
    return Menus::tr("&Undo deleting");
}

QString redoText(const std::optional<IntentKind> &kind)
{
    if (!kind)
        return Menus::tr("&Redo");
    switch (*kind) {
    case IntentKind::Add: return Menus::tr("&Redo adding");
    case IntentKind::Edit: return Menus::tr("&Redo editing");
    case IntentKind::Import: return Menus::tr("&Redo importing");
    case IntentKind::Delete: break;
    }
    return Menus::tr("&Redo deleting");
}

WindowActions::WindowActions(QMainWindow *window)
    : newEntry(action(window, "add", Menus::tr("&New entry"), Menus::tr("Go to the line for a new entry"),
                      QKeySequence::New)),
      importEntries(action(window, "", Menus::tr("&Import…"),
                           Menus::tr("Add the entries of a table or of an export"),
                           Qt::CTRL | Qt::SHIFT | Qt::Key_I)),
      exportEntries(action(window, "", Menus::tr("&Export…"), Menus::tr("Write all entries to a file"),
                           Qt::CTRL | Qt::SHIFT | Qt::Key_E)),
      quit(action(window, "", Menus::tr("&Quit"), Menus::tr("Quit Daybook; nothing is lost"),
                  Qt::CTRL | Qt::Key_Q)),
      keepRunning(action(window, "", Menus::tr("&Keep running in the tray"),
                         Menus::tr("Closing the window then does not quit Daybook"))),
      undo(action(window, "undo", undoText({}), Menus::tr("Take back what you did last"),
                  Qt::CTRL | Qt::Key_Z)),
      redo(action(window, "redo", redoText({}), Menus::tr("Do again what you took back"),
                  Qt::CTRL | Qt::SHIFT | Qt::Key_Z)),
      copyEntries(action(window, "copy", Menus::tr("&Copy entries"),
                         Menus::tr("Copy the selected entries as rows for a spreadsheet"),
                         QKeySequence::Copy)),
      pasteEntries(action(window, "", Menus::tr("&Paste entries…"),
                          Menus::tr("Look through copied rows and add them as entries"),
                          QKeySequence::Paste)),
      find(action(window, "search", Menus::tr("&Find"), Menus::tr("Search categories and notes"),
                  QKeySequence::Find)),
      edit(action(window, "edit", Menus::tr("&Edit…"), Menus::tr("Edit the selected entry"), Qt::Key_F2)),
      remove(action(window, "delete", Menus::tr("&Delete"), Menus::tr("Delete the selected entries"),
                    QKeySequence::Delete)),
      undoDeletion(
          action(window, "undo", Menus::tr("&Undo Deletion"), Menus::tr("Restore the deleted entry"))),
      decide(action(window, "conflict", Menus::tr("De&cide conflict…"),
                    Menus::tr("See both sides of a conflict and choose what stays"), Qt::CTRL | Qt::Key_J)),
      retry(action(window, "sync-now", Menus::tr("&Retry now"), Menus::tr("Send the change once more, now"),
                   Qt::CTRL | Qt::Key_R)),
      sendAsNew(action(window, "send-as-new", Menus::tr("&Send as new"),
                       Menus::tr("Send what is shown here as a new change"),
                       Qt::CTRL | Qt::SHIFT | Qt::Key_N)),
      discard(action(window, "discard", Menus::tr("D&iscard this change…"),
                     Menus::tr("Give up the change the server did not take"), Qt::CTRL | Qt::Key_D)),
      copyDetails(action(window, "copy", Menus::tr("Copy detai&ls"),
                         Menus::tr("Copy all that is known about syncing this entry, without its contents"),
                         Qt::CTRL | Qt::SHIFT | Qt::Key_C)),
      why(action(window, "why", Menus::tr("&Why? panel"),
                 Menus::tr("Show why the entry is, or is not, synced"), Qt::Key_F4)),
      chart(action(window, "chart", Menus::tr("C&hart"), Menus::tr("Show the values of a category over time"),
                   Qt::Key_F6)),
      columns(new QMenu(Menus::tr("C&olumns"), window)),
      syncNow(action(window, "sync-now", Menus::tr("&Sync now"), Menus::tr("End every wait and try now"),
                     Qt::Key_F5)),
      workOffline(action(window, "work-offline", Menus::tr("Work &offline"),
                         Menus::tr("Send nothing until this is switched off"),
                         Qt::CTRL | Qt::SHIFT | Qt::Key_O)),
      notify(action(window, "", Menus::tr("&Notify me"),
                    Menus::tr("Tell me when something needs me while I do not look at Daybook"))),
      networkLab(action(window, "faults", Menus::tr("Network &lab…"),
                        Menus::tr("Break the network on purpose, and watch what happens"),
                        Qt::CTRL | Qt::SHIFT | Qt::Key_L)),
      diagnostics(action(window, "diagnostics", Menus::tr("&Diagnostics…"),
                         Menus::tr("Figures of the queue and the data file, and their check"),
                         Qt::CTRL | Qt::SHIFT | Qt::Key_D)),
      signIn(action(window, "sign-in", Menus::tr("Sign &in…"), Menus::tr("Sign in to a sync server"))),
      signOut(action(window, "sign-out", Menus::tr("Sign &out…"), Menus::tr("Sign out of the sync server"))),
      switchAccount(action(window, "", Menus::tr("S&witch account…"),
                           Menus::tr("Sign in to another account; this one keeps what it has here"))),
      adoptEntries(action(window, "", Menus::tr("&Move earlier entries here…"),
                          Menus::tr("Entries that belong to no account can become this one's"))),
      certificate(action(window, "session", Menus::tr("Server &certificate…"),
                         Menus::tr("See the certificate that is not trusted, and decide about it"))),
      about(action(window, "", Menus::tr("&About Daybook"), Menus::tr("What this program is"))),
      filters(choices(window, filterTexts)),
      themes(choices(window, themeTexts)),
      languages(choices(window, languageTexts))
{
    for (size_t i = 0; i < filters.size(); ++i)
        filters[i]->setShortcut(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + i));
    keepRunning->setCheckable(true);
    notify->setCheckable(true);
    notify->setChecked(true);
    workOffline->setCheckable(true);
    why->setCheckable(true);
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
    why->setIconText(Menus::tr("Why?"));
    certificate->setIconText(Menus::tr("Certificate"));
    signIn->setIconText(Menus::tr("Sign in"));
    signOut->setIconText(Menus::tr("Sign out"));

    setObjectNames();
    addMenus(window);
    addToolBar(window);
}

void WindowActions::setObjectNames() const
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
    decide->setObjectName(QStringLiteral("decideAction"));
    retry->setObjectName(QStringLiteral("retryAction"));
    sendAsNew->setObjectName(QStringLiteral("sendAsNewAction"));
    discard->setObjectName(QStringLiteral("discardAction"));
    copyDetails->setObjectName(QStringLiteral("copyDetailsAction"));
    why->setObjectName(QStringLiteral("whyAction"));
    chart->setObjectName(QStringLiteral("chartAction"));
    syncNow->setObjectName(QStringLiteral("syncNowAction"));
    workOffline->setObjectName(QStringLiteral("workOfflineAction"));
    notify->setObjectName(QStringLiteral("notifyAction"));
    networkLab->setObjectName(QStringLiteral("networkLabAction"));
    diagnostics->setObjectName(QStringLiteral("diagnosticsAction"));
    signIn->setObjectName(QStringLiteral("signInAction"));
    signOut->setObjectName(QStringLiteral("signOutAction"));
    switchAccount->setObjectName(QStringLiteral("switchAccountAction"));
    adoptEntries->setObjectName(QStringLiteral("adoptEntriesAction"));
    certificate->setObjectName(QStringLiteral("certificateAction"));
    about->setObjectName(QStringLiteral("aboutAction"));
    columns->setObjectName(QStringLiteral("columnsMenu"));
    ofFilter(EntryFilter::Sync::All)->setObjectName(QStringLiteral("allFilterAction"));
    ofFilter(EntryFilter::Sync::NotSynced)->setObjectName(QStringLiteral("notSyncedFilterAction"));
    ofFilter(EntryFilter::Sync::NeedsAttention)->setObjectName(QStringLiteral("needsAttentionFilterAction"));
    ofFilter(EntryFilter::Sync::Conflicts)->setObjectName(QStringLiteral("conflictsFilterAction"));
    ofTheme(Theme::System)->setObjectName(QStringLiteral("systemThemeAction"));
    ofTheme(Theme::Light)->setObjectName(QStringLiteral("lightThemeAction"));
    ofTheme(Theme::Dark)->setObjectName(QStringLiteral("darkThemeAction"));
    ofLanguage(Language::System)->setObjectName(QStringLiteral("systemLanguageAction"));
    ofLanguage(Language::English)->setObjectName(QStringLiteral("englishLanguageAction"));
    ofLanguage(Language::Korean)->setObjectName(QStringLiteral("koreanLanguageAction"));
}

void WindowActions::addMenus(QMainWindow *window) const
{
    const auto menu = [window](const QString &title, std::initializer_list<QList<QAction *>> groups) {
        QMenu *made = window->menuBar()->addMenu(title);
        for (const QList<QAction *> &group : groups) {
            if (!made->isEmpty())
                made->addSeparator();
            made->addActions(group);
        }
        return made;
    };
    menu(Menus::tr("&File"), {{newEntry}, {importEntries, exportEntries}, {keepRunning, quit}});
    menu(Menus::tr("&Edit"), {{undo, redo}, {copyEntries, pasteEntries}, {find}});
    menu(Menus::tr("Ent&ry"),
         {{edit, remove, undoDeletion}, {decide, retry, sendAsNew, discard}, {copyDetails}});
    QMenu *view = menu(Menus::tr("Vie&w"), {{why, chart}, QList<QAction *>(filters.begin(), filters.end())});
    view->setObjectName(QStringLiteral("viewMenu"));
    view->addSeparator();
    view->addMenu(columns);
    view->addMenu(Menus::tr("&Theme"))->addActions(QList<QAction *>(themes.begin(), themes.end()));
    view->addMenu(Menus::tr("Lan&guage"))->addActions(QList<QAction *>(languages.begin(), languages.end()));
    menu(Menus::tr("S&ync"), {{syncNow, workOffline}, {notify}, {networkLab, diagnostics}});
    menu(Menus::tr("&Account"), {{signIn, signOut, switchAccount}, {adoptEntries, certificate}});
    menu(Menus::tr("&Help"), {{about}});
}

void WindowActions::addToolBar(QMainWindow *window)
{
    m_bar = window->addToolBar(Menus::tr("Tools"));
    m_bar->setObjectName(QStringLiteral("tools"));
    m_bar->setMovable(false);
    m_bar->addActions({syncNow, workOffline});
    m_bar->addSeparator();
    m_bar->addActions({edit, remove, undo, redo});
    m_bar->addSeparator();
    m_bar->addActions({why, chart});
    auto *space = new QWidget;
    space->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_bar->addWidget(space);
    m_bar->addActions({certificate, signIn, signOut});
}

void WindowActions::adapt(const WindowFacts &facts)
{
    const bool hasServer = !facts.account.isLocalOnly();
    const bool isOffline = facts.connection == WindowFacts::Connection::WorkingOffline;
    const bool signInAgain = facts.connection == WindowFacts::Connection::SignInAgain;
    syncNow->setEnabled(hasServer && !isOffline);
    workOffline->setEnabled(hasServer);
    workOffline->setChecked(isOffline);
    networkLab->setEnabled(hasServer);
    for (QAction *filter : filters)
        filter->setEnabled(hasServer);
    signIn->setVisible(!hasServer || !facts.account.signedIn || signInAgain);
    signOut->setVisible(hasServer);
    switchAccount->setVisible(hasServer);
    certificate->setVisible(facts.untrusted.has_value());
    notify->setEnabled(hasServer);
    adoptEntries->setVisible(hasServer && facts.localEntries > 0);
    undo->setEnabled(facts.undo.undo.has_value());
    undo->setText(undoText(facts.undo.undo));
    redo->setEnabled(facts.undo.redo.has_value());
    redo->setText(redoText(facts.undo.redo));
}

void WindowActions::adaptToSelection(int count, const std::optional<EntryChoices> &choices)
{
    const bool canChange = !choices || choices->change;
    edit->setEnabled(count == 1 && canChange);
    remove->setEnabled(count > 0 && canChange);
    undoDeletion->setEnabled(choices && choices->undoDeletion);
    copyEntries->setEnabled(count > 0);
    retry->setEnabled(choices && choices->retry);
    decide->setEnabled(choices && choices->decide);
    sendAsNew->setEnabled(choices && choices->resend);
    discard->setEnabled(choices && choices->discard);
    copyDetails->setEnabled(choices.has_value());
}

void WindowActions::adaptToWidth(int width)
{
    const int withWords = m_bar->fontMetrics().averageCharWidth() * 120;
    m_bar->setToolButtonStyle(width < withWords ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

} // namespace daybook

#include "ui/actions/mainwindowactions.h"

#include "models/subjects/meter/billing.h"
#include "models/subjects/meter/registers.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"
#include "models/tracker/tracker.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/widgets/themedicon.h"

#include <QAction>
#include <QCoreApplication>
#include <QMainWindow>
#include <QMenuBar>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct Menus
{
    Q_DECLARE_TR_FUNCTIONS(Menus)
};

bool describesTracker(const QString &collection)
{
    return collection == trackerCollection().name || collection == trackerSettingCollection().name ||
           collection == recurrenceCollection().name;
}

QAction *createAction(QMainWindow *window, const char *name, const char *icon, const QString &text,
                      const QString &toolTip, const QKeySequence &shortcut = {})
{
    auto *action = new QAction(text, window);
    action->setObjectName(QLatin1StringView(name));
    if (*icon)
        action->setIcon(themedIcon(QLatin1StringView(icon)));
    action->setShortcut(shortcut);
    const QString shortcutText = shortcut.toString(QKeySequence::NativeText);
    action->setToolTip(shortcutText.isEmpty() ? toolTip : u"%1 (%2)"_s.arg(toolTip, shortcutText));
    return action;
}

/// Returns the menu texts for undoing and for redoing a change.
std::pair<QString, QString> undoAndRedoTexts(const std::optional<MutationKind> &kind,
                                             const QString &collection)
{
    if (!kind)
        return {Menus::tr("&Undo"), Menus::tr("&Redo")};
    if (kind == MutationKind::BulkInsert)
        return {Menus::tr("&Undo Import"), Menus::tr("&Redo Import")};
    if (describesTracker(collection))
        return {Menus::tr("&Undo Tracker Change"), Menus::tr("&Redo Tracker Change")};
    if (collection == settingCollection().name)
        return {Menus::tr("&Undo Settings Change"), Menus::tr("&Redo Settings Change")};
    if (kind == MutationKind::Add)
        return {Menus::tr("&Undo Add"), Menus::tr("&Redo Add")};
    if (kind == MutationKind::Edit)
        return {Menus::tr("&Undo Edit"), Menus::tr("&Redo Edit")};
    return {Menus::tr("&Undo Delete"), Menus::tr("&Redo Delete")};
}

} // namespace

QString undoText(const std::optional<MutationKind> &kind, const QString &collection)
{
    return undoAndRedoTexts(kind, collection).first;
}

QString redoText(const std::optional<MutationKind> &kind, const QString &collection)
{
    return undoAndRedoTexts(kind, collection).second;
}

MainWindowActions::MainWindowActions(QMainWindow *window)
    : newEntry(createAction(window, "newEntryAction", "add", Menus::tr("&New Entry"),
                            Menus::tr("Enter a new value"), QKeySequence::New)),
      enterDays(createAction(window, "enterDaysAction", "", Menus::tr("Enter Past &Days…"),
                             Menus::tr("Type the values of several days in a grid"),
                             Qt::CTRL | Qt::SHIFT | Qt::Key_D)),
      importEntries(createAction(window, "importEntriesAction", "", Menus::tr("&Import…"),
                                 Menus::tr("Import entries from a file"), Qt::CTRL | Qt::SHIFT | Qt::Key_I)),
      exportEntries(createAction(window, "exportEntriesAction", "", Menus::tr("&Export…"),
                                 Menus::tr("Export entries to a file"), Qt::CTRL | Qt::SHIFT | Qt::Key_E)),
      report(createAction(window, "reportAction", "", Menus::tr("Re&port…"),
                          Menus::tr("Print a report or save it as a PDF file"), QKeySequence::Print)),
      backUp(createAction(window, "backUpAction", "", Menus::tr("&Back Up…"),
                          Menus::tr("Save a backup of the current account"))),
      restore(createAction(window, "restoreAction", "", Menus::tr("&Restore…"),
                           Menus::tr("Restore entries from a backup or snapshot"))),
      quit(createAction(window, "quitAction", "", Menus::tr("&Quit"), Menus::tr("Quit Daybook"),
                        Qt::CTRL | Qt::Key_Q)),
      undo(createAction(window, "undoAction", "undo", undoText({}), Menus::tr("Undo the last action"),
                        Qt::CTRL | Qt::Key_Z)),
      redo(createAction(window, "redoAction", "redo", redoText({}), Menus::tr("Redo the last undone action"),
                        Qt::CTRL | Qt::SHIFT | Qt::Key_Z)),
      copyEntries(createAction(window, "copyEntriesAction", "copy", Menus::tr("&Copy Entries"),
                               Menus::tr("Copy the selected entries as rows for a spreadsheet"),
                               QKeySequence::Copy)),
      pasteEntries(createAction(window, "pasteEntriesAction", "", Menus::tr("&Paste Entries…"),
                                Menus::tr("Preview the rows on the clipboard and import them"),
                                QKeySequence::Paste)),
      find(createAction(window, "findAction", "search", Menus::tr("&Find"), Menus::tr("Search the entries"),
                        QKeySequence::Find)),
      settings(createAction(window, "settingsAction", "", Menus::tr("&Settings…"),
                            Menus::tr("Change the settings of this device and of the account"),
                            Qt::CTRL | Qt::Key_Comma)),
      edit(createAction(window, "editAction", "edit", Menus::tr("&Edit…"),
                        Menus::tr("Edit the selected entry"), Qt::Key_F2)),
      remove(createAction(window, "removeAction", "delete", Menus::tr("&Delete"),
                          Menus::tr("Delete the selected entries"), QKeySequence::Delete)),
      undoDeletion(createAction(window, "undoDeletionAction", "undo", Menus::tr("Undo Dele&tion"),
                                Menus::tr("Restore the deleted entry"))),
      recentlyDeleted(createAction(window, "recentlyDeletedAction", "", Menus::tr("Rece&ntly Deleted…"),
                                   Menus::tr("Restore entries that were deleted in the last 30 days"))),
      moveToTracker(createAction(window, "moveToTrackerAction", "", Menus::tr("&Move to Tracker…"),
                                 Menus::tr("Move the selected entries to another tracker"),
                                 Qt::CTRL | Qt::Key_M)),
      changeLabel(createAction(window, "changeLabelAction", "", Menus::tr("Change &Label…"),
                               Menus::tr("Change the label of the selected entries"), Qt::CTRL | Qt::Key_L)),
      correctUnit(
          createAction(window, "correctUnitAction", "", Menus::tr("Correct the &Unit…"),
                       Menus::tr("Keep the numbers of the selected entries, but give them another unit"))),
      markAsMenu(new QMenu(Menus::tr("Mark &As"), window)),
      splitPayment(createAction(window, "splitPaymentAction", "", Menus::tr("S&plit Payment…"),
                                Menus::tr("Divide the selected payment among several labels"))),
      joinPayments(
          createAction(window, "joinPaymentsAction", "", Menus::tr("&Join as Same Payment"),
                       Menus::tr("Keep one entry for a payment that the selected entries both record"))),
      recurringEntries(createAction(window, "recurringEntriesAction", "", Menus::tr("Recurr&ing Entries…"),
                                    Menus::tr("List entries as due on a schedule, such as the rent"))),
      labelBudgets(createAction(window, "labelBudgetsAction", "", Menus::tr("&Budgets by Label…"),
                                Menus::tr("Limit the spending with a label, such as groceries"))),
      renameLabel(createAction(window, "renameLabelAction", "", Menus::tr("Rename &Label…"),
                               Menus::tr("Rename a label in the whole tracker, or merge two labels"))),
      prices(createAction(window, "pricesAction", "", Menus::tr("&Prices…"),
                          Menus::tr("Set the price and the standing charge of this meter"))),
      advance(createAction(window, "advanceAction", "", Menus::tr("Ad&vance…"),
                           Menus::tr("Compare the monthly payments with the cost"))),
      pauseHabit(createAction(window, "pauseHabitAction", "", Menus::tr("Pau&se Habit…"),
                              Menus::tr("Skip a range of days, or resume the habit"))),
      compare(createAction(window, "compareAction", "", Menus::tr("&Compare…"),
                           Menus::tr("See whether two fields vary together"))),
      resolveConflict(
          createAction(window, "resolveConflictAction", "conflict", Menus::tr("Resolve &Conflict…"),
                       Menus::tr("Compare both versions and choose which to keep"), Qt::CTRL | Qt::Key_J)),
      retry(createAction(window, "retryAction", "sync-now", Menus::tr("&Retry Now"),
                         Menus::tr("Send the change immediately"), Qt::CTRL | Qt::Key_R)),
      sendAsNew(createAction(window, "sendAsNewAction", "send-as-new", Menus::tr("Send as &New"),
                             Menus::tr("Send the entry again as a new operation"),
                             Qt::CTRL | Qt::SHIFT | Qt::Key_N)),
      discard(createAction(window, "discardAction", "discard", Menus::tr("D&iscard Change…"),
                           Menus::tr("Discard the unsynced change"), Qt::CTRL | Qt::Key_D)),
      copyDetails(
          createAction(window, "copyDetailsAction", "copy", Menus::tr("Cop&y Details"),
                       Menus::tr("Copy IDs, times and error codes, without the contents of the entry"),
                       Qt::CTRL | Qt::SHIFT | Qt::Key_C)),
      syncDetails(createAction(window, "syncDetailsAction", "question", Menus::tr("Sync &Details"),
                               Menus::tr("Show the sync state and history of the selected entry"),
                               Qt::Key_F4)),
      chart(createAction(window, "chartAction", "chart", Menus::tr("C&hart"),
                         Menus::tr("Show or hide the chart"), Qt::Key_F6)),
      labelsByMonth(
          createAction(window, "labelsByMonthAction", "", Menus::tr("Labels by &Month"),
                       Menus::tr("Show the spending of the year instead of the chart and the entries"))),
      sidebar(createAction(window, "sidebarAction", "sidebar", Menus::tr("Go to Side&bar"),
                           Menus::tr("Choose a page or a tracker"), Qt::Key_F9)),
      previousPeriod(createAction(window, "previousPeriodAction", "previous", Menus::tr("P&revious Period"),
                                  {}, Qt::ALT | Qt::Key_Left)),
      nextPeriod(createAction(window, "nextPeriodAction", "next", Menus::tr("Ne&xt Period"), {},
                              Qt::ALT | Qt::Key_Right)),
      today(createAction(window, "todayAction", "", Menus::tr("Current Period"), {}, Qt::ALT | Qt::Key_Home)),
      goToMonth(
          createAction(window, "goToMonthAction", "", Menus::tr("&Go to Month…"), {}, Qt::CTRL | Qt::Key_G)),
      syncNow(createAction(window, "syncNowAction", "sync-now", Menus::tr("&Sync Now"),
                           Menus::tr("Send and receive changes immediately"), Qt::Key_F5)),
      workOffline(createAction(window, "workOfflineAction", "work-offline", Menus::tr("Work &Offline"),
                               Menus::tr("Stop syncing until this option is turned off"),
                               Qt::CTRL | Qt::SHIFT | Qt::Key_O)),
      compareWithServer(createAction(window, "compareWithServerAction", "verify",
                                     Menus::tr("Co&mpare with Server…"),
                                     Menus::tr("Check that the server has all synced entries"))),
      syncInspector(createAction(window, "syncInspectorAction", "faults", Menus::tr("Sync Ins&pector"),
                                 Menus::tr("Watch the queue and the traffic, and simulate network faults"),
                                 Qt::CTRL | Qt::SHIFT | Qt::Key_L)),
      signIn(createAction(window, "signInAction", "sign-in", Menus::tr("Sign &In…"),
                          Menus::tr("Sign in to a sync server"))),
      signOut(createAction(window, "signOutAction", "sign-out", Menus::tr("Sign &Out…"),
                           Menus::tr("Sign out of the sync server"))),
      switchAccount(createAction(
          window, "switchAccountAction", "", Menus::tr("S&witch Account…"),
          Menus::tr("Sign in to another account and keep the data of this account on this device"))),
      changePassword(createAction(window, "changePasswordAction", "", Menus::tr("Change &Password…"),
                                  Menus::tr("Change the password and sign out the other devices"))),
      deleteAccount(
          createAction(window, "deleteAccountAction", "", Menus::tr("De&lete Account…"),
                       Menus::tr("Permanently delete this account and its entries from the server"))),
      addComputer(createAction(window, "addComputerAction", "", Menus::tr("Add Comp&uter…"),
                               Menus::tr("Show a link that signs in another computer"))),
      addPhone(createAction(window, "addPhoneAction", "", Menus::tr("Add P&hone…"),
                            Menus::tr("Record entries in the browser of a phone"))),
      credentials(createAction(window, "credentialsAction", "", Menus::tr("&Devices and API Tokens…"),
                               Menus::tr("Review and revoke the access to this account"))),
      changeServer(createAction(window, "changeServerAction", "", Menus::tr("Change Server &Address…"),
                                Menus::tr("Keep syncing this account after its server has moved"))),
      moveLocalEntries(createAction(
          window, "moveLocalEntriesAction", "", Menus::tr("&Move Local Entries to Account…"),
          Menus::tr("Move entries that have no account, or whose account was replaced, to this account"))),
      certificate(createAction(window, "certificateAction", "session", Menus::tr("Server &Certificate…"),
                               Menus::tr("Review the untrusted server certificate"))),
      userGuide(createAction(window, "userGuideAction", "", Menus::tr("&User Guide"), {}, Qt::Key_F1)),
      about(createAction(window, "aboutAction", "", Menus::tr("&About Daybook"),
                         Menus::tr("Show the version of Daybook"))),
      pages{createAction(window, "todayPageAction", "", Menus::tr("&Today"), {}, Qt::CTRL | Qt::Key_0),
            createAction(window, "allEntriesAction", "", Menus::tr("&All Entries"), {}, Qt::CTRL | Qt::Key_1),
            createAction(window, "notSyncedAction", "", Menus::tr("&Not Synced"), {}, Qt::CTRL | Qt::Key_2)},
      columnsMenu(new QMenu(Menus::tr("C&olumns"), window))
{
    undo->setAutoRepeat(false); // The user must be able to read the effect of each step.
    redo->setAutoRepeat(false);
    remove->setAutoRepeat(false); // A held key would delete one entry after another.
    redo->setShortcuts({redo->shortcut(), Qt::CTRL | Qt::Key_Y});
    workOffline->setCheckable(true);
    syncDetails->setCheckable(true);
    chart->setCheckable(true);
    labelsByMonth->setCheckable(true);
    syncInspector->setCheckable(true);
    quit->setMenuRole(QAction::QuitRole);
    settings->setMenuRole(QAction::PreferencesRole);
    about->setMenuRole(QAction::AboutRole);
    // Button labels omit the "(&X)" mnemonic suffix that some translations use.
    syncNow->setIconText(Menus::tr("Sync Now"));
    workOffline->setIconText(Menus::tr("Work Offline"));
    syncInspector->setIconText(Menus::tr("Sync Inspector"));
    sidebar->setIconText(Menus::tr("Sidebar"));
    signIn->setIconText(Menus::tr("Sign In…"));
    const auto addKind = [&](PaymentKind kind, const char *name, const QString &text,
                             const QString &toolTip) {
        QAction *action = createAction(window, name, "", text, toolTip);
        action->setData(int(kind));
        markAsMenu->addAction(action);
    };
    addKind(PaymentKind::Income, "markAsIncomeAction", Menus::tr("&Income"),
            Menus::tr("Count the selected entries as income instead of spending"));
    addKind(PaymentKind::Refund, "markAsRefundAction", Menus::tr("&Refund"),
            Menus::tr("Subtract the selected entries from the spending"));
    addKind(PaymentKind::Spending, "markAsSpendingAction", Menus::tr("&Spending"),
            Menus::tr("Add the selected entries to the spending"));
    addKind(PaymentKind::Transfer, "markAsTransferAction", Menus::tr("&Transfer"),
            Menus::tr("Count the selected entries neither as spending nor as income"));

    markAsMenu->setObjectName(u"markAsMenu"_s);
    columnsMenu->setObjectName(u"columnsMenu"_s);
    addMenus(window);
}

void MainWindowActions::addMenus(QMainWindow *window)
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
            {{newEntry, enterDays}, {importEntries, exportEntries, report}, {backUp, restore}, {quit}});
    addMenu(Menus::tr("&Edit"),
            {{undo, redo, recentlyDeleted}, {copyEntries, pasteEntries}, {edit, remove}, {find}, {settings}});
    viewMenu = addMenu(Menus::tr("Vie&w"), {QList<QAction *>(pages.begin(), pages.end()) << sidebar,
                                            {chart, labelsByMonth, syncDetails, columnsMenu->menuAction()}});
    viewMenu->setObjectName(u"viewMenu"_s);
    trackerMenu = addMenu(Menus::tr("&Tracker"), {});
    syncMenu = addMenu(Menus::tr("S&ync"), {{syncNow, workOffline}, {compareWithServer, syncInspector}});
    accountMenu = addMenu(Menus::tr("&Account"), {{signIn, signOut, switchAccount},
                                                  {addComputer, addPhone, credentials, changePassword},
                                                  {moveLocalEntries, changeServer, certificate},
                                                  {deleteAccount}});
    addMenu(Menus::tr("&Help"), {{userGuide}, {about}});
}

void MainWindowActions::updateForState(const ViewState &viewState)
{
    const bool hasServer = !viewState.account.isLocalOnly();
    const bool isOffline = viewState.service.connection == ServiceStatus::Connection::WorkingOffline;
    const bool needsSignIn = viewState.service.connection == ServiceStatus::Connection::SignInNeeded;
    syncNow->setEnabled(hasServer && !isOffline);
    workOffline->setEnabled(hasServer);
    workOffline->setChecked(isOffline);
    compareWithServer->setEnabled(hasServer && !isOffline);
    pageAction(Destination::Page::NotSynced)->setVisible(hasServer);
    for (QAction *action : {syncMenu->menuAction(), resolveConflict, retry, sendAsNew, discard, copyDetails})
        action->setVisible(hasServer);
    // The scenarios of the inspector need no account.
    if (hasServer)
        viewMenu->removeAction(syncInspector);
    else if (!viewMenu->actions().contains(syncInspector))
        viewMenu->addAction(syncInspector);
    syncDetails->setText(hasServer ? Menus::tr("Sync &Details") : Menus::tr("Entry &Details"));
    signIn->setVisible(!hasServer || !viewState.account.signedIn || needsSignIn);
    for (QAction *action : {signOut, switchAccount, changePassword, credentials, changeServer, deleteAccount})
        action->setVisible(hasServer);
    for (QAction *action : {signIn, signOut, switchAccount, changePassword, addComputer, addPhone,
                            credentials, changeServer, deleteAccount})
        action->setEnabled(!viewState.isTemporaryProfile);
    certificate->setVisible(viewState.service.untrustedCertificate.has_value());
    moveLocalEntries->setVisible(hasServer && viewState.hasLocalRecords);
    undo->setEnabled(viewState.undo.undo.has_value());
    undo->setText(undoText(viewState.undo.undo, viewState.undo.undoCollection));
    redo->setEnabled(viewState.undo.redo.has_value());
    redo->setText(redoText(viewState.undo.redo, viewState.undo.redoCollection));
}

void MainWindowActions::updateForTracker(const std::optional<Tracker> &tracker) const
{
    const auto hasKind = [&tracker](TrackerKind kind) {
        return tracker && std::ranges::any_of(tracker->visibleFields(), [&](const TrackerField &field) {
                   return tracker->aggregationOf(field) == kind;
               });
    };
    enterDays->setEnabled(tracker.has_value());
    markAsMenu->menuAction()->setVisible(tracker && tracker->spendingField());
    for (QAction *action : {splitPayment, joinPayments})
        action->setVisible(tracker && traitsOf(*tracker).hasPayments);
    const bool canRecur = tracker && hasKind(TrackerKind::Amount) && !traitsOf(*tracker).hasCheckedDays &&
                          !traitsOf(*tracker).hasPortions;
    recurringEntries->setVisible(canRecur || (tracker && !tracker->recurrences.isEmpty()));
    labelBudgets->setVisible(tracker && traitsOf(*tracker).hasPayments);
    labelsByMonth->setVisible(labelBudgets->isVisible());
    renameLabel->setVisible(tracker.has_value());
    pauseHabit->setVisible(tracker && traitsOf(*tracker).hasCheckedDays);
    const auto isPriced = [&tracker](const TrackerField &field) {
        return canHavePrices(*tracker, field) || !field.tariffs.isEmpty();
    };
    prices->setVisible(tracker && std::ranges::any_of(tracker->visibleFields(), isPriced));
    advance->setVisible(tracker && canHaveAdvance(*tracker));
}

void MainWindowActions::updateForSelection(int count, const std::optional<AvailableActions> &available)
{
    const bool canEdit = !available || available->canEdit;
    edit->setEnabled(count == 1 && canEdit);
    for (QAction *action : {remove, moveToTracker, changeLabel, correctUnit, markAsMenu->menuAction()})
        action->setEnabled(count > 0 && canEdit);
    splitPayment->setEnabled(edit->isEnabled());
    constexpr int maxJoinedEntries = 30;
    joinPayments->setEnabled(count > 1 && count <= maxJoinedEntries && canEdit);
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

} // namespace daybook

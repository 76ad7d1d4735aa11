#pragma once

#include "models/tracker/tracker.h"
#include "ui/actions/availableactions.h"
#include "ui/actions/destination.h"
#include "ui/presentation/viewstate.h"

#include <array>

class QAction;
class QMainWindow;
class QMenu;

namespace daybook {

/// Creates the actions and menus of the main window. The window owns all of them.
///
/// The menu bar omits most commands for the selection, which are in the context menu of the list, and the
/// commands for the period, which are in the header of the page.
struct MainWindowActions
{
    explicit MainWindowActions(QMainWindow *window);
    /// Enables and shows the actions that apply to the account and its connection state.
    void updateForState(const ViewState &viewState);
    /// Enables the actions for \p count selected entries. \p available is set if one record is selected and
    /// its details are known.
    void updateForSelection(int count, const std::optional<AvailableActions> &available);

    /// Shows the actions that apply to \p tracker, which is empty unless the page of a tracker is open.
    void updateForTracker(const std::optional<Tracker> &tracker) const;

    /// Returns the action that opens \p page, which must not be Page::Tracker.
    QAction *pageAction(Destination::Page page) const { return pages[static_cast<size_t>(page)]; }

    QAction *newEntry;
    QAction *enterDays;
    QAction *importEntries;
    QAction *exportEntries;
    QAction *report;
    QAction *backUp;
    QAction *restore;
    QAction *quit;
    QAction *undo;
    QAction *redo;
    QAction *copyEntries;
    QAction *pasteEntries;
    QAction *find;
    QAction *settings;
    QAction *edit;
    QAction *remove;
    QAction *undoDeletion;
    QAction *recentlyDeleted;
    QAction *moveToTracker;
    QAction *changeLabel;
    QAction *correctUnit;
    QMenu *markAsMenu; ///< the data of each action is a PaymentKind
    QAction *splitPayment;
    QAction *joinPayments;
    QAction *recurringEntries;
    QAction *labelBudgets;
    QAction *renameLabel;
    QAction *prices;
    QAction *advance;
    QAction *pauseHabit;
    QAction *compare;
    QAction *resolveConflict;
    QAction *retry;
    QAction *sendAsNew;
    QAction *discard;
    QAction *copyDetails;
    QAction *syncDetails;
    QAction *chart;
    QAction *labelsByMonth;
    QAction *sidebar;
    QAction *previousPeriod;
    QAction *nextPeriod;
    QAction *today;
    QAction *goToMonth;
    QAction *syncNow;
    QAction *workOffline;
    QAction *compareWithServer;
    QAction *syncInspector;
    QAction *signIn;
    QAction *signOut;
    QAction *switchAccount;
    QAction *changePassword;
    QAction *deleteAccount;
    QAction *addComputer;
    QAction *addPhone;
    QAction *credentials;
    QAction *changeServer;
    QAction *moveLocalEntries;
    QAction *certificate;
    QAction *userGuide;
    QAction *about;
    std::array<QAction *, 3> pages; ///< Indexed by Destination::Page.
    QMenu *columnsMenu;
    QMenu *trackerMenu = nullptr; ///< Initially empty; see TrackerActions.
    QMenu *accountMenu = nullptr;
    QMenu *syncMenu = nullptr;
    QMenu *viewMenu = nullptr;

private:
    void addMenus(QMainWindow *window);
};

/// Returns the menu text for undoing a change of this \p kind to a record of \p collection, or the generic
/// text if \p kind is empty.
QString undoText(const std::optional<MutationKind> &kind, const QString &collection = {});
/// Works like undoText(), but for redoing the change.
QString redoText(const std::optional<MutationKind> &kind, const QString &collection = {});

} // namespace daybook

#pragma once

#include "models/entry/entrysource.h"
#include "ui/details/availableactions.h"
#include "ui/presentation/theme.h"
#include "ui/presentation/viewstate.h"

#include <array>

class QAction;
class QMainWindow;
class QMenu;
class QToolBar;

namespace daybook {

/// Creates the actions, menus and toolbar of the main window. The window owns all of them.
struct MainWindowActions
{
    explicit MainWindowActions(QMainWindow *window);
    /// Enables and shows the actions that apply to the account and its connection state.
    void updateForState(const ViewState &viewState);
    /// Enables the actions for \p count selected entries. \p available is set if one entry is selected and
    /// its details are known.
    void updateForSelection(int count, const std::optional<AvailableActions> &available);
    /// Shows the toolbar's text labels only if they fit into \p width pixels.
    void updateForWidth(int width);

    QAction *filterAction(EntryFilter::Sync sync) const { return filters[static_cast<size_t>(sync)]; }
    QAction *themeAction(Theme theme) const { return themes[static_cast<size_t>(theme)]; }
    /// Returns the action for \p language, or the System Default action if the language is not available.
    QAction *languageAction(const QString &language) const;

    QAction *newEntry;
    QAction *importEntries;
    QAction *exportEntries;
    QAction *backUp;
    QAction *restore;
    QAction *quit;
    QAction *keepRunning; ///< Closing the window hides it in the tray.
    QAction *undo;
    QAction *redo;
    QAction *copyEntries;
    QAction *pasteEntries;
    QAction *find;
    QAction *edit;
    QAction *remove;
    QAction *undoDeletion;
    QAction *resolveConflict;
    QAction *retry;
    QAction *sendAsNew;
    QAction *discard;
    QAction *copyDetails;
    QAction *syncDetails;
    QAction *chart;
    QMenu *columnsMenu;
    QAction *syncNow;
    QAction *workOffline;
    QAction *notifications;
    QAction *compareWithServer;
    QAction *networkLab;
    QAction *diagnostics;
    QAction *signIn;
    QAction *signOut;
    QAction *switchAccount;
    QAction *changeServer;
    QAction *moveLocalEntries;
    QAction *certificate;
    QAction *about;
    std::array<QAction *, 4> filters; ///< Indexed by EntryFilter::Sync.
    std::array<QAction *, 3> themes;
    QList<QAction *> languages; ///< QAction::data() is the language; empty for System Default.

private:
    void setObjectNames() const;
    void addMenus(QMainWindow *window) const;
    void addToolBar(QMainWindow *window);

    QToolBar *m_toolBar = nullptr;
};

/// Returns the menu text for undoing a change of this \p kind, or the generic text if \p kind is empty.
QString undoText(const std::optional<MutationKind> &kind);
/// Returns the menu text for redoing a change of this \p kind, or the generic text if \p kind is empty.
QString redoText(const std::optional<MutationKind> &kind);

} // namespace daybook

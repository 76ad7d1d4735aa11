#pragma once

#include "models/entry/entrysource.h"
#include "ui/details/availableactions.h"
#include "ui/presentation/theme.h"
#include "ui/presentation/translations.h"
#include "ui/presentation/viewstate.h"

#include <array>

class QAction;
class QMainWindow;
class QMenu;
class QToolBar;

namespace daybook {

/// Everything that can be done in the main window, with its menus and its tool bar. Owned by the window.
struct MainWindowActions
{
    explicit MainWindowActions(QMainWindow *window);
    /// Enables and shows what makes sense with this account.
    void updateForState(const ViewState &viewState);
    /// Enables what makes sense with so many selected entries; where it is one that was explained, with what
    /// can be done about it.
    void updateForSelection(int count, const std::optional<AvailableActions> &available);
    /// The tool bar with words as long as there is room for them.
    void updateForWidth(int width);

    QAction *filterAction(EntryFilter::Sync sync) const { return filters[static_cast<size_t>(sync)]; }
    QAction *themeAction(Theme theme) const { return themes[static_cast<size_t>(theme)]; }
    QAction *languageAction(Language language) const { return languages[static_cast<size_t>(language)]; }

    QAction *newEntry;
    QAction *importEntries;
    QAction *exportEntries;
    QAction *quit;
    QAction *keepRunning; ///< in the tray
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
    QAction *networkLab;
    QAction *diagnostics;
    QAction *signIn;
    QAction *signOut;
    QAction *switchAccount;
    QAction *moveLocalEntries;
    QAction *certificate;
    QAction *about;
    std::array<QAction *, 4> filters; ///< the chips
    std::array<QAction *, 3> themes;
    std::array<QAction *, 3> languages;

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

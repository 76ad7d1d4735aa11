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
struct WindowActions
{
    explicit WindowActions(QMainWindow *window);
    /// Enables and shows what makes sense with this account.
    void adapt(const WindowFacts &facts);
    /// Enables what makes sense with so many selected entries; where it is one that was explained, with what
    /// can be done about it.
    void adaptToSelection(int count, const std::optional<EntryChoices> &choices);
    /// The tool bar with words as long as there is room for them.
    void adaptToWidth(int width);

    QAction *ofFilter(EntryFilter::Sync sync) const { return filters[static_cast<size_t>(sync)]; }
    QAction *ofTheme(Theme theme) const { return themes[static_cast<size_t>(theme)]; }
    QAction *ofLanguage(Language language) const { return languages[static_cast<size_t>(language)]; }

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
    QAction *decide;
    QAction *retry;
    QAction *sendAsNew;
    QAction *discard;
    QAction *copyDetails;
    QAction *why;
    QAction *chart;
    QMenu *columns;
    QAction *syncNow;
    QAction *workOffline;
    QAction *notify;
    QAction *networkLab;
    QAction *diagnostics;
    QAction *signIn;
    QAction *signOut;
    QAction *switchAccount;
    QAction *adoptEntries;
    QAction *certificate;
    QAction *about;
    std::array<QAction *, 4> filters; ///< the chips
    std::array<QAction *, 3> themes;
    std::array<QAction *, 3> languages;

private:
    void setObjectNames() const;
    void addMenus(QMainWindow *window) const;
    void addToolBar(QMainWindow *window);

    QToolBar *m_bar = nullptr;
};

/// Returns the menu text for undoing a change of this \p kind, or the generic text if \p kind is empty.
QString undoText(const std::optional<IntentKind> &kind);
/// Returns the menu text for redoing a change of this \p kind, or the generic text if \p kind is empty.
QString redoText(const std::optional<IntentKind> &kind);

} // namespace daybook

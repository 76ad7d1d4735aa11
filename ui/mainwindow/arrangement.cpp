#include "ui/mainwindow/arrangement.h"

#include "ui/entries/columnlayout.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/mainwindow/windowparts.h"

#include <QAction>
#include <QScreen>

#include <algorithm>

namespace daybook {

namespace {

constexpr QLatin1StringView geometryKey("place");
constexpr QLatin1StringView detailsVisibleKey("why");
constexpr QLatin1StringView columnsKey("columns");
constexpr QLatin1StringView keepRunningKey("keeps-running");
constexpr QLatin1StringView notificationsKey("notifies");

/// Moves and shrinks \p window to fit its screen, which may have changed since the geometry was saved.
void fitToScreen(QWidget &window)
{
    const QRect screen = window.screen()->availableGeometry();
    if (window.isMaximized() || window.isFullScreen() || screen.contains(window.geometry()))
        return;
    QRect geometry(window.geometry().topLeft(), window.size().boundedTo(screen.size()));
    geometry.moveRight(std::min(geometry.right(), screen.right()));
    geometry.moveBottom(std::min(geometry.bottom(), screen.bottom()));
    geometry.moveLeft(std::max(geometry.left(), screen.left()));
    geometry.moveTop(std::max(geometry.top(), screen.top()));
    window.setGeometry(geometry);
}

} // namespace

QVariantMap saveWindowState(const WindowParts &parts)
{
    QVariantMap state = parts.browser->splitterState();
    state[geometryKey] = parts.window->saveGeometry();
    state[columnsKey] = parts.browser->table().columnLayout().saveState();
    state[keepRunningKey] = parts.actions.keepRunning->isChecked();
    state[notificationsKey] = parts.actions.notifications->isChecked();
    if (parts.hasDetailsPreference)
        state[detailsVisibleKey] = parts.actions.syncDetails->isChecked();
    return state;
}

void restoreWindowState(WindowParts &parts, const QVariantMap &state)
{
    parts.window->restoreGeometry(state.value(geometryKey).toByteArray());
    fitToScreen(*parts.window);
    if (state.contains(detailsVisibleKey)) {
        parts.hasDetailsPreference = true;
        parts.actions.syncDetails->setChecked(state.value(detailsVisibleKey).toBool());
    }
    parts.browser->restoreSplitterState(state);
    parts.browser->table().columnLayout().restoreState(state.value(columnsKey).toStringList());
    parts.actions.keepRunning->setChecked(state.value(keepRunningKey, false).toBool());
    parts.actions.notifications->setChecked(state.value(notificationsKey, true).toBool());
}

} // namespace daybook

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

constexpr QLatin1StringView placeKey("place");
constexpr QLatin1StringView whyKey("why");
constexpr QLatin1StringView columnsKey("columns");
constexpr QLatin1StringView keepsRunningKey("keeps-running");
constexpr QLatin1StringView notifiesKey("notifies");

/// The screen may have become smaller, or another one.
void bringToScreen(QWidget &window)
{
    const QRect screen = window.screen()->availableGeometry();
    if (window.isMaximized() || window.isFullScreen() || screen.contains(window.geometry()))
        return;
    QRect place(window.geometry().topLeft(), window.size().boundedTo(screen.size()));
    place.moveRight(std::min(place.right(), screen.right()));
    place.moveBottom(std::min(place.bottom(), screen.bottom()));
    place.moveLeft(std::max(place.left(), screen.left()));
    place.moveTop(std::max(place.top(), screen.top()));
    window.setGeometry(place);
}

} // namespace

QVariantMap arrangementOf(const WindowParts &parts)
{
    QVariantMap arrangement = parts.browser->shares();
    arrangement[placeKey] = parts.window->saveGeometry();
    arrangement[columnsKey] = parts.browser->table().columns().arrangement();
    arrangement[keepsRunningKey] = parts.actions.keepRunning->isChecked();
    arrangement[notifiesKey] = parts.actions.notify->isChecked();
    if (parts.isWhyChosen)
        arrangement[whyKey] = parts.actions.why->isChecked();
    return arrangement;
}

void arrange(WindowParts &parts, const QVariantMap &arrangement)
{
    parts.window->restoreGeometry(arrangement.value(placeKey).toByteArray());
    bringToScreen(*parts.window);
    if (arrangement.contains(whyKey)) {
        parts.isWhyChosen = true;
        parts.actions.why->setChecked(arrangement.value(whyKey).toBool());
    }
    parts.browser->setShares(arrangement);
    parts.browser->table().columns().setArrangement(arrangement.value(columnsKey).toStringList());
    parts.actions.keepRunning->setChecked(arrangement.value(keepsRunningKey, false).toBool());
    parts.actions.notify->setChecked(arrangement.value(notifiesKey, true).toBool());
}

} // namespace daybook

#pragma once

#include "ui/presentation/accountstate.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace daybook {

struct MainWindowActions;

/// Shows the sync status in the system tray, as an emblem on the application icon and as a tooltip.
class TrayIcon final : public QObject
{
    Q_OBJECT

public:
    /// \p actions must outlive the icon.
    TrayIcon(const AccountState &state, const MainWindowActions &actions, QObject *parent = nullptr);

    QString toolTip() const { return m_icon.toolTip(); }
    bool isVisible() const { return m_icon.isVisible(); }
    /// Shows \p text as a notification, unless it is empty. A click on it emits openRequested().
    void showMessage(const QString &text);

Q_SIGNALS:
    void openRequested();

private:
    void updateStatus(const ViewState &viewState);

    QMenu m_menu;
    QSystemTrayIcon m_icon;
    QLatin1StringView m_emblem; ///< The icon name of the current emblem; may be empty.
};

} // namespace daybook

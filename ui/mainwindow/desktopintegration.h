#pragma once

#include <QObject>
#include <QVariantMap>

namespace daybook {

class AccountState;
class NotificationPolicy;
class TrayIcon;
struct MainWindowActions;

/// Owns the tray icon, the notification policy and the user's options for them, and follows the desktop
/// session.
class DesktopIntegration final : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        bool showsNotifications = true;
        bool keepsRunning = false; ///< Closing the window hides it in the system tray, or else minimizes it.
    };

    /// \p actions must outlive this object.
    DesktopIntegration(const AccountState &state, const MainWindowActions &actions,
                       QObject *parent = nullptr);

    TrayIcon &trayIcon() { return *m_trayIcon; }
    NotificationPolicy &notificationPolicy() { return *m_notificationPolicy; }

    Options options() const { return m_options; }
    /// Applies the \p options that the user has chosen, and emits optionsChosen().
    void setOptions(Options options);
    /// Adds the options to \p state.
    void saveState(QVariantMap &state) const;
    void restoreState(const QVariantMap &state);

    bool isSessionEnding() const { return m_isSessionEnding; } ///< The user is logging out of the desktop.
    /// Returns true if closing the window should only hide it in the system tray.
    bool closesToTray() const;

Q_SIGNALS:
    void optionsChosen();

private:
    void applyOptions(Options options);

    TrayIcon *m_trayIcon;
    NotificationPolicy *m_notificationPolicy;
    Options m_options;
    bool m_isSessionEnding = false;
};

} // namespace daybook

#pragma once

#include "ui/mainwindow/notificationpolicy.h"

#include <array>

namespace daybook {

/// Shows desktop notifications through the org.freedesktop.Notifications D-Bus service.
///
/// Does nothing if the service is unavailable. Lives on the GUI thread.
class Notifier final : public QObject
{
    Q_OBJECT

public:
    explicit Notifier(QObject *parent = nullptr);

    /// Shows or replaces the notification for \p kind. An empty \p text closes it.
    void setText(Notification kind, const QString &text);

Q_SIGNALS:
    void activated(); ///< Emitted when the user clicks a notification.

private Q_SLOTS:
    void handleActionInvoked(uint id, const QString &action);

private:
    struct Popup
    {
        uint id = 0; ///< Assigned by the notification service; 0 if not shown.
        QString text;
    };
    void show(Notification kind);
    void close(uint id);

    std::array<Popup, notificationCount> m_notifications;
};

} // namespace daybook

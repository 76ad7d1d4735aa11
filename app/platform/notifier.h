#pragma once

#include "ui/mainwindow/notificationpolicy.h"

#include <array>

namespace daybook {

/// Shows notices where the desktop shows those of all programs; where there is no such place, nowhere.
/// **Thread:** the window's.
class Notifier final : public QObject
{
    Q_OBJECT

public:
    explicit Notifier(QObject *parent = nullptr);

    /// In place of what it said before; empty where it is to go.
    void setText(Notification notice, const QString &text);

Q_SIGNALS:
    void activated(); ///< the person wants to see what it is about

private Q_SLOTS:
    void handleActionInvoked(uint id, const QString &action);

private:
    struct Popup
    {
        uint id = 0; ///< the desktop's; 0 while there is none
        QString text;
    };
    void show(Notification notice);
    void close(uint id);

    std::array<Popup, notificationCount> m_notifications;
};

} // namespace daybook

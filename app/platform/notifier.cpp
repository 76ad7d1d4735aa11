#include "app/platform/notifier.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// Defined by the Desktop Notifications Specification.
constexpr QLatin1StringView notificationService("org.freedesktop.Notifications");
constexpr QLatin1StringView notificationPath("/org/freedesktop/Notifications");

} // namespace

Notifier::Notifier(QObject *parent) : QObject(parent) {}

void Notifier::setText(Notification kind, const QString &text)
{
    Popup &notification = m_notifications[static_cast<size_t>(kind)];
    notification.text = text;
    if (!text.isEmpty())
        show(kind);
    else if (notification.id != 0)
        close(std::exchange(notification.id, 0));
}

void Notifier::show(Notification kind)
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    // Qt ignores a duplicate connection.
    bus.connect(notificationService, notificationPath, notificationService, u"ActionInvoked"_s, this,
                SLOT(handleActionInvoked(uint, QString)));
    Popup &notification = m_notifications[static_cast<size_t>(kind)];
    QDBusMessage message = QDBusMessage::createMethodCall(notificationService, notificationPath,
                                                          notificationService, u"Notify"_s);
    // The service interprets the body as markup, and a reminder contains the names of trackers.
    message << QGuiApplication::applicationDisplayName() << notification.id << u"org.daybook.Daybook"_s
            << QGuiApplication::applicationDisplayName() << notification.text.toHtmlEscaped()
            << QStringList{u"default"_s, tr("Open Daybook")}
            << QVariantMap{{u"desktop-entry"_s, QGuiApplication::desktopFileName()}} << -1;
    auto *watcher = new QDBusPendingCallWatcher(bus.asyncCall(message), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher, kind] {
        Popup &popup = m_notifications[static_cast<size_t>(kind)];
        watcher->deleteLater();
        const QDBusPendingReply<uint> reply = *watcher;
        if (reply.isError())
            return;
        if (popup.text.isEmpty()) // The notification was closed while the call was pending.
            close(reply.value());
        else
            popup.id = reply.value();
    });
}

void Notifier::close(uint id)
{
    QDBusMessage message = QDBusMessage::createMethodCall(notificationService, notificationPath,
                                                          notificationService, u"CloseNotification"_s);
    message << id;
    QDBusConnection::sessionBus().send(message);
}

void Notifier::handleActionInvoked(uint id, const QString &)
{
    if (std::any_of(m_notifications.begin(), m_notifications.end(),
                    [id](const Popup &notification) { return notification.id == id; }))
        Q_EMIT activated();
}

} // namespace daybook

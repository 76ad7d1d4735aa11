#include "app/platform/notifier.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

#include <algorithm>

namespace daybook {

namespace {

// The desktop notifications specification.
constexpr QLatin1StringView desktopService("org.freedesktop.Notifications");
constexpr QLatin1StringView desktopPath("/org/freedesktop/Notifications");

} // namespace

Notifier::Notifier(QObject *parent) : QObject(parent) {}

void Notifier::setText(Notice notice, const QString &text)
{
    Shown &shown = m_shown[static_cast<size_t>(notice)];
    shown.text = text;
    if (!text.isEmpty())
        show(notice);
    else if (shown.id != 0)
        close(std::exchange(shown.id, 0));
}

void Notifier::show(Notice notice)
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    bus.connect(desktopService, desktopPath, desktopService, QStringLiteral("ActionInvoked"), this,
                SLOT(choose(uint, QString))); // again is no second time
    Shown &shown = m_shown[static_cast<size_t>(notice)];
    QDBusMessage message =
        QDBusMessage::createMethodCall(desktopService, desktopPath, desktopService, QStringLiteral("Notify"));
    message << QGuiApplication::applicationDisplayName() << shown.id << QStringLiteral("org.daybook.Daybook")
            << QGuiApplication::applicationDisplayName() << shown.text
            << QStringList{QStringLiteral("default"), tr("Open Daybook")}
            << QVariantMap{{QStringLiteral("desktop-entry"), QGuiApplication::desktopFileName()}} << -1;
    auto *answer = new QDBusPendingCallWatcher(bus.asyncCall(message), this);
    connect(answer, &QDBusPendingCallWatcher::finished, this, [this, answer, &shown] {
        answer->deleteLater();
        const QDBusPendingReply<uint> id = *answer;
        if (id.isError())
            return;
        if (shown.text.isEmpty()) // its cause went meanwhile
            close(id.value());
        else
            shown.id = id.value();
    });
}

void Notifier::close(uint id)
{
    QDBusMessage message = QDBusMessage::createMethodCall(desktopService, desktopPath, desktopService,
                                                          QStringLiteral("CloseNotification"));
    message << id;
    QDBusConnection::sessionBus().send(message);
}

void Notifier::choose(uint id, const QString &)
{
    if (std::any_of(m_shown.begin(), m_shown.end(), [id](const Shown &shown) { return shown.id == id; }))
        Q_EMIT chosen();
}

} // namespace daybook

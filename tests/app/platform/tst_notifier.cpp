#include "app/platform/notifier.h"
#include "tests/support/testing.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QProcess>
#include <QSignalSpy>

namespace daybook::tst_notifier {

/// Implements the desktop's notification service.
class FakeNotificationService final : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")

public:
    QMap<uint, QString> notifications;

public Q_SLOTS:
    uint Notify(const QString &appName, uint replacesId, const QString &, const QString &,
                const QString &text, const QStringList &actions, const QVariantMap &, int)
    {
        if (!appName.isEmpty() && actions.size() == 2)
            notifications[replacesId != 0 ? replacesId : ++m_lastId] = text;
        return replacesId != 0 ? replacesId : m_lastId;
    }
    void CloseNotification(uint id) { notifications.remove(id); }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString &action);

private:
    uint m_lastId = 0;
};

class TestNotifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QGuiApplication::setApplicationDisplayName(QStringLiteral("Daybook"));
        m_bus.start(QStringLiteral("dbus-daemon"), {QStringLiteral("--session"), QStringLiteral("--nofork"),
                                                    QStringLiteral("--print-address")});
        QVERIFY(m_bus.waitForReadyRead());
        const QByteArray address = m_bus.readLine().trimmed();
        qputenv("DBUS_SESSION_BUS_ADDRESS", address);
        QDBusConnection bus =
            QDBusConnection::connectToBus(QString::fromLatin1(address), QStringLiteral("desktop"));
        QVERIFY(bus.registerObject(QStringLiteral("/org/freedesktop/Notifications"), &m_service,
                                   QDBusConnection::ExportAllSlots | QDBusConnection::ExportAllSignals));
        QVERIFY(bus.registerService(QStringLiteral("org.freedesktop.Notifications")));
    }
    void cleanupTestCase()
    {
        QDBusConnection::disconnectFromBus(QStringLiteral("desktop"));
        m_bus.terminate(); // Unlike kill(), this lets the daemon remove its socket.
        m_bus.waitForFinished();
    }

    void showsAndClosesNotifications()
    {
        Notifier notifier;
        QSignalSpy activatedSpy(&notifier, &Notifier::activated);
        notifier.setText(Notification::Conflict, QStringLiteral("a <b>conflict"));
        notifier.setText(Notification::SignInAgain, QStringLiteral("sign in"));
        WAIT_COMPARE(m_service.notifications.values(),
                     (QStringList{QStringLiteral("a &lt;b&gt;conflict"), QStringLiteral("sign in")}));
        Q_EMIT m_service.ActionInvoked(77, QStringLiteral("default")); // Belongs to another application.
        Q_EMIT m_service.ActionInvoked(2, QStringLiteral("default"));
        WAIT_COMPARE(activatedSpy.size(), 1);
        notifier.setText(Notification::Conflict, {});
        WAIT_COMPARE(m_service.notifications.values(), QStringList{QStringLiteral("sign in")});
        notifier.setText(Notification::NeedsAttention, QStringLiteral("for a moment"));
        notifier.setText(Notification::NeedsAttention, {}); // Close it before the service replies.
        notifier.setText(Notification::SignInAgain, {});
        WAIT_VERIFY(m_service.notifications.isEmpty());
    }

private:
    QProcess m_bus;
    FakeNotificationService m_service;
};

DAYBOOK_TEST(TestNotifier)

} // namespace daybook::tst_notifier

#include "tst_notifier.moc"

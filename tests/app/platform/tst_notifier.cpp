#include "app/platform/notifier.h"
#include "tests/support/testing.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QProcess>
#include <QSignalSpy>

namespace daybook::tst_notifier {

/// What shows the notices of all programs on a desktop.
class Desktop final : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")

public:
    QMap<uint, QString> shown;

public Q_SLOTS:
    uint Notify(const QString &program, uint replaced, const QString &, const QString &, const QString &text,
                const QStringList &actions, const QVariantMap &, int)
    {
        if (!program.isEmpty() && actions.size() == 2)
            shown[replaced != 0 ? replaced : ++m_last] = text;
        return replaced != 0 ? replaced : m_last;
    }
    void CloseNotification(uint id) { shown.remove(id); }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString &action);

private:
    uint m_last = 0;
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
        QVERIFY(bus.registerObject(QStringLiteral("/org/freedesktop/Notifications"), &m_desktop,
                                   QDBusConnection::ExportAllSlots | QDBusConnection::ExportAllSignals));
        QVERIFY(bus.registerService(QStringLiteral("org.freedesktop.Notifications")));
    }
    void cleanupTestCase()
    {
        QDBusConnection::disconnectFromBus(QStringLiteral("desktop"));
        m_bus.terminate(); // which removes its socket
        m_bus.waitForFinished();
    }

    void showsEachCauseUntilItIsGone()
    {
        Notifier notifier;
        QSignalSpy chosen(&notifier, &Notifier::chosen);
        notifier.setText(Notice::Conflict, QStringLiteral("a conflict"));
        notifier.setText(Notice::SignInAgain, QStringLiteral("sign in"));
        WAIT_COMPARE(m_desktop.shown.values(),
                     (QStringList{QStringLiteral("a conflict"), QStringLiteral("sign in")}));
        Q_EMIT m_desktop.ActionInvoked(77, QStringLiteral("default")); // another program's
        Q_EMIT m_desktop.ActionInvoked(2, QStringLiteral("default"));
        WAIT_COMPARE(chosen.size(), 1);
        notifier.setText(Notice::Conflict, {});
        WAIT_COMPARE(m_desktop.shown.values(), QStringList{QStringLiteral("sign in")});
        notifier.setText(Notice::NeedsAttention, QStringLiteral("for a moment"));
        notifier.setText(Notice::NeedsAttention, {}); // before the desktop has answered
        notifier.setText(Notice::SignInAgain, {});
        WAIT_VERIFY(m_desktop.shown.isEmpty());
    }

private:
    QProcess m_bus;
    Desktop m_desktop;
};

DAYBOOK_TEST(TestNotifier)

} // namespace daybook::tst_notifier

#include "tst_notifier.moc"

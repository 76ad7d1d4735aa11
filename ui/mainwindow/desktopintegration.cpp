#include "ui/mainwindow/desktopintegration.h"

#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/trayicon.h"

#include <QGuiApplication>
#include <QTimer>

namespace daybook {

namespace {

// The keys of saveState(). They are stored in the settings file.
constexpr QLatin1StringView keepRunningKey("keeps-running");
constexpr QLatin1StringView notificationsKey("notifies");

} // namespace

DesktopIntegration::DesktopIntegration(const AccountState &state, const MainWindowActions &actions,
                                       QObject *parent)
    : QObject(parent),
      m_trayIcon(new TrayIcon(state, actions, this)),
      m_notificationPolicy(new NotificationPolicy(state, this))
{
    connect(qGuiApp, &QGuiApplication::commitDataRequest, this, [this] {
        m_isSessionEnding = true;
        // Qt does not report if the logout is canceled, so reset the flag after a while.
        QTimer::singleShot(std::chrono::minutes(1), this, [this] { m_isSessionEnding = false; });
    });
}

void DesktopIntegration::setOptions(Options options)
{
    applyOptions(options);
    Q_EMIT optionsChosen();
}

void DesktopIntegration::saveState(QVariantMap &state) const
{
    state[keepRunningKey] = m_options.keepsRunning;
    state[notificationsKey] = m_options.showsNotifications;
}

void DesktopIntegration::restoreState(const QVariantMap &state)
{
    const Options defaults;
    applyOptions({.showsNotifications = state.value(notificationsKey, defaults.showsNotifications).toBool(),
                  .keepsRunning = state.value(keepRunningKey, defaults.keepsRunning).toBool()});
}

bool DesktopIntegration::closesToTray() const
{
    return m_options.keepsRunning && m_trayIcon->isVisible() && !m_isSessionEnding;
}

void DesktopIntegration::applyOptions(Options options)
{
    m_options = options;
    m_notificationPolicy->setEnabled(options.showsNotifications);
}

} // namespace daybook

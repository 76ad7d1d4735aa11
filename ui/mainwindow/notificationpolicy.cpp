#include "ui/mainwindow/notificationpolicy.h"

#include <QApplication>
#include <QWindow>

namespace daybook {

namespace {

/// Returns the text of \p notification, or an empty string if \p viewState has no cause for it.
QString notificationText(Notification notification, const ViewState &viewState)
{
    if (notification == Notification::SignInAgain &&
        viewState.service.connection == ServiceStatus::Connection::SignInNeeded) {
        if (viewState.service.isKeychainLocked)
            return NotificationPolicy::tr("Unlock the keychain to sync your entries.");
        return NotificationPolicy::tr("Sign in again to sync your entries.");
    }
    if (notification == Notification::NeedsAttention && viewState.queue.needAttention() > 0)
        return NotificationPolicy::tr("The server rejected a change. Open Daybook for details.");
    if (notification == Notification::Conflict && viewState.queue.conflict > 0)
        return NotificationPolicy::tr(
            "An entry was also changed on another device. Choose which version to keep.");
    return {};
}

} // namespace

NotificationPolicy::NotificationPolicy(const AccountState &state, QObject *parent) : QObject(parent)
{
    connect(qGuiApp, &QGuiApplication::focusWindowChanged, this, [this](const QWindow *window) {
        if (window)
            withdrawAll();
    });
    connect(&state, &AccountState::statusChanged, this, &NotificationPolicy::updateStatus);
}

void NotificationPolicy::updateStatus(const ViewState &viewState)
{
    // Problems that already exist when an account is opened are not new.
    const bool isSuppressed = QApplication::activeWindow() || viewState.account.id != m_accountId;
    m_accountId = viewState.account.id;
    for (const Notification notification :
         {Notification::SignInAgain, Notification::NeedsAttention, Notification::Conflict}) {
        const auto i = static_cast<size_t>(notification);
        const QString text = notificationText(notification, viewState);
        const bool hadCause = std::exchange(m_hasCause[i], !text.isEmpty());
        const bool shouldShow = m_hasCause[i] && !hadCause && !isSuppressed && m_isEnabled;
        if (shouldShow) {
            m_isShown[i] = true;
            Q_EMIT notificationChanged(notification, text);
        } else if (!m_hasCause[i]) {
            withdraw(notification);
        }
    }
}

void NotificationPolicy::setReminder(const QString &text, bool isNew)
{
    if (!isNew && !m_isShown[static_cast<size_t>(Notification::Reminder)])
        return;
    const bool shouldShow = !text.isEmpty() && m_isEnabled && !QApplication::activeWindow();
    if (!shouldShow)
        return withdraw(Notification::Reminder);
    m_isShown[static_cast<size_t>(Notification::Reminder)] = true;
    Q_EMIT notificationChanged(Notification::Reminder, text);
}

void NotificationPolicy::setEnabled(bool enabled)
{
    m_isEnabled = enabled;
    if (!enabled)
        withdrawAll();
}

void NotificationPolicy::withdraw(Notification notification)
{
    if (std::exchange(m_isShown[static_cast<size_t>(notification)], false))
        Q_EMIT notificationChanged(notification, {});
}

void NotificationPolicy::withdrawAll()
{
    for (size_t i = 0; i < notificationCount; ++i)
        withdraw(static_cast<Notification>(i));
}

} // namespace daybook

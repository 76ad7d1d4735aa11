#pragma once

#include "ui/presentation/accountstate.h"

#include <QObject>

#include <array>

namespace daybook {

/// The kinds of desktop notification.
enum class Notification { SignInAgain, NeedsAttention, Conflict, Reminder };
constexpr size_t notificationCount = 4;

/// Decides when to show and withdraw desktop notifications.
///
/// A notification is shown once, when its cause appears while no Daybook window is active. It is withdrawn
/// when the cause ends or a window gets focus.
class NotificationPolicy final : public QObject
{
    Q_OBJECT

public:
    explicit NotificationPolicy(const AccountState &state, QObject *parent = nullptr);

    /// Shows the reminder \p text unless Daybook is active. An empty \p text withdraws the reminder. Unless
    /// \p isNew is true, only updates a reminder that is still shown.
    void setReminder(const QString &text, bool isNew);
    void setEnabled(bool enabled);

Q_SIGNALS:
    /// Shows \p notification with \p text, or withdraws it if \p text is empty.
    void notificationChanged(daybook::Notification notification, const QString &text);

private:
    void updateStatus(const ViewState &viewState);
    void withdraw(Notification notification);
    void withdrawAll();

    AccountId m_accountId;
    std::array<bool, notificationCount> m_hasCause{};
    std::array<bool, notificationCount> m_isShown{};
    bool m_isEnabled = true;
};

} // namespace daybook

#pragma once

#include "ui/presentation/viewstate.h"

#include <QObject>

#include <array>

namespace daybook {

/// What the person is told while they do not look at the program.
enum class Notification { SignInAgain, NeedsAttention, Conflict };
constexpr size_t notificationCount = 3;

/// Decides what that is: each cause once, as long as it lasts, and nothing that was to be seen in the window.
class NotificationPolicy final : public QObject
{
    Q_OBJECT

public:
    explicit NotificationPolicy(QObject *parent = nullptr);

    void setViewState(const ViewState &viewState);
    void setEnabled(bool enabled);

Q_SIGNALS:
    void notificationChanged(daybook::Notification notification, const QString &text); ///< empty: it is to go

private:
    void withdrawAll();

    AccountId m_accountId;
    std::array<bool, notificationCount> m_hasCause{}; ///< the cause
    std::array<bool, notificationCount> m_isShown{};
    bool m_isEnabled = true;
};

} // namespace daybook
